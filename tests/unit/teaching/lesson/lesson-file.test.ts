import { expect, onTestFinished, test } from "vitest";
import { parse } from "yaml";
import { must } from "@/lib/kernel/assert";
import { bundledLessons, lessonNamed } from "@/lib/teaching/lesson/bundled/all";
import { lessonToYaml, readSource } from "@/lib/teaching/lesson/files/lesson-file";
import { parseLessonYaml } from "@/lib/teaching/lesson/files/lesson-yaml";
import { newAct } from "@/lib/teaching/lesson/lesson-repair";
import { lessonOf } from "@/lib/teaching/lesson/read";
import { warningsOf } from "@/lib/teaching/lesson/warnings";
import { openCommandLine } from "../../../sim/command-line";
import { lessonYaml } from "../../../support/lesson-yaml";

function open(text: string) {
  const read = readSource(text);
  if (!read.ok) throw new Error(read.error);
  return read.value;
}

test.each(["0, 1", "True, False", "1.50, 007", "NULL, 1e3"])(
  "the answers [%s] keep their spelling",
  (answers) => {
    const { lesson, problems } = open(lessonYaml.replace("None, Some", answers));
    expect(problems).toEqual([]);
    expect(lesson.acts[0]?.predict?.answers).toEqual(answers.split(", "));
  },
);

test("JSON may have numbers and booleans as answers", () => {
  expect(lessonOf(parse(lessonYaml.replace("None, Some", "0, true")))).toMatchObject({
    value: { acts: [{ predict: { answers: ["0", "true"] } }] },
  });
});

test.each([
  ["answers:", "Answers:"],
  ["seeMs:", "SeeMs:"],
  ["etcd-raft", "Etcd-Raft"],
  ["do: crash", "do: Crash"],
  ["cities: 3", 'cities: "3"'],
])("%s written as %s is corrected and reported", (right, wrong) => {
  const { lesson, problems } = open(lessonYaml.replace(right, wrong));
  expect(lesson).toEqual(open(lessonYaml).lesson);
  expect(problems).toHaveLength(1);
});

test.each([
  ["None, Some", "None, { a: b }"],
  ["None, Some", "None"],
  ["How many failovers?", ""],
  ["Guess.", "[]"],
  ["A crash", ""],
  ["etcd-raft", "oracle"],
  ["do: crash", "do: explode"],
  ["metric: failovers", "metric: luck"],
  ["task:", "job:"],
  ["# Warm-up", "-"],
])("replacing %j with %j never brings in sample content", (right, wrong) => {
  const { lesson, problems } = open(lessonYaml.replace(right, wrong));
  expect(problems).not.toEqual([]);
  expect(JSON.stringify(lesson)).not.toMatch(/lost|saved|votes|coffee|dies|postgres|partition/i);
  expect(lesson.acts.at(-1)?.say.explain).toBe("Discuss.");
});

test.each([
  ["crash, site: leader", "Did you mean $leader?"],
  ["crash, site: primary", "Did you mean $leader?"],
  ["cut, from: edge, to: tokio", "Did you mean tokyo?"],
  ["partition, groups: [[$few, atlantis]]", '"atlantis". Use a city'],
])("the step %s gets a warning", (step, warning) => {
  expect(warningsOf(open(lessonYaml.replace("crash, site: $leader", step)).lesson, 0, [])).toEqual([
    { path: "$.acts[0].break[0]", expected: expect.stringContaining(warning) },
  ]);
});

test("the text of the bundled lessons raises no warning", () => {
  const lessons = bundledLessons.map(({ id }) => must(lessonNamed(id), id));
  expect(lessons.flatMap((lesson) => lesson.acts.flatMap((_, i) => warningsOf(lesson, i, [])))).toEqual([]);
});

test("two new acts are saved without aliases", () => {
  expect(lessonToYaml({ name: "Two", minutes: 16, acts: [newAct, { ...newAct, id: "b" }] })).not.toMatch(
    /[&*]a\d/,
  );
});

test("text cut short by a # gets a warning, and an ordinary comment does not", () => {
  expect(parseLessonYaml(lessonYaml.replace("How many failovers?", "Is node #2 up?"))).toMatchObject({
    value: { warnings: [{ path: "$.acts[0].predict.ask", expected: expect.stringContaining("#2 up?") }] },
  });
});

test("sim warns about an unknown city on stderr and still runs", async () => {
  const sim = await openCommandLine("lib/cli/sim.ts");
  onTestFinished(sim.close);
  const file = sim.write("a.yaml", lessonYaml.replace("$leader", "leader").replace("None, Some", "0, 1"));
  expect(await sim.run("--lesson", file)).toMatchObject({
    status: 0,
    stderr: 'warning: a.yaml: $.acts[0].break[0]: There is no city "leader". Did you mean $leader?\n',
  });
});
