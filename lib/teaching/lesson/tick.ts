import type { SiteId } from "../../protocol/ids";
import { followsAisle } from "./aisle";
import { blockerOf, writesGraceMs } from "./blockers";
import {
  deadlineOf,
  failsPrimary,
  pollManualStep,
  returnedEarly,
  shouldAskSuccessor,
  sitesToReconnect,
  sitesToReopen,
  startManualStep,
  trackOfflinePhones,
  trackPrimary,
} from "./by-hand";
import type { LessonEventOf, Progress } from "./events";
import { citiesIn } from "./formation";
import { rateLimitOf, trafficCommands } from "./load";
import { askOperator, isOperatorStep, pollOperator } from "./operator";
import { afterMsOf, seeMsOf } from "./pace";
import { startExplaining, withDeviation } from "./phases";
import { expandStep, resolvePlaceholders } from "./placeholders";
import { actOf, plannedAbsences } from "./runs";
import { type Act, type BreakVerb, type Gate, isByHand, type Lesson } from "./schema";
import type { ActRun, LessonCommand, LessonState, LessonTurn, PlayingRun, RunTurn } from "./state";
import { inTurnOrder } from "./turns";
import { isHeldForVoting, trackVoting } from "./voting";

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
  const act = actOf(lesson, state.run);
  if (state.run === null || act === undefined || state.stoppedAtMs !== null) return { state, commands: [] };
  const started = startTraffic(act, state.run, rateLimitOf(act, state));
  const played = playScript(act, started.run, atMs, progress);
  const { run, commands } = healAtEnd(act, played.run);
  return {
    state: run === state.run ? state : { ...state, run },
    commands: [...started.commands, ...played.commands, ...commands],
  };
}

/** Background traffic starts when the students do. Starting earlier would distort the act's metrics. */
function startTraffic(act: Act, run: ActRun, maxPerSec: number | undefined): RunTurn<ActRun> {
  if (run.hasTraffic || (run.step === "predict" && (act.predict !== null || act.choice !== undefined)))
    return { run, commands: [] };
  return {
    run: { ...run, hasTraffic: true },
    commands: trafficCommands(act, run.formation.cluster, maxPerSec),
  };
}

function healAtEnd(act: Act, run: ActRun): RunTurn<ActRun> {
  if (!act.heal || run.step !== "explain" || run.isHealed) return { run, commands: [] };
  return { run: { ...run, isHealed: true }, commands: [{ do: "heal" }] };
}

function playScript(act: Act, before: ActRun, atMs: number, progress: Progress): RunTurn<ActRun> {
  if (before.step === "explain") return { run: before, commands: [] };
  if (before.step === "predict") return { run: trackPrimary(act, before, progress), commands: [] };
  if (progress.phones?.isBlackedOut) return { run: trackBlocker(act, before, atMs, progress), commands: [] };
  const checked =
    returnedEarly(before, atMs, progress).length > 0 ? withDeviation(before, "off-script") : before;
  const tracked = trackOfflinePhones(act, trackPrimary(act, checked, progress), progress);
  const watched = trackBlocker(act, trackPodReadiness(tracked, atMs, progress), atMs, progress);
  if (watched.readiness !== "ready") return { run: watched, commands: [] };
  const { run: stepped, commands } = runDueSteps(act, watched, atMs, progress);
  const isBreakComplete = stepped.done === act.break.length;
  const hasBegun = isBreakComplete || stepped.steps.length > 0;
  const run = hasBegun === stepped.isPlayed ? stepped : { ...stepped, isPlayed: hasBegun };
  if (isBreakComplete && run.step === "break")
    return { run: { ...run, step: "see", sinceMs: atMs }, commands };
  if (isBreakComplete && !isHeldForVoting(run) && atMs >= resultDueAt(act, run, progress))
    return { run: startExplaining(run, atMs), commands };
  return { run, commands };
}

function resultDueAt(act: Act, { sinceMs, lastMs, blockedBy }: PlayingRun, { turnMs }: Progress): number {
  const graceMs = blockedBy === "needs-writes" ? writesGraceMs : 0;
  return Math.max(sinceMs, lastMs) + seeMsOf(act, turnMs) + graceMs;
}

/** Starts the act's timers once the pod accepts writes, so that start-up time does not count. */
function trackPodReadiness(run: PlayingRun, atMs: number, { isReady }: Progress): PlayingRun {
  if (run.readiness === "ready") return run;
  if (isReady || run.hasLeaderFailed || atMs - run.lastMs >= readyTimeoutMs)
    return { ...run, readiness: "ready", lastMs: run.readiness === "starting" ? atMs : run.lastMs };
  return run.readiness === "starting" ? run : { ...run, readiness: "starting" };
}

/** The wait for the first fault starts again after a blocker, so that the cluster has recovered by then. */
function trackBlocker(act: Act, run: PlayingRun, atMs: number, progress: Progress): PlayingRun {
  const blockedBy = blockerOf(act, run, atMs, progress);
  if (blockedBy === run.blockedBy) return run;
  return { ...run, blockedBy, ...(run.steps.length === 0 && { lastMs: atMs }) };
}

/** Runs every step that is due, stopping at one that waits for students. */
function runDueSteps(act: Act, start: PlayingRun, atMs: number, progress: Progress): RunTurn {
  let run = trackVoting(act, start, atMs, progress);
  const commands: LessonCommand[] = [];
  function take(turn: RunTurn): void {
    run = turn.run;
    commands.push(...turn.commands);
  }
  for (const faultStep of act.break.slice(start.done)) {
    if (isHeldForVoting(run)) break;
    if (shouldAskSuccessor(faultStep, run, progress)) {
      const withdrawn = { manualStep: null, steps: [], places: null, leader: null, fastForwardedStep: null };
      const deviations = run.deviations.filter((each) => each !== "hurried");
      const passedOver = [...run.passedOver, ...(run.manualStep?.sites ?? [])];
      return { run: { ...run, ...withdrawn, deviations, passedOver, lastMs: atMs }, commands };
    }
    if (run.manualStep === null) {
      if (
        run.done !== run.fastForwardedStep &&
        !isDoneEarly(faultStep, run) &&
        !isDue(faultStep, run, atMs, progress)
      )
        break;
      take(beginStep(act, faultStep, run, atMs, progress));
    }
    take(
      isOperatorStep(faultStep)
        ? pollOperator(act, faultStep, run, atMs, progress)
        : pollManualStep(faultStep, run, atMs, progress),
    );
    if (run.manualStep !== null) break;
    const steps = run.steps.map((step) => ({ ...step, toMs: step.toMs ?? atMs }));
    run = { ...run, steps, done: run.done + 1, lastMs: atMs, savedBefore: progress.savedBy, blockedBy: null };
    run = trackVoting(act, run, atMs, progress);
  }
  return { run, commands };
}

/** A student cannot lose a disk by closing a tab, so that step is still performed. */
function isDoneEarly(faultStep: BreakVerb, { hasLeaderFailed }: PlayingRun): boolean {
  return (
    hasLeaderFailed && failsPrimary(faultStep) && !(faultStep.do === "crash" && faultStep.disk === "lost")
  );
}

function beginStep(
  act: Act,
  faultStep: BreakVerb,
  before: PlayingRun,
  atMs: number,
  progress: Progress,
): RunTurn {
  const asksRandom = act.break.some((step) => step.byHand && "site" in step && step.site === "$random");
  const places =
    before.places ??
    resolvePlaceholders(before.sites, {
      leader: before.leader ?? progress.leader,
      leaderIn: act.leader,
      cluster: before.formation.cluster,
      crashedSide: progress.crashedSide,
      chance: `${act.id} ${before.round}`,
      awake: progress.phones?.awake,
      aisle:
        progress.roomSides && followsAisle(act, before.formation.cluster)
          ? { sides: progress.roomSides, isPartitioned: act.break.some((step) => step.do === "partition") }
          : undefined,
      preferred:
        asksRandom && progress.timesAsked ? inTurnOrder(before, progress).map(({ site }) => site) : undefined,
    });
  const verbs = expandStep(faultStep, places);
  let sites: readonly SiteId[] = verbs.flatMap((verb) =>
    before.formation.sites.filter((site) => "site" in verb && verb.site === site),
  );
  if (faultStep.do === "heal") sites = sitesToReconnect(before, progress);
  if (faultStep.do === "restart" && faultStep.byHand && progress.phones !== undefined)
    sites = sitesToReopen(act, before, places, progress);
  const isEarly = isDoneEarly(faultStep, before);
  const fromMs = isEarly ? (before.steps.at(-1)?.toMs ?? before.startedAtMs) : atMs;
  const isTargetAway = sites.some(
    (site) => progress.failed?.unreachable.includes(site) && !plannedAbsences(before).includes(site),
  );
  const hasMissed = (faultStep.do === "crash" || failsPrimary(faultStep)) && isTargetAway && !isEarly;
  const run = {
    ...(hasMissed ? withDeviation(before, "missed-target") : before),
    places,
    lastMs: atMs,
    steps: [...before.steps, { do: faultStep.do, sites, offline: [], fromMs, toMs: null }],
    hasLeaderFailed: before.hasLeaderFailed && !failsPrimary(faultStep),
  };
  if (isEarly) return { run, commands: sites.map((site) => ({ do: "note", verb: "crash", site })) };
  if (isOperatorStep(faultStep)) return { run: askOperator(act, faultStep, run, progress), commands: [] };
  if (isByHand(faultStep)) return startManualStep(faultStep, run, sites, progress);
  return { run, commands: verbs.map((verb) => ({ do: "perform", verb })) };
}

function isDue(faultStep: BreakVerb, run: PlayingRun, atMs: number, progress: Progress): boolean {
  const { when, byHand } = faultStep;
  const afterMs = afterMsOf(faultStep, progress.turnMs);
  const waitedMs = atMs - run.lastMs;
  if (waitedMs < afterMs) return false;
  // Offline phones can show their writes only by reconnecting, so a heal by hand is asked for regardless.
  if (run.blockedBy === "needs-writes") return byHand !== undefined || waitedMs >= afterMs + writesGraceMs;
  if (run.blockedBy !== null) return false;
  if (when === undefined || waitedMs >= when.byMs) return true;
  const { archiveAgeMs: ageMs = afterMs } = progress;
  if (when.afterArchive && (ageMs === null || ageMs < afterMs || ageMs > waitedMs)) return false;
  const { saved, fromCities } = writesSinceLastStep(run, progress);
  return saved >= when.saved && fromCities >= when.fromCities;
}

/** When the act will advance to its next fault or its result. Null if that depends on more than time. */
export function nextTransitionAt(act: Act, run: PlayingRun, progress: Progress): number | null {
  if (run.readiness !== "ready" || run.blockedBy === "blackout") return null;
  if (isHeldForVoting(run)) return null;
  const faultStep = act.break[run.done];
  if (faultStep === undefined) return resultDueAt(act, run, progress);
  if (run.manualStep !== null) return deadlineOf(faultStep, run);
  const { when } = faultStep;
  const afterMs = afterMsOf(faultStep, progress.turnMs);
  const waitMs = when !== undefined && isGateUnreachable(when, run) ? Math.max(afterMs, when.byMs) : afterMs;
  const atMs = run.lastMs + waitMs;
  return isDue(faultStep, run, atMs, progress) ? atMs : null;
}

/** True if the gate needs more cities than the class has, so that only its timeout can open it. */
export function isGateUnreachable({ fromCities }: Gate, { formation }: PlayingRun): boolean {
  return fromCities > citiesIn(formation);
}

/** The writes acknowledged since the last step, and the number of cities that made them. */
export function writesSinceLastStep(
  { savedBefore }: Pick<PlayingRun, "savedBefore">,
  { savedBy }: Progress,
): { readonly saved: number; readonly fromCities: number } {
  const deltas = Object.entries(savedBy).map(([site, saved]) => saved - (savedBefore[site] ?? 0));
  return {
    saved: deltas.reduce((sum, each) => sum + each, 0),
    fromCities: deltas.filter((each) => each > 0).length,
  };
}
