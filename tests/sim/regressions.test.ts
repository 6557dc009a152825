import { expect, test } from "vitest";
import { must } from "../../lib/kernel/assert";
import type { SiteId } from "../../lib/protocol/ids";
import type { Report } from "../../lib/protocol/report";
import { whatIf } from "../../lib/simulator/playback/what-if";
import { planOf } from "../../lib/simulator/scenario/plan";
import type { ScenarioInput } from "../../lib/simulator/scenario/schema";
import { runPlan } from "../../lib/simulator/sim/run";
import { judgeScenario } from "../oracle/in-simulator";
import { guaranteeRows } from "../swarm/guarantees";
import { swarmScenario } from "../swarm/swarm";
import { verifyScenario, verifySeed } from "../swarm/verify";

function reportOf(scenario: ScenarioInput): Report {
  const plan = planOf(scenario);
  if (!plan.ok) throw new Error(`${plan.error.path}: ${plan.error.expected}`);
  const { report } = runPlan(plan.value);
  expect(report.virtualMs).toBeLessThan(plan.value.durationMs + plan.value.settleMs);
  return report;
}

test("an old primary is rewound even if its rejoin request is lost (swarm, async, seed 8)", () => {
  const { final, ledger } = reportOf({
    name: "one-way return",
    durationMs: 15_000,
    sites: ["mumbai", "pune", "frankfurt"],
    cluster: { preset: "postgres-async" },
    traffic: [
      { session: "inside", site: "mumbai", everyMs: 100, toMs: 6000, mix: { put: 1 }, keys: ["x"] },
      { session: "outside", site: "route", everyMs: 50, toMs: 14_000, mix: { put: 1 }, keys: ["x"] },
    ],
    timeline: [
      { atMs: 2000, do: "partition", groups: [["mumbai"], ["pune", "frankfurt", "coordinator", "edge"]] },
      { atMs: 8000, do: "heal" },
      { atMs: 8000, do: "cut", from: "mumbai", to: "pune", oneWay: true },
      { atMs: 8000, do: "cut", from: "mumbai", to: "frankfurt", oneWay: true },
    ],
  });
  expect(final.mumbai).toEqual({ ...final.pune, role: "replica" });
  expect(ledger.erased).toBeGreaterThan(0);
});

test("a duplicated reply is not a second acknowledgement (swarm, async, seed 150)", () => {
  const { metrics } = reportOf({
    name: "slow answers",
    durationMs: 20_000,
    sites: ["mumbai", "pune"],
    cluster: { preset: "postgres-async" },
    traffic: [{ session: "c", site: "pune", everyMs: 100, toMs: 15_000, mix: { put: 1 }, keys: ["x"] }],
    timeline: [
      { atMs: 1000, do: "link", from: "mumbai", to: "pune", delayMs: 700, duplicatePct: 50 },
      { atMs: 4000, do: "isolate", site: "mumbai" },
      { atMs: 9000, do: "heal" },
    ],
  });
  expect(metrics.failovers).toBe(1);
  expect(metrics.splitBrainMs).toBe(0);
});

test("a deletion that outlived its successor is not lost (swarm, sync, seed 222)", () => {
  const { ledger, final } = reportOf({
    name: "deleted, written again, lost again",
    durationMs: 10_000,
    sites: ["mumbai", "pune"],
    cluster: { preset: "postgres-async" },
    timeline: [
      { atMs: 500, do: "op", session: "a", site: "mumbai", op: { f: "put", key: "x", value: 1 } },
      { atMs: 1000, do: "op", session: "a", site: "mumbai", op: { f: "delete", key: "x" } },
      { atMs: 2950, do: "isolate", site: "mumbai" },
      { atMs: 2960, do: "op", session: "a", site: "mumbai", op: { f: "put", key: "x", value: 2 } },
      { atMs: 3000, do: "crash", site: "mumbai" },
    ],
  });
  expect(final.pune?.keys).toEqual({});
  expect(ledger).toMatchObject({ ackedWrites: 3, surviving: 1, overwrittenKnowingly: 1, erased: 1 });
});

test("increments survive or are lost with the total that contains them", () => {
  const add = (atMs: number, site: string, n: number) =>
    ({ atMs, do: "op", session: `${site}-${n}`, site, op: { f: "increment", key: "n", by: 1 } }) as const;
  const { ledger, final } = reportOf({
    name: "three against two",
    durationMs: 8000,
    sites: ["mumbai", "pune"],
    cluster: { mode: "active-active", merge: "lww" },
    timeline: [
      { atMs: 500, do: "partition", groups: [["mumbai"]] },
      ...[1, 2, 3].map((n) => add(1000 + n * 100, "mumbai", n)),
      ...[1, 2].map((n) => add(2000 + n * 100, "pune", n)),
      { atMs: 3000, do: "heal" },
    ],
  });
  expect(final.mumbai?.keys).toEqual({ n: 2 });
  expect(ledger).toMatchObject({ ackedWrites: 5, surviving: 2, silentlyLost: 3 });
});

test("a one-way cut makes a forwarded write time out with an unknown outcome", () => {
  const { ops } = reportOf({
    name: "no way back",
    durationMs: 10_000,
    sites: ["mumbai", "pune"],
    cluster: { preset: "postgres-async" },
    timeoutMs: 2000,
    timeline: [
      { atMs: 1000, do: "cut", from: "mumbai", to: "pune", oneWay: true },
      { atMs: 1100, do: "op", session: "a", site: "pune", op: { f: "put", key: "x", value: 1 } },
    ],
  });
  expect(ops).toMatchObject([{ status: "unknown", error: "TIMEOUT", callMs: 1100, retMs: 3100 }]);
});

test("[E73] forwarded writes wait for the next primary and execute once", () => {
  const plan = planOf({
    name: "asked again",
    durationMs: 12_000,
    sites: ["mumbai", "pune", "frankfurt"],
    cluster: { preset: "postgres-async" },
    network: { delayMs: 400 },
    traffic: [{ session: "c", site: "pune", everyMs: 50, toMs: 9000, mix: { increment: 1 }, keys: ["n"] }],
    timeline: [{ atMs: 3000, do: "crash", site: "mumbai" }],
  });
  if (!plan.ok) throw new Error(plan.error.expected);
  const { report, events } = runPlan(plan.value);
  expect(report.ops.filter(({ error }) => error === "TIMEOUT")).toEqual([]);
  const waited = report.ops.filter(({ callMs, retMs }) => callMs < 3000 && (retMs ?? 0) > 5000);
  expect(waited.length).toBeGreaterThan(5);
  for (const op of waited) expect(op).toMatchObject({ status: "ok", epoch: 2 });
  const appended = events.flatMap((event) => (event.kind === "append" ? [`${event.epoch} ${event.op}`] : []));
  expect(new Set(appended).size).toBe(appended.length);
  const counted = report.ops.filter(({ status }) => status === "ok").length;
  expect(report.final.frankfurt?.keys.n).toBe(counted - report.ledger.erased);
  expect(report.ledger.unaccounted).toBe(0);
});

test.each([
  ["until one of them leads (swarm, mysql-group-replication, seed 10052)", 10],
  ["until it shows what it inherited (swarm, consensus, a core healed, seeds 594 and 852)", 400],
])("a fully restarted cluster is not settled %s", (_, delayMs) => {
  const all = ["mumbai", "pune", "frankfurt"];
  const { ledger, final } = reportOf({
    name: "three restarts",
    durationMs: 4000,
    sites: all,
    cluster: { preset: "mysql-group-replication" },
    network: { delayMs },
    timeline: [
      { atMs: 1500, do: "op", session: "a", site: "mumbai", op: { f: "put", key: "x", value: 1 } },
      ...all.map((site) => ({ atMs: 3500, do: "crash", site }) as const),
      ...all.map((site) => ({ atMs: 3600, do: "restart", site }) as const),
    ],
  });
  expect(ledger).toMatchObject({ ackedWrites: 1, surviving: 1 });
  expect(Object.values(final).map(({ keys }) => keys)).toEqual(all.map(() => ({ x: 1 })));
});

test("a session knowingly overwrites a value that it read at another site (swarm, siblings, seed 20039)", () => {
  const write = (site: string, value: string) =>
    ({ do: "op", session: "a", site, op: { f: "put", key: "y", value } }) as const;
  const read = { do: "op", session: "a", site: "mumbai", op: { f: "get", key: "y" } } as const;
  const { ledger } = reportOf({
    name: "read there, written here",
    durationMs: 4000,
    settleMs: 30_000,
    sites: ["mumbai", "pune"],
    cluster: { mode: "active-active", merge: "siblings" },
    timeline: [
      { atMs: 1000, do: "cut", from: "mumbai", to: "pune" },
      { atMs: 2000, ...write("mumbai", "there") },
      { atMs: 2100, ...read },
      { atMs: 3000, ...write("pune", "here") },
    ],
  });
  expect(ledger).toMatchObject({ ackedWrites: 2, surviving: 1, overwrittenKnowingly: 1, silentlyLost: 0 });
});

test("an erase concurrent with unread text is not lost (swarm, quorum siblings, seed 851)", () => {
  const edit = (op: object) => ({ atMs: 1000, do: "op", session: "s1", site: "pune", op }) as const;
  const { ledger, metrics } = reportOf({
    name: "nothing to erase",
    durationMs: 2000,
    sites: ["mumbai", "pune"],
    cluster: { preset: "riak" },
    timeline: [
      edit({ f: "insert", key: "text", at: 0, text: "new" }),
      edit({ f: "erase", key: "text", at: 0, length: 1 }),
    ] as NonNullable<ScenarioInput["timeline"]>,
  });
  expect(ledger).toMatchObject({ ackedWrites: 2, surviving: 2 });
  expect(metrics.lostWrites).toBe(0);
});

test("a write lost in a crash before it was durable does not affect convergence (swarm, deletions, seed 409)", () => {
  const scenario: ScenarioInput = {
    name: "taken back",
    durationMs: 3000,
    sites: ["london"],
    cluster: { mode: "active-active", merge: "lww-hlc" },
    timeline: [
      { atMs: 1000, do: "op", session: "s3", site: "london", op: { f: "delete", key: "f" } },
      { atMs: 1000, do: "crash", site: "london", disk: "kept" },
      { atMs: 2000, do: "restart", site: "london" },
      { atMs: 2500, do: "op", session: "s3", site: "london", op: { f: "put", key: "f", value: 1 } },
    ],
  };
  expect(verifyScenario(scenario, ["strong-convergence"]).violations).toEqual([]);
});

test("[M14] a write is not replicated until it is durable (swarm, active-active, seed 9496)", () => {
  const patch = (atMs: number, value: string) =>
    ({
      ...({ atMs, do: "op", session: "s0", site: "mumbai" } as const),
      op: { f: "patch", key: "record", field: "field", value },
    }) as const;
  const scenario: ScenarioInput = {
    name: "a number given twice",
    durationMs: 5500,
    sites: ["mumbai", "pune"],
    cluster: { mode: "active-active", merge: "lww" },
    network: { delayMs: 1 },
    timeline: [
      { atMs: 0, do: "disk", site: "mumbai", delayMs: 2500 },
      patch(1000, "taken back"),
      { atMs: 2000, do: "crash", site: "mumbai", disk: "kept" },
      { atMs: 4800, do: "restart", site: "mumbai" },
      patch(5000, "kept"),
    ],
  };
  expect(verifyScenario(scenario, ["strong-convergence", "settles", "convergence"]).violations).toEqual([]);
  expect(reportOf(scenario).final.pune?.keys).toEqual({ record: { field: "kept" } });
});

test("[M19] an edit made while Yjs awaits an earlier update converges (swarm, active-active, seed 6083)", () => {
  const edit = (atMs: number, session: string, site: string, op: object) =>
    ({ atMs, do: "op", session, site, op }) as NonNullable<ScenarioInput["timeline"]>[number];
  const scenario: ScenarioInput = {
    name: "a text behind a register",
    durationMs: 6300,
    sites: ["mumbai", "frankfurt", "london"],
    cluster: { mode: "active-active", merge: "lww" },
    network: { delayMs: 1 },
    timeline: [
      { atMs: 3000, do: "cut", from: "frankfurt", to: "london" },
      edit(5000, "s2", "frankfurt", { f: "put", key: "x", value: "unheard in London" }),
      edit(6000, "s0", "mumbai", { f: "put", key: "x", value: "upon it" }),
      edit(6000, "s3", "mumbai", { f: "insert", key: "text", at: 0, text: "first" }),
      { atMs: 6000, do: "link", from: "mumbai", to: "london", delayMs: 20 },
      edit(6030, "s3", "london", { f: "insert", key: "text", at: 0, text: "second" }),
    ],
  };
  expect(verifyScenario(scenario, ["strong-convergence", "settles"]).violations).toEqual([]);
});

test("a pod is not settled while an owner lacks a sibling (swarm, quorum siblings, seed 70808)", () => {
  for (const { name, swarm, holds } of guaranteeRows)
    if (name === "quorum siblings") expect(verifySeed(swarm, 70808, holds).violations).toEqual([]);
});

test.each([36, 49, 106])(
  "[E158] no position is written twice by a primary that lost its disk (swarm, redis-sentinel, seed %i)",
  (seed) => {
    for (const { name, swarm } of guaranteeRows) {
      if (name !== "redis-sentinel") continue;
      const losing = { ...swarm, faults: [...swarm.faults, "lost-disk"] as const };
      expect(verifySeed(losing, seed, ["log-matching", "election-safety", "accounted"]).violations).toEqual(
        [],
      );
    }
  },
);

test.each([
  // Its successor's log ends where the lost writes began, and it becomes primary again with that log.
  { preset: "keepalived-pair", seed: 4, crashes: [4028], backMs: 1500, lost: 4 },
  // It resumes as primary of an obsolete epoch, acknowledges writes and crashes again.
  { preset: "redis-sentinel", seed: 1, crashes: [4007, 10_507], backMs: 6000, lost: 9 },
])(
  "the report and “What if?” count unflushed writes as lost even if the primary returns ($preset, ack off, seed $seed)",
  ({ preset, seed, crashes, backMs, lost }) => {
    const sites = ["frankfurt", "montreal", "lagos"].slice(0, preset === "keepalived-pair" ? 2 : 3);
    const scenario = {
      name: "a tail that was in memory",
      seed,
      durationMs: 20_000,
      sites,
      cluster: { preset, ack: "off" as const },
      network: { delayMs: "geographic" as const, jitterMs: 5 },
      traffic: [0, 1, 2].map((i) => ({
        session: `client-${i}`,
        site: "route",
        home: sites[i] ?? "frankfurt",
        everyMs: 97 + 13 * i,
        fromMs: (37 * seed + 20 * i) % 100,
        mix: { increment: 4, put: 2 },
        keys: ["v", "w"],
      })),
      timeline: crashes.flatMap((atMs) => [
        { atMs, do: "crash" as const, disk: "kept" as const, site: "frankfurt" as SiteId },
        { atMs: atMs + backMs, do: "restart" as const, site: "frankfurt" as SiteId },
      ]),
    };
    expect(reportOf(scenario).metrics.lostWrites).toBe(lost);
    expect(whatIf(scenario, preset)).toMatchObject({ ok: true, value: { lostWrites: lost } });
  },
);

test("an edit made while an earlier one is missing converges (swarm, crdt, a core healed, seed 700227)", () => {
  const erase = { f: "erase", key: "text", at: 0, length: 1 } as const;
  const { final } = reportOf({
    name: "a gap",
    durationMs: 4253,
    sites: ["pune", "frankfurt", "london"],
    cluster: { mode: "active-active", merge: "crdt" },
    network: { delayMs: 1, jitterMs: 0 },
    timeline: [
      {
        atMs: 3000,
        do: "op",
        session: "f",
        site: "frankfurt",
        op: { f: "insert", key: "text", at: 0, text: "abcd" },
      },
      { atMs: 3500, do: "op", session: "f", site: "frankfurt", op: erase },
      { atMs: 3500, do: "cut", from: "frankfurt", to: "pune" },
      { atMs: 3900, do: "op", session: "l", site: "london", op: erase },
      // Pune has London's edit and not Frankfurt's: it shows "acd", and erases the "a" once more.
      { atMs: 4000, do: "op", session: "p", site: "pune", op: erase },
    ],
  });
  expect(Object.values(final).map(({ keys }) => keys.text)).toEqual(["cd", "cd", "cd"]);
});

test("a certifying site that lags during a leader change loses nothing (swarm, certify, seed 700247)", () => {
  const vote = {
    atMs: 1000,
    do: "op",
    session: "s",
    site: "mumbai",
    op: { f: "increment", key: "n", by: 1 },
  } as const;
  const { final, metrics } = reportOf({
    name: "behind",
    durationMs: 6300,
    sites: ["mumbai", "pune", "frankfurt"],
    cluster: { mode: "active-active", merge: "certify", detector: { heartbeatMs: 200, timeoutMs: 800 } },
    network: { delayMs: 1, jitterMs: 0 },
    timeline: [
      vote,
      vote,
      { atMs: 1000, do: "cut", from: "mumbai", to: "frankfurt" },
      { atMs: 4000, do: "link", from: "mumbai", to: "pune", delayMs: 3618 },
      { atMs: 6000, do: "crash", site: "mumbai", disk: "kept" },
    ],
  });
  expect(final.frankfurt?.keys).toEqual({ n: 2 });
  expect(metrics.lostWrites).toBe(0);
});

test.each([
  ["a key's owners keep running when a partitioned non-owner returns", "quorum siblings", 895240676],
  ["a record beside bounded counters loses writes field by field", "active-active bounded", 895240658],
  [
    "a record's latest patch is lost if another wins its field",
    "active-active crdt, a core healed",
    895240652,
  ],
  ["a patch that Yjs holds back at one site has not lost its field", "active-active crdt", 192450655],
  ["a put that lost only at a missing site is kept", "active-active crdt, a core healed", 856228580],
  [
    "a write that overtakes its predecessors in a heal is not lost [M27]",
    "active-active crdt, a core healed",
    13,
  ],
  ["a removal that was repeated is lost with its repetition", "active-active lww", 520029],
  ["a removal that was repeated twice is lost with both repetitions", "active-active lww by field", 520029],
  ["a patch that only its coordinator holds does not stand", "quorum R+W>N, every type", 856228586],
  [
    "a write is dropped by a promotion in the same instant as its own primary's [H20]",
    "keepalived-pair",
    510033,
  ],
])("%s (swarm, %s, seed %i)", (_, row, seed) => {
  const { swarm, holds } = must(
    guaranteeRows.find(({ name }) => name === row),
    row,
  );
  const { violations, finding } = judgeScenario(swarmScenario(swarm, seed), holds);
  expect([...violations, ...finding.faults]).toEqual([]);
});
