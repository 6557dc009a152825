import { expect, test } from "vitest";
import { type LessonChange, lessonDraftReducer } from "@/app/(teach)/_shared/lesson-drafts/draft";
import { partsOf } from "@/app/(teach)/_shared/lesson-drafts/outline";
import { offeredActs, shelvesOf } from "@/app/(teach)/lesson/_components/act-shelves";
import { customiseAct } from "@/app/(teach)/lesson/_components/phrase";
import { newQuestion, newSlides } from "@/app/(teach)/lesson/_components/stop-form";
import { must } from "@/lib/kernel/assert";
import { lessonNamed } from "@/lib/teaching/lesson/bundled/all";
import { conclusionTablesOf } from "@/lib/teaching/lesson/conclusion";
import { newAct } from "@/lib/teaching/lesson/lesson-repair";
import { lessonOf, plainLesson } from "@/lib/teaching/lesson/read";
import type { Lesson } from "@/lib/teaching/lesson/schema";
import { warningsOf } from "@/lib/teaching/lesson/warnings";

const bundled = (id: string) => must(lessonNamed(id), id);
const remove = (at: number): LessonChange => ({ do: "remove", at });
const labelsOf = (lesson: Lesson) =>
  conclusionTablesOf(lesson).map(({ rows }) => rows.map(({ label }) => label));

/** The result has been saved and read again. */
function edited(lesson: Lesson, ...changes: LessonChange[]): Lesson {
  const draft = changes.reduce(lessonDraftReducer, {
    lesson,
    at: 0,
    problems: [],
    undoStack: [],
    typing: null,
  });
  const read = lessonOf(JSON.parse(JSON.stringify(plainLesson(draft.lesson))));
  if (!read.ok) throw new Error(`${read.error.path}: ${read.error.expected}`);
  return read.value;
}

test("removed acts take their rows and their comparisons with them, and a new act brings a row", () => {
  const lesson = edited(bundled("hands-on"), remove(4), remove(2), remove(0), { do: "add", act: newAct });
  expect(labelsOf(lesson)).toEqual([["Failover after a silent failure", "Saved votes lost in the crash"]]);
  expect(lesson.acts.flatMap((_, i) => warningsOf(lesson, i, []))).toEqual([]);
});

test("a brought row never stands under another table's headings or source", () => {
  const lesson = edited(bundled("lecture-1"), { do: "add", act: newAct });
  const [own, brought] = conclusionTablesOf(lesson);
  expect(own).toEqual(lesson.summary);
  expect(brought).toEqual({
    columns: ["In this class"],
    rows: [{ label: "Saved votes lost in the crash", cells: [{ act: "new-act", figure: "lost-writes" }] }],
  });
});

test("a table and its source go with the last row", () => {
  const lecture = bundled("lecture-1");
  const last = lecture.acts.length - 1;
  expect(edited(lecture, remove(last), remove(last - 1)).summary).toBeUndefined();
});

test("a copy of lecture 2 whose rows name no act loses the rows of its missing acts", () => {
  const { summary, acts, ...lecture } = bundled("lecture-2");
  const rows = summary?.rows.map(({ label, cells }) => ({ label, cells }));
  const kept = acts.filter(({ id }) => id !== "by-name" && id !== "paused-primary");
  const read = lessonOf({ ...lecture, summary: { ...summary, rows }, acts: kept });
  expect(read.ok && labelsOf(read.value)).toEqual([
    ["Two primaries accept writes", "A replica lacks your own write", "A cold standby is slow and behind"],
  ]);
});

test("an act keeps its rows, stops and comparisons when it is changed, but not a label of another system", () => {
  const before = edited(bundled("hands-on"), { do: "add-stop", stop: newSlides });
  const first = must(before.acts[0], "an act");
  const longer = edited(before, { do: "act", act: customiseAct(first, { seeMs: 30_000 }) });
  expect(labelsOf(longer)).toEqual(labelsOf(before));
  expect([longer.stops?.[0]?.after, longer.acts[1]?.compareWith]).toEqual([
    "own-close-the-tab",
    "own-close-the-tab",
  ]);

  const raft = edited(before, { do: "act", act: customiseAct(first, { cluster: { preset: "etcd-raft" } }) });
  expect(labelsOf(raft).flat()).not.toContain("Failover after a clean shutdown");
  expect(labelsOf(raft).flat().at(-1)).toContain("Raft");
});

test("a stop moves anywhere, and stays when the act before it is removed", () => {
  const taster = bundled("taster");
  const [first, second] = taster.acts.map(({ id }) => id);
  const lesson = edited(taster, { do: "add-stop", stop: newSlides }, { do: "add-stop", stop: newQuestion });
  const idsAfter = (change: LessonChange) => partsOf(edited(lesson, change)).map(({ id }) => id);
  expect(lesson.minutes).toBe(taster.minutes + 12);
  expect(idsAfter({ do: "move", from: 2, to: 0 })).toEqual(["question", first, "slides", second]);
  expect(idsAfter({ do: "move", from: 1, to: 3 })).toEqual([first, "question", second, "slides"]);
  expect(idsAfter(remove(0))).toEqual(["slides", "question", second]);
});

test("a search covers the library and the teacher's own lessons, whose acts bring a row too", () => {
  const offered = offeredActs([{ ...bundled("hands-on"), id: "mine", name: "Tuesday" }]);
  const found = (query: string) =>
    shelvesOf(offered, query).flatMap(({ acts }) => acts.map(({ act }) => act));
  expect(found("split brain").map(({ id }) => id)).toContain("no-fencing");
  expect(found("tuesday").map(({ row }) => row !== undefined)).toEqual([true, true, true, true, true]);
  expect(found("xylophone")).toEqual([]);
  expect(found(" ")).toHaveLength(offered.length);
});
