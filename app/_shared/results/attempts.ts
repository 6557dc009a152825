import type { ActSnapshot } from "@/lib/protocol/lab/lesson";
import type { ActChoice, Attempt } from "@/lib/protocol/lab/poll";

/** Whether the act's result is that of one of its options. A system that the teacher switched to is not one. */
export function isAttempt(act: ActSnapshot): act is ActSnapshot & { readonly choice: ActChoice } {
  return act.choice !== undefined && act.result?.verdict.requirements != null && !act.result.notes.system;
}

/** The verdict on a choice's latest run. Null for any other result. */
export function verdictOf(act: ActSnapshot): string | null {
  const latest = act.attempts?.at(-1);
  if (latest === undefined || !isAttempt(act)) return null;
  const outcome = latest.passed === null ? "has no verdict" : latest.passed ? "worked" : "failed";
  return `“${act.choice.options[latest.option]}” ${outcome}.`;
}

/** Invites the class to vote on a choice. */
export function invitationAfter(attempts: readonly Attempt[] = []): string {
  if (attempts.length === 0) return "You choose.";
  const isUnsolved = attempts.at(-1)?.passed === false && !attempts.some(({ passed }) => passed);
  return isUnsolved ? "Not yet. Choose again." : "Choose again.";
}

/** The labels of the options that had this verdict in some run. */
export function optionsThat(passed: boolean, { choice, attempts }: ActSnapshot): readonly string[] {
  return (
    choice?.options.filter((_, i) => attempts?.some((run) => run.option === i && run.passed === passed)) ?? []
  );
}
