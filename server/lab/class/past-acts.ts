import type { ActMetrics } from "../../../lib/history/act/act-metrics";
import { awayAtEnd } from "../../../lib/history/act/attribution";
import { noReceipts } from "../../../lib/history/act/receipts";
import { canonicalJson } from "../../../lib/kernel/json";
import { correctAnswerOf, expectedAnswers } from "../../../lib/lesson/answers";
import { mechanismFor } from "../../../lib/lesson/mechanism";
import { planOfRun, runWithPod } from "../../../lib/lesson/runs";
import type { Act } from "../../../lib/lesson/schema";
import type { ActRun } from "../../../lib/lesson/state";
import type { PodId, SiteId } from "../../../lib/protocol/ids";
import type { ActResult } from "../../../lib/protocol/lab/lesson";
import type { MissedAct } from "../../../lib/protocol/lab/seat";
import { authorOf, seatNameOf } from "../../../lib/protocol/seat-name";
import { cityOf } from "../../catalogue";
import { createPodEvidence, type PodEvidence } from "../../pod/evidence";
import { assignedTenure, type PodOptions } from "../../pod/pod";
import type { PodTrace } from "../../pod/pod-trace";
import { runsSite, type SeatState } from "../seats";
import type { LabPod } from "../state";
import { talliesOf, withCountsOf } from "./results";

/** Reopens the trace of a finished act for a student who was disconnected when it ended. */
export type PastActs = {
  /** Null unless the act is over and this seat ran a site in it. */
  readonly traceOf: (pod: PodId | null, seat: SeatState) => Promise<PodTrace | null>;
  /**
   * Recomputes the act's result after the site's late trace upload. Returns the outcome of the student's writes, or
   * null if none was acknowledged.
   */
  readonly settle: (pod: PodId, seat: SeatState) => Promise<MissedAct | null>;
  readonly close: () => Promise<void>;
};

type PastActsOptions = Pick<PodOptions, "log" | "store" | "clock" | "metrics" | "onChange" | "onError"> & {
  /** Resolves once the pod that was closed last has stored its whole trace. */
  readonly closing: () => Promise<unknown>;
};

/** A reopened trace is dropped from memory after this long without use. */
const idleMs = 60_000;

export function createPastActs(options: PastActsOptions): PastActs {
  const { log, store, clock } = options;
  const reopened = new Map<PodId, { readonly evidence: Promise<PodEvidence>; readonly cancel: () => void }>();
  const finished = (id: PodId | null) => log.state().pods.find((pod) => pod.id === id && pod.isClosed);

  function evidenceOf(pod: LabPod): Promise<PodEvidence> {
    const known = reopened.get(pod.id);
    known?.cancel();
    const evidence = known?.evidence ?? read(pod);
    const cancel = clock.after(idleMs, () => void release(pod.id).catch(options.onError));
    reopened.set(pod.id, { evidence, cancel });
    return evidence;
  }

  async function read(pod: LabPod): Promise<PodEvidence> {
    const { id, sites, openedAtMs } = pod;
    const lab = log.state().code;
    await options.closing();
    const summary = await store.traceSummary(lab, id).catch((error: unknown) => {
      reopened.get(id)?.cancel();
      reopened.delete(id);
      throw error;
    });
    const evidence = createPodEvidence({
      ...options,
      lab,
      pod: id,
      sites,
      openedAtMs,
      summary,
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
  ): Promise<ActMetrics> {
    const plan = planOfRun(run, clock.wall(), pod.missing);
    evidence.trace.record("coordinator", {
      kind: "note",
      text: `${cityOf(site).city} returned after the act had ended.`,
      stranded: { site, missing: [...new Set([...awayAtEnd(plan, evidence.absences()), site])] },
    });
    const metrics = evidence.act(plan);
    if (run.result !== null && (run.result.missing?.includes(site) || hasNewCounts(run, metrics, evidence))) {
      const result = correctResult(act, run.result, site, metrics);
      const event = {
        type: "measured",
        act: act.id,
        round: run.round,
        result,
        tallies: talliesOf(evidence),
      } as const;
      await log.commit({ type: "lesson", event });
    }
    await evidence.trace.flush();
    options.onChange();
    return metrics;
  }

  return {
    async traceOf(id, seat) {
      const pod = finished(id);
      return pod !== undefined && runsSite(pod, seat) ? (await evidenceOf(pod)).trace : null;
    },
    async settle(id, seat) {
      const pod = finished(id);
      if (pod === undefined) return null;
      const evidence = await evidenceOf(pod);
      const { class: classState } = log.state();
      const run = classState && runWithPod(classState.lessonState, id);
      const act = classState?.lesson.acts[run?.index ?? -1];
      if (run == null || act === undefined) return null;
      const metrics = runsSite(pod, seat)
        ? await correct(pod, act, run, seat.site, evidence)
        : evidence.act(planOfRun(run, clock.wall(), pod.missing));
      const name = seatNameOf(seat);
      const saved = evidence.savedBySeat()[name] ?? 0;
      if (saved === 0) return null;
      const { bySeat, causesOf } = evidence.receipts();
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
        latestLoss: delivered.at(-1) ?? null,
      };
    },
    async close() {
      await Promise.all([...reopened.keys()].map(release));
    },
  };
}

/**
 * Background traffic runs until the pod closes, when its last writes go unreported. Neither is a reason to change what
 * the class saw.
 */
function hasNewCounts({ result, tallies }: ActRun, metrics: ActMetrics, evidence: PodEvidence): boolean {
  return (
    result?.lostWrites !== metrics.result.lostWrites ||
    (result.unknownWrites ?? 0) > (metrics.result.unknownWrites ?? 0) ||
    canonicalJson(tallies.savedByStudents) !== canonicalJson(evidence.savedByStudents())
  );
}

/**
 * Updates the write counts after a late trace upload. Times and the merge stay as the class saw them. If the new counts
 * contradict the answer that was marked, it follows them only to an outcome that the act expects.
 */
function correctResult(act: Act, before: ActResult, returned: SiteId, metrics: ActMetrics): ActResult {
  const { missing = [], unknownWrites: unreported = 0, ...counted } = withCountsOf(metrics, before);
  // The writes that were in flight as the pod closed are not the late site's.
  const unknownWrites = Math.min(unreported, before.unknownWrites ?? 0);
  const stillMissing = missing.filter((site) => site !== returned);
  const isAboutLoss = act.predict?.truth.metric === "lostShare" && before.truth !== null;
  const truth = isAboutLoss && act.predict ? correctAnswerOf(act.predict, metrics.measures) : null;
  return {
    ...counted,
    // The late site's log may hold entries that the diagram lacked.
    ...(before.mechanism?.kind === "logs" && mechanismFor(act, metrics.mechanisms())),
    ...(unknownWrites > 0 && { unknownWrites }),
    ...(stillMissing.length > 0 && { missing: stillMissing }),
    ...(truth !== null && expectedAnswers(act).includes(truth) && { truth }),
  };
}
