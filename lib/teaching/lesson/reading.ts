/** A lesson for somebody who takes it alone: the same acts, with a reader's words in place of the teacher's. */

import { canonicalJson } from "../../kernel/json";
import { type ActText, readings } from "./acts/readings";
import { importableActs } from "./bundled/all";
import { lectures } from "./bundled/lectures";
import type { Act, Lesson } from "./schema";

export type ReaderAct = Act & Pick<ActText, "intro" | "explanation">;
export type ReaderLecture = Omit<Lesson, "acts"> & { readonly acts: ReaderAct[] };

/** Simulated clients need no time to find a button. */
const apartMs = 9000;
/** Speaking notes are the teacher's alone. */
const say = { predict: "", break: "", see: "", explain: "" };
const modelAnswer = "The sites run the model answer to the merge exercise.";

/** What a reading describes or replaces. A lab without deadlines has changed only `byHand`. */
const substanceOf = ({ title, cluster, premises, predict, choice, task, break: steps }: Act) =>
  canonicalJson([
    { title, cluster, premises, ask: predict?.ask, choice, task },
    steps.map(({ byHand: _, ...step }) => step),
  ]);

type Listed = { readonly id: string; readonly optional?: boolean | undefined };
const idBefore = (acts: readonly Listed[], id: string) =>
  acts
    .slice(
      0,
      acts.findIndex((act) => act.id === id),
    )
    .findLast(({ optional }) => !optional)?.id;

function isPlacedAsInCourse(acts: readonly Listed[], id: string): boolean {
  const lecture = lectures.find(({ lesson }) => lesson.acts.some((act) => act.id === id));
  return lecture !== undefined && idBefore(lecture.lesson.acts, id) === idBefore(acts, id);
}

export function forReader({ stops = [], ...lesson }: Lesson): ReaderLecture {
  const library = importableActs().flatMap(({ acts }) => acts);
  function read(act: Act): ReaderAct {
    const isUnchanged = library.some((each) => each.id === act.id && substanceOf(each) === substanceOf(act));
    const { ask, premises, intro, explanation, ...texts }: ActText = (isUnchanged && readings[act.id]) || {};
    const given = Object.values<string>({
      ...Object.fromEntries(act.premises?.entries() ?? []),
      ...premises,
    });
    return {
      ...act,
      ...texts,
      ...(intro && isPlacedAsInCourse(lesson.acts, act.id) && { intro, ...(explanation && { explanation }) }),
      say,
      task: isUnchanged && act.task.apartMs ? { ...act.task, apartMs } : act.task,
      premises: act.runs === undefined ? given : [...given, modelAnswer],
      predict: act.predict && { ...act.predict, ask: ask ?? act.predict.ask },
    };
  }
  return {
    ...lesson,
    acts: lesson.acts.map(read),
    // Slides are not in the lesson, and a question about opinions needs a class.
    stops: stops.flatMap(({ say: _, ...stop }) => (stop.question?.right === undefined ? [] : stop)),
  };
}
