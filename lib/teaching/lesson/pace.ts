/** Students in a large class take turns, so that together they stay within an act's write budget. */

import { everySiteWrites } from "../../protocol/deciders";
import type { Act, BreakVerb } from "./schema";
import { tasks } from "./tasks";

/** Writes a second that one access point and a primary on a slow phone can carry. */
const classBudget = 60;
/** The same for writes that cost more: those that are larger than a vote, need consensus or are forwarded from every city. */
const costlyWriteBudget = 35;
/**
 * Votes that cross in flight overwrite each other under last-write-wins, without any fault. At this rate and 20 ms
 * between sites that is about a fifth of them, which still lets a partition stand out.
 */
const concurrentVoteBudget = 15;
/** Nobody needs to be told to wait for less, so a small class is not paced. */
const minTurnMs = 1_000;
/** A site that is cut off sends nothing until the heal, and its student should have several votes at stake. */
const maxOfflineTurnMs = 3_000;
/** Time to notice that one's turn has come, and to tap. */
const reactionMs = 3_000;

/** The time between one student's writes, or undefined if they may write at will. */
export function turnMsOf(act: Act, mode: string, students: number): number | undefined {
  const { botAction, isOncePerSite } = tasks[act.task.do];
  if (botAction === null || isOncePerSite) return undefined;
  return turnMsWithin(students, act.writesPerSec ?? defaultBudgetOf(act, mode));
}

function defaultBudgetOf({ task, cities }: Act, mode: string): number {
  if (task.do !== "vote") return costlyWriteBudget;
  if (everySiteWrites(mode)) return concurrentVoteBudget;
  const isForwarded = task.by === "site" && cities === undefined;
  return mode === "consensus" || isForwarded ? costlyWriteBudget : classBudget;
}

/** The same for a budget in writes a second. */
export function turnMsWithin(students: number, budget = classBudget): number | undefined {
  const turnMs = Math.round((1000 * students) / budget);
  return turnMs < minTurnMs ? undefined : turnMs;
}

/** Lengthens a fault until every student has had a turn during it. */
export function withTurnForAll(ms: number, turnMs: number | undefined): number {
  return turnMs === undefined ? ms : Math.max(ms, turnMs + reactionMs);
}

const isRepair = (step: BreakVerb | undefined) => step?.do === "heal" || step?.do === "restart";

/** The wait before a step, in a class of this pace. A scripted fault keeps its length, since its act may depend on it. */
export function afterMsOf(step: BreakVerb, turnMs: number | undefined): number {
  return isRepair(step) && step.byHand !== undefined ? withTurnForAll(step.afterMs, turnMs) : step.afterMs;
}

/** The wait before the result, in a class of this pace. */
export function seeMsOf(act: Act, turnMs: number | undefined): number {
  return isRepair(act.break.at(-1)) ? act.seeMs : withTurnForAll(act.seeMs, turnMs);
}

export type Pace = { readonly turnMs: number | undefined; readonly isCutOff?: boolean };

/** One student's turns in one run of an act. A turn that is not taken is kept, but turns do not add up. */
export type Turns = {
  readonly waitMs: (nowMs: number, pace: Pace) => number;
  /** Takes the turn, if it has come. */
  readonly take: (nowMs: number, pace: Pace) => boolean;
};

/** `phase`, from 0 to 1, spreads the first turns over one round. Otherwise the class would vote in waves. */
export function createTurns(startMs: number, phase: number): Turns {
  let last = { atMs: startMs, share: phase };
  function waitMs(nowMs: number, { turnMs = 0, isCutOff }: Pace): number {
    const everyMs = isCutOff ? Math.min(turnMs, maxOfflineTurnMs) : turnMs;
    return Math.max(0, last.atMs + last.share * everyMs - nowMs);
  }
  return {
    waitMs,
    take(nowMs, pace) {
      if (waitMs(nowMs, pace) > 0) return false;
      last = { atMs: nowMs, share: 1 };
      return true;
    },
  };
}
