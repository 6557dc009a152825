/** Which sides of a pod can accept writes and, if one cannot, why. */

import type { SideWrites } from "../history/cluster/partitions";
import { runningBalancers } from "../protocol/balancers";
import {
  everySiteWrites,
  hasSyncSet,
  isCertified,
  isServedAcross,
  usesConsensus,
  votersOf,
} from "../protocol/deciders";
import { injectedLatencyMs, isSevered, isSeveredEitherWay, siteCondition } from "../protocol/faults";
import { cityOf } from "../protocol/format";
import type { SiteId } from "../protocol/ids";
import type { SideSnapshot } from "../protocol/lab/lesson";
import { clientTimeoutMs } from "../protocol/limits";
import type { Role, View } from "../protocol/view";
import type { PodObservation } from "./observation";
import {
  leadsUnseen,
  linkedSitesOf,
  mayBridgeCut,
  mayWriteOffline,
  mayWriteUnwitnessed,
  whyNoLocalQuorum,
} from "./unseen-sites";

export function isBalancerDown({ coordinator, faults }: PodObservation): boolean {
  return runningBalancers(coordinator.view.cluster, faults.crashedBalancers) === 0;
}

/** Why no site can accept a write, or null if one can. See `sidesFrom` for `linked`. */
export function whyNobodyWrites(sources: PodObservation, linked: readonly SiteId[] = []): string | null {
  if (sources.isRouted && isBalancerDown(sources)) return "The load balancer is down.";
  const sites = sources.cities.map(({ id }) => id);
  const whole = { name: "", sites, saved: 0, lastMs: sources.lastSavedMs };
  const sides = evaluateSides(sources.cut?.sides ?? [whole], sidesFrom(sources, linked));
  if (sides.some(({ canWrite }) => canWrite)) return null;
  return sides.map(({ name, why }) => (name === "" ? `${why}` : `${name}: ${why}`)).join(" ");
}

/** True if the only sign of an outage is a synchronous primary's own status. It may be waiting for a slow replica. */
export function mayBeReplicating(pod: PodObservation): boolean {
  const { cluster } = pod.coordinator.view;
  if (!hasSyncSet(cluster) && cluster.ack !== "semi") return false;
  const reports = new Map([...pod.reports].map(([site, report]) => [site, { ...report, cannotWrite: null }]));
  return whyNobodyWrites({ ...pod, reports }) === null;
}

/** True if the cluster may be accepting writes with the help of sites that have lost the lab server. */
export function mayWriteUnseen(sources: PodObservation): boolean {
  return whyNobodyWrites(sources, linkedSitesOf(sources)) === null || mayWriteUnwitnessed(sources);
}

/** The sites that the server can hear and that accept writes to a log which should have one primary. */
export function actingPrimariesOf(sources: PodObservation): readonly SiteId[] {
  const { view, roles, refusals } = sidesFrom(sources);
  if (everySiteWrites(view.cluster.mode)) return [];
  return [...refusals].flatMap(([site, why]) => (why === null && roles.get(site) === "primary" ? site : []));
}

/** True if every reachable site is alive and has reported, and every site that should accept writes does. */
export function isPodOperational(sources: PodObservation): boolean {
  const { coordinator, reports } = sources;
  const isAlive = (site: SiteId) =>
    coordinator.sites.some((belief) => belief.site === site && belief.status === "alive");
  const expected = sources.cities.filter(({ id }) => !sources.unreachable?.includes(id));
  if (!expected.every(({ id }) => isAlive(id) && reports.has(id))) return false;
  return everySiteWrites(coordinator.view.cluster.mode)
    ? [...reports.values()].every(({ cannotWrite }) => cannotWrite === null)
    : whyNobodyWrites(sources) === null;
}

/** The `linked` sites count as running, although the server cannot hear them. */
function sidesFrom(now: PodObservation, linked: readonly SiteId[] = []): SideSources {
  const { coordinator, roles, running, reports, faults, customers, isRouted, nowMs } = now;
  const working = [...reports].filter(([site]) => running.has(site) && !siteCondition(faults, site).paused);
  const refusals = new Map(working.map(([site, { cannotWrite }]) => [site, cannotWrite]));
  for (const site of linked) refusals.set(site, whyNoLocalQuorum(site, linked, now));
  // A certifying site takes one timeout to notice that it has lost the site that orders its writes.
  if (isCertified(coordinator.view.cluster))
    for (const [site, { primary, cannotWrite }] of working)
      if (primary && (!refusals.has(primary) || isSevered(faults, site, primary)))
        refusals.set(site, cannotWrite ?? `${cityOf(primary)} orders the writes, and cannot be reached.`);
  const inferred = linked.map(
    (site) => [site, leadsUnseen(site, linked, now) ? "primary" : "replica"] as const,
  );
  // Traced roles override the coordinator's, which are stale for a site it cannot reach.
  const believed = coordinator.sites.map(({ site, role }) => [site as string, role] as const);
  // A heartbeat reports a promotion a moment before the site's trace does.
  const promoted = coordinator.sites
    .filter(
      ({ site, role, status }) =>
        site === coordinator.view.primary && role === "primary" && status === "alive",
    )
    .flatMap(({ site, role }) => (roles.get(site) === "fenced" ? [] : [[site, role] as const]));
  const inReach = () => now.cities.flatMap(({ id }) => (isSevered(faults, id, "edge") ? [] : id));
  return {
    view: coordinator.view,
    isCutFromStandbys: isCutFromStandbys(now, refusals),
    roles: new Map([...believed, ...roles, ...promoted, ...inferred]),
    refusals,
    customers,
    nowMs,
    reached: isRouted ? new Set(inReach()) : null,
    lastFaultMs: now.lastFaultMs,
    slowedMs: injectedLatencyMs(faults),
  };
}

/** The primary itself notices this only once a write is waiting, or after a timeout. */
function isCutFromStandbys(
  { coordinator, faults }: PodObservation,
  working: ReadonlyMap<SiteId, unknown>,
): boolean {
  const { syncSet, view } = coordinator;
  const { primary, cluster } = view;
  if (primary === null || !hasSyncSet(cluster) || syncSet.length === 0) return false;
  return syncSet.every((site) => !working.has(site) || isSeveredEitherWay(faults, primary, site));
}

/** The inputs for deciding which sides of a partition can write. */
export type SideSources = {
  readonly view: View;
  /** The primary reaches none of its synchronous standbys. */
  readonly isCutFromStandbys: boolean;
  /** Each site's self-reported role. */
  readonly roles: ReadonlyMap<string, Role>;
  /** Why each running site would reject a write, or null if it would accept one. */
  readonly refusals: ReadonlyMap<SiteId, string | null>;
  /** The site that serves each client-only city. */
  readonly customers: ReadonlyMap<SiteId, SiteId>;
  /** The sites that routed clients can reach. Null if every client writes at its own site. */
  readonly reached: ReadonlySet<SiteId> | null;
  /** The response time that injected delays may add. A slow response is not an outage. */
  readonly slowedMs: number;
  readonly lastFaultMs: number | null;
  readonly nowMs: number;
};

const noReplica = "No replica is reachable to confirm a write.";

/** A side that acknowledged a write this recently counts as writable. */
const justNowMs = 1_000;

/** The sides to show. There are none while sites that have lost the server could make the picture false. */
export function knownSides(
  sides: readonly SideWrites[],
  linked: readonly SiteId[],
  pod: PodObservation,
): SideSnapshot[] {
  if (sides.length === 0 || mayBridgeCut(linked, pod)) return [];
  const judged = sideSnapshots(sides, sidesFrom(pod, linked));
  return judged.every(({ canWrite }) => !canWrite) && (mayWriteUnwitnessed(pod) || mayWriteOffline(pod))
    ? []
    : sidesAsServed(judged, pod.cities, pod.isRouted);
}

/** Puts each routed client on the side that serves it, since no partition lies between the two. */
export function sidesAsServed(
  sides: SideSnapshot[],
  sites: readonly { readonly id: string }[],
  isRouted = false,
): SideSnapshot[] {
  // During an outage they are waiting for the primary.
  const isWaiting =
    isRouted &&
    sides.every(({ canWrite }) => !canWrite) &&
    sides.flatMap(({ leaders }) => leaders).length === 1;
  const serving = sides.find((side) =>
    isWaiting ? side.leaders.length > 0 : side.canWrite && !isServedAcross(side),
  );
  if (serving === undefined) return sides;
  const isClient = (city: string) => !sites.some(({ id }) => id === city);
  const routed = sides
    .filter((side) => (isWaiting ? side !== serving : isServedAcross(side)))
    .flatMap(({ cities }) => cities.filter(isClient));
  return sides.map((side) => ({
    ...side,
    cities:
      side === serving ? [...side.cities, ...routed] : side.cities.filter((city) => !routed.includes(city)),
  }));
}

/** Snapshots of the sides that have a running site. Empty unless there are at least two. */
export function sideSnapshots(sides: readonly SideWrites[], sources: SideSources): SideSnapshot[] {
  const living = sides.filter(({ sites }) => sites.some((site) => sources.refusals.has(site)));
  return living.length > 1 ? evaluateSides(living, sources) : [];
}

/** Whether each side can write and, if not, why. */
function evaluateSides(sides: readonly SideWrites[], sources: SideSources): SideSnapshot[] {
  const judged = sides.map((side): SideSnapshot => {
    const { name, sites, saved, lastMs } = side;
    const leaders = leadersOf(side, sources);
    const why = writeBlockerOf(side, leaders, sources);
    const customers = [...sources.customers].flatMap(([city, site]) => (sites.includes(site) ? [city] : []));
    const isUnconfirmed = why === null && (lastMs === null || lastMs < (sources.lastFaultMs ?? 0));
    return {
      name,
      cities: [...sites, ...customers],
      leaders,
      canWrite: why === null,
      why,
      saved,
      ...(isUnconfirmed && { isUnconfirmed }),
    };
  });
  const { reached } = sources;
  if (reached === null) return judged;
  // A client-only city can use a primary on either side if the edge reaches it. A city with a site cannot.
  const canWrite = judged.some((side) => side.canWrite && side.leaders.some((site) => reached.has(site)));
  const why = canWrite ? null : "Clients cannot reach a site that accepts writes.";
  const hasClients = ({ cities }: SideSnapshot) => cities.some((city) => sources.customers.has(city));
  return judged.map((side) => (hasClients(side) ? { ...side, canWrite, why: side.why ?? why } : side));
}

function leadersOf({ sites }: SideWrites, { view, roles, refusals }: SideSources): SiteId[] {
  const present = sites.filter((site) => refusals.has(site));
  return everySiteWrites(view.cluster.mode)
    ? present
    : present.filter((site) => roles.get(site) === "primary");
}

/**
 * Why this side cannot accept writes, or null. A missing quorum follows from the side's size, so it is known before
 * the sites detect the partition.
 */
function writeBlockerOf(side: SideWrites, leaders: readonly SiteId[], sources: SideSources): string | null {
  const { sites, lastMs } = side;
  const { view, refusals, slowedMs, nowMs } = sources;
  const { members, cluster } = view;
  const present = sites.filter((site) => refusals.has(site));
  if (present.length === 0) return "No site is running.";
  if (usesConsensus(cluster)) {
    const voters = votersOf(view);
    const near = present.filter((site) => voters.includes(site));
    if (2 * near.length <= voters.length)
      return `A majority is needed, but only ${near.length} of the ${voters.length} voters can be reached.`;
  }
  const { n, w, sloppy } = cluster.quorum;
  if (cluster.mode === "quorum" && !sloppy && n >= members.length && present.length < w)
    return `A write needs ${w} replicas, but only ${present.length} can be reached.`;
  if (leaders.length === 0) return `No ${cluster.mode === "consensus" ? "leader" : "primary"} is reachable.`;
  // A primary takes a moment to notice that its synchronous replica is out of reach.
  const needsReplica = cluster.mode === "active-passive" && cluster.ack === "sync" && cluster.sync.strict;
  if (needsReplica && sites.length === 1 && members.length > 1)
    return leaders.map((site) => refusals.get(site))[0] ?? noReplica;
  // Every write briefly waits for its replicas, which the site reports as a blocker. Ignore that just after a
  // successful write.
  if (lastMs !== null && nowMs - lastMs < justNowMs + Math.min(2 * slowedMs, clientTimeoutMs)) return null;
  const reasons = leaders.map(
    (site) => refusals.get(site) ?? (sources.isCutFromStandbys && site === view.primary ? noReplica : null),
  );
  return reasons.includes(null) ? null : (reasons[0] ?? null);
}
