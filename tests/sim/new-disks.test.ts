import { expect, test } from "vitest";
import type { ScenarioInput } from "@/lib/simulator/scenario/schema";
import { groundTruthProperties } from "@/lib/simulator/verify/ground-truth/judge";
import { verifyScenario } from "@/tests/swarm/verify";
import { seedRange } from "../support/seeds";

const three = ["london", "osaka", "lagos"];
const four = [...three, "pune"];
const five = [...four, "lima"];

const request = (atMs: number, site: string, op: object) => ({ atMs, do: "op", session: site, site, op });
const put = (atMs: number, site: string, key: string, value: string | number) =>
  request(atMs, site, { f: "put", key, value });
const configure = (atMs: number, preset: string) => ({ atMs, do: "configure", cluster: { preset } });
const heal = (atMs: number) => ({ atMs, do: "heal" });
const partition = (atMs: number, ...groups: string[][]) => ({ atMs, do: "partition", groups });
const outage = (site: string, atMs: number, backMs: number, disk: "kept" | "lost") => [
  { atMs, do: "crash", site, disk },
  { atMs: backMs, do: "restart", site },
];
const noLoss = { metric: "lostWrites", equals: 0 } as const;

const scenarios: readonly ScenarioInput[] = [
  {
    name: "a voter with a new disk does not help a stale minority to erase a committed write",
    sites: five,
    cluster: { preset: "zookeeper" },
    durationMs: 25_000,
    timeline: [
      partition(2000, ["pune", "lima"]),
      put(2500, "london", "owner", "ann"),
      ...outage("lagos", 3500, 4000, "lost"),
      heal(3500),
      partition(3500, ["london", "osaka"]),
      heal(18_000),
    ],
    expect: [noLoss, { key: "owner", everywhere: "ann" }],
  },
  {
    name: "a voter with a new disk does not elect a second leader in one term",
    sites: five,
    cluster: { preset: "consul" },
    durationMs: 32_000,
    timeline: [
      partition(2000, ["london", "osaka", "coordinator"], ["lagos", "pune", "lima"]),
      put(2100, "london", "draft", 1),
      put(12_000, "lagos", "lock", "ann"),
      ...outage("lima", 13_000, 13_500, "lost"),
      heal(13_000),
      partition(13_000, ["london", "osaka", "lima", "coordinator"], ["lagos", "pune"]),
      put(24_000, "london", "door", "open"),
      heal(26_000),
    ],
    expect: [noLoss, { key: "lock", everywhere: "ann" }],
  },
  {
    name: "a seed that restarts before it has copied the data does not become its source",
    sites: four,
    cluster: { preset: "redis-sentinel" },
    durationMs: 30_000,
    timeline: [
      request(2000, "london", { f: "increment", key: "votes", by: 7 }),
      configure(3000, "kafka"),
      { atMs: 8000, do: "pause", site: "osaka", forMs: 4000 },
      ...outage("london", 8100, 8200, "lost"),
      ...outage("london", 9000, 9100, "kept"),
    ],
    expect: [{ key: "votes", everywhere: 7 }],
  },
  {
    name: "an emptied seed does not pass for a synchronous standby",
    sites: ["london", "osaka"],
    cluster: { preset: "keepalived-pair" },
    durationMs: 60_000,
    timeline: [
      put(4000, "london", "order", "paid"),
      configure(5000, "rds-multi-az"),
      ...outage("london", 10_000, 10_500, "lost"),
      { atMs: 10_000, do: "cut", from: "london", to: "osaka" },
      ...outage("london", 11_500, 12_000, "kept"),
      heal(13_000),
    ],
    expect: [{ key: "order", everywhere: "paid" }],
  },
  {
    name: "once two of three disks are lost, the cluster continues from the third",
    sites: three,
    cluster: { preset: "rds-multi-az-cluster" },
    durationMs: 60_000,
    timeline: [
      put(3000, "london", "order", "paid"),
      ...["lagos", "london"].flatMap((site) => outage(site, 5000, 6000, "lost")),
      put(50_000, "route", "next", "saved"),
    ],
    expect: [
      { key: "order", everywhere: "paid" },
      { key: "next", everywhere: "saved" },
    ],
  },
  {
    name: "when the last in-sync replica returns empty, the cluster continues from another",
    sites: four,
    cluster: { preset: "kafka" },
    durationMs: 45_000,
    timeline: [
      put(2000, "london", "order", "paid"),
      partition(3000, ["london", "coordinator"]),
      ...outage("london", 10_000, 11_000, "lost"),
      heal(10_500),
      put(40_000, "route", "next", "saved"),
    ],
    expect: [
      { key: "order", everywhere: "paid" },
      { key: "next", everywhere: "saved" },
    ],
  },
  {
    name: "a cluster that loses every disk after a change of system starts again by itself",
    sites: three,
    cluster: { preset: "cassandra-one" },
    durationMs: 40_000,
    timeline: [
      configure(2000, "riak"),
      ...three.flatMap((site) => outage(site, 6000, 7000, "lost")),
      put(35_000, "osaka", "next", "saved"),
    ],
    expect: [{ key: "next", everywhere: "saved" }],
  },
  {
    name: "a change of system does not drop a write that only an absent site has saved",
    sites: four,
    cluster: { preset: "redis-active-active" },
    durationMs: 30_000,
    timeline: [
      { atMs: 2000, do: "isolate", site: "osaka" },
      request(3000, "osaka", { f: "add", key: "cart", value: "milk" }),
      configure(10_000, "mysql-group-replication-multi"),
      heal(18_000),
    ],
    expect: [noLoss, { key: "cart", everywhere: ["milk"] }],
  },
  {
    name: "a quorum replica with a new disk answers no read before it has copied the data",
    sites: three,
    cluster: { preset: "cassandra-one" },
    durationMs: 10_000,
    timeline: [
      put(1000, "london", "balance", 80),
      ...outage("lagos", 4000, 5000, "lost"),
      request(5200, "lagos", { f: "get", key: "balance" }),
    ],
    expect: [
      { metric: "staleReads", equals: 0 },
      { key: "balance", everywhere: 80 },
    ],
  },
  {
    name: "a change of system does not drop the write of sites that crash during its drain",
    sites: four,
    cluster: { preset: "riak" },
    network: { delayMs: 50 },
    durationMs: 7000,
    newcomers: [{ site: "pune", atMs: 6700 }],
    timeline: [
      ...["osaka", "lagos"].map((from) => ({ atMs: 1500, do: "cut", from, to: "london" })),
      put(2000, "lagos", "order", "paid"),
      configure(2900, "yjs"),
      ...["osaka", "lagos"].flatMap((site) => outage(site, 3000, 6500, "kept")),
      heal(6500),
    ],
    expect: [noLoss],
  },
  {
    name: "monitors that have all lost their disks elect a primary again",
    sites: three,
    cluster: { preset: "redis-sentinel" },
    // With this seed the vote is split, and each further attempt comes 36 s later.
    seed: 94603454,
    durationMs: 200_000,
    timeline: [
      { atMs: 0, do: "crash", site: "london" },
      ...outage("lagos", 8000, 9000, "lost"),
      ...three.flatMap((site) => outage(site, 12_000, 12_200, "lost")),
    ],
    expect: [],
  },
];

test.each(scenarios.map((scenario) => [scenario.name, scenario] as const))("%s", (_, scenario) => {
  const isRaft = ["zookeeper", "consul"].includes(scenario.cluster?.preset ?? "");
  const properties = [...groundTruthProperties, ...(isRaft ? (["election-safety"] as const) : [])];
  for (const seed of seedRange(2).concat(scenario.seed ?? [])) {
    const { run, violations } = verifyScenario({ ...scenario, seed }, properties);
    expect([...violations, ...run.report.expect.filter(({ ok }) => !ok)], `seed ${seed}`).toEqual([]);
  }
});
