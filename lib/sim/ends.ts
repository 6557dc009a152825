import { type FaultState, type LinkCondition, linkCondition } from "../protocol/faults";
import type { NodeId, SiteId } from "../protocol/ids";
import type { City } from "../scenario/cities";
import { cities } from "../scenario/cities";
import { type Home, wayOf } from "../scenario/ways";
import { geographicMs } from "./geography";

/** The endpoint of a city's clients. Other nodes see it as `edge`. */
type PeopleOf = `edge@${string}`;
/** An endpoint of a simulated link. */
export type End = NodeId | PeopleOf;

export function peopleOf(home: SiteId): PeopleOf {
  return `edge@${home}`;
}

/** The home city of a client endpoint, or null for a node. */
export function homeOf(end: End): SiteId | null {
  return end.startsWith("edge@") ? (end.slice(5) as SiteId) : null;
}

/** Looks up the condition of one direction of a link. */
export type Conditions = (faults: FaultState, from: End, to: End) => LinkCondition;

/** Covers links between nodes and between client cities and sites. */
export function createConditions(sites: readonly City[]): Conditions {
  const homes = new Map<SiteId, Home>();

  function known(id: SiteId): Home {
    const home = homes.get(id) ?? {
      id,
      isSite: sites.some((site) => site.id === id),
      distanceMs: (site) => distanceMs(sites, id, site),
    };
    homes.set(id, home);
    return home;
  }

  return (faults, from, to) => {
    const [leaves, arrives] = [homeOf(from), homeOf(to)];
    if (leaves !== null) return wayOf(faults, known(leaves), to as SiteId, "there");
    if (arrives !== null) return wayOf(faults, known(arrives), from as SiteId, "back");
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
