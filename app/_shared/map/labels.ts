import type { Box, CitySpot, Frame, Point } from "./place";

/** A city label to be placed; `size` is its font size. */
export type MapLabel = { readonly id: string; readonly text: string; readonly size: number };
/** A label with its bounding box. */
export type PlacedLabel = MapLabel & { readonly box: Frame; readonly needsLeaderLine: boolean };
type LabelConstraints = {
  /** Hard constraint, such as staying on the right side of a crack and clear of other text. */
  readonly allows?: (id: string, box: Frame) => boolean;
  /** Soft constraint: lines that labels should not cover. */
  readonly lines?: readonly (readonly Point[])[];
};

const lineHeight = 1.16;
/**
 * Candidate distances from the marker, in multiples of the font size. All tiers after the first need a leader line.
 */
const distanceTiers = [
  [0.28, 0.7],
  [1.4, 2.2, 3.2],
  [4.4, 6],
  [8, 11],
  [15, 20],
];
/** Penalty for a leader line, in the same units as distance. */
const leaderLineCost = 3;
const maxRounds = 12;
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

/**
 * Places each label near its marker without overlapping any label or marker. Larger labels go first, then those in
 * the densest areas. If they do not all fit, it shrinks them and retries.
 */
export function placeLabels(
  names: readonly MapLabel[],
  spots: readonly CitySpot[],
  frame: Frame,
  constraints: LabelConstraints = {},
): PlacedLabel[] {
  for (let scale = 1; scale > 0.2; scale *= 0.9) {
    const smaller = names.map((name) => ({ ...name, size: name.size * scale }));
    const placed = tryToPlace(smaller, spots, frame, constraints);
    if (placed !== null) return placed;
  }
  return [];
}

type Candidate = { readonly name: PlacedLabel; readonly cost: number };
/** Returns a label's valid positions within one distance tier, cheapest first. */
type CandidateSource = (tier: number) => readonly Candidate[];

/**
 * Squeaky wheel optimisation: labels are placed greedily, and any that ends up far from its marker goes earlier in
 * the next round. Returns the best round, or null if they do not fit.
 */
function tryToPlace(
  names: readonly MapLabel[],
  spots: readonly CitySpot[],
  frame: Frame,
  constraints: LabelConstraints,
): PlacedLabel[] | null {
  const queue = names.flatMap((name) => {
    const spot = spots.find(({ id }) => id === name.id);
    if (spot === undefined) return [];
    return {
      ...name,
      blame: 0,
      density: densityAround(spot, spots),
      candidatesAt: createCandidateSource(name, spot, spots, frame, constraints),
    };
  });
  let best: { readonly names: PlacedLabel[]; readonly cost: number } | null = null;
  for (let round = 0; round < maxRounds; round += 1) {
    queue.sort(
      (a, b) => b.size - a.size || b.blame - a.blame || b.density - a.density || (a.id < b.id ? -1 : 1),
    );
    const places = placeGreedily(queue.map(({ candidatesAt }) => candidatesAt));
    if (places === null) break;
    const cost = [...places.values()].reduce((sum, place) => sum + place.cost, 0);
    if (best === null || cost < best.cost)
      best = { names: [...places.values()].map(({ name }) => name), cost };
    if (!best.names.some(({ needsLeaderLine }) => needsLeaderLine)) break;
    for (const each of queue) {
      const place = places.get(each.candidatesAt);
      if (place?.name.needsLeaderLine) each.blame += place.cost;
    }
  }
  return best?.names ?? null;
}

/** Places as many labels as possible in each distance tier before trying the next. Null if any is left over. */
function placeGreedily(sources: readonly CandidateSource[]): ReadonlyMap<CandidateSource, Candidate> | null {
  const places = new Map<CandidateSource, Candidate>();
  const taken: Frame[] = [];
  const isFree = ({ name }: Candidate) => !taken.some((box) => overlap(name.box, box, name.size * 0.12));
  for (const tier of distanceTiers.keys()) {
    for (const candidatesAt of sources) {
      const place = places.has(candidatesAt) ? undefined : candidatesAt(tier).find(isFree);
      if (place === undefined) continue;
      places.set(candidatesAt, place);
      taken.push(place.name.box);
    }
  }
  return places.size === sources.length ? places : null;
}

/** A position's cost does not depend on other labels, so each tier is computed on demand and cached. */
function createCandidateSource(
  name: MapLabel,
  spot: CitySpot,
  spots: readonly CitySpot[],
  frame: Frame,
  { allows = () => true, lines = [] }: LabelConstraints,
): CandidateSource {
  const { id, text, size } = name;
  const extent = { width: textWidth(text) * size, height: size * lineHeight };
  const others = spots.filter((other) => other !== spot);
  const cache: (readonly Candidate[])[] = [];

  function placesAt(ring: number, needsLeaderLine: boolean): Candidate[] {
    const [wide, high] = [spot.r + ring * size + extent.width, spot.r + ring * size + extent.height];
    const within = { left: spot.x - wide, right: spot.x + wide, top: spot.y - high, bottom: spot.y + high };
    const passing = lines
      .map((line) => line.filter((point) => isIn(point, within)))
      .filter(({ length }) => length > 0);
    return directions.flatMap((direction, i) => {
      const box = boxAt(extent, spot, direction, ring * size);
      if (!isInside(box, frame) || spots.some((any) => touchesMark(box, any)) || !allows(id, box)) return [];
      const around = expand(box, size * 0.9);
      const coveredLines = passing.filter((line) => line.some((point) => isIn(point, box))).length;
      const nearbyMarkers = others.filter((other) => touchesMark(around, other)).length;
      const end = nearestIn(box, spot);
      const line = needsLeaderLine
        ? leaderLineCost * (1 + others.filter((other) => crossesMark(spot, end, other)).length)
        : 0;
      return {
        name: { id, text, size, box, needsLeaderLine },
        cost: ring + i * 0.05 + coveredLines * 0.8 + nearbyMarkers + line,
      };
    });
  }

  return (tier) => {
    cache[tier] ??= (distanceTiers[tier] ?? [])
      .flatMap((ring) => placesAt(ring, tier > 0))
      .sort((a, b) => a.cost - b.cost);
    return cache[tier];
  };
}

/** Bounding box of a label placed `gap` away from its marker in the given direction. */
function boxAt({ width, height }: Box, { x, y, r }: CitySpot, direction: Point, gap: number): Frame {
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

const isIn = ({ x, y }: Point, box: Frame) => x > box.left && x < box.right && y > box.top && y < box.bottom;
const expand = ({ left, right, top, bottom }: Frame, by: number): Frame => ({
  left: left - by,
  right: right + by,
  top: top - by * 0.4,
  bottom: bottom + by * 0.4,
});
const isInside = (box: Frame, frame: Frame) =>
  box.left >= frame.left && box.right <= frame.right && box.top >= frame.top && box.bottom <= frame.bottom;

export const overlap = (a: Frame, b: Frame, margin = 0) =>
  a.left < b.right + margin &&
  b.left < a.right + margin &&
  a.top < b.bottom + margin &&
  b.top < a.bottom + margin;

/** The point in a box that is closest to the given point. */
export function nearestIn({ left, right, top, bottom }: Frame, { x, y }: Point): Point {
  return { x: Math.min(Math.max(x, left), right), y: Math.min(Math.max(y, top), bottom) };
}

const isOnMark = (point: Point, { x, y, r }: CitySpot) => (point.x - x) ** 2 + (point.y - y) ** 2 < r ** 2;
const touchesMark = (box: Frame, spot: CitySpot) => isOnMark(nearestIn(box, spot), spot);

function crossesMark(from: Point, to: Point, spot: CitySpot): boolean {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const along = ((spot.x - from.x) * dx + (spot.y - from.y) * dy) / (dx ** 2 + dy ** 2);
  return along > 0 && along < 1 && isOnMark({ x: from.x + along * dx, y: from.y + along * dy }, spot);
}
