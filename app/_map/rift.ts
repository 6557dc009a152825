import { type Body, type Crack, cracksBetween, orderOfSides } from "./crack";
import { type Name, type PlacedName, textWidth } from "./names";
import type { MapSide } from "./parts";
import {
  type Box,
  type CitySpot,
  type Frame,
  isReversed,
  type Point,
  type SideSpot,
  withRoomForCliffs,
} from "./place";

/** One side of a rift as it is drawn: between which cracks it lies, and how far it has moved from its place. */
export type Part = {
  readonly side: number;
  readonly over: Crack | undefined;
  readonly under: Crack | undefined;
  readonly moved: Point;
  /** Stretches of `over` so steep that parting does not open them: they are drawn as a line. */
  readonly narrows: readonly Crack[];
  /** Where the words of this side stand, the map's own or a page's. */
  readonly title: Frame;
  /** What is drawn of it where it is one city in the middle of the others. */
  readonly island?: Island;
};

/** The sheet that a rift is drawn on. */
type Sheet = {
  readonly box: Box;
  /** What the words at the edges leave free. */
  readonly free: Frame;
  readonly em: number;
  readonly gap: number;
};

/** The words of a side in heights of a city's name: its own name, its figure, and what is counted. */
export const titleScale = { name: 1.9, figure: 5.8, unit: 1.26 } as const;
export const titleHeight = 7.5;

/** How far the halves part: by a thirtieth of the map's width, and never so little that it is no rift. */
export const gapOf = ({ width }: Box) => Math.max(30, width / 30);
/** They slip sideways as well, so that coasts no longer meet. */
export const slipOf = (gap: number) => gap * 0.375;

/** What a figure counts, in lines so short that they leave the map its room: "of the", "5 voters". */
export function unitLines(unit: string): readonly string[] {
  const off = (at: number) => Math.abs(at - unit.length / 2);
  const middle = [...unit.matchAll(/ /g)].map(({ index }) => index).sort((a, b) => off(a) - off(b))[0];
  return middle === undefined ? [unit] : [unit.slice(0, middle), unit.slice(middle + 1)];
}

/** How wide the words of a side are, in heights of a city's name; nothing where it has no figure. */
export function titleWidth({ name, figure }: MapSide): number {
  if (figure === undefined) return 0;
  const unit = Math.max(...unitLines(figure.unit).map(textWidth));
  const below = textWidth(figure.value) * titleScale.figure + unit * titleScale.unit + 0.4;
  return Math.max(textWidth(name) * titleScale.name, below);
}

/** Tears the map: every side gets its part, with room for its cities, its large names and its own words. */
export function tear(
  placed: readonly SideSpot[],
  sides: readonly MapSide[],
  names: ReadonlyMap<string, Name>,
  sheet: Sheet,
): { readonly parts: readonly Part[]; readonly spots: readonly SideSpot[] } {
  const { box, em, gap } = sheet;
  const asPlaced = placed.flatMap((spot) => bodiesOf(spot, names.get(spot.id), [], sheet));
  const order = orderOfSides(asPlaced, sides.length, box, em);
  const spots = withRoomForCliffs(placed, order, sheet.free, em * 1.2);
  const bodies = spots.flatMap((spot) => {
    const inTheWay = spots.filter(
      (other) => isReversed(spot, other, order) || isReversed(other, spot, order),
    );
    return bodiesOf(spot, names.get(spot.id), inTheWay, sheet);
  });
  const parts = order.map((side, i) => ({
    side,
    sunk: gap * (i - (sides.length - 1) / 2 + 0.19),
    title: titleOf(sides[side], i, sides.length, sheet),
  }));
  // Words stand still while their ground moves away from under them.
  const words = parts
    .filter(({ title }) => title.right > title.left)
    .map(({ side, sunk, title }) => ({
      left: 0,
      right: title.right + slipOf(gap),
      top: title.top - sunk,
      bottom: title.bottom - sunk,
      side,
      // A page's own words are large, and below them the crack has room for its kinks.
      near: sides[side]?.keeps === undefined ? 0.8 : 2,
    }));
  const cracks = cracksBetween([...bodies, ...words], order, box, em);
  const slipsAt = (slip: number, i: number) => (i % 2 === 0 ? -slip : slip);
  const narrowsOver = (i: number, slip: number) => narrowsOf(cracks[i - 1] ?? [], 2 * slipsAt(slip, i), gap);
  // Halves that slip against a cliff would cover it, and the cities beside it.
  const shutsKinksOnly = (way: number) =>
    parts.every((_, i) => narrowsOver(i, way).every((run) => heightOf(run) <= 2 * em));
  const slip = [slipOf(gap), -slipOf(gap)].find(shutsKinksOnly) ?? 0;
  return {
    spots,
    parts: parts.map(({ side, sunk, title }, i) => ({
      ...{ side, title, over: cracks[i - 1], under: cracks[i] },
      ...{ moved: { x: slipsAt(slip, i), y: sunk }, narrows: narrowsOver(i, slip) },
    })),
  };
}

/** The stretches of a crack that stay shut when the part below it sinks and slips by so much. */
function narrowsOf(crack: Crack, slip: number, gap: number): readonly Crack[] {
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

/** One city in the middle of the others: no crack from edge to edge, but one round an island. */
export function partsAround(island: Island, alone: number, sides: readonly MapSide[], sheet: Sheet): Part[] {
  const whole = { over: undefined, under: undefined, narrows: [] };
  const rest = 1 - alone;
  const slip = { x: -slipOf(sheet.gap) * 0.5, y: -sheet.gap * 0.2 };
  return [
    { ...whole, side: rest, moved: { x: 0, y: 0 }, title: titleOf(sides[rest], 0, 2, sheet) },
    { ...whole, side: alone, moved: slip, title: island.title, island },
  ];
}

/**
 * A mark, which must stay on its side, and with it the room for its name, which had better: a large name is then sure
 * to find its place. It claims none over or under a city that the crack must pass the other way round (`inTheWay`).
 */
function bodiesOf(
  { x, y, r, side }: SideSpot,
  name: Name | undefined,
  inTheWay: readonly CitySpot[],
  { em, free }: Sheet,
): Body[] {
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
  ].find((room) => room.right <= Math.max(free.right, mark.right) && isClear(room));
  return [
    { ...mark, near: 0, beside: 0.5, isFirm: true },
    named === undefined ? { ...mark, beside: 0.5 } : { ...named, beside },
  ];
}

/** Words of the n-th side: what a page keeps at an edge, or the side's name and figure, spread over the height. */
function titleOf(side: MapSide | undefined, n: number, count: number, { box, free, em, gap }: Sheet): Frame {
  const keeps = side?.keeps;
  if (keeps !== undefined) {
    const [right, height] = [keeps.width * em, keeps.height * em];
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
 * A city that is cut off alone mostly lies in the middle of the others, where no crack from edge to edge could reach
 * it without running through them. It becomes an island: its mark, its name and its figure, with the crack all round.
 */
export type Island = {
  /** The shore of the island, and the outer edge of the crack round it. */
  readonly shore: readonly Point[];
  readonly edge: readonly Point[];
  readonly spot: CitySpot;
  readonly name: PlacedName;
  /** Where its figure stands. */
  readonly title: Frame;
};

/** The side that is one city, cut off from several others; null where there is none, or a page needs the edges. */
export function aloneIn(sides: readonly MapSide[]): MapSide | null {
  const [alone, ...more] = sides.filter(({ cities }) => cities.length === 1);
  const isPlain = sides.every(({ keeps }) => keeps === undefined);
  return sides.length === 2 && more.length === 0 && isPlain ? (alone ?? null) : null;
}

/** Its radius with the crack; on a small map it must leave the others their room. */
export const islandReach = ({ figure }: MapSide, em: number, { width }: Box) =>
  Math.min(em * (figure === undefined ? 4.8 : 6), width * 0.13);

/** The kinks of the crack, round a circle of radius 1. */
const kinks: readonly (readonly [x: number, y: number])[] = [
  ...([
    [-0.08, -1],
    [0.3, -0.88],
    [0.36, -0.76],
    [0.8, -0.56],
    [0.78, -0.34],
    [0.97, -0.12],
  ] as const),
  ...([
    [0.88, 0.42],
    [0.66, 0.52],
    [0.54, 0.8],
    [0.08, 0.98],
    [-0.08, 0.86],
    [-0.56, 0.8],
  ] as const),
  ...([
    [-0.86, 0.46],
    [-0.8, 0.22],
    [-0.97, 0.04],
    [-0.86, -0.48],
    [-0.54, -0.62],
    [-0.44, -0.86],
  ] as const),
];

/** Builds the island in the place that was kept for it: `place` is its middle, `r` the radius of the city's own mark. */
export function islandOf(
  place: CitySpot,
  side: MapSide,
  { id, text: label, size }: Name,
  r: number,
  em: number,
): Island {
  const { x, y } = place;
  const around = (radius: number) => kinks.map(([dx, dy]) => ({ x: x + dx * radius, y: y + dy * radius }));
  const hasFigure = side.figure !== undefined;
  const width = place.r * 1.5;
  const least = em * 0.9;
  // On a phone there is room for the name alone. A long one had better reach over the shore than be too small to read.
  const isCramped = textWidth(label) * least > place.r * 2 && label.includes(side.name);
  const text = isCramped ? side.name : label;
  const height = Math.min(size, Math.max(least, width / textWidth(text)));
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
      isFar: false,
    },
    title: { left: x - width / 2, right: x + width / 2, top: y + em * 0.5, bottom: y + em * 2.75 },
  };
}
