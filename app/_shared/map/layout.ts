import type { GeoProjection } from "d3-geo";
import { type Arrangement, arrangementsOf, citiesFrame, type MapContents, project } from "./arrangement";
import { slipOf } from "./captions";
import { islandOf, islandRadius, isolatedSideOf } from "./island";
import { isInside, type MapLabel, minLegiblePx, overlap, type PlacedLabel, placeLabels } from "./labels";
import { type Box, type Canvas, type CitySpot, moveFrame, type Rect, sampleLink } from "./place";
import { gapOf, islandPieces, isOnPiece, type RiftPiece } from "./rift";
import {
  clientsSuffix,
  gaugePlaceholder,
  type MapCity,
  type MapLink,
  type MapMargins,
  type MapSide,
  markRadius,
  markScale,
  maxDrawnSides,
} from "./types";

export type Layout = {
  readonly projection: GeoProjection;
  /** The equator's y coordinate. */
  readonly equator: number;
  readonly spots: ReadonlyMap<string, CitySpot>;
  readonly names: readonly PlacedLabel[];
  /** The sides of a partition from top to bottom or left to right; empty if there is no partition. */
  readonly parts: readonly RiftPiece[];
  readonly gap: number;
  /** The size of markers and labels relative to normal: less than 1 on a crowded map. */
  readonly scale: number;
};

/** Radius of the outage marker that replaces a crashed single server, in label heights. */
const outageMarkRadius = 5.2;
/** Radius of a marker with a number in it, in label heights. */
const countMarkRadius = 0.68;
/** The area that a city needs for a full-size label, in square label heights. Most of the world is sea. */
const areaPerCity = 32;
const citiesPerRift = 14;

/** `em` is the height of a city label in pixels; `mark` is a replica marker's radius in label heights. */
type Scale = Box & { readonly em: number; readonly mark: number };

export type MapLayoutInput = {
  readonly cities: readonly MapCity[];
  readonly links: readonly MapLink[];
  readonly sides: readonly MapSide[];
  readonly margins: MapMargins;
  /** The crashed single server, if any, which is drawn as a large outage marker. */
  readonly outageMark: string | null;
};

/**
 * Removes what changes often but moves nothing, so that the layout is not computed again for every write or client.
 * Digits are equally wide, so only their number matters.
 */
export function withoutCounts(input: MapLayoutInput): MapLayoutInput {
  return {
    ...input,
    cities: input.cities.map((city) => ({
      ...city,
      description: "",
      ...(city.clients !== undefined && { clients: 10 ** (String(city.clients).length - 1) }),
      ...(city.headcount !== undefined && { headcount: 1 }),
      ...(city.loadPct !== undefined && { loadPct: 0 }),
    })),
    links: input.links.map(({ senders: _, ...link }) => link),
    sides: input.sides.map(({ name, cities, reserved, figure }) => ({
      name,
      cities,
      canWrite: true,
      ...(reserved && { reserved }),
      ...(figure && { figure: { ...figure, value: figure.value.replace(/\d/g, "0") } }),
    })),
  };
}

/**
 * Computes the projection and the positions of all markers, labels and partition cracks. Pure, so it can be memoised.
 */
export function layOut(input: MapLayoutInput, { em, mark, ...box }: Scale): Layout {
  const { cities, outageMark } = input;
  const sides = input.sides.length <= maxDrawnSides ? input.sides : [];
  const gap = sides.length > 1 ? gapOf(box, sides.length) : 0;
  const free = freeFrame(input.margins, box, em, gap);
  // Each rift beyond the first takes room from the cities.
  const scale = crowdScale(cities.length + citiesPerRift * Math.max(0, sides.length - 2), free, em);
  const canvas = { box, free, em, unit: em * scale, gap };
  const sideOf = new Map(sides.flatMap((side, n) => side.cities.map((id) => [id, n])));
  const marks = cities.map((city) => {
    const { id, lat, lon } = city;
    const radius = id === outageMark ? outageMarkRadius : radiusOf(city, cities, mark, scale < 1);
    return { id, lat, lon, side: sideOf.get(id) ?? 0, r: radius * canvas.unit };
  });
  const labels = new Map(cities.map((city) => [city.id, labelOf(city, canvas.unit)]));
  const contents = { marks, sides, labels };
  if (sides.length < 2) return withLabels(project(marks, free, canvas), input, contents, canvas);
  const island = arrangeIsland(contents, canvas);
  const layouts: Layout[] = [];
  for (const arrangement of island === null ? arrangementsOf(contents, canvas) : [island]) {
    const layout = withLabels(arrangement, input, contents, canvas);
    if (smallestLabel(layout) >= canvas.unit * (scale < 1 ? 0.8 : 0.9)) return layout;
    layouts.push(layout);
  }
  return layouts.reduce((best, each) => (smallestLabel(each) > smallestLabel(best) ? each : best));
}

const smallestLabel = ({ names }: Layout) =>
  names.length === 0 ? 0 : Math.min(...names.map(({ size }) => size));

function withLabels(
  { projection, parts, spots }: Arrangement,
  { links, outageMark }: MapLayoutInput,
  { labels }: MapContents,
  canvas: Canvas,
): Layout {
  const { free, gap } = canvas;
  const scale = canvas.unit / canvas.em;
  const partOf = new Map(spots.map(({ id, side }) => [id, parts.find((part) => part.side === side)]));
  const allows = (id: string, area: Rect) => {
    const part = partOf.get(id);
    return part === undefined || hasRoomFor(area, part, parts, canvas);
  };
  const equator = projection([0, 0])?.[1] ?? 0;
  // A crowded map has too many links for labels to avoid, and draws them faintly instead.
  const lines = (scale < 1 ? [] : links).flatMap(({ from, to }) => {
    const [a, b] = [from, to].map((end) => spots.find(({ id }) => id === end));
    return a === undefined || b === undefined || a.side !== b.side ? [] : [sampleLink(a, b, equator)];
  });
  const onIsland = parts.flatMap(({ island }) => island?.name ?? []);
  const toPlace = [...labels.values()].filter(({ id }) => id !== outageMark && id !== onIsland[0]?.id);
  const names = [...placeLabels(toPlace, spots, free, { allows, lines }), ...onIsland];
  const finalSpots = new Map([...spots, ...names.map(({ spot }) => spot)].map((spot) => [spot.id, spot]));
  return { projection, equator, spots: finalSpots, names, parts, gap, scale };
}

function crowdScale(cityCount: number, { left, right, top, bottom }: Rect, em: number): number {
  // A world map cannot fill a tall frame.
  const area = Math.max(1, (right - left) * Math.min(bottom - top, right - left));
  return Math.min(1, Math.max(0.62, minLegiblePx / em, Math.sqrt(area / (cityCount * areaPerCity)) / em));
}

/** A marker's radius in label heights. */
function radiusOf(city: MapCity, cities: readonly MapCity[], mark: number, isCrowded: boolean): number {
  const { state, isHighlighted, headcount } = city;
  const normal = (mark * markRadius[state]) / 9;
  if (isHighlighted === true) return normal * 2;
  if (headcount !== undefined) return Math.max(mark, countMarkRadius);
  // With many primaries none needs to stand out, and enlarged markers would not fit.
  if (state === "primary")
    return cities.filter((other) => other.state === "primary").length <= 4
      ? normal * markScale.primary
      : normal;
  // In a crowd, a marker that grew with its site's status would make its neighbours jump.
  return isCrowded ? Math.min(mark, normal) : normal * markScale[state];
}

/** Whether a label or marker stays on its piece, and clear of the margins and captions once the piece has moved. */
function hasRoomFor(
  area: Rect,
  part: RiftPiece,
  parts: readonly RiftPiece[],
  { free, unit, gap }: Canvas,
): boolean {
  const shown = moveFrame(area, part.offset);
  const [x, y] = [slipOf(gap) + unit / 2, part.axis === "rows" ? slipOf(gap) : 0];
  return (
    isInside(shown, {
      left: free.left - x,
      right: free.right + x,
      top: free.top - y,
      bottom: free.bottom + y,
    }) &&
    parts.every(({ title }) => title.right === title.left || !overlap(shown, title, unit * 0.5)) &&
    isOnPiece(area, part, unit * 0.15)
  );
}

/** Null unless the partition isolates a single city. */
function arrangeIsland(contents: MapContents, canvas: Canvas): Arrangement | null {
  const { marks, sides, labels } = contents;
  const side = isolatedSideOf(sides);
  const mark = marks.find(({ id }) => id === side?.cities[0]);
  const label = labels.get(mark?.id ?? "");
  if (side === null || mark === undefined || label === undefined) return null;
  const r = islandRadius(side, label, canvas.unit, canvas.box);
  const widened = marks.map((each) => (each === mark ? { ...mark, r } : each));
  // The island's figure is on the island, so only the mainland's caption needs room.
  const { figure: _, ...uncaptioned } = side;
  const mainland = { ...contents, sides: sides.map((each) => (each === side ? uncaptioned : each)) };
  const whole = project(widened, citiesFrame(mainland, "rows", canvas), canvas);
  const place = whole.spots.find(({ id }) => id === mark.id);
  if (place === undefined) return null;
  const island = islandOf(place, side, label, mark.r, canvas.unit);
  return { ...whole, parts: islandPieces(island, mark.side, mainland.sides, canvas) };
}

function labelOf(city: MapCity, unit: number): MapLabel {
  const { id, name, label, isHighlighted } = city;
  const size = unit * (isHighlighted === true ? 1.6 : label === undefined ? 1 : 1.26);
  const suffix = clientsSuffix(city) + (city.loadPct === undefined ? "" : gaugePlaceholder);
  return { id, text: label ?? name, size, suffix };
}

/** The area inside the margins, narrowed so that the sides of a partition stay visible when they slide apart. */
function freeFrame(margins: MapMargins, box: Box, em: number, gap: number): Rect {
  return {
    left: margins.left * em + slipOf(gap),
    top: margins.top * em,
    right: box.width - margins.right * em - slipOf(gap),
    bottom: box.height - margins.bottom * em,
  };
}
