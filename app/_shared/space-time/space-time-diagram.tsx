"use client";
import { useId, useRef } from "react";
import type { TimePoint } from "@/lib/analysis/diagrams/space-time/lifecycles";
import type { SpaceTimeWindow, Weight } from "@/lib/analysis/diagrams/space-time/space-time";
import { isOutsider } from "@/lib/protocol/ids";
import type { NameOf } from "../site/names";
import { SiteMark } from "../site/site-mark";
import { clockTime } from "../ui/format";
import { useSize } from "../ui/use-size";
import { type DiagramLayout, halo, layoutOf, pathOf } from "./layout";
import { OperationPath } from "./operation-path";
import { PointerLayer } from "./pointer-layer";
import type { PrimaryNoun } from "./stops";

const tints = ["fill-ice", "fill-sand", "fill-heath"] as const;

/** Above this width (a projector), the whole diagram is scaled up, including text and strokes. */
const maxUnscaledWidthPx = 1376;

/**
 * A Lamport space-time diagram: one line per node, with messages as diagonals. Messages causally related to the
 * selected event are dark, the rest faint.
 */
export function SpaceTimeDiagram({
  slice,
  sites,
  isEverySiteWritable,
  primary,
  nameOf,
  onChoose,
  onMove,
}: {
  readonly slice: SpaceTimeWindow;
  /** In pod order. */
  readonly sites: readonly string[];
  /** Every site accepts writes, so no line is emphasised as the primary. */
  readonly isEverySiteWritable: boolean;
  readonly primary: PrimaryNoun;
  readonly nameOf: NameOf;
  /** Called when a point on a node's line is clicked. */
  readonly onChoose: (node: string, atMs: number) => void;
  /** Called while dragging, with the time to pan by. */
  readonly onMove: (byMs: number) => void;
}) {
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const clip = useId();
  const scale = Math.max(1, (size?.width ?? 0) / maxUnscaledWidthPx);
  const width = (size?.width ?? 0) / scale;
  const height = (size?.height ?? 0) / scale;
  const left = width < 700 ? 92 : 136;
  const nearClients = slice.lifecycles[0]?.saved?.node ?? null;
  const layout = layoutOf(slice, sites, nearClients, { width, height, left });
  return (
    <div ref={frame} className="relative size-full overflow-hidden">
      {width > left && (
        <svg viewBox={`0 0 ${width} ${height}`} aria-hidden="true" className="absolute inset-0 size-full">
          <clipPath id={clip}>
            <rect x={left - 14} y="0" width={width - left + 14} height={height} />
          </clipPath>
          <g clipPath={`url(#${clip})`}>
            {layout.bands.map((band) => (
              <rect
                key={`${band.x} ${band.y}`}
                x={band.x}
                y={band.y}
                width={band.width}
                height={band.height}
                className={tints[band.side % tints.length]}
              />
            ))}
            <Lines slice={slice} layout={layout} isEverySiteWritable={isEverySiteWritable} />
            <Strokes slice={slice} layout={layout} />
            {layout.cracks.map(({ hole, cliff }) => (
              <g key={hole}>
                <path d={hole} className="fill-rift" />
                <path d={cliff} className="fill-ice-cliff" />
              </g>
            ))}
            <SideNames layout={layout} />
            {slice.lifecycles.map((life) => (
              <OperationPath
                key={life.op}
                life={life}
                layout={layout}
                nameOf={nameOf}
                isAlone={slice.lifecycles.length === 1}
              />
            ))}
            {!isEverySiteWritable && <PrimaryMarks slice={slice} layout={layout} primary={primary} />}
            {slice.chosen !== null && <SelectedEvent {...slice.chosen} layout={layout} />}
          </g>
          {layout.rows.map(({ node, y }) => (
            <text
              key={node}
              x="0"
              y={y + 6}
              className={`${halo} ${left < 100 ? "text-note" : "text-words"} font-city`}
            >
              {nameOf(node)}
            </text>
          ))}
          {layout.ticks.map((ms) => (
            <text
              key={ms}
              x={layout.x(ms)}
              y={height - 4}
              textAnchor="middle"
              className="fill-muted text-note"
            >
              {ms % 1000 === 0 ? clockTime(ms) : `${clockTime(ms)}.${Math.round((ms % 1000) / 100)}`}
            </text>
          ))}
        </svg>
      )}
      <PointerLayer layout={layout} scale={scale} onChoose={onChoose} onMove={onMove} />
    </div>
  );
}

/** Marks the selected event, whose causal past and future are highlighted. */
function SelectedEvent({ node, atMs, layout }: TimePoint & { readonly layout: DiagramLayout }) {
  const y = layout.y(node);
  if (y === undefined) return null;
  return <circle cx={layout.x(atMs)} cy={y} r="11" className="fill-canvas stroke-text" strokeWidth="5" />;
}

type LayerProps = { readonly slice: SpaceTimeWindow; readonly layout: DiagramLayout };

/** Any other role is drawn as a replica. */
const roleClasses: Readonly<Record<string, string>> = {
  primary: "stroke-primary",
  dead: "stroke-dead [stroke-dasharray:2_7]",
  fenced: "stroke-suspect",
};

function Lines({
  slice,
  layout,
  isEverySiteWritable,
}: LayerProps & { readonly isEverySiteWritable: boolean }) {
  const { x, y, left, right, rows } = layout;
  const outer = rows.filter(({ node }) => isOutsider(node));
  return (
    <>
      {outer.map((row) => (
        <path key={row.node} d={`M${left} ${row.y}H${right}`} className="stroke-outline" strokeWidth="1.5" />
      ))}
      {slice.roleSpans.map(({ node, role, fromMs, toMs, epoch }) => {
        const [from, to] = [Math.max(left, x(fromMs)), Math.min(right, x(toMs))];
        const shown = role === "primary" && isEverySiteWritable ? "replica" : role;
        return (
          <path
            key={`${node} ${fromMs} ${role} ${epoch}`}
            d={`M${from} ${y(node) ?? 0}H${to}`}
            className={roleClasses[shown] ?? "stroke-replica"}
            strokeWidth={shown === "primary" ? 10 : 3}
          />
        );
      })}
    </>
  );
}

/** Labels each side in a corner of its band, if there is room. A side of one site already has its row label. */
function SideNames({ layout: { bands, rows, right } }: Pick<LayerProps, "layout">) {
  return bands.map(({ x, y, width, height, name }, i) => {
    const own = rows.filter((row) => row.y > y && row.y < y + height);
    const end = Math.min(right, x + width) - 8;
    const isTop = bands[i + 1]?.x === x;
    const room = isTop ? (own[0]?.y ?? y) - y : y + height - (own.at(-1)?.y ?? y);
    if (own.length < 2 || room < 24 || end - x < 120) return null;
    return (
      <text
        key={`${x} ${y}`}
        x={end}
        y={isTop ? y + 17 : y + height - 5}
        textAnchor="end"
        className="fill-text text-note font-strong"
      >
        {name}
      </text>
    );
  });
}

/** Messages get fainter as their number grows. */
const opacityOf = (count: number) => Math.max(0.14, Math.min(0.85, 45 / Math.max(1, count)));

function Strokes({ slice, layout }: LayerProps) {
  const of = (weight: Weight, isDropped: boolean) =>
    slice.strokes.filter((stroke) => stroke.weight === weight && stroke.isDropped === isDropped);
  // The causal past and future share a style: they lie on opposite sides of the selected event.
  const past = [...of("past", false), ...of("future", false)];
  const other = of("other", false);
  const dots = "[stroke-dasharray:0.5_6] [stroke-linecap:round]";
  return (
    <g className="fill-none stroke-text">
      <path d={pathOf(other, layout)} strokeWidth="1.2" opacity={opacityOf(other.length) * 0.4} />
      <path
        d={pathOf([...of("other", true), ...of("past", true), ...of("future", true)], layout)}
        className={dots}
        strokeWidth="2"
        opacity="0.2"
      />
      <path d={pathOf(past, layout)} strokeWidth="1.8" opacity={opacityOf(past.length)} />
      <path d={pathOf(of("own", true), layout)} className={dots} strokeWidth="3.5" />
      <path d={pathOf(of("own", false), layout)} strokeWidth="4.5" />
    </g>
  );
}

/** Marks each primary, and labels those promoted within the visible range. */
function PrimaryMarks({ slice, layout, primary }: LayerProps & { readonly primary: PrimaryNoun }) {
  const tenures = slice.roleSpans.filter(({ role }) => role === "primary");
  return tenures.map(({ node, fromMs, epoch }) => {
    const isNew = fromMs > slice.fromMs;
    const [x, y] = [Math.max(layout.left, layout.x(fromMs)), layout.y(node) ?? 0];
    return (
      <g key={`${node} ${epoch}`} transform={`translate(${x} ${y})`}>
        <g transform={`scale(${isNew ? 1.6 : 1})`}>
          <SiteMark state="primary" />
        </g>
        {isNew && (
          <text
            x={x > layout.right - 150 ? -10 : 24}
            y={x > layout.right - 150 ? 36 : 28}
            textAnchor={x > layout.right - 150 ? "end" : "start"}
            className={`${halo} text-words font-strong`}
          >
            now {primary}
          </text>
        )}
      </g>
    );
  });
}
