import { expect, test } from "vitest";
import { measuresOf } from "@/lib/analysis/results/measures";
import { must } from "@/lib/kernel/assert";
import { importableActs } from "@/lib/teaching/lesson/bundled/all";
import { hasPassed, withOption } from "@/lib/teaching/lesson/choice";
import { citiesWantedFor } from "@/lib/teaching/lesson/formation";
import type { Act } from "@/lib/teaching/lesson/schema";
import { verdictOf } from "@/lib/teaching/lesson/verdict";
import { resultIn, simulateAct } from "@/lib/teaching/rehearsal/play";
import { firstSeed, isFullRun } from "../support/seeds";

/** Every act that marks something, with each of its options. */
const cases = importableActs()
  .flatMap((lesson) => lesson.acts.map((act) => ({ lesson, act })))
  .filter(({ act }) => act.predict || act.choice)
  .flatMap(({ lesson, act }) =>
    (act.choice?.options ?? [null]).map((_, option) => ({ lesson: lesson.id, id: act.id, act, option })),
  );

function simulate(act: Act, students: number, option = 0, seed = firstSeed) {
  const options = { seed, students, option, isBrief: true };
  const simulation = simulateAct({ name: "Verdicts", minutes: 5, acts: [act] }, 0, options);
  if (!simulation.ok) throw new Error(simulation.error);
  return simulation.value;
}

/** Read from the author's prose and not from `expect`: the one answer that `whyNot` does not refute. */
function taughtAnswerOf({ predict, choice }: Act, option: number): number | null {
  if (predict === null) return null;
  if (choice) return predict.answers.indexOf(choice.options[option]?.passes ? "Yes" : "No");
  const unrefuted = [...predict.answers.keys()].filter((answer) => !predict.whyNot?.[answer]);
  expect(unrefuted).toHaveLength(1);
  return must(unrefuted[0], "an answer");
}

test.each(cases.filter(({ act }) => act.predict))(
  "[L43] $lesson, $id, option $option: no measurement marks a misconception",
  ({ act, option }) => {
    const simulation = simulate(act, Math.max(3, citiesWantedFor(act)), option);
    const { metric, upTo } = must(act.predict, "a question").truth;
    const { figures, run, world } = simulation;
    const { cluster } = world.coordinator.view();
    const taught = taughtAnswerOf(act, option);
    for (const [answer, value] of [...upTo, Number.MAX_SAFE_INTEGER].entries()) {
      const measures = { ...measuresOf(figures.result), [metric]: value };
      const { truth, inconclusive } = verdictOf(withOption(act, run.option), run, {
        ...figures,
        measures,
        cluster,
      });
      expect([truth, inconclusive], `${metric} = ${value}`).toEqual(
        answer === taught ? [taught, null] : [null, "unexpected"],
      );
    }
  },
);

/** Three sites cannot survive two crashes, and the console asks such a class to add bots. */
const needMoreThanThree = ["five-lose-two"];
const classSizes = isFullRun ? [3, 13, 60] : [13];

/** A few students may by chance book different seats, so that there is no conflict to show. */
function hasMissedConflict({ id }: Act, { world }: ReturnType<typeof simulate>): boolean {
  if (id !== "one-seat-two-owners") return false;
  const sold = world.trace
    .events()
    .flatMap((event) => (event.kind === "ok" && event.f === "cas" ? event.key : []));
  return new Set(sold).size === sold.length;
}

test.each(cases.flatMap((each) => classSizes.map((students) => ({ ...each, students }))))(
  "$lesson, $id, option $option: an ordinary run with $students students marks what the act teaches",
  ({ act, option, students }) => {
    const simulation = simulate(act, students, option);
    const { truth, requirements, inconclusive } = resultIn(withOption(act, option), simulation).verdict;
    if (students === 3 && hasMissedConflict(act, simulation))
      return expect([truth, inconclusive]).toEqual([null, "unexpected"]);
    if (students === 3 && needMoreThanThree.includes(act.id))
      return expect([truth, inconclusive]).toEqual([null, "too-few-cities"]);
    expect([truth, inconclusive]).toEqual([taughtAnswerOf(act, option), null]);
    expect(requirements ? hasPassed(requirements) : undefined).toBe(act.choice?.options[option]?.passes);
  },
);

function actNamed(name: string): Act {
  return must(
    cases.find(({ id }) => id === name),
    "a bundled act",
  ).act;
}

test("nobody is marked if three students happen to book different seats", () => {
  const act = actNamed("one-seat-two-owners");
  const simulation = simulate(act, 3, 0, 631_579_412);
  expect(hasMissedConflict(act, simulation)).toBe(true);
  expect(resultIn(act, simulation).verdict).toMatchObject({ truth: null, inconclusive: "unexpected" });
});

const resultWith = (act: Act, students = 5) => resultIn(act, simulate(act, students));
const slowDisks = (site: "$all" | "$leader" | "$replicas") =>
  ({ afterMs: 0, do: "disk", site, delayMs: 1100 }) as const;

test.each([
  ["write-anywhere", "one slow site", slowDisks("$leader")],
  ["distant-primary", "a primary that is slow for its own clients too", slowDisks("$leader")],
])("[L43] %s with %s does not show that only one region is fast", (id, _, fault) => {
  const act = actNamed(id);
  const slow = { ...act, break: [...act.break, fault] };
  expect(resultWith(slow)).toMatchObject({ verdict: { truth: null, inconclusive: "unexpected" } });
  // As when the teacher has switched the system, and the act's expectation does not apply.
  expect(resultWith({ ...slow, expect: [] })).toMatchObject({
    verdict: { truth: null, inconclusive: "unexpected" },
  });
});

test("without an expectation, the sites' own latencies decide who was fast", () => {
  const act = { ...actNamed("write-anywhere"), expect: [] };
  const marked = (each: Act) => act.predict?.answers[resultWith(each).verdict.truth ?? -1];
  expect(marked(act)).toBe("Everybody");
  expect(marked({ ...act, break: [...act.break, slowDisks("$replicas")] })).toBe("Only one region");
});

test("[L43] an act that states no expectation about its question is marked by its measure", () => {
  const act = { ...actNamed("leader-dies"), cluster: { preset: "postgres-sync" } } as const;
  const {
    verdict: { truth, inconclusive },
  } = resultWith({ ...act, expect: [{ metric: "failovers", equals: 1 }] });
  expect([act.predict?.answers[truth ?? -1], inconclusive]).toEqual(["Yes, saved is saved", null]);
  expect(resultWith(act)).toMatchObject({
    verdict: { truth: null, inconclusive: "unexpected" },
    writes: { lost: 0 },
  });
});
