import type { GeoProjection } from "d3-geo";
import { axisOfSides } from "@/lib/cluster/faults/sides";
import { roomSideNames } from "@/lib/protocol/lab/room";
import { type Axis, orient } from "./axis";
import { besideTitles } from "./captions";
import type { Crack } from "./crack";
import type { MapLabel } from "./labels";
import {
  type Canvas,
  type Mark,
  middleLongitude,
  moveFrame,
  placeMarks,
  projectionFor,
  type Rect,
  type SideSpot,
  squareAround,
} from "./place";
import { isOnPiece, type RiftPiece, splitMap } from "./rift";
import type { MapSide } from "./types";

export type Arrangement = {
  readonly projection: GeoProjection;
  readonly parts: readonly RiftPiece[];
  readonly spots: readonly SideSpot[];
};

export type MapContents = {
  readonly marks: readonly Mark[];
  readonly sides: readonly MapSide[];
  readonly labels: ReadonlyMap<string, MapLabel>;
};

/** How far a city may move to let a crack pass, in label heights. */
const maxDetour = 3;
/** A crack that is longer than this, relative to a straight one, no longer reads as one line. */
const maxWinding = 1.9;

/** The cities on an unbroken map. */
export function project(
  marks: readonly Mark[],
  frame: Rect,
  { box, unit }: Canvas,
  centredOn?: readonly Mark[],
): Arrangement {
  const projection = projectionFor(marks, frame, box, centredOn);
  return { projection, parts: [], spots: placeMarks(marks, projection, frame, unit * 1.2) };
}

/** The area for the cities of a partitioned map. */
export function citiesFrame({ marks, sides }: MapContents, axis: Axis, canvas: Canvas): Rect {
  return besideTitles(sides, axis, canvas, sides.length === 2 && marks.length > 20);
}

/** The ways to draw a partition, best first: rows or columns if they separate the sides, then a map for each side. */
export function* arrangementsOf(contents: MapContents, canvas: Canvas): Generator<Arrangement> {
  const { marks, sides, labels } = contents;
  // The sides of a room lie all over the map, and each is drawn where its students sit.
  if (sides.some(({ name }) => name === roomSideNames.left) && !isTall(canvas)) {
    yield separateMaps(contents, "columns", canvas);
    return;
  }
  // A page that reserves space for its text relies on rows.
  const isFixed = sides.some(({ reserved }) => reserved !== undefined);
  for (const axis of isFixed ? (["rows"] as const) : suitableAxes(contents, canvas)) {
    const { projection, spots } = project(marks, citiesFrame(contents, axis, canvas), canvas);
    const split = { projection, ...splitMap(spots, sides, labels, axis, canvas) };
    if (isFixed || isClean(split, spots, canvas)) yield split;
  }
  if (!isFixed) yield separateMaps(contents, "rows", canvas);
}

const isTall = ({ box }: Canvas) => box.height > 1.3 * box.width;

/** The axis that the sides are named by, or else those that separate them well. A tall screen has no room for columns. */
function suitableAxes({ marks, sides }: MapContents, canvas: Canvas): readonly Axis[] {
  const counts = { rows: inversions(marks, "rows"), columns: inversions(marks, "columns") };
  const axes: readonly Axis[] = isTall(canvas) ? ["rows"] : ["rows", "columns"];
  const named = axisOfSides(sides);
  if (named !== null && axes.includes(named)) return [named];
  return axes
    .filter((axis) => counts[axis] <= 3 * Math.min(counts.rows, counts.columns))
    .sort((a, b) => counts[a] - counts[b]);
}

/** How many pairs of cities are out of order when the sides are sorted along an axis. */
function inversions(marks: readonly Mark[], axis: Axis): number {
  if (marks.length === 0) return 0;
  const middle = middleLongitude(marks.map(({ lon }) => lon));
  const places = marks.map(({ lat, lon, side }) =>
    orient({ x: (lon - middle + 540) % 360, y: -lat, side }, axis),
  );
  const groups = [...new Set(places.map(({ side }) => side))].map((side) =>
    places.filter((place) => place.side === side).map(({ y }) => y),
  );
  const before = (a: readonly number[], b: readonly number[]) =>
    sum(a.map((y) => b.filter((other) => y < other).length));
  return sum(groups.flatMap((a, i) => groups.slice(i + 1).map((b) => Math.min(before(a, b), before(b, a)))));
}

/** Whether simple cracks keep every caption and city on its side, with the cities near their true positions. */
function isClean({ parts, spots }: Arrangement, homes: readonly SideSpot[], { unit }: Canvas): boolean {
  const isNearHome = ({ id, x, y }: SideSpot) =>
    homes.some((home) => home.id === id && Math.hypot(x - home.x, y - home.y) <= maxDetour * unit);
  return parts.every((part) => {
    const { side, title, offset, under } = part;
    return (
      (under === undefined || windingOf(under) <= maxWinding) &&
      (title.right === title.left ||
        isOnPiece(moveFrame(title, { x: -offset.x, y: -offset.y }), part, -unit / 2)) &&
      spots.every(
        (spot) => spot.side !== side || (isNearHome(spot) && isOnPiece(squareAround(spot, 0), part)),
      )
    );
  });
}

function windingOf(crack: Crack): number {
  const steps = crack.map((to, i) => {
    const from = crack[i - 1] ?? to;
    return { x: to.x - from.x, y: to.y - from.y };
  });
  return sum(steps.map(({ x, y }) => Math.hypot(x, y))) / sum(steps.map(({ x }) => x));
}

/** One row per side, each with its own scale but the same meridian. Larger sides get taller rows. */
function separateMaps({ marks, sides, labels }: MapContents, axis: Axis, canvas: Canvas): Arrangement {
  const frame = besideTitles(sides, axis, canvas, false);
  const [start, end] = axis === "rows" ? (["top", "bottom"] as const) : (["left", "right"] as const);
  const groups = sides.map((_, side) => marks.filter((mark) => mark.side === side));
  const weights = groups.map(({ length }) => length + marks.length / 3);
  const cracks = sides.length - 1;
  const [spacing, spread] = [canvas.unit * 2, canvas.gap * (cracks - 0.5)];
  const perWeight = (frame[end] - frame[start] - spread - spacing * cracks) / sum(weights);
  const maps = groups.map((group, n) => {
    const edge = (rows: number) =>
      frame[start] + spread / 3 + spacing * n + perWeight * sum(weights.slice(0, rows));
    return project(group, { ...frame, [start]: edge(n), [end]: edge(n + 1) }, canvas, marks);
  });
  const { parts, spots } = splitMap(
    maps.flatMap((map) => map.spots),
    sides,
    labels,
    axis,
    canvas,
  );
  const projection = projectionFor(marks, frame, canvas.box);
  return {
    projection,
    spots,
    parts: parts.map((part) => ({ ...part, projection: maps[part.side]?.projection ?? projection })),
  };
}

const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);
