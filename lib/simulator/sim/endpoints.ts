import type { City } from "../../cluster/presets/cities";
import { cities } from "../../cluster/presets/cities";
import { type FaultState, type LinkCondition, linkCondition } from "../../protocol/faults";
import type { NodeId, SiteId } from "../../protocol/ids";
import { clientPathOf, type Home } from "../scenario/client-path";
import { geographicMs } from "./geography";

/** The endpoint of a city's clients. Other nodes see it as `edge`. */
type ClientEndpoint = `edge@${string}`;
/** An endpoint of a simulated link. */
export type Endpoint = NodeId | ClientEndpoint;

export function clientEndpointOf(home: SiteId): ClientEndpoint {
  return `edge@${home}`;
}

/** The home city of a client endpoint, or null for a node. */
export function homeOf(end: Endpoint): SiteId | null {
  return end.startsWith("edge@") ? (end.slice(5) as SiteId) : null;
}

/** Looks up the condition of one direction of a link. */
export type Conditions = (faults: FaultState, from: Endpoint, to: Endpoint) => LinkCondition;

/** Covers links between nodes and between client cities and sites. */
export function createConditions(sites: readonly City[], clientDelayMs?: number): Conditions {
  const homes = new Map<SiteId, Home>();

  function homeFor(id: SiteId): Home {
    const home = homes.get(id) ?? {
      id,
      isSite: sites.some((site) => site.id === id),
      delayMs: (site) => clientDelayMs ?? distanceMs(sites, id, site),
    };
    homes.set(id, home);
    return home;
  }

  return (faults, from, to) => {
    const [fromHome, toHome] = [homeOf(from), homeOf(to)];
    if (fromHome !== null) return clientPathOf(faults, homeFor(fromHome), to as SiteId, "there");
    if (toHome !== null) return clientPathOf(faults, homeFor(toHome), from as SiteId, "back");
    return linkCondition(faults, from as NodeId, to as NodeId);
  };
}

/** One-way geographic latency between two cities, 0 within a city. */
export function distanceMs(sites: readonly City[], from: SiteId, to: SiteId): number {
  const placeOf = (id: SiteId) =>
    sites.find((site) => site.id === id) ?? cities.find((city) => city.id === id);
  const [a, b] = [placeOf(from), placeOf(to)];
  return a === undefined || b === undefined || a.id === b.id ? 0 : geographicMs(a, b);
}
