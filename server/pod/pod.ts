import type { ClusterHistory } from "../../lib/analysis/history/cluster/history";
import { createLiveMeter } from "../../lib/analysis/snapshot/live-reading";
import { podSnapshotOf } from "../../lib/analysis/snapshot/pod-snapshot";
import { actingPrimariesOf, isPodOperational } from "../../lib/analysis/snapshot/sides";
import { createAvailabilityReporter, pollEveryMs } from "../../lib/analysis/snapshot/write-availability";
import type { SelfReport } from "../../lib/cluster/coordinator/routes/environment";
import type { CoordinatorSnapshot } from "../../lib/cluster/coordinator/types";
import { every } from "../../lib/cluster/net/timing";
import { isDecidedBySites } from "../../lib/protocol/deciders";
import { siteCondition } from "../../lib/protocol/faults";
import type { PodId, SeatId, SiteId } from "../../lib/protocol/ids";
import type { PodSnapshot } from "../../lib/protocol/lab/snapshot";
import type { SeatReport } from "../../lib/protocol/lab/wire";
import { seatNameOf } from "../../lib/protocol/seat-name";
import type { TraceBody } from "../../lib/protocol/trace";
import type { View } from "../../lib/protocol/view";
import { offlineForMs } from "../../lib/teaching/lesson/by-hand";
import { liveScriptOf } from "../../lib/teaching/lesson/live-script";
import { watchedUntilMs } from "../../lib/teaching/lesson/result";
import { plannedAbsences } from "../../lib/teaching/lesson/runs";
import { taskKeyTest } from "../../lib/teaching/lesson/submissions";
import { cityById } from "../catalogue";
import type { ServerClock } from "../clock";
import type { LabLog } from "../lab/log";
import { actIn } from "../lab/pod-act";
import { servedBy } from "../lab/room";
import { runsSite } from "../lab/seats";
import {
  activeLesson,
  hasOneCluster,
  type LabPod,
  type LabState,
  podOf,
  runnersOf,
  type SeatState,
  seatsOf,
} from "../lab/state";
import type { Metrics } from "../metrics";
import type { LabStore, TraceSummary } from "../store/lab-store";
import { type Attendance, createAttendance } from "./attendance";
import { type Congestion, createCongestion } from "./congestion";
import { type Connections, createConnections, createIdleCheck } from "./connections";
import { type CoordinatorHost, createCoordinatorHost } from "./coordinator-host";
import { whyRelayed } from "./direct-paths";
import { createEdge, type Edge } from "./edge";
import { createPodEvidence, type PodEvidence } from "./evidence";
import { createFaultControl, type FaultControl, faultsForTabs } from "./fault-control";
import type { Holdings } from "./holdings";
import { createHoldings } from "./holdings";
import { createOpIdGenerator } from "./op-ids";
import type { PodTrace } from "./pod-trace";
import { createReachability, type Reachability } from "./reachability";
import { createRelay, type FrameRelay } from "./relay";
import { createStonith } from "./stonith";
import type { Timeline } from "./timeline";
import { createTraffic, type TrafficSource } from "./traffic";
import { createWriteThrottle, type WriteThrottle } from "./write-throttle";

/** One running cluster: its coordinator, server-side links and trace. */
export type Pod = {
  readonly id: PodId;
  readonly connections: Connections;
  readonly attendance: Attendance;
  readonly reachability: Reachability;
  readonly congestion: Congestion;
  readonly coordinator: CoordinatorHost;
  readonly edge: Edge;
  readonly relay: FrameRelay;
  readonly admitsWrite: WriteThrottle;
  readonly trace: PodTrace;
  readonly timeline: Timeline;
  readonly traffic: TrafficSource;
  readonly loadStoredTrace: PodEvidence["loadStoredTrace"];
  readonly isComplete: PodEvidence["isComplete"];
  readonly nextOpId: ReturnType<typeof createOpIdGenerator>;
  /** Stores a seat's latest status report; `null` once its tab is gone. */
  readonly setReport: (site: SiteId, report: SeatReport | null) => void;
  readonly reports: ReadonlyMap<SiteId, SeatReport>;
  readonly holdings: Holdings;
  /** Makes a member of a site that the lab's log has added. */
  readonly addSite: (site: SiteId) => void;
  readonly faults: Pick<FaultControl, "inject" | "clear">;
  readonly snapshot: () => PodSnapshot;
  /** Whether every site is running and writes can succeed. */
  readonly isOperational: () => boolean;
  readonly isSplitBrain: () => boolean;
  /** How long writes have been unavailable; 0 while they are available. */
  readonly downForMs: () => number;
  /** Sites whose record is incomplete: they are unreachable, or are still uploading. */
  readonly missing: () => readonly SiteId[];
  readonly watermark: PodEvidence["watermark"];
  readonly hasOpenWrites: PodEvidence["hasOpenWrites"];
  readonly history: ClusterHistory;
  /** The running sites, including any declared dead while busy merging. */
  readonly runningSites: () => readonly SiteId[];
  /** Whether every running site has reported all writes up to this wall-clock time. */
  readonly hasCaughtUp: (wallMs: number) => boolean;
  /** Acknowledged writes that were lost, each with its cause. */
  readonly receipts: PodEvidence["receipts"];
  readonly lostWrites: () => number;
  readonly counts: PodEvidence["counts"];
  readonly trackers: PodEvidence["trackers"];
  /** The act's results so far. */
  readonly act: PodEvidence["act"];
  readonly experiments: PodEvidence["experiments"];
  readonly wroteApart: PodEvidence["wroteApart"];
  /** The sites that are running and whose heartbeats are on time. */
  readonly awake: () => readonly SiteId[];
  readonly close: () => Promise<void>;
};

export type PodOptions = {
  readonly log: LabLog;
  readonly id: PodId;
  readonly store: LabStore;
  readonly clock: ServerClock;
  readonly summary: TraceSummary;
  /** Called on a change that pages should show promptly. */
  readonly onChange: () => void;
  /** Called on a routine change in metrics, which can wait for the next broadcast. */
  readonly onMetricsChange: () => void;
  readonly onError: (error: unknown) => void;
  readonly metrics: Metrics;
  readonly isAwake: () => boolean;
  readonly isHere: (seat: SeatId) => boolean;
};

/** Starts a pod from its durable state: a new one, or as it was before the server restarted. */
export function createPod(options: PodOptions): Pod {
  const { log, id, clock, onChange, onError } = options;
  const state = () => podOf(log.state(), id);
  const cluster = () => (state().memory?.view ?? state()).cluster;
  const { openedAtMs, memory } = state();
  /** The pod's parts share this list, so they all see a site that is added. */
  const sites = [...state().sites];
  const connections = createConnections();
  const reports = new Map<SiteId, SeatReport>();
  const lab = log.state().code;
  const act = actIn(log.state(), state());
  const run = () => activeLesson(log.state())?.lessonState.run;
  const actEndMs = () => watchedUntilMs(run());
  const meter = act && createLiveMeter(act, liveScriptOf(act, run));
  const resultMs = actEndMs();
  const evidence: PodEvidence = createPodEvidence({
    ...options,
    lab,
    pod: id,
    openedAtMs,
    sites,
    founders: state().founders,
    currentTenure: () => assignedTenure(state()),
    onPrimary: (site) => edge.announce(site),
    onResume(lastMs) {
      // An act's result stands if the class had already reached it.
      const serverDownMs = trace.nowMs() - Math.max(lastMs, resultMs < Infinity ? resultMs : 0);
      const text = "The lab server has restarted.";
      trace.record("coordinator", { kind: "note", text, serverDownMs, isRestart: true });
    },
    onEvent: (event) => meter?.add(event),
    act: act && { endMs: actEndMs, isTaskKey: taskKeyTest(act) },
  });
  const { trace, timeline, history } = evidence;
  const edge: Edge = createEdge({
    sites,
    clock,
    trace,
    socketAt: (site) => connections.at(site)?.sockets.edge ?? null,
    ask: (site) => selfReportOf(coordinator.snapshot(), site),
    checkHealthNearby: (site) => selfReportNear(site),
    siteServing: (city) => (act && cluster().route === "local" ? servedBy(log.state(), city) : city),
    // Without a lesson, clients are routed only where their own site would turn every write away.
    isTaskLocal: () =>
      hasOneCluster(log.state()) ? cluster().writeAt !== "reject" : act?.task.by === "site",
  });
  const relay = createRelay({ faults: state().faults, timing: clock });
  const coordinator = startCoordinator(options, sites, { connections, trace, edge }, () => reachability);
  const ageMs = memory === null ? 0 : trace.nowMs();
  const firstNumber = Math.floor(ageMs) + 1;
  const isEmpty = createIdleCheck(connections, clock.now);
  const traffic = createTraffic({
    sites,
    timing: clock,
    draw: clock.random,
    firstNumber,
    run: edge.run,
    isIdle: () => isEmpty() || !options.isAwake(),
  });
  const carriers = [coordinator, edge, relay];
  const faults = createFaultControl({
    id,
    log,
    clock,
    trace,
    connections,
    carriers,
    onChange,
    onError,
    onPause: (site, isConfirmed) => reachability.recordPause(site, isConfirmed),
  });

  function setReport(site: SiteId, report: SeatReport | null): void {
    if (report === null) reports.delete(site);
    else {
      reports.set(site, report);
      holdings.add(site, report);
    }
    options.onMetricsChange();
  }

  /** Prefers the role in the site's own trace, since the coordinator may be partitioned from it. */
  function selfReportNear(site: SiteId): SelfReport | null {
    if (siteCondition(state().faults, site).paused) return null;
    const belief = coordinator.snapshot().sites.find((each) => each.site === site);
    const role = history.roles.get(site) ?? belief?.role;
    return belief === undefined || role === undefined
      ? null
      : { ...belief, role, writes: belief.position.lsn };
  }

  function runningSites(): readonly SiteId[] {
    return coordinator
      .snapshot()
      .sites.filter(
        ({ site, status }) =>
          status !== "asleep" &&
          connections.at(site)?.sockets.coordination &&
          !reachability.unreachable().includes(site),
      )
      .map(({ site }) => site);
  }

  const reachability: Reachability = createReachability({
    timing: clock,
    connections,
    trace,
    onChange,
    seats: () => runnersOf(log.state(), id),
    hasClients: () =>
      seatsOf(log.state(), id).some(
        (seat) => !seat.isBot && !runsSite(state(), seat) && options.isHere(seat.seatId),
      ),
    heartbeatMs: () => cluster().detector.heartbeatMs,
    isPaused: (site) => siteCondition(state().faults, site).paused,
    recorded: () => (evidence.isComplete() ? history : null),
    isAskedAway(site) {
      const now = run();
      return (act && now ? plannedAbsences(now) : (history.jointFaults.current()?.sites ?? [])).includes(
        site,
      );
    },
    isHidden: (site) => coordinator.snapshot().sites.some((each) => each.site === site && each.hidden),
  });
  const attendance = createAttendance({
    connections,
    coordinator,
    edge,
    onChange,
    timing: clock,
    faults: () => faultsForTabs(log.state(), id),
    relayedNow() {
      const pod = { members: sites, bots: botsOf(log.state(), id) };
      return (a, b) => whyRelayed(a, b, pod);
    },
    reachability,
    onGone: (site) => setReport(site, null),
    onRestart(site) {
      const stale = reports.get(site);
      if (stale) setReport(site, { ...stale, cannotWrite: `${cityById(site).city} is starting.` });
    },
  });

  const awake = () =>
    sites.filter((site) => connections.at(site)?.sockets.coordination && !reachability.isOverdue(site));
  const holdings = createHoldings({
    evidence,
    view: () => (state().memory ?? coordinator.snapshot()).view,
    heard: () => awake().filter((site) => !siteCondition(state().faults, site).paused),
    isReplacement: log.state().pods.some(({ isClosed }) => isClosed),
    clock,
    onChange: options.onMetricsChange,
  });
  const sources = () => ({
    id,
    cities: sites.map(cityById),
    // A sentence may hold words that the teacher has not approved.
    ...(act?.task.do !== "edit" && { holdingOf: holdings.of }),
    faults: state().faults,
    trafficPerSec: state().traffic.ratePerSec,
    coordinator: coordinator.snapshot(),
    clientCities: clientCitiesOf(log.state(), id),
    isAct: act !== undefined,
    isRouted: act?.task.by === "route",
    isHandsOn: act ? offlineForMs(act) !== null : history.jointFaults.current()?.how === "isolate",
    // Sites assigned to a seat, whether or not its tab is open.
    held: new Set(runnersOf(log.state(), id).map(({ site }) => site)),
    running: new Set(awake()),
    unreachable: reachability.unreachable(),
    overdue: sites.filter(reachability.isOverdue),
    silentSinceMs: reachability.silentSinceMs,
    returning: sites.filter(reachability.isReturning),
    unseen: reachability.unseen(),
    awaited: reachability.blackout.isOn() ? reachability.blackout.awaited() : undefined,
    reports,
    ...evidence.now(),
    // The class should watch the coordinator detect a crash. It knows at once only whom it has fenced.
    crashed: new Map([...history.knownCondition().crashed].filter(([, stop]) => stop === "fenced")),
    directLinks: history.directLinks,
  });
  const availability = createAvailabilityReporter((note) => trace.record("coordinator", note));
  const stopPolling = every(clock, pollEveryMs, () => availability.poll(sources()));
  faults.begin();
  edge.setView(coordinator.snapshot().view);
  traffic.setFrozen(log.state().frozen);
  traffic.set(state().traffic);

  return {
    id,
    connections,
    attendance,
    coordinator,
    edge,
    relay,
    congestion: createCongestion(clock),
    admitsWrite: createWriteThrottle(clock.now),
    trace,
    timeline,
    traffic,
    faults,
    nextOpId: createOpIdGenerator(ageMs),
    setReport,
    reports,
    holdings,
    addSite(site) {
      if (!sites.includes(site)) sites.push(site);
      coordinator.join(site);
    },
    loadStoredTrace: evidence.loadStoredTrace,
    isComplete: evidence.isComplete,
    counts: evidence.counts,
    trackers: evidence.trackers,
    receipts: evidence.receipts,
    lostWrites: () => evidence.read().figures.lostWrites,
    act: evidence.act,
    experiments: evidence.experiments,
    wroteApart: evidence.wroteApart,
    awake,
    isOperational: () => isPodOperational(sources()),
    isSplitBrain: () => actingPrimariesOf(sources()).length > 1,
    reachability,
    downForMs: availability.downForMs,
    missing: () => [...new Set([...reachability.unreachable(), ...evidence.watermark.uploading()])],
    watermark: evidence.watermark,
    hasOpenWrites: evidence.hasOpenWrites,
    history,
    runningSites,
    hasCaughtUp: (wallMs) => evidence.hasCaughtUp(runningSites(), wallMs - openedAtMs),
    snapshot() {
      const savedByRunner = byRunner(runnersOf(log.state(), id), evidence.counts().savedBySeat());
      const { since, read } = evidence;
      const snapshot = podSnapshotOf({ ...sources(), ...read(), savedByRunner, since, history });
      return {
        ...snapshot,
        ...(meter && { live: meter.read(snapshot.nowMs, coordinator.snapshot(), evidence) }),
        ...(act === undefined && holdings.findings()),
      };
    },
    async close() {
      stopPolling();
      for (const part of [reachability, faults, attendance, traffic, edge, relay, coordinator, holdings])
        part.close();
      await evidence.close();
    },
  };
}

function byRunner(runners: readonly SeatState[], bySeat: Readonly<Record<string, number>>) {
  return Object.fromEntries(runners.map((seat) => [seat.site, bySeat[seatNameOf(seat)] ?? 0]));
}

function botsOf(lab: LabState, id: PodId): ReadonlySet<SiteId> {
  return new Set(runnersOf(lab, id).flatMap(({ site, isBot }) => (isBot ? [site] : [])));
}

/** Maps each client-only city, including latecomers, to the site that serves it. */
function clientCitiesOf(lab: LabState, id: PodId): ReadonlyMap<SiteId, SiteId> {
  const { sites } = podOf(lab, id);
  const cities = new Set(seatsOf(lab, id).map(({ site }) => site));
  const outside = [...cities].filter((site) => !sites.includes(site));
  return new Map(
    outside.flatMap((site) => {
      const server = servedBy(lab, site);
      return server === null ? [] : [[site, server] as const];
    }),
  );
}

/** Wires the coordinator to the sockets, the lab's log and node fencing. */
function startCoordinator(
  { log, id, clock, onChange, onError }: PodOptions,
  sites: readonly SiteId[],
  { connections, trace, edge }: Pick<Pod, "connections" | "trace" | "edge">,
  reachability: () => Reachability,
): CoordinatorHost {
  const state = () => podOf(log.state(), id);
  const { cluster, memory } = state();
  const record = (body: TraceBody) => trace.record("coordinator", body);
  const coordinator: CoordinatorHost = createCoordinatorHost({
    isBlackedOut: () => reachability().blackout.isOn(),
    sites,
    cluster,
    memory,
    record,
    timing: clock,
    onError,
    remember: (next) => log.commit({ type: "remembered", pod: id, memory: next }),
    send: (site, message) => void connections.at(site)?.sockets.coordination?.emit("message", message),
    onView(view) {
      edge.setView(view);
      onChange();
    },
    fence: createStonith({
      connections,
      timing: clock,
      record,
      isUnseen: (site) => reachability().unseen().includes(site),
      faults: () => state().faults,
      cluster: () => coordinator.snapshot().view.cluster,
      syncSet: () => coordinator.snapshot().syncSet,
    }),
  });
  return coordinator;
}

/** The epoch and primary assigned by the coordinator. Null if it does not choose the primary. */
export function assignedTenure({ memory }: LabPod): Pick<View, "epoch" | "primary"> | null {
  if (memory === null) return { epoch: 0, primary: null };
  const { cluster } = memory.view;
  return cluster.mode === "active-passive" && !isDecidedBySites(cluster) ? memory.view : null;
}

/** A site's last self-report. Null once its heartbeat is overdue, since a paused tab would fail a health check. */
function selfReportOf({ sites, view }: CoordinatorSnapshot, site: SiteId): SelfReport | null {
  const belief = sites.find((each) => each.site === site);
  const { heartbeatMs } = view.cluster.detector;
  if (belief === undefined || (belief.silentMs ?? Number.POSITIVE_INFINITY) > 1.5 * heartbeatMs) return null;
  const { role, epoch, configured } = belief;
  return { role, epoch, configured };
}
