/** A reader's path through a lecture: its acts, each act's steps, and the frames at which its playback waits. */

import type { ActSnapshot } from "@/lib/protocol/lab/lesson";
import { currentActId } from "@/lib/teaching/lesson/acts/replacements";
import type { ReaderAct, ReaderLecture } from "@/lib/teaching/lesson/reading";
import { entryAfter, partOf, runningOrder } from "@/lib/teaching/lesson/running-order";
import type { ActFrame } from "@/lib/teaching/rehearsal/record";
import type { ActPlay } from "./lecture-worker";

/** The names that a class sees. The playback runs through both Break and See. */
export type Step = "Choose" | "Predict" | "Break" | "See" | "Explain" | "Check";

/** The acts and questions that Next leads through. */
export const defaultPathOf = (lecture: ReaderLecture) =>
  runningOrder(lecture)
    .filter(({ act }) => !act?.optional)
    .map(partOf);

/** Undefined once only the conclusion is left. */
export const actToResume = (lecture: ReaderLecture, finished: readonly string[]) =>
  defaultPathOf(lecture).find(({ id }) => !finished.includes(currentActId(id)));

export function nextAct(lecture: ReaderLecture, { id }: { readonly id: string }) {
  const next = entryAfter(runningOrder(lecture), id, true);
  return next && partOf(next);
}

export function stepsOf({ choice, check }: ReaderAct): readonly [Step, ...Step[]] {
  return [choice ? "Choose" : "Predict", "Break", "See", "Explain", ...(check ? (["Check"] as const) : [])];
}

/** Choosing an option already predicts that it will pass. */
export const questionOf = ({ choice, predict }: ReaderAct) =>
  choice ? { ask: choice.ask, answers: choice.options.map(({ label }) => label) } : predict;

/** The runs that an act's result refers to. The one to watch comes last. */
export function playsOf(
  { id, compareWith }: ReaderAct,
  tried: readonly number[],
  option: number,
  seed = 1,
): readonly ActPlay[] {
  const options = [...tried.filter((each) => each !== option), option];
  return [
    ...(compareWith ? [{ id: compareWith }] : []),
    ...options.map((each) => ({ id, option: each, seed })),
  ];
}

/** A choice is finished, and explained, only once an option has passed. */
export const isUnsolvedChoice = ({ choice }: ReaderAct, shown: ActSnapshot | undefined) =>
  choice !== undefined && !shown?.attempts?.some(({ passed }) => passed);

/** The first frame from `from` on that waits for the reader: a fault, or the end. */
export const stopFrom = (frames: readonly ActFrame[], from: number) =>
  frames.findIndex(({ action }, i) => i >= from && (action || i === frames.length - 1));

export const buttonLabelAt = ({ action, pod }: ActFrame) =>
  action ?? (pod.sides.length > 0 ? "Heal and show the result" : "Show the result");
