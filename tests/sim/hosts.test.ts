import { expect, test } from "vitest";
import { must } from "../../lib/kernel/assert";
import { randomStream } from "../../lib/kernel/random";
import type { NodeId } from "../../lib/protocol/ids";
import type { TraceEvent } from "../../lib/protocol/trace";
import { planOf } from "../../lib/simulator/scenario/plan";
import type { ScenarioInput } from "../../lib/simulator/scenario/schema";
import type { Machines, SimOptions } from "../../lib/simulator/sim/pod";
import { runPlan } from "../../lib/simulator/sim/run";
import type { World } from "../../lib/simulator/sim/world";
import { isCheck, violationsOf } from "../../lib/simulator/verify/invariants";
import { guaranteeRows } from "../swarm/guarantees";
import type { GuaranteeRow } from "../swarm/row";
import { swarmScenario } from "../swarm/swarm";
import { mutateInputs } from "./mutants/plant";

function planFor(scenario: ScenarioInput) {
  const plan = planOf(scenario);
  if (!plan.ok) throw new Error(`${plan.error.path}: ${plan.error.expected}`);
  return plan.value;
}

/** Counts of killed sites, failed disks, inbox overflows and retried operations. */
type FaultCounts = { kills: number; failures: number; drops: number; repeats: number };

/**
 * Injects host-level faults that scenarios cannot express: kills at arbitrary points, disk failures, a tiny inbox, an
 * outage of the coordinator's store, and client retries.
 */
function runWithHostFaults(row: GuaranteeRow, seed: number, counts: FaultCounts) {
  const random = randomStream(seed, "surroundings");
  const scenario = { ...swarmScenario(row.swarm, seed), retry: true };
  let world: World | null = null;

  /** Kills the sender while its disk write may still be pending. */
  function killSoon(node: NodeId): void {
    if (world === null) return;
    const { schedule, host, perform } = world;
    const site = host(node)?.site;
    if (site === undefined || schedule.nowMs() > 5000) return;
    schedule.after(random.below(12) / 10, () => {
      if (!host(site)?.isUp()) return;
      counts.kills += 1;
      perform({ do: "crash", site, disk: "kept" });
      schedule.after(300, () => perform({ do: "restart", site }));
    });
  }

  const watch: SimOptions = {
    detail: "outline",
    checks: row.holds.filter(isCheck),
    inboxItems: 3,
    inspect: (from) => void (random.below(100) === 0 && killSoon(from)),
  };
  const run = runPlan(planFor(scenario), watch, (created) => {
    world = created;
    killCoordinator(created, seed);
    const { schedule, coordinator, hosts, perform } = created;
    schedule.after(1000 + random.below(3000), () => coordinator.setStoreOut(true));
    schedule.after(5000, () => coordinator.setStoreOut(false));
    const { site } = must(hosts[random.below(hosts.length)], "one of them");
    schedule.after(1000 + random.below(3000), () => perform({ do: "pause", site, forMs: 1000 }));
    const broken = must(hosts[random.below(hosts.length)], "one of them");
    schedule.after(1000 + random.below(3000), broken.failDisk);
    schedule.after(4500, () => perform({ do: "restart", site: broken.site }));
  });
  const hasFailed = ({ kind, text }: { kind: string; text?: string }) =>
    kind === "note" && text === "This site stopped after an error: The disk failed.";
  counts.failures += run.events.filter(hasFailed).length;
  counts.drops += run.events.filter((event) => event.kind === "drop" && event.msg === "INBOX_FULL").length;
  const requests = run.events.flatMap((event) =>
    event.kind === "send" && event.msg.startsWith("client ") ? [event.msg] : [],
  );
  counts.repeats += requests.length - new Set(requests).size;
  return violationsOf(run, ["rules", ...row.holds]).map(({ what }) => `seed ${seed}: ${what}`);
}

/** Kills the coordinator repeatedly at random times. */
function killCoordinator({ schedule, coordinator, connect }: World, seed: number): void {
  const random = randomStream(seed, "kills");
  for (let atMs = 500 + random.below(1000); atMs < 5000; atMs += 1 + random.below(2500)) {
    // Some kills land during a single write to its store.
    for (const afterMs of [0, 0.4, 0.8])
      schedule.after(atMs + afterMs, () => {
        coordinator.restart();
        connect();
      });
  }
}

const hostFaultRows = ["async", "sync", "redis-sentinel", "consensus", "quorum R+W>N", "active-active crdt"];

test.each(guaranteeRows.filter(({ name }) => hostFaultRows.includes(name)))(
  "[C2] $name: guarantees hold despite kills, disk failures, inbox overflows, store outages and retries",
  (row) => {
    const counts = { kills: 0, failures: 0, drops: 0, repeats: 0 };
    const seeds = Array.from({ length: 10 }, (_, i) => i + 1);
    expect(seeds.flatMap((seed) => runWithHostFaults(row, seed, counts))).toEqual([]);
    expect(Math.min(...Object.values(counts)), "everything is met").toBeGreaterThan(0);
  },
);

/** A mode change with delayed views, so that a site may learn of it from a peer first. */
function lateViews(seed: number): ScenarioInput {
  const random = randomStream(seed, "late views");
  const sites = ["mumbai", "pune", "frankfurt"];
  const late = sites.map((site) => ({
    ...({ atMs: 1000, do: "link", from: "coordinator", to: site } as const),
    delayMs: random.below(300),
  }));
  return {
    name: `late views ${seed}`,
    seed,
    sites,
    durationMs: 16_000,
    cluster: { preset: "postgres-async" },
    traffic: [{ session: "c1", site: "mumbai", everyMs: 200, mix: { put: 1 }, keys: ["x"] }],
    timeline: [...late, { atMs: 3000, do: "configure", cluster: { preset: "etcd-raft" } }],
  };
}

function longestFullSyncMs(events: readonly TraceEvent[]): number {
  let longest = 0;
  const since = new Map<string, number>();
  for (const event of events) {
    if (event.kind !== "role") continue;
    longest = Math.max(longest, event.atMs - (since.get(event.site) ?? event.atMs));
    if (event.role === "rebuilding") since.set(event.site, event.atMs);
    else since.delete(event.site);
  }
  return longest;
}

test("a sync request that arrives before its view causes no stall, whereas dropping it costs nine seconds", () => {
  const forgetful = mutateInputs((input, engine) => {
    if (input.type !== "message" || input.message.type !== "copy-request") return input;
    return input.message.generation > (engine.snapshot().view?.generation ?? 0) ? null : input;
  });
  const longest = (machines?: Machines) =>
    Math.max(
      ...Array.from({ length: 10 }, (_, seed) =>
        longestFullSyncMs(
          runPlan(planFor(lateViews(seed)), { detail: "outline", checks: [], machines }).events,
        ),
      ),
    );
  expect(longest()).toBeLessThan(1000);
  expect(longest(forgetful)).toBeGreaterThan(8000);
});
