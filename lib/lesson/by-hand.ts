/** Steps that students carry out by hand: prompts them, detects completion, and injects the step at the deadline. */

import { isDisruptive } from "../faults/all";
import type { SiteId } from "../protocol/ids";
import { type HandStep, pendingIn } from "../protocol/lab/lesson";
import { expandStep, type ResolvedPlaceholders } from "./placeholders";
import type { Act, BreakVerb, Lesson } from "./schema";
import type { ActRun, LessonCommand, LessonEventOf, LessonState, LessonTurn, Progress } from "./state";

export type RunTurn = { readonly run: ActRun; readonly commands: readonly LessonCommand[] };

const noFailures = { unreachable: [], crashed: [], isolated: [] };

function isDown(site: SiteId, { failed = noFailures }: Progress): boolean {
  return failed.unreachable.includes(site) || failed.crashed.includes(site);
}

function isOffline(site: SiteId, { failed = noFailures }: Progress): boolean {
  return failed.unreachable.includes(site) || failed.isolated.includes(site);
}

/** The server cannot tell a closed tab from an offline phone, so either counts for both. */
const hasHappened: Readonly<Record<HandStep["do"], typeof isDown>> = {
  crash: isDown,
  restart: (site, progress) => !isDown(site, progress),
  isolate: (site, progress) => isDown(site, progress) || isOffline(site, progress),
  heal: (site, progress) => !isOffline(site, progress),
};

export function failsPrimary(step: BreakVerb): boolean {
  return (step.do === "crash" || step.do === "isolate" || step.do === "pause") && step.site === "$leader";
}

/** Keeps `$leader` on a primary that fails early, so that the script does not go on to fail its successor too. */
export function trackPrimary(act: Act, run: ActRun, progress: Progress): ActRun {
  if (progress.failed === undefined || run.hasLeaderFailed || run.manualStep !== null) return run;
  if (act.break.findIndex(failsPrimary) < run.done) return run;
  if (run.leader !== null && isDown(run.leader, progress))
    return run.step === "predict" ? run : { ...run, hasLeaderFailed: true, isOffScript: true };
  const leader = run.places?.$leader[0] ?? progress.leader ?? run.leader;
  return leader === run.leader ? run : { ...run, leader };
}

/** Prompts the affected students, and runs the step at once for bots. */
export function startManualStep(
  step: BreakVerb & { readonly do: HandStep["do"] },
  run: ActRun,
  places: ResolvedPlaceholders,
  progress: Progress,
): RunTurn {
  const sites =
    step.do === "heal"
      ? run.formation.sites.filter((site) => isOffline(site, progress))
      : expandStep(step, places).flatMap((verb) =>
          run.formation.sites.filter((site) => "site" in verb && verb.site === site),
        );
  const bots = sites.filter((site) => run.sites.some((each) => each.site === site && each.isBot));
  // A phone that went offline just as the lab isolated it should have to reconnect only once.
  const { unreachable, isolated }: NonNullable<Progress["failed"]> = progress.failed ?? noFailures;
  const isolatedAndOffline = step.do === "heal" ? isolated.filter((site) => unreachable.includes(site)) : [];
  const students = sites.filter((site) => !bots.includes(site));
  return {
    run: {
      ...run,
      manualStep: { do: step.do, sites: students, done: [], isOverdue: false },
      scriptedAbsences: isDisruptive(step.do) ? [...run.scriptedAbsences, ...sites] : run.scriptedAbsences,
      isOffScript:
        run.isOffScript || (step.do === "restart" && students.some((site) => !isDown(site, progress))),
    },
    commands: [...bots, ...isolatedAndOffline].map((site) => injection(step, site)),
  };
}

/**
 * Records which sites have completed the step. Clears `manualStep` once all have, or at the deadline, when the step
 * is injected for the rest.
 */
export function pollManualStep(step: BreakVerb, run: ActRun, atMs: number, progress: Progress): RunTurn {
  const { manualStep } = run;
  if (manualStep === null) return { run, commands: [] };
  const pending = pendingIn(manualStep);
  const noticed = pending.filter((site) => hasHappened[manualStep.do](site, progress));
  const notes = noticed.map((site): LessonCommand => ({ do: "note", verb: manualStep.do, site }));
  const rest = pending.filter((site) => !noticed.includes(site));
  if (rest.length > 0 && !manualStep.isOverdue && atMs < deadlineOf(step, run)) {
    const done = [...manualStep.done, ...noticed];
    return {
      run: noticed.length === 0 ? run : { ...run, manualStep: { ...manualStep, done } },
      commands: notes,
    };
  }
  const injected: readonly LessonCommand[] =
    manualStep.do === "heal"
      ? [{ do: "perform", verb: { do: "heal" } }]
      : rest.map((site) => injection(step, site));
  const isLeftDown = manualStep.do === "restart" && rest.some((site) => isOffline(site, progress));
  return {
    run: { ...run, manualStep: null, isOffScript: run.isOffScript || isLeftDown },
    commands: [...notes, ...injected],
  };
}

/** Performs the current manual step for a student who asked for help. Ignored unless it is pending for them. */
export function assistStudent(
  lesson: Lesson,
  state: LessonState,
  event: LessonEventOf<"assist">,
): LessonTurn {
  const { run } = state;
  const step = lesson.acts[run?.index ?? -1]?.break[run?.done ?? -1];
  if (
    step === undefined ||
    run?.manualStep?.do !== event.do ||
    !pendingIn(run.manualStep).includes(event.site)
  )
    return { state, commands: [] };
  const manualStep = { ...run.manualStep, done: [...run.manualStep.done, event.site] };
  return { state: { ...state, run: { ...run, manualStep } }, commands: [injection(step, event.site)] };
}

export function deadlineOf({ byHand }: BreakVerb, { lastMs }: ActRun): number {
  return lastMs + (byHand?.withinMs ?? 0);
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

/** The longest time from asking students to go offline until the act wants them back; null if it never asks. */
export function offlineForMs({ break: lines, seeMs }: Act): number | null {
  const from = lines.findIndex((step) => step.do === "isolate" && step.byHand !== undefined);
  if (from === -1) return null;
  let totalMs = lines[from]?.byHand?.withinMs ?? 0;
  for (const line of lines.slice(from + 1)) {
    totalMs += Math.max(line.afterMs, line.when?.byMs ?? 0);
    if (line.do === "heal") return totalMs;
    totalMs += line.byHand?.withinMs ?? 0;
  }
  return totalMs + seeMs;
}
