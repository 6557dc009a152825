import { useMemo } from "react";
import { Button } from "@/app/_shared/ui/button";
import { Notice } from "@/app/_shared/ui/notice";
import type { LessonContent } from "@/app/(teach)/_shared/lesson-drafts/draft";
import { readSource, sourceWarnings } from "@/lib/teaching/lesson/files/lesson-file";
import { warningsOf } from "@/lib/teaching/lesson/warnings";
import { runsPerTrial, type Trial } from "./use-trial";
import { describeProblemPath } from "./yaml-view";

/** Likely mistakes that do not stop the lesson from running. Only the act `at` has been simulated. */
export function Warnings({ lesson, source, at, runs }: LessonContent & Pick<Trial, "runs"> & { at: number }) {
  const inYaml = useMemo(() => (source === undefined ? [] : sourceWarnings(source)), [source]);
  const finished = runs.length === runsPerTrial ? runs : [];
  const warnings = inYaml.concat(
    ...lesson.acts.map((_, i) => warningsOf(lesson, i, i === at ? finished : [])),
  );
  const lines = [...new Set(warnings.map((each) => `${describeProblemPath(each)}: ${each.expected}`))];
  if (lines.length === 0) return null;
  return (
    <Notice look="warn" title="Check this before class">
      <ul>
        {lines.map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
    </Notice>
  );
}

export function InvalidSource({
  text,
  onDiscard,
}: {
  readonly text: string;
  /** Null if there is no valid version to go back to. */
  readonly onDiscard: (() => void) | null;
}) {
  const read = useMemo(() => readSource(text), [text]);
  return (
    <Notice look="warn" title="The file has an error">
      {!read.ok && <p>{read.error}</p>}
      {onDiscard === null ? (
        <p>Correct the text above. The lesson opens as soon as it is valid.</p>
      ) : (
        <>
          <p>
            Fix it under File before making other changes. Until then, links and classes use the last valid
            version.
          </p>
          <Button size="small" className="mt-2" onClick={onDiscard}>
            Restore the last valid version
          </Button>
        </>
      )}
    </Notice>
  );
}

/** Rows go with their act, but only the teacher can tell whether the sentences still hold. */
export function ConclusionReminder({ text, onOpen }: { readonly text: string; readonly onOpen: () => void }) {
  return (
    <Notice title="You removed an act. Is the ending still true?">
      <p>“{text}”</p>
      <Button size="small" className="mt-2" onClick={onOpen}>
        Review the conclusion
      </Button>
    </Notice>
  );
}
