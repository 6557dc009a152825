import { type Box, type CitySpot, type Point, type Rect, squareAround } from "./place";

/** A city label to be placed. `size` is its font size; space is kept for `suffix`, which is filled in when drawing. */
export type MapLabel = {
  readonly id: string;
  readonly text: string;
  readonly size: number;
  readonly suffix?: string;
};
/** A label with its bounding box and the final position of its marker. */
export type PlacedLabel = MapLabel & { readonly box: Rect; readonly spot: CitySpot };
type LabelConstraints = {
  /** Hard constraint on labels and markers, such as staying on the right side of a crack and clear of other text. */
  readonly allows?: (id: string, box: Rect) => boolean;
  /** Soft constraint: lines that labels should not cover. */
  readonly lines?: readonly (readonly Point[])[];
};

const lineHeight = 1.16;
/** Gaps between a marker and its label, and the distances that a marker may move, in multiples of the font size. */
const gaps = [0.28, 0.7];
const shifts = [0, 0.5, 1, 1.6, 2.3, 3.1, 4, 5.5, 7, 9, 12];
const bearings = 12;
/** Quadratic, because several small moves distort the map less than one large move. */
const shiftCost = (shift: number) => (shift === 0 ? 0 : 5 + 4 * shift ** 2);
/** Cost of covering another city's true position, which forces that city to move. */
const evictionCost = 8;
const unplacedCost = 200;
const maxRounds = 12;
export const minLegiblePx = 10;
/** Tried in order. Labels become smaller than is legible only if they would not fit otherwise. */
const attempts = [
  { scale: 1, maxShift: 2.3, minPx: minLegiblePx },
  { scale: 0.9, maxShift: 3.1, minPx: minLegiblePx },
  { scale: 0.8, maxShift: 5.5, minPx: minLegiblePx },
  ...[0.8, 0.65, 0.5, 0.3].map((scale) => ({ scale, maxShift: 12, minPx: 0 })),
];
/** In order of preference: beside the marker, below and above it, then diagonal. */
const directions: readonly Point[] = [
  { x: 1, y: 0 },
  { x: -1, y: 0 },
  { x: 0, y: 1 },
  { x: 0, y: -1 },
  ...[0.5, -0.5, 1, -1].flatMap((y) => [
    { x: 1, y },
    { x: -1, y },
  ]),
  ...[0.4, -0.4, 0.95, -0.95].flatMap((x) => [
    { x, y: 1 },
    { x, y: -1 },
  ]),
];

const narrow = /[ijltfrI.,' ]/u;
const wide = /[mwMWO@%]/u;
const fullWidth = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}]/u;

/** Slightly overestimates the width of `text` at font size 1. */
export function textWidth(text: string): number {
  let width = 0;
  for (const letter of text) {
    if (narrow.test(letter)) width += 0.34;
    else if (wide.test(letter)) width += 0.9;
    else if (fullWidth.test(letter)) width += 1.05;
    else width += /\p{Lu}/u.test(letter) ? 0.72 : 0.6;
  }
  return width;
}

/** Width of a label and its suffix at font size 1. */
export const labelWidth = ({ text, suffix = "" }: MapLabel) => textWidth(text + suffix);

/**
 * Places each label next to its marker without overlapping any label or marker. Where there is no room, the marker
 * moves a little with its label, which is easier to read than a leader line. Markers without a label stay in place.
 */
export function placeLabels(
  names: readonly MapLabel[],
  spots: readonly CitySpot[],
  frame: Rect,
  constraints: LabelConstraints = {},
): PlacedLabel[] {
  const fixed = spots.filter(({ id }) => !names.some((name) => name.id === id));
  for (const { scale, maxShift, minPx } of attempts) {
    const smaller = names.map((name) => ({
      ...name,
      size: Math.max(name.size * scale, Math.min(name.size, minPx)),
    }));
    const placed = tryToPlace(smaller, { ...constraints, spots, fixed, frame }, maxShift);
    if (placed !== null) return placed;
  }
  return [];
}

type Surroundings = LabelConstraints & {
  readonly spots: readonly CitySpot[];
  readonly fixed: readonly CitySpot[];
  readonly frame: Rect;
};
/** `clearance` is the area that other markers must avoid, so that the label is not mistaken for theirs. */
type Candidate = { readonly name: PlacedLabel; readonly clearance: Rect; readonly cost: number };
/** Returns a label's valid positions with its marker moved by `shift`, cheapest first. */
type CandidateSource = (shift: number) => readonly Candidate[];

/**
 * Squeaky wheel optimisation: labels are placed greedily, largest and most crowded first, and any that fares badly
 * goes earlier in the next round. Returns the best round, or null if they do not fit.
 */
function tryToPlace(
  names: readonly MapLabel[],
  around: Surroundings,
  maxShift: number,
): PlacedLabel[] | null {
  const queue = names.flatMap((name) => {
    const home = around.spots.find(({ id }) => id === name.id);
    if (home === undefined) return [];
    const density = densityAround(home, around.spots);
    return { ...name, home, blame: 0, density, candidatesAt: createCandidateSource(name, home, around) };
  });
  let best: { readonly names: PlacedLabel[]; readonly cost: number } | null = null;
  for (let round = 0; round < maxRounds; round += 1) {
    queue.sort(
      (a, b) => b.size - a.size || b.blame - a.blame || b.density - a.density || (a.id < b.id ? -1 : 1),
    );
    const taken: Candidate[] = [];
    let isSettled = true;
    for (const each of queue) {
      const place = cheapestFree(each.candidatesAt, taken, maxShift);
      if (place !== undefined) taken.push(place);
      if (place?.name.spot === each.home) continue;
      each.blame += place?.cost ?? unplacedCost;
      isSettled = false;
    }
    // Reordering cannot make room for this many.
    if (queue.length - taken.length > 5) break;
    const cost = taken.reduce((sum, place) => sum + place.cost, 0);
    if (taken.length === queue.length && (best === null || cost < best.cost))
      best = { names: taken.map(({ name }) => name), cost };
    if (isSettled) break;
  }
  return best?.names ?? null;
}

function cheapestFree(
  candidatesAt: CandidateSource,
  taken: readonly Candidate[],
  maxShift: number,
): Candidate | undefined {
  let best: Candidate | undefined;
  // Whatever blocked one candidate is likely to block the next, so it is tested first.
  const blockers: Candidate[] = [];
  const isFree = (each: Candidate) => {
    if (blockers.some((other) => collide(each, other))) return false;
    const blocker = taken.find((other) => collide(each, other));
    if (blocker !== undefined) blockers.unshift(blocker);
    return blocker === undefined;
  };
  for (const shift of shifts) {
    if (shift > maxShift || (best !== undefined && best.cost <= shiftCost(shift))) break;
    const place = candidatesAt(shift).find(isFree);
    if (place !== undefined && (best === undefined || place.cost < best.cost)) best = place;
  }
  return best;
}

const collide = (a: Candidate, b: Candidate) =>
  overlap(a.clearance, b.name.box) ||
  touchesMark(a.clearance, b.name.spot) ||
  touchesMark(b.clearance, a.name.spot) ||
  marksTouch(a.name.spot, b.name.spot);

/** A position's cost does not depend on other labels, so each shift is computed on demand and cached. */
function createCandidateSource(
  name: MapLabel,
  home: CitySpot,
  { spots, fixed, frame, allows = () => true, lines = [] }: Surroundings,
): CandidateSource {
  const { id, text, size } = name;
  const extent = { width: size * labelWidth(name), height: size * lineHeight };
  const cache = new Map<number, readonly Candidate[]>();
  const isAllowed = (box: Rect) => isInside(box, frame) && allows(id, box);

  function placesAt(spot: CitySpot, shift: number): Candidate[] {
    if (!isAllowed(squareAround(spot, spot.r * 0.9)) || fixed.some((any) => marksTouch(spot, any))) return [];
    const reach = squareAround(spot, spot.r + 2 * size + extent.width);
    const others = spots.filter((other) => other !== home && touchesMark(reach, other));
    const passing = lines.map((line) => line.filter((point) => isIn(point, reach)));
    // A marker that moves has many positions to try, so it tries only the clearest places for its label.
    const [ownGaps, ownDirections] =
      shift === 0 ? [gaps, directions] : [gaps.slice(0, 1), directions.slice(0, 4)];
    return ownGaps.flatMap((gap) =>
      ownDirections.flatMap((direction, i) => {
        const box = boxAt(extent, spot, direction, gap * size);
        if (fixed.some((any) => touchesMark(box, any)) || !isAllowed(box)) return [];
        const [clearance, vicinity] = [expand(box, size * 0.3), expand(box, size * 0.9)];
        let cost = shiftCost(shift) + gap + i * 0.05;
        for (const line of passing) if (line.some((point) => isIn(point, box))) cost += 0.8;
        for (const other of others) {
          if (touchesMark(clearance, other) || marksTouch(spot, other)) cost += evictionCost;
          else if (touchesMark(vicinity, other)) cost += 1;
        }
        return { name: { id, text, size, box, spot }, clearance, cost };
      }),
    );
  }

  return (shift) => {
    const places =
      cache.get(shift) ??
      ringAround(home, shift * size)
        .flatMap((spot) => placesAt(spot, shift))
        .sort((a, b) => a.cost - b.cost);
    cache.set(shift, places);
    return places;
  };
}

function ringAround(home: CitySpot, distance: number): readonly CitySpot[] {
  if (distance === 0) return [home];
  return Array.from({ length: bearings }, (_, n) => {
    const angle = (2 * Math.PI * n) / bearings;
    return { ...home, x: home.x + distance * Math.cos(angle), y: home.y + distance * Math.sin(angle) };
  });
}

/** Bounding box of a label placed `gap` away from its marker in the given direction. */
function boxAt({ width, height }: Box, { x, y, r }: CitySpot, direction: Point, gap: number): Rect {
  const middleX = x + direction.x * (Math.abs(direction.x) === 1 ? r + gap + width / 2 : width / 2);
  const middleY =
    y + direction.y * (Math.abs(direction.x) === 1 ? gap + height / 2 : r + gap * 0.6 + height / 2);
  return {
    left: middleX - width / 2,
    right: middleX + width / 2,
    top: middleY - height / 2,
    bottom: middleY + height / 2,
  };
}

/** Sum of inverse distances to the other markers. */
function densityAround({ x, y, r }: CitySpot, spots: readonly CitySpot[]): number {
  return spots.reduce((sum, other) => sum + 1 / (r + Math.hypot(x - other.x, y - other.y)), -1 / r);
}

const isIn = ({ x, y }: Point, box: Rect) => x > box.left && x < box.right && y > box.top && y < box.bottom;
const expand = ({ left, right, top, bottom }: Rect, by: number): Rect => ({
  left: left - by,
  right: right + by,
  top: top - by * 0.4,
  bottom: bottom + by * 0.4,
});
export const isInside = (box: Rect, frame: Rect) =>
  box.left >= frame.left && box.right <= frame.right && box.top >= frame.top && box.bottom <= frame.bottom;

export const overlap = (a: Rect, b: Rect, margin = 0) =>
  a.left < b.right + margin &&
  b.left < a.right + margin &&
  a.top < b.bottom + margin &&
  b.top < a.bottom + margin;

function touchesMark({ left, right, top, bottom }: Rect, { x, y, r }: CitySpot): boolean {
  if (y + r <= top || y - r >= bottom) return false;
  return Math.max(left - x, 0, x - right) ** 2 + Math.max(top - y, 0, y - bottom) ** 2 < r ** 2;
}

const marksTouch = (a: CitySpot, b: CitySpot) =>
  (a.x - b.x) ** 2 + (a.y - b.y) ** 2 < ((a.r + b.r) * 1.05) ** 2;
