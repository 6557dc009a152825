"use client";
import { ChevronLeft, ChevronRight } from "lucide-react";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { replaceQuery } from "@/app/_shared/drafts/address";
import { saveDraft } from "@/app/_shared/drafts/store";
import { ExerciseWorkspace } from "@/app/_shared/exercise/exercise-workspace";
import { idsInQuery, listHref, withSet } from "@/app/_shared/homework/links";
import { Button, buttonClass } from "@/app/_shared/ui/button";
import { CopyLink } from "@/app/_shared/ui/copy-link";
import { lazyComponent } from "@/app/_shared/ui/lazy-component";
import { MessagePage } from "@/app/_shared/ui/message-page";
import { isSingleFile, pageAddress, pageHref } from "@/app/_shared/ui/page-links";
import { PagePlaceholder } from "@/app/_shared/ui/page-placeholder";
import { trimLink } from "@/app/_shared/ui/trim-link";
import { saveSolved } from "@/app/(learn)/_shared/drafts/merge-work";
import { LazyKeepProgress } from "@/app/(learn)/_shared/progress/lazy-keep-progress";
import { must } from "@/lib/kernel/assert";
import { err, ok, type Result } from "@/lib/kernel/result";
import { exercises } from "@/lib/teaching/exercise/exercises";
import { lastEditedExercise, type MergeDraft, openDraft } from "./drafts";
import { ExerciseList, SolvedMark } from "./exercise-list";
import { linkOf, solutionInLink } from "./link";
import { SavedVersions } from "./saved-versions";
import { useProgress } from "./use-progress";

const ShareProgress = lazyComponent(
  async () => (await import("@/app/(learn)/_shared/progress/share-progress")).ShareProgress,
);

/** Entry point of the merge page. The page is static, so the exercise is read from the URL in the browser. */
export function ExerciseEntry() {
  const [draft, setDraft] = useState<Result<MergeDraft, string> | null>(null);
  useEffect(() => {
    const read = () => {
      // Unmounts the workshop, whose state belongs to the previous address.
      setDraft(null);
      void draftFromUrl().then(setDraft);
    };
    read();
    addEventListener("hashchange", read);
    return () => removeEventListener("hashchange", read);
  }, []);
  if (draft === null) return <PagePlaceholder title="Merge exercises" />;
  if (draft.ok) return <Workshop opened={draft.value} />;
  return (
    <MessagePage
      title="This exercise cannot be opened"
      actions={
        <a href={pageHref("merge")} className={buttonClass("main", "normal")}>
          Go to the exercises
        </a>
      }
    >
      <p role="alert">{draft.error}</p>
    </MessagePage>
  );
}

/** Shows one exercise at a time, with navigation, autosave and progress. */
function Workshop({ opened }: { readonly opened: MergeDraft }) {
  const [draft, setDraft] = useState(opened);
  const progress = useProgress();
  const [setIds] = useState(() => idsInQuery(pageAddress().search));
  const isHomework = setIds.length > 0;
  // Code that came from a link must survive a visit to another exercise.
  const visited = useRef(new Map<string, MergeDraft>());
  // The code editor reads its text only when it mounts.
  const [workspaceKey, setWorkspaceKey] = useState(0);
  // The editor can report two changes before a render; a stale revision would look like another tab's edit.
  const latest = useRef(opened);
  const at = exercises.findIndex(({ id }) => id === draft.exercise);
  const exercise = must(exercises[at], "there is always an exercise");

  function update(next: MergeDraft): void {
    latest.current = next;
    setDraft(next);
    replaceQuery(withSet(`?exercise=${next.exercise}`, setIds));
  }
  function open(next: MergeDraft): void {
    update(next);
    setWorkspaceKey(workspaceKey + 1);
  }
  function goTo(index: number): void {
    const next = must(exercises[index], "only existing exercises are offered");
    visited.current.set(exercise.id, draft);
    open(visited.current.get(next.id) ?? openDraft(next));
  }
  function write(code: string): void {
    const saved = saveDraft("merge", latest.current, { exercise: exercise.id, code });
    update({ ...latest.current, ...saved, code });
  }
  const corner = (
    <nav aria-label="Exercises" className="flex items-center gap-2 whitespace-nowrap">
      {progress.isSolved(exercise.id) && <SolvedMark />}
      {isHomework ? (
        <a href={listHref(setIds)} className="py-2.5 underline underline-offset-4">
          Back to the homework
        </a>
      ) : (
        <>
          {at + 1} of {exercises.length}
          <Step label="Previous exercise" to={at - 1} onGo={goTo}>
            <ChevronLeft />
          </Step>
          <Step label="Next exercise" to={at + 1} onGo={goTo}>
            <ChevronRight />
          </Step>
        </>
      )}
    </nav>
  );
  const nextExercise = exercises[at + 1] === undefined ? undefined : () => goTo(at + 1);
  return (
    <ExerciseWorkspace
      key={workspaceKey}
      exercise={exercise}
      code={draft.code}
      onCode={write}
      onTried={({ wrong, code }) => wrong === 0 && saveSolved(exercise.id, code)}
      storage={
        <>
          <LazyKeepProgress isItemDone={progress.isSolved(exercise.id)} />
          <SavedVersions exercise={exercise} draft={draft} onOpen={open} />
          {!isHomework && <ExerciseList at={at} progress={progress} onGo={goTo} />}
        </>
      }
      corner={corner}
      aside={
        isHomework || isSingleFile ? (
          <ShareProgress className={buttonClass("quiet", "large")} />
        ) : (
          <CopyLink link={() => linkOf(draft)} className={buttonClass("quiet", "large")} />
        )
      }
      onNext={isHomework ? () => location.assign(listHref(setIds)) : nextExercise}
    />
  );
}

type StepProps = {
  readonly label: string;
  readonly to: number;
  readonly onGo: (at: number) => void;
  readonly children: ReactNode;
};

function Step({ label, to, onGo, children }: StepProps) {
  return (
    <Button
      aria-label={label}
      size="large"
      className="border-transparent bg-sunken"
      disabled={exercises[to] === undefined}
      onClick={() => onGo(to)}
    >
      {children}
    </Button>
  );
}

/** The code in the link, else the exercise named in the address, else the one edited last, else the first. */
async function draftFromUrl(): Promise<Result<MergeDraft, string>> {
  const shared = await solutionInLink(pageAddress().hash.slice(1));
  if (!shared.ok) return shared;
  const named = shared.value?.exercise ?? new URLSearchParams(trimLink(pageAddress().search)).get("exercise");
  const wanted = named || lastEditedExercise();
  const exercise = exercises.find(({ id }) => id === wanted);
  if (named && exercise === undefined)
    return err(`There is no exercise called ${named.slice(0, 60)}. The link may be incomplete.`);
  return ok(openDraft(exercise ?? must(exercises[0], "there is always an exercise"), shared.value?.code));
}
