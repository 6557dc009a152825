import { type Crack, type CrackObstacle, cracksBetween, orderOfSides } from "./crack";
import { type MapLabel, type PlacedLabel, textWidth } from "./labels";
import {
  type Box,
  type CitySpot,
  type Frame,
  isReversed,
  type Point,
  type SideSpot,
  spaceForCrackSteps,
} from "./place";
import type { MapSide } from "./types";

/** The piece of the map that holds one side of a partition: the cracks above and below it, and its offset. */
export type RiftPiece = {
  readonly side: number;
  readonly over: Crack | undefined;
  readonly under: Crack | undefined;
  readonly offset: Point;
  /** Stretches of `over` that are too steep to open when the pieces separate, and so are drawn as a line. */
  readonly closedStretches: readonly Crack[];
  /** Box for the side's caption, or for the text that the page puts there. */
  readonly title: Frame;
  /** Set if the side is a single isolated city. */
  readonly island?: Island;
};

type Canvas = {
  readonly box: Box;
  /** The area inside the margins. */
  readonly free: Frame;
  readonly em: number;
  readonly gap: number;
};

/** Font sizes of a side's caption, in label heights. */
export const titleScale = { name: 1.9, figure: 5.8, unit: 1.26 } as const;
export const titleHeight = 7.5;

/** Vertical gap between two pieces, in pixels. */
export const gapOf = ({ width }: Box) => Math.max(30, width / 30);
/** Horizontal offset of each piece, so that the coastlines visibly fail to line up. */
export const slipOf = (gap: number) => gap * 0.375;

/** Wraps a unit at the space nearest its middle: "of the", "5 voters". */
export function unitLines(unit: string): readonly string[] {
  const off = (at: number) => Math.abs(at - unit.length / 2);
  const middle = [...unit.matchAll(/ /g)].map(({ index }) => index).sort((a, b) => off(a) - off(b))[0];
  return middle === undefined ? [unit] : [unit.slice(0, middle), unit.slice(middle + 1)];
}

/** Width of a side's caption in label heights; 0 if it has no figure. */
export function titleWidth({ name, figure }: MapSide): number {
  if (figure === undefined) return 0;
  const unit = Math.max(...unitLines(figure.unit).map(textWidth));
  const below = textWidth(figure.value) * titleScale.figure + unit * titleScale.unit + 0.4;
  return Math.max(textWidth(name) * titleScale.name, below);
}

/** Splits the map into one piece per side, each with space for its cities, their labels and its caption. */
export function splitMap(
  placed: readonly SideSpot[],
  sides: readonly MapSide[],
  names: ReadonlyMap<string, MapLabel>,
  canvas: Canvas,
): { readonly parts: readonly RiftPiece[]; readonly spots: readonly SideSpot[] } {
  const { box, em, gap } = canvas;
  const asPlaced = placed.flatMap((spot) => obstaclesOf(spot, names.get(spot.id), [], canvas));
  const order = orderOfSides(asPlaced, sides.length, box, em);
  const spots = spaceForCrackSteps(placed, order, canvas.free, em * 1.2);
  const obstacles = spots.flatMap((spot) => {
    const inTheWay = spots.filter(
      (other) => isReversed(spot, other, order) || isReversed(other, spot, order),
    );
    return obstaclesOf(spot, names.get(spot.id), inTheWay, canvas);
  });
  const parts = order.map((side, i) => ({
    side,
    offsetY: gap * (i - (sides.length - 1) / 2 + 0.19),
    title: titleOf(sides[side], i, sides.length, canvas),
  }));
  // Captions stay fixed while their pieces move, so compensate for the offset.
  const captionObstacles = parts
    .filter(({ title }) => title.right > title.left)
    .map(({ side, offsetY, title }) => ({
      left: 0,
      right: title.right + slipOf(gap),
      top: title.top - offsetY,
      bottom: title.bottom - offsetY,
      side,
      // A page's own text is large and needs extra clearance for the zigzag.
      near: sides[side]?.reserved === undefined ? 0.8 : 2,
    }));
  const cracks = cracksBetween([...obstacles, ...captionObstacles], order, box, em);
  const slipsAt = (slip: number, i: number) => (i % 2 === 0 ? -slip : slip);
  const narrowsOver = (i: number, slip: number) =>
    closedStretchesOf(cracks[i - 1] ?? [], 2 * slipsAt(slip, i), gap);
  // Sliding towards a tall step in the crack would hide both the step and the cities beside it.
  const keepsStepsOpen = (way: number) =>
    parts.every((_, i) => narrowsOver(i, way).every((run) => heightOf(run) <= 2 * em));
  const slip = [slipOf(gap), -slipOf(gap)].find(keepsStepsOpen) ?? 0;
  return {
    spots,
    parts: parts.map(({ side, offsetY, title }, i) => ({
      side,
      title,
      over: cracks[i - 1],
      under: cracks[i],
      offset: { x: slipsAt(slip, i), y: offsetY },
      closedStretches: narrowsOver(i, slip),
    })),
  };
}

/** The stretches of a crack that stay closed when the piece below moves down by `gap` and sideways by `slip`. */
function closedStretchesOf(crack: Crack, slip: number, gap: number): readonly Crack[] {
  const runs: Point[][] = [];
  crack.forEach((to, i) => {
    const from = crack[i - 1] ?? to;
    const [dx, dy] = [to.x - from.x, to.y - from.y];
    if (dx * gap - dy * slip >= Math.hypot(dx, dy) * gap * 0.3) return;
    if (runs.at(-1)?.at(-1) === from) runs.at(-1)?.push(to);
    else runs.push([from, to]);
  });
  return runs;
}

const heightOf = (run: Crack) => Math.max(...run.map(({ y }) => y)) - Math.min(...run.map(({ y }) => y));

/** The two pieces for a single isolated city: the rest of the map, and the island. */
export function islandPieces(
  island: Island,
  isolated: number,
  sides: readonly MapSide[],
  canvas: Canvas,
): RiftPiece[] {
  const whole = { over: undefined, under: undefined, closedStretches: [] };
  const rest = 1 - isolated;
  const slip = { x: -slipOf(canvas.gap) * 0.5, y: -canvas.gap * 0.2 };
  return [
    { ...whole, side: rest, offset: { x: 0, y: 0 }, title: titleOf(sides[rest], 0, 2, canvas) },
    { ...whole, side: isolated, offset: slip, title: island.title, island },
  ];
}

/**
 * A city's two obstacles: its marker (firm) and the space for its label (preferred). No label space is reserved above
 * or below a city that the crack must step around (`inTheWay`).
 */
function obstaclesOf(
  { x, y, r, side }: SideSpot,
  name: MapLabel | undefined,
  inTheWay: readonly CitySpot[],
  { em, free }: Canvas,
): CrackObstacle[] {
  const mark = { left: x - r, right: x + r, top: y - r, bottom: y + r, side };
  const wide = name === undefined || name.size <= em ? 0 : textWidth(name.text) * name.size + em * 0.4;
  const half = name === undefined || wide > 0 ? 0 : textWidth(name.text) / 2 - r / em;
  const beside = Math.max(0.7, half + 0.3);
  const isClear = ({ left, right }: Frame) =>
    inTheWay.every(
      (other) => other.x + other.r < left - beside * em || other.x - other.r > right + beside * em,
    );
  const named = [
    { ...mark, right: mark.right + wide },
    { ...mark, left: mark.left - wide },
  ].find((area) => area.right <= Math.max(free.right, mark.right) && isClear(area));
  return [
    { ...mark, near: 0, beside: 0.5, isFirm: true },
    named === undefined ? { ...mark, beside: 0.5 } : { ...named, beside },
  ];
}

/** Caption box of the nth side: the space that the page reserves, or a slot spaced evenly down the left edge. */
function titleOf(side: MapSide | undefined, n: number, count: number, { box, free, em, gap }: Canvas): Frame {
  const reserved = side?.reserved;
  if (reserved !== undefined) {
    const [right, height] = [reserved.width * em, reserved.height * em];
    const top = n === 0 ? 0 : box.height - height;
    return { left: 0, right, top, bottom: top + height };
  }
  const height = Math.min(titleHeight * em, ((free.bottom - free.top) * 0.8) / count);
  const top = free.top + (n * (free.bottom - free.top - height)) / (count - 1);
  const left = free.left - slipOf(gap);
  const right = left + (side === undefined ? 0 : (titleWidth(side) * height) / titleHeight);
  return { left, right, top, bottom: top + height };
}

/**
 * A single isolated city, drawn with the crack around it. Such a city is usually surrounded by others, so an
 * edge-to-edge crack could not reach it.
 */
export type Island = {
  /** Inner (`shore`) and outer (`edge`) outlines of the surrounding crack. */
  readonly shore: readonly Point[];
  readonly edge: readonly Point[];
  readonly spot: CitySpot;
  readonly name: PlacedLabel;
  /** Box for the side's figure. */
  readonly title: Frame;
};

/** The side to draw as an island: one city isolated from several others, unless the page reserves space for text. */
export function isolatedSideOf(sides: readonly MapSide[]): MapSide | null {
  const [isolated, ...more] = sides.filter(({ cities }) => cities.length === 1);
  const isPlain = sides.every(({ reserved }) => reserved === undefined);
  return sides.length === 2 && more.length === 0 && isPlain ? (isolated ?? null) : null;
}

/** Includes the crack. Capped so that the other cities still fit on a small map. */
export const islandRadius = ({ figure }: MapSide, em: number, { width }: Box) =>
  Math.min(em * (figure === undefined ? 4.8 : 6), width * 0.13);

/** A jagged outline around the unit circle. */
const kinks: readonly (readonly [x: number, y: number])[] = [
  [-0.08, -1],
  [0.3, -0.88],
  [0.36, -0.76],
  [0.8, -0.56],
  [0.78, -0.34],
  [0.97, -0.12],
  [0.88, 0.42],
  [0.66, 0.52],
  [0.54, 0.8],
  [0.08, 0.98],
  [-0.08, 0.86],
  [-0.56, 0.8],
  [-0.86, 0.46],
  [-0.8, 0.22],
  [-0.97, 0.04],
  [-0.86, -0.48],
  [-0.54, -0.62],
  [-0.44, -0.86],
];

/** Lays out an island within the circle reserved for it, `place`. `r` is the radius of the city's marker. */
export function islandOf(
  place: CitySpot,
  side: MapSide,
  { id, text: label, size }: MapLabel,
  r: number,
  em: number,
): Island {
  const { x, y } = place;
  const around = (radius: number) => kinks.map(([dx, dy]) => ({ x: x + dx * radius, y: y + dy * radius }));
  const hasFigure = side.figure !== undefined;
  const width = place.r * 1.5;
  const minSize = em * 0.9;
  // A phone has space only for the city's name. A long name may overflow the island rather than become unreadable.
  const isCramped = textWidth(label) * minSize > place.r * 2 && label.includes(side.name);
  const text = isCramped ? side.name : label;
  const height = Math.min(size, Math.max(minSize, width / textWidth(text)));
  const top = y + em * (hasFigure ? -1.15 : 0.2);
  const half = (textWidth(text) * height) / 2;
  return {
    shore: around(place.r * 0.88),
    edge: around(place.r),
    spot: { id, x, y: y - em * (hasFigure ? 2.65 : 1.3), r },
    name: {
      id,
      text,
      size: height,
      box: { left: x - half, right: x + half, top, bottom: top + height * 1.16 },
      needsLeaderLine: false,
    },
    title: { left: x - width / 2, right: x + width / 2, top: y + em * 0.5, bottom: y + em * 2.75 },
  };
}
