"use client";
import { lazy, type ReactNode, Suspense, useId, useMemo, useRef } from "react";
import { untilLoaded } from "@/lib/tab/until-loaded";
import { type Size, useSize } from "../ui/use-size";
import { AnchoredCard, type Card } from "./anchored-card";
import { orient } from "./axis";
import { Coordinator, coordinatorHeight } from "./coordinator";
import { CutButtons, CutHandle, type CutLine, CutLineDrawing, halvesOf, useCutLine } from "./cut-line";
import { type Layout, layOut, type MapLayoutInput, withoutCounts } from "./layout";
import { CityLights, CityMark, CityName, LinkLine, LocalClients, OutageMark } from "./marks";
import type { Box } from "./place";
import type { RiftPiece } from "./rift";
import {
  closedPathOf,
  defaultPalette,
  IslandFigure,
  outlineOf,
  pathOf,
  type SidePalette,
  SideTitle,
  sidePaletteOf,
} from "./side";
import type { MapCity, MapHeartbeat, MapLink, MapMargins, MapSide } from "./types";
import { useCityFocus } from "./use-city-focus";
import { useHealAnimation } from "./use-heal-animation";

const Land = lazy(async () => ({ default: (await untilLoaded(() => import("./land"))).Land }));
const defaultMargins: MapMargins = { top: 2, right: 2, bottom: 2, left: 2 };

type OutageMarkProps = {
  readonly city: string;
  readonly value: string;
  readonly unit: string;
  readonly label: string;
};

type MapProps = {
  readonly cities: readonly MapCity[];
  readonly links: readonly MapLink[];
  /** The sides of a network partition. With two or more, the map splits along a rift. */
  readonly sides?: readonly MapSide[];
  /** Adds the coordinator to an unpartitioned map. */
  readonly heartbeats?: readonly MapHeartbeat[] | undefined;
  /** Margins for text at the edges. */
  readonly margins?: MapMargins;
  /** Radius of a replica's marker in label heights: small on the projector, larger where it is a touch target. */
  readonly mark?: number;
  /** Overlays at the top and bottom, coloured to contrast with the side beneath them. */
  readonly head?: ReactNode;
  readonly foot?: ReactNode;
  /** Whether each city lights the land around it. */
  readonly isLit?: boolean;
  /** Replaces a crashed single server with a large outage marker. */
  readonly outageMark?: OutageMarkProps;
  readonly chosen?: string | null;
  readonly onChoose?: (city: string) => void;
  readonly onChooseLink?: (from: string, to: string) => void;
  /** The partition line being drawn. It is controlled: the parent stores it and updates it from `onCut`. */
  readonly cut?: CutLine | null;
  readonly onCut?: (cut: CutLine | null) => void;
  readonly onPartition?: (cut: CutLine) => void;
  /** Pop-up for the selected city or link. */
  readonly card?: Card | null;
};

/**
 * World map of a cluster's sites, links and partitions. City labels use the inherited font size, and all other sizes
 * derive from that and the container. Without `onChoose` the map is hidden from screen readers, so the caller must
 * provide a text alternative.
 */
export function WorldMap(props: MapProps) {
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const { shown, isClosing } = useHealAnimation(props);
  return (
    <div
      ref={frame}
      className={`relative size-full min-h-0 overflow-hidden ${isClosing ? "rift-closing" : ""}`}
    >
      {size !== null && size.width > 0 && size.height > 0 && (
        <Drawing {...shown} {...size} head={props.head} foot={props.foot} />
      )}
    </div>
  );
}

function Drawing(props: MapProps & Size) {
  const { sides = [], margins = defaultMargins, width, height, em, head, foot } = props;
  const id = useId();
  const layout = useLayout(props);
  const hasColumns = layout.parts[0]?.axis === "columns";
  // The overlays never lie on an island.
  const mainlandPieces = layout.parts.filter(({ island }) => island === undefined);
  const [first, last] = [mainlandPieces[0], mainlandPieces.at(-1)];
  const overlayClass = (part: RiftPiece | undefined) =>
    !hasColumns && part !== undefined && sides[part.side]?.canWrite === false
      ? "lights-out text-text"
      : "text-text";
  const { cut = null, onCut = () => undefined } = props;
  const line = useCutLine({ layout, width, height, cut, onCut });
  const focus = useCityFocus();
  const canDrawPartition = props.onCut !== undefined;
  return (
    <>
      {/* biome-ignore lint/a11y/useSemanticElements: an SVG with buttons, not a set of form fields. */}
      <svg
        viewBox={`0 0 ${width} ${height}`}
        role="group"
        aria-label="Map"
        aria-hidden={props.onChoose === undefined}
        className={`absolute inset-0 size-full select-none ${layout.parts.length > 0 ? "bg-rift" : ""} ${canDrawPartition ? "touch-none" : ""}`}
        {...focus}
        {...(canDrawPartition ? line.drawing : {})}
      >
        <defs>
          <Suspense>
            <Land id={`${id}land`} projection={layout.projection} />
            {layout.parts.map(
              ({ side, projection }) =>
                projection && <Land key={side} id={`${id}land${side}`} projection={projection} />,
            )}
          </Suspense>
        </defs>
        {layout.parts.length === 0 && <WholeMap {...props} layout={layout} id={id} />}
        {layout.parts.map((part, i) => (
          <SidePiece key={part.side} {...props} layout={layout} part={part} n={i} id={id} />
        ))}
        {layout.parts.map(({ side, axis, under }) => (
          <path
            key={side}
            d={under === undefined ? "" : pathOf(under, axis)}
            pathLength="1"
            strokeWidth={em * 0.2}
            className="rift-crack fill-none stroke-rift"
          />
        ))}
        {hasColumns && <TextBands margins={margins} width={width} height={height} em={em} />}
        {cut !== null && <CutLineDrawing cut={cut} width={width} height={height} />}
      </svg>
      {canDrawPartition && <CutHandle cut={cut} onKeyDown={line.onKeyDown} />}
      {cut && props.onPartition && <CutButtons cut={cut} onCut={onCut} onPartition={props.onPartition} />}
      {props.card && <AnchoredCard card={props.card} layout={layout} size={props} />}
      <div className={`absolute inset-x-0 top-0 ${overlayClass(first)}`}>{head}</div>
      <div className={`absolute inset-x-0 bottom-0 ${overlayClass(last)}`}>{foot}</div>
    </>
  );
}

/** Layout is expensive, so it is memoised by value and not per snapshot or vote. */
function useLayout(props: MapProps & Size): Layout {
  const { cities, links, sides = [], margins = defaultMargins, mark = 0.52, width, height, em } = props;
  const outageMark = props.outageMark?.city ?? null;
  const bottom = margins.bottom + (props.heartbeats && sides.length < 2 ? coordinatorHeight : 0);
  const key = JSON.stringify(
    withoutCounts({ cities, links, sides, margins: { ...margins, bottom }, outageMark }),
  );
  return useMemo(
    () => layOut(JSON.parse(key) as MapLayoutInput, { width, height, em, mark }),
    [key, width, height, em, mark],
  );
}

/** Plain backgrounds for the text above and below the map, which a vertical rift would otherwise run through. */
function TextBands({
  margins,
  width,
  height,
  em,
}: Box & { readonly margins: MapMargins; readonly em: number }) {
  const [top, bottom] = [(margins.top - 0.7) * em, (margins.bottom - 0.15) * em];
  return (
    <g className="fill-canvas">
      {margins.top > defaultMargins.top && <rect width={width} height={top} />}
      {margins.bottom > defaultMargins.bottom && <rect y={height - bottom} width={width} height={bottom} />}
    </g>
  );
}

/** The unpartitioned land, tinted on either side of a partition line while one is being drawn. */
function WholeLand({ id, cut, ...box }: Box & { readonly id: string; readonly cut: CutLine | null }) {
  if (cut === null) return <use href={`#${id}land`} className={defaultPalette.land} />;
  return halvesOf(cut, box).map((outline, i) => {
    const { land } = sidePaletteOf(cut.tones?.[i] ?? i, true);
    return (
      <g key={land}>
        <clipPath id={`${id}half${i}`}>
          <path d={outline} />
        </clipPath>
        <g clipPath={`url(#${id}half${i})`}>
          <use href={`#${id}land`} className={land} />
        </g>
      </g>
    );
  });
}

type DrawingProps = MapProps & Box & { readonly em: number; readonly layout: Layout };

function WholeMap(props: DrawingProps & { readonly id: string }) {
  const { id, layout, cities, heartbeats, outageMark, margins = defaultMargins, width, height, em } = props;
  return (
    <>
      <WholeLand id={id} cut={props.cut ?? null} width={width} height={height} />
      {props.isLit === true && <CityLights id={id} layout={layout} cities={cities} em={em} />}
      {heartbeats && (
        <Coordinator
          heartbeats={heartbeats}
          layout={layout}
          x={width / 2}
          y={height - (margins.bottom + 0.5) * em}
          em={em}
        />
      )}
      <Cities {...props} ids={null} palette={defaultPalette} />
      {outageMark !== undefined && <OutageMark {...outageMark} spot={layout.spots.get(outageMark.city)} />}
    </>
  );
}

/** One side of a partitioned map, offset from its neighbours, with a cliff along its lower or right edge. */
function SidePiece(
  props: DrawingProps & { readonly part: RiftPiece; readonly n: number; readonly id: string },
) {
  const { part, n, id, layout, sides = [], width, height } = props;
  const side = sides[part.side];
  if (side === undefined) return null;
  // Chosen by side index and not by position, to match the tint on that side's phones.
  const palette = sidePaletteOf(part.side, side.canWrite);
  const outline = outlineOf(part, { width, height });
  const { x, y } = part.offset;
  const cliff = orient({ x: 0, y: layout.gap * 0.34 }, part.axis);
  return (
    <>
      {part.island !== undefined && (
        <path d={closedPathOf(part.island.edge)} className="rift-moat fill-rift" />
      )}
      <g className={`rift-part ${side.canWrite ? "" : "lights-out"}`} transform={`translate(${x} ${y})`}>
        <clipPath id={`${id}part${n}`}>
          <path d={outline} />
        </clipPath>
        {(part.under ?? part.island) !== undefined && (
          <path d={outline} transform={`translate(${cliff.x} ${cliff.y})`} className={palette.cliff} />
        )}
        <path d={outline} className={`rift-sea ${palette.sea}`} />
        <g clipPath={`url(#${id}part${n})`}>
          <use
            href={`#${id}land${part.projection === undefined ? "" : part.side}`}
            className={`rift-land ${palette.land}`}
          />
        </g>
        <path
          d={part.closedStretches.map((stretch) => pathOf(stretch, part.axis)).join("")}
          strokeWidth={layout.gap * 0.3}
          strokeLinecap="square"
          className="rift-moat fill-none stroke-rift"
        />
        <Cities {...props} ids={side.cities} palette={palette} within={`url(#${id}part${n})`} />
        {part.island === undefined ? (
          <g transform={`translate(${-x} ${-y})`}>
            <SideTitle side={side} frame={part.title} />
          </g>
        ) : (
          <IslandFigure side={side} frame={part.title} />
        )}
      </g>
    </>
  );
}

/** Draws the links, markers and labels of the cities in `ids`, or of all cities if it is null. */
function Cities({
  cities,
  links,
  layout,
  ids,
  palette,
  em,
  chosen,
  onChoose,
  onChooseLink,
  outageMark,
  within,
}: DrawingProps & {
  readonly ids: readonly string[] | null;
  readonly palette: SidePalette;
  /** Clip path of the piece, which hides a link where it passes over another side. */
  readonly within?: string;
}) {
  const isOnThisSide = (id: string) => ids === null || ids.includes(id);
  const own = cities.filter(({ id }) => isOnThisSide(id) && id !== outageMark?.city);
  const ownSpots = own.flatMap(({ id }) => layout.spots.get(id) ?? []);
  const nameOf = (city: string) => cities.find(({ id }) => id === city)?.name ?? city;
  return (
    <>
      <g clipPath={within} strokeOpacity={layout.scale ** 2}>
        {links.map(({ from, to, kind, senders, isBesideSite }) => {
          const [a, b] = [layout.spots.get(from), layout.spots.get(to)];
          // Links between sides are not drawn.
          if (a === undefined || b === undefined || !isOnThisSide(from) || !isOnThisSide(to)) return null;
          const Link = isBesideSite ? LocalClients : LinkLine;
          return (
            <Link
              key={`${from} ${to}`}
              kind={kind}
              senders={senders}
              from={a}
              to={b}
              em={em * layout.scale ** 2}
              equator={layout.equator}
              colour={palette.line}
              onChoose={onChooseLink}
              description={`${nameOf(from)} to ${nameOf(to)}`}
            />
          );
        })}
      </g>
      {own.map((city) => {
        const spot = layout.spots.get(city.id);
        if (spot === undefined) return null;
        const isChosen = city.id === chosen;
        return (
          <CityMark
            key={city.id}
            city={city}
            spot={spot}
            neighbours={ownSpots}
            isChosen={isChosen}
            onChoose={onChoose}
          />
        );
      })}
      {layout.names.map((name) => {
        const city = own.find(({ id }) => id === name.id);
        return city && <CityName key={name.id} name={name} city={city} halo={palette.halo} />;
      })}
    </>
  );
}
