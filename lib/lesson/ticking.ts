import { citiesIn } from "./formation";
import { performed, placesOf } from "./places";
import type { Act, BreakVerb, Gate, Lesson } from "./schema";
import type { ActRun, LessonCommand, LessonEventOf, LessonState, LessonTurn, Progress } from "./state";

/** How long a break waits for a pod that does not begin to work. */
const readyByMs = 20_000;

/**
 * What time does to a lesson: it breaks what is due, goes on to watching when everything is broken, and
 * heals and shows the result when that has been watched for long enough.
 */
export function ticked(
  lesson: Lesson,
  state: LessonState,
  { atMs, progress }: LessonEventOf<"tick">,
): LessonTurn {
  const { run: before, stoppedAtMs } = state;
  const act = lesson.acts[before?.index ?? -1];
  const idle = { state, commands: [] };
  if (before === null || act === undefined || stoppedAtMs !== null) return idle;
  if (before.step === "predict" || before.step === "explain") return idle;
  const run = awaited(before, atMs, progress);
  if (run.pod !== "at-work") return run === before ? idle : { state: { ...state, run }, commands: [] };
  const broken = breaking(act, run, atMs, progress);
  const isAll = broken.run.done === act.break.length;
  const isPlayed = state.played[act.id] === run.round || (!isAll && broken.run.done === 0);
  const played = isPlayed ? state.played : { ...state.played, [act.id]: run.round };
  const to = (step: ActRun["step"]): LessonState => ({
    ...{ ...state, played },
    run: { ...broken.run, step, sinceMs: atMs, turnedAtMs: atMs },
  });
  if (isAll && run.step === "break") return { state: to("see"), commands: broken.commands };
  if (isAll && run.step === "see" && atMs - Math.max(run.sinceMs, broken.run.lastMs) >= act.seeMs) {
    return { state: to("explain"), commands: act.heal ? [{ do: "heal" }] : [] };
  }
  return broken.run === before && isPlayed
    ? idle
    : { state: { ...state, played, run: broken.run }, commands: broken.commands };
}

/** The timers of an act start once its pod can save writes: the wait for its cities does not count. */
function awaited(run: ActRun, atMs: number, { isReady }: Progress): ActRun {
  if (run.pod === "at-work") return run;
  if (isReady || atMs - run.lastMs >= readyByMs)
    return { ...run, pod: "at-work", lastMs: run.pod === "awaited" ? atMs : run.lastMs };
  return run.pod === "awaited" ? run : { ...run, pod: "awaited" };
}

/** Performs every line that is due. */
function breaking(
  act: Act,
  start: ActRun,
  atMs: number,
  progress: Progress,
): { readonly run: ActRun; readonly commands: readonly LessonCommand[] } {
  let run = start;
  const commands: LessonCommand[] = [];
  for (const line of act.break.slice(start.done)) {
    if (run.done !== run.hurried && !isDue(line, run, atMs, progress)) break;
    const places =
      run.places ??
      placesOf(run.sites, {
        ...{ leader: progress.leader, leaderIn: act.leader, cluster: run.formation.cluster },
        chance: `${act.id} ${run.round}`,
      });
    commands.push(...performed(line, places).map((verb): LessonCommand => ({ do: "perform", verb })));
    run = { ...run, places, done: run.done + 1, lastMs: atMs, savedBefore: progress.savedBy };
  }
  return { run, commands };
}

function isDue({ afterMs, when }: BreakVerb, run: ActRun, atMs: number, progress: Progress): boolean {
  const waitedMs = atMs - run.lastMs;
  if (waitedMs < afterMs) return false;
  if (when === undefined || waitedMs >= when.byMs) return true;
  const { saved, fromCities } = savedSince(run, progress);
  return saved >= when.saved && fromCities >= when.fromCities;
}

/** When time alone takes the act on, to its next accident or to its result; null where something else is waited for. */
export function goesOnAt(act: Act, run: ActRun, progress: Progress): number | null {
  if (run.step === "predict" || run.step === "explain" || run.pod !== "at-work") return null;
  const line = act.break[run.done];
  if (line === undefined) return Math.max(run.sinceMs, run.lastMs) + act.seeMs;
  const { afterMs, when } = line;
  const waitMs = when !== undefined && isOutOfReach(when, run) ? Math.max(afterMs, when.byMs) : afterMs;
  const atMs = run.lastMs + waitMs;
  return isDue(line, run, atMs, progress) ? atMs : null;
}

/** A class of two cannot write from three cities: only time opens that gate. */
export function isOutOfReach({ fromCities }: Gate, { formation }: ActRun): boolean {
  return fromCities > citiesIn(formation);
}

/** How much has been saved since the last line was performed, and by how many cities. */
export function savedSince(
  { savedBefore }: Pick<ActRun, "savedBefore">,
  { savedBy }: Progress,
): { readonly saved: number; readonly fromCities: number } {
  const grown = Object.entries(savedBy).map(([site, saved]) => saved - (savedBefore[site] ?? 0));
  return {
    saved: grown.reduce((sum, each) => sum + each, 0),
    fromCities: grown.filter((each) => each > 0).length,
  };
}
