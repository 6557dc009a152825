import { useEffect, useState } from "react";
import { useDesignProgress } from "@/app/(learn)/_shared/progress/use-progress";
import { readDesign } from "@/lib/teaching/challenge/design/design";
import type { Brief } from "@/lib/teaching/challenge/design/schema";
import type { DesignRequest } from "./design-worker";
import { type Draft, designOf, isSameJson, openDraft } from "./draft";
import { useVerdict } from "./use-verdict";

export type DesignState = ReturnType<typeof useDesign>;

/** The student's design and its latest results. Stored progress is read once, on mounting. */
export function useDesign(brief: Brief) {
  const stored = useDesignProgress(brief.id);
  const { progress, record } = stored;
  const lastDesign = progress.draft ?? progress.passed;
  const [draft, setDraft] = useState(() => openDraft(brief, lastDesign));
  const design = designOf(draft);
  const checked = readDesign(brief, design);
  // Results are not stored, so a student who comes back gets them by running the design again.
  const [request, setRequest] = useState<DesignRequest | null>(
    lastDesign !== undefined && checked.ok ? { brief, design } : null,
  );
  const { answer, progress: search } = useVerdict(request);
  const refutation = useRetest(brief, stored);
  useEffect(() => {
    if (answer?.verdict?.passed) record({ passed: answer.request.design, searched: true });
  }, [answer, record]);
  const isRunning = request !== null && answer?.request !== request;
  const isCurrent = !isRunning && isSameJson(answer?.request.design, design);
  return {
    draft,
    design,
    error: checked.ok ? null : checked.error,
    /** Null unless it is about the design being edited. */
    verdict: isCurrent ? (answer?.verdict ?? null) : null,
    isRunning,
    search,
    hasRunFailed: isCurrent && answer?.verdict === null,
    refutation,
    /** A design that passed earlier, unless it is the one being edited. */
    earlierPass: isSameJson(progress.passed, design) ? undefined : progress.passed,
    edit(next: Draft): void {
      setDraft(next);
      setRequest(null);
      record({ draft: designOf(next) });
    },
    cancel: () => setRequest(null),
    run(): void {
      if (!checked.ok) return;
      record({ draft: design });
      setRequest({ brief, design });
    },
  };
}

/**
 * A stored pass without `searched` comes from a release that tried only fixed faults, and did not search for an attack.
 * That design is judged again on mounting. Returns the attack that now defeats it, or null.
 */
function useRetest(brief: Brief, { progress, record }: ReturnType<typeof useDesignProgress>) {
  const [request] = useState(() => {
    const passed = progress.searched ? null : readDesign(brief, progress.passed);
    return passed?.ok ? { brief, design: passed.value } : null;
  });
  const { answer } = useVerdict(request);
  useEffect(() => {
    if (answer?.verdict?.passed) record({ passed: answer.request.design, searched: true });
  }, [answer, record]);
  return progress.searched ? null : (answer?.verdict?.counterexample ?? null);
}
