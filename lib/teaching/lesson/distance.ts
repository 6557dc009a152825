import type { City } from "../../cluster/presets/cities";
import { minBy } from "../../kernel/lists";

export type GlobePoint = Pick<City, "lat" | "lon">;

/**
 * Squared chord length on the unit sphere, for ranking by distance. Avoids `Math.sin` and `Math.cos`, whose results
 * can differ between JavaScript engines.
 */
export function squaredChordDistance(a: GlobePoint, b: GlobePoint): number {
  const [p, q] = [toUnitVector(a), toUnitVector(b)];
  return (p.x - q.x) ** 2 + (p.y - q.y) ** 2 + (p.z - q.z) ** 2;
}

/** The nearest of `places`. Ties go to the first. */
export function nearest<Place extends GlobePoint>(places: readonly Place[], to: GlobePoint): Place | null {
  return minBy(places, (each) => squaredChordDistance(each, to)) ?? null;
}

function toUnitVector({ lat, lon }: GlobePoint): { x: number; y: number; z: number } {
  const parallelRadius = cosine(lat);
  return { x: parallelRadius * cosine(lon), y: parallelRadius * cosine(90 - lon), z: cosine(90 - lat) };
}

/** Bhaskara's approximation, accurate to 0.002. */
function cosine(degrees: number): number {
  const angle = Math.abs(((((degrees + 180) % 360) + 360) % 360) - 180);
  const square = angle > 90 ? (180 - angle) ** 2 : angle ** 2;
  const value = (32_400 - 4 * square) / (32_400 + square);
  return angle > 90 ? -value : value;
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
  for (
    let minDistance = 0.5;
    chosen.length < Math.min(count, places.length);
    minDistance = minDistance < 0.001 ? 0 : minDistance / 2
  ) {
    for (const place of places) {
      const isFar =
        !chosen.includes(place) && chosen.every((other) => squaredChordDistance(place, other) >= minDistance);
      if (isFar && chosen.length < count) chosen.push(place);
    }
  }
  return chosen;
}
