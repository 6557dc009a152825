import type { CoordinatorSnapshot } from "../../cluster/coordinator/types";
import type { City } from "../../cluster/presets/cities";
import type { FaultState } from "../../protocol/faults";
import type { PodId, SiteId } from "../../protocol/ids";
import type { Holding } from "../../protocol/lab/holding";
import type { SeatReport } from "../../protocol/lab/wire";
import type { SiteLoad } from "../../protocol/load";
import type { Role } from "../../protocol/view";
import type { Stop } from "../history/cluster/conditions";
import type { PartitionPeriod } from "../history/cluster/partitions";
import type { DowntimeMeter } from "../history/outages/downtime";
import { mayHaveSaved } from "../history/writes/unseen-writes";
import type { PodWatch } from "../watch/pod-watch";

/** A pod's current state, whether it is live, simulated or recorded. */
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
  readonly clientCities: ReadonlyMap<SiteId, SiteId>;
  /** All writes are routed through the edge, so a partition blocks only the cities that host sites. */
  readonly isRouted: boolean;
  /** Sites whose engine runs and can be reached from outside the pod's own network. */
  readonly running: ReadonlySet<SiteId>;
  /** Sites that are known to have stopped. */
  readonly crashed: ReadonlyMap<string, Stop>;
  /** Sites whose tabs the lab server cannot reach. A simulated pod has none. */
  readonly unreachable?: readonly SiteId[];
  /** Sites whose tabs have just fallen silent. A short failure timeout ends before they count as unreachable. */
  readonly overdue?: readonly SiteId[];
  readonly silentSinceMs?: (site: SiteId) => number | undefined;
  /** Sites whose tabs have only just become reachable again. */
  readonly returning?: readonly SiteId[];
  /** Sites that may be running although the lab server has no current report from them. */
  readonly unseen?: readonly SiteId[];
  /** Set in a blackout: the sites that the lab server is still waiting for. */
  readonly awaited?: readonly SiteId[] | undefined;
  /** The peers that each site last said it heard without the lab server. */
  readonly directLinks?: ReadonlyMap<string, readonly SiteId[]>;
  /** The act sends students offline. A site that the lab isolates for its student is shown like one that is offline. */
  readonly isHandsOn?: boolean;
  /** In an act, the sides' writes and the conflicts leave out background traffic. */
  readonly isAct?: boolean;
  /** The latest report from each connected seat. */
  readonly reports: ReadonlyMap<SiteId, SeatReport>;
  readonly loads: ReadonlyMap<string, SiteLoad>;
  /** How long clients wait for an answer, if a scenario says so. */
  readonly timeoutMs?: number;
  /** What each site held when it was last heard. */
  readonly holdingOf?: (site: SiteId) => Holding | undefined;
  readonly lastSeenMs: PodWatch["history"]["lastSeenMs"];
  /** Time of the last acknowledged write. */
  readonly lastSavedMs: number | null;
  /** Time of the last fault that can make writes fail. */
  readonly lastFaultMs: number | null;
  /** The current network partition, if any. */
  readonly cut: PartitionPeriod | null;
  /** Each site's self-reported role, even if the coordinator cannot reach it. */
  readonly roles: ReadonlyMap<string, Role>;
  readonly roleOf: PodWatch["history"]["roleOf"];
  readonly nowMs: number;
};

/** What an observation needs of a `PodWatch`. */
export type TraceWatch = Pick<PodWatch, "history" | "cut"> & {
  readonly downtime: () => Pick<DowntimeMeter, "lastSavedMs" | "loads">;
};

/** The part of an observation that comes from the pod's trace. */
export function observeTrace({ history, downtime, cut }: TraceWatch, nowMs: number) {
  return {
    lastSavedMs: downtime().lastSavedMs(),
    loads: downtime().loads(nowMs),
    lastFaultMs: history.lastFaultMs(),
    cut: cut(),
    roles: history.roles,
    roleOf: history.roleOf,
    lastSeenMs: history.lastSeenMs,
    nowMs,
  };
}

/** Pages list this many conflicts. The metrics count them all. */
const conflictsShown = 5;

/** What the trace says of the pod's writes, which is costly to evaluate. */
export function writeFiguresOf(watch: PodWatch) {
  const { reports, resetMs } = watch.history;
  const spansRestart = reports.stoppedMs() > resetMs();
  return {
    figures: watch.figures(),
    conflicts: watch.conflicts(conflictsShown),
    spansRestart,
    ...(spansRestart && watch.botLosses()),
  };
}

export function serviceFiguresOf(watch: PodWatch, nowMs: number, uploading?: readonly SiteId[]) {
  const { latest, state } = watch.downtime();
  return { outage: latest(nowMs), reported: state(nowMs), ...mayHaveSaved(watch.history, uploading) };
}
