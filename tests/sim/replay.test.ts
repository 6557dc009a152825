import { expect, test } from "vitest";
import { replayOf } from "../../lib/analysis/history/writes/replay";
import { must } from "../../lib/kernel/assert";
import { reportSchema } from "../../lib/protocol/report";
import { findBundledScenario } from "../../lib/simulator/scenario/bundled/all";
import { planOf } from "../../lib/simulator/scenario/plan";
import type { ScenarioInput } from "../../lib/simulator/scenario/schema";
import { runPlan } from "../../lib/simulator/sim/run";
import { guaranteeRows } from "../swarm/guarantees";
import { swarmScenario } from "../swarm/swarm";

function runAndReplay(scenario: ScenarioInput) {
  const plan = planOf(scenario);
  if (!plan.ok) throw new Error(plan.error.expected);
  const { report, events } = runPlan(plan.value, { checks: [], detail: "outline" });
  return { report, ...replayOf(events, report.config) };
}
const bundled = (id: string) => runAndReplay(must(findBundledScenario(id), id).scenario);

test("two concurrent votes: last-write-wins keeps one, a counter sums both, siblings show both", () => {
  const { merges, receipts } = bundled("a6-lww-lost-update");
  expect(merges).toMatchObject({
    lww: { x: 1 },
    "lww-hlc": { x: 1 },
    crdt: { x: 2 },
    "revision-tree": { x: 1 },
    siblings: { x: { siblings: [1, 1] } },
  });
  const receiptsOf = (merge: string) => receipts.filter((each) => each.merge === merge);
  expect(receiptsOf("lww")).toEqual([
    expect.objectContaining({ op: "a:1", outcome: "overwritten", by: "b:1" }),
    expect.objectContaining({ op: "b:1", outcome: "kept" }),
  ]);
  expect(receiptsOf("crdt").map(({ outcome }) => outcome)).toEqual(["merged", "merged"]);
  expect(receiptsOf("siblings").map(({ outcome }) => outcome)).toEqual(["sibling", "sibling"]);
});

test.each([
  ["a put was sent before the session's read was answered", "siblings", 31_210_301],
  ["the session moved to another site between a read and a put", "siblings-vv", 5_002],
] as const)("replay keeps the siblings that the sites kept, although %s", (_, rule, seed) => {
  const row = guaranteeRows.find(({ name }) => name === `active-active ${rule}`);
  const { report, merges } = runAndReplay(swarmScenario(must(row, rule).swarm, seed));
  expect(merges[rule]).toEqual(Object.values(report.final)[0]?.keys);
});

test("active-active replay keeps a write that a failover lost", () => {
  const { report, merges } = bundled("write-that-vanished");
  expect(report.metrics.lostWrites).toBe(1);
  const [lost] = report.incidents.flatMap(({ lostOps }) => lostOps);
  const { key, arg } = must(
    report.ops.find(({ id }) => id === lost),
    "the lost write",
  );
  expect(merges.lww?.[key]).toEqual(arg);
});

test("replay gives a rejected write a receipt with its reason, and repeats rights transfers", () => {
  const { receipts, merges } = bundled("a10-prevented");
  const refused = receipts.filter(({ outcome, merge }) => outcome === "refused" && merge === "bounded");
  expect(refused).toEqual([expect.objectContaining({ op: "b:1", key: "stock", by: null })]);
  expect(refused[0]?.why).toMatch(/^This site's share of "stock" is 0/);
  expect(merges.bounded).toEqual({ stock: 0 });
  const sold = runAndReplay({
    name: "two shops, and all that is left is wanted at one of them",
    durationMs: 6000,
    sites: ["mumbai", "pune"],
    cluster: { preset: "antidote-bounded-counter" },
    timeline: [
      { atMs: 1000, do: "op", session: "a", site: "mumbai", op: { f: "increment", key: "stock", by: 10 } },
      { atMs: 2000, do: "op", session: "b", site: "pune", op: { f: "reserve", key: "stock", amount: 8 } },
      { atMs: 4000, do: "op", session: "a", site: "mumbai", op: { f: "reserve", key: "stock", amount: 2 } },
    ],
  });
  expect(sold.report.ops.map(({ status }) => status)).toEqual(["ok", "ok", "ok"]);
  expect(sold.merges.bounded).toEqual({ stock: 0 });
});

test("receipts are full sentences and the report matches its schema", () => {
  for (const id of ["votes-lww", "cart-by-rules", "couchdb-longest-branch", "galera-first-committer-wins"]) {
    const { report, merges, receipts } = bundled(id);
    expect(receipts.length).toBeGreaterThan(0);
    for (const { why } of receipts) expect(why).toMatch(/^\S.{8,}\.$/);
    const whole = { ...report, merges, receipts };
    expect(() => reportSchema.parse(JSON.parse(JSON.stringify(whole)))).not.toThrow();
  }
});
