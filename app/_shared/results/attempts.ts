import type { ActSnapshot } from "@/lib/protocol/lab/lesson";
import type { Attempt } from "@/lib/protocol/lab/poll";

/** The verdict on a choice's latest run. Null for any other result, as when the teacher switched the system. */
export function verdictOf({ choice, attempts, result }: ActSnapshot): string | null {
  const latest = attempts?.at(-1);
  if (latest === undefined || result?.requirements === undefined) return null;
  const outcome = latest.passed === null ? "has no verdict" : latest.passed ? "passed" : "failed";
  return `“${choice?.options[latest.option]}” ${outcome}.`;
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
