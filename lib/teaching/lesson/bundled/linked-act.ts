import { currentActId } from "../acts/replacements";
import type { Lesson } from "../schema";
import { bundledLessons, importableActs, lessonNamed } from "./all";

/**
 * Where a link to a bundled act leads. The act may have been replaced, or have moved to another lesson or to the
 * library alone. An unknown act leads to the lesson's first, and an unknown lesson to null.
 */
export function linkedAct(lessonId: string, actId: string | null): { lesson: Lesson; index: number } | null {
  const named = lessonNamed(lessonId);
  if (named === null) return null;
  if (actId === null) return { lesson: named, index: 0 };
  const isWanted = ({ id }: { readonly id: string }) => id === currentActId(actId);
  if (named.acts.some(isWanted)) return { lesson: named, index: named.acts.findIndex(isWanted) };
  const other = bundledLessons.find(({ lesson }) => lesson.acts.some(isWanted));
  const lesson = other ? lessonNamed(other.id) : importableActs().find(({ acts }) => acts.some(isWanted));
  return lesson ? { lesson, index: lesson.acts.findIndex(isWanted) } : { lesson: named, index: 0 };
}
