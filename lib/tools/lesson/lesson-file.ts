import { stringify } from "yaml";
import { err, type Result } from "../../kernel/result";
import { type Mended, mendedLesson } from "../../lesson/mended";
import { lessonVersion, plainLesson } from "../../lesson/read";
import type { Lesson } from "../../lesson/schema";
import { limits } from "../../protocol/limits";
import { textOf } from "../reading/text";
import { parseLessonYaml } from "./lesson-yaml";

/** A lesson as the file that a teacher keeps, passes on, and gives to the command line. */
export function fileOf(lesson: Lesson): string {
  return stringify({ version: lessonVersion, ...plainLesson(lesson) }, { lineWidth: 100 });
}

export const tooLong = `A lesson has at most ${limits.lessonBytes / 1024} KB; this file has more.`;

/** Opens a file of JSON or YAML, mistakes and all; an error is a sentence, for what is no lesson. */
export function lessonIn(bytes: Uint8Array): Result<Mended, string> {
  if (bytes.length > limits.lessonBytes) return err(tooLong);
  const text = textOf(bytes);
  const parsed = text.ok ? parseLessonYaml(text.value) : text;
  return parsed.ok ? mendedLesson(parsed.value.value) : parsed;
}
