import { besideEarlier } from "../../analysis/diagrams/mechanisms/latency";
import type { Cluster } from "../../protocol/cluster";
import { formatCount } from "../../protocol/format";
import type { SeatId } from "../../protocol/ids";
import type { ActSnapshot, LessonSnapshot } from "../../protocol/lab/lesson";
import { describeBlocker, shownBlocker } from "./blockers";
import { deadlineOf, heldOffline, offlineForMs } from "./by-hand";
import { withOption } from "./choice";
import { conclusionTablesOf } from "./conclusion";
import { figuresOf } from "./defaults";
import type { Progress } from "./events";
import { headlineOf } from "./headline";
import { ifPlaying } from "./phases";
import { publicChoice, publicPolls } from "./poll-snapshot";
import { countsIn, firstVoteIn } from "./polls";
import { recapOf } from "./recap";
import { actOf, heldRunOf, isFinished, shownResultOf, shownRun } from "./runs";
import { type Act, type Gate, type Lesson, languageOf } from "./schema";
import type { ActRun, LessonState, PlayingRun } from "./state";
import { currentStop, shownStop } from "./stops";
import { solvedBy, taskOf } from "./submissions";
import { chosenSystem, systemLabelOf } from "./system-label";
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
  const act = actOf(lesson, run);
  const lang = languageOf(lesson);
  const playing = ifPlaying(run);
  const isStopped = state.stoppedAtMs !== null;
  const voting = run && act && votingOf(act, run, { turnMs: now.progress?.turnMs, isStopped });
  const blockedBy = playing && shownBlocker(playing);
  const forMs = act ? offlineForMs(act, now.progress?.turnMs) : null;
  const recap = recapOf(lesson, state);
  const isOver = isFinished(state);
  const acts = lesson.acts.map((each, index) => ({
    ...actSnapshot(lesson, each, index, state),
    ...(now.switched && index === state.run?.index && { system: chosenSystem(now.switched).words }),
  }));
  const stop = currentStop(lesson, state);
  return {
    name: lesson.name,
    ...(lang !== undefined && { lang }),
    minutes: lesson.minutes,
    ...(lesson.opening !== undefined && { opening: lesson.opening }),
    ...(state.slide !== null && { slide: state.slide }),
    ...(recap && { recap }),
    ...(isOver &&
      lesson.conclusion !== undefined && {
        conclusion: lesson.conclusion,
        tables: conclusionTablesOf(lesson, (index) => Boolean(acts[index]?.result)),
      }),
    ...(lesson.stops && {
      stops: lesson.stops.map(({ id, title, after }) => ({ id, title, ...(after && { after }) })),
    }),
    ...(stop && { stop: shownStop(state, stop, now.isHere) }),
    acts,
    act:
      run === null || act === undefined
        ? null
        : {
            index: run.index,
            id: act.id,
            step: run.step,
            round: run.round,
            ...(state.review !== null && heldRunOf(state) === undefined && { isReview: true }),
            sinceMs: Math.max(0, run.sinceMs - run.startedAtMs),
            ...(run.step === "explain" &&
              run.showsTakeaway &&
              state.slide === null && { showsTakeaway: true }),
            task: taskOf(act),
            ...publicPolls({ state, act, run }, now.isHere),
            ...(state.slide === "terms" && { terms: act.terms }),
            ...(state.slide === "remedy" && act.remedy && { terms: [act.remedy] }),
            ...(act.premises?.length && run.step === "predict" && { premises: act.premises }),
            ...(act.view && { view: act.view }),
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
    isOver,
  };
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

function actSnapshot({ acts }: Lesson, written: Act, index: number, state: LessonState): ActSnapshot {
  const shown = shownRun(state);
  const run = shownResultOf(state, index);
  const act = withOption(written, run?.option);
  const result = run?.result ?? null;
  const isExplained = shown?.index === index ? shown.step === "explain" : result !== null;
  const truth = result?.verdict.truth ?? null;
  const isRevealed = run !== undefined && isExplained && truth !== null;
  const earlier = shownResultOf(
    state,
    acts.findIndex(({ id }) => id === act.compareWith),
  )?.result?.notes.mechanism;
  const mechanism = result?.notes.mechanism;
  const headline = result && headlineOf(act, result);
  const withholdsCrdt = acts.slice(index + 1).some(({ cluster }) => cluster.merge === "crdt");
  const answer = isRevealed ? act.predict?.answers.find((_, i) => i === truth) : undefined;
  const whyNot = isRevealed ? reasonsIn(act, truth) : null;
  return {
    id: act.id,
    title: act.title,
    minutes: act.minutes,
    system:
      result?.notes.system?.words ??
      (act.choice && run?.option === undefined ? "Chosen by the class" : systemLabelOf(act)),
    shows: act.result,
    ...(act.picture && { picture: act.picture }),
    asks: act.predict?.truth.metric ?? null,
    does: act.task.do,
    figures: figuresOf(act, withholdsCrdt),
    ...(act.compareWith !== undefined && { compareWith: act.compareWith }),
    result: mechanism
      ? { ...result, notes: { ...result.notes, mechanism: besideEarlier(mechanism, earlier) } }
      : result,
    ...(headline && { headline }),
    ...(withholdsCrdt && { withholdsCrdt }),
    expected: isRevealed ? countsIn({ state, act, run }, "revote") : null,
    ...(isRevealed && firstVoteIn({ state, act, run })),
    ...publicChoice(state, act, index),
    ...(act.optional && { optional: true }),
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

function isForming(run: ActRun, progress: Progress | null): boolean {
  return run.step !== "explain" && ifPlaying(run)?.readiness !== "ready" && progress?.isReady !== true;
}

/** Tells the class what the next fault is waiting for. */
function waitingFor(act: Act, run: PlayingRun, progress: Progress | null): string | null {
  if (progress === null) return null;
  const blocker = shownBlocker(run);
  if (blocker !== null) return describeBlocker(blocker).status;
  if (isForming(run, progress)) return "The cluster is starting up.";
  if (run.manualStep !== null)
    return `${run.manualStep.done.length} of ${formatCount(run.manualStep.sites.length, "student")} done.`;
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
  return cities === 1 ? "Waiting for 1 more site to write." : `Waiting for ${cities} more sites to write.`;
}
