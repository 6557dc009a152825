/** Which sides of a pod can accept writes and, if one cannot, why. */

import { runningBalancers } from "../../protocol/balancers";
import { everySiteWrites, hasSyncSet, isServedAcross } from "../../protocol/deciders";
import { injectedLatencyMs, isSevered } from "../../protocol/faults";
import type { SiteId } from "../../protocol/ids";
import type { SideSnapshot } from "../../protocol/lab/lesson";
import { clientTimeoutMs } from "../../protocol/limits";
import type { Role, View } from "../../protocol/view";
import type { SideWrites } from "../history/cluster/partitions";
import type { PodObservation } from "./observation";
import {
  isWorking,
  leadsUnseen,
  linkedSitesOf,
  mayBridgeCut,
  mayTakeOverUnseen,
  mayWriteOffline,
  mayWriteUnwitnessed,
} from "./unseen-sites";
import { writeObstaclesIn } from "./write-obstacles";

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
  const linked = linkedSitesOf(sources);
  return (
    whyNobodyWrites(sources, linked) === null ||
    mayTakeOverUnseen(linked, sources) ||
    mayWriteUnwitnessed(sources)
  );
}

/** The sites that the server can hear and that accept writes to a log which should have one primary. */
export function actingPrimariesOf(sources: PodObservation): readonly SiteId[] {
  const { view, roles, refusals } = sidesFrom(sources);
  if (everySiteWrites(view.cluster.mode)) return [];
  return [...refusals].flatMap(([site, why]) => (why === null && roles.get(site) === "primary" ? site : []));
}

/** Why each site that should accept writes would not acknowledge one, whether or not it has noticed. */
export function obstaclesOf(
  pod: PodObservation,
  linked: readonly SiteId[],
): ReadonlyMap<SiteId, string | null> {
  const sources = sidesFrom(pod, linked);
  const writers = leadersOf([...sources.refusals.keys()], sources);
  return new Map(writers.map((site) => [site, obstacleAt(site, sources)]));
}

/** A lasting obstacle comes first, so that the reason stays the same once the engine notices it. */
function obstacleAt(site: SiteId, { whyBlocked, refusals, whyStalled }: SideSources): string | null {
  return whyBlocked(site) ?? refusals.get(site) ?? whyStalled(site);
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
  const { coordinator, roles, reports, faults, clientCities, isRouted, nowMs } = now;
  const working = [...[...reports.keys()].filter((site) => isWorking(site, now)), ...linked];
  const refusals = new Map(
    working.map((site) => [site, linked.includes(site) ? null : (reports.get(site)?.cannotWrite ?? null)]),
  );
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
  // If a site's heartbeat says that it leads but its status report names no leader, one is out of date.
  for (const [site] of coordinator.view.cluster.mode === "consensus" ? promoted : [])
    if (refusals.get(site) && reports.get(site)?.primary === undefined)
      refusals.set(site, "The leadership is changing.");
  const inReach = () => now.cities.flatMap(({ id }) => (isSevered(faults, id, "edge") ? [] : id));
  return {
    view: coordinator.view,
    ...writeObstaclesIn(now, working),
    roles: new Map([...believed, ...roles, ...promoted, ...inferred]),
    refusals,
    clientCities,
    nowMs,
    reached: isRouted ? new Set(inReach()) : null,
    lastFaultMs: now.lastFaultMs,
    slowedMs: injectedLatencyMs(faults),
  };
}

/** The inputs for deciding which sides of a partition can write. */
export type SideSources = ReturnType<typeof writeObstaclesIn> & {
  readonly view: View;
  /** Each site's self-reported role. */
  readonly roles: ReadonlyMap<string, Role>;
  /** Why each running site would reject a write, or null if it would accept one. */
  readonly refusals: ReadonlyMap<SiteId, string | null>;
  /** The site that serves each client-only city. */
  readonly clientCities: ReadonlyMap<SiteId, SiteId>;
  /** The sites that routed clients can reach. Null if every client writes at its own site. */
  readonly reached: ReadonlySet<SiteId> | null;
  /** The response time that injected delays may add. A slow response is not an outage. */
  readonly slowedMs: number;
  readonly lastFaultMs: number | null;
  readonly nowMs: number;
};

/** A side that acknowledged a write this recently counts as writable. */
const justNowMs = 1_000;

/** The sides to show. There are none while sites that have lost the server could make the picture false. */
export function knownSides(
  sides: readonly SideWrites[],
  linked: readonly SiteId[],
  pod: PodObservation,
): SideSnapshot[] {
  const { awaited } = pod;
  const isUnknown = () => mayBridgeCut(linked, pod) || mayTakeOverUnseen(linked, pod);
  if (sides.length === 0 || (!awaited && isUnknown())) return [];
  // A blackout changes no link between the sites, so it ends no partition.
  const judged = sideSnapshots(sides, sidesFrom(pod, awaited ?? linked), (site) => isStarting(site, pod));
  const isInDoubt = () => mayWriteUnwitnessed(pod) || mayWriteOffline(pod);
  return !awaited && judged.every(({ canWrite }) => !canWrite) && isInDoubt()
    ? []
    : sidesAsServed(judged, pod.cities, pod.isRouted);
}

/** The lab server has neither heard from the site nor given up on it, as with its bots after a restart. */
function isStarting(site: SiteId, { held, unreachable, coordinator }: PodObservation): boolean {
  const belief = coordinator.sites.find((each) => each.site === site);
  return held.has(site) && unreachable?.includes(site) === false && belief?.incarnation === 0;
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

/** Snapshots of the sides that have a running or starting site. Empty unless there are at least two. */
export function sideSnapshots(
  sides: readonly SideWrites[],
  sources: SideSources,
  isExpected = (_: SiteId) => false,
): SideSnapshot[] {
  const living = sides.filter(({ sites }) =>
    sites.some((site) => sources.refusals.has(site) || isExpected(site)),
  );
  return living.length > 1 ? evaluateSides(living, sources) : [];
}

/** Whether each side can write and, if not, why. */
function evaluateSides(sides: readonly SideWrites[], sources: SideSources): SideSnapshot[] {
  const judged = sides.map((side): SideSnapshot => {
    const { name, sites, saved, lastMs } = side;
    const leaders = leadersOf(sites, sources);
    const why = writeBlockerOf(side, leaders, sources);
    const clientCities = [...sources.clientCities].flatMap(([city, site]) =>
      sites.includes(site) ? [city] : [],
    );
    const isUnconfirmed = why === null && (lastMs === null || lastMs < (sources.lastFaultMs ?? 0));
    return {
      name,
      cities: [...sites, ...clientCities],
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
  const hasClients = ({ cities }: SideSnapshot) => cities.some((city) => sources.clientCities.has(city));
  return judged.map((side) => (hasClients(side) ? { ...side, canWrite, why: side.why ?? why } : side));
}

function leadersOf(sites: readonly SiteId[], { view, roles, refusals }: SideSources): SiteId[] {
  const present = sites.filter((site) => refusals.has(site));
  return everySiteWrites(view.cluster.mode)
    ? present
    : present.filter((site) => roles.get(site) === "primary");
}

/** Why this side cannot accept writes, or null. */
function writeBlockerOf(side: SideWrites, leaders: readonly SiteId[], sources: SideSources): string | null {
  const { sites, lastMs } = side;
  const { view, refusals, whyBlocked, slowedMs, nowMs } = sources;
  const present = sites.filter((site) => refusals.has(site));
  if (present.length === 0) return "No site is running.";
  if (leaders.length === 0)
    return view.cluster.mode === "consensus"
      ? (reasonIfAll(present, whyBlocked) ?? "No leader is reachable.")
      : "No primary is reachable.";
  // Every write briefly waits for its replicas, which the site reports as a refusal. Ignore that just after a
  // successful write.
  const hasJustSaved =
    lastMs !== null && nowMs - lastMs < justNowMs + Math.min(2 * slowedMs, clientTimeoutMs);
  return reasonIfAll(leaders, (site) => (hasJustSaved ? whyBlocked(site) : obstacleAt(site, sources)));
}

/** The first site's reason, provided that every site has one. */
function reasonIfAll([first, ...rest]: readonly SiteId[], reasonOf: (site: SiteId) => string | null) {
  return first !== undefined && rest.every((site) => reasonOf(site) !== null) ? reasonOf(first) : null;
}
