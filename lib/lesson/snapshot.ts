import { besideEarlier } from "../history/mechanisms/latency";
import type { Cluster } from "../protocol/cluster";
import { formatCount } from "../protocol/format";
import type { SeatId } from "../protocol/ids";
import type { ActSnapshot, Blocker, HandStep, LessonSnapshot } from "../protocol/lab/lesson";
import type { TeacherSnapshot } from "../protocol/lab/teacher";
import { expectedAnswers } from "./answers";
import { unapprovedIn, withoutUnapproved } from "./approval";
import { describeBlocker } from "./blockers";
import { deadlineOf, heldOffline, offlineForMs } from "./by-hand";
import { figuresOf } from "./defaults";
import { citiesIn, citiesMeantFor } from "./formation";
import { headlineOf } from "./headline";
import { describeUpcomingFault, nextButtonLabel, scriptBeforeFault } from "./labels";
import { describeDecision } from "./operator";
import { ifPlaying } from "./phases";
import { positionOf, shownResultOf, shownRun } from "./runs";
import { type Act, type Gate, type Lesson, languageOf } from "./schema";
import { type ActRun, isTakeawayNext, type LessonState, type PlayingRun, type Progress } from "./state";
import { exerciseActFor, functionsIn, solvedBy, taskOf } from "./submissions";
import { actSystemLabel, chosenSystem } from "./system-label";
import { isGateUnreachable, nextTransitionAt, writesSinceLastStep } from "./tick";
import { votingOf } from "./voting";

/** The part of the lesson state that every page may see. */
export function lessonSnapshot(
  lesson: Lesson,
  state: LessonState,
  now: {
    readonly progress: Progress | null;
    readonly isHere?: (seat: SeatId) => boolean;
    /** The system that the teacher has chosen in place of the current act's. */
    readonly switched?: Cluster | null;
  },
): LessonSnapshot {
  const run = shownRun(state);
  const act = lesson.acts[run?.index ?? -1];
  const lang = languageOf(lesson);
  const playing = ifPlaying(run);
  const isStopped = state.stoppedAtMs !== null;
  const voting = run && act && votingOf(act, run, { turnMs: now.progress?.turnMs, isStopped });
  const blockedBy = playing && shownBlocker(playing);
  const forMs = act ? offlineForMs(act, now.progress?.turnMs) : null;
  return {
    name: lesson.name,
    ...(lang !== undefined && { lang }),
    minutes: lesson.minutes,
    acts: lesson.acts.map((each, index) => ({
      ...actSnapshot(lesson, each, index, state),
      ...(now.switched && index === state.run?.index && { system: chosenSystem(now.switched).words }),
    })),
    act:
      run === null || act === undefined
        ? null
        : {
            index: run.index,
            id: act.id,
            step: run.step,
            round: run.round,
            ...(state.review !== null && { isReview: true }),
            sinceMs: Math.max(0, run.sinceMs - run.startedAtMs),
            ...(run.step === "explain" && run.showsTakeaway && { showsTakeaway: true }),
            task: taskOf(act),
            question: act.predict && {
              ask: act.predict.ask,
              answers: [...act.predict.answers],
              soon: describeUpcomingFault(act),
            },
            answered: Object.keys(state.answers[act.id] ?? {}).length,
            ...(act.task.do === "merge" && {
              solved: solvedBy(state, act.id).filter((seat) => now.isHere?.(seat) ?? true).length,
            }),
            goesOnMs: playing && !isStopped ? goesOnMs(act, playing, now.progress) : null,
            isForming: isForming(run, now.progress),
            waitingFor: playing && waitingFor(act, playing, now.progress),
            ...(now.progress?.turnMs !== undefined && { turnMs: now.progress.turnMs }),
            ...(blockedBy && { blockedBy }),
            ...(voting && { voting }),
            ...(playing && handsOn(act, playing, now.progress, isStopped)),
            ...(forMs !== null && { offlineForMs: forMs }),
          },
    isOver: state.isOver && run === null,
  };
}

/** Nobody is told to vote while a button may be closed. */
function shownBlocker({ blockedBy, voting }: PlayingRun): Blocker | null {
  return voting.is === "waiting" || voting.is === "extended" ? blockedBy : null;
}

/** The snapshot fields for faults that students cause themselves, by closing their tab or going offline. */
function handsOn(act: Act, run: PlayingRun, progress: Progress | null, isStopped: boolean) {
  const { manualStep } = run;
  const step = act.break[run.done];
  const dueAtMs = manualStep === null || step === undefined || isStopped ? null : deadlineOf(step, run);
  const held = progress === null ? [] : heldOffline(run, progress);
  return {
    ...(manualStep !== null && {
      byHand: {
        do: manualStep.do,
        sites: manualStep.sites,
        done: manualStep.done,
        ...(manualStep.request && { request: manualStep.request }),
      },
    }),
    ...(dueAtMs !== null && { byHandUntilMs: dueAtMs }),
    ...(held.length > 0 && { heldOffline: held }),
  };
}

/** When the act advances automatically, in ms since the pod started. Null if nothing is scheduled. */
function goesOnMs(act: Act, run: PlayingRun, progress: Progress | null): number | null {
  const atMs = progress && nextTransitionAt(act, run, progress);
  return atMs === null ? null : atMs - run.startedAtMs;
}

/**
 * The teacher-only state. It includes the prediction counts, which the class sees only after the result. The caller
 * adds the inactive students.
 */
export function teacherSnapshot(lesson: Lesson, state: LessonState): Omit<TeacherSnapshot, "quiet"> {
  const { isOver } = state;
  const run = shownRun(state);
  const act = lesson.acts[run?.index ?? -1];
  const source = exerciseActFor(lesson, act);
  const lobbyScript = isOver
    ? "That is all for today. You can open the report from your phone."
    : "Open the address on the projector. Your phone becomes a city.";
  return {
    say: run === null || act === undefined ? lobbyScript : teacherScript(act, run),
    next: nextButtonLabel(lesson, { run, isOver }),
    position: positionOf(lesson, state),
    ...(run !== null && act !== undefined && isTakeawayNext(act, run) && { isTakeawayNext: true }),
    counts: act === undefined ? [] : countsOf(act, state),
    ...(source !== null && { functions: [...functionsIn(state, source.id)] }),
    ...(run?.step === "predict" &&
      citiesIn(run.formation) < (act ? citiesMeantFor(act) : 0) && { meantFor: act?.cities }),
    isStopped: state.stoppedAtMs !== null,
    ...(run?.step === "explain" && act && previewOf(act, state, run.index)),
  };
}

function previewOf(act: Act, state: LessonState, index: number): Partial<TeacherSnapshot> {
  const result = shownResultOf(state, index)?.result;
  if (result?.sentence === undefined) return {};
  const { lww, crdt, winner } = result.sentence;
  const unapproved = unapprovedIn(act, result, state);
  return {
    preview: { merge: { lww, crdt, winner }, unapproved },
    ...(unapproved.length > 0 && {
      next: "Show the typed words",
      say: "Some of you typed your own words. Let me read them first.",
    }),
  };
}

const requests: Readonly<Record<HandStep["do"], string>> = {
  crash: "If your phone tells you to close the tab, close it now. Everybody else, keep yours open.",
  isolate: "If your phone tells you to go offline, turn off Wi-Fi and mobile data. Keep the page open.",
  restart: "If you closed your tab, scan the code again. You get the same city and the same disk.",
  heal: "If you are offline, reconnect now.",
  promote: "One of you is on call: look at your phone. Compare the replicas’ logs, and promote one.",
  op: "If your phone asks you for a value, choose your own, and save it.",
  resolve: "One of you has to resolve the conflict. Read out the versions on your phone, and decide.",
};

function teacherScript(act: Act, run: ActRun): string {
  if (run.step === "predict") return act.say.predict;
  if (run.step !== "explain") return scriptWhilePlaying(act, run);
  const { result, showsTakeaway } = run;
  if (showsTakeaway && act.takeaway !== undefined) return act.takeaway.text;
  if (result === null && run.isPlayed)
    return "The sites are reporting what happened. The result is on its way.";
  if (result?.inconclusive !== undefined)
    return "This run cannot tell us who was right. Shall we run it again?";
  // The script's explanation describes the planned outcome, and must not be read out over another one.
  if (result?.isStillDown === true && result.missing !== undefined)
    return "Nobody can write yet: we are still waiting for a site to come back.";
  if (result?.truth != null && result.system === undefined && !expectedAnswers(act).includes(result.truth))
    return "This run turned out differently from the plan. Look at the figures: what did we do differently?";
  return [describeDecision(run), act.say.explain].filter(Boolean).join(" ");
}

function scriptWhilePlaying(act: Act, run: PlayingRun): string {
  const blocker = shownBlocker(run);
  if (blocker !== null) return describeBlocker(blocker).say;
  if (run.manualStep !== null) return requests[run.manualStep.do];
  return scriptBeforeFault(act, run) ?? act.say[scriptStepOf(act, run)];
}

/**
 * The step whose script applies. The `see` script assumes that every fault has been injected, so the `break` script
 * stays until then, even if the teacher has moved on.
 */
function scriptStepOf({ break: lines }: Act, { step, done, voting }: PlayingRun): ActRun["step"] {
  return done < lines.length || voting.is === "opening" ? "break" : step;
}

function actSnapshot({ acts }: Lesson, act: Act, index: number, state: LessonState): ActSnapshot {
  const shown = shownRun(state);
  const measured = shownResultOf(state, index)?.result ?? null;
  const result = measured && withoutUnapproved(act, measured, state);
  const isExplained = shown?.index === index ? shown.step === "explain" : result !== null;
  const isRevealed = isExplained && result !== null && result.truth !== null;
  const earlier = shownResultOf(
    state,
    acts.findIndex(({ id }) => id === act.compareWith),
  )?.result?.mechanism;
  const headline = result && headlineOf(act, result);
  const withholdsCrdt = acts.slice(index + 1).some(({ cluster }) => cluster.merge === "crdt");
  const answer = isRevealed ? act.predict?.answers.find((_, i) => i === result.truth) : undefined;
  const whyNot = isRevealed ? reasonsIn(act, result.truth) : null;
  return {
    id: act.id,
    title: act.title,
    minutes: act.minutes,
    system: result?.system?.words ?? actSystemLabel(act.cluster, act.runs),
    shows: act.result,
    ...(act.picture && { picture: act.picture }),
    asks: act.predict?.truth.metric ?? null,
    does: act.task.do,
    figures: figuresOf(act, withholdsCrdt),
    ...(act.compareWith !== undefined && { compareWith: act.compareWith }),
    result: result?.mechanism ? { ...result, mechanism: besideEarlier(result.mechanism, earlier) } : result,
    ...(headline && { headline }),
    ...(withholdsCrdt && { withholdsCrdt }),
    expected: isRevealed ? countsOf(act, state) : null,
    ...(act.predict && answer !== undefined && { solution: { ask: act.predict.ask, answer } }),
    ...(whyNot !== null && { whyNot }),
    ...(isExplained && act.takeaway !== undefined && { takeaway: act.takeaway }),
  };
}

/**
 * Explanations of the wrong answers. Null if there are none, or if the author expected a different outcome (as when
 * the class picks its own system), since they would then describe a different run.
 */
function reasonsIn({ predict }: Act, truth: number | null): string[] | null {
  const { whyNot } = predict ?? {};
  if (whyNot === undefined || truth === null) return null;
  if (whyNot[truth] && whyNot.includes("")) return null;
  return whyNot.map((why, answer) => (answer === truth ? "" : why));
}

export function countsOf({ id, predict }: Act, { answers }: LessonState): number[] {
  const given = Object.values(answers[id] ?? {});
  return (predict?.answers ?? []).map((_, index) => given.filter((each) => each === index).length);
}

function isForming(run: ActRun, progress: Progress | null): boolean {
  return run.step !== "explain" && ifPlaying(run)?.readiness !== "ready" && progress?.isReady !== true;
}

/** Tells the class what the next fault is waiting for. */
function waitingFor(act: Act, run: PlayingRun, progress: Progress | null): string | null {
  if (progress === null) return null;
  const blocker = shownBlocker(run);
  if (blocker !== null) return describeBlocker(blocker).status;
  if (isForming(run, progress)) return "The cluster is starting up.";
  if (run.manualStep !== null) return `${run.manualStep.done.length} of ${run.manualStep.sites.length} done.`;
  const gate = act.break[run.done]?.when;
  return gate === undefined || isGateUnreachable(gate, run)
    ? null
    : describeGate(gate, writesSinceLastStep(run, progress));
}

function describeGate(
  gate: Gate,
  { saved, fromCities }: ReturnType<typeof writesSinceLastStep>,
): string | null {
  const more = gate.saved - saved;
  if (more > 0) return `Waiting for ${formatCount(more, "more write")}.`;
  const cities = gate.fromCities - fromCities;
  if (cities <= 0) return null;
  return cities === 1 ? "Waiting for 1 more city to write." : `Waiting for ${cities} more cities to write.`;
}
