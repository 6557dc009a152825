import { linksTo } from "@/app/_shared/homework/links";
import { suggestedItems } from "@/lib/teaching/challenge/homework/suggestions";
import { lessonNamed } from "@/lib/teaching/lesson/bundled/all";
import { lectures } from "@/lib/teaching/lesson/bundled/lectures";
import { forReader, type ReaderLecture } from "@/lib/teaching/lesson/reading";

export type LectureContent = {
  readonly lecture: ReaderLecture;
  /** Empty unless the lesson is one of the four lectures. */
  readonly course: readonly { readonly id: string; readonly name: string }[];
  readonly challenges: readonly { readonly title: string; readonly href: string }[];
};

/** Built on the server, so that the page downloads one lesson and no challenge. */
export function lectureContentOf(wanted: string): LectureContent | null {
  const lesson = lessonNamed(wanted);
  if (lesson === null) return null;
  const course = lectures.map(({ id, lesson: { name } }) => ({ id, name }));
  return {
    lecture: forReader(lesson),
    course: course.some(({ id }) => id === wanted) ? course : [],
    challenges: linksTo(suggestedItems(lesson.acts.map(({ id, result }) => ({ id, shows: result }))), []),
  };
}
