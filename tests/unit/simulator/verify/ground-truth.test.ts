import { describe, expect, test } from "vitest";
import { planOf } from "@/lib/simulator/scenario/plan";
import type { ScenarioInput, TimedVerb } from "@/lib/simulator/scenario/schema";
import type { Machines } from "@/lib/simulator/sim/pod";
import { groundTruthProperties } from "@/lib/simulator/verify/ground-truth/judge";
import { durabilityOf } from "@/lib/simulator/verify/ground-truth/promise";
import { swarmScenario } from "@/tests/swarm/swarm";
import { clusterOf } from "@/tests/swarm/turnover";
import { turnoverRows } from "@/tests/swarm/turnover-rows";
import { verifyScenario } from "@/tests/swarm/verify";
import { mutateInputs, mutateOutputs } from "../../../sim/mutants/plant";

const sites = ["mumbai", "pune", "london"];
const put = { atMs: 2000, do: "op", session: "ann", site: "mumbai", op: { f: "put", key: "x", value: 1 } };

function violated(preset: string, timeline: readonly object[], machines?: Machines) {
  const scenario = { name: preset, durationMs: 12_000, sites, cluster: { preset }, timeline: [...timeline] };
  const { violations } = verifyScenario(scenario, [...groundTruthProperties, "no-acked-loss"], { machines });
  return violations.map(({ property }) => property);
}

describe("durability", () => {
  const isolatedWrite = [{ atMs: 1900, do: "isolate", site: "mumbai" }, put];

  test("is violated if the sites agree, but have erased a write that their disks held", () => {
    const timeline = [put, ...sites.map((site) => ({ atMs: 3000, do: "crash", site }))];
    const amnesic = mutateInputs((input) =>
      input.type === "start"
        ? { ...input, journal: input.journal.filter(({ type }) => type !== "entry") }
        : input,
    );
    expect(violated("postgres-async", timeline, amnesic)).toContain("durability");
    expect(violated("postgres-async", timeline)).toEqual([]);
  });

  test("does not cover an asynchronous write that reached no replica", () => {
    expect(violated("postgres-async", isolatedWrite)).toEqual(["no-acked-loss"]);
  });

  test("is violated if a replica shows a write that is not on its disk", () => {
    const forgetful = mutateOutputs((output, { identity }) =>
      output.type === "persist" && identity.index === 2
        ? { ...output, records: output.records.filter(({ type }) => type !== "entry") }
        : output,
    );
    expect(violated("postgres-sync", [put], forgetful)).toEqual(["durability"]);
  });

  test("ends with the last disk that held the write, as do the row's own guarantees", () => {
    const loss = { atMs: 3000, do: "crash", site: "mumbai", disk: "lost" };
    expect(violated("yjs", [...isolatedWrite, loss])).toEqual([]);
  });
});

test("agreement is violated if a site ignores its peers", () => {
  const deaf = mutateInputs((input, { identity }) =>
    identity.index === 2 && input.type === "message" ? null : input,
  );
  expect(violated("yjs", [], deaf)).toEqual(["agreement", "durability"]);
});

test("the last write fails if no site hears its clients", () => {
  const deaf = mutateInputs((input) => (input.type === "client" ? null : input));
  expect(violated("etcd-raft", [], deaf)).toEqual(["last-write"]);
});

test("only the asynchronous rows promise less than every acknowledged write", () => {
  const weaker = turnoverRows
    .map(({ swarm }) => [swarm.turnover, durabilityOf(clusterOf(swarm.cluster))])
    .filter(([, durability]) => durability !== "acknowledged");
  expect(Object.fromEntries(weaker)).toEqual({
    async: "replicated",
    "async, primary reads, no failover": "replicated",
    "async, a core healed": "replicated",
    "mysql-semisync": "replicated",
    "redis-sentinel": "replicated-if-intact",
    "redis-cluster": "replicated-if-intact",
    "keepalived-pair": "replicated-if-intact",
  });
});

test.each(turnoverRows)("$name generates valid scenarios with each kind of turnover", ({ swarm }) => {
  const scenarios = Array.from({ length: 25 }, (_, i) => swarmScenario(swarm, i + 1));
  expect(scenarios.map(planOf).filter(({ ok }) => !ok)).toEqual([]);
  const verbs = scenarios.flatMap(({ timeline }) => timeline as TimedVerb[]);
  expect({
    losesDisks: verbs.some((verb) => verb.do === "crash" && verb.disk === "lost"),
    closes: verbs.some((verb) => verb.do === "crash" && verb.graceful),
    configures: verbs.some((verb) => verb.do === "configure"),
    restartsCoordinator: scenarios.some((each) => each.coordinatorRestartsMs),
  }).toEqual({ losesDisks: true, closes: true, configures: true, restartsCoordinator: true });
});

describe("a scenario", () => {
  const play = (preset: string, more: Partial<ScenarioInput>) =>
    verifyScenario(
      { name: preset, durationMs: 8000, sites, cluster: { preset }, timeline: [put], ...more },
      [],
    ).run;
  const newcomers = [{ site: "london", atMs: 4000 }];

  test.each([
    ["postgres-async", [2, 3]],
    ["etcd-raft", [3]],
  ])("under %s starts a newcomer late, and has views of %j members", (preset, sizes) => {
    const { events, report } = play(preset, { newcomers });
    const views = events.flatMap((event) => (event.kind === "view" ? event.members.length : []));
    expect([...new Set(views)]).toEqual(sizes);
    expect(events.find(({ site }) => site === "london")?.atMs).toBeGreaterThanOrEqual(4000);
    expect(report.final.london?.keys).toEqual({ x: 1 });
  });

  test("restarts the coordinator, which still knows the newcomer", () => {
    const { events, stops, isSettled } = play("postgres-async", { newcomers, coordinatorRestartsMs: [6000] });
    const restart = {
      atMs: expect.closeTo(6000, -1),
      text: expect.stringContaining("coordinator restarted"),
    };
    expect(events).toContainEqual(expect.objectContaining(restart));
    expect({ stops, isSettled }).toEqual({ stops: [], isSettled: true });
  });

  test.each([
    [{ newcomers: [{ site: "lima", atMs: 1 }] }, "$.newcomers[0].site"],
    [{ newcomers: [{ site: "pune", atMs: 9000 }] }, "$.newcomers[0].atMs"],
    [
      { cluster: { preset: "etcd-raft" }, newcomers: sites.map((site) => ({ site, atMs: 1 })) },
      "$.newcomers",
    ],
    [{ coordinatorRestartsMs: [9000] }, "$.coordinatorRestartsMs[0]"],
  ])("with %j is rejected", (more, path) => {
    expect(planOf({ name: "bad", durationMs: 8000, sites, ...more })).toMatchObject({ error: { path } });
  });
});
