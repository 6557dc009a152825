import { awayAtEnd } from "../../../lib/analysis/results/attribution";
import { causesOf, noReceipts } from "../../../lib/analysis/results/receipts";
import type { WatchedAct } from "../../../lib/analysis/watch/pod-watch";
import type { PodId, SiteId } from "../../../lib/protocol/ids";
import type { MissedAct } from "../../../lib/protocol/lab/seat";
import { authorOf, seatNameOf } from "../../../lib/protocol/seat-name";
import type { LessonEventOf } from "../../../lib/teaching/lesson/events";
import { isSealed } from "../../../lib/teaching/lesson/phases";
import { resultOf, watchedUntilMs } from "../../../lib/teaching/lesson/result";
import { planOfRun, runWithPod } from "../../../lib/teaching/lesson/runs";
import type { Act } from "../../../lib/teaching/lesson/schema";
import type { ActRun } from "../../../lib/teaching/lesson/state";
import { taskKeyTest } from "../../../lib/teaching/lesson/submissions";
import { cityById } from "../../catalogue";
import { createPodEvidence, type PodEvidence } from "../../pod/evidence";
import { assignedTenure, type PodOptions } from "../../pod/pod";
import type { PodTrace } from "../../pod/pod-trace";
import { actIn } from "../pod-act";
import { runsSite, type SeatState } from "../seats";
import type { LabPod } from "../state";
import { talliesOf } from "./results";

/** Reopens the trace of a finished act for a student who was disconnected when it ended. */
export type PastActs = {
  /** Null unless the act is over and this seat ran a site in it. */
  readonly traceOf: (pod: PodId | null, seat: SeatState) => Promise<PodTrace | null>;
  /**
   * Recomputes the act's result after the site's late trace upload. Returns the outcome of the student's writes, or
   * null if none was acknowledged.
   */
  readonly settle: (pod: PodId, seat: SeatState) => Promise<MissedAct | null>;
  /** The analysis of a closed pod's stored trace. */
  readonly evidenceOf: (pod: LabPod) => Promise<PodEvidence>;
  readonly close: () => Promise<void>;
};

type PastActsOptions = Pick<PodOptions, "log" | "store" | "clock" | "metrics" | "onChange" | "onError"> & {
  /** Resolves once the pod that was closed last has stored its whole trace. */
  readonly closing: () => Promise<unknown>;
  readonly onMeasured: (event: LessonEventOf<"measured">) => Promise<unknown>;
};

/** A reopened trace is dropped from memory after this long without use. */
const idleMs = 60_000;

export function createPastActs(options: PastActsOptions): PastActs {
  const { log, store, clock } = options;
  const reopened = new Map<PodId, { readonly evidence: Promise<PodEvidence>; readonly cancel: () => void }>();
  const finished = (id: PodId | null) => log.state().pods.find((pod) => pod.id === id && pod.isClosed);

  function findRun(id: PodId): ActRun | undefined {
    const lessonState = log.state().class?.lessonState;
    return lessonState && runWithPod(lessonState, id);
  }

  /** A run that the class left early ended when it was measured. */
  function plannedFaults(run: ActRun, { missing }: LabPod) {
    const untilMs = run.result?.untilMs;
    return planOfRun(run, untilMs === undefined ? clock.wall() : run.startedAtMs + untilMs, missing);
  }

  function evidenceOf(pod: LabPod): Promise<PodEvidence> {
    const known = reopened.get(pod.id);
    known?.cancel();
    const evidence = known?.evidence ?? read(pod);
    const cancel = clock.after(idleMs, () => void release(pod.id).catch(options.onError));
    reopened.set(pod.id, { evidence, cancel });
    return evidence;
  }

  async function read(pod: LabPod): Promise<PodEvidence> {
    const { id, sites, founders, openedAtMs } = pod;
    const lab = log.state().code;
    await options.closing();
    const summary = await store.traceSummary(lab, id).catch((error: unknown) => {
      reopened.get(id)?.cancel();
      reopened.delete(id);
      throw error;
    });
    const run = findRun(id);
    const act = actIn(log.state(), pod);
    const evidence = createPodEvidence({
      ...options,
      lab,
      pod: id,
      sites,
      founders,
      openedAtMs,
      summary,
      act: act && { endMs: () => run?.result?.untilMs ?? watchedUntilMs(run), isTaskKey: taskKeyTest(act) },
      currentTenure: () => assignedTenure(pod),
      onPrimary: () => {},
      onMetricsChange: () => {},
    });
    await evidence.loadStoredTrace();
    return evidence;
  }

  async function release(id: PodId): Promise<void> {
    const known = reopened.get(id);
    reopened.delete(id);
    known?.cancel();
    await (await known?.evidence)?.close();
  }

  /** Returns the act's metrics, now that the trace of the site that was away has arrived. */
  async function correct(
    pod: LabPod,
    act: Act,
    run: ActRun,
    site: SiteId,
    evidence: PodEvidence,
  ): Promise<WatchedAct> {
    const plan = plannedFaults(run, pod);
    evidence.trace.record("coordinator", {
      kind: "note",
      text: `${cityById(site).city} returned after the act had ended.`,
      stranded: { site, missing: [...new Set([...awayAtEnd(plan, evidence.history.absences()), site])] },
    });
    const metrics = evidence.act(plan);
    const { missing = [] } = run.result ?? {};
    // If the class left without waiting for the result, a site may have gone before anybody missed it.
    const hasNewWrites =
      (evidence.counts().savedByStudents()[site] ?? 0) > (run.tallies.savedByStudents[site] ?? 0);
    if (run.result !== null && !isSealed(run) && (missing.includes(site) || hasNewWrites)) {
      const result = resultOf(act, run, {
        metrics,
        cluster: pod.memory?.view.cluster ?? run.formation.cluster,
        missing: missing.filter((each) => each !== site),
        returned: [site],
      });
      await options.onMeasured({ type: "measured", round: run.round, result, tallies: talliesOf(evidence) });
    }
    await evidence.trace.flush();
    options.onChange();
    return metrics;
  }

  return {
    evidenceOf,
    async traceOf(id, seat) {
      const pod = finished(id);
      return pod !== undefined && runsSite(pod, seat) ? (await evidenceOf(pod)).trace : null;
    },
    async settle(id, seat) {
      const pod = finished(id);
      if (pod === undefined) return null;
      const evidence = await evidenceOf(pod);
      const run = findRun(id);
      const act = run && log.state().class?.lesson.acts[run.index];
      if (run == null || act === undefined) return null;
      const metrics = runsSite(pod, seat)
        ? await correct(pod, act, run, seat.site, evidence)
        : evidence.act(plannedFaults(run, pod));
      const name = seatNameOf(seat);
      const saved = evidence.counts().savedBySeat()[name] ?? 0;
      if (saved === 0) return null;
      const { bySeat } = evidence.receipts();
      const { count, losses } = bySeat.get(name) ?? noReceipts;
      const undelivered = metrics.undelivered.filter(({ op }) => authorOf(op) === name);
      const delivered = losses.filter((loss) => !undelivered.some(({ op }) => op === loss.op));
      return {
        pod: id,
        title: act.title,
        ...(!runsSite(pod, seat) && { wasClient: true }),
        does: act.task.do,
        saved,
        lost: count - undelivered.filter(({ isWrittenOff }) => isWrittenOff).length,
        ...(undelivered.length > 0 && { undelivered: undelivered.length }),
        causes: causesOf(delivered),
      };
    },
    async close() {
      await Promise.all([...reopened.keys()].map(release));
    },
  };
}
