import type { ActMetrics } from "../../../lib/history/act/act-metrics";
import { awayAtEnd } from "../../../lib/history/act/attribution";
import { mergedOf } from "../../../lib/history/act/merged";
import { canonicalJson } from "../../../lib/kernel/json";
import { mechanismFor } from "../../../lib/lesson/mechanism";
import { planOfRun } from "../../../lib/lesson/runs";
import type { Act } from "../../../lib/lesson/schema";
import type { ActRun, LessonEventOf, Tallies } from "../../../lib/lesson/state";
import { taskOf } from "../../../lib/lesson/submissions";
import { chosenSystem } from "../../../lib/lesson/system-label";
import { verdictOf } from "../../../lib/lesson/verdict";
import type { Cluster } from "../../../lib/protocol/cluster";
import type { SiteId } from "../../../lib/protocol/ids";
import type { ActResult } from "../../../lib/protocol/lab/lesson";
import type { ServerClock } from "../../clock";
import { inspectSites } from "../../pod/connections";
import type { Pod } from "../../pod/pod";
import type { ClassState } from "../state";

/** Measures the current act, and updates its result as trace events arrive. */
type Results = {
  /** Measures again while the result is displayed, at most once a second. */
  readonly refresh: () => void;
  /** Measures now, unless the result is final: the class is about to leave the act. */
  readonly measure: () => void;
  /** Adds the writes that students have made or lost since the result was measured. Its answer and times stay. */
  readonly recount: (run: ActRun, pod: Pod) => void;
};

type ResultsOptions = {
  readonly clock: ServerClock;
  readonly currentPod: () => Pod | undefined;
  readonly classState: () => ClassState;
  readonly onMeasured: (event: LessonEventOf<"measured">) => void;
  readonly onError: (error: unknown) => void;
};

const measureEveryMs = 1_000;
/** Measuring takes time in proportion to the writes, so a large act waits 1 ms per write, up to this long. */
const maxMeasureEveryMs = 4_000;
/** How long a result may still change after the repair or a site's return, while sites exchange what they missed. */
const settledMs = 10_000;
/** How long the first result waits for sites that are still merging. */
const mergedByMs = 12_000;

export function createResults(options: ResultsOptions): Results {
  const { clock, classState } = options;
  let measuredAt = Number.NEGATIVE_INFINITY;
  /** When the result first appeared, or a site that it was missing last returned, on the wall clock. */
  let unsettledAtMs = 0;
  /** The value that the sites report for the custom-merged key, and the round it belongs to. */
  let merged: {
    readonly round: number;
    readonly reported: ReturnType<typeof mergedOf>;
    readonly isFinal: boolean;
  } | null = null;

  /** The pod's count of lost writes at the last measurement. */
  let measuredLosses: number | undefined;

  /** The act under way, if it can have a result. */
  function current() {
    const { lesson, lessonState } = classState();
    const [{ run }, pod] = [lessonState, options.currentPod()];
    const act = lesson.acts[run?.index ?? -1];
    return run?.isPlayed && act !== undefined && pod !== undefined ? { act, run, pod } : null;
  }

  function isSettled({ result, step, sinceMs }: ActRun, pod: Pod): boolean {
    if (result === null || result.missing?.some((site) => !pod.missing().includes(site)))
      unsettledAtMs = clock.wall();
    return step === "explain" && clock.wall() - Math.max(sinceMs, unsettledAtMs) > settledMs;
  }

  /** A phone that locks once the result is up has already reported, so it does not make the result provisional. */
  function missingFrom(run: ActRun, pod: Pod): readonly SiteId[] {
    if (run.result === null) return pod.missing();
    const leftEarly = awayAtEnd(planOfRun(run, clock.wall(), pod.missing()), pod.absences());
    return pod.missing().filter((site) => leftEarly.includes(site) || run.result?.missing?.includes(site));
  }

  const metricsOf = (run: ActRun, pod: Pod) => pod.act(planOfRun(run, clock.wall(), missingFrom(run, pod)));

  function publish(run: ActRun, pod: Pod, result: ActResult): void {
    measuredLosses = pod.lostWrites();
    const act = classState().lesson.acts[run.index]?.id ?? "";
    const tallies = talliesOf(pod);
    if (JSON.stringify([run.result, run.tallies]) !== JSON.stringify([result, tallies]))
      options.onMeasured({ type: "measured", act, round: run.round, result, tallies });
  }

  // A phone gets a receipt for every loss, however late, and the projector has to agree with it.
  function recount(run: ActRun, pod: Pod): void {
    if (run.result === null || !pod.isComplete()) return;
    const hasNewWrites = canonicalJson(run.tallies.savedByStudents) !== canonicalJson(pod.savedByStudents());
    if (hasNewWrites || measuredLosses !== pod.lostWrites())
      publish(run, pod, withCountsOf(metricsOf(run, pod), run.result));
  }

  function measure(): void {
    const now = current();
    if (now === null || isSettled(now.run, now.pod)) return;
    const { act, run, pod } = now;
    const missing = [...missingFrom(run, pod)];
    publish(run, pod, {
      ...actResultOf(act, run, pod, metricsOf(run, pod)),
      ...(missing.length > 0 && { missing }),
      ...(merged?.round === run.round && merged.reported !== null && { merged: merged.reported.value }),
    });
  }

  function refresh(): void {
    if (classState().lessonState.run?.step !== "explain" || clock.now() - measuredAt < measureEveryMs) return;
    const now = current();
    if (now === null) return;
    const { act, run, pod } = now;
    if (clock.now() - measuredAt < Math.min(run.result?.saved ?? 0, maxMeasureEveryMs)) return;

    const isMerging = act.heal && clock.wall() - run.sinceMs < mergedByMs && !pod.hasCaughtUp(run.sinceMs);
    if (isMerging && run.result === null) return;
    measuredAt = clock.now();
    if (isSettled(run, pod)) recount(run, pod);
    else if (act.runs === undefined) measure();
    // The custom merge's output is the result, so wait for the sites to report it.
    else
      void queryMergedValue(act, pod, run)
        .then(() => classState().lessonState.run?.round === run.round && measure())
        .catch(options.onError);
  }

  /** Queries the sites for the merged value. Once they all agree it is final, regardless of later writes. */
  async function queryMergedValue(act: Act, pod: Pod, { round, formation }: ActRun): Promise<void> {
    const isFinal = () => merged?.round === round && merged.isFinal;
    if (isFinal()) return;
    const found = await inspectSites(pod, formation.sites);
    if (isFinal()) return;
    const reported = mergedOf(found, taskOf(act).key, pod.act().takenOut);
    merged = {
      round,
      reported,
      isFinal: reported?.isAgreed === true && found.length >= pod.runningSites().length,
    };
  }

  return { refresh, measure, recount };
}

export function talliesOf({ savedBy, savedByStudents }: Pick<Pod, "savedBy" | "savedByStudents">): Tallies {
  return { savedBy: savedBy(), savedByStudents: savedByStudents() };
}

/** The result `before`, with its counts of writes brought up to date. */
export function withCountsOf({ result }: ActMetrics, before: ActResult): ActResult {
  const { unknownWrites: _, undelivered: __, lostToSimultaneous: ___, ...unchanged } = before;
  const { saved, savedByStudents, lostWrites, unknownWrites, undelivered, lostBy, cause, conflicts } = result;
  return {
    ...unchanged,
    saved,
    savedByStudents,
    lostWrites,
    lostBy,
    cause,
    conflicts,
    ...(result.lostToSimultaneous && { lostToSimultaneous: result.lostToSimultaneous }),
    ...(unknownWrites && { unknownWrites }),
    ...(undelivered && { undelivered }),
  };
}

/** The system that the teacher chose in place of the act's, if any. */
export function switchedClusterOf({ isSwitched, formation }: ActRun, pod: Pod): Cluster | null {
  const { cluster } = pod.coordinator.snapshot().view;
  return isSwitched || canonicalJson(cluster) !== canonicalJson(formation.cluster) ? cluster : null;
}

/** The act's result so far, including the correct prediction. */
function actResultOf(act: Act, run: ActRun, pod: Pod, metrics: ActMetrics): ActResult {
  const switched = switchedClusterOf(run, pod);
  return {
    ...metrics.result,
    ...mechanismFor(act, metrics.mechanisms()),
    // An act's expectations apply only to its original system.
    ...verdictOf(switched ? { ...act, expect: [] } : act, run, {
      ...metrics,
      cluster: switched ?? run.formation.cluster,
    }),
    ...(switched && { system: chosenSystem(switched) }),
  };
}
