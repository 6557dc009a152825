import { type GeoProjection, geoPath } from "d3-geo";
import type { MultiPolygon } from "geojson";
import { useMemo } from "react";
import { feature } from "topojson-client";
import type { GeometryObject, Topology } from "topojson-specification";
import atlas from "world-atlas/land-110m.json";

const topology = atlas as unknown as Topology<{ land: GeometryObject }>;
const whole = feature(topology, topology.objects.land);
/** Low-resolution land masses, without Antarctica, which has no sites. */
const land: MultiPolygon = {
  type: "MultiPolygon",
  coordinates: ("features" in whole ? whole.features : [whole])
    .flatMap(({ geometry }) => (geometry.type === "MultiPolygon" ? geometry.coordinates : []))
    .filter((polygon) => polygon[0]?.some(([, lat = 0]) => lat > -60)),
};

export const landOutline = (projection: GeoProjection) => geoPath(projection).digits(0)(land) ?? "";

/**
 * The projected coastline. Loaded lazily so that no page waits for the atlas, and memoised because the map renders
 * many times a second.
 */
export function Land({ id, projection }: { readonly id: string; readonly projection: GeoProjection }) {
  const outline = useMemo(() => landOutline(projection), [projection]);
  return <path id={id} d={outline} />;
}
