"use client";
import { useRef } from "react";
import { briefs, findBrief } from "@/lib/challenge/design/briefs/all";
import type { Brief } from "@/lib/challenge/design/schema";
import { describeFault } from "@/lib/challenge/design/trials";
import { AssertionError } from "@/lib/kernel/assert";
import { Board, Controls, headline, mainButton, plainButton, subheading } from "../play/board";
import { ShareProgress } from "../progress/share-progress";
import { useCourse } from "../progress/use-course";
import { useDesignProgress } from "../progress/use-progress";
import { DesignEditor } from "./design-editor";
import { RequirementItem } from "./requirement-item";
import { type DesignState, useDesign } from "./use-design";

/** A design brief: the student chooses sites and settings, and tests them against its requirements. */
export function DesignChallenge({ id }: { readonly id: string }) {
  const { isLoaded } = useDesignProgress(id);
  const { listHref } = useCourse(id);
  const brief = findBrief(id);
  if (brief === undefined) throw new AssertionError(`Unknown brief: ${id}`);
  const faults = brief.faults
    .filter(({ steps }) => steps.length > 0)
    .map((fault) => describeFault(fault, "it"));
  return (
    <Board>
      <header className="space-y-2 px-5 pt-5 pb-4 text-base leading-snug lg:pr-8 lg:pl-10">
        <p className="text-muted">
          <a href={listHref} className="underline decoration-outline underline-offset-4">
            Brief {briefs.indexOf(brief) + 1} of {briefs.length}
          </a>{" "}
          · Design it
        </p>
        <h1 className={headline}>{brief.title}</h1>
        <p className="font-strong">{brief.summary}</p>
        <p className="text-muted">{brief.story}</p>
        <p className="text-muted">Each site fails in turn: {faults.join(", or ")}.</p>
      </header>
      {isLoaded && <Workspace key={id} brief={brief} />}
    </Board>
  );
}

function Workspace({ brief }: { readonly brief: Brief }) {
  const state = useDesign(brief);
  const { verdict, error, isOutdated, isRunning } = state;
  const { next, listHref } = useCourse(brief.id);
  const heading = useRef<HTMLHeadingElement>(null);
  const hasPassed = verdict?.passed === true && !isOutdated;
  function run(): void {
    // The results follow the heading, and the button is replaced if they pass.
    heading.current?.focus();
    state.run();
  }
  const actions = hasPassed ? (
    <>
      <ShareProgress className={plainButton} />
      <a href={next?.href ?? listHref} className={mainButton}>
        {next === null ? "All challenges" : "Next challenge"}
      </a>
    </>
  ) : (
    <button type="button" className={mainButton} aria-disabled={error !== null} onClick={run}>
      Test my design
    </button>
  );
  return (
    <>
      <DesignEditor brief={brief} state={state} />
      <Controls actions={actions}>
        <h2 ref={heading} tabIndex={-1} aria-live="polite" className={subheading}>
          {statusOf(state)}
        </h2>
        {error !== null && <p>{error}</p>}
        {hasPassed && <p>{brief.takeaway}</p>}
        {state.hasSaveFailed && (
          <p role="alert">
            This browser could not save your design. It will be lost when you leave this page.
          </p>
        )}
        <ul aria-label="Requirements" aria-busy={isRunning}>
          {brief.requirements.map((requirement, i) => (
            <RequirementItem
              key={requirement.id}
              requirement={requirement}
              result={verdict?.results[i]}
              isOutdated={isOutdated}
            />
          ))}
        </ul>
        <p className="text-note text-muted">
          The worst run counts. Latency is the 95th percentile for the slowest client.
        </p>
      </Controls>
    </>
  );
}

function statusOf({ verdict, error, isRunning, isOutdated, hasRunFailed }: DesignState): string {
  if (error !== null) return "This design cannot run yet";
  if (isRunning) return "Running the faults…";
  if (hasRunFailed) return "The simulation failed. Try again.";
  if (verdict === null) return "Requirements";
  if (isOutdated) return "Results of your previous design";
  const { passed, results } = verdict;
  return passed
    ? "Every requirement is met"
    : `${results.filter(({ isMet }) => isMet).length} of ${results.length} requirements met`;
}
