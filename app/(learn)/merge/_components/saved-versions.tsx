import { deleteDraft } from "@/app/_shared/drafts/store";
import { Button } from "@/app/_shared/ui/button";
import { ConfirmButton } from "@/app/_shared/ui/confirm";
import type { Exercise } from "@/lib/teaching/exercise/exercises";
import { type MergeDraft, openDraft, versionsOf } from "./drafts";

type SavedVersionsProps = {
  readonly exercise: Exercise;
  readonly draft: MergeDraft;
  readonly onOpen: (draft: MergeDraft) => void;
};

/** The versions of the exercise's code that this browser has. */
export function SavedVersions({ exercise, draft, onOpen }: SavedVersionsProps) {
  const others = versionsOf(exercise).filter(({ id }) => id !== draft.id);
  if (draft.revision === null && others.length === 0) return null;
  function remove(): void {
    deleteDraft("merge", draft.id);
    onOpen(openDraft(exercise));
  }
  return (
    <div className="flex flex-wrap items-start gap-x-6 gap-y-2">
      {draft.revision !== null && (
        <ConfirmButton
          text="Delete my code"
          size="small"
          question="Delete this version of your code?"
          explain="It is saved only in this browser. Other versions and exercises are kept."
          confirm="Delete"
          onConfirm={remove}
        />
      )}
      {others.length > 0 && (
        <details className="min-w-0 text-words">
          <summary className="text-muted">{`Other saved versions (${others.length})`}</summary>
          {others.map((other) => (
            <div key={other.id} className="mt-3">
              <pre translate="no" className="mb-1 font-mono text-caption wrap-anywhere whitespace-pre-wrap">
                {other.code}
              </pre>
              <Button size="small" onClick={() => onOpen(other)}>
                Open this version
              </Button>
            </div>
          ))}
        </details>
      )}
    </div>
  );
}
