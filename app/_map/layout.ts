import type { GeoProjection } from "d3-geo";
import { isBetween } from "./crack";
import { type Name, overlap, type PlacedName, placeNames } from "./names";
import {
  type MapCity,
  type MapLink,
  type MapSide,
  markReach,
  markScale,
  mostSides,
  type Room,
} from "./parts";
import { type Box, type CitySpot, type Frame, placeMarks, pointsOn, projectionFor } from "./place";
import {
  aloneIn,
  gapOf,
  type Island,
  islandOf,
  islandReach,
  type Part,
  partsAround,
  slipOf,
  tear,
  titleHeight,
  titleWidth,
} from "./rift";

export type Layout = {
  readonly projection: GeoProjection;
  /** Its height in the drawing. */
  readonly equator: number;
  readonly spots: ReadonlyMap<string, CitySpot>;
  readonly names: readonly PlacedName[];
  /** From north to south as drawn; empty while the network is whole. */
  readonly parts: readonly Part[];
  readonly gap: number;
};

/** Radius of the hole where one city held everything, in heights of a city's name. */
const holeReach = 5.2;

/** Sizes of the drawing: `em` is the height of a city's name, `mark` the radius of a copy in such heights. */
export type Scale = Box & { readonly em: number; readonly mark: number };

/** What the places on a map depend on. */
export type Facts = {
  readonly cities: readonly MapCity[];
  readonly links: readonly MapLink[];
  readonly sides: readonly MapSide[];
  readonly room: Room;
  /** The city that is a hole in the map; null where there is none. */
  readonly hole: string | null;
};

/** Everything on the map gets its place here, once for each set of cities, sides and labels. Pure. */
export function layOut(facts: Facts, { em, mark, ...box }: Scale): Layout {
  const { cities, links, hole } = facts;
  const sides = facts.sides.length <= mostSides ? facts.sides : [];
  const isTorn = sides.length > 1;
  const gap = isTorn ? gapOf(box) : 0;
  const free = freeFrame(facts.room, box, em, gap);
  const alone = aloneIn(sides);
  const sideOf = (id: string) =>
    Math.max(
      0,
      sides.findIndex((side) => side.cities.includes(id)),
    );
  // Where every city leads, no hexagon stands out, and forty large ones would have no room.
  const isCrowned = cities.filter(({ state }) => state === "primary").length <= 4;
  const marks = cities.map(({ id, lat, lon, state, isNews }) => {
    const scale = isNews === true ? 2 : state === "primary" && !isCrowned ? 1 : markScale[state];
    const r = mark * em * scale * (markReach[state] / 9);
    const place = { id, lat, lon, side: sideOf(id) };
    if (id === hole) return { ...place, r: em * holeReach, own: r };
    if (alone?.cities[0] === id) return { ...place, r: islandReach(alone, em, box), own: r };
    return { ...place, r, own: r };
  });
  const frame = isTorn
    ? besideTitles(
        free,
        sides.filter((side) => side !== alone),
        box,
        em,
      )
    : free;
  const projection = projectionFor(marks, frame, box);
  const placed = placeMarks(marks, projection, frame, isTorn ? em * 1.2 : 0);
  const texts = new Map(cities.map((city) => [city.id, nameOf(city, em)]));
  const sheet = { box, free, em, gap };
  const island = alone === null ? null : islandFor(alone, { marks, spots: placed, texts, em });
  const { parts, spots } =
    island !== null && alone !== null
      ? { parts: partsAround(island, sides.indexOf(alone), sides, sheet), spots: placed }
      : isTorn
        ? tear(placed, sides, texts, sheet)
        : { parts: [], spots: placed };
  const partOf = new Map(parts.map((part) => [part.side, part]));
  const allows = (id: string, name: Frame) => {
    const part = partOf.get(sideOf(id));
    if (part === undefined) return true;
    // A name moves with its part, and the words of the sides do not.
    const { x, y } = part.moved;
    const shown = { left: name.left + x, right: name.right + x, top: name.top + y, bottom: name.bottom + y };
    const isFree = parts.every(({ title }) => !overlap(shown, title, em * 0.5));
    return isFree && isBetween(name, part.over, part.under, em * 0.15);
  };
  const at = new Map(spots.map((spot) => [spot.id, spot]));
  const equator = projection([0, 0])?.[1] ?? 0;
  const lines = links.flatMap(({ from, to }) => {
    const [a, b] = [at.get(from), at.get(to)];
    return a === undefined || b === undefined || a.side !== b.side ? [] : [pointsOn(a, b, equator)];
  });
  const written = [...texts.values()].filter(({ id }) => id !== hole && id !== island?.spot.id);
  const names = placeNames(written, spots, free, { allows, lines });
  if (island === null) return { projection, equator, spots: at, names, parts, gap };
  at.set(island.spot.id, { ...island.spot, side: sideOf(island.spot.id) });
  return { projection, equator, spots: at, names: [...names, island.name], parts, gap };
}

type Placed = {
  readonly marks: readonly { readonly id: string; readonly own: number }[];
  readonly spots: readonly CitySpot[];
  readonly texts: ReadonlyMap<string, Name>;
  readonly em: number;
};

function islandFor(alone: MapSide, { marks, spots, texts, em }: Placed): Island | null {
  const [id = ""] = alone.cities;
  const [place, name, mark] = [
    spots.find((spot) => spot.id === id),
    texts.get(id),
    marks.find((one) => one.id === id),
  ];
  return place === undefined || name === undefined || mark === undefined
    ? null
    : islandOf(place, alone, name, mark.own, em);
}

function nameOf({ id, name, label, isNews }: MapCity, em: number): Name {
  const size = em * (isNews === true ? 1.6 : label === undefined ? 1 : 1.26);
  return { id, text: label ?? name, size };
}

/** What the words at the edges leave free; in a rift nothing may slip out of the picture either. */
function freeFrame(room: Room, box: Box, em: number, gap: number): Frame {
  return {
    left: room.left * em + slipOf(gap),
    top: room.top * em,
    right: box.width - room.right * em - slipOf(gap),
    bottom: box.height - room.bottom * em,
  };
}

/** Cities lie to the right of the sides' names and figures; on a picture higher than wide between them. */
function besideTitles(free: Frame, sides: readonly MapSide[], box: Box, em: number): Frame {
  const widest = Math.max(...sides.map(titleWidth));
  if (widest === 0) return free;
  const width = (widest + 1.6) * em;
  if (box.width > box.height) return { ...free, left: free.left + width };
  return { ...free, top: free.top + titleHeight * em, bottom: free.bottom - titleHeight * em };
}
