import { isAttempt } from "@/app/_shared/results/attempts";
import type { Command } from "@/lib/protocol/lab/command";
import type { LessonSnapshot } from "@/lib/protocol/lab/lesson";
import { entryAfter, runningOrder } from "@/lib/teaching/lesson/running-order";
import { actNumber } from "@/lib/teaching/lesson/upcoming";

/** An act that a command would start again, at the cost of its result or of the run in progress. */
export type Rerun = {
  readonly id: string;
  readonly number: string;
  readonly isCurrent: boolean;
  readonly hasResult: boolean;
};

/** Null if the command loses nothing. */
export function rerunBy(command: Command, lesson: LessonSnapshot): Rerun | null {
  const index = actStartedBy(command, lesson) ?? -1;
  const target = lesson.acts[index];
  // A merge exercise measures nothing, and the students' functions survive a restart.
  if (target === undefined || target.does === "merge") return null;
  const step = lesson.act?.index === index ? lesson.act.step : null;
  // Choosing again keeps the attempt.
  if (command.do === "back" && step === "explain" && isAttempt(target)) return null;
  const hasResult = target.result !== null || step === "explain";
  if (!hasResult && (step === null || step === "predict")) return null;
  return { id: target.id, number: actNumber(lesson.acts, index), isCurrent: step !== null, hasResult };
}

function actStartedBy(command: Command, lesson: LessonSnapshot): number | null {
  const { act, acts, stop } = lesson;
  const current = act?.index ?? -1;
  const upcoming = (skipOptional?: boolean) =>
    entryAfter(runningOrder(lesson), stop?.id ?? acts[current]?.id, skipOptional)?.index ?? null;
  switch (command.do) {
    case "next":
      return act === null || act.step === "explain" ? upcoming(command.skipOptional) : null;
    case "skip":
      return upcoming(command.skipOptional);
    case "back":
      // From a prediction, Back shows the previous act's result and leaves it intact.
      return act?.step === "predict" ? null : current;
    case "choose":
      return current;
    case "act":
      return acts.findIndex(({ id }) => id === command.id);
    default:
      return null;
  }
}
