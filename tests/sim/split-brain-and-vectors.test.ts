import { describe, expect, test } from "vitest";
import { must } from "../../lib/kernel/assert";
import { siblingValuesOf } from "../../lib/protocol/siblings";
import { expectedAnswers } from "../../lib/teaching/lesson/answers";
import { lessonNamed } from "../../lib/teaching/lesson/bundled/all";
import { headlineOf } from "../../lib/teaching/lesson/headline";
import type { Lesson } from "../../lib/teaching/lesson/schema";
import { playAct } from "../../lib/teaching/rehearsal/play";

const splitBrain = must(lessonNamed("split-brain"), "the split-brain lesson");
const clocks = must(lessonNamed("clocks"), "the clocks lesson");
const vectorsAt = clocks.acts.findIndex(({ id }) => id === "version-vectors");
const vectors = must(clocks.acts[vectorsAt], "the act on version vectors");

/** Plays an act, and checks its own expectations and the answer to its question. */
function play(lesson: Lesson, index: number, students: number) {
  const played = playAct(lesson, index, { seed: students, students, isBrief: true });
  if (!played.ok) throw new Error(played.error);
  const { report } = played.value;
  expect(report.expect.filter(({ ok }) => !ok)).toEqual([]);
  expect([report.result.verdict.truth]).toEqual(expectedAnswers(must(lesson.acts[index], "the act")));
  return report;
}

/** Each version's value, and then its counters. */
function drawnVersionsOf({ notes: { mechanism } }: ReturnType<typeof play>["result"]) {
  const versions = mechanism?.kind === "values" ? mechanism.versions : [];
  return versions.map(({ items, vector = [] }) => [items[0]?.value, ...vector.map(({ count }) => count)]);
}

describe.each([2, 3, 12, 40])("with %i students", (students) => {
  test("a lease limits the writes lost to split brain, and synchronous replication loses none", () => {
    const headlines = [{ when: { splitBrain: true }, text: "Two primaries at once." }];
    const unfenced = play(splitBrain, 0, students).result;
    const fenced = play(splitBrain, 1, students).result;
    expect(headlineOf({ headlines }, unfenced)).toBe("Two primaries at once.");
    expect(headlineOf({ headlines }, fenced)).toBeUndefined();
    expect(unfenced.writes.lost).toBeGreaterThan(2 * fenced.writes.lost);
    expect(play(splitBrain, 2, students).result.writes.lost).toBe(0);
  });

  test("version vectors replace the old price and keep both concurrent prices at every site", () => {
    const { final, result } = play(clocks, vectorsAt, students);
    const prices = Object.values(final).map(({ keys }) => siblingValuesOf(keys.price)?.toSorted());
    expect(prices).toEqual(Array(Math.min(students, vectors.cities ?? students)).fill([12, 15]));
    expect(drawnVersionsOf(result)).toEqual([
      [10, 1, 0],
      [12, 2, 0],
      [15, 1, 1],
    ]);
  });
});

test("without the partition, the price changes are not concurrent", () => {
  const act = { ...vectors, break: vectors.break.filter((step) => step.do !== "partition") };
  const { final, result } = play({ ...clocks, acts: [act] }, 0, 3);
  expect(Object.values(final).map(({ keys }) => keys.price)).toEqual([15, 15, 15]);
  expect(result.notes.mechanism?.kind === "values" && result.notes.mechanism.merged?.length).not.toBe(2);
});
