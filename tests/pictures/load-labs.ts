import { must } from "../../lib/kernel/assert";
import type { ClassReport } from "../../lib/protocol/lab/class-report";
import type { LessonSnapshot } from "../../lib/protocol/lab/lesson";
import type { LabSnapshot } from "../../lib/protocol/lab/snapshot";
import { cities } from "../../lib/scenario/cities";
import { simulateMoments } from "./lesson-moments";
import { loadLesson } from "./load-lesson";
import { aReport } from "./report-states";

const simulated = new Map<string, readonly LabSnapshot[]>();

/** The last snapshot of a step in a simulated act of `loadLesson`. */
export function loadLab(id: string, step: "see" | "explain" = "explain"): LabSnapshot {
  const index = loadLesson.acts.findIndex((act) => act.id === id);
  const labs =
    simulated.get(id) ?? simulateMoments(loadLesson, index, id === "forty" ? cities.slice(0, 40) : undefined);
  simulated.set(id, labs);
  return must(
    labs.findLast(({ lesson }) => lesson?.act?.step === step),
    "the act reaches the step",
  );
}

const lessonAt = (id: string) => must(loadLab(id).lesson, "a lesson");

export const loadAct = (id: string) =>
  must(
    lessonAt(id).acts.find((act) => act.id === id),
    "the act",
  );

/** An act's result, with all earlier acts played too. */
export function loadLabAfter(id: string, overrides: Partial<LessonSnapshot> = {}): LabSnapshot {
  const lesson = lessonAt(id);
  const acts = lesson.acts.map((act, i) => (i < (lesson.act?.index ?? 0) ? loadAct(act.id) : act));
  return { ...loadLab(id), lesson: { ...lesson, acts, ...overrides } };
}

export function loadReport(ids: readonly string[]): ClassReport {
  return { ...aReport, acts: ids.map((id) => ({ ...loadAct(id), does: "none", question: null })) };
}
