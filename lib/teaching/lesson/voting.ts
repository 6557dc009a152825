/** Lets a class vote only while it is partitioned, so that each side adds its own votes to the same total. */

import { unreachable } from "../../kernel/assert";
import type { SiteId } from "../../protocol/ids";
import { votesKey } from "../../protocol/lab/holding";
import { type Voting, votingDelayMs } from "../../protocol/lab/voting";
import type { Progress } from "./events";
import { withTurnForAll } from "./pace";
import type { Act } from "./schema";
import type { ActRun, PlayingRun, VotingPhase } from "./state";

/** For the buttons to close, and for the votes in flight to arrive. */
const closingMs = 1_500;
/** A phone that has just returned needs a moment to report its votes. */
const reportingMs = 3_000;

/** The index of the step after which the class is partitioned, or -1. */
function partitionStepOf(act: Pick<Act, "break">): number {
  return act.break.findLastIndex((step) => step.do === "partition" || step.do === "isolate");
}

export function canVoteApart(act: Pick<Act, "task" | "break">): boolean {
  return (
    (act.task.do === "vote" || act.task.do === "edit") &&
    act.task.by === "site" &&
    partitionStepOf(act) !== -1
  );
}

type Window = Pick<Voting, "forMs" | "lastCallMs">;

/**
 * Offline sites have the last third of the window to themselves. Otherwise the connected side would have both the
 * largest total and the latest, and last-write-wins would seem to keep the largest. That third shrinks if a large
 * class needs the time for its turns.
 */
function windowOf(act: Act, run: ActRun, turnMs: number | undefined): Window {
  const { apartMs = 0 } = act.task;
  const forMs = withTurnForAll(apartMs, turnMs);
  const hasLastCall = act.task.do === "vote" && offlineVotersOf(act, run).length > 0;
  return { forMs, lastCallMs: hasLastCall ? forMs - withTurnForAll((apartMs * 2) / 3, turnMs) : 0 };
}

export function trackVoting(
  act: Act,
  run: PlayingRun,
  atMs: number,
  { turnMs, failed }: Progress,
): PlayingRun {
  if (act.task.apartMs === undefined || run.done <= partitionStepOf(act)) return run;
  // The teacher may heal the network at any time.
  const isApart = offlineVotersOf(act, run).length === 0 || failed?.isolated.length !== 0;
  const voting = nextPhase(run, atMs, windowOf(act, run, turnMs), isApart);
  return voting === run.voting ? run : { ...run, voting };
}

function nextPhase(
  run: PlayingRun,
  atMs: number,
  { forMs, lastCallMs }: Window,
  isApart: boolean,
): VotingPhase {
  const { voting } = run;
  const isOver = "untilMs" in voting && atMs >= voting.untilMs;
  const needsVotes = isApart && run.blockedBy === "needs-writes";
  const closing = { is: "closing", untilMs: atMs + closingMs } as const;
  const isHurried = run.fastForwardedStep === run.done;
  switch (voting.is) {
    case "waiting":
      return { is: "opening", untilMs: atMs + votingDelayMs };
    case "opening":
      if (isHurried) return closing;
      return isOver ? { is: "open", untilMs: atMs + forMs } : voting;
    case "open":
    case "last-call":
      if (isOver && needsVotes && run.steps.every(({ offline }) => offline.length === 0))
        return { is: "extended" };
      if (isOver || isHurried || !isApart) return closing;
      return voting.is === "open" && atMs >= voting.untilMs - lastCallMs
        ? { ...voting, is: "last-call" }
        : voting;
    case "closing":
      return isOver ? { is: "closed" } : voting;
    case "closed":
      return needsVotes ? { is: "reporting", untilMs: atMs + reportingMs } : voting;
    case "reporting":
      if (!needsVotes) return { is: "closed" };
      return isOver ? { is: "extended" } : voting;
    case "extended":
      return needsVotes ? voting : closing;
    default:
      return unreachable(voting);
  }
}

/** The script and the result wait, because a button is about to open or may still be open. */
export function isHeldForVoting({ voting: { is } }: PlayingRun): boolean {
  return is === "opening" || is === "open" || is === "last-call" || is === "closing";
}

/** The sites that were told to go offline and vote alone. */
export function offlineVotersOf(act: Act, { steps }: ActRun): SiteId[] {
  if (act.task.apartMs === undefined) return [];
  return steps.flatMap((step, i) => (step.do === "isolate" && act.break[i]?.byHand ? step.sites : []));
}

/** What pages are told. Undefined if the act has no voting window. */
export function votingOf(
  act: Act,
  run: ActRun,
  { turnMs, isStopped }: { readonly turnMs: number | undefined; readonly isStopped: boolean },
): Voting | undefined {
  if (act.task.apartMs === undefined) return undefined;
  const before = act.break
    .slice(0, partitionStepOf(act))
    .reduce(
      (sum, step) =>
        sum + (step.do === "op" && step.op.f === "increment" && step.op.key === votesKey ? step.op.by : 0),
      0,
    );
  const common = {
    offline: offlineVotersOf(act, run),
    ...(before > 0 && { before }),
    ...windowOf(act, run, turnMs),
  };
  if (run.step === "predict") return { ...common, is: "waiting" };
  if (run.step === "explain") return { ...common, is: "closed" };
  const { voting } = run;
  if (voting.is === "closing" || voting.is === "reporting") return { ...common, is: "closed" };
  const earlyMs = voting.is === "open" ? common.lastCallMs : 0;
  return {
    ...common,
    is: voting.is,
    ...("untilMs" in voting && !isStopped && { untilMs: voting.untilMs - earlyMs - run.startedAtMs }),
  };
}
