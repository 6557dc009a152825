import { mergedOf } from "../../../lib/analysis/results/merged";
import { fullestSentenceOf, type StoredSentence } from "../../../lib/analysis/results/sentence";
import type { SiteId } from "../../../lib/protocol/ids";
import type { LessonEventOf, Tallies } from "../../../lib/teaching/lesson/events";
import { isSealed } from "../../../lib/teaching/lesson/phases";
import { resultOf, standingResultOf } from "../../../lib/teaching/lesson/result";
import { plannedAbsences, planOfRun } from "../../../lib/teaching/lesson/runs";
import type { Act } from "../../../lib/teaching/lesson/schema";
import type { ActRun } from "../../../lib/teaching/lesson/state";
import { taskOf } from "../../../lib/teaching/lesson/submissions";
import type { ServerClock } from "../../clock";
import { inspectSites } from "../../pod/connections";
import type { Pod } from "../../pod/pod";
import type { ClassState } from "../state";

/** Decides when to measure the current act: once after it has ended, and again when a missing site returns. */
type Results = {
  /** Measures if that is due and the pod has settled. */
  readonly refresh: () => void;
  /** Measures if that is due, without waiting: the class is about to leave the act. */
  readonly measure: () => void;
};

type ResultsOptions = {
  readonly clock: ServerClock;
  readonly currentPod: () => Pod | undefined;
  readonly classState: () => ClassState;
  readonly onMeasured: (event: LessonEventOf<"measured">) => void;
  readonly onError: (error: unknown) => void;
};

type Due = { readonly act: Act; readonly run: ActRun; readonly pod: Pod } & Record<
  "missing" | "returned",
  readonly SiteId[]
>;

/** A measurement that is waiting for its pod to settle. */
type Wait = {
  readonly round: number;
  readonly sinceMs: number;
  lookedAtMs: number;
  /** When the pod was last seen unsettled, on its own clock. */
  busyAtMs: number;
  /** The counts of writes at the last look. */
  counts: string;
  merged: ReturnType<typeof mergedOf>;
  sentence?: StoredSentence | undefined;
};

const lookEveryMs = 400;
/** A read is judged once every site has had this long to report the writes before it. */
const minWaitMs = 2_000;
/** How long to wait for sites that are still rejoining or merging and, in a large class, for counts that still move. */
const recoveredByMs = 12_000;
const maxWaitMs = 30_000;

export function createResults(options: ResultsOptions): Results {
  const { clock, classState } = options;
  let wait: Wait | null = null;

  function due(): Due | null {
    const { lesson, lessonState } = classState();
    const { run } = lessonState;
    const pod = options.currentPod();
    const act = run?.isPlayed ? lesson.acts[run.index] : undefined;
    if (run === null || act === undefined || pod === undefined || isSealed(run)) return null;
    // Load is measured at the sites that remain, so the result does not wait for one that the act itself took down.
    const excused = act.result === "load" ? plannedAbsences(run) : [];
    const away = [...new Set([...pod.missing(), ...overdueIn(pod)])].filter(
      (site) => !excused.includes(site),
    );
    const standing = standingResultOf(run);
    if (standing === null) return { act, run, pod, missing: away, returned: [] };
    // A phone that locks once the result is up has already reported, so it does not become missing.
    const { missing } = standing;
    const returned = missing.filter((site) => !away.includes(site) && pod.connections.at(site) !== undefined);
    if (returned.length === 0) return null;
    return { act, run, pod, missing: missing.filter((site) => !returned.includes(site)), returned };
  }

  function measure(): void {
    const now = due();
    if (now === null) return;
    const { act, run, pod, missing, returned } = now;
    const result = resultOf(act, run, {
      metrics: pod.act(planOfRun(run, clock.wall(), missing)),
      cluster: pod.coordinator.snapshot().view.cluster,
      missing,
      returned,
      merged: wait?.round === run.round ? wait.merged?.value : undefined,
      sentence: wait?.round === run.round ? wait.sentence : undefined,
    });
    wait = null;
    options.onMeasured({ type: "measured", round: run.round, result, tallies: talliesOf(pod) });
  }

  function refresh(): void {
    const now =
      classState().lessonState.run?.step === "explain" && !options.currentPod()?.reachability.blackout.isOn()
        ? due()
        : null;
    const nowMs = clock.now();
    if (now?.run.round !== wait?.round) wait = null;
    if (now === null) return;
    const { act, run, pod } = now;
    wait ??= {
      round: run.round,
      sinceMs: nowMs,
      lookedAtMs: nowMs,
      busyAtMs: 0,
      counts: "",
      merged: null,
    };
    if (nowMs - wait.lookedAtMs < lookEveryMs) return;
    const waitedMs = nowMs - wait.sinceMs;
    const counts = JSON.stringify([pod.lostWrites(), pod.counts().savedByStudents(), wait.sentence]);
    const needsMerged = act.runs !== undefined && wait.merged?.isAgreed !== true;
    if (counts !== wait.counts || (waitedMs < recoveredByMs && (needsMerged || isRecovering(now))))
      wait.busyAtMs = pod.trace.nowMs();
    wait.counts = counts;
    wait.lookedAtMs = nowMs;
    const isQuiet = pod.watermark.untilMs() > wait.busyAtMs;
    if (waitedMs >= maxWaitMs || (waitedMs >= minWaitMs && isQuiet)) measure();
    else if (needsMerged) void queryMergedValue(now, wait).catch(options.onError);
    else if (act.task.do === "edit") void querySentence(now, wait).catch(options.onError);
  }

  return { refresh, measure };
}

/** Sites that may have stalled, though it is too early to call them unreachable. */
const overdueIn = (pod: Pod) => pod.runningSites().filter(pod.reachability.isOverdue);

/** True while a reachable site may yet report writes, or discard some as it rejoins or merges. */
function isRecovering({ act, run, pod }: Due): boolean {
  const unreachable = pod.reachability.unreachable();
  const isReachable = (site: SiteId) => !unreachable.includes(site);
  if (overdueIn(pod).length > 0 || pod.missing().some(isReachable)) return true;
  if (!act.heal) return false;
  const { view, sites } = pod.coordinator.snapshot();
  const isRejoining = sites.some(
    ({ site, status, role, epoch }) =>
      isReachable(site) &&
      status !== "empty" &&
      status !== "diverged" &&
      (status !== "alive" || role === "rebuilding" || epoch < view.epoch),
  );
  return isRejoining || pod.hasOpenWrites(unreachable) || !pod.hasCaughtUp(run.sinceMs);
}

/** The output of the class's merge function is not in the trace, so the sites are asked for it. */
async function queryMergedValue({ act, run, pod }: Due, wait: Wait): Promise<void> {
  const found = await inspectSites(pod, run.formation.sites);
  const merged = mergedOf(found, taskOf(act).key, pod.act().takenOut);
  if (merged !== null && wait.merged?.isAgreed !== true)
    wait.merged = { ...merged, isAgreed: merged.isAgreed && found.length >= pod.runningSites().length };
}

/** Nor are the ids of a Yjs document. */
async function querySentence({ run, pod }: Due, wait: Wait): Promise<void> {
  const unreachable = pod.reachability.unreachable();
  const found = await inspectSites(
    pod,
    run.formation.sites.filter((site) => !unreachable.includes(site)),
  );
  wait.sentence = fullestSentenceOf([wait.sentence, ...found.map(({ sentence }) => sentence)]);
}

export function talliesOf({ counts }: Pick<Pod, "counts">): Tallies {
  return { savedBy: counts().savedBy(), savedByStudents: counts().savedByStudents() };
}
