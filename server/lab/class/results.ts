import type { Period } from "../../../lib/history/act/load";
import { mergedOf } from "../../../lib/history/act/merged";
import { canonicalJson } from "../../../lib/kernel/json";
import { verdictOf } from "../../../lib/lesson/answers";
import type { Act } from "../../../lib/lesson/schema";
import type { ActRun, LessonEventOf } from "../../../lib/lesson/state";
import { taskOf } from "../../../lib/lesson/submissions";
import { chosenSystem } from "../../../lib/lesson/system-label";
import type { Cluster } from "../../../lib/protocol/cluster";
import type { ActResult } from "../../../lib/protocol/lab/lesson";
import type { ServerClock } from "../../clock";
import { inspectSites } from "../../pod/connections";
import type { Pod } from "../../pod/pod";
import { type ClassState, type LabLog, podOf } from "../state";

/** Measures the current act, and updates its result as trace events arrive. */
type Results = {
  /** Measures again while the result is displayed, at most once a second. */
  readonly refresh: () => void;
  /** Measures now, unless the result is final: the class is about to leave the act. */
  readonly measure: () => void;
};

type ResultsOptions = {
  readonly log: LabLog;
  readonly clock: ServerClock;
  readonly pods: () => readonly Pod[];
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
  const { log, clock, classState } = options;
  let measuredAt = Number.NEGATIVE_INFINITY;
  /** When a site that the result was missing last returned, on the wall clock. */
  let returnedAtMs = 0;
  /** The value that the sites report for the custom-merged key, and the round it belongs to. */
  let merged: {
    readonly round: number;
    readonly reported: ReturnType<typeof mergedOf>;
    readonly isFinal: boolean;
  } | null = null;

  let ended: (Period & { readonly round: number }) | null = null;

  /** When the class was at work. It is remembered, because pausing the lesson shifts the run's times. */
  function playedPeriodOf({ step, round, lastMs, sinceMs }: ActRun): Period {
    if (step !== "explain") return { fromMs: lastMs, toMs: clock.wall() };
    if (ended?.round !== round) ended = { round, fromMs: lastMs, toMs: sinceMs };
    return ended;
  }

  /** The act under way and its result so far; null if there is none, or if its result is final. */
  function unsettled() {
    const {
      lesson,
      lessonState: { run, results },
    } = classState();
    const [pod] = options.pods();
    const act = lesson.acts[run?.index ?? -1];
    if (run === null || act === undefined || pod === undefined) return null;
    const measured = results[act.id];
    const known = measured?.round === run.round ? measured.result : null;
    if (known?.missing?.some((site) => !pod.missing().includes(site))) returnedAtMs = clock.wall();
    const shownForMs = clock.wall() - Math.max(run.sinceMs, returnedAtMs);
    const isSettled = run.step === "explain" && shownForMs > settledMs + (known === null ? mergedByMs : 0);
    // A phone gets a receipt for every loss, however late, and the projector has to agree with it.
    const hasNewLosses = () => known !== null && known.lostWrites !== pod.lostWrites();
    return isSettled && !hasNewLosses() ? null : { act, run, pod, known };
  }

  function measure(): void {
    const current = unsettled();
    if (current === null) return;
    const { act, run, pod, known } = current;
    const result = {
      ...actResultOf(act, run, pod, podOf(log.state(), pod.id).cluster, playedPeriodOf(run)),
      ...(merged?.round === run.round && merged.reported !== null && { merged: merged.reported.value }),
    };
    if (JSON.stringify(known) !== JSON.stringify(result))
      options.onMeasured({ type: "measured", act: act.id, round: run.round, result });
  }

  function refresh(): void {
    if (classState().lessonState.run?.step !== "explain" || clock.now() - measuredAt < measureEveryMs) return;
    const current = unsettled();
    if (current === null) return;
    const { act, run, pod } = current;
    if (clock.now() - measuredAt < Math.min(current.known?.saved ?? 0, maxMeasureEveryMs)) return;

    const isMerging = act.heal && clock.wall() - run.sinceMs < mergedByMs && !pod.hasCaughtUp(run.sinceMs);
    if (isMerging && current.known === null) return;
    measuredAt = clock.now();
    if (act.runs === undefined) measure();
    // The custom merge's output is the result, so wait for the sites to report it.
    else
      void queryMergedValue(act, pod, run.round)
        .then(() => classState().lessonState.run?.round === run.round && measure())
        .catch(options.onError);
  }

  /** Queries the sites for the merged value. Once they all agree it is final, regardless of later writes. */
  async function queryMergedValue(act: Act, pod: Pod, round: number): Promise<void> {
    const isFinal = () => merged?.round === round && merged.isFinal;
    if (isFinal()) return;
    const found = await inspectSites(pod, podOf(log.state(), pod.id).sites);
    if (isFinal()) return;
    const reported = mergedOf(found, taskOf(act).key, pod.act().takenOut);
    merged = {
      round,
      reported,
      isFinal: reported?.isAgreed === true && found.length >= pod.runningSites().length,
    };
  }

  return { refresh, measure };
}

/**
 * The act's result so far, including the correct prediction. `initialCluster` is what the act began with; the teacher
 * may have switched systems since.
 */
function actResultOf(act: Act, run: ActRun, pod: Pod, initialCluster: Cluster, played: Period): ActResult {
  const { result, measures } = pod.act(played);
  const { cluster } = pod.coordinator.snapshot().view;
  const missing = [...pod.missing()];
  const isCustomSystem = canonicalJson(cluster) !== canonicalJson(initialCluster);
  return {
    ...result,
    ...(missing.length > 0 && { missing }),
    // An act's expectations apply only to its original system.
    ...verdictOf(isCustomSystem ? { ...act, expect: [] } : act, run, measures),
    ...(isCustomSystem && { system: chosenSystem(cluster) }),
  };
}
