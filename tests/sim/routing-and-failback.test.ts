import { expect, test } from "vitest";
import { mapModelOf } from "../../app/_shared/map/map-model";
import { must } from "../../lib/kernel/assert";
import type { PodSnapshot } from "../../lib/protocol/lab/snapshot";
import { lessonNamed } from "../../lib/teaching/lesson/bundled/all";
import type { Act } from "../../lib/teaching/lesson/schema";
import { playAct } from "../../lib/teaching/rehearsal/play";

/** Plays a bundled act, with optional changes. `pod` is the cluster just after the last fault step. */
function play(lessonId: string, actId: string, change: Partial<Act> = {}, students = 4) {
  const lesson = must(lessonNamed(lessonId), "the lesson");
  const act = must(
    lesson.acts.find(({ id }) => id === actId),
    "the act",
  );
  let pod: PodSnapshot | undefined;
  const played = playAct({ ...lesson, acts: [{ ...act, ...change }] }, 0, {
    seed: 1,
    students,
    isBrief: true,
    look({ run }, snapshot, verbs) {
      if (run?.step === "see" && verbs.length === 0) pod ??= snapshot();
    },
  });
  if (!played.ok) throw new Error(played.error);
  return { ...played.value.report, pod: must(pod, "a snapshot") };
}

test.each([
  ["detectors", "planned-failback"],
  ["own-writes", "lost-upstream"],
  ["routing", "one-balancer"],
  ["routing", "two-balancers"],
  ["routing", "clients-move"],
])("%s, %s meets its expectations with 3 and 40 cities", (lessonId, actId) => {
  for (const students of [3, 40])
    expect(play(lessonId, actId, {}, students).expect.filter(({ ok }) => !ok)).toEqual([]);
});

test("C112: losing both load balancers stops writes until the heal", () => {
  const crash = { afterMs: 3000, do: "crashBalancer" } as const;
  const { result, pod } = play("routing", "two-balancers", { break: [crash, crash], seeMs: 8000 });
  expect(pod.isBalancerDown).toBe(true);
  expect(result.outage?.downMs).toBeGreaterThan(7500);
  expect(result.outage?.downMs).toBeLessThan(9500);
  expect(result.outage?.isStillDown).toBe(true);
});

test("a route without a load balancer ignores the fault", () => {
  const { result, pod } = play("routing", "one-balancer", {
    cluster: { preset: "postgres-async", route: "primary" },
  });
  expect(pod.isBalancerDown).toBeUndefined();
  expect([result.outage, result.writes.failed]).toEqual([undefined, 0]);
});

test("sticky routing protects a client's own counter, but not a shared one", () => {
  const slow = [
    { afterMs: 6000, do: "link", from: "$leader", to: "$replicas", oneWay: false, delayMs: 5000 },
  ] as const;
  const lostWith = (ownCounter: boolean) =>
    play("routing", "clients-move", {
      task: { do: "vote", ask: "", by: "route", ownCounter },
      break: [...slow],
    }).result.writes.lost;
  expect(lostWith(true)).toBe(0);
  expect(lostWith(false)).toBeGreaterThan(0);
});

test("a failover alone has no failback time", () => {
  expect(play("detectors", "primary-offline").measures).toMatchObject({ failovers: 1, failbackMs: null });
});

test("a cascade crashes the replica that the map links the others to", () => {
  const { result, pod } = play("own-writes", "lost-upstream");
  const [, upstream, ...downstream] = pod.view.members;
  const followers = mapModelOf([], pod).links.filter(({ to }) => to === upstream);
  expect(result.crash?.sites).toEqual([upstream]);
  expect(followers.map(({ from }) => from)).toEqual(downstream);
});

test("a cascade needs three cities", () => {
  expect(() => play("own-writes", "lost-upstream", {}, 2)).toThrow("This act needs 3 sites");
});
