import type { GeoProjection } from "d3-geo";
import { isBetween } from "./crack";
import { type MapLabel, overlap, type PlacedLabel, placeLabels } from "./labels";
import { type Box, type CitySpot, type Frame, placeMarks, projectionFor, sampleLink } from "./place";
import {
  gapOf,
  type Island,
  islandOf,
  islandPieces,
  islandRadius,
  isolatedSideOf,
  type RiftPiece,
  slipOf,
  splitMap,
  titleHeight,
  titleWidth,
} from "./rift";
import {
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
  /** The sides of a partition from top to bottom; empty if there is no partition. */
  readonly parts: readonly RiftPiece[];
  readonly gap: number;
};

/** Radius of the outage marker that replaces a crashed single server, in label heights. */
const outageMarkRadius = 5.2;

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
 * Computes the projection and the positions of all markers, labels and partition cracks. Pure, so it can be memoised.
 */
export function layOut(input: MapLayoutInput, { em, mark, ...box }: Scale): Layout {
  const { cities, links, outageMark } = input;
  const sides = input.sides.length <= maxDrawnSides ? input.sides : [];
  const isPartitioned = sides.length > 1;
  const gap = isPartitioned ? gapOf(box) : 0;
  const free = freeFrame(input.margins, box, em, gap);
  const isolatedSide = isolatedSideOf(sides);
  const sideOf = (id: string) =>
    Math.max(
      0,
      sides.findIndex((side) => side.cities.includes(id)),
    );
  // With many primaries none needs to stand out, and enlarged markers would not fit.
  const enlargesPrimaries = cities.filter(({ state }) => state === "primary").length <= 4;
  const marks = cities.map(({ id, lat, lon, state, isHighlighted }) => {
    const scale =
      isHighlighted === true ? 2 : state === "primary" && !enlargesPrimaries ? 1 : markScale[state];
    const r = mark * em * scale * (markRadius[state] / 9);
    const place = { id, lat, lon, side: sideOf(id) };
    if (id === outageMark) return { ...place, r: em * outageMarkRadius, own: r };
    if (isolatedSide?.cities[0] === id) return { ...place, r: islandRadius(isolatedSide, em, box), own: r };
    return { ...place, r, own: r };
  });
  const frame = isPartitioned
    ? besideTitles(
        free,
        sides.filter((side) => side !== isolatedSide),
        box,
        em,
      )
    : free;
  const projection = projectionFor(marks, frame, box);
  const placed = placeMarks(marks, projection, frame, isPartitioned ? em * 1.2 : 0);
  const texts = new Map(cities.map((city) => [city.id, labelOf(city, em)]));
  const sheet = { box, free, em, gap };
  const island = isolatedSide === null ? null : islandFor(isolatedSide, { marks, spots: placed, texts, em });
  const { parts, spots } =
    island !== null && isolatedSide !== null
      ? { parts: islandPieces(island, sides.indexOf(isolatedSide), sides, sheet), spots: placed }
      : isPartitioned
        ? splitMap(placed, sides, texts, sheet)
        : { parts: [], spots: placed };
  const partOf = new Map(parts.map((part) => [part.side, part]));
  const allows = (id: string, name: Frame) => {
    const part = partOf.get(sideOf(id));
    if (part === undefined) return true;
    // City labels move with their side, but the side captions stay fixed.
    const { x, y } = part.offset;
    const shown = { left: name.left + x, right: name.right + x, top: name.top + y, bottom: name.bottom + y };
    const isFree = parts.every(({ title }) => !overlap(shown, title, em * 0.5));
    return isFree && isBetween(name, part.over, part.under, em * 0.15);
  };
  const spotsById = new Map(spots.map((spot) => [spot.id, spot]));
  const equator = projection([0, 0])?.[1] ?? 0;
  const lines = links.flatMap(({ from, to }) => {
    const [a, b] = [spotsById.get(from), spotsById.get(to)];
    return a === undefined || b === undefined || a.side !== b.side ? [] : [sampleLink(a, b, equator)];
  });
  const labelsToPlace = [...texts.values()].filter(({ id }) => id !== outageMark && id !== island?.spot.id);
  const names = placeLabels(labelsToPlace, spots, free, { allows, lines });
  if (island === null) return { projection, equator, spots: spotsById, names, parts, gap };
  spotsById.set(island.spot.id, { ...island.spot, side: sideOf(island.spot.id) });
  return { projection, equator, spots: spotsById, names: [...names, island.name], parts, gap };
}

type Placed = {
  readonly marks: readonly { readonly id: string; readonly own: number }[];
  readonly spots: readonly CitySpot[];
  readonly texts: ReadonlyMap<string, MapLabel>;
  readonly em: number;
};

function islandFor(isolatedSide: MapSide, { marks, spots, texts, em }: Placed): Island | null {
  const [id = ""] = isolatedSide.cities;
  const [place, name, mark] = [
    spots.find((spot) => spot.id === id),
    texts.get(id),
    marks.find((one) => one.id === id),
  ];
  return place === undefined || name === undefined || mark === undefined
    ? null
    : islandOf(place, isolatedSide, name, mark.own, em);
}

function labelOf({ id, name, label, isHighlighted }: MapCity, em: number): MapLabel {
  const size = em * (isHighlighted === true ? 1.6 : label === undefined ? 1 : 1.26);
  return { id, text: label ?? name, size };
}

/** The area inside the margins, narrowed so that the sides of a partition stay visible when they slide apart. */
function freeFrame(margins: MapMargins, box: Box, em: number, gap: number): Frame {
  return {
    left: margins.left * em + slipOf(gap),
    top: margins.top * em,
    right: box.width - margins.right * em - slipOf(gap),
    bottom: box.height - margins.bottom * em,
  };
}

/** Reserves space for the side captions: on the left in landscape, at the top and bottom in portrait. */
function besideTitles(free: Frame, sides: readonly MapSide[], box: Box, em: number): Frame {
  const widest = Math.max(...sides.map(titleWidth));
  if (widest === 0) return free;
  const width = (widest + 1.6) * em;
  if (box.width > box.height) return { ...free, left: free.left + width };
  return { ...free, top: free.top + titleHeight * em, bottom: free.bottom - titleHeight * em };
}
