import { type KeyboardEvent, type PointerEvent, useRef } from "react";
import { sideNames } from "@/lib/cluster/faults/sides";
import { cities as known } from "@/lib/cluster/presets/cities";
import { formatCount } from "@/lib/protocol/format";
import { Button } from "../ui/button";
import type { Layout } from "./layout";
import type { Box, CitySpot, Point } from "./place";

/** A proposed partition: the line, in fractions of the map's size, and the city ids on each side of it. */
export type CutLine = {
  readonly line: readonly Point[];
  readonly sides: readonly [first: readonly string[], second: readonly string[]];
  /** The palette of each side. Absent while the line separates no sites. */
  readonly tones?: readonly [first: number, second: number] | undefined;
};

type CutProps = Box & {
  readonly layout: Layout;
  readonly cut: CutLine | null;
  readonly onCut: (cut: CutLine | null) => void;
};

/** A shorter pointer movement counts as a click. */
const dragThresholdPx = 8;
const keyStep = 0.04;

/**
 * Lets the user draw a partition line. Returns pointer handlers for the SVG and an arrow-key handler for its handle.
 */
export function useCutLine({ layout, width, height, cut, onCut }: CutProps) {
  const from = useRef<{ readonly start: Point; readonly line: Point[] } | null>(null);
  const spots = [...layout.spots.values()];
  function propose(line: readonly Point[]): void {
    const drawn = line.map(({ x, y }) => ({ x: x * width, y: y * height }));
    onCut({ line, sides: sidesOfLine(drawn, spots, { width, height }) });
  }
  function pointerPosition(event: PointerEvent<SVGSVGElement>): Point {
    const { left, top } = event.currentTarget.getBoundingClientRect();
    return { x: (event.clientX - left) / width, y: (event.clientY - top) / height };
  }
  const drawing = {
    onPointerDown(event: PointerEvent<SVGSVGElement>) {
      if (event.button === 0) from.current = { start: pointerPosition(event), line: [] };
    },
    onPointerMove(event: PointerEvent<SVGSVGElement>) {
      if (from.current === null) return;
      const { start, line } = from.current;
      const to = pointerPosition(event);
      const last = line.at(-1) ?? start;
      if (Math.hypot((to.x - last.x) * width, (to.y - last.y) * height) < dragThresholdPx) return;
      // Capture only once dragging has started, or clicks would never reach the cities.
      event.currentTarget.setPointerCapture(event.pointerId);
      from.current = { start, line: [...(line.length === 0 ? [start] : line), to] };
      propose(from.current.line);
    },
    onPointerUp: () => {
      from.current = null;
    },
    onPointerCancel: () => {
      from.current = null;
    },
  };
  function onKeyDown(event: KeyboardEvent): void {
    const moves: Readonly<Record<string, readonly [number, number]>> = {
      ArrowUp: [-keyStep, -keyStep],
      ArrowDown: [keyStep, keyStep],
      ArrowLeft: [keyStep, -keyStep],
      ArrowRight: [-keyStep, keyStep],
    };
    const move = moves[event.key];
    if (event.key === "Escape") onCut(null);
    if (move === undefined) return;
    event.preventDefault();
    const [left, right] = cut === null ? [0.5, 0.5] : [cut.line[0]?.y ?? 0.5, cut.line.at(-1)?.y ?? 0.5];
    const clampY = (y: number) => Math.min(0.98, Math.max(0.02, y));
    propose([
      { x: 0, y: clampY(left + (cut === null ? 0 : move[0])) },
      { x: 1, y: clampY(right + (cut === null ? 0 : move[1])) },
    ]);
  }
  return { drawing, onKeyDown };
}

/** The name and city count of each side. */
function cutSideLabels({ sides }: CutLine): readonly string[] {
  const parts = sides.map((ids) => known.filter(({ id }) => ids.includes(id)));
  const names = sideNames(parts);
  return sides.map((ids, i) =>
    ids.length === 0 ? "" : `${names[i]}, ${formatCount(ids.length, "city", "cities")}`,
  );
}

/** SVG paths for the areas on either side of the line, used to tint the land. */
export function halvesOf(cut: CutLine, box: Box): readonly [string, string] {
  const line = extendStroke(toPixels(cut, box), box);
  const [first, last] = [line[0], line.at(-1)];
  if (first === undefined || last === undefined) return ["", ""];
  const normal = normalOf(line);
  const outline = (sign: number) => {
    const [dx, dy] = [normal.x * sign * (box.width + box.height), normal.y * sign * (box.width + box.height)];
    const far = [
      { x: last.x + dx, y: last.y + dy },
      { x: first.x + dx, y: first.y + dy },
    ];
    return `M${[...line, ...far].map(({ x, y }) => `${Math.round(x)} ${Math.round(y)}`).join("L")}Z`;
  };
  return [outline(1), outline(-1)];
}

const toPixels = ({ line }: CutLine, { width, height }: Box) =>
  line.map(({ x, y }) => ({ x: x * width, y: y * height }));

/** The partition line: solid where it was drawn, and dashed where it is extended. */
export function CutLineDrawing({ cut, width, height }: Box & { readonly cut: CutLine }) {
  const drawn = toPixels(cut, { width, height });
  const path = (points: readonly Point[]) =>
    `M${points.map(({ x, y }) => `${Math.round(x)} ${Math.round(y)}`).join("L")}`;
  const end = drawn.at(-1);
  if (end === undefined) return null;
  return (
    <g className="pointer-events-none fill-none" strokeLinejoin="round">
      <path
        d={path(extendStroke(drawn, { width, height }))}
        className="stroke-text"
        strokeWidth="2"
        strokeDasharray="3 8"
        strokeLinecap="round"
      />
      <path d={path(drawn)} className="stroke-canvas" strokeWidth="11" />
      <path d={path(drawn)} className="stroke-text" strokeWidth="5" />
      <circle cx={end.x} cy={end.y} r="11" className="fill-text stroke-canvas" strokeWidth="3" />
    </g>
  );
}

/**
 * Splits the cities by a freehand line, extended past the map's edges. Uses ray casting: a city is on the first side
 * if a ray along the line's normal crosses the line an even number of times.
 */
export function sidesOfLine(
  stroke: readonly Point[],
  spots: readonly CitySpot[],
  box: Box,
): readonly [readonly string[], readonly string[]] {
  const line = extendStroke(stroke, box);
  if (line.length === 0) return [spots.map(({ id }) => id), []];
  const normal = normalOf(line);
  const reach = 4 * (box.width + box.height);
  const isFirst = (spot: CitySpot) => {
    const far = { x: spot.x + normal.x * reach, y: spot.y + normal.y * reach };
    const crossings = line.slice(1).filter((end, i) => segmentsIntersect(spot, far, line[i] ?? end, end));
    return crossings.length % 2 === 0;
  };
  return [
    spots.filter(isFirst).map(({ id }) => id),
    spots.filter((spot) => !isFirst(spot)).map(({ id }) => id),
  ];
}

/** Unit normal towards the first side. Points up for a horizontal line, whichever way it was drawn. */
function normalOf(line: readonly Point[]): Point {
  const [first, last] = [line[0], line.at(-1)];
  if (first === undefined || last === undefined) return { x: 0, y: -1 };
  const turn = last.x < first.x || (last.x === first.x && last.y > first.y) ? -1 : 1;
  const length = Math.max(1, Math.hypot(last.x - first.x, last.y - first.y)) * turn;
  return { x: (last.y - first.y) / length, y: (first.x - last.x) / length };
}

/** Extends both ends of a stroke past the map's edges, along its overall direction. */
function extendStroke(stroke: readonly Point[], box: Box): readonly Point[] {
  const [first, last] = [stroke[0], stroke.at(-1)];
  if (first === undefined || last === undefined) return [];
  const length = Math.hypot(last.x - first.x, last.y - first.y);
  if (length === 0) return [];
  const far = (box.width + box.height) / length;
  const [dx, dy] = [(last.x - first.x) * far, (last.y - first.y) * far];
  return [{ x: first.x - dx, y: first.y - dy }, ...stroke, { x: last.x + dx, y: last.y + dy }];
}

/** Whether segments `ab` and `cd` intersect. */
function segmentsIntersect(a: Point, b: Point, c: Point, d: Point): boolean {
  return isClockwise(a, b, c) !== isClockwise(a, b, d) && isClockwise(c, d, a) !== isClockwise(c, d, b);
}

const isClockwise = (a: Point, b: Point, c: Point) =>
  (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x) > 0;

/** Keyboard control for the partition line, visible when focused. Arrow keys create, move and tilt the line. */
export function CutHandle({
  cut,
  onKeyDown,
}: {
  readonly cut: CutLine | null;
  readonly onKeyDown: (event: KeyboardEvent) => void;
}) {
  const valueText = cut === null ? "not drawn" : cutSideLabels(cut).join("; ");
  return (
    <div
      role="slider"
      tabIndex={0}
      aria-label="Partition line"
      aria-orientation="vertical"
      aria-valuemin={0}
      aria-valuemax={100}
      aria-valuenow={Math.round((cut?.line[0]?.y ?? 0.5) * 100)}
      aria-valuetext={valueText}
      onKeyDown={onKeyDown}
      className="sr-only focus:not-sr-only focus:absolute focus:inset-x-0 focus:bottom-20 focus:mx-auto focus:w-fit focus:rounded-lg focus:bg-surface focus:px-3 focus:py-2 focus:text-note"
    >
      Use the arrow keys to draw a partition line. Escape removes it.
    </div>
  );
}

/** The sides and the buttons, in the map's bottom margin, where they cover no city. */
export function CutButtons({
  cut,
  onCut,
  onPartition,
}: Pick<CutProps, "onCut"> & { readonly cut: CutLine; readonly onPartition: (cut: CutLine) => void }) {
  return (
    <div className="absolute right-2 bottom-1 z-10 ml-2 flex items-center gap-1.5 rounded-xl bg-canvas p-1 text-base">
      <p className="px-1.5 text-note leading-tight font-strong whitespace-pre-line">
        {cutSideLabels(cut).join("\n").trim()}
      </p>
      <Button tone="main" disabled={cut.tones === undefined} onClick={() => onPartition(cut)}>
        Partition
      </Button>
      <Button onClick={() => onCut(null)}>Cancel</Button>
    </div>
  );
}
