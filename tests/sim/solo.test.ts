import { expect, test } from "vitest";
import type { SiteId } from "../../lib/protocol/ids";
import { createSoloController } from "../../lib/simulator/playback/controller";
import type { Script } from "../../lib/simulator/playback/scripts";
import { createSoloRun } from "../../lib/simulator/playback/solo";
import { planOf } from "../../lib/simulator/scenario/plan";
import { runPlan } from "../../lib/simulator/sim/run";

const frankfurt = "frankfurt" as SiteId;
const scenario: Script = {
  name: "By hand",
  durationMs: 1,
  sites: ["frankfurt", "montreal", "lagos", "mumbai", "tokyo"],
  cluster: { preset: "postgres-async" },
  network: { delayMs: "geographic" },
  traffic: ["frankfurt", "montreal", "lagos", "mumbai", "tokyo"].map((site, i) => ({
    session: `${site}.1`,
    site: "route",
    everyMs: 500,
    fromMs: 100 * i,
    mix: { increment: 1 },
    keys: ["votes"],
  })),
};

function interactiveRun() {
  const run = createSoloRun(scenario);
  run.advance(3000);
  run.perform({ do: "partition", groups: [[frankfurt]] });
  run.advance(8000);
  run.perform({ do: "crash", site: frankfurt, disk: "kept" });
  run.advance(14_000);
  return run;
}

test("an interactive run exports a scenario that reproduces it event for event", () => {
  const run = interactiveRun();
  const plan = planOf(run.scenario());
  if (!plan.ok) throw new Error(plan.error.expected);
  const events = runPlan(plan.value).events.filter(({ atMs }) => atMs < 14_000);
  expect(events.length).toBeGreaterThan(1000);
  const own = run.events().filter(({ atMs }) => atMs < 14_000);
  expect(own.map((event) => JSON.stringify(event))).toEqual(events.map((event) => JSON.stringify(event)));
});

test("snapshots show the primary, the outage and the lost votes", () => {
  const run = interactiveRun();
  const servedAt = (ms: number) => run.served()[Math.floor((ms / run.nowMs()) * run.served().length)];
  expect(servedAt(2000)).toBe(1);
  expect(servedAt(8500)).toBe(0);
  expect(run.moments().at(-1)?.snapshot.view.primary).not.toBe(frankfurt);
  expect(run.result().writes.lost).toBeGreaterThan(10);
  expect(run.lossMarkers().reduce((sum, { lost }) => sum + lost, 0)).toBe(run.result().writes.lost);
});

test("a fork repeats the shared past and then diverges", () => {
  const whole = interactiveRun();
  const back = createSoloRun(
    { ...whole.scenario(), timeline: (whole.scenario().timeline ?? []).filter(({ atMs }) => atMs < 5000) },
    5000,
  );
  const early = (run: typeof whole) => run.events().filter(({ atMs }) => atMs < 5000).length;
  expect(early(back)).toBe(early(whole));
  back.advance(14_000);
  expect(back.result().writes.lost).not.toBe(whole.result().writes.lost);
});

test("an action in the past forks the run and archives the original", () => {
  const controller = createSoloController(scenario);
  controller.tick(10_000);
  controller.perform({ do: "go", atMs: 4000 });
  controller.perform({ do: "perform", verbs: [{ do: "crash", site: frankfurt, disk: "kept" }] });
  controller.tick(6000);
  const { actions, archivedRuns, headMs } = controller.state();
  expect(actions.map(({ do: name }) => name)).toEqual(["crash"]);
  expect(headMs).toBeGreaterThan(9000);
  expect(archivedRuns).toHaveLength(1);
  controller.perform({ do: "undo" });
  expect(controller.state().actions).toEqual([]);
  expect(new Set(controller.state().served)).toEqual(new Set([1]));
  controller.perform({ do: "return", run: 0 });
  expect(controller.state().headMs).toBeCloseTo(10_000, 0);
});

test("an action at the head never forks the run, even at fractional milliseconds", () => {
  const controller = createSoloController(scenario);
  for (let ms = 100.0004; ms < 101; ms += 0.1003) {
    controller.tick(ms);
    controller.perform({ do: "perform", verbs: [{ do: "isolate", site: frankfurt }] });
  }
  expect(controller.state().archivedRuns).toEqual([]);
  expect(controller.state().actions).toHaveLength(10);
});

test("a time that rounds to a snapshot boundary includes that snapshot, also from a shared link", () => {
  const run = createSoloRun(scenario);
  run.advance(3999.9995);
  expect(run.moments()).toEqual(createSoloRun(scenario, run.nowMs()).moments());
});
