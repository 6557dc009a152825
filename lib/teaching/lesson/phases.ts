/** The transitions between the phases of a run. Each drops the fields of the phase that it leaves. */

import type { ActRun, Deviation, ExplainingRun, PlayingRun, PredictingRun, RunRecord } from "./state";

/** The run, if its script is running. */
export function ifPlaying(run: ActRun | null | undefined): PlayingRun | null {
  return run?.step === "break" || run?.step === "see" ? run : null;
}

export const isSealed = (run: ActRun) => run.step === "explain" && run.isSealed === true;

export function startPlaying(run: PredictingRun, atMs: number): PlayingRun {
  return {
    ...run,
    step: "break",
    sinceMs: atMs,
    lastMs: atMs,
    hasLeaderFailed: false,
    readiness: "unchecked",
    blockedBy: null,
    places: null,
    fastForwardedStep: null,
    savedBefore: {},
    manualStep: null,
    passedOver: [],
    reconnecting: [],
    voting: { is: "waiting" },
  };
}

/** Leaves `break` early: the pending step is due at once, and waits for no student. */
export function fastForward(run: PlayingRun, atMs: number): PlayingRun {
  return {
    ...withDeviation(run, "hurried"),
    step: "see",
    sinceMs: atMs,
    fastForwardedStep: run.done,
    manualStep: run.manualStep && { ...run.manualStep, isOverdue: true },
  };
}

/** Moves the run's timers past a pause. */
export function postpone(run: PlayingRun, byMs: number): PlayingRun {
  const { sinceMs, lastMs, voting } = run;
  return {
    ...run,
    sinceMs: sinceMs + byMs,
    lastMs: lastMs + byMs,
    voting: "untilMs" in voting ? { ...voting, untilMs: voting.untilMs + byMs } : voting,
  };
}

/** Ends the experiment at `atMs`, unless it has ended already. */
export function startExplaining(run: ActRun, atMs: number): ExplainingRun {
  if (run.step === "explain") return run;
  const { index, round, pod, startedAtMs, formation, isSwitched, sites, attendance, hasTraffic } = run;
  const { steps, done, deviations, isPlayed, result, tallies } = run;
  const setting = { index, round, pod, startedAtMs, formation, isSwitched, sites, attendance, hasTraffic };
  const outcome = { steps, done, deviations, isPlayed, result, tallies };
  return {
    ...setting,
    ...outcome,
    option: run.option,
    ...(run.slowSites && { slowSites: run.slowSites }),
    ...(run.refusal && { refusal: run.refusal }),
    step: "explain",
    sinceMs: atMs,
    watched: { fromMs: ifPlaying(run)?.lastMs ?? startedAtMs, toMs: atMs },
    isHealed: run.step === "predict",
    showsTakeaway: false,
  };
}

export function withDeviation<Run extends RunRecord>(run: Run, deviation: Deviation): Run {
  return run.deviations.includes(deviation) ? run : { ...run, deviations: [...run.deviations, deviation] };
}
