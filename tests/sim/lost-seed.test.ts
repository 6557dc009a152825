import { describe, expect, test } from "vitest";
import { describeTrouble } from "@/app/(class)/console/_components/console-status";
import type { CoordinatorSnapshot } from "../../lib/cluster/coordinator/types";
import { planOf } from "../../lib/simulator/scenario/plan";
import type { ScenarioInput } from "../../lib/simulator/scenario/schema";
import { runPlan } from "../../lib/simulator/sim/run";
import { aPod, aSite } from "../pictures/lab-builders";

type Timeline = NonNullable<ScenarioInput["timeline"]>;

const sites = ["mumbai", "pune", "london"];
const [lookMs, helpMs, writeMs] = [25_000, 26_000, 55_000];

const loseDisk = (site: string): Timeline => [
  { atMs: 8_000, do: "crash", site, disk: "lost" },
  { atMs: 10_000, do: "restart", site },
];

function hintOf({ view, sites: beliefs }: CoordinatorSnapshot): string | null {
  const pod = aPod(
    beliefs.map(({ site, role, status }) => aSite(site, { role, status })),
    { view },
  );
  return pod.situation.reason?.kind === "awaiting-seed" ? describeTrouble(pod, null) : null;
}

/** Mumbai seeds a new generation while partitioned, so no site has synced when the fault occurs. */
function runSwitch(from: string, to: string, faults: Timeline, { isEmptied = false } = {}) {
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
  const said = new Map<number, string | null>();
  const { report } = runPlan(plan.value, { detail: "outline", checks: [] }, ({ schedule, coordinator }) => {
    for (let ms = 0; ms <= writeMs; ms += 100)
      schedule.after(ms, () => said.set(ms, hintOf(coordinator.snapshot())));
    if (isEmptied) schedule.after(helpMs, () => coordinator.input((mono) => ({ type: "reset", mono })));
  });
  const held = new Set(Object.values(report.final).flatMap(({ keys }) => Object.keys(keys)));
  return { said, held: [...held].sort(), lost: report.metrics.lostWrites };
}

test("[C62] a log with no writes since the last switch still counts as holding data", () => {
  const earlier: Timeline = [{ atMs: 2_500, do: "configure", cluster: { preset: "postgres-async" } }];
  const { held, lost } = runSwitch("yjs", "cassandra-one", [...earlier, ...loseDisk("mumbai")]);
  expect({ held, lost }).toEqual({ held: ["after", "before"], lost: 0 });
});

test("[C62] a former spare that has dropped its data is not chosen as seed", () => {
  const faults: Timeline = [
    { atMs: 8_000, do: "crash", site: "mumbai", disk: "lost" },
    { atMs: 9_500, do: "configure", cluster: { preset: "postgres-async" } },
    { atMs: 10_000, do: "restart", site: "mumbai" },
  ];
  const earlier: Timeline = [{ atMs: 2_500, do: "configure", cluster: { preset: "yjs" } }];
  const { said } = runSwitch("postgres-async", "single", [...earlier, ...faults]);
  expect(said.get(lookMs)).toMatch(/which has lost its data/);
});

describe.each([
  ["yjs", "postgres-async"],
  ["yjs", "redis-sentinel"],
  ["yjs", "etcd-raft"],
  ["postgres-async", "yjs"],
  ["cassandra-one", "galera"],
  ["postgres-async", "cassandra-one"],
])("[C62] from %s to %s", (from, to) => {
  test("shows no hint for a healthy seed", () => {
    const { said, held } = runSwitch(from, to, []);
    expect(new Set(said.values())).toEqual(new Set([null]));
    expect(held).toEqual(["after", "before"]);
  });

  test("names a crashed seed, and loses nothing once it restarts", () => {
    const { said, held } = runSwitch(from, to, [
      { atMs: 8_000, do: "crash", site: "mumbai" },
      { atMs: helpMs, do: "restart", site: "mumbai" },
    ]);
    expect(said.get(lookMs)).toMatch(/from Mumbai, which is not responding\. Restart it/);
    expect(said.get(writeMs)).toBeNull();
    expect(held).toEqual(["after", "before"]);
  });

  test("[C62] replaces a seed that lost its disk, preserving the other sites' data", () => {
    const { said, held, lost } = runSwitch(from, to, loseDisk("mumbai"));
    expect(said.get(lookMs)).toBeNull();
    expect({ held, lost }).toEqual({ held: ["after", "before"], lost: 0 });
  });

  test("[C62] does not replace the seed while a site that may have synced is unreachable", () => {
    const { said } = runSwitch(from, to, [
      ...loseDisk("mumbai"),
      { atMs: 8_500, do: "crash", site: "london" },
    ]);
    expect(said.get(lookMs)).toMatch(/from Mumbai, which has lost its data/);
  });

  test("reports that every disk is lost, and accepts writes after a reset", () => {
    const { said, held } = runSwitch(from, to, sites.flatMap(loseDisk), { isEmptied: true });
    expect(said.get(lookMs)).toMatch(
      /from Mumbai, which has lost its data\. Restart the missing sites, or reset the lab/,
    );
    expect(said.get(writeMs)).toBeNull();
    expect(held).toEqual(["after"]);
  });
});
