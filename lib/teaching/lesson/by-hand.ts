/** Steps that students carry out by hand: prompts them, detects completion, and injects the step at the deadline. */

import type { SiteId } from "../../protocol/ids";
import { type HandStep, pendingIn } from "../../protocol/lab/hand-step";
import type { LessonEventOf, Progress } from "./events";
import { afterMsOf, seeMsOf } from "./pace";
import { ifPlaying, withDeviation } from "./phases";
import { type ResolvedPlaceholders, sitesAt } from "./placeholders";
import { plannedAbsences } from "./runs";
import type { Act, BreakVerb, Lesson } from "./schema";
import type { LessonCommand, LessonState, LessonTurn, PlayingRun, PredictingRun, RunTurn } from "./state";
import { offlineVotersOf } from "./voting";

const noFailures = { unreachable: [], crashed: [], isolated: [] };

function isDown(site: SiteId, { failed = noFailures }: Progress): boolean {
  return failed.unreachable.includes(site) || failed.crashed.includes(site);
}

function isOffline(site: SiteId, { failed = noFailures }: Progress): boolean {
  return failed.unreachable.includes(site) || failed.isolated.includes(site);
}

/** The server cannot tell a closed tab from an offline phone, so either counts for both. */
const hasHappened: Partial<Record<HandStep["do"], typeof isDown>> = {
  crash: isDown,
  restart: (site, progress) => !isDown(site, progress),
  isolate: (site, progress) => isDown(site, progress) || isOffline(site, progress),
  heal: (site, progress) => !isOffline(site, progress),
};

export function failsPrimary(step: BreakVerb): boolean {
  return (step.do === "crash" || step.do === "isolate" || step.do === "pause") && step.site === "$leader";
}

/**
 * Keeps `$leader` on a primary whose student closes the tab just before being asked to, so that the script does not
 * go on to fail its successor too. After a nap or a stall, `$leader` moves to the successor.
 */
export function trackPrimary<Run extends PredictingRun | PlayingRun>(
  act: Act,
  run: Run,
  progress: Progress,
): Run {
  const playing = ifPlaying(run);
  if (progress.failed === undefined || playing?.hasLeaderFailed || playing?.manualStep) return run;
  const index = act.break.findIndex(failsPrimary);
  if (index < run.done) return run;
  const { phones } = progress;
  const isAboutToBeAsked =
    index === run.done && act.break[index]?.do === "crash" && act.break[index].byHand !== undefined;
  const isAsPlanned = (site: SiteId) =>
    phones === undefined || (isAboutToBeAsked && phones.shutDown.includes(site));
  if (run.leader !== null && isDown(run.leader, progress) && isAsPlanned(run.leader))
    return playing === null ? run : { ...withDeviation(run, "off-script"), hasLeaderFailed: true };
  const leader = playing?.places?.$leader[0] ?? progress.leader ?? run.leader;
  return leader === run.leader ? run : { ...run, leader };
}

/** An injected crash has taken effect by then. */
const crashSettleMs = 2_000;

/** The sites that the script crashed, and that are running again without having been asked back. */
export function returnedEarly(run: PlayingRun, atMs: number, { phones }: Progress): readonly SiteId[] {
  if (phones === undefined || run.manualStep?.do === "restart") return [];
  return run.steps
    .flatMap((step) => (step.do === "crash" && atMs - (step.toMs ?? atMs) >= crashSettleMs ? step.sites : []))
    .filter((site) => phones.awake.includes(site) && plannedAbsences(run).includes(site));
}

/** Who is asked to reconnect. The class does not wait for phones that merely sleep. */
export function sitesToReconnect(run: PlayingRun, progress: Progress): readonly SiteId[] {
  const wasSentOffline = (site: SiteId) =>
    progress.phones === undefined ||
    (progress.phones.gone !== undefined && run.passedOver.includes(site)) ||
    run.steps.some((step) => step.do === "isolate" && step.sites.includes(site));
  return run.formation.sites.filter((site) => isOffline(site, progress) && wasSentOffline(site));
}

/** Consecutive restarts by hand make one request, which also goes to anybody else who was told to close a tab. */
export function sitesToReopen(act: Act, run: PlayingRun, places: ResolvedPlaceholders, progress: Progress) {
  const isRequest = (step?: BreakVerb) => step?.do === "restart" && step.byHand !== undefined;
  const joinsPrevious = (step: BreakVerb, i: number) =>
    isRequest(step) && isRequest(act.break[i - 1]) && step.afterMs === 0 && step.when === undefined;
  const named: string[] = run.passedOver.filter((site) => isDown(site, progress));
  for (const [offset, step] of act.break.slice(run.done).entries()) {
    const isJoined = joinsPrevious(step, run.done + offset);
    if (offset === 0 && isJoined) return [];
    if (step.do !== "restart" || (offset > 0 && !isJoined)) break;
    named.push(...sitesAt(step.site, places));
  }
  return run.formation.sites.filter((site) => named.includes(site));
}

/** Prompts the affected students, and runs the step at once for bots. */
export function startManualStep(
  step: BreakVerb & { readonly do: HandStep["do"] },
  run: PlayingRun,
  sites: readonly SiteId[],
  progress: Progress,
): RunTurn {
  const bots = sites.filter((site) => run.sites.some((each) => each.site === site && each.isBot));
  const students = sites.filter((site) => !bots.includes(site));
  const isBackEarly = step.do === "restart" && students.some((site) => !isDown(site, progress));
  return {
    run: {
      ...(isBackEarly ? withDeviation(run, "off-script") : run),
      manualStep: { do: step.do, sites: students, done: [], isOverdue: false },
    },
    commands: bots.map((site) => injection(step, site)),
  };
}

/** Notes which of the phones that were asked to go offline really did, even if the lab isolated them first. */
export function trackOfflinePhones(act: Act, run: PlayingRun, { failed = noFailures }: Progress): PlayingRun {
  const index = run.steps.findLastIndex((step) => step.do === "isolate");
  const step = run.steps[index];
  if (step === undefined || act.break[index]?.byHand === undefined) return run;
  const gone = failed.unreachable.filter((site) => step.sites.includes(site) && !step.offline.includes(site));
  if (gone.length === 0) return run;
  return { ...run, steps: run.steps.with(index, { ...step, offline: [...step.offline, ...gone] }) };
}

/** Sites whose students have reconnected, and which only the fault layer still cuts off. */
export function heldOffline({ steps, reconnecting }: PlayingRun, { failed, phones }: Progress): SiteId[] {
  if (failed === undefined || phones === undefined) return [];
  const returning = [...(steps.findLast((step) => step.do === "isolate")?.offline ?? []), ...reconnecting];
  return failed.isolated.filter((site) => returning.includes(site) && !failed.unreachable.includes(site));
}

/** True if the primary that is being asked has lost its role in some other way, and a successor can be asked instead. */
export function shouldAskSuccessor(step: BreakVerb, run: PlayingRun, progress: Progress): boolean {
  const { phones, leader } = progress;
  const [site] = run.manualStep === null ? [] : pendingIn(run.manualStep);
  if (phones === undefined || site === undefined || run.done > 0 || !failsPrimary(step)) return false;
  if (phones.awake.includes(site)) return leader !== null && leader !== site && !isOffline(site, progress);
  if (!isDown(site, progress) || phones.awake.length < 2) return false;
  const hasShutDown = phones.shutDown.includes(site);
  return step.do === "crash" ? step.graceful === true && !hasShutDown : hasShutDown;
}

/**
 * Records which sites have completed the step. Clears `manualStep` once all have, or at the deadline, when the step
 * is injected for the rest.
 */
export function pollManualStep(step: BreakVerb, run: PlayingRun, atMs: number, progress: Progress): RunTurn {
  const { manualStep } = run;
  if (manualStep === null) return { run, commands: [] };
  const pending = pendingIn(manualStep);
  const released =
    manualStep.do === "heal" && !progress.phones?.needsWrites ? heldOffline(run, progress) : [];
  const noticed = pending.filter(
    (site) => released.includes(site) || hasHappened[manualStep.do]?.(site, progress),
  );
  // The fault layer follows the phone, so that one which comes back early does not end the partition.
  const isMirrored = manualStep.do === "isolate" || manualStep.do === "heal";
  const commands = noticed.flatMap((site): LessonCommand[] => [
    { do: "note", verb: manualStep.do, site },
    ...(isMirrored ? [injection(step, site)] : []),
  ]);
  const rest = pending.filter((site) => !noticed.includes(site));
  if (rest.length > 0 && !manualStep.isOverdue && atMs < (deadlineOf(step, run) ?? Infinity)) {
    const done = [...manualStep.done, ...noticed];
    return { run: noticed.length === 0 ? run : { ...run, manualStep: { ...manualStep, done } }, commands };
  }
  const injected: readonly LessonCommand[] =
    manualStep.do === "heal"
      ? [{ do: "perform", verb: { do: "heal" } }]
      : rest.map((site) => injection(step, site));
  const reconnecting = manualStep.do === "heal" ? [] : run.reconnecting;
  const isLeftDown = manualStep.do === "restart" && rest.some((site) => isOffline(site, progress));
  return {
    run: { ...(isLeftDown ? withDeviation(run, "off-script") : run), manualStep: null, reconnecting },
    commands: [...commands, ...injected],
  };
}

/**
 * Performs the current manual step for a student who asked for help. Ignored unless it is pending for them, except
 * that a student who has voted offline may ask to be reconnected in advance.
 */
export function assistStudent(
  lesson: Lesson,
  state: LessonState,
  event: LessonEventOf<"assist">,
): LessonTurn {
  const run = ifPlaying(state.run);
  const act = lesson.acts[run?.index ?? -1];
  const ignored = { state, commands: [] };
  if (run === null || act === undefined || run.reconnecting.includes(event.site)) return ignored;
  const queued = {
    state: { ...state, run: { ...run, reconnecting: [...run.reconnecting, event.site] } },
    commands: [],
  };
  if (event.do === "heal" && offlineVotersOf(act, run).includes(event.site)) return queued;
  const step = act.break[run.done];
  if (
    step === undefined ||
    run.manualStep?.do !== event.do ||
    !pendingIn(run.manualStep).includes(event.site)
  )
    return ignored;
  // The lab's choice depends on the pod's status, which the next tick brings.
  if (run.manualStep.request !== undefined)
    return {
      state: { ...state, run: { ...run, manualStep: { ...run.manualStep, isOverdue: true } } },
      commands: [],
    };
  if (run.blockedBy === "needs-writes") return queued;
  const manualStep = { ...run.manualStep, done: [...run.manualStep.done, event.site] };
  return { state: { ...state, run: { ...run, manualStep } }, commands: [injection(step, event.site)] };
}

/** Null if the step waits for as long as it takes. */
export function deadlineOf({ byHand }: BreakVerb, { lastMs }: PlayingRun): number | null {
  return byHand?.withinMs === undefined ? null : lastMs + byHand.withinMs;
}

/** The same lesson for somebody who plays every student, and so cannot be hurried. */
export function withoutDeadlines(lesson: Lesson): Lesson {
  const untimed = (step: BreakVerb) => (step.byHand === undefined ? step : { ...step, byHand: {} });
  return { ...lesson, acts: lesson.acts.map((act) => ({ ...act, break: act.break.map(untimed) })) };
}

function injection(step: BreakVerb, site: SiteId): LessonCommand {
  if (step.do === "crash")
    return {
      do: "perform",
      verb: { do: "crash", site, disk: step.disk, ...(step.graceful && { graceful: true }) },
    };
  return {
    do: "perform",
    verb: { do: step.do === "isolate" || step.do === "restart" ? step.do : "reconnect", site },
  };
}

/**
 * The longest time from asking students to go offline until the act wants them back; null if it never asks. A request
 * without a deadline counts as met at once.
 */
export function offlineForMs(act: Act, turnMs?: number): number | null {
  const lines = act.break;
  const from = lines.findIndex((step) => step.do === "isolate" && step.byHand !== undefined);
  if (from === -1) return null;
  let totalMs = lines[from]?.byHand?.withinMs ?? 0;
  for (const line of lines.slice(from + 1)) {
    totalMs += Math.max(afterMsOf(line, turnMs), line.when?.byMs ?? 0);
    if (line.do === "heal") return totalMs;
    totalMs += line.byHand?.withinMs ?? 0;
  }
  return totalMs + seeMsOf(act, turnMs);
}
