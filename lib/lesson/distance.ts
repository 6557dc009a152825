import type { City } from "../scenario/cities";

export type GlobePoint = Pick<City, "lat" | "lon">;

/**
 * Squared chord length on the unit sphere, for ranking by distance. Avoids `Math.sin` and `Math.cos`, whose results
 * can differ between JavaScript engines.
 */
export function apart(a: GlobePoint, b: GlobePoint): number {
  const [p, q] = [onGlobe(a), onGlobe(b)];
  return (p.x - q.x) ** 2 + (p.y - q.y) ** 2 + (p.z - q.z) ** 2;
}

/** The nearest of `places`. Ties go to the first. */
export function nearest<Place extends GlobePoint>(places: readonly Place[], to: GlobePoint): Place | null {
  return places.reduce<Place | null>(
    (best, each) => (best === null || apart(each, to) < apart(best, to) ? each : best),
    null,
  );
}

function onGlobe({ lat, lon }: GlobePoint): { x: number; y: number; z: number } {
  const round = cosine(lat);
  return { x: round * cosine(lon), y: round * cosine(90 - lon), z: cosine(90 - lat) };
}

/** Bhaskara's approximation, accurate to 0.002. */
function cosine(degrees: number): number {
  const turned = Math.abs(((((degrees + 180) % 360) + 360) % 360) - 180);
  const square = turned > 90 ? (180 - turned) ** 2 : turned ** 2;
  const value = (32_400 - 4 * square) / (32_400 + square);
  return turned > 90 ? -value : value;
}

/**
 * Greedily picks up to `count` well-separated places, preferring earlier ones, so that the map is legible from the
 * back of the room.
 */
export function spreadOut<Place extends GlobePoint>(
  places: readonly Place[],
  count: number,
): readonly Place[] {
  const chosen: Place[] = [];
  for (let room = 0.5; chosen.length < Math.min(count, places.length); room = room < 0.001 ? 0 : room / 2) {
    for (const place of places) {
      const isFar = !chosen.includes(place) && chosen.every((other) => apart(place, other) >= room);
      if (isFar && chosen.length < count) chosen.push(place);
    }
  }
  return chosen;
}
