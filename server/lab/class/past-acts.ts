import type { ActMetrics } from "../../../lib/history/act/act-metrics";
import { noReceipts } from "../../../lib/history/act/receipts";
import { correctAnswerOf } from "../../../lib/lesson/answers";
import type { Act } from "../../../lib/lesson/schema";
import type { PodId, SiteId } from "../../../lib/protocol/ids";
import type { ActResult } from "../../../lib/protocol/lab/lesson";
import type { MissedAct } from "../../../lib/protocol/lab/seat";
import { seatNameOf } from "../../../lib/protocol/seat-name";
import { cityOf } from "../../catalogue";
import { createPodEvidence, type PodEvidence } from "../../pod/evidence";
import { assignedTenure, type PodOptions } from "../../pod/pod";
import type { PodTrace } from "../../pod/pod-trace";
import type { LabEvent } from "../events";
import { runsSite, type SeatState } from "../seats";
import type { LabPod } from "../state";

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

  async function correct(pod: LabPod, act: Act, site: SiteId, evidence: PodEvidence): Promise<void> {
    const { pods, class: classState } = log.state();
    const measured = classState?.lessonState.results[act.id];
    evidence.trace.record("coordinator", {
      kind: "note",
      text: `${cityOf(site).city} returned after the act had ended.`,
      stranded: { site, missing: [...new Set([...pod.missing, site])] },
    });
    const events: LabEvent[] = [
      {
        type: "pod-closed",
        pod: pod.id,
        savedBy: evidence.savedBy(),
        savedByStudents: evidence.savedByStudents(),
      },
    ];
    // Every round has a pod of its own. If the act was played again since, its result is not about this pod.
    if (measured !== undefined && pods[measured.round - 1]?.id === pod.id) {
      const result = correctResult(act, measured.result, site, evidence.act());
      events.push({
        type: "lesson",
        event: { type: "measured", act: act.id, round: measured.round, result },
      });
    }
    await Promise.all([log.commit(...events), evidence.trace.flush()]);
    options.onChange();
  }

  return {
    async traceOf(id, seat) {
      const pod = finished(id);
      return pod !== undefined && runsSite(pod, seat) ? (await evidenceOf(pod)).trace : null;
    },
    async settle(id, seat) {
      const pod = finished(id);
      const act = log.state().class?.lesson.acts.find((each) => each.id === pod?.act);
      if (pod === undefined || act === undefined) return null;
      const evidence = await evidenceOf(pod);
      if (runsSite(pod, seat)) await correct(pod, act, seat.site, evidence);
      const saved = evidence.savedBySeat()[seatNameOf(seat)] ?? 0;
      if (saved === 0) return null;
      const { count, losses } = evidence.receipts().bySeat.get(seatNameOf(seat)) ?? noReceipts;
      const merges = act.result === "merge" ? evidence.act().result.merges : null;
      return {
        pod: id,
        title: act.title,
        ...(!runsSite(pod, seat) && { wasClient: true }),
        does: act.task.do,
        saved,
        lost: count,
        latestLoss: losses.at(-1) ?? null,
        merges,
      };
    },
    async close() {
      await Promise.all([...reopened.keys()].map(release));
    },
  };
}

/** Updates the write counts after a late trace upload. Durations stay as measured, since the act has ended. */
function correctResult(
  act: Act,
  before: ActResult,
  returned: SiteId,
  { result, measures }: ActMetrics,
): ActResult {
  const { missing = [], unknownWrites: _, ...unchanged } = before;
  const { saved, lostWrites, unknownWrites, lostBy, cause, conflicts, merges } = result;
  const stillMissing = missing.filter((site) => site !== returned);
  const { predict } = act;
  const asksAboutLoss = predict?.truth.metric === "lostShare" || predict?.truth.metric === "lostBySide";
  return {
    ...unchanged,
    saved,
    lostWrites,
    lostBy,
    cause,
    conflicts,
    merges,
    ...(unknownWrites !== undefined && { unknownWrites }),
    ...(stillMissing.length > 0 && { missing: stillMissing }),
    ...(asksAboutLoss && before.isTooShort !== true && { truth: correctAnswerOf(predict, measures) }),
  };
}
