/**
 * Reads a lesson's state from a log of formats 2 to 8, without a conductor. Such a log has only the events that were
 * accepted. Each pod that it opened was a run, and the move before says how that began.
 */

import { must } from "../../../lib/kernel/assert";
import type { PodId, SeatId } from "../../../lib/protocol/ids";
import { picksIn } from "../../../lib/teaching/lesson/attempts";
import { startExplaining } from "../../../lib/teaching/lesson/phases";
import { isChoosing, polledIn, withoutPredictions } from "../../../lib/teaching/lesson/polls";
import { endRun, runsOf, runWithPod, updateRun } from "../../../lib/teaching/lesson/runs";
import type { Lesson } from "../../../lib/teaching/lesson/schema";
import { newPredictingRun } from "../../../lib/teaching/lesson/start-run";
import { type ActRun, type LessonState, lobby, type PredictingRun } from "../../../lib/teaching/lesson/state";
import { diff } from "../../lab/edits";
import type { LabEvent } from "../../lab/events";
import { countStudents } from "../../lab/seats";
import { foldLab, type LabState, podOf, reduceLab } from "../../lab/state";
import { seatsPresentAt } from "./attendance";
import { isMove, type Move, type OldEvent } from "./old-events";
import { applyPollEvent, withoutVotes } from "./polls";
import { restoreResult } from "./results";

/** A stored event, as the old lesson needs it and as today's lab does. */
type LogEntry = { readonly old: OldEvent | undefined; readonly events: readonly LabEvent[] };

type Reading = {
  readonly lesson: Lesson;
  lab: LabState;
  state: LessonState;
  /** The latest move, and the run that it was made in. */
  move: (Move & { readonly from: ActRun | null }) | null;
  /** The open run has left its prediction step. */
  isUnderWay: boolean;
  /** A bot ran an absent student's site, so that student's browser does not have the site's data. */
  hadStandIn: boolean;
  /** The latest run, as it began. */
  opened: PredictingRun | null;
  lastMs: number;
};

/** The events that give the lab its lesson's state, and its attendance. */
export function restoreLesson([first, ...log]: readonly LogEntry[]): readonly LabEvent[] {
  const lab = foldLab(first?.events ?? []);
  const { lesson } = must(lab.class, "only a lab with a lesson stores one");
  const reading: Reading = {
    lesson,
    lab,
    state: lobby,
    move: null,
    isUnderWay: false,
    hadStandIn: false,
    opened: null,
    lastMs: 0,
  };
  const attended = new Set<SeatId>();
  for (const { old, events } of log) {
    reading.lab = events.reduce(reduceLab, reading.lab);
    if (old === undefined) continue;
    const before = reading.state.run;
    reading.state = readEvent(reading, old);
    if (before === null && reading.state.run === null) continue;
    const shownBy = old.type === "pod-opened" && reading.move !== null ? reading.move : old;
    for (const { seatId } of seatsPresentAt(reading.lab, shownBy)) attended.add(seatId);
  }
  return [
    { type: "lesson-changed", edits: diff(lobby, restartIfInterrupted(reading, endIfOver(reading))) },
    { type: "attended", seats: [...attended] },
  ];
}

function readEvent(reading: Reading, event: OldEvent): LessonState {
  const { lesson, state } = reading;
  if ("atMs" in event) reading.lastMs = event.atMs;
  if (isMove(event)) return readMove(reading, event);
  switch (event.type) {
    case "pod-opened":
      return openRun(reading, event.pod);
    case "pod-closed": {
      const { pod, savedBy, savedByStudents = savedBy } = event;
      const round = runWithPod(state, pod)?.round ?? 0;
      const tallied =
        savedBy && savedByStudents
          ? updateRun(state, round, (run) => ({ ...run, tallies: { savedBy, savedByStudents } }))
          : state;
      return state.run?.pod === pod ? { ...endRun(tallied), review: state.review } : tallied;
    }
    case "incarnated":
      reading.hadStandIn ||= event.byStandIn;
      return state;
    case "measured":
      return updateRun(state, event.round, (run) => {
        const { memory, cluster } = podOf(reading.lab, run.pod);
        const endMs = run.result?.untilMs ?? reading.lastMs - run.startedAtMs;
        const result = restoreResult(event.result, memory?.view ?? { cluster, primary: null }, endMs);
        const watched = { fromMs: run.startedAtMs, toMs: run.startedAtMs + result.untilMs };
        return {
          ...startExplaining(run, watched.toMs),
          watched,
          isSealed: true,
          isPlayed: true,
          hasTraffic: true,
          result,
          tallies: event.tallies ?? run.tallies,
        };
      });
    case "review": {
      const ended = endIfOver(reading);
      reading.move = null;
      return { ...ended, slide: null, review: { round: event.round, showsTakeaway: false } };
    }
    case "takeaway": {
      const { review, run } = state;
      if (review !== null) return { ...state, slide: null, review: { ...review, showsTakeaway: event.show } };
      const shown = run && { ...startExplaining(run, reading.lastMs), showsTakeaway: event.show };
      return { ...state, slide: null, run: shown };
    }
    case "includeOptional":
      return { ...state, includesOptional: event.include };
    case "stop":
    case "go":
      return { ...state, stoppedAtMs: event.type === "stop" ? event.atMs : null };
    case "left":
      return reading.isUnderWay ? state : withoutVotes(lesson, state, [event.seat]);
    default:
      return applyPollEvent(lesson, state, event);
  }
}

function readMove(reading: Reading, move: Move): LessonState {
  const { lesson, state } = reading;
  const { type, code, maxSites } = move;
  const polled = polledIn(lesson, state);
  const isLeavingReview = state.review !== null;
  reading.move = { ...move, from: isLeavingReview ? null : state.run };
  if (type === "regroup") return state;
  const moved = { ...state, slide: null, review: null, stoppedAtMs: null };
  if (type === "choose" && polled !== null && code !== undefined)
    return { ...state, chosen: { ...state.chosen, [polled.act.runs ?? polled.act.id]: code } };
  if (maxSites !== undefined)
    return {
      ...moved,
      maxSites: { ...state.maxSites, [lesson.acts.findIndex(({ id }) => id === move.id)]: maxSites },
    };
  if (polled?.run.step !== "predict" || (type !== "next" && type !== "closeChoice")) return moved;
  reading.isUnderWay ||= type === "next" || polled.act.predict === null;
  const closesChoice = type === "closeChoice" || (isChoosing(polled) && !move.isSwitched);
  if (!closesChoice) return moved;
  const { option = polled.run.option ?? picksIn(polled).winner } = move;
  const run = { ...polled.run, option };
  reading.move = { ...move, from: run };
  const open = polledIn(lesson, moved);
  const keepsPredictions = open === null || polled.run.option === undefined || polled.run.option === option;
  return { ...(keepsPredictions ? moved : withoutPredictions(open)), run };
}

function openRun(reading: Reading, id: PodId): LessonState {
  const { lesson, lab, state } = reading;
  const { act, cluster, sites, customers, openedAtMs } = podOf(lab, id);
  const { type, from, here, step = "predict" } = must(reading.move, "a move opened the pod");
  const index = lesson.acts.findIndex((each) => each.id === act);
  // Closing a choice, or forming the cluster again, replaced a run that had not begun.
  const replaced = from?.index === index && ["next", "closeChoice", "regroup"].includes(type) ? from : null;
  if (replaced === null) reading.isUnderWay = step !== "predict";
  const round = Number(id.replace("pod-", ""));
  const begun = newPredictingRun(
    { index, round, option: replaced?.option, formation: { cluster, sites, customers } },
    { atMs: openedAtMs, here },
  );
  // Up to format 6, a city's count of students included a bot that shared the city.
  const run = { ...begun, attendance: Math.min(begun.attendance, countStudents(lab.seats)) };
  const past = runsOf(state).filter((each) => each.round !== replaced?.round);
  const opened = { ...state, past, run, rounds: round, isOver: false };
  reading.opened = run;
  if (step === "explain") return { ...opened, run: startExplaining(run, openedAtMs) };
  if (lesson.acts[index]?.choice === undefined || (step !== "break" && step !== "see")) return opened;
  return { ...opened, run: { ...run, option: picksIn(must(polledIn(lesson, opened), "the run")).winner } };
}

/** A move forward that opened no pod went past the last act. */
function endIfOver({ state, move }: Reading): LessonState {
  const isOver = state.run === null && (move?.type === "next" || move?.type === "skip");
  return isOver ? { ...state, isOver } : state;
}

/** The log does not say how far a script had come, so the act starts again on a new pod. */
function restartIfInterrupted({ isUnderWay, hadStandIn, opened }: Reading, state: LessonState): LessonState {
  const { run } = state;
  if (run === null || opened === null || run.result !== null || !(isUnderWay || hadStandIn)) return state;
  const round = state.rounds + 1;
  const nowMs = Date.now();
  const again = { round, pod: `pod-${round}` as PodId, startedAtMs: nowMs, sinceMs: nowMs };
  return {
    ...endRun(state),
    rounds: round,
    run: { ...opened, ...again, option: run.option, isRestarted: true },
  };
}
