import { expect, test } from "vitest";
import type { SiteId } from "../../../../lib/protocol/ids";
import { change, logs, promotedAt, propose, records, runningPod, statusOf } from "./helpers";
import type { TestPod } from "./pod";

const city = (site: string) => site as SiteId;
const notes = (pod: TestPod) => records(pod, "note").map(({ text }) => text);

/** Sets the role and epoch that a site reports. */
function claim(pod: TestPod, site: string, epoch: number | null, role: "primary" | "replica" = "primary") {
  const life = pod.life(site);
  life.claim = epoch;
  life.role = role;
  pod.run(1000);
}

/** Sets the stream health that these replicas report. */
function streams(pod: TestPod, from: string, ok: boolean, ...sites: readonly string[]): void {
  for (const site of sites) pod.life(site).upstream = { site: city(from), ok };
}

test("[C80] the coordinator neither promotes nor grants leases when sites elect the primary", () => {
  const pod = runningPod({ preset: "redis-sentinel" });
  pod.run(10_000);
  expect(pod.view()).toMatchObject({ epoch: 0, primary: null });
  claim(pod, "pune", 3);
  expect(pod.view()).toMatchObject({ epoch: 3, primary: "pune" });
  expect(pod.happenings().some(({ what }) => what === "renewal")).toBe(false);
  claim(pod, "delhi", 50_000);
  expect(pod.view()).toMatchObject({ epoch: 3, primary: "pune" });
  pod.promote("delhi");
  expect(pod.refused()).toContain("only the sites choose their primary");
});

test("[C81] the claim with the highest epoch wins, and a tie is noted", () => {
  const pod = runningPod({ preset: "keepalived-pair" });
  claim(pod, "mumbai", 1);
  claim(pod, "pune", 1);
  expect(pod.view()).toMatchObject({ epoch: 1, primary: "mumbai" });
  expect(notes(pod).filter((text) => text.includes("each claim to be the primary"))).toHaveLength(1);
  claim(pod, "mumbai", 1, "replica");
  expect(pod.view()).toMatchObject({ epoch: 1, primary: "pune" });
  claim(pod, "pune", 2);
  expect(pod.view()).toMatchObject({ epoch: 2, primary: "pune" });
});

test("[C81] a role change, release or restart withdraws a claim; silence does not", () => {
  const pod = runningPod({ preset: "redis-sentinel" });
  claim(pod, "pune", 1);
  pod.life("pune").cut = true;
  pod.run(20_000);
  expect(statusOf(pod, "pune")).not.toBe("alive");
  expect(pod.view().primary).toBe("pune");
  pod.mend("pune");
  claim(pod, "pune", 1, "replica");
  expect(pod.view()).toMatchObject({ epoch: 1, primary: null });
  claim(pod, "delhi", 2);
  pod.close("delhi");
  pod.run(100);
  expect(pod.view()).toMatchObject({ epoch: 2, primary: null });
});

test("[C101] changing the authority drains and starts a generation, unless the primary does not pause", () => {
  const pod = runningPod();
  const { epoch, generation } = pod.view();
  change(pod, { failover: "votes", fencing: [], detector: { kind: "fixed" } });
  pod.run(100);
  expect(pod.view()).toMatchObject({ generation: generation + 1, primary: null, seed: "mumbai" });
  expect(pod.view().epoch).toBe(epoch + 1);
  claim(pod, "pune", 5);
  pod.life("pune").cut = true;
  change(pod, { failover: "lease" });
  pod.run(4000);
  expect(pod.view()).toMatchObject({ phase: "serving", epoch: 5, primary: "pune" });
  expect(pod.view().reason).toContain("did not pause its writes in time");
});

test.each(["etcd-raft", "redis-sentinel"])("[C63] %s is reset even if its primary is late", (preset) => {
  const pod = runningPod({ preset });
  claim(pod, "pune", 5);
  pod.life("pune").frozen = true;
  pod.reset();
  pod.run(4000);
  expect(pod.view()).toMatchObject({ phase: "serving", generation: 1, epoch: 6, primary: null, seed: null });
});

test("[C61] [C101] a slow primary has the full drain timeout to pause", () => {
  const pod = runningPod({ preset: "etcd-raft" });
  claim(pod, "pune", 5);
  pod.life("pune").frozen = true;
  pod.run(1800);
  expect(statusOf(pod, "pune")).toBe("suspect");
  change(pod, { preset: "yjs" });
  pod.run(500);
  expect(pod.view().phase).toBe("draining");
  pod.life("pune").frozen = false;
  pod.run(1000);
  expect(pod.view()).toMatchObject({ phase: "serving", generation: 1, cluster: { mode: "active-active" } });
});

test("[C83] without a lease store majority there is no renewal and no failover", () => {
  const pod = runningPod({ store: { members: ["mumbai", "pune", "delhi"].map(city), failsafe: false } });
  pod.run(1000);
  pod.crash("pune");
  pod.crash("delhi");
  const lastLease = pod.life("mumbai").leaseUntil;
  pod.run(6000);
  expect(pod.life("mumbai").leaseUntil).toBe(lastLease);
  expect(pod.view()).toMatchObject({ epoch: 1, primary: "mumbai" });
  expect(pod.snapshot().waitingFor).toMatch(
    /^The lease store has lost its majority.* Pune and Delhi are unreachable/,
  );
  pod.join("delhi");
  pod.run(2000);
  expect(pod.life("mumbai").leaseUntil).toBeGreaterThan(pod.now());
});

test("[C83] half of the lease store is no majority", () => {
  const pod = runningPod({ store: { members: ["mumbai", "pune"].map(city), failsafe: false } });
  pod.crash("pune");
  pod.run(6000);
  expect(pod.life("mumbai").leaseUntil).toBeLessThan(pod.now());
  expect(pod.snapshot().waitingFor).toContain("It needs 2 of its 2 members");
});

const topology = {
  failover: "topology",
  fencing: ["epoch"],
  detector: { kind: "topology", heartbeatMs: 1000, timeoutMs: 3000 },
} as const;

test("[C85] an unreachable primary is replaced only if its replicas report broken streams", () => {
  const pod = runningPod({ ...topology, fencing: ["epoch"] });
  logs(pod, { pune: [1, 4], delhi: [1, 6] });
  streams(pod, "mumbai", true, "pune", "delhi");
  pod.life("mumbai").cut = true;
  pod.run(8000);
  expect(statusOf(pod, "mumbai")).toBe("suspect");
  expect(pod.view()).toMatchObject({ epoch: 1, primary: "mumbai" });
  const why =
    "The coordinator cannot reach Mumbai. It still replicates to Pune and Delhi, so it is not declared dead.";
  expect(notes(pod).filter((text) => text === why)).toHaveLength(1);
  streams(pod, "mumbai", false, "pune", "delhi");
  pod.run(1500);
  expect(pod.view()).toMatchObject({ epoch: 2, primary: "delhi" });
});

test("under topology, replicas of a dead intermediate are reparented to its upstream", () => {
  const tree = { pune: city("mumbai"), delhi: city("pune") };
  const pod = runningPod({ ...topology, fencing: ["epoch"], upstream: tree });
  streams(pod, "pune", false, "delhi");
  streams(pod, "mumbai", true, "pune");
  pod.crash("pune");
  pod.run(4500);
  expect(pod.view()).toMatchObject({ epoch: 1, primary: "mumbai" });
  expect(pod.view().cluster.upstream).toEqual({ pune: "mumbai", delhi: "mumbai" });
  expect(pod.view().reason).toBe("Pune is down, so Delhi now streams from Mumbai.");
});

test("[C87] no second automatic recovery within a minute", () => {
  const pod = runningPod({ ...topology, fencing: ["epoch"] });
  streams(pod, "mumbai", false, "pune", "delhi");
  pod.crash("mumbai");
  pod.run(4000);
  expect(pod.view()).toMatchObject({ epoch: 2, primary: "pune" });
  streams(pod, "pune", false, "delhi");
  pod.crash("pune");
  pod.run(20_000);
  expect(pod.view()).toMatchObject({ epoch: 2, primary: "pune" });
  expect(pod.snapshot().waitingFor).toContain("To prevent flapping, the next one must be manual");
  pod.run(45_000);
  expect(pod.view()).toMatchObject({ epoch: 3, primary: "delhi" });
});

test("[C87] anti-flapping ignores recoveries by a previous decider", () => {
  const pod = runningPod({ failover: "lease" });
  pod.crash("mumbai");
  pod.run(4000);
  expect(pod.view()).toMatchObject({ epoch: 2, primary: "pune" });
  pod.configure({ ...pod.view().cluster, ...topology, fencing: ["epoch"] });
  pod.run(1000);
  streams(pod, "pune", false, "delhi");
  pod.crash("pune");
  pod.run(4500);
  expect(pod.view()).toMatchObject({ epoch: 4, primary: "delhi" });
});

test("under topology, an ineligible replica's extra writes are counted as lost", () => {
  const pod = runningPod({ ...topology, fencing: ["epoch"] });
  logs(pod, { pune: [1, 9], delhi: [1, 6] });
  pod.life("pune").role = "rebuilding";
  streams(pod, "mumbai", false, "pune", "delhi");
  pod.crash("mumbai");
  pod.run(4000);
  expect(pod.view()).toMatchObject({ primary: "delhi" });
  expect(notes(pod)).toContain("Pune is ahead of Delhi but cannot be promoted. 3 writes are lost.");
});

const managed = { preset: "rds-multi-az-cluster" } as const;

test("[C89] promotion waits for fencing, which is retried every second", () => {
  const pod = runningPod({ fencing: ["lease-request", "epoch", "stonith"] });
  pod.life("mumbai").cut = true;
  pod.run(20_000);
  expect(pod.view()).toMatchObject({ epoch: 1, primary: null });
  expect(pod.snapshot().waitingFor).toBe(
    "Failover is waiting for confirmation that Mumbai is powered off (STONITH).",
  );
  expect(pod.fences().length).toBeGreaterThan(10);
  expect(pod.fences()[0]).toEqual({ site: "mumbai", incarnation: 1 });
  pod.fenced("mumbai", 1);
  pod.run(100);
  expect(pod.view()).toMatchObject({ epoch: 2, primary: "pune" });
});

test("[C89] a primary that has been given up no longer blocks the failover", () => {
  const pod = runningPod({ fencing: ["epoch", "stonith"] });
  pod.life("mumbai").cut = true;
  pod.run(20_000);
  expect(pod.view().primary).toBeNull();
  pod.forget("mumbai");
  pod.run(1_000);
  expect(pod.view()).toMatchObject({ epoch: 2, primary: "pune" });
});

test("[C89] a switchover needs no fencing", () => {
  const pod = runningPod({ fencing: ["lease-request", "epoch", "stonith"] });
  pod.promote("delhi");
  pod.run(500);
  expect(pod.view()).toMatchObject({ epoch: 2, primary: "delhi" });
  expect(pod.fences()).toEqual([]);
});

test("[C33] fencing ends only the named incarnation's lease", () => {
  const pod = runningPod({ fencing: ["lease-request", "epoch", "stonith"] });
  pod.run(900);
  pod.life("mumbai").frozen = true;
  pod.run(1600);
  const { leaseUntil } = pod.life("mumbai");
  pod.promote("pune");
  pod.run(300);
  pod.fenced("mumbai", 7);
  pod.run(100);
  expect(pod.view().primary).toBeNull();
  pod.fenced("mumbai", 1);
  pod.run(100);
  expect(pod.view()).toMatchObject({ epoch: 2, primary: "pune" });
  expect(promotedAt(pod)).toBeLessThan(leaseUntil);
});

test("a managed provider notices a lost disk no sooner than a silent site", () => {
  const pod = runningPod(managed);
  logs(pod, { pune: [1, 9], delhi: [1, 9] });
  propose(pod, "pune", "delhi");
  pod.run(1000);
  const lostMs = pod.now();
  pod.crash("mumbai");
  pod.forget("mumbai");
  pod.run(2900);
  expect(pod.view().primary).toBeNull();
  expect(pod.fences()).toEqual([]);
  expect(pod.snapshot().waitingFor).toContain("to confirm that Mumbai has failed");
  pod.run(600);
  expect(pod.view()).toMatchObject({ epoch: 2, primary: "pune" });
  expect(promotedAt(pod)).toBeGreaterThanOrEqual(lostMs + 3000);
});

test("managed readers apply their backlog before a promotion", () => {
  const pod = runningPod(managed);
  logs(pod, { pune: [1, 9], delhi: [1, 9] });
  propose(pod, "pune", "delhi");
  pod.life("delhi").appliedLsn = 2;
  pod.run(1000);
  pod.crash("mumbai");
  pod.run(4000);
  pod.fenced("mumbai", 1);
  pod.run(3000);
  expect(pod.view().primary).toBeNull();
  expect(pod.snapshot().waitingFor).toContain("waiting for Delhi to apply");
  pod.life("delhi").appliedLsn = 9;
  pod.run(1100);
  expect(pod.view()).toMatchObject({ epoch: 2, primary: "pune" });
});

test("[C92] the preferred primary fails back by switchover once it keeps up", () => {
  const pod = runningPod({ failback: "preempt" });
  pod.close("mumbai");
  pod.run(100);
  expect(pod.view()).toMatchObject({ epoch: 2, primary: "pune" });
  const failed = promotedAt(pod);
  pod.join("mumbai");
  pod.run(3500);
  expect(pod.view().primary).toBe("pune");
  streams(pod, "pune", true, "mumbai");
  pod.run(6000);
  expect(pod.view()).toMatchObject({ epoch: 3, primary: "mumbai" });
  expect(promotedAt(pod)).toBeGreaterThanOrEqual(failed + 6000);
});

test("[C92] under steady writes a slightly lagging replica counts as keeping up", () => {
  const pod = runningPod({ failback: "preempt" });
  pod.close("mumbai");
  pod.run(100);
  pod.join("mumbai");
  streams(pod, "pune", true, "mumbai");
  // The replica's heartbeat always precedes the primary's and reports a slightly older position.
  for (let lsn = 10; lsn < 200 && pod.view().phase === "serving"; lsn += 1) {
    pod.life("pune").position = { epoch: 2, lsn };
    pod.life("mumbai").position = { epoch: 2, lsn: lsn - 13 };
    pod.run(100);
  }
  expect(pod.view().phase).toBe("draining");
});

test("[C92] a replica that falls behind does not trigger failback", () => {
  const pod = runningPod({ failback: "preempt" });
  pod.close("mumbai");
  pod.run(100);
  pod.join("mumbai");
  streams(pod, "pune", true, "mumbai");
  for (let lsn = 10; lsn < 200; lsn += 1) {
    pod.life("pune").position = { epoch: 2, lsn };
    pod.life("mumbai").position = { epoch: 2, lsn: lsn >> 1 };
    pod.run(100);
  }
  expect(pod.view()).toMatchObject({ phase: "serving", primary: "pune" });
});

test("[C64] manual failback is a switchover or is refused", () => {
  const pod = runningPod({ failover: "manual" });
  pod.promote("pune");
  pod.run(500);
  pod.failback("mumbai");
  pod.run(500);
  expect(pod.view()).toMatchObject({ epoch: 3, primary: "mumbai" });
  pod.crash("mumbai");
  pod.run(5000);
  pod.failback("pune");
  expect(pod.refused()).toContain("Failback needs a running primary");
});

test("a replica is asked to rejoin, the primary is not", () => {
  const pod = runningPod();
  pod.rejoin("pune");
  pod.run(0);
  expect(pod.life("pune").rejoins).toBe(1);
  pod.rejoin("mumbai");
  expect(pod.refused()).toContain("is the primary");
});

test("[C99] under rule any, a candidate must be the most advanced of enough responding voters", () => {
  const quorum = { ack: "sync", sync: { rule: "any", count: 1, strict: true } } as const;
  const pod = runningPod(quorum, ["mumbai", "pune", "delhi", "lima"]);
  logs(pod, { pune: [1, 5], delhi: [1, 8], lima: [1, 3] });
  propose(pod, "pune", "delhi", "lima");
  pod.crash("delhi");
  pod.crash("mumbai");
  pod.run(4000);
  expect(pod.view().primary).toBeNull();
  expect(pod.view().reason).toContain("needs the log positions of 3 of Pune, Delhi and Lima");
  pod.join("delhi");
  pod.run(1500);
  expect(pod.view()).toMatchObject({ epoch: 2, primary: "delhi" });
});

test("[C51] remote-write and remote-apply restrict promotion like sync, semi does not", () => {
  for (const ack of ["remote-write", "remote-apply", "semi"] as const) {
    const pod = runningPod({ ack });
    logs(pod, { pune: [1, 9], delhi: [1, 4] });
    propose(pod, "delhi");
    pod.close("mumbai");
    pod.run(200);
    expect(pod.view().primary).toBe(ack === "semi" ? "pune" : "delhi");
  }
});
