import { type GeoProjection, geoPath } from "d3-geo";
import type { MultiPolygon } from "geojson";
import { useMemo } from "react";
import { feature } from "topojson-client";
import type { GeometryObject, Topology } from "topojson-specification";
import atlas from "world-atlas/land-110m.json";

const topology = atlas as unknown as Topology<{ land: GeometryObject }>;
const whole = feature(topology, topology.objects.land);
/**
 * The land of the world, coarse: a ground to recognise, not a map to navigate by. Without Antarctica, which no
 * cable reaches.
 */
const land: MultiPolygon = {
  type: "MultiPolygon",
  coordinates: ("features" in whole ? whole.features : [whole])
    .flatMap(({ geometry }) => (geometry.type === "MultiPolygon" ? geometry.coordinates : []))
    .filter((polygon) => polygon[0]?.some(([, lat = 0]) => lat > -60)),
};

export const landOutline = (projection: GeoProjection) => geoPath(projection).digits(0)(land) ?? "";

/**
 * Its outline under a projection. It comes in a file of its own: no page waits for the shape of Greenland. A page draws
 * itself many times a second, and projects the world once.
 */
export function Land({ id, projection }: { readonly id: string; readonly projection: GeoProjection }) {
  const outline = useMemo(() => landOutline(projection), [projection]);
  return <path id={id} d={outline} />;
}
