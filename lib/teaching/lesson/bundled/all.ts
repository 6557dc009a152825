import { library } from "../acts/library";
import { type Lesson, lessonSchema } from "../schema";
import { type BundledLesson, withMinutes } from "./bundled-lesson";
import { inProduction } from "./in-production";
import { introductions } from "./introductions";
import { lectures } from "./lectures";
import { manyPrimaries } from "./many-primaries";
import { onePrimary } from "./one-primary";
import { quorumsAndConsensus } from "./quorums-and-consensus";

export const bundledLessons: readonly BundledLesson[] = [
  ...introductions,
  ...onePrimary,
  ...manyPrimaries,
  ...quorumsAndConsensus,
  ...inProduction,
  ...lectures,
];

/** Returns the bundled lesson with this id, or null. */
export function lessonNamed(name: string): Lesson | null {
  const bundled = bundledLessons.find(({ id }) => id === name);
  return bundled === undefined ? null : lessonSchema.parse(bundled.lesson);
}

/** The library with each topic as a lesson, from which a teacher copies acts. */
export function importableActs(): readonly (Lesson & { readonly id: string })[] {
  return library.map(({ topic, acts }) => ({
    id: topic.toLowerCase().replaceAll(" ", "-"),
    ...lessonSchema.parse({ name: topic, minutes: 180, acts: withMinutes(acts) }),
  }));
}
