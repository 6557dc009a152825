import { isDeepStrictEqual } from "node:util";
import { beforeAll, expect, test } from "vitest";
import { lostUnder } from "../../lib/analysis/results/merged";
import { openMergeCalls } from "../../lib/cluster/quickjs/for-rules";
import { must } from "../../lib/kernel/assert";
import { expectedAnswers } from "../../lib/teaching/lesson/answers";
import { importableActs, lessonNamed } from "../../lib/teaching/lesson/bundled/all";
import { lectures } from "../../lib/teaching/lesson/bundled/lectures";
import { playAct } from "../../lib/teaching/rehearsal/play";

beforeAll(openMergeCalls);

const acts = importableActs().flatMap((lesson) =>
  lesson.acts.map((act, index) => [`${lesson.id}, ${act.title}`, lesson, index, act] as const),
);

test.each([
  [1, 5],
  [2, 5],
  [3, 12],
  [4, 20],
])(
  "seed %i, %i students: last-write-wins loses items, but the CRDT and a three-way merge do not",
  (seed, students) => {
    const lesson = importableActs().find(({ acts: some }) => some.some(({ runs }) => runs !== undefined));
    const index = lesson?.acts.findIndex(({ runs }) => runs !== undefined) ?? -1;
    const played = lesson && playAct(lesson, index, { seed, students, isBrief: true });
    if (!played?.ok) throw new Error(played?.error ?? "no act runs a function of the class");
    const { merged } = played.value.report.result;
    if (merged === undefined) throw new Error("nothing was merged");
    expect(merged.takenOut?.length).toBeGreaterThan(0);
    expect([lostUnder(merged, "own"), lostUnder(merged, "crdt")]).toEqual([[], []]);
    expect(lostUnder(merged, "lww")).not.toEqual([]);
  },
);

const courseVariants = lectures.flatMap(({ id }) => {
  const lesson = { id, ...must(lessonNamed(id), "a lecture") };
  return lesson.acts
    .map((act, index) => [`${id}, ${act.title}`, lesson, index, act] as const)
    .filter(
      ([, , , act]) =>
        !acts.some(([, , , other]) => other.id === act.id && isDeepStrictEqual(other.break, act.break)),
    );
});

test.each([...acts, ...courseVariants])(
  "%s: a class of bots meets the act's expectations",
  (_, lesson, index, act) => {
    const played = playAct(lesson, index, { seed: 7, students: 5, isBrief: true });
    if (!played.ok) throw new Error(played.error);
    const { report } = played.value;
    expect(report.expect.filter(({ ok }) => !ok)).toEqual([]);
    if (act.predict !== null) expect(expectedAnswers(act)).toEqual([report.result.verdict.truth]);
    expect(report.ledger.unaccounted).toBe(0);
  },
);
