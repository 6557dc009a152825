import { itemHref } from "@/app/_shared/homework/links";
import { suggestedItems } from "@/lib/teaching/challenge/homework/suggestions";
import { readerLectures } from "@/lib/teaching/lesson/reading";

/** Built on the server, so that the page downloads one lecture and no challenge. */
export function lectureContentOf(wanted: string) {
  const lecture = readerLectures.find(({ id }) => id === wanted);
  if (lecture === undefined) return null;
  const items = suggestedItems(lecture.acts.map(({ id, result }) => ({ id, shows: result })));
  return {
    lecture,
    course: readerLectures.map(({ id, name }) => ({ id, name })),
    challenges: items.map((item) => ({ title: item.title, href: itemHref(item, []) })),
  };
}

export type LectureContent = NonNullable<ReturnType<typeof lectureContentOf>>;
