import { CircleCheck } from "lucide-react";
import { ConfirmButton } from "@/app/_shared/ui/confirm";
import { exercises } from "@/lib/teaching/exercise/exercises";
import type { Progress } from "./use-progress";

export const SolvedMark = () => (
  <CircleCheck role="img" aria-label="Solved" className="size-5 shrink-0 text-text" />
);

type ExerciseListProps = {
  readonly at: number;
  readonly progress: Progress;
  readonly onGo: (at: number) => void;
};

export function ExerciseList({ at, progress, onGo }: ExerciseListProps) {
  const solved = exercises.filter(({ id }) => progress.isSolved(id)).length;
  return (
    <div className="text-words">
      <details>
        <summary className="text-muted">{`All exercises (${solved} solved)`}</summary>
        <ol className="my-2 grid gap-x-6 lg:grid-cols-2">
          {exercises.map(({ id, concept }, index) => (
            <li key={id}>
              <button
                type="button"
                aria-current={index === at}
                className="flex min-h-11 items-center gap-2 text-left hover:text-accent aria-[current=true]:font-strong"
                onClick={() => onGo(index)}
              >
                {`${index + 1}. ${concept}`}
                {progress.isSolved(id) && <SolvedMark />}
              </button>
            </li>
          ))}
        </ol>
        {solved > 0 && (
          <ConfirmButton
            text="Reset progress"
            size="small"
            question="Mark all exercises as unsolved?"
            explain="Your code is kept."
            confirm="Reset"
            onConfirm={progress.reset}
          />
        )}
      </details>
    </div>
  );
}
