import { AuthoredText, quotable } from "@/app/_shared/ui/lesson-language";
import type { OwnPrediction } from "@/lib/protocol/lab/seat";

/** Each question that the reader answered, with their answer and the right one. */
export function OwnPredictions({ predictions }: { readonly predictions: readonly OwnPrediction[] }) {
  return (
    <ol>
      {[...predictions.entries()].map(([i, { ask, answer, truth }]) => (
        <li
          key={i}
          className="grid grid-cols-1 gap-x-4 border-t border-line py-2.5 text-words first:border-t-0 sheet:grid-cols-3"
        >
          <p className="text-muted">
            <AuthoredText>{ask}</AuthoredText>
          </p>
          <p>
            You predicted <AuthoredText>“{quotable(answer)}”</AuthoredText>.
          </p>
          <p className="font-strong">
            {truth === null ? (
              "The run marked no answer."
            ) : truth === answer ? (
              "You were right."
            ) : (
              <>
                The answer is <AuthoredText>“{quotable(truth)}”</AuthoredText>.
              </>
            )}
          </p>
        </li>
      ))}
    </ol>
  );
}
