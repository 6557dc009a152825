import { useEffect, useState } from "react";
import { readDesign } from "@/lib/challenge/design/design";
import type { Brief } from "@/lib/challenge/design/schema";
import { useDesignProgress } from "../progress/use-progress";
import type { DesignRequest } from "./design-worker";
import { type Draft, designOf, isSameJson, openDraft } from "./draft";
import { useVerdict } from "./use-verdict";

export type DesignState = ReturnType<typeof useDesign>;

/** The student's design and its latest results. Stored progress is read once, on mounting. */
export function useDesign(brief: Brief) {
  const { progress, record, hasSaveFailed } = useDesignProgress(brief.id);
  const stored = progress.draft ?? progress.passed;
  const [draft, setDraft] = useState(() => openDraft(brief, stored));
  const design = designOf(draft);
  const checked = readDesign(brief, design);
  // Results are not stored, so a student who comes back gets them by running the design again.
  const [request, setRequest] = useState<DesignRequest | null>(
    stored !== undefined && checked.ok ? { brief, design } : null,
  );
  const answer = useVerdict(request);
  useEffect(() => {
    if (answer?.verdict?.passed) record({ passed: answer.request.design });
  }, [answer, record]);
  const isRunning = request !== null && answer?.request !== request;
  return {
    draft,
    error: checked.ok ? null : checked.error,
    verdict: answer?.verdict ?? null,
    isRunning,
    isOutdated: answer !== null && !isSameJson(answer.request.design, design),
    hasRunFailed: answer?.verdict === null,
    hasSaveFailed,
    /** A design that passed earlier, unless it is the one being edited. */
    earlierPass: isSameJson(progress.passed, design) ? undefined : progress.passed,
    edit(next: Draft): void {
      setDraft(next);
      record({ draft: designOf(next) });
    },
    run(): void {
      if (!checked.ok || (isRunning && isSameJson(request.design, design))) return;
      record({ draft: design });
      setRequest({ brief, design });
    },
  };
}
