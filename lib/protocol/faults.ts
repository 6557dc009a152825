import type { FaultState, LinkCondition, SiteCondition } from "./fault-state";
import type { NodeId, SiteId } from "./ids";
import { clientTimeoutMs } from "./limits";

export type { FaultState, LinkCondition, SiteCondition } from "./fault-state";

export const healthyLink: LinkCondition = {
  cut: false,
  pulled: false,
  delayMs: 0,
  jitterMs: 0,
  lossPct: 0,
  duplicatePct: 0,
  reorderPct: 0,
  bandwidthOps: null,
};

export const healthySite: SiteCondition = {
  paused: false,
  skewMs: 0,
  driftPpm: 0,
  diskDelayMs: 0,
  applyPerSec: null,
};

export const noFaults: FaultState = { version: 0, links: [], sites: [], isolated: [] };

/** The faults on one direction of a link. An unlisted link is healthy. */
export function linkCondition(faults: FaultState, from: NodeId, to: NodeId): LinkCondition {
  return faults.links.length === 0 ? healthyLink : (byEnds(faults.links).get(from)?.get(to) ?? healthyLink);
}

type LinksByEnds = Map<NodeId, Map<NodeId, LinkCondition>>;
const indexes = new WeakMap<FaultState["links"], LinksByEnds>();

/**
 * Cached per immutable list: splitting 40 sites in two gives 800 faulty links, which are looked up for every frame.
 */
function byEnds(links: FaultState["links"]): LinksByEnds {
  const known = indexes.get(links);
  if (known !== undefined) return known;
  const index: LinksByEnds = new Map();
  for (const { from, to, condition } of links)
    index.set(from, (index.get(from) ?? new Map()).set(to, condition));
  indexes.set(links, index);
  return index;
}

/** The faults at a site. An unlisted site is healthy. */
export function siteCondition(faults: FaultState, site: SiteId): SiteCondition {
  return faults.sites.find((entry) => entry.site === site)?.condition ?? healthySite;
}

/** What a message between two sites meets: the injected faults, on top of the lab's normal latency. */
export function transitCondition(faults: FaultState, from: SiteId, to: SiteId): LinkCondition {
  const condition = linkCondition(faults, from, to);
  return { ...condition, delayMs: condition.delayMs + (faults.latencyMs ?? 0) };
}

/** True if no traffic passes in this direction. */
export function isSevered(faults: FaultState, from: NodeId, to: NodeId): boolean {
  const { cut, pulled } = linkCondition(faults, from, to);
  return cut || pulled;
}

export function isSeveredEitherWay(faults: FaultState, a: NodeId, b: NodeId): boolean {
  return isSevered(faults, a, b) || isSevered(faults, b, a);
}

/**
 * Extra latency from injected faults: the slowest round trip plus the slowest disk. A delay beyond the client's timeout
 * is left out, because it makes writes fail instead of slowing them.
 */
export function injectedLatencyMs({ links, sites }: FaultState): number {
  const roundTrips = links.map(({ condition }) => 2 * condition.delayMs);
  const disks = sites.map(({ condition }) => condition.diskDelayMs);
  const slowestOf = (delays: readonly number[]) =>
    Math.max(0, ...delays.filter((ms) => ms < clientTimeoutMs));
  return slowestOf(roundTrips) + slowestOf(disks);
}

export function isHealthyLink(condition: LinkCondition): boolean {
  return isSame(condition, healthyLink);
}

export function isHealthySite(condition: SiteCondition): boolean {
  return isSame(condition, healthySite);
}

function isSame<Condition extends object>(a: Condition, b: Condition): boolean {
  return (Object.keys(b) as (keyof Condition)[]).every((field) => a[field] === b[field]);
}
