import { describe, expect, test } from "vitest";
import type { ClusterPatch } from "../../lib/protocol/cluster";
import type { TraceEvent } from "../../lib/protocol/trace";
import { planOf } from "../../lib/simulator/scenario/plan";
import type { ScenarioInput } from "../../lib/simulator/scenario/schema";
import { type Run, runPlan } from "../../lib/simulator/sim/run";

const sentinel: ClusterPatch = { preset: "redis-sentinel" };
const vrrp: ClusterPatch = { preset: "keepalived-pair" };

/** Runs one client per site and one routed client, each writing twice a second. */
function run(
  sites: string[],
  cluster: ClusterPatch,
  timeline: readonly object[],
  more: Partial<ScenarioInput> = {},
): Run {
  const traffic = [...sites, "route"].map((site) => ({
    session: `at-${site}`,
    site,
    everyMs: 500,
    mix: { put: 1 },
    keys: [`of-${site}`],
  }));
  const plan = planOf({
    name: "deciders",
    seed: 1,
    durationMs: 25_000,
    settleMs: 60_000,
    timeoutMs: 2000,
    sites,
    cluster,
    network: { delayMs: 20 },
    traffic,
    timeline,
    ...more,
  } as ScenarioInput);
  if (!plan.ok) throw new Error(`${plan.error.path}: ${plan.error.expected}`);
  return runPlan(plan.value);
}

type RoleEvent = Extract<TraceEvent, { kind: "role" }>;
const promotions = ({ events }: Run): readonly RoleEvent[] =>
  events.filter((event): event is RoleEvent => event.kind === "role" && event.role === "primary");
/** Excludes the settling phase, which restarts every site. */
const duringRun = (found: readonly RoleEvent[]) => found.filter(({ atMs }) => atMs < 25_000);
const notesContaining = ({ events }: Run, text: string) =>
  events.filter((event) => event.kind === "note" && event.text.includes(text));
const three = ["mumbai", "pune", "frankfurt"];
const five = [...three, "london", "lagos"];

test("[E128] a primary that reaches too few monitors stops writing until it learns the current primary", () => {
  const ended = run(three, { preset: "redis-cluster" }, [
    { atMs: 5000, do: "isolate", site: "mumbai" },
    { atMs: 15_000, do: "heal" },
  ]);
  const savedAlone = ended.report.ops.filter(
    ({ session, status, retMs }) => session === "at-mumbai" && status === "ok" && (retMs ?? 0) > 5000,
  );
  expect(savedAlone.length).toBeGreaterThan(0);
  for (const { retMs, servedBy } of savedAlone) {
    if (servedBy === "mumbai") expect(retMs).toBeLessThan(5000 + 3100);
    else expect(retMs).toBeGreaterThan(15_000);
  }
  expect(ended.report.metrics.lostWrites).toBeGreaterThan(0);
});

describe.each([
  { decider: "votes", preset: sentinel, sites: three },
  { decider: "peer", preset: vrrp, sites: three.slice(0, 2) },
])("with failover by $decider", ({ preset, sites }) => {
  test("[E157] a synchronous write waits for a standby but not for the coordinator", () => {
    const cluster: ClusterPatch = { ...preset, ack: "sync" };
    const [, standby] = sites;
    const outcome = run(sites, cluster, [
      { atMs: 3000, do: "crash", site: standby },
      { atMs: 9000, do: "restart", site: standby },
    ]);
    const acked = outcome.report.ops.filter((op) => op.status === "ok").map((op) => op.retMs ?? 0);
    expect(acked.some((atMs) => atMs < 2000)).toBe(true);
    expect(acked.some((atMs) => atMs > 20_000)).toBe(true);
    // A two-site cluster blocks while its only standby is down.
    expect(acked.some((atMs) => atMs > 4500 && atMs < 9000)).toBe(sites.length === 3);
    expect(outcome.report.metrics.lostWrites).toBe(0);
  });
});

describe("votes (Redis Sentinel)", () => {
  test("[E136][E140][E141] a quorum detects a crashed primary and an elected monitor replaces it", () => {
    const outcome = run(three, sentinel, [{ atMs: 3000, do: "crash", site: "mumbai" }]);
    const [first, second, ...others] = duringRun(promotions(outcome));
    expect(first).toMatchObject({ site: "mumbai", epoch: 1 });
    expect(second?.epoch).toBe(2);
    expect(second?.reason).toContain("was elected by 2 of 3 monitors in epoch 2");
    expect(second?.atMs).toBeGreaterThan(6000);
    expect(second?.atMs).toBeLessThan(8000);
    expect(others).toEqual([]);
    const evidence = outcome.events.flatMap((event) =>
      event.kind === "detect" && event.site !== "coordinator" ? [event.evidence] : [],
    );
    expect(evidence).toContainEqual(expect.stringContaining("subjectively down"));
    expect(evidence).toContainEqual(expect.stringContaining("and the quorum is 2"));
    expect(outcome.report.ledger.unaccounted).toBe(0);
  });

  test("[E142] A2: an isolated primary keeps acknowledging until eight seconds after the heal", () => {
    const outcome = run(three, sentinel, [
      { atMs: 3000, do: "partition", groups: [["mumbai"]] },
      { atMs: 16_000, do: "heal" },
    ]);
    expect(outcome.report.metrics.splitBrainMs).toBeGreaterThan(10_000);
    expect(outcome.report.ledger.erased).toBeGreaterThan(30);
    expect(outcome.report.ledger.unaccounted).toBe(0);
    const acked = outcome.events.filter(
      (event) => event.kind === "ok" && event.servedBy === "mumbai" && event.epoch === 1,
    );
    const last = acked.at(-1)?.atMs ?? 0;
    expect(last).toBeGreaterThan(23_500);
    expect(last).toBeLessThan(25_500);
    const ending = outcome.events.find(
      (event) => event.kind === "role" && event.site === "mumbai" && event.epoch === 2,
    );
    expect(ending).toMatchObject({
      reason: expect.stringContaining("still acted as the primary of epoch 1"),
    });
  });

  test("[E142] epoch fencing stops the old primary one message after the heal", () => {
    const timeline = [
      { atMs: 3000, do: "partition", groups: [["mumbai"]] },
      { atMs: 16_000, do: "heal" },
    ];
    const outcome = run(three, { ...sentinel, fencing: ["epoch"] }, timeline);
    const acked = outcome.events.filter((event) => event.kind === "ok" && event.servedBy === "mumbai");
    expect(acked.at(-1)?.atMs).toBeLessThan(17_500);
    expect(outcome.report.ledger.unaccounted).toBe(0);
  });

  test("[E138] one of two monitors can detect a failure but lacks the majority to fail over", () => {
    const monitors = { count: 2, quorum: 1, majority: true };
    const timeline = [{ atMs: 3000, do: "crash", site: "mumbai" }];
    const outcome = run(three, { ...sentinel, monitors }, timeline);
    expect(duringRun(promotions(outcome))).toHaveLength(1);
    const detected = outcome.events.filter(
      (event) => event.kind === "detect" && event.evidence.includes("objectively down"),
    );
    expect(detected).not.toEqual([]);
    expect(notesContaining(outcome, "lost the election in epoch 2 with 1 of 2 votes")).not.toEqual([]);
    const loose = run(three, { ...sentinel, monitors: { ...monitors, majority: false } }, timeline);
    expect(duringRun(promotions(loose))).toHaveLength(2);
  });

  test.each<[string[], ScenarioInput["network"]]>([
    [three, { delayMs: 60, jitterMs: 60 }],
    [["oregon", "virginia", "dublin"], { delayMs: "geographic" }],
  ])("[E138] split votes are rare despite message delays: %s", (sites, network) => {
    const timeline = [{ atMs: 3000, do: "crash", site: sites[0] }];
    const outcomes = Array.from({ length: 20 }, (_, seed) =>
      run(sites, sentinel, timeline, { seed, network, durationMs: 12_000, settleMs: 0 }),
    );
    const isLate = (outcome: Run) =>
      (duringRun(promotions(outcome))[1]?.atMs ?? Number.POSITIVE_INFINITY) > 9000;
    expect(outcomes.filter(isLate).length).toBeLessThan(3);
  });

  test("[E138] a quorum of one detects alone and still needs the majority's votes", () => {
    const monitors = { count: 5, quorum: 1, majority: true };
    const outcome = run(five, { ...sentinel, monitors }, [
      {
        atMs: 3000,
        do: "partition",
        groups: [
          ["mumbai", "pune", "frankfurt"],
          ["london", "lagos"],
        ],
      },
    ]);
    expect(promotions(outcome).map(({ site }) => site)).toEqual(["mumbai"]);
    const detectors = outcome.events.flatMap((event) =>
      event.kind === "detect" && event.evidence.includes("objectively down") ? [event.site] : [],
    );
    expect(new Set(detectors)).toEqual(new Set(["london", "lagos"]));
  });

  test("[E133][E138] A11 without the majority rule: two sites become primary in one epoch, and one history survives", () => {
    const monitors = { count: 3, quorum: 1, majority: false };
    const outcome = run(three, { ...sentinel, monitors }, [
      { atMs: 3000, do: "partition", groups: [["mumbai"], ["pune"], ["frankfurt"]] },
      { atMs: 3000, do: "crash", site: "mumbai" },
      { atMs: 12_000, do: "heal" },
      { atMs: 20_000, do: "restart", site: "mumbai" },
    ]);
    const second = promotions(outcome).filter(({ epoch }) => epoch === 2);
    expect(new Set(second.map(({ site }) => site))).toEqual(new Set(["pune", "frankfurt"]));
    const contents = Object.values(outcome.report.final).map(({ keys }) => keys);
    for (const keys of contents) expect(keys).toEqual(contents[0]);
    expect(outcome.report.ledger.erased).toBeGreaterThan(5);
    expect(outcome.report.ledger.unaccounted).toBe(0);
  });

  test("[E136] a paused monitor declares no site dead", () => {
    const outcome = run(three, sentinel, [{ atMs: 3000, do: "pause", site: "frankfurt", forMs: 8000 }]);
    expect(notesContaining(outcome, "This monitor was paused")).toHaveLength(1);
    const convicted = outcome.events.filter(
      (event) => event.kind === "detect" && event.site === "frankfurt" && event.state !== "alive",
    );
    expect(convicted).toEqual([]);
    expect(promotions(outcome)).toHaveLength(1);
  });

  test("[E158] a restarted primary resumes from its own configuration, without an election", () => {
    const outcome = run(three, sentinel, [
      { atMs: 3000, do: "crash", site: "mumbai" },
      { atMs: 4500, do: "restart", site: "mumbai" },
    ]);
    expect(promotions(outcome).map(({ site, epoch }) => [site, epoch])).toEqual([
      ["mumbai", 1],
      ["mumbai", 1],
    ]);
    expect(outcome.report.metrics.lostWrites).toBe(0);
    expect(outcome.report.ledger.unaccounted).toBe(0);
  });

  test.each([
    ["before anybody has noticed", 3200],
    ["after more writes than it had made", 4500],
  ])("[E158] a primary that restarts empty %s stays primary and empties its replicas", (_, backMs) => {
    for (const seed of [1, 2, 3]) {
      const { report, events } = run(
        three,
        sentinel,
        [
          { atMs: 3000, do: "crash", site: "mumbai", disk: "lost" },
          { atMs: backMs, do: "restart", site: "mumbai" },
        ],
        { seed },
      );
      const shown = events.filter((event) => event.kind === "apply" && event.site === "pune");
      expect(shown.find(({ atMs }) => atMs > backMs)?.atMs).toBeLessThan(backMs + 4000);
      expect(report.final.mumbai).toMatchObject({ role: "primary", epoch: 2 });
      expect(report.final.pune?.keys).toEqual(report.final.mumbai?.keys);
      expect(report.ledger.erased).toBeGreaterThan(0);
      expect(report.ledger.unaccounted).toBe(0);
    }
  });

  test("[E142][E158] a replaced primary that restarts serves local clients until a monitor demotes it", () => {
    const outcome = run(three, sentinel, [
      { atMs: 3000, do: "crash", site: "mumbai" },
      { atMs: 12_000, do: "restart", site: "mumbai" },
    ]);
    const { ops, metrics, final, ledger } = outcome.report;
    const inside = ops.filter(({ servedBy, callMs }) => servedBy === "mumbai" && callMs > 12_000);
    expect(inside.length).toBeGreaterThan(12);
    expect(metrics.lostWrites).toBeGreaterThan(12);
    expect(ledger.unaccounted).toBe(0);
    expect(final.mumbai).toMatchObject({ role: "replica", epoch: 2 });
  });

  test("[E136] with epoch fencing a restarted primary does not resume, and the monitors hold an election", () => {
    const outcome = run(three, { ...sentinel, fencing: ["epoch"] }, [
      { atMs: 3000, do: "crash", site: "mumbai" },
      { atMs: 3400, do: "restart", site: "mumbai" },
    ]);
    const [, second] = promotions(outcome);
    expect(second?.epoch).toBe(2);
    expect(second?.atMs).toBeGreaterThan(3400 + 5000);
    expect(outcome.report.ledger.unaccounted).toBe(0);
  });
});

describe("peer (VRRP)", () => {
  test("[E147] a replica takes over after three missed adverts plus its priority skew", () => {
    const outcome = run(three, vrrp, [{ atMs: 3000, do: "crash", site: "mumbai" }]);
    const [, second, ...others] = promotions(outcome);
    expect(second).toMatchObject({ site: "pune", epoch: 2 });
    expect(others).toEqual([]);
    const lastAdvertMs = 3000;
    expect(second?.atMs).toBeGreaterThan(lastAdvertMs + 3609 - 1000);
    expect(second?.atMs).toBeLessThan(lastAdvertMs + 3609 + 100);
  });

  test("[E133][E148] A11: crash the primary and cut the rest: both are promoted in one epoch", () => {
    const outcome = run(three, vrrp, [
      { atMs: 3000, do: "crash", site: "mumbai" },
      { atMs: 3000, do: "cut", from: "pune", to: "frankfurt" },
      { atMs: 14_000, do: "heal" },
    ]);
    const second = promotions(outcome).filter(({ epoch }) => epoch === 2);
    expect(second.map(({ site }) => site)).toEqual(["pune", "frankfurt"]);
    expect((second[1]?.atMs ?? 0) - (second[0]?.atMs ?? 0)).toBeLessThan(100);
    expect(outcome.report.metrics.splitBrainMs).toBeGreaterThan(5000);
    expect(outcome.report.ledger.erased).toBeGreaterThan(5);
    expect(outcome.report.ledger.unaccounted).toBe(0);
    const discards = outcome.events.filter((event) => event.kind === "discard");
    expect(new Set(discards.map(({ site }) => site))).toEqual(new Set(["frankfurt"]));
    const contents = Object.values(outcome.report.final).map(({ keys }) => keys);
    for (const keys of contents) expect(keys).toEqual(contents[0]);
  });

  test("[E148] of two primaries with the minimum priority, the later member steps down", () => {
    const sites = [..."abcdefghijklm"].map((letter) => `site-${letter}`);
    const crashes = sites.slice(0, 11).map((site) => ({ atMs: 3000, do: "crash", site }));
    const outcome = run(sites, vrrp, crashes, {
      sites: sites.map((id) => ({ id, city: id, lat: 0, lon: 0 })),
      traffic: [],
    });
    const roles = duringRun(outcome.events.filter((event): event is RoleEvent => event.kind === "role"));
    const lastRoleOf = (name: string) => roles.findLast(({ site }) => site === name)?.role;
    expect(duringRun(promotions(outcome)).map(({ site }) => site)).toContain("site-m");
    expect([lastRoleOf("site-l"), lastRoleOf("site-m")]).toEqual(["primary", "replica"]);
  });

  test("[E148] a paused primary resumes in a higher epoch without announcing itself", () => {
    const outcome = run(["mumbai", "pune"], vrrp, [{ atMs: 3000, do: "pause", site: "mumbai", forMs: 8000 }]);
    expect(promotions(outcome).map(({ site, epoch }) => [site, epoch])).toEqual([
      ["mumbai", 1],
      ["pune", 2],
      ["mumbai", 3],
    ]);
    expect(notesContaining(outcome, "gratuitous ARP").map(({ site }) => site)).toEqual(["pune"]);
    expect(outcome.report.ledger.erased).toBeGreaterThan(5);
  });

  test("[E147][E148] preempt fails back to the higher priority regardless of its data; manual does not", () => {
    const timeline = [
      { atMs: 3000, do: "crash", site: "mumbai" },
      { atMs: 12_000, do: "restart", site: "mumbai" },
    ];
    const preempting = run(["mumbai", "pune"], vrrp, timeline);
    expect(promotions(preempting).map(({ site }) => site)).toEqual(["mumbai", "pune", "mumbai"]);
    const manual = run(["mumbai", "pune"], { ...vrrp, failback: "manual" }, timeline);
    expect(promotions(manual).map(({ site }) => site)).toEqual(["mumbai", "pune"]);
  });

  test("[E147] A13: lost adverts with preempt cause flapping, which a longer timeout prevents", () => {
    const lossy = { durationMs: 60_000, network: { delayMs: 20, lossPct: 35 } };
    const hasty = { ...vrrp, detector: { heartbeatMs: 1000, timeoutMs: 2000 } };
    const patient = { ...vrrp, detector: { heartbeatMs: 1000, timeoutMs: 12_000 } };
    const flapping = run(["mumbai", "pune"], hasty, [], lossy);
    expect(promotions(flapping).length).toBeGreaterThan(4);
    expect(flapping.report.ledger.unaccounted).toBe(0);
    expect(promotions(run(["mumbai", "pune"], patient, [], lossy))).toHaveLength(1);
  });
});
