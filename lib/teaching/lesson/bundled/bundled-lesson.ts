/** A lesson that ships with Faultline is a list of the library's acts, with an opening question and a conclusion. */

import { must } from "../../../kernel/assert";
import type { FigureName } from "../../../protocol/lab/figures";
import type { LibraryAct } from "../acts/parts";
import { type ActInput, type LessonInput, lessonSchema } from "../schema";
import { allowances, minutesNeeded, scheduleOf } from "../timing";

/** A claim that the lesson makes or assumes about real systems, with its source. */
export type LessonFact = { readonly says: string; readonly source: string };

/** The sections of the catalogue, in order. */
export const lessonGroups = [
  "The course: four lectures",
  "Introductions",
  "One primary",
  "Many primaries",
  "Quorums and consensus",
  "In production",
] as const;

/** `id` identifies the lesson in URLs and CLI arguments. */
export type BundledLesson = {
  readonly id: string;
  readonly group: (typeof lessonGroups)[number];
  /** Title and one-line summary in the catalogue. */
  readonly card: { readonly title: string; readonly line: string };
  readonly lesson: LessonInput & { readonly topics: string[]; readonly objectives: string[] };
  readonly facts?: readonly LessonFact[];
};

/**
 * An act's place in a lesson. The lesson knows what its class has already heard, so it decides what is introduced
 * and checked. It has no say in the act's premises, faults or figures.
 */
type Placement = Pick<ActInput, "optional" | "terms" | "remedy" | "check"> & {
  readonly act: LibraryAct;
  /** Replaces the teacher's first line, where that follows on from a different act. */
  readonly intro?: string;
  /** Shows the answers last to first, so that no letter is a good guess. A scale stays in order. */
  readonly reversed?: true;
  /** Any other order, where the right answer is in the middle. */
  readonly order?: number[];
};

export type Outline = Pick<BundledLesson, "id" | "group" | "facts"> &
  BundledLesson["card"] &
  Pick<BundledLesson["lesson"], "summary" | "topics" | "objectives"> & {
    readonly opening: string;
    readonly conclusion: string;
    /** Default: what the acts need with one discussion, rounded up to five. */
    readonly minutes?: number;
    readonly acts: readonly Placement[];
  };

/** Cells of a conclusion's table, which an act's result fills in. */
export const measured = ({ id }: LibraryAct, ...figures: FigureName[]) =>
  figures.map((figure) => ({ act: id, figure }));

/** Gives each act the minutes that its script needs, unless it has its own. */
export function withMinutes(acts: readonly LibraryAct[]): ActInput[] {
  const untimed = acts.map((act) => ({ ...act, minutes: 1 }));
  const parsed = lessonSchema.shape.acts.parse(untimed);
  return acts.map((act, i) => ({ ...act, minutes: act.minutes ?? minutesNeeded(must(parsed[i], act.id)) }));
}

function place(
  { act, intro, reversed, order, ...own }: Placement,
  earlier: readonly Placement[],
): LibraryAct {
  const { predict, compareWith } = act;
  return {
    ...act,
    ...own,
    say: { ...act.say, predict: intro ?? act.say.predict },
    ...(reversed && predict && { predict: { ...predict, order: [...predict.answers.keys()].reverse() } }),
    ...(order && predict && { predict: { ...predict, order } }),
    compareWith: earlier.some((each) => each.act.id === compareWith) ? compareWith : undefined,
  };
}

export function bundle({ id, group, title, line, facts = [], ...outline }: Outline): BundledLesson {
  const placed = outline.acts.map((each, i) => place(each, outline.acts.slice(0, i)));
  // A lesson's own table replaces the rows that its acts would bring.
  const acts = withMinutes(outline.summary ? placed.map(({ row: _, ...act }) => act) : placed);
  const lesson = { name: title, ...outline, acts, minutes: 1 };
  return {
    id,
    group,
    card: { title, line },
    lesson: { ...lesson, minutes: outline.minutes ?? minutesFor(lesson) },
    facts,
  };
}

function minutesFor(lesson: LessonInput): number {
  const neededSeconds = 60 * lesson.minutes - scheduleOf(lessonSchema.parse(lesson)).spare;
  return 5 * Math.ceil((neededSeconds + allowances.discussion) / 300);
}
