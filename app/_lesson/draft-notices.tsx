import { useMemo } from "react";
import { unknownCities } from "@/lib/lesson/unknown-cities";
import { readSource, sourceWarnings } from "@/lib/tools/lesson/lesson-file";
import { Button } from "../_kit/button";
import { Notice } from "../_kit/notice";
import type { LessonContent } from "./draft";
import { describeProblemPath } from "./file";

/** Likely mistakes that do not stop the lesson from running. */
export function Warnings({ lesson, source }: LessonContent) {
  const lines = useMemo(() => {
    const warnings = [...(source === undefined ? [] : sourceWarnings(source)), ...unknownCities(lesson)];
    return [...new Set(warnings.map((warning) => `${describeProblemPath(warning)}: ${warning.expected}`))];
  }, [lesson, source]);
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
