/** Records the experiments of a lab without a lesson, and decides which result is on show. */

import { contextMs } from "../../lib/analysis/diagrams/timelines/free-play";
import {
  type Candidate,
  type FoundExperiment,
  isRecordOf,
} from "../../lib/analysis/watch/experiments/evidence";
import { essenceOf } from "../../lib/analysis/watch/experiments/experiments";
import { summaryOf } from "../../lib/analysis/watch/experiments/summary";
import { every } from "../../lib/cluster/net/timing";
import type { Cluster } from "../../lib/protocol/cluster";
import { cityOf } from "../../lib/protocol/format";
import type { PodId } from "../../lib/protocol/ids";
import type { Experiment, ExperimentFigures, ListedExperiment } from "../../lib/protocol/lab/experiment";
import type { ShownResult } from "../../lib/protocol/lab/projector";
import { notMeasured } from "../../lib/protocol/lab/result/parts";
import type { LabSnapshot, PodSnapshot } from "../../lib/protocol/lab/snapshot";
import { countDropped } from "../../lib/protocol/lab/text-merge";
import { chosenSystem } from "../../lib/teaching/lesson/system-label";
import type { ServerClock } from "../clock";
import type { Pod } from "../pod/pod";
import type { PastActs } from "./class/past-acts";
import type { LabLog } from "./log";
import type { SharedPages } from "./shared-pages";
import { hasGroups, podOf } from "./state";

export type Experiments = ReturnType<typeof createExperiments>;

type Options = {
  readonly log: LabLog;
  readonly clock: ServerClock;
  readonly pods: () => readonly Pod[];
  readonly pastActs: Pick<PastActs, "evidenceOf">;
  readonly pages: Pick<SharedPages, "hide" | "snapshot">;
  readonly onChange: () => void;
  readonly onError: (error: unknown) => void;
};

const pollEveryMs = 500;

/** A blackout enters the trace when it ends. Until then, an outage within it would be blamed on some site. */
const tracedUntilMs = ({ watermark, trace, reachability }: Pod) =>
  Math.min(watermark.untilMs(), trace.nowMs() - reachability.blackout.forMs());

/** The pictures are complete once the traces have caught up with the last change, and cover their context. */
const completeAtMs = (pod: Pod, { result }: ExperimentFigures) =>
  Math.max(pod.trace.nowMs(), result.untilMs + contextMs);

/** A split's failover that already has a result of its own is not told again when the split heals. */
function tellsFailoverOf({ kind, fromMs, result }: ExperimentFigures, known: Experiment): boolean {
  const { failover, untilMs } = known.result;
  // A failover is timed only if the primary itself failed.
  const isDueToSplit =
    known.kind === "failover" && failover?.tookMs === notMeasured && !known.result.recovery;
  return kind === "partition" && isDueToSplit && untilMs > fromMs && untilMs < result.untilMs;
}

function listed(experiment: Experiment): ListedExperiment {
  const { id, pod, system, kind, isInjected, prediction } = experiment;
  const headline = summaryOf(experiment, cityOf).headline.join(" ");
  return { id, pod, system, kind, isInjected, headline, ...(prediction && { prediction }) };
}

export function createExperiments({ log, clock, pods, pastActs, pages, onChange, onError }: Options) {
  /** By id, the watermark at which an experiment's pictures are to be drawn once more. */
  const redrawAtMs = new Map<number, number>();
  /** Each change in the number of the shared page's edits that last-write-wins has dropped. */
  const droppedEdits = new WeakMap<Pod, { readonly atMs: number; readonly total: number }[]>();
  let queue: { readonly pod: Pod; readonly key: string }[] = [];
  const all = () => log.state().experiments;
  /** Experiments are derived from traces, so a lab that has stored none reads its closed pods. */
  let unread = all().length === 0 ? log.state().pods.filter(({ isClosed, act }) => isClosed && !act) : [];
  let reading: Promise<void> | null = null;
  /** One cluster keeps its results when a new pod replaces it. */
  const groupName = (pod: PodId) => (hasGroups(log.state()) ? pod : "class");
  const shownResult = (pod: PodId) => log.state().shown[groupName(pod)];
  const toWallMs = (pod: PodId, ms: number) => podOf(log.state(), pod).openedAtMs + ms;

  const show = (pod: PodId, id: number | null, slide: ShownResult["slide"] = "result") =>
    log.commit({ type: "result-shown", group: groupName(pod), id, slide, atMs: clock.wall() });

  function store(experiment: Experiment, absorbs: number[] = []): void {
    log.commit({ type: "experiment", experiment, absorbs }).catch(onError);
    onChange();
  }

  /** Returns the new experiment's id. */
  function add(pod: PodId, cluster: Cluster, { figures, draw }: FoundExperiment): number {
    const id = (all().at(-1)?.id ?? 0) + 1;
    store({ ...figures, id, pod, system: chosenSystem(cluster).words, mechanisms: [...draw()] });
    return id;
  }

  async function readClosedPods(): Promise<void> {
    for (const pod of unread) {
      const evidence = await pastActs.evidenceOf(pod);
      // The lab has closed meanwhile.
      if (unread.length === 0) return;
      for (const found of evidence.experiments().flatMap((each) => each.derive() ?? []))
        add(pod.id, (pod.memory?.view ?? pod).cluster, found);
    }
  }

  /** Resolves once the experiments of the closed pods are stored. */
  function readEarlier(): Promise<void> {
    reading ??= readClosedPods()
      .catch(onError)
      .then(() => {
        unread = [];
      });
    return reading;
  }

  /** Resolves once the stored traces have been read, so that the first answer after a restart is complete. */
  async function catchUp(): Promise<void> {
    await readEarlier();
    for (const pod of pods()) {
      await pod.loadStoredTrace();
      const untilMs = tracedUntilMs(pod);
      if (pods().includes(pod))
        for (const candidate of dueCandidates(pod, untilMs)) record(pod, candidate, untilMs);
    }
  }

  function begin(pod: Pod, found: FoundExperiment): void {
    const { figures } = found;
    const id = add(pod.id, pod.coordinator.snapshot().view.cluster, found);
    redrawAtMs.set(id, completeAtMs(pod, figures));
    const { id: current = null, atMs = 0 } = shownResult(pod.id) ?? {};
    // The teacher may have gone on to the next fault before this result was known.
    const takesScreen =
      current === null
        ? toWallMs(pod.id, figures.result.untilMs) >= atMs
        : figures.isInjected || figures.kind !== "merge";
    if (!takesScreen) return;
    pages.hide();
    show(pod.id, id).catch(onError);
  }

  const isRedrawDue = ({ id }: Experiment, untilMs: number) => (redrawAtMs.get(id) ?? Infinity) <= untilMs;

  /** The trace is complete up to `untilMs`. `isLast`: the pod is closing, so its sites will settle no further. */
  function record(pod: Pod, candidate: Candidate, untilMs: number, isLast = false): void {
    const [known, ...others] = all().filter((each) => each.pod === pod.id && isRecordOf(candidate, each));
    const isRedraw = known !== undefined && isRedrawDue(known, untilMs);
    if (isRedraw) redrawAtMs.delete(known.id);
    const found = candidate.derive();
    if (found === null || (found.isSettling && !isLast)) return;
    const { figures, draw } = found;
    if (known === undefined) {
      const isNew = figures.result.untilMs > (log.state().forgottenMs[pod.id] ?? 0);
      if (isNew && !all().some((each) => each.pod === pod.id && tellsFailoverOf(figures, each)))
        begin(pod, found);
      return;
    }
    const absorbs = others.map(({ id }) => id);
    const hasChanged = absorbs.length > 0 || essenceOf(known) !== essenceOf(figures);
    if (hasChanged) redrawAtMs.set(known.id, completeAtMs(pod, figures));
    if (hasChanged || isRedraw) store({ ...known, ...figures, mechanisms: [...draw()] }, absorbs);
  }

  /** What has ended by `untilMs` and is new or touched, or can now be drawn for good. */
  function dueCandidates(pod: Pod, untilMs: number) {
    if (!pod.isComplete()) return [];
    const redraws = all().filter((each) => each.pod === pod.id && isRedrawDue(each, untilMs));
    return pod
      .experiments()
      .filter(
        (each) => each.toMs <= untilMs && (each.isDue || redraws.some((known) => isRecordOf(each, known))),
      );
  }

  /** Called as a pod closes, when no more of its trace will arrive. */
  function finish(pod: Pod): void {
    const untilMs = pod.trace.nowMs() + contextMs;
    for (const candidate of dueCandidates(pod, untilMs)) record(pod, candidate, untilMs, true);
  }

  /** The shared page is in no trace and merges by itself, so the last partition takes it as the tabs report it. */
  function keepSharedPage(pod: Pod): void {
    const page = pages.snapshot().pagePreviews?.find((each) => each.pod === pod.id)?.merge;
    const counts = droppedEdits.get(pod) ?? [];
    droppedEdits.set(pod, counts);
    const total = countDropped(page);
    if (counts.at(-1)?.total !== total) counts.push({ atMs: pod.trace.nowMs(), total });

    const own = all().filter((each) => each.pod === pod.id);
    const last = own.at(-1);
    if (!page || !last?.result.partition || (pod.history.lastFaultMs() ?? 0) > last.result.untilMs) return;
    // After a restart of the server, only the stored pages say what had been dropped before.
    const stored = own.findLast((each) => each.page)?.page;
    const before =
      counts.findLast(({ atMs }) => atMs <= last.fromMs)?.total ??
      countDropped(stored) - (last.page?.dropped ?? 0);
    const dropped = total - before;
    if (dropped > 0 && dropped !== last.page?.dropped) store({ ...last, page: { ...page, dropped } });
  }

  /** Derives one experiment in each turn, so that heartbeats are served in between. */
  function deriveNext(): void {
    const { pod, key } = queue.shift() ?? {};
    if (queue.length > 0) clock.after(0, deriveNext);
    if (pod === undefined || !pods().includes(pod)) return;
    // Events may have arrived since the poll, so the candidate is looked up again.
    const candidate = pod.experiments().find((each) => each.key === key);
    if (candidate) record(pod, candidate, tracedUntilMs(pod));
  }

  const stopPolling = every(clock, pollEveryMs, () => {
    // Earlier clusters come first, since experiments are numbered as they are stored.
    if (unread.length > 0) return void readEarlier();
    if (queue.length > 0) return;
    for (const pod of pods()) keepSharedPage(pod);
    queue = pods().flatMap((pod) => dueCandidates(pod, tracedUntilMs(pod)).map(({ key }) => ({ pod, key })));
    deriveNext();
  });

  function close(): void {
    stopPolling();
    queue = [];
    unread = [];
  }

  /** The room must see a new outage, or two primaries. A pause stops the writes too, but is no news. */
  function withResult(pod: PodSnapshot): PodSnapshot {
    const shown = shownResult(pod.id);
    const experiment = all().find(({ id }) => id === shown?.id);
    if (shown === undefined || experiment === undefined) return pod;
    const { situation, outage } = pod;
    const changes = pods()
      .find(({ id }) => id === pod.id)
      ?.history.changes();
    const { promotedMs = null, cause } = changes?.findLast((each) => each.promotedMs !== null) ?? {};
    const primarySinceMs = promotedMs ?? 0;
    // A repair can set off one more election, which is part of this result.
    const causedMs = experiment.pod === pod.id ? (cause?.atMs ?? Infinity) : Infinity;
    const isOwn =
      experiment.kind !== "failover" && causedMs >= experiment.fromMs && causedMs < experiment.result.untilMs;
    const isSince = (ms: number) => toWallMs(pod.id, ms) > shown.atMs;
    const isOvertaken =
      (isSince(primarySinceMs) && !isOwn) ||
      (situation.is === "outage" && !log.state().frozen && isSince(outage?.lastOkMs ?? Infinity)) ||
      (situation.is === "split-brain" && experiment.fromMs <= primarySinceMs);
    if (isOvertaken) return pod;
    const { id, kind, system } = experiment;
    const { headline, detail } = summaryOf(experiment, cityOf);
    const origin = experiment.pod === pod.id ? "" : `This was an earlier cluster (${system}). `;
    return { ...pod, result: { id, kind, slide: shown.slide, headline, detail: (origin + detail).trim() } };
  }

  /** A result with its pictures takes 3 KB, so pages get only those that they can draw. */
  function snapshot(marked: readonly Experiment[]): Pick<LabSnapshot, "experiments" | "experimentList"> {
    const current = pods().flatMap(({ id }) => [
      shownResult(id)?.id,
      marked.findLast(({ pod }) => groupName(pod) === groupName(id))?.id,
    ]);
    return {
      experiments: marked.filter(({ id }) => current.includes(id)),
      experimentList: marked.map(listed),
    };
  }

  /** Called as a pause ends, so that the outage which it caused is older than the result. */
  async function renew(): Promise<void> {
    for (const shown of Object.values(log.state().shown))
      if (shown.id !== null) await log.commit({ ...shown, atMs: clock.wall() });
  }

  return { all, catchUp, show, renew, finish, withResult, snapshot, close };
}
