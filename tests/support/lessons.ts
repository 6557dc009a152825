/** Lessons for tests of the conductor, which should not change whenever a bundled lesson is edited. */

import { must } from "../../lib/kernel/assert";
import { importableActs } from "../../lib/teaching/lesson/bundled/all";
import { type Lesson, lessonSchema } from "../../lib/teaching/lesson/schema";
import file from "./own-lesson.json" with { type: "json" };

/** A teacher's own lesson, with no opening or conclusion. Students cause its crashes, and the lab its partitions. */
export const ownLesson = lessonSchema.parse(file);

/** A failover and a merge. */
export const shortLesson: Lesson = {
  name: "Two ways to lose a write",
  minutes: 15,
  acts: ownLesson.acts
    .filter(({ id }) => id === "leader-dies" || id === "room-splits")
    .map((act) => ({ ...act, minutes: 7 })),
};

/** The library's topic that has this act, or else `ownLesson`. */
export function lessonWith(id: string): Lesson {
  const topics = importableActs().map(({ id: _, ...lesson }) => lesson);
  return must(
    [...topics, ownLesson].find(({ acts }) => acts.some((act) => act.id === id)),
    `a lesson with the act ${id}`,
  );
}
