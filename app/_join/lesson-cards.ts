import { bundledLessons } from "@/lib/lesson/bundled/all";

/** What a teacher chooses from. Read on the server: a page is sent these words, not whole lessons. */
export const lessonCards = bundledLessons.map(({ id, card, lesson }) => ({
  id,
  title: card.title,
  line: card.line,
  minutes: lesson.minutes,
}));

export type LessonCard = (typeof lessonCards)[number];

/** The three that the front page offers. */
export const firstCards = ["hands-on", "taster", "active-passive-or-active-active"].flatMap(
  (id) => lessonCards.find((card) => card.id === id) ?? [],
);
