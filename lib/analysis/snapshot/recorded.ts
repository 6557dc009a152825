import type { SiteBelief } from "../../cluster/coordinator/types";
import type { City } from "../../cluster/presets/cities";
import { isCompletion, isRead } from "../../cluster/trace/outcomes";
import { must } from "../../kernel/assert";
import type { Cluster } from "../../protocol/cluster";
import { isCertified } from "../../protocol/deciders";
import { isUnavailabilityError } from "../../protocol/error-code";
import type { PodId, SiteId } from "../../protocol/ids";
import type { PodSnapshot } from "../../protocol/lab/snapshot";
import type { SeatReport } from "../../protocol/lab/wire";
import { origin } from "../../protocol/position";
import type { TraceEvent } from "../../protocol/trace";
import type { View } from "../../protocol/view";
import { allFaultsIn, conditionAt } from "../history/cluster/conditions";
import type { ClusterHistory } from "../history/cluster/history";
import { historyOf } from "../history/cluster/history";
import { createPartitionTracker } from "../history/cluster/partitions";
import { createClientCompletions } from "../history/operations";
import { createPodWatch, type PodWatch } from "../watch/pod-watch";
import { observeTrace, serviceFiguresOf, writeFiguresOf } from "./observation";
import { podSnapshotOf } from "./pod-snapshot";
import { createRecordedHoldings } from "./recorded-holdings";

/** Reconstructs a pod's snapshots from its trace alone, without an engine. */
type PodPlayback = {
  /** Plays on until `nowMs`. */
  readonly advanceTo: (nowMs: number) => PodSnapshot;
  /** The whole run, so it shows each absence as the fault that it turned out to be. */
  readonly history: ClusterHistory;
  readonly watch: PodWatch;
};

/** A trace records neither a site's links nor its lag. */
const emptyReport: SeatReport = { links: [], lagOps: null, cannotWrite: null, diverged: false };
const untraced = { generation: 0, seed: null, lastReset: 0, phase: "serving", change: null } as const;

export function createPodPlayback(
  id: PodId,
  cities: readonly City[],
  cluster: Cluster,
  events: readonly TraceEvent[],
): PodPlayback {
  const sites = cities.map((city) => city.id);
  const watch = createPodWatch(cities);
  const history = historyOf(events, sites);
  const conditions = history.conditions();
  const partitions = createPartitionTracker(cities, () => []);
  const completionIn = createClientCompletions();
  const holdings = createRecordedHoldings(cluster, events);
  const pending = [...conditions];
  let played = 0;
  let settings = cluster;
  const moments = new Map(sites.map((site) => [site, history.momentsOf(site)]));
  /** Why each site's last write failed, unless it has acknowledged one or changed its role since. */
  const refusals = new Map<string, string>();

  function currentView(): View {
    const traced = watch.history.views().at(-1);
    const { number = 0, epoch = 0, primary = null, members = sites, reason = "" } = traced ?? {};
    return { ...untraced, number, epoch, primary, members, reason, cluster: settings };
  }

  function followFaults(untilMs: number): void {
    while ((pending[0]?.atMs ?? Infinity) <= untilMs) pending.splice(0, 1).forEach(partitions.follow);
  }

  function follow(event: TraceEvent): void {
    watch.add(event);
    holdings.add(event, played);
    followFaults(event.atMs);
    if (event.kind === "view") settings = event.cluster ?? settings;
    const end = completionIn(event);
    if (end?.kind === "ok" && !isRead(end.f)) partitions.saved(end.servedBy, end.atMs, end.id);
    if (event.kind === "role") refusals.delete(event.site);
    if (!isCompletion(event) || isRead(event.f)) return;
    if (event.kind === "ok") refusals.delete(event.servedBy);
    else if (isUnavailabilityError(event.error) && settings.mode === "active-passive")
      refusals.set(event.servedBy ?? event.site, event.why);
  }

  function beliefOf(site: SiteId, nowMs: number): SiteBelief {
    const { belief = "alive", epoch = 0 } = moments.get(site)?.findLast(({ atMs }) => atMs <= nowMs) ?? {};
    return {
      site,
      status: belief,
      role: watch.history.roles.get(site) ?? "replica",
      epoch,
      position: origin,
      incarnation: 0,
      silentMs: null,
      hidden: false,
      hasLeft: false,
      upstream: null,
      configured: null,
    };
  }

  return {
    watch,
    history,
    advanceTo(nowMs) {
      for (; (events[played]?.atMs ?? Infinity) <= nowMs; played += 1)
        follow(must(events[played], "an event"));
      const condition = conditionAt(conditions, nowMs);
      const view = currentView();
      const { crashed } = condition;
      followFaults(nowMs);
      const joined = history.sitesAt(nowMs);
      const running = new Set(joined.filter((site) => !crashed.has(site)));
      const snapshot = podSnapshotOf({
        ...observeTrace(watch, nowMs),
        ...writeFiguresOf(watch),
        ...serviceFiguresOf(watch, nowMs),
        id,
        cities: cities.filter((city) => joined.includes(city.id)),
        holdingOf: holdings.of,
        savedByRunner: watch.counts().savedByStudents(),
        since: watch.since,
        history: watch.history,
        faults: allFaultsIn(condition),
        crashed,
        cut: partitions.now(),
        trafficPerSec: 0,
        held: new Set(joined),
        clientCities: new Map(),
        isRouted: false,
        running,
        coordinator: {
          view,
          syncSet: [],
          sites: joined.map((site) => beliefOf(site, nowMs)),
          waitingFor: null,
          impasse: null,
          blockedChange: null,
        },
        reports: new Map(
          [...running].map((site) => [site, { ...emptyReport, cannotWrite: refusals.get(site) ?? null }]),
        ),
      });
      // A trace shows a refusal only if a client tried. Where a site can refuse, a side is lit by its first write.
      const neverRefuses = view.cluster.mode === "active-active" && !isCertified(view.cluster);
      const sides = snapshot.sides.map((side) =>
        side.isUnconfirmed && !neverRefuses ? { ...side, canWrite: false } : side,
      );
      return { ...snapshot, sides };
    },
  };
}
