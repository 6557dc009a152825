import { expect, test } from "vitest";
import { change, cluster, logs, promotedAt, records, runningPod, statusOf, trio, views } from "./helpers";
import { createPod } from "./pod";

test("[C60] a timing change keeps the epoch and restarts the silence timers", () => {
  const pod = runningPod({ detector: { heartbeatMs: 5000, timeoutMs: 20_000 } });
  pod.run(4000);
  pod.life("delhi").cut = true;
  change(pod, { detector: { heartbeatMs: 500, timeoutMs: 1500 }, readFrom: "primary" });
  expect(pod.refused()).toBeNull();
  pod.run(700);
  expect(statusOf(pod, "delhi")).toBe("alive");
  pod.mend("delhi");
  pod.run(3000);
  expect(pod.view()).toMatchObject({
    primary: "mumbai",
    epoch: 1,
    generation: 0,
    phase: "serving",
    reason: "Changed readFrom and detector.",
  });
  expect(trio.map((site) => statusOf(pod, site))).toEqual(["alive", "alive", "alive"]);
  // The lease that was granted for 20 s is over by then.
  pod.run(20_000);
  pod.crash("mumbai");
  pod.run(1600);
  expect(pod.view().primary).toBe("pune");
});

test("[C61] a change of mode waits until every replica holds what the primary holds", () => {
  const pod = runningPod();
  logs(pod, { mumbai: [1, 5], pune: [1, 5], delhi: [1, 3] });
  change(pod, { mode: "active-active" });
  pod.run(1500);
  expect(pod.view()).toMatchObject({ phase: "draining", epoch: 1, primary: "mumbai", generation: 0 });
  expect(pod.snapshot().waitingFor).toMatch(/Writes are paused until every site has caught up\.$/);
  pod.life("delhi").position = { epoch: 1, lsn: 5 };
  pod.run(1000);
  expect(pod.view()).toMatchObject({
    phase: "serving",
    primary: null,
    seed: "mumbai",
    generation: 1,
    epoch: 2,
    cluster: { mode: "active-active" },
  });
});

test("[C61] the drain waits at most three seconds for the replicas", () => {
  const pod = runningPod();
  logs(pod, { mumbai: [1, 5], pune: [1, 4], delhi: [1, 3] });
  change(pod, { mode: "active-active" });
  const asked = pod.now();
  pod.run(3100);
  expect(pod.view()).toMatchObject({ generation: 1, seed: "mumbai" });
  expect((views(pod).at(-1)?.atMs ?? 0) - asked).toBe(3000);
});

test("[C61] the drain waits out the lease of a primary that missed the pause", () => {
  const pod = runningPod({ detector: { heartbeatMs: 1000, timeoutMs: 10_000 } });
  pod.run(900);
  pod.life("mumbai").cut = true;
  const holderUntil = pod.life("mumbai").leaseUntil;
  change(pod, { mode: "active-active" }, { force: true });
  pod.run(9000);
  expect(pod.view().phase).toBe("draining");
  pod.run(2000);
  expect(pod.view()).toMatchObject({ phase: "serving", generation: 1, seed: "pune" });
  expect(views(pod).at(-1)?.atMs).toBeGreaterThan(holderUntil);
});

test("[C61] [C36] a restarted coordinator assumes a silent primary's lease is still valid", () => {
  const pod = runningPod({ detector: { heartbeatMs: 1000, timeoutMs: 10_000 } });
  pod.life("mumbai").cut = true;
  const holderUntil = pod.life("mumbai").leaseUntil;
  pod.stop();
  pod.start();
  pod.run(1000);
  change(pod, { mode: "active-active" }, { force: true });
  pod.run(8000);
  expect(pod.view().phase).toBe("draining");
  pod.run(1500);
  expect(pod.view()).toMatchObject({ phase: "serving", seed: "pune" });
  expect(views(pod).at(-1)?.atMs).toBeGreaterThan(holderUntil);
});

test("[C61] a lease left from before active-active mode is waited out", () => {
  const detector = { heartbeatMs: 1000, timeoutMs: 10_000 };
  const pod = runningPod({ detector });
  logs(pod, { mumbai: [1, 5], pune: [1, 5], delhi: [1, 3] });
  change(pod, { mode: "active-active" });
  pod.run(500);
  // It has paused and misses the view that ends the drain.
  pod.life("mumbai").cut = true;
  const holderUntil = pod.life("mumbai").leaseUntil;
  pod.life("delhi").position = { epoch: 1, lsn: 5 };
  pod.run(1000);
  expect(pod.view()).toMatchObject({ phase: "serving", generation: 1, cluster: { mode: "active-active" } });
  change(pod, { mode: "active-passive" }, { force: true });
  pod.run(4000);
  expect(pod.view()).toMatchObject({ phase: "draining", generation: 1 });
  pod.run(8000);
  expect(pod.view()).toMatchObject({ phase: "serving", generation: 2, primary: "pune" });
  expect(promotedAt(pod)).toBeGreaterThan(holderUntil);
});

test("[C62] on leaving active-active, the seed comes from the largest converged group", () => {
  const pod = runningPod({ preset: "yjs" }, ["mumbai", "pune", "delhi", "lagos"]);
  for (const [site, digest] of Object.entries({ mumbai: "a", pune: "b", delhi: "b", lagos: "c" })) {
    pod.life(site).seenDigest = digest;
  }
  pod.run(1000);
  change(pod, { preset: "postgres-async" }, { force: true });
  pod.run(3100);
  expect(pod.view()).toMatchObject({ primary: "pune", seed: "pune", generation: 1, epoch: 2 });
  expect(pod.memory().reign).toEqual({ primary: "pune", incarnation: 1, diskLost: false });
  pod.close("pune");
  pod.run(200);
  expect(pod.view()).toMatchObject({ primary: "mumbai", seed: "mumbai", generation: 1, epoch: 3 });
});

test("[C62] a mode change is refused if the seed would lack acknowledged writes", () => {
  const pod = runningPod({ preset: "postgres-sync" });
  pod.close("mumbai");
  pod.run(500);
  change(pod, { mode: "active-active" });
  expect(pod.refused()).toMatch(
    /^The mode cannot be changed yet. Only the old primary is known to have every acknowledged write/,
  );
  expect(pod.view()).toMatchObject({ phase: "serving", generation: 0 });
});

test("[C62] the change is aborted if every possible seed fails", () => {
  const pod = runningPod({ preset: "postgres-sync" });
  change(pod, { mode: "active-active" });
  pod.life("mumbai").frozen = true;
  pod.life("delhi").seenDigest = "whatever";
  pod.crash("mumbai");
  pod.run(7000);
  expect(pod.view().cluster.mode).toBe("active-passive");
  expect(pod.view()).toMatchObject({ phase: "serving", generation: 0, primary: null });
  expect(views(pod).some(({ view }) => view.reason.startsWith("The change was cancelled. "))).toBe(true);
});

test("[C62] a seed that loses its disk before any full sync is replaced once by the most advanced site", () => {
  const pod = runningPod({ preset: "yjs" });
  change(pod, { preset: "postgres-async" });
  pod.run(100);
  logs(pod, { mumbai: [0, 0], pune: [1, 3], delhi: [1, 5] });
  const waits = (site: string) => Object.assign(pod.life(site), { role: "rebuilding", generation: 0 });
  waits("pune");
  pod.run(1100);
  expect(pod.view()).toMatchObject({ generation: 1, seed: "mumbai" });
  waits("delhi");
  pod.crash("mumbai");
  pod.forget("mumbai");
  pod.join("mumbai");
  waits("mumbai");
  pod.onView = (life, { seed, generation }) => {
    if (life.site === seed && generation === 2) Object.assign(life, { role: "primary", generation: null });
  };
  pod.run(5000);
  expect(pod.view()).toMatchObject({ generation: 2, seed: "delhi", primary: "delhi" });
});

test("[C63] a reset begins a generation without a seed, and the primary stays", () => {
  const pod = runningPod({ preset: "postgres-sync" });
  pod.life("mumbai").syncSet = [...pod.life("delhi").syncSet, pod.life("pune").site];
  logs(pod, { mumbai: [1, 5], pune: [1, 3] });
  pod.reset();
  pod.run(100);
  expect(pod.view()).toMatchObject({
    primary: "mumbai",
    epoch: 2,
    generation: 1,
    seed: null,
    phase: "serving",
  });
});

test("[C63] after a reset without a primary, the pod starts like a new one", () => {
  const pod = runningPod({ preset: "postgres-sync" });
  pod.close("mumbai");
  pod.run(4000);
  pod.reset();
  pod.run(4000);
  expect(pod.view()).toMatchObject({ primary: "pune", epoch: 3, generation: 1 });
});

test("[C64] a switchover loses nothing and waits for no timeout", () => {
  const pod = runningPod();
  logs(pod, { mumbai: [1, 5], pune: [1, 5], delhi: [1, 4] });
  pod.promote("delhi");
  expect(pod.refused()).toBeNull();
  pod.run(500);
  expect(pod.view()).toMatchObject({ phase: "draining", primary: "mumbai" });
  pod.life("delhi").position = { epoch: 1, lsn: 5 };
  const asked = pod.now();
  pod.run(1000);
  expect(pod.view()).toMatchObject({ phase: "serving", primary: "delhi", epoch: 2 });
  expect(promotedAt(pod) - asked).toBeLessThanOrEqual(1000);
  expect(pod.life("mumbai").leaseUntil).toBeLessThan(promotedAt(pod));
});

test("[C64] the old primary keeps its role if it flushed more while stepping down", () => {
  const pod = runningPod();
  logs(pod, { mumbai: [1, 5], pune: [1, 5], delhi: [1, 5] });
  pod.onView = (life, view) => {
    if (life.site === "mumbai" && view.primary === null) life.position = { epoch: 1, lsn: 6 };
  };
  pod.promote("delhi");
  pod.run(200);
  expect(pod.view()).toMatchObject({ primary: "mumbai", epoch: 2 });
  expect(records(pod, "note").at(-1)?.text).toBe(
    "Delhi cannot be promoted, because it is missing the old primary's last writes.",
  );
});

test("[C64] a target that does not catch up changes nothing", () => {
  const pod = runningPod();
  logs(pod, { mumbai: [1, 5], delhi: [1, 4] });
  pod.promote("delhi");
  pod.run(3100);
  expect(pod.view()).toMatchObject({ primary: "mumbai", epoch: 1, phase: "serving" });
});

test("[C65] a forced promotion uses the named site and reports the loss", () => {
  const pod = runningPod({ failover: "manual" });
  logs(pod, { mumbai: [1, 9], pune: [1, 7], delhi: [1, 8] });
  pod.crash("mumbai");
  pod.promote("pune");
  pod.run(1000);
  expect(pod.view()).toMatchObject({ primary: null });
  pod.run(3000);
  expect(pod.view()).toMatchObject({
    primary: "pune",
    epoch: 2,
    reason: "The operator made Pune the primary.",
  });
  expect(records(pod, "note").at(-1)?.text).toBe(
    "Pune was promoted while behind Delhi. The writes that it missed are lost.",
  );
});

test("an invalid promotion is refused with a reason", () => {
  const sync = runningPod({ preset: "postgres-sync" });
  sync.crash("delhi");
  sync.run(4000);
  const refusals = ["mumbai", "pune", "delhi"].map((site) => {
    sync.promote(site);
    return sync.refused();
  });
  expect(refusals).toEqual([
    "Mumbai is already the primary.",
    "Pune cannot be promoted. Only Mumbai is known to have every acknowledged write.",
    "Delhi cannot be promoted, because it is not responding.",
  ]);
  const none = runningPod({ failover: "none" });
  none.promote("pune");
  expect(none.refused()).toContain("Failover is turned off");
  const many = runningPod({ preset: "yjs" });
  many.promote("pune");
  expect(many.refused()).toContain("there is no primary to choose");
});

test("[C67] one change at a time", () => {
  const pod = runningPod();
  logs(pod, { mumbai: [1, 5] });
  change(pod, { mode: "active-active" });
  change(pod, { readFrom: "primary" });
  expect(pod.refused()).toContain("Another change is under way");
  pod.reset();
  expect(pod.refused()).toContain("Another change is under way");
  pod.promote("pune");
  expect(pod.refused()).toContain("Another change is under way");
});

test("[C67] primary failure aborts a switchover, and a coordinator restart aborts a change", () => {
  const pod = runningPod();
  logs(pod, { mumbai: [1, 5], pune: [1, 4], delhi: [1, 5] });
  pod.promote("pune");
  pod.close("mumbai");
  pod.run(200);
  expect(pod.view()).toMatchObject({ primary: "delhi", epoch: 2, phase: "serving" });
  change(pod, { mode: "active-active" });
  expect(pod.view().phase).toBe("draining");
  pod.stop();
  pod.start();
  expect(pod.view()).toMatchObject({ phase: "serving", primary: "delhi", epoch: 2, generation: 0 });
  expect(pod.view().reason).toContain("The change was cancelled");
});

test("before anybody has joined, every change takes effect at once", () => {
  const pod = createPod({ sites: trio, cluster: cluster() });
  change(pod, { preset: "yjs" });
  expect(pod.view()).toMatchObject({
    phase: "serving",
    epoch: 1,
    generation: 0,
    cluster: { mode: "active-active" },
  });
  change(pod, { mode: "single" });
  expect(pod.view()).toMatchObject({ members: ["mumbai"], generation: 0 });
});

test("[C70] a single site is the only member; the others are spares and never promoted", () => {
  const pod = runningPod({ mode: "single" });
  expect(pod.view()).toMatchObject({ primary: "mumbai", members: ["mumbai"] });
  pod.crash("mumbai");
  pod.run(60_000);
  expect(pod.view()).toMatchObject({ primary: "mumbai", members: ["mumbai"] });
  pod.promote("pune");
  expect(pod.refused()).toBe("Pune cannot be promoted, because it is a spare and holds no data.");
  pod.join("mumbai");
  pod.run(100);
  change(pod, { mode: "active-passive" });
  pod.run(100);
  expect(pod.view()).toMatchObject({ primary: "mumbai", epoch: 3, members: ["mumbai", "pune", "delhi"] });
});

test("[C71] active-active has no primary, but detects failures and replaces a lost seed", () => {
  const pod = runningPod({ preset: "yjs" });
  expect(pod.view()).toMatchObject({ primary: null, epoch: 1, seed: null });
  expect(pod.snapshot().waitingFor).toBeNull();
  change(pod, { preset: "postgres-async" });
  pod.run(500);
  change(pod, { preset: "dynamodb-global-tables" });
  pod.run(500);
  expect(pod.view()).toMatchObject({ primary: null, seed: "mumbai", epoch: 3, generation: 2 });
  pod.crash("mumbai");
  pod.run(4000);
  expect(statusOf(pod, "mumbai")).toBe("dead");
  expect(pod.view()).toMatchObject({ primary: null, seed: "pune", epoch: 3 });
  expect(pod.happenings().filter(({ what, atMs }) => what === "renewal" && atMs > 1200)).toEqual([]);
});

test("[C63] a reset can start the empty generation under another configuration", () => {
  const pod = runningPod({ preset: "yjs" });
  pod.reset(cluster({ preset: "postgres-sync" }));
  pod.run(4000);
  expect(pod.view()).toMatchObject({
    generation: 1,
    seed: null,
    primary: "mumbai",
    cluster: { ack: "sync" },
  });
});

test("[C125] a member is added once, in the same epoch", () => {
  const pod = runningPod({});
  const { number, epoch, generation, primary } = pod.view();
  pod.addMember("lima");
  pod.addMember("lima");
  expect(pod.view()).toMatchObject({
    number: number + 1,
    epoch,
    generation,
    primary,
    members: [...trio, "lima"],
  });
});

test.each(["single", "etcd-raft", "galera", "riak"])("[C125] %s takes no new member", (preset) => {
  const pod = runningPod({ preset });
  pod.addMember("lima");
  expect(pod.view().members).not.toContain("lima");
});
