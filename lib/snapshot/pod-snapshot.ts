import type { CoordinatorSnapshot, SiteBelief } from "../coordinator/types";
import type { PartitionPeriod, SideWrites } from "../history/outages/partitions";
import {
  describeConflictPlainly,
  describeWriteConflict,
  type WriteConflict,
} from "../history/writes/conflicts";
import { runningBalancers } from "../protocol/balancers";
import { everySiteWrites, isCertified, isDecidedBySites, votersOf } from "../protocol/deciders";
import { type FaultState, injectedLatencyMs, isSevered, siteCondition } from "../protocol/faults";
import type { PodId, SiteId } from "../protocol/ids";
import type { SideSnapshot } from "../protocol/lab/lesson";
import type {
  ConflictSnapshot,
  LinkSnapshot,
  Outage,
  PodMetrics,
  PodSiteSnapshot,
  PodSnapshot,
} from "../protocol/lab/snapshot";
import type { SeatReport } from "../protocol/lab/wire";
import type { SiteLoad } from "../protocol/load";
import { origin } from "../protocol/position";
import type { Role, Status, View } from "../protocol/view";
import type { City } from "../scenario/cities";
import { presetOf } from "../scenario/preset-of";
import { hintsFor, partitionedSites } from "./hints";

const maxConflictChars = 300;

/** A pod's current state as plain data, whether it is live, simulated or recorded. */
export type PodObservation = {
  readonly id: PodId;
  /** Its sites, in pod order. */
  readonly cities: readonly City[];
  readonly faults: FaultState;
  readonly trafficPerSec: number;
  readonly coordinator: CoordinatorSnapshot;
  /** Sites assigned to a seat, whether or not its tab is open. */
  readonly held: ReadonlySet<SiteId>;
  /** Client-only cities, and the site that each uses. */
  readonly customers: ReadonlyMap<SiteId, SiteId>;
  /** All writes are routed through the edge, so a partition blocks only the cities that host sites. */
  readonly isRouted: boolean;
  /** Sites whose engine runs and can be reached from outside the pod's own network. */
  readonly running: ReadonlySet<SiteId>;
  /** Sites that fencing has stopped. */
  readonly poweredOff: ReadonlySet<string | null>;
  /** Sites whose tabs the lab server cannot reach. A simulated pod has none. */
  readonly unreachable?: readonly SiteId[];
  /** Sites whose tabs have just fallen silent. A short failure timeout ends before they count as unreachable. */
  readonly overdue?: readonly SiteId[];
  /** Sites whose tabs have only just become reachable again. */
  readonly returning?: readonly SiteId[];
  /** The act sends students offline. A site that the lab isolates for its student is shown like one that is offline. */
  readonly isHandsOn?: boolean;
  /** In an act, the sides' writes and the conflicts leave out background traffic. */
  readonly isAct?: boolean;
  /** The latest report from each connected seat. */
  readonly reports: ReadonlyMap<SiteId, SeatReport>;
  /** Time of the last acknowledged write. */
  readonly lastSavedMs: number | null;
  /** Time of the last fault that can make writes fail. */
  readonly lastFaultMs: number | null;
  /** The current network partition, if any. */
  readonly cut: PartitionPeriod | null;
  /** Each site's self-reported role, even if the coordinator cannot reach it. */
  readonly roles: ReadonlyMap<string, Role>;
  readonly nowMs: number;
};

type SnapshotSources = PodObservation & {
  readonly figures: PodMetrics;
  readonly conflicts: readonly WriteConflict[];
  readonly outage: Outage | null;
  readonly loads: ReadonlyMap<string, SiteLoad>;
};

/** Builds the snapshot of a pod that the UI renders. Pure, so it works under real and virtual time. */
export function podSnapshotOf(sources: SnapshotSources): PodSnapshot {
  const { cities, faults, coordinator, held, running, reports } = sources;
  const { view } = coordinator;
  const sites = cities.map(({ id }) => id);
  const live = sites.filter((site) => reports.has(site));
  const partitioned = partitionedSites(view.primary, faults, live);
  const offline = sources.isHandsOn === true ? faults.isolated : [];
  const unreachable = [...offline, ...(sources.unreachable ?? [])];
  const sides = (sources.cut?.sides ?? [])
    .filter((side) => !side.sites.every((site) => offline.includes(site)))
    .map((side) => (sources.isAct ? { ...side, saved: side.saved - (side.background ?? 0) } : side));
  const conflicts = sources.conflicts.filter(
    ({ isBackground, outcome }) => !(isBackground && (sources.isAct || outcome === "refused")),
  );
  const beliefs = new Map(coordinator.sites.map((belief) => [belief.site, belief]));
  const nameOf = (site: string) => cities.find(({ id }) => id === site)?.city ?? "somebody";
  return {
    id: sources.id,
    preset: presetOf(view.cluster),
    view,
    sites: cities.map((city) => {
      const site = city.id;
      const belief = beliefs.get(site) ?? null;
      const report = reports.get(site) ?? null;
      const isCutOff = partitioned.has(site) || isSevered(faults, site, "coordinator");
      const isWorking = running.has(site) && !siteCondition(faults, site).paused && !offline.includes(site);
      const status = statusOf({ isHeld: held.has(site), belief, report, isCutOff, isWorking });
      const load = running.has(site) ? sources.loads.get(site) : undefined;
      const snapshot = {
        ...siteSnapshot(city, belief, report, status),
        ...(load && { load }),
        ...stoppageOf(site, sources),
      };
      if (unreachable.includes(site) || (status === "dead" && sources.overdue?.includes(site)))
        return { ...snapshot, isUnreachable: true };
      const isBack = (isWorking && report !== null) || sources.returning?.includes(site);
      return isBack && (status === "dead" || status === "asleep")
        ? { ...snapshot, isReconnecting: true }
        : snapshot;
    }),
    links: linksOf(reports),
    faults,
    waitingFor: coordinator.waitingFor,
    hints: hintsFor(
      view,
      faults,
      live.filter((site) => running.has(site) && !siteCondition(faults, site).paused),
      nameOf,
    ),
    trafficPerSec: sources.trafficPerSec,
    outage: sources.outage,
    figures: sources.figures,
    conflicts: conflicts.map((conflict) => conflictSnapshot(conflict, nameOf)),
    sides: sides.length === 0 ? [] : sideSnapshots(sides, sidesFrom(sources)),
    ...(isBalancerDown(sources) && { isBalancerDown: true }),
    ...countdownOf(sources),
    cutSinceMs: sources.cut?.sinceMs ?? null,
    nowMs: sources.nowMs,
  };
}

function stoppageOf(
  site: SiteId,
  { running, poweredOff, faults }: PodObservation,
): Pick<PodSiteSnapshot, "stoppedBy"> {
  if (running.has(site)) return {};
  if (poweredOff.has(site)) return { stoppedBy: "fencing" };
  return siteCondition(faults, site).paused ? { stoppedBy: "crash" } : {};
}

/** The primary's failure timeout while its heartbeat is overdue, if the coordinator uses a fixed one. */
function countdownOf({
  coordinator: { view, sites },
  nowMs,
}: PodObservation): Pick<PodSnapshot, "countdown"> {
  const { mode, detector } = view.cluster;
  const primary = sites.find(({ site }) => site === view.primary);
  const isTimed = mode === "active-passive" && detector.kind === "fixed" && !isDecidedBySites(view.cluster);
  if (!isTimed || primary?.silentMs == null || primary.silentMs <= detector.heartbeatMs) return {};
  return { countdown: { lastBeatMs: Math.round(nowMs - primary.silentMs), timeoutMs: detector.timeoutMs } };
}

function isBalancerDown({ coordinator, faults }: PodObservation): boolean {
  return runningBalancers(coordinator.view.cluster, faults.crashedBalancers) === 0;
}

/** Why no site can accept a write, or null if one can. */
export function whyNobodyWrites(sources: PodObservation): string | null {
  if (sources.isRouted && isBalancerDown(sources)) return "The load balancer is down.";
  const sites = sources.cities.map(({ id }) => id);
  const whole = { name: "", sites, saved: 0, lastMs: sources.lastSavedMs };
  const sides = evaluateSides(sources.cut?.sides ?? [whole], sidesFrom(sources));
  if (sides.some(({ canWrite }) => canWrite)) return null;
  return sides.map(({ name, why }) => (name === "" ? `${why}` : `${name}: ${why}`)).join(" ");
}

/** True while several sites that the server can hear accept writes to a log that should have one primary. */
export function isSplitBrain(sources: PodObservation): boolean {
  const { view, roles, refusals } = sidesFrom(sources);
  const writers = [...refusals].filter(([site, why]) => why === null && roles.get(site) === "primary");
  return !everySiteWrites(view.cluster.mode) && writers.length > 1;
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

function sidesFrom(now: PodObservation) {
  const { coordinator, roles, running, reports, faults, customers, isRouted, nowMs } = now;
  const working = [...reports].filter(([site]) => running.has(site) && !siteCondition(faults, site).paused);
  const refusals = new Map(working.map(([site, { cannotWrite }]) => [site, cannotWrite]));
  // Traced roles override the coordinator's, which are stale for a site it cannot reach.
  const believed = coordinator.sites.map(({ site, role }) => [site as string, role] as const);
  // A heartbeat reports a promotion up to a second before the site's trace does.
  const promoted = coordinator.sites
    .filter(
      ({ site, role, status }) =>
        site === coordinator.view.primary && role === "primary" && status === "alive",
    )
    .flatMap(({ site, role }) => (roles.get(site) === "fenced" ? [] : [[site, role] as const]));
  const inReach = () => now.cities.flatMap(({ id }) => (isSevered(faults, id, "edge") ? [] : id));
  return {
    view: coordinator.view,
    roles: new Map([...believed, ...roles, ...promoted]),
    refusals,
    customers,
    nowMs,
    reached: isRouted ? new Set(inReach()) : null,
    lastFaultMs: now.lastFaultMs,
    slowedMs: injectedLatencyMs(faults),
  };
}

/** Truncates the text, because names and keys come from untrusted tabs. */
function conflictSnapshot(conflict: WriteConflict, nameOf: (site: string) => string): ConflictSnapshot {
  const text = describeWriteConflict(conflict, nameOf).slice(0, maxConflictChars);
  const plain = describeConflictPlainly(conflict, nameOf).slice(0, maxConflictChars);
  return { atMs: conflict.atMs, text, plain, lost: conflict.outcome === "overwritten" };
}

function linksOf(reports: ReadonlyMap<SiteId, SeatReport>): LinkSnapshot[] {
  return [...reports].flatMap(([from, report]) => report.links.map((link) => ({ from, ...link })));
}

type StatusInputs = {
  readonly isHeld: boolean;
  readonly belief: SiteBelief | null;
  readonly report: SeatReport | null;
  readonly isCutOff: boolean;
  readonly isWorking: boolean;
};

/** Certain states take priority over suspected ones. A partition is shown only if nothing worse applies. */
function statusOf({ isHeld, belief, report, isCutOff, isWorking }: StatusInputs): Status {
  if (!isHeld) return "empty";
  // The coordinator reports a site that never connected as empty, but this one has a seat.
  const believed = belief === null || belief.status === "empty" ? "dead" : belief.status;
  // A partitioned site looks dead to the coordinator although it is running.
  if (believed === "dead" && isWorking && isCutOff) return "partitioned";
  if (believed === "dead" || believed === "asleep") return believed;
  if (report?.diverged === true) return "diverged";
  if (believed === "suspect") return believed;
  return isCutOff ? "partitioned" : believed;
}

function siteSnapshot(
  city: City,
  belief: SiteBelief | null,
  report: SeatReport | null,
  status: Status,
): PodSiteSnapshot {
  return {
    id: city.id,
    city: city.city,
    lat: city.lat,
    lon: city.lon,
    role: belief?.role ?? "replica",
    status,
    epoch: belief?.epoch ?? 0,
    position: belief?.position ?? origin,
    via: report === null ? null : worstPath(report),
    incarnation: belief?.incarnation ?? 0,
    hidden: belief?.hidden ?? false,
    lagOps: report?.lagOps ?? null,
    cannotWrite: cannotWrite(status, report),
  };
}

function cannotWrite(status: Status, report: SeatReport | null): string | null {
  if (status === "empty") return "Nobody has joined as this site.";
  return report === null ? "Its tab is closed or cannot reach the server." : report.cannotWrite;
}

/** From best to worst. */
const paths = ["memory", "direct", "turn", "relay"] as const;

function worstPath(report: SeatReport): PodSiteSnapshot["via"] {
  return (
    paths.findLast((path) => report.links.some(({ status, via }) => status === "up" && via === path)) ?? null
  );
}

/** The inputs for deciding which sides of a partition can write. */
export type SideSources = {
  readonly view: View;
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

/** A side that acknowledged a write this recently counts as writable. */
const justNowMs = 1_000;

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
  if (cluster.mode === "consensus" || isCertified(cluster)) {
    const voters = votersOf(view);
    const near = present.filter((site) => voters.includes(site));
    if (2 * near.length <= voters.length)
      return `A majority is needed, but only ${near.length} of the ${voters.length} voters can be reached.`;
  }
  const { n, w, sloppy } = cluster.quorum;
  if (cluster.mode === "quorum" && !sloppy && n >= members.length && present.length < w)
    return `A write needs ${w} replicas, but only ${present.length} can be reached.`;
  if (leaders.length === 0) return `No ${cluster.mode === "consensus" ? "leader" : "primary"} is reachable.`;
  // Every write briefly waits for its replicas, which the site reports as a blocker. Ignore that just after a
  // successful write.
  if (lastMs !== null && nowMs - lastMs < justNowMs + 2 * slowedMs) return null;
  const reasons = leaders.map((site) => refusals.get(site) ?? null);
  if (!reasons.includes(null)) return reasons[0] ?? null;
  // A primary takes a moment to notice that its synchronous replica is out of reach.
  const needsReplica = cluster.mode === "active-passive" && cluster.ack === "sync" && cluster.sync.strict;
  return needsReplica && sites.length === 1 && members.length > 1
    ? "No replica is reachable to confirm a write."
    : null;
}
