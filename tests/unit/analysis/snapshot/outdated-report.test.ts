import { expect, test } from "vitest";
import { obstaclesOf } from "@/lib/analysis/snapshot/sides";
import { createPodWatch } from "@/lib/analysis/watch/pod-watch";
import { assert, must } from "@/lib/kernel/assert";
import { planOf } from "@/lib/simulator/scenario/plan";
import { observePod } from "@/lib/simulator/sim/observation";
import { createWorld } from "@/lib/simulator/sim/world";

test("a new leader's report from before its election is not quoted", () => {
  const sites = ["mumbai", "tokyo", "lagos"];
  const plan = planOf({ name: "election", sites, cluster: { preset: "etcd-raft" }, durationMs: 5_000 });
  assert(plan.ok, "the plan is valid");
  const world = createWorld(plan.value, { detail: "outline" });
  world.schedule.runUntil(5_000);
  const pod = observePod(world, plan.value.sites, createPodWatch(plan.value.sites));
  const leader = must(pod.coordinator.view.primary, "a leader");
  expect(obstaclesOf(pod, []).get(leader)).toBeNull();

  const outdated = { links: [], lagOps: null, diverged: false, cannotWrite: "There is no leader." };
  const reports = new Map([...pod.reports, [leader, outdated]]);
  expect(obstaclesOf({ ...pod, reports }, []).get(leader)).toBe("The leadership is changing.");
});
