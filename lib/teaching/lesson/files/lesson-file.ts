import { type Node, stringify, visit } from "yaml";
import type { Problem } from "../../../cluster/presets/problem";
import { err, type Result } from "../../../kernel/result";
import { limits } from "../../../protocol/limits";
import { normaliseText } from "../../../simulator/formats/parse/text";
import { type RepairedLesson, repairLesson } from "../lesson-repair";
import { lessonVersion, plainLesson } from "../read";
import type { Lesson } from "../schema";
import { parseLessonYaml } from "./lesson-yaml";
import { isSameData, patchNode } from "./yaml-patch";

/** Serialises a lesson as a YAML file. It has no aliases, through which editing one act would change another. */
export function lessonToYaml(lesson: Lesson): string {
  return stringify(
    { version: lessonVersion, ...plainLesson(lesson) },
    { lineWidth: 100, aliasDuplicateObjects: false },
  );
}

export const lessonTooLargeText = `This file is too large: a lesson can be at most ${limits.lessonBytes / 1024} KB.`;

/** Parses a JSON or YAML lesson and repairs invalid fields. Errors are user-facing messages. */
export function readSource(source: string): Result<RepairedLesson, string> {
  if (new TextEncoder().encode(source).length > limits.lessonBytes) return err(lessonTooLargeText);
  const text = normaliseText(source);
  const parsed = text.ok ? parseLessonYaml(text.value) : text;
  return parsed.ok ? repairLesson(parsed.value.value) : parsed;
}

export const hasSyntaxError = (source: string) => !parseLessonYaml(source).ok;

/** Writes an edit made outside the file view into the author's YAML, keeping its comments. */
export function updateSource(source: string, before: Lesson, after: Lesson): string {
  const parsed = parseLessonYaml(source);
  if (!parsed.ok) return lessonToYaml(after);
  const { document } = parsed.value;
  // `alias.toJS` would search the whole document for each alias.
  const anchors = new Map<string, Node>();
  // Aliases are expanded so that editing or removing one act cannot change another.
  visit(document, {
    Value(_, node) {
      if (node.anchor) anchors.set(node.anchor, node);
    },
    Alias(_, { source: name, comment = null, commentBefore = null }) {
      const copy = document.createNode(anchors.get(name)?.toJS(document), { aliasDuplicateObjects: false });
      return Object.assign(copy, { comment, commentBefore });
    },
  });
  function patch(from: unknown, to: unknown): string {
    patchNode(document, document.contents, from, to);
    return document.toString({ lineWidth: 100 });
  }
  // Patching only what changed leaves invalid fields in the text for the author to correct.
  const minimal = patch(plainLesson(before), plainLesson(after));
  const read = readSource(minimal);
  if (read.ok && isSameData(read.value.lesson, after)) return minimal;
  // A repair has shifted the edited field, so the repairs have to be written too.
  return patch(document.toJS(), { version: lessonVersion, ...plainLesson(after) });
}

export function sourceWarnings(source: string): readonly Problem[] {
  const parsed = parseLessonYaml(source);
  return parsed.ok ? parsed.value.warnings : [];
}
