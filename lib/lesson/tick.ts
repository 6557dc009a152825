import {
  deadlineOf,
  failsPrimary,
  pollManualStep,
  type RunTurn,
  startManualStep,
  trackPrimary,
} from "./by-hand";
import { citiesIn } from "./formation";
import { expandStep, resolvePlaceholders } from "./placeholders";
import { type Act, type BreakVerb, type Gate, isByHand, type Lesson } from "./schema";
import type { ActRun, LessonCommand, LessonEventOf, LessonState, LessonTurn, Progress } from "./state";

/** How long the break step waits for the pod to become ready before it proceeds anyway. */
const readyTimeoutMs = 20_000;

/**
 * Advances the lesson in time: injects the faults that are due, moves to `see` after the last, and after `seeMs`
 * heals the cluster and shows the result.
 */
export function applyTick(
  lesson: Lesson,
  state: LessonState,
  { atMs, progress }: LessonEventOf<"tick">,
): LessonTurn {
  const { run: before, stoppedAtMs } = state;
  const act = lesson.acts[before?.index ?? -1];
  const idle = { state, commands: [] };
  if (before === null || act === undefined || stoppedAtMs !== null) return idle;
  if (before.step === "explain") return idle;
  const tracked = trackPrimary(act, before, progress);
  const run = before.step === "predict" ? tracked : trackPodReadiness(tracked, atMs, progress);
  if (run.pod !== "ready") return run === before ? idle : { state: { ...state, run }, commands: [] };
  const afterSteps = runDueSteps(act, run, atMs, progress);
  const isBreakComplete = afterSteps.run.done === act.break.length;
  const isPlayed =
    state.played[act.id] === run.round ||
    (!isBreakComplete && afterSteps.run.done === 0 && afterSteps.run.manualStep === null);
  const played = isPlayed ? state.played : { ...state.played, [act.id]: run.round };
  const to = (step: ActRun["step"]): LessonState => ({
    ...state,
    played,
    run: { ...afterSteps.run, step, sinceMs: atMs, autoAdvancedAtMs: atMs },
  });
  if (isBreakComplete && run.step === "break") return { state: to("see"), commands: afterSteps.commands };
  if (
    isBreakComplete &&
    run.step === "see" &&
    atMs - Math.max(run.sinceMs, afterSteps.run.lastMs) >= act.seeMs
  ) {
    return {
      state: to("explain"),
      commands: act.heal ? [...afterSteps.commands, { do: "heal" }] : afterSteps.commands,
    };
  }
  return afterSteps.run === before && isPlayed
    ? idle
    : { state: { ...state, played, run: afterSteps.run }, commands: afterSteps.commands };
}

/** Starts the act's timers once the pod accepts writes, so that start-up time does not count. */
function trackPodReadiness(run: ActRun, atMs: number, { isReady }: Progress): ActRun {
  if (run.pod === "ready") return run;
  if (isReady || run.hasLeaderFailed || atMs - run.lastMs >= readyTimeoutMs)
    return { ...run, pod: "ready", lastMs: run.pod === "starting" ? atMs : run.lastMs };
  return run.pod === "starting" ? run : { ...run, pod: "starting" };
}

/** Runs every step that is due, stopping at one that waits for students. */
function runDueSteps(act: Act, start: ActRun, atMs: number, progress: Progress): RunTurn {
  let run = start;
  const commands: LessonCommand[] = [];
  function take(turn: RunTurn): void {
    run = turn.run;
    commands.push(...turn.commands);
  }
  for (const faultStep of act.break.slice(start.done)) {
    if (run.manualStep === null) {
      if (
        run.done !== run.fastForwardedStep &&
        !isDoneEarly(faultStep, run) &&
        !isDue(faultStep, run, atMs, progress)
      )
        break;
      take(beginStep(act, faultStep, { ...run, lastMs: atMs }, progress));
    }
    take(pollManualStep(faultStep, run, atMs, progress));
    if (run.manualStep !== null) break;
    run = { ...run, done: run.done + 1, lastMs: atMs, savedBefore: progress.savedBy };
  }
  return { run, commands };
}

/** A student cannot lose a disk by closing a tab, so that step is still performed. */
function isDoneEarly(faultStep: BreakVerb, { hasLeaderFailed }: ActRun): boolean {
  return (
    hasLeaderFailed && failsPrimary(faultStep) && !(faultStep.do === "crash" && faultStep.disk === "lost")
  );
}

function beginStep(act: Act, faultStep: BreakVerb, before: ActRun, progress: Progress): RunTurn {
  const places =
    before.places ??
    resolvePlaceholders(before.sites, {
      leader: before.leader ?? progress.leader,
      leaderIn: act.leader,
      cluster: before.formation.cluster,
      chance: `${act.id} ${before.round}`,
    });
  const run = { ...before, places, hasLeaderFailed: before.hasLeaderFailed && !failsPrimary(faultStep) };
  if (isDoneEarly(faultStep, before)) {
    const verb = faultStep.do === "isolate" ? "isolate" : "crash";
    return {
      run: { ...run, scriptedAbsences: [...run.scriptedAbsences, ...places.$leader] },
      commands: places.$leader.map((site) => ({ do: "note", verb, site })),
    };
  }
  if (isByHand(faultStep)) return startManualStep(faultStep, run, places, progress);
  return { run, commands: expandStep(faultStep, places).map((verb) => ({ do: "perform", verb })) };
}

function isDue({ afterMs, when }: BreakVerb, run: ActRun, atMs: number, progress: Progress): boolean {
  const waitedMs = atMs - run.lastMs;
  if (waitedMs < afterMs) return false;
  if (when === undefined || waitedMs >= when.byMs) return true;
  const { saved, fromCities } = writesSinceLastStep(run, progress);
  return saved >= when.saved && fromCities >= when.fromCities;
}

/** When the act will advance to its next fault or its result. Null if that depends on more than time. */
export function nextTransitionAt(act: Act, run: ActRun, progress: Progress): number | null {
  if (run.step === "predict" || run.step === "explain" || run.pod !== "ready") return null;
  const faultStep = act.break[run.done];
  if (faultStep === undefined) return Math.max(run.sinceMs, run.lastMs) + act.seeMs;
  if (run.manualStep !== null) return deadlineOf(faultStep, run);
  const { afterMs, when } = faultStep;
  const waitMs = when !== undefined && isGateUnreachable(when, run) ? Math.max(afterMs, when.byMs) : afterMs;
  const atMs = run.lastMs + waitMs;
  return isDue(faultStep, run, atMs, progress) ? atMs : null;
}

/** True if the gate needs more cities than the class has, so that only its timeout can open it. */
export function isGateUnreachable({ fromCities }: Gate, { formation }: ActRun): boolean {
  return fromCities > citiesIn(formation);
}

/** The writes acknowledged since the last step, and the number of cities that made them. */
export function writesSinceLastStep(
  { savedBefore }: Pick<ActRun, "savedBefore">,
  { savedBy }: Progress,
): { readonly saved: number; readonly fromCities: number } {
  const deltas = Object.entries(savedBy).map(([site, saved]) => saved - (savedBefore[site] ?? 0));
  return {
    saved: deltas.reduce((sum, each) => sum + each, 0),
    fromCities: deltas.filter((each) => each > 0).length,
  };
}
