import type { Metadata } from "next";
import { LessonEntry } from "../_lesson/lesson-entry";

export const metadata: Metadata = { title: "Lesson editor" };

/** Where a teacher changes a lesson, or makes one. */
export default function OwnLesson() {
  return <LessonEntry />;
}
