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
const vectors = must(clocks.acts[3], "the act on version vectors");

/** Plays an act, and checks its own expectations and the answer to its question. */
function play(lesson: Lesson, index: number, students: number) {
  const played = playAct(lesson, index, { seed: students, students, isBrief: true });
  if (!played.ok) throw new Error(played.error);
  const { report } = played.value;
  expect(report.expect.filter(({ ok }) => !ok)).toEqual([]);
  expect([report.result.verdict.truth]).toEqual(expectedAnswers(must(lesson.acts[index], "the act")));
  return report;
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
    const { final, result } = play(clocks, 3, students);
    const prices = Object.values(final).map(({ keys }) => siblingValuesOf(keys.price)?.toSorted());
    expect(prices).toEqual(Array(students).fill([12, 15]));
    expect(result.notes.mechanism).toMatchObject({
      vectors: { ancestor: { value: 10, vector: [1, 0] } },
      versions: [
        { value: 12, vector: [2, 0] },
        { value: 15, vector: [1, 1] },
      ],
    });
  });
});

test("without the partition, the price changes are not concurrent", () => {
  const act = { ...vectors, break: vectors.break.filter((step) => step.do !== "partition") };
  const { final, result } = play({ ...clocks, acts: [act] }, 0, 3);
  expect(Object.values(final).map(({ keys }) => keys.price)).toEqual([15, 15, 15]);
  expect(result.notes.mechanism ?? {}).not.toHaveProperty("vectors");
});
