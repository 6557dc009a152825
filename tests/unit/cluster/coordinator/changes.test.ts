import { expect, test } from "vitest";
import { presets } from "../../../../lib/cluster/presets/all";
import { presetOf } from "../../../../lib/cluster/presets/preset-of";
import { viewSchema } from "../../../../lib/protocol/view";
import { change, cluster, logs, promotedAt, propose, records, runningPod, views } from "./helpers";
import { createPod, type TestPod } from "./pod";

const notes = (pod: TestPod) => records(pod, "note").map(({ text }) => text);
const reasons = (pod: TestPod) => views(pod).map(({ view }) => view.reason);

test("each preset is uniquely identified by its settings", () => {
  expect(presets.map(({ name }) => presetOf(cluster({ preset: name })))).toEqual(
    presets.map(({ name }) => name),
  );
  expect(presetOf(cluster({ preset: "yjs", route: "gslb" }))).toBeNull();
});

test("[C102] changing ack starts a new epoch with the same primary and data and an empty sync set", () => {
  const pod = runningPod({ preset: "postgres-sync" });
  propose(pod, "pune");
  expect(pod.memory().syncSet).toEqual(["pune"]);
  logs(pod, { mumbai: [1, 5], pune: [1, 5], delhi: [1, 2] });
  pod.life("mumbai").syncSet = [];
  const requestedAt = pod.now();
  change(pod, { preset: "rds-multi-az-cluster" });
  expect(pod.view()).toMatchObject({ phase: "draining", epoch: 1, primary: "mumbai" });
  pod.run(50);
  expect(pod.view()).toMatchObject({ phase: "serving", epoch: 2, primary: "mumbai", generation: 0 });
  expect(pod.memory()).toMatchObject({ syncSet: [], reign: { primary: "mumbai", incarnation: 1 } });
  expect(promotedAt(pod) - requestedAt).toBeLessThan(50);
  pod.run(1100);
  expect(pod.life("mumbai").leaseUntil).toBeGreaterThan(pod.now());
});

test("[C102] the drain waits at most two heartbeats for in-flight writes", () => {
  const pod = runningPod();
  logs(pod, { mumbai: [1, 5] });
  pod.life("mumbai").appliedLsn = 4;
  change(pod, { ack: "semi" });
  pod.run(900);
  expect(pod.view().phase).toBe("draining");
  pod.life("mumbai").appliedLsn = 5;
  pod.run(200);
  expect(pod.view()).toMatchObject({ phase: "serving", epoch: 2 });
  pod.life("mumbai").appliedLsn = 0;
  const requestedAt = pod.now();
  change(pod, { ack: "async" });
  pod.run(2100);
  expect(pod.view()).toMatchObject({ phase: "serving", epoch: 3 });
  expect(promotedAt(pod) - requestedAt).toBe(2000);
});

test("[C60] [C102] a route change is tuning, but a preset switch starts a new epoch", () => {
  const pod = runningPod({ preset: "yjs" });
  change(pod, { route: "gslb" });
  expect(pod.view()).toMatchObject({ epoch: 1, phase: "serving", cluster: { route: "gslb" } });
  change(pod, { preset: "yjs" });
  expect(pod.view()).toMatchObject({ epoch: 1, phase: "serving" });
  change(pod, { preset: "redis-active-active" });
  pod.run(100);
  expect(pod.view()).toMatchObject({ epoch: 2, phase: "serving", generation: 0, seed: null });
});

test("[C102] the change is aborted if the primary does not confirm the pause", () => {
  const pod = runningPod({ failover: "manual" });
  pod.life("mumbai").frozen = true;
  change(pod, { ack: "sync" });
  pod.run(2100);
  expect(pod.view()).toMatchObject({ phase: "serving", epoch: 1, primary: "mumbai", change: null });
  expect(pod.view().cluster.ack).toBe("async");
  expect(pod.view().reason).toBe("The change was cancelled. Mumbai did not pause its writes in time.");
});

test("[C102] losing the primary aborts the change, and the old settings choose the successor", () => {
  const pod = runningPod({ preset: "postgres-sync" });
  propose(pod, "delhi");
  logs(pod, { mumbai: [1, 5], pune: [1, 9], delhi: [1, 5] });
  pod.life("mumbai").appliedLsn = 1;
  change(pod, { preset: "postgres-async" });
  pod.close("mumbai");
  pod.run(200);
  expect(notes(pod)).toContain("The change was cancelled. Mumbai shut down and released its lease.");
  expect(pod.view()).toMatchObject({ primary: "delhi", epoch: 2, cluster: { ack: "sync" } });
});

test("[C102] without a live primary the change applies at once and the next epoch is higher", () => {
  const pod = runningPod({ failover: "manual" });
  logs(pod, { mumbai: [1, 5], pune: [1, 5], delhi: [1, 4] });
  pod.crash("mumbai");
  pod.run(4000);
  expect(pod.view()).toMatchObject({ primary: "mumbai", epoch: 1 });
  change(pod, { failover: "lease" });
  pod.run(100);
  expect(pod.view()).toMatchObject({ primary: "pune", epoch: 2, change: { above: 1 } });
  expect(reasons(pod)).toContain(
    "Switched from custom settings to “PostgreSQL, asynchronous”. The next primary will start a new epoch.",
  );
});

test("[C53] [C102] in a vacant view the sync set survives a change that keeps its guarantee", () => {
  const pod = runningPod({ preset: "postgres-sync" });
  propose(pod, "delhi");
  for (const site of ["delhi", "mumbai"]) pod.crash(site);
  pod.run(4000);
  expect(pod.view().primary).toBeNull();
  change(pod, { fencing: ["epoch"] });
  expect(pod.memory().syncSet).toEqual(["delhi"]);
  change(pod, { sync: { rule: "any" } });
  expect(pod.memory().syncSet).toEqual([]);
});

test("[C102] when sites number epochs, the view gives only a lower bound", () => {
  const pod = runningPod({ preset: "etcd-raft" });
  pod.life("pune").claim = 4;
  pod.life("mumbai").claim = 3;
  pod.life("mumbai").role = "primary";
  pod.run(1000);
  expect(pod.view()).toMatchObject({ epoch: 3, primary: "mumbai" });
  change(pod, { preset: "mongodb-replica-set" });
  pod.run(50);
  expect(pod.view()).toMatchObject({ phase: "serving", epoch: 3, generation: 0, change: { above: 4 } });
});

test("[C81] the view mirrors each new epoch and describes the change in the first", () => {
  const pod = runningPod({ preset: "keepalived-pair" });
  pod.life("mumbai").claim = 1;
  pod.life("mumbai").role = "primary";
  pod.run(1000);
  change(pod, { failback: "manual" });
  pod.run(100);
  for (const epoch of [2, 3]) {
    pod.life("mumbai").claim = epoch;
    pod.run(1000);
  }
  expect(pod.view()).toMatchObject({ epoch: 3, primary: "mumbai" });
  const claims = reasons(pod).filter((reason) => reason.includes("Mumbai took over in epoch"));
  expect(claims.slice(1).map((reason) => reason.split(/(?<=\d)\./)[0])).toEqual([
    "Changed failback. Mumbai took over in epoch 2",
    "Mumbai took over in epoch 3",
  ]);
});

test("a change is described by preset names, or else by the changed settings", () => {
  const pod = runningPod({ preset: "postgres-async" });
  for (const patch of [{ preset: "postgres-sync" }, { sync: { count: 2 } }, { preset: "single" }]) {
    change(pod, patch);
    pod.run(100);
  }
  change(pod, { preset: "cassandra-one" });
  pod.run(1100);
  expect(reasons(pod).filter((reason) => reason.match(/^(Changed|Switched)/))).toEqual([
    "Switched from “PostgreSQL, asynchronous” to “PostgreSQL, synchronous”. Mumbai stays primary.",
    "Changed sync. Mumbai stays primary.",
    "Switched from custom settings to “Single server, no replica”. Mumbai stays primary.",
    "Switched from “Single server, no replica” to “Cassandra”. The data comes from Mumbai. All sites were in sync.",
  ]);
});

test("[C101] switching between Raft, monitors and peers starts a new generation", () => {
  const pod = createPod({ sites: ["mumbai", "pune", "delhi"], cluster: cluster({ preset: "etcd-raft" }) });
  for (const site of ["mumbai", "pune", "delhi"]) pod.join(site);
  pod.life("pune").claim = 7;
  for (const preset of ["redis-sentinel", "keepalived-pair", "etcd-raft"]) {
    pod.run(1100);
    const { epoch, generation } = pod.view();
    change(pod, { preset });
    pod.run(1100);
    expect(pod.view().generation).toBe(generation + 1);
    expect(pod.view().epoch).toBeGreaterThan(Math.max(epoch, 7));
  }
});

test("[C101] changing the voter set starts a new generation", () => {
  const pod = runningPod({ preset: "etcd-raft" }, ["mumbai", "pune", "delhi", "lima", "oslo"]);
  pod.life("delhi").claim = 4;
  for (const [patch, generation] of [
    [{ raft: { voters: 3 } }, 1],
    [{ raft: { reads: "lease" } }, 1],
    [{ raft: { voters: 5 } }, 2],
  ] as const) {
    pod.run(1100);
    const { epoch } = pod.view();
    change(pod, patch);
    pod.run(1100);
    expect(pod.view()).toMatchObject({ phase: "serving", generation, cluster: patch });
    if (generation !== 1 || "voters" in patch.raft)
      expect(pod.view().epoch).toBeGreaterThan(Math.max(epoch, 4));
  }
});

test("[M85] toggling tombstone expiry starts a new generation; changing its duration does not", () => {
  const pod = runningPod({ mode: "active-active" });
  for (const [tombstoneMs, generation] of [
    ["keep", 0],
    ["stable", 0],
    [3000, 1],
    [60_000, 1],
    ["stable", 2],
  ] as const) {
    pod.run(1100);
    change(pod, { repair: { tombstoneMs } });
    pod.run(1100);
    expect([tombstoneMs, pod.view().generation, pod.view().phase]).toEqual([
      tombstoneMs,
      generation,
      "serving",
    ]);
  }
});

test("[C63] views name the last reset, across mode changes and server restarts", () => {
  const pod = runningPod({});
  function lastResetAfter(action: () => void) {
    action();
    pod.run(4000);
    pod.stop();
    pod.start();
    pod.run(8000);
    return viewSchema.parse(pod.view()).lastReset;
  }
  const switchTo = (preset: string) => () => change(pod, { preset });
  const actions = [switchTo("yjs"), pod.reset, switchTo("postgres-async"), switchTo("yjs"), pod.reset];
  expect(actions.map(lastResetAfter)).toEqual([0, 2, 2, 2, 5]);
});
