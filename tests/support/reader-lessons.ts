import { bundledLessons } from "../../lib/teaching/lesson/bundled/all";
import { forReader } from "../../lib/teaching/lesson/reading";
import { lessonSchema } from "../../lib/teaching/lesson/schema";

export const readerLessons = bundledLessons.map(({ id, lesson }) => ({
  ...forReader(lessonSchema.parse(lesson)),
  id,
}));
export const readerLectures = readerLessons.filter(({ id }) => id.startsWith("lecture-"));
