import { must } from "../../lib/kernel/assert";
import { once } from "../../lib/kernel/once";
import type { LabCode, PodId, SeatId, SiteId } from "../../lib/protocol/ids";
import type { Experiment } from "../../lib/protocol/lab/experiment";
import type { SideAnswer } from "../../lib/protocol/lab/room";
import type { LabSnapshot } from "../../lib/protocol/lab/snapshot";
import type { ActRun } from "../../lib/teaching/lesson/state";
import type { Bots } from "../bots/bots";
import { pausable, type ServerClock } from "../clock";
import { type ControlPlane, consolesRoom, screensRoom } from "../gateway/rooms";
import type { Metrics } from "../metrics";
import { closeSeat } from "../pod/connections";
import { createPod, type Pod } from "../pod/pod";
import type { LabStore, TraceSummary } from "../store/lab-store";
import { type Broadcast, createBroadcast, pruneHealthyLinks, type Snapshots } from "./broadcast";
import { type Conductor, createConductor } from "./class/conductor";
import { createFeedbackTracker } from "./class/feedback";
import { createLabBots, type LabBots } from "./class/lab-bots";
import { createPastActs, type PastActs } from "./class/past-acts";
import { reportTokenOf } from "./class/report";
import { classSnapshot } from "./class/snapshot";
import { createWhatIf, type WhatIf, whatIfSnapshot } from "./class/what-if";
import type { Experiments } from "./experiments";
import { createExperiments } from "./experiments";
import { createJointFaults, type JointFaults } from "./joint-faults";
import type { LabLog } from "./log";
import { markedExperiments } from "./marked-experiments";
import type { OneCluster } from "./one-cluster";
import { createOneCluster } from "./one-cluster";
import { createPredictions, type Predictions } from "./predictions";
import { redactSnapshot } from "./redact";
import { createRest, hasWork, type Rest } from "./rest";
import { keptForDays } from "./retention";
import { mayChooseSide, seatingOf, withRoomSides } from "./room";
import { createSeatRecovery, type SeatRecovery } from "./seat-recovery";
import { createSeating, type Seating } from "./seating";
import { seatById } from "./seats";
import { createSharedPages, type SharedPages } from "./shared-pages";
import { activeLesson, classPod, hasGroups, hasOneCluster, type LabState, podOf } from "./state";
import { createStoreWatch, type StoreWatch } from "./store-watch";
import { createStudentTextIndex, type StudentTextIndex } from "./student-text";
import { type Reader, redactorsOf } from "./text-visibility";

/** One running class, with its pods and seats. */
export type Lab = {
  readonly code: LabCode;
  readonly log: LabLog;
  readonly state: () => LabState;
  readonly pods: () => readonly Pod[];
  readonly pod: (id: PodId) => Pod | null;
  readonly seating: Seating;
  readonly recovery: SeatRecovery;
  /** Leads the class through its lesson; null in a lab without one. */
  readonly conductor: Conductor | null;
  /** Null in a lab without a lesson. */
  readonly whatIf: WhatIf | null;
  /** Null while the class follows a lesson, and with groups. */
  readonly oneCluster: OneCluster | null;
  /** Null while the class follows a lesson. */
  readonly experiments: Experiments | null;
  readonly predictions: Predictions;
  /** Resolves to true once the answer is stored, and to false if it is refused. */
  readonly chooseSide: (seatId: SeatId, side: SideAnswer) => Promise<boolean>;
  readonly checkStore: StoreWatch["check"];
  /** Logs an error. One from the store is also shown on the console. */
  readonly onError: LabOptions["onError"];
  readonly jointFaults: JointFaults;
  readonly labBots: LabBots;
  readonly rest: Rest;
  readonly pastActs: PastActs;
  readonly studentText: StudentTextIndex;
  readonly pages: SharedPages;
  /** The teacher's, unless another reader is given. */
  readonly snapshot: (reader?: Reader) => LabSnapshot;
  /** Every experiment, as the reader may see it. Undefined while the class follows a lesson. */
  readonly allExperiments: (reader?: Reader) => Experiment[] | undefined;
  /** Subscribes a page to snapshots. */
  readonly subscribe: Broadcast["subscribe"];
  /** Broadcasts a snapshot immediately. */
  readonly broadcastNow: () => void;
  /** Stops the lab. If `ended`, also notifies its pages that it has ended permanently. */
  readonly close: (ended: boolean) => Promise<void>;
};

export type LabOptions = {
  readonly log: LabLog;
  readonly store: LabStore;
  readonly clock: ServerClock;
  readonly control: ControlPlane;
  readonly onError: (error: unknown) => void;
  readonly metrics: Metrics;
  readonly bots: Bots;
  readonly version: string;
};

const emptyTraceSummary: TraceSummary = { events: 0, lastE: {} };

/** Starts a lab from its event log. */
export async function openLab(given: LabOptions): Promise<Lab> {
  const clock = pausable(given.clock);
  const isBusy = (idleMs: number): boolean =>
    allPods().some((pod) => hasWork(state(), pod, clock.wall(), idleMs));
  const rest = createRest(clock, isBusy, (phase): void => {
    clock.setPaused(phase === "resting");
    given.bots.send({ do: "rest", lab: code, phase });
  });
  const storeWatch = createStoreWatch({ store: given.store, timing: clock, onChange });
  function onError(error: unknown): void {
    storeWatch.report(error);
    given.onError(error);
  }
  const options = { ...given, clock, isAwake: rest.isAwake, onError };
  const { log, store, control } = options;
  const state = log.state;
  const { code } = state();
  const isClass = !hasGroups(state());
  const pods = new Map<PodId, Pod>();
  /** The traces stored before this server started. */
  const summaries = new Map<PodId, TraceSummary>();
  const allPods = () => [...pods.values()];
  const isAct = ({ id }: Pod) => podOf(state(), id).act !== null;
  function currentPod(): Pod | undefined {
    const stored = classPod(state());
    return stored === null ? undefined : pods.get(stored.id);
  }
  const broadcast = createBroadcast({
    lab: code,
    clock,
    control,
    pods: allPods,
    snapshots,
    onError,
  });
  function onChange(): void {
    broadcast.changed();
    labBots.changed();
  }
  function onMetricsChange(): void {
    broadcast.metricsChanged();
    labBots.changed();
  }
  const seating: Seating = createSeating({
    log,
    version: options.version,
    openPod,
    onChange,
    onClaim: (seat) => oneCluster.admit(seat),
    wallMs: clock.wall,
    checkStore: storeWatch.check,
    onError: options.onError,
    pod: (id) => pods.get(id) ?? null,

    feedbackFor: (seat) => ({
      ...feedback.of(seat),
      ...recovery.offerFor(seat),
      ...seatingOf(state(), seat),
    }),
  });
  const stopWaitingFor = (site: SiteId): void => conductor?.assist(site, "restart");
  const recovery = createSeatRecovery({ state, clock, seating, stopWaitingFor, onChange });

  const labBots = createLabBots({ ...options, seating, currentPod });
  const pages = createSharedPages(broadcast.metricsChanged);
  let closing: Promise<unknown> = Promise.resolve();
  const pastActs: PastActs = createPastActs({
    ...options,
    onChange,
    closing: () => closing,
    async onMeasured(event) {
      await conductor?.record(event);
      // A late trace can change which prediction was right.
      if (activeLesson(state())?.lessonState.isOver)
        for (const { seatId } of state().seats) seating.sendFeedback(seatId);
    },
  });
  const experiments = createExperiments({
    ...options,
    pods: () => allPods().filter((pod) => !isAct(pod)),
    pastActs,
    pages,
    onChange,
  });
  const activeExperiments = () => (activeLesson(state()) === null ? experiments : null);
  const predictions = createPredictions({ log, pods: allPods, isHere: seating.isHere, onChange });
  const jointFaults = createJointFaults({ ...options, seating, pods: allPods, onChange });
  const feedback = createFeedbackTracker({
    state,
    clock,
    pods: allPods,
    pastActs,
    isHere: seating.isHere,
    notify: seating.sendFeedback,
    onError,
  });

  function startPod(id: PodId): void {
    const summary = summaries.get(id) ?? emptyTraceSummary;
    pods.set(id, createPod({ ...options, id, summary, isHere: seating.isHere, onChange, onMetricsChange }));
  }

  function openPod(id: PodId, run: ActRun | null = null): Promise<void> {
    const sites = [...(run?.formation.sites ?? state().sites)];
    const act = run && {
      id: must(state().class?.lesson.acts[run.index], "a run's act").id,
      cluster: run.formation.cluster,
      customers: [...run.formation.customers],
      runners: Object.fromEntries(run.sites.map(({ site, runner = 1 }) => [site, runner])),
    };
    const durable = log.commit({
      type: "pod-opened",
      pod: id,
      sites,
      atMs: run?.startedAtMs ?? clock.wall(),
      act,
    });
    startPod(id);
    return durable;
  }

  async function closePod(pod: Pod): Promise<void> {
    if (!isAct(pod)) experiments.finish(pod);
    pods.delete(pod.id);
    pages.forget(pod);
    // A phone that has only just stalled also has a trace left to upload.
    const missing = new Set([...pod.missing(), ...pod.runningSites().filter(pod.reachability.isOverdue)]);
    const durable = log.commit({ type: "pod-closed", pod: pod.id, missing: [...missing] });
    // The tabs disconnect by themselves when they are told their new place. If the server closed a namespace while a
    // heartbeat for it is in flight, Socket.IO would take that for a protocol error and end the whole connection.
    closing = Promise.all([closing, pod.close().catch(onError)]);
    await Promise.all([durable, closing]);
  }

  function snapshots(): Snapshots {
    const { title, phase, locked, frozen, expiry, expiresAtMs, projector } = state();
    const expiresAt = new Date(expiresAtMs).toISOString();
    const storeProblem = storeWatch.problem();
    const marked = activeExperiments() && markedExperiments(state());
    const original = {
      code,
      title,
      phase,
      locked,
      frozen,
      expiresAt,
      ...(expiry === "after-use" && { keptForDays }),
      ...classSnapshot(state(), seating, currentPod(), recovery.pending()),
      ...whatIfSnapshot(state()),
      ...pages.snapshot(),
      ...(projector && { projector }),
      ...(storeProblem && { storeProblem }),
      ...predictions.snapshot(),
      ...(marked && {
        ...experiments.snapshot(marked),
        reportToken: reportTokenOf(state()),
      }),
      pods: allPods()
        .map((pod) => withRoomSides(state(), pruneHealthyLinks(pod.snapshot())))
        .map(jointFaults.withRequest)
        .map((pod) => (marked ? predictions.withQuestion(experiments.withResult(pod), marked) : pod)),
    };
    const readBy = (reader: Reader) => once(() => redactSnapshot(original, state(), reader));
    return { teacher: readBy("teacher"), room: readBy("room") };
  }

  const open = state().pods.flatMap(({ id, isClosed }) => (isClosed ? [] : id));
  // The run's pod may have a trace although the server died before its opening was stored.
  for (const id of new Set(open.concat(state().class?.lessonState.run?.pod ?? [])))
    summaries.set(id, await store.traceSummary(code, id));
  for (const id of open) startPod(id);
  if (pods.size === 0 && !isClass) await openPod("pod-1" as PodId);
  const hosting = { ...options, seating, currentPod, closePod, broadcastNow: broadcast.now };
  const oneCluster: OneCluster = createOneCluster({ ...hosting, startPod });
  if (pods.size === 0 && hasOneCluster(state())) await oneCluster.restart();
  const conductor: Conductor | null = state().class
    ? createConductor({
        ...hosting,
        openPod,
        currentPod: () => (activeLesson(state()) === null ? undefined : currentPod()),
        pods: () => allPods().filter(isAct),
        onChange,
      })
    : null;
  function onSwitch(): void {
    pages.hide();
    labBots.changed();
    broadcast.now();
  }

  return {
    code,
    log,
    state,
    seating,
    recovery,
    conductor,
    whatIf:
      conductor && createWhatIf({ ...hosting, conductor, oneCluster, experiments, predictions, onSwitch }),
    get oneCluster() {
      return hasOneCluster(state()) ? oneCluster : null;
    },
    get experiments() {
      return activeExperiments();
    },
    predictions,
    async chooseSide(seatId, side) {
      const seat = seatById(state(), seatId);
      const isNew = seat?.side !== side;
      if (seat === null || (isNew && !mayChooseSide(state()))) return false;
      // A repeated answer adds no event, but its original may not be stored yet.
      await (isNew ? log.commit({ type: "side-chosen", seatId, side }) : log.commit());
      seating.sendFeedback(seatId);
      onChange();
      return true;
    },
    checkStore: storeWatch.check,
    onError,
    jointFaults,
    labBots,
    rest,
    pastActs,
    pages,
    studentText: createStudentTextIndex(store, state),
    snapshot: (reader = "teacher") => snapshots()[reader](),
    allExperiments: (reader = "teacher") =>
      activeExperiments() ? redactorsOf(state())[reader].within(markedExperiments(state())) : undefined,
    pods: allPods,
    pod: (id) => pods.get(id) ?? null,
    subscribe: broadcast.subscribe,
    broadcastNow: broadcast.now,
    async close(ended) {
      conductor?.close();
      oneCluster.close();
      experiments.close();
      jointFaults.close();
      rest.close();
      storeWatch.close();
      labBots.close();
      feedback.close();
      recovery.close();
      broadcast.close();
      const operators = [consolesRoom(code), screensRoom(code)];
      if (ended) {
        control.to(operators).emit("revoked", "lab-ended");
        seating.end();
        for (const pod of allPods()) for (const seat of pod.connections.all()) closeSeat(seat, null);
        control.in(operators).disconnectSockets();
      }
      await Promise.all([pastActs, ...allPods()].map((part) => part.close()));
    },
  };
}
