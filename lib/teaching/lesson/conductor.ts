import { unreachable } from "../../kernel/assert";
import { err, ok, type Result } from "../../kernel/result";
import { assistStudent } from "./by-hand";
import type { LessonEvent, LessonEventOf } from "./events";
import { applyDecision } from "./operator";
import { fastForward, ifPlaying, postpone, startExplaining, startPlaying, withDeviation } from "./phases";
import { isChoosing, openSecondVote, polledIn, recordVote, withdrawVotes } from "./polls";
import { entryAfter, partOf, runningOrder } from "./running-order";
import { endRun, finishedRunOf, isFinished, shownIdOf, shownRun, updateRun } from "./runs";
import type { Lesson } from "./schema";
import { showSlide, showTakeaway } from "./slides";
import { regroup, runOption, startRun } from "./start-run";
import type { ActRun, LessonState, LessonTurn } from "./state";
import { enterStop } from "./stops";
import { exerciseActFor } from "./submissions";
import { applyTick } from "./tick";

type Transition = Result<LessonState, string>;

/**
 * The lesson state machine: applies an event and returns the new state and the commands to run. An error is a
 * user-facing message and changes nothing.
 */
export function conduct(lesson: Lesson, state: LessonState, event: LessonEvent): Result<LessonTurn, string> {
  if (event.type === "tick") return ok(applyTick(lesson, state, event));
  if (event.type === "assist") return ok(assistStudent(lesson, state, event));
  if (event.type === "decide") return ok(applyDecision(lesson, state, event));
  const after = transition(lesson, state, event);
  return after.ok ? ok({ state: after.value, commands: [] }) : after;
}

function transition(
  lesson: Lesson,
  state: LessonState,
  event: Exclude<LessonEvent, { type: "tick" | "assist" | "decide" }>,
): Transition {
  switch (event.type) {
    case "next":
      return next(lesson, resumeClock(state, event.atMs), event);
    case "back":
      return back(lesson, state, event);
    case "skip":
      return isFinished(state) ? ok(state) : nextAct(lesson, resumeClock(state, event.atMs), event);
    case "act": {
      const stop = lesson.stops?.find(({ id }) => id === event.id);
      if (stop !== undefined) return ok(enterStop(state, stop));
      const index = lesson.acts.findIndex(({ id }) => id === event.id);
      if (index === -1) return err(`This lesson has no act ${event.id}.`);
      const finished = event.step === "explain" && finishedRunOf(state, index);
      if (finished) return ok(review(state, finished));
      const { maxSites } = event;
      const limited = maxSites ? { ...state, maxSites: { ...state.maxSites, [index]: maxSites } } : state;
      const started = startRun(lesson, resumeClock(limited, event.atMs), event, index, event.step);
      return event.showTerms ? withTermsShown(lesson, started) : started;
    }
    case "includeOptional":
      return ok({ ...state, includesOptional: event.include });
    case "congested":
      return ok(recordSlowSite(state, event));
    case "refused":
      return ok(
        updateRun(state, event.round, (run) => (run.refusal ? run : { ...run, refusal: event.text })),
      );
    case "regroup":
      return ok(regroup(lesson, state, event));
    case "takeaway":
      return showTakeaway(lesson, state, event.show);
    case "answer":
    case "pick":
      return recordVote(lesson, state, event);
    case "discuss":
      return openSecondVote(lesson, state);
    case "closeChoice":
      return closeChoice(lesson, resumeClock(state, event.atMs), event);
    case "slide":
      return showSlide(lesson, state, event.show, event.page);
    case "removed":
      return ok(withdrawVotes(lesson, state, event.seats));
    case "tried":
      return ok(recordAttempt(lesson, state, event));
    case "choose":
      return choose(lesson, resumeClock(state, event.atMs), event);
    case "stop":
      return ok(state.stoppedAtMs === null ? { ...state, stoppedAtMs: event.atMs } : state);
    case "go":
      return ok(resumeClock(state, event.atMs));
    case "measured":
      return ok(recordResult(state, event));
    default:
      return unreachable(event);
  }
}

/** Advances one step: out of the lobby, within an act, or into the next act. */
function next(lesson: Lesson, state: LessonState, event: LessonEventOf<"next">): Transition {
  const { run } = state;
  if (state.review !== null) return nextAct(lesson, state, event);
  if (run === null) return state.isOver ? ok(state) : nextAct(lesson, state, event);
  const { atMs } = event;
  const polled = polledIn(lesson, state);
  if (polled !== null && isChoosing(polled) && !event.isSwitched)
    return runOption(lesson, polled, { ...event, mayKeepPod: true }, "break");
  const to = (after: ActRun) => ok({ ...state, run: after, slide: null });
  switch (run.step) {
    case "predict":
      // A merge exercise has no break step, because its test cases contain the faults.
      return lesson.acts[run.index]?.task.do === "merge"
        ? to(startExplaining(run, atMs))
        : to(startPlaying(run, atMs));
    case "break":
      return to(fastForward(run, atMs));
    case "see":
      return to(startExplaining(withDeviation(run, "hurried"), atMs));
    case "explain":
      return nextAct(lesson, state, event);
    default:
      return unreachable(run);
  }
}

/** After a review, that may be the act whose prediction is still open. */
function nextAct(lesson: Lesson, state: LessonState, event: LessonEventOf<"next" | "skip">): Transition {
  const entry = entryAfter(runningOrder(lesson), shownIdOf(lesson, state), event.skipOptional);
  if (entry?.stop) return ok(enterStop(state, entry.stop));
  const index = entry?.index ?? lesson.acts.length;
  if (state.run?.index === index) return ok({ ...state, review: null, slide: null });
  const started = startRun(lesson, state, event, index, "predict");
  return event.type === "next" && event.showTerms ? withTermsShown(lesson, started) : started;
}

/** Opens the terms of the act that has just started, if it has any. */
function withTermsShown(lesson: Lesson, started: Transition): Transition {
  const shown = started.ok ? showSlide(lesson, started.value, "terms") : started;
  return shown.ok ? shown : started;
}

/** The teacher can name another option for as long as the class is predicting. */
function closeChoice(lesson: Lesson, state: LessonState, event: LessonEventOf<"closeChoice">): Transition {
  const polled = polledIn(lesson, state);
  if (polled?.run.step !== "predict" || polled.act.choice === undefined) return err("No choice is open.");
  return runOption(lesson, polled, event, polled.act.predict === null ? "break" : "predict");
}

function back(lesson: Lesson, state: LessonState, event: LessonEventOf<"back">): Transition {
  const run = shownRun(state);
  if (run === null)
    return state.isOver || state.atStop !== undefined
      ? showPrevious(lesson, state, event)
      : showSlide(lesson, state, null);
  if (run.step !== "predict" || run.option !== undefined)
    return startRun(lesson, resumeClock(state, event.atMs), event, run.index, "predict");
  const lastAttempt = lesson.acts[run.index]?.choice && finishedRunOf(state, run.index);
  return lastAttempt ? ok(review(state, lastAttempt)) : showPrevious(lesson, state, event);
}

/** Passes over the optional acts that were left out. Before the first act or stop comes the lobby. */
function showPrevious(lesson: Lesson, state: LessonState, event: LessonEventOf<"back">): Transition {
  const order = runningOrder(lesson);
  const at = order.findIndex((each) => partOf(each).id === shownIdOf(lesson, state));
  const entry = (at === -1 ? order : order.slice(0, at)).findLast(
    ({ act, index }) => !act?.optional || finishedRunOf(state, index),
  );
  if (entry?.stop) return ok(enterStop(state, entry.stop));
  const previous = entry?.index ?? -1;
  const finished = finishedRunOf(state, previous);
  if (finished) return ok(review(state, finished));
  const resumed = resumeClock(state, event.atMs);
  if (previous === -1) return ok({ ...endRun(resumed), isOver: false });
  // An act that was skipped has nothing to explain.
  const wasEnded = state.past.some((run) => run.index === previous && run.step === "explain");
  return startRun(lesson, resumed, event, previous, wasEnded ? "explain" : "predict");
}

/** Shows a finished run's result again. An experiment cannot go on behind it. */
function review(state: LessonState, { round }: ActRun): LessonState {
  const kept = state.run?.step === "predict" ? state : endRun(state);
  return { ...kept, slide: null, review: { round, showsTakeaway: false } };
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
function choose(lesson: Lesson, state: LessonState, event: LessonEventOf<"choose">): Transition {
  const index = shownRun(state)?.index ?? -1;
  const act = lesson.acts[index];
  const source = exerciseActFor(lesson, act);
  if (act === undefined || source === null) return err("This act does not use a merge function.");
  const next = { ...state, chosen: { ...state.chosen, [source.id]: event.code } };
  return act === source ? ok(next) : startRun(lesson, next, event, index, "predict");
}

/** Once the experiment is over, the network can no longer spoil it. */
function recordSlowSite(state: LessonState, { site }: LessonEventOf<"congested">): LessonState {
  const { run } = state;
  if (run === null || run.step === "explain" || run.slowSites?.includes(site)) return state;
  return { ...state, run: { ...run, slowSites: [...(run.slowSites ?? []), site] } };
}

/** A run that was left before its experiment began gets no result. */
function recordResult(
  state: LessonState,
  { round, result, tallies }: LessonEventOf<"measured">,
): LessonState {
  return updateRun(state, round, (run) => (run.isPlayed ? { ...run, result, tallies } : run));
}

/** Resumes the lesson clock, shifting the act's timers by the length of the pause. */
function resumeClock(state: LessonState, atMs: number): LessonState {
  const { run, stoppedAtMs } = state;
  if (stoppedAtMs === null) return state;
  const playing = ifPlaying(run);
  return { ...state, run: playing === null ? run : postpone(playing, atMs - stoppedAtMs), stoppedAtMs: null };
}
