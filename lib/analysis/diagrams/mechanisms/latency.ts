/** How long each city's clients waited for a write to be acknowledged. */

import type { CityLatency, Mechanism, MechanismOf } from "../../../protocol/lab/mechanism";
import { siteLatenciesOf } from "../../results/site-latencies";
import type { RunRecord } from "./picture";

/** Medians from the first fault onwards. The primary comes first, then the other sites. Cities without a site are left out, because their distance from one would hide the point. */
export function latenciesOf({ saved, service, cities, isShown, mechanisms }: RunRecord): CityLatency[] {
  const { primary } = mechanisms.view();
  const sites = [...(primary === null ? [] : [primary]), ...cities.map(({ id }) => id)];
  return siteLatenciesOf(saved, sites, service.sinceMs(), isShown);
}

/** The fastest city, then the slowest. */
export function extremesOf(cities: readonly CityLatency[]): CityLatency[] {
  return cities.toSorted((a, b) => a.ms - b.ms).filter((_, i) => i === 0 || i === cities.length - 1);
}

export function latencyOf(run: RunRecord): MechanismOf<"latency"> | null {
  const cities = latenciesOf(run);
  const { mode, primary } = run.mechanisms.view();
  return cities.length === 0 ? null : { kind: "latency", atMs: run.endMs, mode, primary, cities };
}

/** Puts an earlier act's latencies beside a later one's. Other pictures stand alone. */
export function besideEarlier(picture: Mechanism, earlier?: Mechanism | null): Mechanism {
  if (picture.kind !== "latency" || earlier?.kind !== "latency") return picture;
  const { mode, primary, cities } = earlier;
  return { ...picture, earlier: { mode, primary, cities } };
}
