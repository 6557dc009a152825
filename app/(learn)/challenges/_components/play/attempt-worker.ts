import { serve } from "@/app/_shared/worker/serve";
import type { Attempt } from "@/lib/teaching/challenge/attempt";
import { type FixVerdict, judgeFix } from "@/lib/teaching/challenge/fix";
import { type AttemptFrame, framesOf } from "@/lib/teaching/challenge/frames";
import { judgeAttempt, judgeHolds, type Verdict } from "@/lib/teaching/challenge/verdict";
import { type RepairedRun, repairedRunOf } from "./repaired-run";

/** An attempt, simulated to its end. The page reveals it turn by turn. */
export type Simulation = {
  readonly attempt: Attempt;
  readonly frames: readonly AttemptFrame[];
  readonly verdict: Verdict;
  readonly fixVerdict: FixVerdict | null;
  /** The reply to "The claim is true". */
  readonly holdsReply: string;
  readonly diagram: RepairedRun | null;
};

serve((attempt: Attempt): Simulation => {
  const { challenge, fix } = attempt;
  const fixVerdict = fix === null ? null : judgeFix(attempt);
  const verdict = fixVerdict?.verdict ?? judgeAttempt(attempt);
  return {
    attempt,
    frames: framesOf(attempt),
    verdict,
    fixVerdict,
    holdsReply: judgeHolds(challenge).text,
    diagram: fix === null ? repairedRunOf(attempt) : null,
  };
});
