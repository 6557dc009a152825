/** Small runs whose lost writes can be counted by hand. The oracle judges each of them too. */

import { expect, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import type { ClusterPatch } from "@/lib/protocol/cluster";
import type { Operation } from "@/lib/protocol/operation";
import type { ScenarioInput } from "@/lib/simulator/scenario/schema";
import { guaranteeRows } from "@/tests/swarm/guarantees";
import { machineFaults, networkFaults } from "@/tests/swarm/row";
import { swarmScenario } from "@/tests/swarm/swarm";
import { judgeClass } from "../oracle/in-class";
import { judgeScenario } from "../oracle/in-simulator";
import { stock } from "../oracle/oracle";
import { judgeSeed } from "../oracle/seed";
import { seedRange } from "../support/seeds";

const cities = ["mumbai", "frankfurt", "virginia", "london", "lima"];
const at = (atMs: number, site: string, op: Operation) => ({ atMs, do: "op", session: site, site, op });
const vote = { f: "increment", key: "votes", by: 1 } as const;
const put = (value: string | number, key = "x") => ({ f: "put", key, value }) as const;
const patch = (field: string, value: string) => ({ f: "patch", key: "record", field, value }) as const;
const cart = (f: "add" | "remove", value: string) => ({ f, key: "cart", value });

/** `lost` has the ids of the lost writes, such as `mumbai:1` for Mumbai's first, and `keys` the final data. */
function play(
  cluster: ClusterPatch,
  sites: number,
  timeline: readonly object[],
  rest: Partial<ScenarioInput> = {},
) {
  const scenario = { name: "example", durationMs: 26_000, settleMs: 90_000, sites: cities.slice(0, sites) };
  const { finding, claims, ending, run } = judgeScenario({
    ...scenario,
    cluster,
    timeline: [...timeline],
    ...rest,
  });
  expect(finding.faults).toEqual([]);
  const keys = Object.fromEntries(
    ending.engines.flatMap(({ keys }) => Object.entries(keys).map(([key, { value }]) => [key, value])),
  );
  return { lost: claims.live.lost, keys, experiments: claims.experiments, report: run.report };
}

test.each(seedRange(20))("the oracle agrees with every count in random run %i", async (seed) => {
  expect((await judgeSeed(seed)).finding.faults).toEqual([]);
});

test.each([
  ["under Yjs, a field is lost to patches that arrive before their past or after their deletion", 100_040],
  ["of two votes that make one revision, the report and the live count keep the same one", 101_065],
  ["a write that the cluster has dropped does not survive in an absent site's later write", 101_910],
  ["a write that comes back past a collected tombstone is kept, whatever an absent site shows", 210_340],
  ["a deletion that a write briefly got past is kept", 210_829],
  ["a write is acknowledged to the edge even if its student's tab has closed", 211_650],
  ["a primary that is offline may go on saving after an order to crash", 211_975],
  ["an erasure is lost to a write that arrives once its tombstone has been forgotten", 243_775],
  ["an erasure is lost if restarted sites take back the value that it emptied", 132105345],
  ["a site that takes over while it is being rebuilt has none of its earlier writes", 644806964],
  ["a write that comes back past a concurrent erasure is kept, whatever an absent site shows", 644806680],
  ["a vote is kept through an absent site's votes that arrived only in a later total", 556650410],
  ["under Yjs, a field is lost to a concurrent patch that has since been deleted", 157611235],
  ["under Yjs, a field that no site has hidden is kept", 300012842],
  ["a value that outlived its tombstone spreads in the next round of anti-entropy", 157611615],
  ["a sibling is kept although an absent site has built on it", 711453700],
  ["beside bounded counters too, a heal applies plain values in causal order [M27]", 846500870],
  ["a vote is not lost to an identical one that only an absent site has", 10926110],
])("%s (seed %i)", async (_, seed) => {
  expect((await judgeSeed(seed)).finding.faults).toEqual([]);
});

test("a removal of nothing is not lost when the cart later fills and empties", () => {
  const { report, keys } = play({ preset: "yjs" }, 3, [
    at(1000, "mumbai", cart("remove", "tea")),
    at(2000, "mumbai", cart("add", "milk")),
    at(3000, "mumbai", cart("remove", "milk")),
  ]);
  expect([report.metrics.lostWrites, keys]).toEqual([0, {}]);
});

test("removing one item from a cart does not hide the loss of the others", () => {
  const { lost, keys } = play({ preset: "dynamodb-global-tables" }, 2, [
    { atMs: 1000, do: "partition", groups: [["mumbai"]] },
    at(2000, "mumbai", cart("add", "Milk")),
    at(2300, "mumbai", cart("add", "Bread")),
    at(2600, "mumbai", cart("add", "Eggs")),
    at(2900, "mumbai", cart("remove", "Eggs")),
    at(4000, "frankfurt", cart("add", "Tent")),
    { atMs: 5000, do: "heal" },
  ]);
  expect({ lost, keys }).toEqual({ lost: ["mumbai:1", "mumbai:2", "mumbai:4"], keys: { cart: ["Tent"] } });
});

test("[H20] a write is lost in the failover to the first primary that lacks it", () => {
  const { experiments, report } = play({ preset: "postgres-async" }, 3, [
    { atMs: 1000, do: "partition", groups: [["mumbai", "frankfurt"], ["virginia"]] },
    ...[2000, 2300, 2600, 2900, 3200].map((atMs) => at(atMs, "mumbai", vote)),
    { atMs: 4000, do: "crash", site: "mumbai" },
    { atMs: 14_000, do: "crash", site: "frankfurt" },
  ]);
  expect(experiments).toMatchObject([
    { kind: "failover", result: { failover: { to: "frankfurt" }, writes: { lost: 0 } } },
    { kind: "failover", result: { failover: { to: "virginia" }, writes: { lost: 5 } } },
    // The split tells of the promotion that crossed it.
    { kind: "partition", result: { failover: { to: "virginia" }, writes: { lost: 5 } } },
  ]);
  expect(report.incidents.map(({ site, lostOps }) => [site, lostOps.length])).toEqual([
    ["mumbai", 0],
    ["frankfurt", 5],
  ]);
});

test("a delete that the new primary never received is lost, even if the key is absent", () => {
  const { lost } = play({ preset: "postgres-async" }, 2, [
    { atMs: 1000, do: "partition", groups: [["mumbai"]] },
    at(2000, "mumbai", put("draft")),
    at(2300, "mumbai", { f: "delete", key: "x" }),
    { atMs: 3000, do: "crash", site: "mumbai" },
  ]);
  expect(lost).toEqual(["mumbai:1", "mumbai:2"]);
});

test("[H21] a double booking is lost, although the second booker's vector covers the first", () => {
  const book = (key: string, to: string) => ({ f: "cas", key, from: null, to }) as const;
  const { lost, keys } = play({ preset: "dynamodb-global-tables" }, 3, [
    { atMs: 1000, do: "cut", from: "mumbai", to: "virginia" },
    at(1100, "mumbai", book("seat-1", "Ann")),
    at(1200, "frankfurt", book("seat-2", "Bob")),
    at(1300, "virginia", book("seat-1", "Cy")),
    { atMs: 3000, do: "heal" },
  ]);
  expect({ lost, keys }).toEqual({ lost: ["mumbai:1"], keys: { "seat-1": "Cy", "seat-2": "Bob" } });
});

test.each([
  ["one is lost if the stock is a plain value", put(stock, "stock"), ["mumbai:2"], stock - 4],
  ["both count if it is a counter", { f: "increment", key: "stock", by: stock } as const, [], stock - 5],
])("of two concurrent reservations under Yjs, %s", (_, fill, lost, left) => {
  const run = play({ preset: "yjs" }, 2, [
    at(100, "mumbai", fill),
    at(1000, "mumbai", { f: "reserve", key: "stock", amount: 1 }),
    at(1000, "frankfurt", { f: "reserve", key: "stock", amount: 4 }),
  ]);
  expect(run).toMatchObject({ lost, keys: { stock: left } });
});

test("under Yjs, a put is lost if the put that beat it has been deleted", () => {
  const { lost, keys } = play({ preset: "yjs" }, 3, [
    { atMs: 3500, do: "cut", from: "virginia", to: "mumbai", oneWay: true },
    at(4000, "virginia", put("old")),
    at(4540, "frankfurt", { f: "delete", key: "x" }),
    at(4560, "mumbai", put("new")),
  ]);
  expect({ lost, keys }).toEqual({ lost: ["mumbai:1"], keys: {} });
});

test.each([2000, 4000])("under Yjs, a delete and a concurrent patch at %i ms both take effect", (atMs) => {
  const { lost, keys } = play({ preset: "yjs" }, 2, [
    at(500, "mumbai", patch("old", "seen")),
    { atMs: 1000, do: "isolate", site: "frankfurt" },
    at(atMs, "frankfurt", patch("new", "unseen")),
    at(3000, "mumbai", { f: "delete", key: "record" }),
  ]);
  expect({ lost, keys }).toEqual({ lost: [], keys: { record: { new: "unseen" } } });
});

test("a patch that Yjs holds back at a site that never returns is not lost", () => {
  const timeline = [
    at(3840, "virginia", patch("f", "first")),
    { atMs: 3894, do: "cut", from: "virginia", to: "frankfurt", oneWay: true },
    at(6720, "virginia", patch("f", "second")),
    at(6800, "mumbai", patch("f", "third")),
  ];
  const { lost, keys } = play({ preset: "yjs" }, 3, timeline, {
    durationMs: 7000,
    healOnly: ["mumbai", "virginia"],
  });
  expect({ lost, keys }).toEqual({ lost: [], keys: { record: { f: "third" } } });
});

test("a sibling is kept if the put that would have replaced it dies with a disk", () => {
  const { lost, keys } = play({ preset: "riak" }, 3, [
    at(1000, "mumbai", put("first")),
    { atMs: 2000, do: "disk", site: "mumbai", delayMs: 2500 },
    at(2500, "mumbai", { f: "get", key: "x" }),
    at(3000, "mumbai", put("second")),
    { atMs: 3500, do: "crash", site: "mumbai", disk: "lost" },
  ]);
  expect({ lost, keys }).toEqual({ lost: [], keys: { x: "first" } });
});

test("under Riak, a delete is lost when the value comes back past its collected tombstone", () => {
  const { lost, keys } = play({ preset: "riak" }, 5, [
    at(500, "mumbai", put("a", "k")),
    { atMs: 1500, do: "partition", groups: [["mumbai", "lima"]] },
    at(4000, "mumbai", { f: "get", key: "k" }),
    at(7000, "mumbai", { f: "delete", key: "k" }),
    { atMs: 15_000, do: "heal" },
  ]);
  expect({ lost, keys }).toEqual({ lost: ["mumbai:3"], keys: { k: "a" } });
});

test("[E187] Riak keeps a value that nobody read, although its coordinator has forgotten it", () => {
  const { lost, keys } = play({ preset: "riak" }, 5, [
    { ...at(1000, "mumbai", put("unread")), session: "ann" },
    { atMs: 3000, do: "isolate", site: "mumbai" },
    at(8000, "mumbai", put("alone")),
    at(9000, "mumbai", { f: "get", key: "x" }),
    at(10_000, "mumbai", put("again")),
    { atMs: 11_000, do: "heal" },
  ]);
  expect({ lost, keys }).toEqual({ lost: [], keys: { x: { siblings: ["unread", "again"] } } });
});

test("[H21] under Yjs, a field is lost to a write that knew of it only through its vector", () => {
  const { lost, keys } = play({ preset: "yjs" }, 3, [
    { atMs: 1000, do: "cut", from: "mumbai", to: "virginia" },
    at(1100, "mumbai", patch("seat", "Ann")),
    at(1200, "frankfurt", put("other")),
    at(1300, "virginia", patch("seat", "Cy")),
  ]);
  expect({ lost, record: keys.record }).toEqual({ lost: ["mumbai:1"], record: { seat: "Cy" } });
});

test("of two patches of a field that Cassandra's coordinator runs together, the first is lost", () => {
  const { lost } = play({ preset: "cassandra-one" }, 3, [
    { atMs: 1000, do: "isolate", site: "mumbai" },
    { atMs: 6000, do: "pause", site: "mumbai", forMs: 1000 },
    ...["other", "f", "f"].map((field, i) => at(6100 + i, "mumbai", patch(field, `v${i}`))),
  ]);
  expect(lost).toEqual(["mumbai:2"]);
});

test("a delete that beats a record's fields loses all that it had not seen, not only the newest", () => {
  const { lost, keys } = play({ preset: "cassandra-one" }, 3, [
    { atMs: 1000, do: "isolate", site: "virginia" },
    at(6000, "mumbai", patch("a", "first")),
    at(6500, "mumbai", patch("b", "second")),
    at(7000, "virginia", { f: "delete", key: "record" }),
  ]);
  expect({ lost, keys }).toEqual({ lost: ["mumbai:1", "mumbai:2"], keys: {} });
});

test("a thirteenth field rewrites Cassandra's whole record, and loses a concurrent field", () => {
  const { lost, keys } = play({ preset: "cassandra-one" }, 3, [
    { atMs: 500, do: "isolate", site: "virginia" },
    at(5000, "virginia", patch("apart", "here")),
    ...Array.from({ length: 13 }, (_, i) => at(5500 + 200 * i, "mumbai", patch(`f${i}`, `v${i}`))),
    { atMs: 9000, do: "heal" },
  ]);
  expect(lost).toEqual(["virginia:1"]);
  expect(Object.keys(keys.record ?? {})).toHaveLength(13);
});

test("a rewrite of Cassandra's whole record loses an earlier rewrite that it had not read", () => {
  const fields = Array.from({ length: 12 }, (_, i) => at(1000 + 200 * i, "mumbai", patch(`f${i}`, `v${i}`)));
  const { lost, keys } = play({ preset: "cassandra-one", quorum: { r: 3, w: 3 } }, 3, [
    ...fields,
    at(6000, "mumbai", patch("first", "a")),
    at(6010, "frankfurt", patch("second", "b")),
  ]);
  expect(lost).toEqual(["mumbai:13"]);
  expect(keys.record).not.toHaveProperty("first");
});

test("a write that a crash took before it was durable does not keep its ancestors alive", () => {
  const { lost, keys } = play({ preset: "pgactive" }, 3, [
    { atMs: 1000, do: "crash", site: "mumbai" },
    at(2000, "virginia", cart("add", "Milk")),
    { atMs: 2500, do: "disk", site: "virginia", delayMs: 500 },
    at(3000, "virginia", cart("add", "Bread")),
    { atMs: 3100, do: "crash", site: "virginia" },
    { atMs: 5000, do: "restart", site: "mumbai" },
    at(5010, "mumbai", cart("add", "Tent")),
  ]);
  expect({ lost, keys }).toEqual({ lost: ["virginia:1"], keys: { cart: ["Tent"] } });
});

test("[M41] without an application rule, two equal totals stay as siblings", () => {
  const votes = [at(1000, "mumbai", vote), at(1000, "frankfurt", vote)];
  const { lost, keys } = play({ mode: "active-active", merge: "app" }, 2, votes);
  expect({ lost, keys }).toEqual({ lost: [], keys: { votes: { siblings: [1, 1] } } });
});

test("two votes that CouchDB collapses into one revision count as one loss", () => {
  const { lost } = play({ preset: "couchdb" }, 2, [
    { atMs: 1000, do: "cut", from: "frankfurt", to: "mumbai" },
    at(2000, "frankfurt", vote),
    at(2500, "frankfurt", vote),
    at(3000, "mumbai", vote),
  ]);
  expect(lost).toHaveLength(1);
});

test.each(["crdt", "siblings", "app", "revision-tree", "lww"] as const)(
  "a lost disk loses all its unreplicated votes, not only the last (%s)",
  (merge) => {
    const { lost, keys } = play({ mode: "active-active", merge }, 2, [
      { atMs: 1000, do: "cut", from: "frankfurt", to: "mumbai" },
      ...[2000, 2300, 2600].map((atMs) => at(atMs, "frankfurt", vote)),
      { atMs: 3000, do: "crash", site: "frankfurt", disk: "lost" },
    ]);
    expect({ lost: lost.length, keys }).toEqual({ lost: 3, keys: {} });
  },
);

test.each([
  { from: "redis-active-active", to: "cosmosdb-session", total: 2 },
  { from: "cosmosdb-session", to: "redis-active-active", total: 1 },
])(
  "concurrent votes made under $from are still judged by it after a switch to $to",
  ({ from, to, total }) => {
    const { lost, keys } = play({ preset: from }, 2, [
      at(1000, "mumbai", vote),
      at(1000, "frankfurt", vote),
      { atMs: 3000, do: "configure", cluster: { preset: to } },
    ]);
    expect({ lost: lost.length, keys }).toEqual({ lost: 2 - total, keys: { votes: total } });
  },
);

test.each([
  ["a replica discards writes that the old primary restores", "keepalived-pair", 1052],
  ["two cities claim one epoch", "keepalived-pair", 1156],
  ["an epoch starts without the coordinator's knowledge", "keepalived-pair", 928],
  ["one coordinator reads an empty key for two concurrent votes", "cassandra-local-quorum", 7],
  ["a vote loses at its own site but survives elsewhere", "cassandra-one", 55],
  ["the first of two concurrent writes is never replicated", "cassandra-one", 1012],
  ["the older of two sibling counters is greater", "riak", 17],
  ["a slow clock puts a vote below the count that it replaced", "riak", 1431],
])("the lost count matches the data when %s (%s, seed %i)", (_, preset, seed) => {
  const faults = [...networkFaults, ...machineFaults];
  const swarm = { cluster: { preset }, durationMs: 9000, faults, work: "registers", core: null } as const;
  const scenario = swarmScenario({ ...swarm, sites: [2, 5] }, seed);
  const mix = seed % 2 === 1 ? { increment: 1 } : { add: 1 };
  const traffic = scenario.traffic?.map((each) => ({
    ...each,
    everyMs: Math.max(300, each.everyMs),
    mix,
    keys: ["k"],
  }));
  expect(judgeScenario({ ...scenario, traffic, settleMs: 90_000 }).finding.faults).toEqual([]);
});

test("certified writes are kept while their leader's slow disk has yet to store them", () => {
  const row = guaranteeRows.find(({ name }) => name === "active-active certify");
  const { finding } = judgeScenario(swarmScenario(must(row, "the row exists").swarm, 681_352_512));
  expect(finding.faults).toEqual([]);
});

test("the report does not trust a replaced primary that has outlasted its successor", async () => {
  const { live, report } = (await judgeClass(361_507_210)).claims;
  expect(live.count).toBe(11);
  expect(report.ledger).toMatchObject({ erased: 11, unaccounted: 0 });
});
