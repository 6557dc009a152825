import { expect, test } from "vitest";
import { blankAct } from "@/lib/teaching/lesson/lesson-repair";
import { type Lesson, lessonSchema } from "@/lib/teaching/lesson/schema";
import { warningsOf } from "@/lib/teaching/lesson/warnings";
import { playAct, simulateAct, tryAct } from "@/lib/teaching/rehearsal/play";

import { previewAct } from "@/lib/teaching/rehearsal/trial";

const crash = { afterMs: 3000, do: "crash", site: "$leader" };
const gated = [
  { afterMs: 3000, do: "partition", groups: [["$leader"]] },
  { ...crash, when: { saved: 10, fromCities: 3, byMs: 15_000 } },
];
const inTime = { metric: "failoverMs", atMost: 5000 };
const asking = (metric: string, upTo: number[]) => ({
  predict: { ask: "Well?", answers: ["A", "B"], truth: { metric, upTo } },
});

function lessonWith(requirement: object, change: object = {}, first: object = { preset: "single" }): Lesson {
  const options = [
    { label: "First", cluster: first },
    { label: "Patroni", cluster: { preset: "postgres-async" } },
  ];
  const choice = { ask: "Which?", requirements: [{ text: "Goal", ...requirement }], options };
  const act = { ...blankAct, id: "a", cities: 3, task: { do: "vote", by: "route" }, choice, break: [crash] };
  return lessonSchema.parse({ name: "Pick", minutes: 5, acts: [{ ...act, seeMs: 10_000, ...change }] });
}

function runsOf(lesson: Lesson) {
  return [0, 1].map((option) => {
    const tried = tryAct(lesson, 0, { seed: 1, students: 3, option, isBrief: false });
    if (!tried.ok) throw new Error(tried.error);
    return tried.value;
  });
}

test.each([0, 1])("[L11] option %i is cut off for as long as the script says", (option) => {
  const lesson = lessonWith(inTime, { break: gated }, { preset: "postgres-sync" });
  const played = simulateAct(lesson, 0, { seed: 1, students: 3, option });
  const [cutMs = 0, crashMs = 0] = played.ok ? played.value.run.steps.map(({ fromMs }) => fromMs) : [];
  expect(crashMs - cutMs).toBe(3000);
});

const failbackInTime = { ...inTime, metric: "failbackMs" };
const returnsSlowly = [
  { afterMs: 5000, do: "restart", site: "$leader" },
  { afterMs: 3000, do: "link", from: "$leader", to: "$replicas", delayMs: 5000 },
];
const failback = { afterMs: 5000, do: "failback", site: "$leader" };
test.each([
  ["no failover", lessonWith(inTime), [false, true]],
  ["no operator", lessonWith(inTime, {}, { failover: "manual" }), [false, true]],
  ["no failover to predict", lessonWith(inTime, asking("failoverMs", [1, 1e6])), [false, true]],
  [
    "no failback",
    lessonWith(failbackInTime, { break: [crash, ...returnsSlowly, failback] }, { preset: "postgres-async" }),
    [false, false],
  ],
  ["a refused failback", lessonWith(failbackInTime, { break: [crash, failback] }), [null, null]],
  ["no client back", lessonWith({ metric: "lastClientMs", atMost: 1000 }), [false, false]],
  ["time left to fail over", lessonWith({ ...inTime, atMost: 20_000 }), [null, true]],
  ["clients still waiting", lessonWith({ metric: "customersWaitMs", atMost: 20_000 }), [null, true]],
  ["no write acknowledged", lessonWith({ metric: "writeP50Ms", atMost: 5000 }), [false, true]],
  ["no fault", lessonWith(inTime, { break: [] }), [null, null]],
])("[L53] a time limit with %s", (_, lesson, verdicts) => {
  expect(runsOf(lesson).map(({ attempt }) => attempt?.requirements[0]?.passed)).toEqual(verdicts);
});

test("the preview draws the only server's outage as no availability, although its own student stops trying", () => {
  const preview = previewAct(lessonWith(inTime, { task: { do: "vote" } }), 0, { seed: 1, students: 3 });
  expect(preview.ok && preview.value.served[30]).toBeCloseTo(0);
});

test("[L40] an unfinished outage ends with the run", () => {
  const played = playAct(lessonWith(inTime, {}, { failover: "manual" }), 0, { seed: 1, students: 3 });
  if (!played.ok) throw new Error(played.error);
  expect(played.value.report.metrics.downMs).toBeLessThan(12_000);
  expect(played.value.report.metrics.worstMs).toBeLessThan(12_000);
});

test.each([
  ["never reaches 99.9", lessonWith({ metric: "servedShare", atLeast: 99.9 })],
  ["never reaches 50", lessonWith(inTime, asking("lostShare", [50, 100]))],
  ["peakLoad needs cluster.capacity", lessonWith({ metric: "peakLoad", atMost: 1 })],
  ["routed clients", lessonWith({ ...inTime, metric: "customersWaitMs" }, { task: { do: "vote" } })],
  ['diagram "crdt"', lessonWith(inTime, { picture: "crdt" })],
  ["No option met", lessonWith({ ...inTime, atMost: 5 })],
  ["ended before the limit", lessonWith({ metric: "downMs", atMost: 15_000 })],
  ["Raise the last answer’s bound", lessonWith(inTime, asking("downMs", [1, 10]))],
  ["Step 2 will not wait", lessonWith(inTime, { break: gated })],
  ["Clock skew has no effect", lessonWith(inTime, { break: [{ do: "clock", site: "$leader", skewMs: 9 }] })],
  ["no load balancer", lessonWith(inTime, { break: [{ do: "crashBalancer" }] })],
  ['figure "peak-load"', lessonWith(inTime, { figures: ["peak-load"] })],
  ["a small class", lessonWith({ ...inTime, metric: "customersWaitMs" }, { task: { do: "vote" } })],
  ["No earlier act", lessonWith(inTime, { compareWith: "a" })],
])("the author is warned: %s", (text, lesson) => {
  expect(
    warningsOf(lesson, 0, runsOf(lesson))
      .map(({ expected }) => expected)
      .join(),
  ).toContain(text);
});

test("the author is warned of a wrong `passes`", () => {
  const options = ["single", "postgres-async"].map((preset) => ({
    label: preset,
    cluster: { preset },
    passes: true,
  }));
  const lesson = lessonWith(inTime, {
    choice: { ask: "Which?", requirements: [{ text: "Goal", ...inTime }], options },
  });
  expect(warningsOf(lesson, 0, runsOf(lesson))).toMatchObject([{ path: "$.acts[0].choice.options[0]" }]);
});

test("a picture that only one option shows raises no warning", () => {
  const lesson = lessonWith(inTime, { picture: "heartbeats" });
  expect(warningsOf(lesson, 0, runsOf(lesson))).toEqual([]);
});
