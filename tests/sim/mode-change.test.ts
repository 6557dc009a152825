import { describe, expect, test } from "vitest";
import { createJudge } from "../../lib/analysis/history/writes/judge";
import { planOf } from "../../lib/simulator/scenario/plan";
import type { ScenarioInput } from "../../lib/simulator/scenario/schema";
import { runPlan } from "../../lib/simulator/sim/run";
import { simulate } from "./simulate";

type Event = NonNullable<ScenarioInput["timeline"]>[number];

/** Both sides of a partition write, the network heals, and the cluster switches to another preset. */
function switchAfterConflict(
  cluster: ScenarioInput["cluster"],
  to: string,
  writes: (at: "mumbai" | "pune") => Record<string, unknown>,
) {
  const write = (atMs: number, at: "mumbai" | "pune") =>
    ({ atMs, do: "op", session: at, site: at, op: writes(at) }) as Event;
  const plan = planOf({
    name: "move",
    seed: 1,
    durationMs: 12_000,
    settleMs: 5000,
    sites: ["mumbai", "pune", "frankfurt"],
    cluster,
    network: { delayMs: 20 },
    timeline: [
      { atMs: 1000, do: "partition", groups: [["mumbai"], ["pune", "frankfurt"]] },
      write(1500, "mumbai"),
      write(1600, "pune"),
      { atMs: 3000, do: "heal" },
      { atMs: 6000, do: "configure", cluster: { preset: to } },
    ],
  });
  if (!plan.ok) throw new Error(`${plan.error.path}: ${plan.error.expected}`);
  const { events, report } = runPlan(plan.value);
  const live = createJudge();
  for (const event of events) live.add(event);
  const { lostWrites } = live.counts();
  expect(lostWrites).toBe(report.metrics.lostWrites);
  expect(report.ledger.unaccounted).toBe(0);
  const discards = events.flatMap((event) => (event.kind === "discard" ? [`${event.site} ${event.op}`] : []));
  const shown = Object.values(report.final).map(({ keys }) => keys.seat);
  expect(new Set(shown.map((value) => JSON.stringify(value))).size).toBe(1);
  return { shown: shown[0], ledger: report.ledger, discards };
}

const put = (at: string) => ({ f: "put", key: "seat", value: at });

test("[E57] leaving quorum mode keeps one sibling and discards the other", () => {
  const cluster = { preset: "riak", quorum: { n: 3, r: 1, w: 1 } } as const;
  const { shown, ledger, discards } = switchAfterConflict(cluster, "dynamodb-global-tables", put);
  const other = shown === "mumbai" ? "pune" : "mumbai";
  expect(["mumbai", "pune"]).toContain(shown);
  expect(ledger).toMatchObject({ surviving: 1, erased: 1 });
  expect(discards).toContain(`${other} ${other}:1`);
});

describe.each(["postgres-async", "etcd-raft", "cassandra-one"])("a change to %s", (to) => {
  test.each(["siblings", "siblings-vv", "revision-tree"] as const)(
    "[E57] keeps one sibling from %s and reports the other as discarded",
    (merge) => {
      const { shown, ledger, discards } = switchAfterConflict({ mode: "active-active", merge }, to, put);
      const other = shown === "mumbai" ? "pune" : "mumbai";
      expect(["mumbai", "pune"]).toContain(shown);
      expect(ledger).toMatchObject({ surviving: 1, erased: 1 });
      expect(discards).toContain(`${other} ${other}:1`);
    },
  );

  test("[E57] carries over the merged value although the new mode has another rule", () => {
    const increment = (at: string) => ({ f: "increment", key: "seat", by: at === "pune" ? 2 : 3 });
    const { shown, ledger, discards } = switchAfterConflict(
      { mode: "active-active", merge: "crdt" },
      to,
      increment,
    );
    expect({ shown, discards }).toEqual({ shown: 5, discards: [] });
    expect(ledger).toMatchObject({ merged: 1, surviving: 1 });
  });

  test("[E57] carries over the value merged by the application's rules", () => {
    const cluster: ScenarioInput["cluster"] = {
      mode: "active-active",
      merge: "app",
      app: { rules: [{ key: "*", rule: "max" }] },
    };
    const count = (at: string) => ({ f: "put", key: "seat", value: at === "pune" ? 2 : 3 });
    const { shown, ledger, discards } = switchAfterConflict(cluster, to, count);
    expect({ shown, discards }).toEqual({ shown: 3, discards: [] });
    expect(ledger).toMatchObject({ merged: 1, surviving: 1, silentlyLost: 0 });
  });
});

test("a site that discards its data keeps what a mode change carried over (swarm, turnover, seed 132105868)", () => {
  const { final, roles } = simulate({
    seed: 132105868,
    durationMs: 12_150,
    sites: ["mumbai", "pune", "frankfurt"],
    cluster: { mode: "active-active", merge: "siblings" },
    network: { delayMs: 160, jitterMs: 0 },
    timeline: [
      { atMs: 6000, do: "op", session: "a", site: "frankfurt", op: { f: "put", key: "y", value: 1 } },
      { atMs: 7000, do: "configure", cluster: { preset: "keepalived-pair" } },
      { atMs: 8000, do: "crash", site: "mumbai", disk: "kept" },
      { atMs: 8000, do: "restart", site: "mumbai" },
      { atMs: 11_000, do: "op", session: "a", site: "frankfurt", op: { f: "put", key: "y", value: 2 } },
    ],
  }).report;
  expect(roles).toContainEqual(expect.objectContaining({ site: "frankfurt", role: "rebuilding", epoch: 3 }));
  expect(Object.values(final).map(({ keys }) => keys)).toEqual([{ y: 1 }, { y: 1 }, { y: 1 }]);
});
