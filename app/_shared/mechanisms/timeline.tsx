import { type CSSProperties, Fragment } from "react";
import type { MechanismOf } from "@/lib/protocol/lab/mechanism";
import { fateLooks } from "../site/write-mark";
import { cx } from "../ui/cx";
import { type DiagramProps, Figure, Label } from "./parts";
import { columns, placeLabel } from "./timeline-layout";

type Span = MechanismOf<"timeline">["lanes"][number]["spans"][number];
type ShareOf = (ms: number) => number;

const looks: Readonly<Record<Span["look"], { readonly fill: string; readonly ink: string }>> = {
  primary: { fill: "bg-primary", ink: "text-primary-ink" },
  healthy: { fill: "bg-replica", ink: "text-replica-ink" },
  idle: { fill: "bg-line", ink: "text-text" },
  wait: { fill: "bg-text", ink: "text-canvas" },
  lost: { fill: `border-[0.1em] ${fateLooks.lost}`, ink: "text-diverged" },
};

const axisStyle = { gridTemplateColumns: `repeat(${columns}, minmax(0, 1fr))` };
const axisClass = "relative grid grid-flow-dense text-center text-[0.85em]";
const placedClass = "[grid-area:var(--narrow)] @[36em]:[grid-area:var(--wide)]";
const rowClass = "grid @[36em]:grid-cols-[7.8em_minmax(0,1fr)]";

/** Lanes of labelled spans on one time axis, to scale. */
function TimelineDiagram({ data, own }: DiagramProps<"timeline">) {
  const { fromMs, atMs, lanes, marks, caption } = data;
  const shareOf: ShareOf = (ms) => (ms - fromMs) / (atMs - fromMs);
  const lines = marks.map((mark) => (
    <span
      key={mark.label}
      style={{ left: `${100 * shareOf(mark.atMs)}%` }}
      className="absolute -top-[0.3em] h-[2.7em] -translate-x-1/2 border-l-[0.1em] border-dotted border-text"
    />
  ));
  return (
    <Figure kind="timeline" caption={caption}>
      <div className={rowClass}>
        <p style={axisStyle} className={cx(axisClass, "mb-[0.4em] @[36em]:col-start-2")}>
          {marks.map(({ label, atMs: ms }) => (
            <span key={label} style={place(label, shareOf(ms), shareOf(ms)).style} className={placedClass}>
              {label}{" "}
            </span>
          ))}
        </p>
      </div>
      <ul className="grid gap-y-[0.45em]">
        {lanes.map(({ name, site, spans }) => (
          <li key={name} className={rowClass}>
            <b className="flex items-center self-start font-strong @max-[36em]:mb-[0.3em] @[36em]:min-h-[1.8em]">
              <Label text={name} isOwn={site !== undefined && site === own} />
            </b>
            <div style={axisStyle} className={cx(axisClass, "grid-rows-[2.1em] font-strong")}>
              {/* Fills the first row, which pushes the labels that do not fit below it. */}
              <span className="col-span-full row-1" />
              {lines}
              <Spans spans={spans} shareOf={shareOf} />
            </div>
          </li>
        ))}
      </ul>
    </Figure>
  );
}

function Spans({ spans, shareOf }: { readonly spans: readonly Span[]; readonly shareOf: ShareOf }) {
  return spans.map(({ fromMs, toMs, look, label }) => {
    const from = shareOf(fromMs);
    const to = shareOf(toMs);
    const { narrow, wide, style } = place(label, from, to);
    return (
      <Fragment key={fromMs}>
        <span
          style={{ left: `calc(${100 * from}% + 0.06em)`, width: `calc(${100 * (to - from)}% - 0.12em)` }}
          className={cx(
            "absolute top-0 h-[2.1em] rounded-[0.3em]",
            looks[look].fill,
            label !== "" && "min-w-[0.15em]",
          )}
        />
        {label !== "" && (
          <span
            style={style}
            className={cx(
              placedClass,
              "relative self-center",
              wide.isInside ? looks[look].ink : "pt-[0.25em]",
              !narrow.isInside && "@max-[36em]:pt-[0.25em] @max-[36em]:text-text",
            )}
          >
            {label}{" "}
          </span>
        )}
      </Fragment>
    );
  });
}

function place(label: string, from: number, to: number) {
  const narrow = placeLabel(label, from, to, "narrow");
  const wide = placeLabel(label, from, to, "wide");
  const areaOf = ({ isInside, start, span }: typeof wide) =>
    `${isInside ? 1 : "auto"} / ${start + 1} / auto / span ${span}`;
  return { narrow, wide, style: { "--narrow": areaOf(narrow), "--wide": areaOf(wide) } as CSSProperties };
}

export const timelineDiagrams = { timeline: TimelineDiagram };
