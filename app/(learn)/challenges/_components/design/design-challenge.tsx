"use client";
import type { ReactNode } from "react";
import { Notice } from "@/app/_shared/ui/notice";
import { KeepProgress } from "@/app/(learn)/_shared/progress/keep-progress";
import { useCourse } from "@/app/(learn)/_shared/progress/use-course";
import { useDesignProgress } from "@/app/(learn)/_shared/progress/use-progress";
import { must } from "@/lib/kernel/assert";
import { briefs, findBrief } from "@/lib/teaching/challenge/design/briefs/all";
import type { Brief } from "@/lib/teaching/challenge/design/schema";
import { Board, Controls, headline, mainButton, plainButton } from "../play/board";
import { NextSteps } from "../play/solved";
import { DesignEditor, settingsId } from "./design-editor";
import { DesignStage } from "./design-stage";
import { Requirements } from "./requirements";
import { type DesignState, useDesign } from "./use-design";

/** A design brief: the student chooses sites and settings, and the judge attacks them. */
export function DesignChallenge({ id }: { readonly id: string }) {
  const { isLoaded } = useDesignProgress(id);
  const brief = must(findBrief(id), "a bundled brief");
  return (
    <Board>
      {isLoaded ? (
        <Workspace key={id} brief={brief} />
      ) : (
        <Header brief={brief}>
          <Requirements brief={brief} verdict={null} />
        </Header>
      )}
    </Board>
  );
}

function Header({ brief, children }: { readonly brief: Brief; readonly children: ReactNode }) {
  const { listHref, placeInSet } = useCourse(brief.id);
  return (
    <header className="space-y-2 px-5 pt-5 pb-2 text-base leading-snug lg:pr-8 lg:pl-10">
      <p className="text-muted">
        <a href={listHref} className="underline decoration-outline underline-offset-4">
          {placeInSet ?? `Brief ${briefs.indexOf(brief) + 1} of ${briefs.length}`}
        </a>{" "}
        · Design it
      </p>
      <h1 className={headline}>{brief.title}</h1>
      <p className="text-muted">{brief.story}</p>
      <p>{brief.faultModel.text}</p>
      {children}
    </header>
  );
}

function Workspace({ brief }: { readonly brief: Brief }) {
  const state = useDesign(brief);
  const { refutation } = state;
  return (
    <>
      <Header brief={brief}>
        {refutation !== null && (
          <div role="alert">
            <Notice look="warn" title="The design that you passed with no longer passes">
              The judge now searches for an attack, instead of trying a few. {refutation.steps[0]?.text}.{" "}
              {refutation.headline}
            </Notice>
          </div>
        )}
        <Requirements brief={brief} verdict={state.verdict} />
      </Header>
      <DesignStage brief={brief} state={state} />
      <Controls actions={<Actions brief={brief} state={state} />}>
        <KeepProgress isItemDone={state.verdict?.passed === true} />
        <DesignEditor brief={brief} state={state} />
      </Controls>
    </>
  );
}

/** The same design would meet the same attack, so the next step is to edit it. */
function showSettings(): void {
  const settings = document.getElementById(settingsId);
  settings?.querySelector("button")?.focus({ preventScroll: true });
  settings?.scrollIntoView({ block: "center" });
}

function Actions({ brief, state }: { readonly brief: Brief; readonly state: DesignState }) {
  const { verdict, error, isRunning, hasRunFailed } = state;
  const problems = [error, hasRunFailed && "The simulation failed. Try again."].filter(Boolean);
  return (
    <>
      {problems.length > 0 && (
        <p role="alert" className="w-full font-strong">
          {problems.join(" ")}
        </p>
      )}
      {verdict?.passed ? (
        <NextSteps id={brief.id} />
      ) : verdict?.counterexample ? (
        <button type="button" className={mainButton} onClick={showSettings}>
          Change my design
        </button>
      ) : (
        <button
          type="button"
          className={isRunning ? `${plainButton} grow` : mainButton}
          aria-disabled={error !== null}
          onClick={isRunning ? state.cancel : state.run}
        >
          {isRunning ? "Cancel" : "Attack my design"}
        </button>
      )}
    </>
  );
}
