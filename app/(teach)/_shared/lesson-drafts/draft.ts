import type { Problem } from "@/lib/cluster/presets/problem";
import { must } from "@/lib/kernel/assert";
import { readSource, updateSource } from "@/lib/teaching/lesson/files/lesson-file";
import { freeId } from "@/lib/teaching/lesson/lesson-repair";
import type { Act, Lesson, Stop } from "@/lib/teaching/lesson/schema";
import { type Part, partsOf, withAct, withParts } from "./outline";

/** The schema's limit for acts, and also for stops. */
export const maxActs = 30;

/** The part of a draft that is stored, and that Undo restores. */
export type LessonContent = {
  readonly lesson: Lesson;
  /** The author's YAML for `lesson`, with its comments. Absent until a file is opened or typed. */
  readonly source?: string | undefined;
  /** Text in the file view that cannot be read. `lesson` and `source` hold the last version that could. */
  readonly invalidSource?: string | undefined;
};

/**
 * The lesson editor's state. `at` is the selection's place among the acts and stops, `problems` are validation errors and `undoStack` is the
 * undo stack, newest first.
 */
export type Draft = LessonContent & {
  readonly at: number;
  readonly problems: readonly Problem[];
  readonly undoStack: readonly LessonContent[];
  /** The field being edited. Consecutive edits to it form one undo step. */
  readonly typing: string | null;
};

export type LessonChange =
  | { readonly do: "select"; readonly at: number }
  | { readonly do: "act"; readonly act: Act; readonly typing?: string | undefined }
  | { readonly do: "add"; readonly act: Act }
  | { readonly do: "stop"; readonly stop: Stop; readonly typing?: string | undefined }
  | { readonly do: "add-stop"; readonly stop: Stop }
  /** Changes the conclusion's rows: the lesson's own, or those of its acts. */
  | ({ readonly do: "table"; readonly typing?: string | undefined } & Pick<Lesson, "summary" | "acts">)
  | { readonly do: "move"; readonly from: number; readonly to: number }
  | { readonly do: "remove"; readonly at: number }
  | { readonly do: "name"; readonly name: string }
  | { readonly do: "opening" | "conclusion"; readonly text: string }
  | { readonly do: "lang"; readonly lang: string }
  | {
      readonly do: "list";
      readonly field: "topics" | "objectives";
      readonly items: string[];
      readonly typing?: string;
    }
  /** Replaces the YAML source. */
  | { readonly do: "file"; readonly text: string }
  | { readonly do: "discard-invalid" }
  | { readonly do: "undo" };

const maxUndoSteps = 100;

export function problemsIn({ source }: LessonContent): readonly Problem[] {
  const read = source === undefined ? null : readSource(source);
  return read?.ok ? read.value.problems : [];
}

export function lessonDraftReducer(draft: Draft, change: LessonChange): Draft {
  const { lesson, source, invalidSource, at, undoStack } = draft;
  const parts = partsOf(lesson);
  const withContent = (next: LessonContent, nextAt = at, typing: string | null = null): Draft => ({
    ...next,
    at: Math.max(0, Math.min(nextAt, partsOf(next.lesson).length - 1)),
    problems: problemsIn(next),
    undoStack:
      typing !== null && typing === draft.typing
        ? undoStack
        : [{ lesson, source, invalidSource }, ...undoStack].slice(0, maxUndoSteps),
    typing,
  });
  const withLesson = (next: Lesson, nextAt = at, typing: string | null = null): Draft =>
    withContent(
      { lesson: next, source: source && updateSource(source, lesson, next), invalidSource },
      nextAt,
      typing,
    );
  switch (change.do) {
    case "select":
      return { ...draft, at: change.at, typing: null };
    case "act": {
      const before = must(
        lesson.acts.find((act) => act === parts[at]),
        "the selected act",
      );
      const after = withFreeId(change.act, parts.toSpliced(at, 1));
      return withLesson(withAct(lesson, before, after), at, change.typing);
    }
    case "stop":
      return withLesson(withParts(lesson, parts.with(at, change.stop)), at, change.typing);
    case "add":
    case "add-stop": {
      const added = withFreeId(change.do === "add" ? change.act : change.stop, parts);
      // A saved lesson may still have rows of an earlier act with this id.
      return withLesson(withParts(withParts(lesson, parts), parts.toSpliced(at + 1, 0, added)), at + 1);
    }
    case "move": {
      const moved = parts.slice(change.from, change.from + 1);
      return withLesson(
        withParts(lesson, parts.toSpliced(change.from, 1).toSpliced(change.to, 0, ...moved)),
        change.to,
      );
    }
    case "remove":
      return withLesson(withParts(lesson, parts.toSpliced(change.at, 1)));
    case "table":
      return withLesson({ ...lesson, summary: change.summary, acts: change.acts }, at, change.typing);
    case "name":
      return withLesson({ ...lesson, name: change.name }, at, "name");
    case "opening":
    case "conclusion":
      return withLesson({ ...lesson, [change.do]: change.text.trimStart() || undefined }, at, change.do);
    case "lang":
      return withLesson({ ...lesson, lang: change.lang });
    case "list":
      return withLesson({ ...lesson, [change.field]: change.items }, at, change.typing);
    case "file": {
      const read = readSource(change.text);
      const next = read.ok
        ? { lesson: read.value.lesson, source: change.text }
        : { lesson, source, invalidSource: change.text };
      return withContent(next, at, "file");
    }
    case "discard-invalid":
      return withContent({ lesson, source });
    case "undo": {
      const [last, ...older] = undoStack;
      return last === undefined ? draft : { ...withContent(last), undoStack: older };
    }
  }
}

const withFreeId = <P extends Part>(part: P, others: readonly Part[]): P => ({
  ...part,
  id: freeId(part.id, others),
});
