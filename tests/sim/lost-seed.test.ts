import { describe, expect, test } from "vitest";
import { planOf } from "../../lib/simulator/scenario/plan";
import type { ScenarioInput } from "../../lib/simulator/scenario/schema";
import { runPlan } from "../../lib/simulator/sim/run";

type Timeline = NonNullable<ScenarioInput["timeline"]>;

const sites = ["mumbai", "pune", "london"];
const [lookMs, helpMs, writeMs] = [25_000, 26_000, 55_000];

const loseDisk = (site: string): Timeline => [
  { atMs: 8_000, do: "crash", site, disk: "lost" },
  { atMs: 10_000, do: "restart", site },
];

/** Mumbai seeds a new generation while partitioned, so no site has synced when the fault occurs. */
function runSwitch(from: string, to: string, faults: Timeline) {
  const put = (atMs: number, key: string) =>
    ({ atMs, do: "op", session: key, site: "route", op: { f: "put", key, value: 1 } }) as const;
  const timeline = [
    put(2_000, "before"),
    { atMs: 4_000, do: "partition", groups: [["mumbai"], ["pune", "london"]] },
    { atMs: 4_000, do: "configure", cluster: { preset: to } },
    { atMs: 9_000, do: "heal" },
    ...faults,
    put(writeMs, "after"),
  ];
  const plan = planOf({ name: to, seed: 1, durationMs: 60_000, sites, cluster: { preset: from }, timeline });
  if (!plan.ok) throw new Error(plan.error.expected);
  /** Who is awaited, by time. */
  const said = new Map<number, string | null>();
  const { report } = runPlan(plan.value, { detail: "outline", checks: [] }, ({ schedule, coordinator }) => {
    for (let ms = 0; ms <= writeMs; ms += 100)
      schedule.after(ms, () => said.set(ms, coordinator.snapshot().impasse?.awaited.join() ?? null));
  });
  const held = new Set(Object.values(report.final).flatMap(({ keys }) => Object.keys(keys)));
  return { said, held: [...held].sort(), lost: report.metrics.lostWrites };
}

test("[C62] a log with no writes since the last switch still counts as holding data", () => {
  const earlier: Timeline = [{ atMs: 2_500, do: "configure", cluster: { preset: "postgres-async" } }];
  const { held, lost } = runSwitch("yjs", "cassandra-one", [...earlier, ...loseDisk("mumbai")]);
  expect({ held, lost }).toEqual({ held: ["after", "before"], lost: 0 });
});

test("[C130] a single server that loses its disk starts again empty, whatever its spares once held", () => {
  const earlier: Timeline = [{ atMs: 2_500, do: "configure", cluster: { preset: "yjs" } }];
  const { held, lost } = runSwitch("postgres-async", "single", [...earlier, ...loseDisk("mumbai")]);
  expect({ held, lost }).toEqual({ held: ["after"], lost: 1 });
});

describe.each([
  ["yjs", "postgres-async"],
  ["yjs", "redis-sentinel"],
  ["yjs", "etcd-raft"],
  ["postgres-async", "yjs"],
  ["cassandra-one", "galera"],
  ["postgres-async", "cassandra-one"],
])("[C62] from %s to %s", (from, to) => {
  test("awaits nobody while the seed is healthy", () => {
    const { said, held } = runSwitch(from, to, []);
    expect(new Set(said.values())).toEqual(new Set([null]));
    expect(held).toEqual(["after", "before"]);
  });

  test("awaits a crashed seed, and loses nothing once it restarts", () => {
    const { said, held } = runSwitch(from, to, [
      { atMs: 8_000, do: "crash", site: "mumbai" },
      { atMs: helpMs, do: "restart", site: "mumbai" },
    ]);
    expect(said.get(lookMs)).toBe("mumbai");
    expect(said.get(writeMs)).toBeNull();
    expect(held).toEqual(["after", "before"]);
  });

  test("[C62] replaces a seed that lost its disk, preserving the other sites' data", () => {
    const { said, held, lost } = runSwitch(from, to, loseDisk("mumbai"));
    expect(said.get(lookMs)).toBeNull();
    expect({ held, lost }).toEqual({ held: ["after", "before"], lost: 0 });
  });

  test("[C130] awaits a site that may have synced, until the operator recovers", () => {
    const { said, held } = runSwitch(from, to, [
      ...loseDisk("mumbai"),
      { atMs: 7_900, do: "crash", site: "london" },
      { atMs: helpMs, do: "recover" },
      { atMs: 40_000, do: "restart", site: "london" },
    ]);
    expect([said.get(lookMs), said.get(writeMs)]).toEqual(["london", null]);
    expect(held).toEqual(["after", "before"]);
  });

  test("[C130] starts again by itself once every disk is lost, and counts the loss", () => {
    const { said, held, lost } = runSwitch(from, to, sites.flatMap(loseDisk));
    expect(said.get(lookMs)).toBeNull();
    expect({ held, lost }).toEqual({ held: ["after"], lost: 1 });
  });
});
