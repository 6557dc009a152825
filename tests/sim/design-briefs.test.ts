import { assert, describe, expect, test } from "vitest";
import { briefs } from "@/lib/challenge/design/briefs/all";
import { readDesign } from "@/lib/challenge/design/design";
import { judgeDesign } from "@/lib/challenge/design/judge";
import type { Brief, Design } from "@/lib/challenge/design/schema";
import { cities } from "@/lib/scenario/cities";
import { planOf } from "@/lib/scenario/plan";
import { geographicMs } from "@/lib/sim/geography";
import { runPlan } from "@/lib/sim/run";
import { createSoloRun } from "@/lib/solo/solo";

const [payments, cart, news] = briefs;
assert(payments && cart && news);

function failuresOf(brief: Brief, value: unknown): readonly string[] {
  const design = readDesign(brief, value);
  assert(design.ok);
  const { passed, results } = judgeDesign(brief, design.value);
  const failures = results.filter(({ isMet }) => !isMet).map(({ id }) => id);
  expect(passed).toBe(failures.length === 0);
  return failures;
}

describe.each(briefs)("$id", (brief) => {
  test("the starting design fails", () => {
    expect(failuresOf(brief, brief.start)).not.toEqual([]);
  });

  test("designs in two replication modes pass", () => {
    expect(new Set(brief.solutions.map(({ cluster }) => cluster.mode)).size).toBeGreaterThan(1);
    for (const design of brief.solutions) expect(failuresOf(brief, design)).toEqual([]);
  });
});

test.each<[string, string, Brief, Design["cluster"]]>([
  ["semi-synchronous replication", "lost", payments, { ack: "semi" }],
  ["reading from replicas", "stale", payments, { route: "local" }],
  ["never failing over", "recovery", payments, { failover: "none" }],
  ["hiding the losing cart", "lost", cart, { merge: "revision-tree" }],
  ["rejecting writes quickly", "latency", cart, { merge: "siblings" }],
  ["using the nearest server", "failed-reads", news, { route: "local" }],
])("%s fails the requirement %s", (_, requirement, brief, change) => {
  const [solution] = brief.solutions;
  expect(failuresOf(brief, { ...solution, cluster: { ...solution?.cluster, ...change } })).toContain(
    requirement,
  );
});

test("a failed requirement's run reproduces its value", () => {
  const lost = judgeDesign(payments, payments.start).results.find(({ id }) => id === "lost");
  const plan = planOf(lost?.trial.scenario);
  assert(plan.ok);
  const { lostWrites } = runPlan(plan.value, { checks: [] }).report.metrics;
  expect(lost).toMatchObject({ isMet: false, measured: String(lostWrites) });
});

test.each([payments, cart])("$id: the sandbox shows as many lost writes as the verdict", (brief) => {
  const lost = judgeDesign(brief, brief.start).results.find(({ id }) => id === "lost");
  assert(lost);
  const { scenario } = lost.trial;
  expect(String(createSoloRun(scenario, scenario.durationMs + 10_000).result().lostWrites)).toBe(
    lost.measured,
  );
});

describe("no design passes all three briefs", () => {
  test("the cart forces Virginia to acknowledge writes alone, as every other city is too far away", () => {
    const virginia = cities.find(({ id }) => id === "virginia");
    const target = cart.requirements.find(({ id }) => id === "partition-latency");
    assert(virginia && target);
    expect(cart.traffic.map(({ home }) => home)).toContain(virginia.id);
    const others = cities.filter((city) => city !== virginia && cart.cities.includes(city.id));
    expect(Math.min(...others.map((city) => 2 * geographicMs(virginia, city)))).toBeGreaterThan(
      target.atMost,
    );
  });

  test.each(cart.solutions)(
    "payments then destroys the only copy of those writes ($cluster.mode)",
    (design) => {
      // With only this client, no loss can be due to a conflict.
      const traffic = payments.traffic.filter(({ home }) => home === "virginia");
      const requirements = payments.requirements.filter(({ id }) => id === "lost");
      expect(judgeDesign({ ...payments, traffic, requirements }, design).results).toMatchObject([
        { isMet: false, trial: { text: "Virginia is cut off, then destroyed" } },
      ]);
    },
  );
});
