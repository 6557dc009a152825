import { describe, expect, test } from "vitest";
import { planOf } from "../../lib/simulator/scenario/plan";
import type { ScenarioInput } from "../../lib/simulator/scenario/schema";
import { type Run, runPlan } from "../../lib/simulator/sim/run";

/** Runs a primary and one standby for 12 s, with a write every 100 ms. */
function run(overrides: Partial<ScenarioInput>): Run {
  const plan = planOf({
    name: "recovery",
    durationMs: 12_000,
    sites: ["mumbai", "pune"],
    cluster: { mode: "active-passive" },
    traffic: [{ session: "c", site: "route", everyMs: 100, mix: { put: 1 }, keys: ["x"] }],
    ...overrides,
  });
  if (!plan.ok) throw new Error(`${plan.error.path}: ${plan.error.expected}`);
  return runPlan(plan.value, { checks: [] });
}

describe("a run with a cold standby", () => {
  const cluster = { mode: "active-passive", standby: "cold" } as const;

  test("[E92] settles although the standby has applied nothing", () => {
    const { isSettled, report } = run({ cluster });
    expect(isSettled).toBe(true);
    expect(report.final.mumbai?.keys).toEqual({ x: "c-120" });
    expect(report.final.pune?.keys).toEqual({});
    expect(report.metrics.lostWrites).toBe(0);
  });

  test("[E92] does not settle until a promoted standby is restored", () => {
    const { isSettled, report } = run({ cluster, timeline: [{ atMs: 5000, do: "crash", site: "mumbai" }] });
    expect(isSettled).toBe(true);
    expect(report.final.pune?.role).toBe("primary");
  });

  test("does not settle until the old primary has discarded its unarchived writes", () => {
    const { isSettled, report } = run({
      cluster,
      durationMs: 40_000,
      network: { delayMs: 400 },
      timeline: [{ atMs: 25_000, do: "crash", site: "mumbai" }],
    });
    expect(isSettled).toBe(true);
    expect(report.final.mumbai?.position).toEqual({ epoch: 1, lsn: 200 });
    expect(report.ledger).toMatchObject({ erased: 50, unaccounted: 0 });
  });
});

describe("STONITH after an isolated primary is reconnected", () => {
  // Mumbai sends a heartbeat at 6 s, and fencing is retried at 6.2 s.
  const healedAt = (atMs: number) =>
    run({
      cluster: { mode: "active-passive", fencing: ["epoch", "stonith"] },
      traffic: [{ session: "c", site: "mumbai", fromMs: 1100, everyMs: 100, mix: { put: 1 }, keys: ["x"] }],
      timeline: [
        { atMs: 1000, do: "isolate", site: "mumbai" },
        { atMs, do: "heal" },
      ],
    }).report;

  test("[C89] spares a primary that steps down first, and loses nothing", () => {
    const { final, metrics } = healedAt(5900);
    expect(final.mumbai).toMatchObject({ role: "primary", epoch: 2 });
    expect(metrics.lostWrites).toBe(0);
  });

  test("[C89] otherwise stops it and promotes the empty replica, and reports every write as lost", () => {
    const { final, metrics, ledger } = healedAt(6100);
    expect(final.pune).toMatchObject({ role: "primary", position: { lsn: 0 } });
    expect(ledger).toMatchObject({ ackedWrites: 51, erased: 51 });
    expect(metrics.splitBrainMs).toBe(0);
  });
});

describe("a semi-synchronous primary that loses its replica", () => {
  const cluster = { mode: "active-passive", ack: "semi" } as const;
  const cut = { atMs: 1000, do: "cut", from: "mumbai", to: "pune" } as const;

  test("has an incident for the stall, although no write fails", () => {
    const { incidents, metrics } = run({ cluster, timeline: [cut] }).report;
    expect(metrics.availabilityWrites).toBe(1);
    expect(incidents).toMatchObject([{ fault: "cut", rtoMs: 3000, decidedMs: null, lostOps: [] }]);
  });

  test("has no incident if the link returns at once", () => {
    expect(run({ cluster, timeline: [cut, { atMs: 1200, do: "heal" }] }).report.incidents).toEqual([]);
  });

  test("measures RPO from when the lost writes were acknowledged, not from when they were issued", () => {
    const { incidents, ops } = run({
      cluster,
      timeline: [cut, { atMs: 4500, do: "crash", site: "mumbai" }],
    }).report;
    expect(incidents).toMatchObject([
      { fault: "cut", rpoOps: 0 },
      { fault: "crash", rpoOps: 35, rpoMs: 500 },
    ]);
    expect(ops.find(({ id }) => id === incidents[1]?.lostOps[0])).toMatchObject({
      callMs: 1000,
      retMs: 4000,
    });
  });
});
