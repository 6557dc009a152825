/** Decides whether the headline asks for a step or tells what has just happened. */

import type { Commentary } from "@/app/_shared/site/commentary";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { type Instruction, type Step, steps } from "./steps";
import { type Drops, tellStory } from "./story";

type PageState = {
  readonly isServerAway: boolean;
  readonly isReady: boolean;
  /** The visitor has closed every tab. After a reload the server sees none either, although they are on their way. */
  readonly areAllClosed: boolean;
  readonly drops: Drops;
  /** The titles of the steps whose outcome has been shown. */
  readonly done: readonly string[];
  /** The last outcome from which the visitor has moved on. */
  readonly read: string | null;
};

export type Guide = Commentary &
  Pick<Instruction, "mode" | "press"> & {
    /** The small line above the headline. */
    readonly context: string;
    readonly done: readonly string[];
    /** Undefined once every step is done. */
    readonly step: Step | undefined;
    /** Names the outcome that holds the headline until the visitor moves on. */
    readonly outcome?: string;
  };

const placeOf = (step: Step) => `Step ${steps.indexOf(step) + 1} of ${steps.length}`;

export function guideOf(lab: LabSnapshot, pod: PodSnapshot, page: PageState): Guide {
  const waiting = { context: "", done: page.done, step: nextStep(pod, page.done) };
  if (page.isServerAway)
    return {
      ...waiting,
      headline: "The lab server is unreachable.",
      detail: "This page will reconnect automatically.",
    };
  if (!page.isReady) return { ...waiting, headline: "Starting four data centres…", detail: null };
  if (!lab.cities.some(({ isHere }) => isHere))
    return page.areAllClosed
      ? { ...waiting, headline: "Nobody can write.", detail: "Every tab is closed. Reopen one." }
      : { ...waiting, headline: "Opening the tabs…", detail: null };

  const { outcome, ...story } = tellStory(lab, pod, page.drops);
  const ask = (step: Step, instruction: Instruction, done: readonly string[]): Guide => ({
    ...instruction,
    context: `${placeOf(step)} · ${[story.headline, pod.dataChange && story.detail].filter(Boolean).join(" ")}`,
    done,
    step,
  });
  for (const step of steps.filter(({ title }) => !page.done.includes(title))) {
    const instruction = step.proceed?.(lab, pod);
    if (instruction) return ask(step, instruction, page.done);
  }

  const shown = steps.filter(({ isOutcome }) => isOutcome(lab, pod));
  const done = [...new Set([...page.done, ...shown.map(({ title }) => title)])];
  const step = nextStep(pod, done);
  if (outcome !== undefined && (outcome !== page.read || step === undefined)) {
    const last = shown.findLast(({ moral }) => moral !== undefined);
    const detail = [story.detail, pod.result && last?.moral].filter(Boolean).join(" ");
    const context = last ? `${placeOf(last)} is done` : "";
    return { headline: story.headline, detail, context, done, step, outcome };
  }
  const isSettled = pod.situation.is !== "outage" && pod.sides.length === 0 && !pod.isMerging;
  const instruction = isSettled && step?.begin(lab, pod);
  if (step && instruction) return ask(step, instruction, done);
  return { ...story, context: step ? placeOf(step) : "", done, step };
}

/** A visitor who has switched to active-active is offered the last step first, because it needs no other switch. */
function nextStep({ view }: PodSnapshot, done: readonly string[]): Step | undefined {
  const open = steps.filter(({ title }) => !done.includes(title));
  return view.cluster.mode === "active-active" ? open.at(-1) : open[0];
}
