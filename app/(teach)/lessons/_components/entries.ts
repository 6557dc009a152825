import { systemOf } from "@/app/(teach)/_shared/lesson-plan/act-system";
import type { DiagramName } from "@/lib/protocol/lab/still-diagrams";
import { synonymsIn } from "@/lib/teaching/glossary/lookup";
import { bundledLessons } from "@/lib/teaching/lesson/bundled/all";
import { type BundledLesson, lessonGroups } from "@/lib/teaching/lesson/bundled/bundled-lesson";
import { lectures } from "@/lib/teaching/lesson/bundled/lectures";
import { lessonSchema } from "@/lib/teaching/lesson/schema";
import { homeworkFor } from "./homework";

/** The featured lessons and their pictures. The catalogue folds the others away. */
const featured: Readonly<Record<string, DiagramName>> = {
  "lecture-1": "replicas",
  "lecture-2": "fencing-token",
  "lecture-3": "last-seat",
  "lecture-4": "quorums",
  "hands-on": "coordinator",
};

function entryOf({ id, card, lesson }: BundledLesson) {
  const { minutes, topics, objectives } = lesson;
  const parsed = lessonSchema.parse(lesson).acts;
  const homework = homeworkFor(parsed);
  const acts = parsed.map((act) => ({
    id: act.id,
    title: act.title,
    minutes: act.minutes,
    isOptional: act.optional === true,
    system: systemOf(act),
    concept: act.takeaway?.term ?? null,
  }));
  const details = acts.flatMap(({ concept, title, system }) => [concept ?? "", title, system]);
  const texts = [[card.title], [card.line], topics, objectives, details];
  const synonyms = texts.map((each) => [...new Set(each.flatMap(synonymsIn))]);
  const fields = [...texts, ...synonyms].map((each) => each.join(" "));
  const isLecture = lectures.some((lecture) => lecture.id === id);
  return {
    id,
    isLecture,
    diagram: featured[id],
    title: card.title,
    line: card.line,
    minutes,
    topics,
    objectives,
    acts,
    homework,
    fields,
  };
}

/** Built on the server, so that the page downloads neither whole lessons nor the glossary. */
export const catalogueGroups = lessonGroups.map((title) => ({
  title,
  entries: bundledLessons.filter(({ group }) => group === title).map(entryOf),
}));

export type CatalogueEntry = ReturnType<typeof entryOf>;
export type CatalogueGroup = (typeof catalogueGroups)[number];
