import { bundledLessons } from "@/lib/lesson/bundled/all";

/** Lesson summaries. Built on the server, so that pages do not download whole lessons. */
export const lessonCards = bundledLessons.map(({ id, card, lesson }) => ({
  id,
  title: card.title,
  line: card.line,
  minutes: lesson.minutes,
}));

export type LessonCard = (typeof lessonCards)[number];

/** The lessons on the home page. */
export const featuredCards = [
  "hands-on",
  "taster",
  "active-passive-or-active-active",
  "offline-text",
].flatMap((id) => lessonCards.find((card) => card.id === id) ?? []);
