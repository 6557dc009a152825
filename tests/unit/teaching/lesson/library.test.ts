import { expect, test } from "vitest";
import { library } from "@/lib/teaching/lesson/acts/library";
import { replacements } from "@/lib/teaching/lesson/acts/replacements";
import { bundledLessons } from "@/lib/teaching/lesson/bundled/all";

const acts = library.flatMap((topic) => topic.acts);
const ids = acts.map(({ id }) => id);

test("each act is defined once, and some lesson teaches it", () => {
  const taught = new Set(bundledLessons.flatMap(({ lesson }) => lesson.acts.map(({ id }) => id)));
  expect(ids.toSorted()).toEqual([...taught].sort());
});

test("a lesson changes nothing that its act asks, breaks or measures", () => {
  for (const act of bundledLessons.flatMap(({ lesson }) => lesson.acts)) {
    const original = acts.find(({ id }) => id === act.id);
    for (const field of [
      "premises",
      "cluster",
      "cities",
      "task",
      "break",
      "figures",
      "picture",
      "expect",
    ] as const)
      expect(act[field], `${act.id}: ${field}`).toBe(original?.[field]);
    expect({ ...act.predict, order: null }).toEqual({ ...original?.predict, order: null });
  }
});

test("every question has premises", () => {
  const bare = acts.filter(({ predict, choice, premises }) => (predict || choice) && !premises?.length);
  expect(bare.map(({ id }) => id)).toEqual([]);
});

test("every lesson opens with a question, and answers it", () => {
  for (const { id, lesson } of bundledLessons)
    expect([lesson.opening?.at(-1), lesson.conclusion?.at(-1)], id).toEqual(["?", "."]);
});

test("a deleted act leads to one that exists", () => {
  expect(Object.keys(replacements).filter((id) => ids.includes(id))).toEqual([]);
  expect(Object.values(replacements).filter((id) => !ids.includes(id))).toEqual([]);
});
