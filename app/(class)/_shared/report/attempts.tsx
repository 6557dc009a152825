import { AttemptsTable } from "@/app/_shared/results/attempts-table";
import { AuthoredText } from "@/app/_shared/ui/lesson-language";
import type { ClassReport } from "@/lib/protocol/lab/class-report";

export function verdictWord(passed: boolean | null): string {
  if (passed === null) return "no verdict";
  return passed ? "passed" : "failed";
}

/** Each choice's measurements by option, then its attempts in the order in which they ran. */
export function Attempts({ acts }: Pick<ClassReport, "acts">) {
  return acts.map(
    ({ id, choice, attempts = [] }) =>
      choice &&
      attempts.length > 0 && (
        <div key={id} className="break-inside-avoid border-t border-line py-3 first:border-t-0">
          <h3 className="text-xl font-strong tracking-[-0.02em]">
            <AuthoredText>{choice.ask}</AuthoredText>
          </h3>
          <AttemptsTable choice={choice} attempts={attempts} className="text-label sheet:text-xl" />
          <ol className="mt-2 text-words text-muted">
            {[...attempts.entries()].map(([i, { option, passed, votes }]) => (
              <li key={i}>
                Attempt {i + 1}: <AuthoredText>“{choice.options[option]}”</AuthoredText>
                {votes.some((count) => count > 0) &&
                  `, picked by ${votes[option]} of ${votes.reduce((sum, count) => sum + count)}`}
                , {verdictWord(passed)}.
              </li>
            ))}
          </ol>
        </div>
      ),
  );
}
