import { unreachable } from "../kernel/assert";
import { err, ok, type Result } from "../kernel/result";
import { votersOf } from "../protocol/deciders";
import type { ActStep } from "../protocol/lab/lesson";
import { assistStudent } from "./by-hand";
import { formationOf } from "./formation";
import { scaleCapacity, trafficCommands } from "./load";
import type { Act, Lesson } from "./schema";
import {
  type ActRun,
  type LessonEvent,
  type LessonEventOf,
  type LessonState,
  type LessonTurn,
  lobby,
} from "./state";
import { clusterOf, exerciseActFor } from "./submissions";
import { applyTick } from "./tick";

type PresentCities = LessonEventOf<"next">["here"];

/** Next is ignored this soon after an automatic transition, because it was meant for the previous step. */
const nextDebounceMs = 700;

/**
 * The lesson state machine: applies an event and returns the new state and the commands to run. It is pure, so
 * replaying the events restores a lesson after a restart. An error is a user-facing message and changes nothing.
 */
export function conduct(lesson: Lesson, state: LessonState, event: LessonEvent): Result<LessonTurn, string> {
  switch (event.type) {
    case "next":
      return next(lesson, resumeClock(state, event.atMs), event);
    case "back":
      return back(lesson, resumeClock(state, event.atMs), event);
    case "skip":
      return begin(lesson, resumeClock(state, event.atMs), event, (state.run?.index ?? -1) + 1, "predict");
    case "act": {
      const index = lesson.acts.findIndex(({ id }) => id === event.id);
      if (index === -1) return err(`This lesson has no act ${event.id}.`);
      return begin(lesson, resumeClock(state, event.atMs), event, index, event.step);
    }
    case "takeaway":
      return showTakeaway(lesson, state, event.show);
    case "tick":
      return ok(applyTick(lesson, state, event));
    case "answer":
      return ok(withoutCommands(recordPrediction(lesson, state, event)));
    case "left":
      return ok(withoutCommands(withdrawPrediction(lesson, state, event.seat)));
    case "assist":
      return ok(assistStudent(lesson, state, event));
    case "tried":
      return ok(withoutCommands(recordAttempt(lesson, state, event)));
    case "choose":
      return choose(lesson, resumeClock(state, event.atMs), event);
    case "stop":
      return ok(withoutCommands(state.stoppedAtMs === null ? { ...state, stoppedAtMs: event.atMs } : state));
    case "go":
      return ok(withoutCommands(resumeClock(state, event.atMs)));
    case "measured":
      return ok(withoutCommands(recordResult(state, event)));
    default:
      return unreachable(event);
  }
}

/** Rebuilds the state from its events. Their commands have already run, and are discarded. */
export function foldLesson(lesson: Lesson, events: readonly LessonEvent[]): LessonState {
  return events.reduce((state, event) => {
    const turn = conduct(lesson, state, event);
    return turn.ok ? turn.value.state : state;
  }, lobby);
}

function withoutCommands(state: LessonState): LessonTurn {
  return { state, commands: [] };
}

/** Advances one step: out of the lobby, within an act, or into the next act. */
function next(lesson: Lesson, state: LessonState, event: LessonEventOf<"next">): Result<LessonTurn, string> {
  const { run } = state;
  if (run === null)
    return state.isOver ? ok(withoutCommands(state)) : begin(lesson, state, event, 0, "predict");
  if (run.autoAdvancedAtMs !== null && event.atMs - run.autoAdvancedAtMs < nextDebounceMs)
    return ok(withoutCommands(state));
  const to = (step: ActStep, change: Partial<ActRun> = {}) => ({
    ...state,
    run: { ...run, step, sinceMs: event.atMs, autoAdvancedAtMs: null, ...change },
  });
  switch (run.step) {
    case "predict":
      // A merge exercise has no break step, because its test cases contain the faults.
      if (lesson.acts[run.index]?.task.do === "merge") return ok(withoutCommands(to("explain")));
      return ok({
        state: to("break", { lastMs: event.atMs }),
        commands: trafficCommands(lesson.acts[run.index], run.formation.cluster),
      });
    case "break":
      if ((run.done > 0 || run.manualStep !== null) && event.atMs - run.lastMs < nextDebounceMs)
        return ok(withoutCommands(state));
      return ok(
        withoutCommands(
          to("see", {
            fastForwardedStep: run.done,
            manualStep: run.manualStep && { ...run.manualStep, isOverdue: true },
          }),
        ),
      );
    case "see": {
      const shouldHeal = lesson.acts[run.index]?.heal === true;
      return ok({
        state: to("explain", { fastForwardedStep: run.done, manualStep: null }),
        commands: shouldHeal ? [{ do: "heal" }] : [],
      });
    }
    case "explain":
      return begin(lesson, state, event, run.index + 1, "predict");
    default:
      return unreachable(run.step);
  }
}

function showTakeaway(lesson: Lesson, state: LessonState, show: boolean): Result<LessonTurn, string> {
  const { run } = state;
  if (run?.step !== "explain") return err("The takeaway comes after an act's result.");
  if (lesson.acts[run.index]?.takeaway === undefined) return err("This act has no takeaway.");
  return ok(withoutCommands({ ...state, run: { ...run, showsTakeaway: show } }));
}

function back(lesson: Lesson, state: LessonState, event: LessonEventOf<"back">): Result<LessonTurn, string> {
  const { run, isOver } = state;
  if (run === null) {
    return isOver
      ? begin(lesson, state, event, lesson.acts.length - 1, "explain")
      : ok(withoutCommands(state));
  }
  if (run.step !== "predict") return begin(lesson, state, event, run.index, "predict");
  if (run.index > 0) return begin(lesson, state, event, run.index - 1, "explain");
  return ok({ state: { ...state, run: null }, commands: [{ do: "disband" }] });
}

/** Starts or restarts an act at the given step with the cities present. An index past the last act ends the lesson. */
function begin(
  lesson: Lesson,
  state: LessonState,
  { atMs, here }: { readonly atMs: number; readonly here: PresentCities },
  index: number,
  step: ActStep,
): Result<LessonTurn, string> {
  const act = lesson.acts[index];
  if (act === undefined) {
    return ok({ state: { ...state, run: null, isOver: true }, commands: [{ do: "disband" }] });
  }
  // Roles rotate: `held` and `led` count the acts in which a site was a member and the primary.
  // The site with the lowest counts becomes primary, so -1 hands the role to the one that the earlier act promoted.
  const promoted = state.results[act.compareWith ?? ""]?.result?.failover?.to;
  const known = here.map((city) => ({
    ...city,
    held: city.site === promoted ? -1 : (city.turns ?? state.held[city.site] ?? 0),
    led: city.site === promoted ? -1 : (state.led[city.site] ?? 0),
  }));
  const classSize = here.reduce((sum, { students = 1 }) => sum + students, 0);
  const cluster = scaleCapacity(clusterOf(lesson, state, act), act.capacityPerStudent, classSize);
  const formed = formationOf({ ...act, cluster }, known);
  if (!formed.ok) return formed;
  const formation = formed.value;
  const round = state.rounds + 1;
  const run: ActRun = {
    index,
    round,
    step,
    sinceMs: atMs,
    formation,
    pod: "unchecked",
    places: null,
    sites: formation.sites.flatMap((site) => here.filter((city) => city.site === site)),
    done: 0,
    lastMs: atMs,
    savedBefore: {},
    autoAdvancedAtMs: null,
    fastForwardedStep: step === "see" ? 0 : null,
    manualStep: null,
    leader: null,
    hasLeaderFailed: false,
    scriptedAbsences: [],
    isOffScript: false,
    showsTakeaway: false,
  };
  return ok({
    state: {
      ...state,
      run,
      rounds: round,
      isOver: false,
      held: incrementCounts(
        state.held,
        votersOf({ members: [...formation.sites], cluster: formation.cluster }),
      ),
      led: incrementCounts(state.led, formation.sites.slice(0, 1)),
    },
    commands: [
      { do: "form", act: act.id, round, formation },
      // Background traffic starts when the students do. Starting earlier would distort the act's metrics.
      ...(isWorking(act, step) ? trafficCommands(act, formation.cluster) : []),
    ],
  });
}

/** Students work on the task at all times except while making a prediction. */
function isWorking({ predict }: Pick<Act, "predict">, step: ActStep): boolean {
  return step !== "predict" || predict === null;
}

function incrementCounts(
  counts: Readonly<Record<string, number>>,
  sites: readonly string[],
): Record<string, number> {
  return { ...counts, ...Object.fromEntries(sites.map((site) => [site, (counts[site] ?? 0) + 1])) };
}

/** Predictions can be submitted and changed until the break step. */
function recordPrediction(
  lesson: Lesson,
  state: LessonState,
  { seat, index }: LessonEventOf<"answer">,
): LessonState {
  const act = lesson.acts[state.run?.index ?? -1];
  if (act === undefined || state.run?.step !== "predict") return state;
  const before = state.answers[act.id] ?? {};
  const isValidChange = index < (act.predict?.answers.length ?? 0) && before[seat] !== index;
  return isValidChange
    ? { ...state, answers: { ...state.answers, [act.id]: { ...before, [seat]: index } } }
    : state;
}

/** Replays a `left` event, so that a stored lesson keeps the prediction counts that its class saw. */
function withdrawPrediction(lesson: Lesson, state: LessonState, seat: string): LessonState {
  const act = lesson.acts[state.run?.index ?? -1];
  const before = act === undefined ? undefined : state.answers[act.id];
  if (act === undefined || state.run?.step !== "predict" || before?.[seat] === undefined) return state;
  const { [seat]: _, ...others } = before;
  return { ...state, answers: { ...state.answers, [act.id]: others } };
}

/** Stores a seat's latest merge function, except that a failing one never replaces a passing one. */
function recordAttempt(
  lesson: Lesson,
  state: LessonState,
  { seat, act, tried: latest }: LessonEventOf<"tried">,
): LessonState {
  const now = lesson.acts[state.run?.index ?? -1];
  const own = state.written[act] ?? {};
  const isWorse = latest.wrong > 0 && own[seat]?.wrong === 0;
  if (now?.id !== act || now.task.do !== "merge" || isWorse) return state;
  return { ...state, written: { ...state.written, [act]: { ...own, [seat]: latest } } };
}

/** Selects the class's merge function. If the current act runs that function, the act restarts. */
function choose(
  lesson: Lesson,
  state: LessonState,
  event: LessonEventOf<"choose">,
): Result<LessonTurn, string> {
  const index = state.run?.index ?? -1;
  const act = lesson.acts[index];
  const source = exerciseActFor(lesson, act);
  if (act === undefined || source === null) return err("This act does not use a merge function.");
  const next = { ...state, chosen: { ...state.chosen, [source.id]: event.code } };
  return act === source ? ok(withoutCommands(next)) : begin(lesson, next, event, index, "predict");
}

/** Accepts a result only for the latest round in which the act's faults were injected. */
function recordResult(state: LessonState, { act, round, result }: LessonEventOf<"measured">): LessonState {
  if (state.played[act] !== round) return state;
  return { ...state, results: { ...state.results, [act]: { round, result } } };
}

/** Resumes the lesson clock, shifting the act's timers by the length of the pause. */
function resumeClock(state: LessonState, atMs: number): LessonState {
  const { run, stoppedAtMs } = state;
  if (stoppedAtMs === null) return state;
  const pausedMs = atMs - stoppedAtMs;
  const moved = run && { ...run, sinceMs: run.sinceMs + pausedMs, lastMs: run.lastMs + pausedMs };
  return { ...state, run: moved, stoppedAtMs: null };
}
