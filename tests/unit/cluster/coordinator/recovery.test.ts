import { expect, test } from "vitest";
import { change, logs, propose, records, runningPod, views } from "./helpers";
import type { TestPod } from "./pod";

function replace(pod: TestPod, site: string): void {
  pod.crash(site);
  pod.forget(site);
  pod.join(site);
}

test.each([
  ["is still joining", 0, null],
  ["has joined", undefined, "pune"],
])("[C51] a wiped standby that %s", (_, joining, primary) => {
  const pod = runningPod({ preset: "postgres-sync" });
  propose(pod, "pune");
  replace(pod, "pune");
  pod.run(100);
  pod.life("pune").joining = joining;
  pod.run(1000);
  pod.crash("mumbai");
  pod.run(5000);
  expect(pod.view().primary).toBe(primary);
});

test("[C123] a heartbeat reveals a lost disk that nobody reported", () => {
  const pod = runningPod({ failover: "manual" });
  logs(pod, { mumbai: [1, 4], pune: [1, 4] });
  pod.life("mumbai").isWiped = true;
  pod.join("mumbai");
  pod.run(8000);
  expect(pod.view().primary).toBeNull();
  expect(records(pod, "note").map(({ text }) => text)).toContain("Mumbai has lost its data.");
});

test("[C123] [C130] a restarted coordinator waits for the disk that has the data, until it is told not to", () => {
  const pod = runningPod({}, ["mumbai", "pune"]);
  logs(pod, { mumbai: [1, 4] });
  pod.crash("pune");
  pod.forget("pune");
  pod.crash("mumbai");
  pod.stop();
  pod.start();
  pod.join("pune");
  pod.run(60_000);
  expect(pod.snapshot()).toMatchObject({
    view: { primary: null },
    impasse: { survivor: "pune", awaited: ["mumbai"] },
  });
  pod.promote("pune");
  expect(pod.refused()).toBe(
    "Pune cannot be promoted, because it has a new disk and must copy the data first.",
  );
  pod.recover();
  pod.run(100);
  expect(pod.snapshot()).toMatchObject({ view: { primary: "pune" }, impasse: null });
  pod.recover();
  expect(pod.refused()).toMatch(/^There is nothing to recover/);
});

test("[C123] [C130] a new disk is awaited once it was sent the view, although it never reported", () => {
  const pod = runningPod({}, ["mumbai", "pune"]);
  logs(pod, { mumbai: [1, 4] });
  replace(pod, "pune");
  pod.crash("pune");
  replace(pod, "mumbai");
  pod.run(60_000);
  expect(pod.snapshot()).toMatchObject({
    view: { primary: null },
    impasse: { survivor: "mumbai", awaited: ["pune"] },
  });
});

test("[C130] once every disk has reported, the one with the most data is promoted", () => {
  const pod = runningPod({ preset: "postgres-sync" }, ["mumbai", "pune", "delhi", "lagos"]);
  propose(pod, "pune");
  logs(pod, { mumbai: [1, 9], pune: [1, 9], delhi: [1, 5], lagos: [1, 7] });
  pod.crash("lagos");
  for (const site of ["pune", "mumbai"]) replace(pod, site);
  pod.run(10_000);
  expect(pod.snapshot().impasse).toEqual({ survivor: "delhi", awaited: ["lagos"] });
  pod.join("lagos");
  pod.run(100);
  expect(pod.view()).toMatchObject({ primary: "lagos", reason: expect.stringContaining("is lost") });
});

test("[C130] under manual failover, only a cluster with no copy left starts again by itself", () => {
  const pod = runningPod({ preset: "postgres-sync", failover: "manual" }, ["mumbai", "pune"]);
  logs(pod, { mumbai: [1, 9], pune: [1, 5] });
  replace(pod, "mumbai");
  pod.run(10_000);
  expect(pod.snapshot().impasse).toEqual({ survivor: "pune", awaited: [] });
  replace(pod, "pune");
  pod.run(1000);
  expect(pod.view()).toMatchObject({
    primary: "mumbai",
    reason: expect.stringMatching(/^No running site has any data/),
  });
});

test("[C130] Raft starts a new generation only when a majority of its voters can take part", () => {
  const pod = runningPod({ preset: "etcd-raft" });
  logs(pod, { mumbai: [1, 4], pune: [1, 6], delhi: [1, 5] });
  for (const site of ["mumbai", "delhi"]) pod.crash(site);
  pod.run(5000);
  expect(pod.snapshot().impasse).toBeNull();
  replace(pod, "mumbai");
  pod.run(5000);
  expect(pod.snapshot()).toMatchObject({ view: { generation: 0 }, impasse: { awaited: ["delhi"] } });
  replace(pod, "delhi");
  pod.run(5000);
  expect(pod.view()).toMatchObject({ generation: 1, seed: "pune", phase: "serving" });
});

test("[C131] a change is refused while an absent site may hold saved writes, unless it is forced", () => {
  const pod = runningPod({ preset: "yjs" });
  pod.crash("delhi");
  change(pod, { preset: "galera" });
  expect(pod.refused()).toContain("Delhi may hold saved writes");
  expect(pod.snapshot().blockedChange).toMatchObject({ sites: ["delhi"], cluster: { merge: "certify" } });
  change(pod, { preset: "galera" }, { force: true });
  pod.run(100);
  expect(pod.snapshot()).toMatchObject({ view: { generation: 1 }, blockedChange: null });
  expect(pod.view().reason).toContain("Any write that had reached only Delhi is lost.");
});

test("[C131] a change is cancelled if a partitioned site has not converged", () => {
  const pod = runningPod({ preset: "yjs" });
  pod.life("delhi").seenDigest = "more";
  change(pod, { preset: "galera" });
  pod.run(3100);
  expect(pod.view()).toMatchObject({ generation: 0, phase: "serving" });
  expect(views(pod).at(-1)?.view.reason).toMatch(/^The change was cancelled. Delhi may hold saved writes/);
});

test.each(["postgres-async", "etcd-raft"])(
  "[C131] under %s, an absent replica delays no change",
  (preset) => {
    const pod = runningPod({ preset });
    pod.crash("delhi");
    change(pod, { preset: "yjs" });
    pod.run(3100);
    expect(pod.view().generation).toBe(1);
  },
);

test("[C132] a stale site that returns while the others reload is not promoted", () => {
  const pod = runningPod({ preset: "postgres-async" }, ["mumbai", "pune"]);
  logs(pod, { mumbai: [1, 6], pune: [1, 6] });
  pod.crash("mumbai");
  pod.run(8000);
  logs(pod, { pune: [2, 10] });
  pod.close("pune");
  pod.run(1000);
  pod.join("mumbai");
  pod.run(8000);
  expect(pod.view().primary).toBeNull();
  pod.join("pune");
  pod.run(8000);
  expect(pod.view().primary).toBe("pune");
});
