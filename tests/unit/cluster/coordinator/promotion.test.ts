import { expect, test } from "vitest";
import type { SiteId } from "../../../../lib/protocol/ids";
import {
  change,
  cluster,
  logs,
  promotedAt,
  propose,
  records,
  runningPod,
  statusOf,
  trio,
  views,
} from "./helpers";
import { createPod } from "./pod";

const city = (id: string) => id as SiteId;

test("[C40] the first site of the list is the first primary, even if another one came before it", () => {
  const pod = createPod({ sites: trio, cluster: cluster() });
  pod.run(60_000);
  pod.join("pune");
  pod.run(2000);
  expect(pod.view()).toMatchObject({ primary: null, epoch: 0 });
  expect(pod.snapshot().waitingFor).toBe("Waiting for Mumbai to start as the first primary.");
  pod.join("mumbai");
  expect(pod.view()).toMatchObject({ primary: "mumbai", epoch: 1 });
});

test("[C40] the best available site is promoted if the first is absent for a timeout", () => {
  const pod = createPod({ sites: trio, cluster: cluster() });
  pod.join("delhi");
  pod.join("pune");
  pod.run(3000);
  expect(pod.view()).toMatchObject({
    primary: "pune",
    epoch: 1,
    reason: expect.stringContaining("Mumbai did not start"),
  });
});

test("[C41] a restarted primary needs a new promotion, which it wins if furthest ahead", () => {
  const pod = runningPod();
  logs(pod, { mumbai: [1, 9], pune: [1, 8], delhi: [1, 7] });
  pod.crash("mumbai");
  pod.run(300);
  pod.join("mumbai");
  expect(pod.view()).toMatchObject({ primary: null, epoch: 1 });
  pod.run(3000);
  expect(pod.view()).toMatchObject({ primary: "mumbai", epoch: 2 });
  expect(pod.memory().reign).toEqual({ primary: "mumbai", incarnation: 2, diskLost: false });
});

test("[C41] a primary that loses its disk is demoted", () => {
  const pod = runningPod();
  logs(pod, { mumbai: [1, 9], pune: [1, 8], delhi: [1, 7] });
  pod.crash("mumbai");
  pod.forget("mumbai");
  expect(pod.view()).toMatchObject({
    primary: null,
    reason: expect.stringContaining("Mumbai lost its disk"),
  });
  pod.join("mumbai").position = { epoch: 0, lsn: 0 };
  pod.run(3100);
  expect(pod.view()).toMatchObject({ primary: "pune", epoch: 2 });
});

test("[C42] suspect, rebuilding, wrong-generation and unreported sites are ineligible", () => {
  const pod = runningPod({}, ["mumbai", "pune", "delhi", "lagos", "lima"]);
  logs(pod, { pune: [1, 9], delhi: [1, 9], lagos: [1, 9], lima: [1, 2] });
  pod.life("pune").role = "rebuilding";
  pod.life("delhi").cut = true;
  pod.run(1200);
  pod.life("lagos").position = { epoch: 1, lsn: 9 };
  pod.reset();
  pod.run(100);
  pod.life("lagos").generation = 0;
  pod.run(3000);
  pod.close("mumbai");
  pod.run(200);
  expect(pod.view()).toMatchObject({ primary: "lima" });
});

test("[C43] the furthest ahead is promoted: the later epoch first, then the longer log", () => {
  const pod = runningPod();
  logs(pod, { mumbai: [1, 9], pune: [1, 7], delhi: [1, 8] });
  pod.close("mumbai");
  pod.run(200);
  expect(pod.view().primary).toBe("delhi");
  pod.join("mumbai");
  logs(pod, { mumbai: [1, 99], pune: [2, 1], delhi: [2, 2] });
  pod.close("delhi");
  pod.run(200);
  expect(pod.view()).toMatchObject({ primary: "pune", epoch: 3 });
});

test("[C43] ties go to the last primary, then by member order", () => {
  const pod = runningPod();
  logs(pod, { mumbai: [1, 5], pune: [1, 5], delhi: [1, 5] });
  pod.promote("delhi");
  pod.run(1000);
  expect(pod.view().primary).toBe("delhi");
  pod.crash("delhi");
  pod.join("delhi");
  pod.run(3100);
  expect(pod.view()).toMatchObject({ primary: "delhi", epoch: 3 });
  pod.close("delhi");
  pod.run(100);
  expect(pod.view()).toMatchObject({ primary: "mumbai", epoch: 4 });
});

test("[C44] promotion uses positions reported after the vacant view", () => {
  const pod = runningPod();
  logs(pod, { mumbai: [1, 4], pune: [1, 4], delhi: [1, 3] });
  pod.life("delhi").position = { epoch: 1, lsn: 6 };
  pod.close("mumbai");
  pod.run(100);
  expect(pod.view().primary).toBe("delhi");
});

test("[C44] the position poll waits at most 100 ms", () => {
  const pod = runningPod();
  logs(pod, { mumbai: [1, 4], pune: [1, 4], delhi: [1, 3] });
  pod.life("delhi").frozen = true;
  pod.close("mumbai");
  const closed = pod.now();
  pod.run(80);
  expect(pod.snapshot().waitingFor).toBe("The coordinator is collecting the replicas' log positions.");
  pod.run(100);
  expect(pod.view().primary).toBe("pune");
  expect(promotedAt(pod) - closed).toBeLessThanOrEqual(150);
});

test("[C45] manual failover waits for the operator or the former primary", () => {
  const pod = runningPod({ failover: "manual" });
  pod.life("mumbai").cut = true;
  pod.run(10_000);
  expect(pod.view()).toMatchObject({ primary: "mumbai", epoch: 1 });
  expect(pod.snapshot().waitingFor).toBe(
    "Mumbai is not responding. An operator must promote a replica by hand.",
  );
  pod.mend("mumbai");
  pod.run(1100);
  expect(pod.snapshot().waitingFor).toBeNull();
  expect(pod.life("mumbai").leaseUntil).toBeGreaterThan(pod.now());
});

test("[C45] without failover only the former primary is promoted, if it has its disk", () => {
  const pod = runningPod({ failover: "none" });
  logs(pod, { mumbai: [1, 4], pune: [1, 5] });
  pod.close("mumbai");
  pod.run(60_000);
  expect(pod.view()).toMatchObject({ primary: null, epoch: 1 });
  pod.join("mumbai");
  pod.run(100);
  expect(pod.view()).toMatchObject({ primary: "mumbai", epoch: 2 });
  pod.crash("mumbai");
  pod.forget("mumbai");
  pod.join("mumbai");
  pod.run(10_000);
  expect(pod.view()).toMatchObject({ primary: null, epoch: 2 });
  expect(pod.snapshot().waitingFor).toContain("Mumbai has lost its disk");
});

test("with no eligible site the view stays vacant and says why", () => {
  const pod = runningPod();
  for (const site of trio) pod.crash(site);
  pod.run(4000);
  const why = "No site can be promoted. Mumbai, Pune and Delhi are not responding.";
  expect(pod.view()).toMatchObject({ primary: null, epoch: 1, reason: why });
  expect(pod.snapshot().waitingFor).toBe(why);
  pod.join("delhi");
  pod.run(100);
  expect(pod.view()).toMatchObject({ primary: "delhi", epoch: 2 });
});

test("[C47] a new primary gets the next epoch and an empty sync set", () => {
  const pod = runningPod({ preset: "postgres-sync" });
  propose(pod, "pune", "delhi");
  expect(pod.snapshot().syncSet).toEqual(["pune", "delhi"]);
  pod.close("mumbai");
  pod.run(100);
  expect(pod.view()).toMatchObject({ primary: "pune", epoch: 2 });
  expect(pod.promotions().at(-1)?.after).toMatchObject({ syncSet: [], view: { epoch: 2 } });
});

test("[C50] a proposal is durable before it is echoed, and names other members only", () => {
  const pod = runningPod({ preset: "postgres-sync" });
  propose(pod, "delhi", "mumbai", "atlantis");
  expect(pod.memory().syncSet).toEqual(["delhi"]);
  expect(pod.life("mumbai").echoed).toEqual(["delhi"]);
  expect(pod.life("pune").echoed).toEqual(["delhi"]);
});

test("[C50] proposals count only from the primary under the current view", () => {
  const pod = runningPod({ preset: "postgres-sync" });
  propose(pod, "delhi");
  pod.life("pune").syncSet = [city("pune")];
  pod.run(2000);
  expect(pod.snapshot().syncSet).toEqual(["delhi"]);
  pod.life("mumbai").frozen = true;
  change(pod, { sync: { strict: false } });
  pod.inject("mumbai", { ...pod.heartbeat("mumbai"), beat: 500, syncSet: [city("pune")] });
  expect(pod.snapshot().syncSet).toEqual(["delhi"]);
});

test("[C51] only a site that holds every acknowledged write is promoted, however far ahead another is", () => {
  for (const strict of [true, false]) {
    const pod = runningPod({ preset: "postgres-sync", sync: { strict } });
    propose(pod, "pune");
    logs(pod, { mumbai: [1, 6], pune: [1, 5], delhi: [1, 6] });
    pod.close("mumbai");
    pod.run(200);
    expect(pod.view()).toMatchObject({ primary: "pune", epoch: 2 });
  }
});

test("[C51] losing all in-sync sites blocks promotion, and the reason states the risk", () => {
  const pod = runningPod({ preset: "postgres-sync" });
  propose(pod, "pune");
  pod.crash("pune");
  pod.run(3500);
  pod.crash("mumbai");
  pod.run(3500);
  const why =
    "No synchronous standby can be promoted. Pune is not responding. Promoting Delhi could lose writes.";
  expect(pod.view()).toMatchObject({ primary: null, epoch: 1, reason: why });
  pod.join("mumbai");
  pod.run(100);
  expect(pod.view()).toMatchObject({ primary: "mumbai", epoch: 2 });
});

test("[C42] a read-only replica is never promoted, even as the last site", () => {
  const pod = runningPod({ preset: "postgres-async", mayLead: 2 });
  pod.crash("mumbai");
  pod.run(4000);
  expect(pod.view()?.primary).toBe("pune");
  pod.crash("pune");
  pod.run(8000);
  expect(pod.view()).toMatchObject({
    primary: null,
    reason: expect.stringContaining("Delhi only serves reads"),
  });
});

test("[C121] unclean election happens only once all in-sync sites are gone", () => {
  for (const unclean of [true, false]) {
    const pod = runningPod({ preset: "postgres-sync", sync: { unclean } });
    propose(pod, "pune");
    logs(pod, { mumbai: [1, 6], pune: [1, 6], delhi: [1, 5] });
    pod.crash("mumbai");
    pod.crash("pune");
    pod.run(2000);
    expect(pod.view()?.primary).toBe("mumbai");
    pod.run(3000);
    expect(pod.view()?.primary).toBe(unclean ? "delhi" : null);
    if (unclean) expect(pod.view()?.reason).toMatch(/^Delhi replaced Mumbai in an unclean election/);
  }
});

test("[C121] unclean election waits for an in-sync site that is only suspect", () => {
  const pod = runningPod({ preset: "postgres-sync", sync: { unclean: true } });
  propose(pod, "pune");
  pod.crash("mumbai");
  pod.run(1000);
  pod.crash("pune");
  while (statusOf(pod, "mumbai") !== "dead") pod.run(100);
  pod.run(500);
  expect([statusOf(pod, "pune"), pod.view().primary]).toEqual(["suspect", null]);
  pod.run(2000);
  expect([statusOf(pod, "pune"), pod.view().primary]).toEqual(["dead", "delhi"]);
});

test("[C51] with an empty sync set only the last primary is eligible", () => {
  const pod = runningPod({ preset: "postgres-sync", sync: { strict: false } });
  propose(pod);
  pod.close("mumbai");
  pod.run(10_000);
  expect(pod.view()).toMatchObject({
    primary: null,
    reason:
      "Only the old primary is known to have every acknowledged write. Mumbai is not responding. Promoting Pune and Delhi could lose writes.",
  });
  pod.join("mumbai");
  pod.run(100);
  expect(pod.view()).toMatchObject({ primary: "mumbai", epoch: 2 });
});

test("[C53] a period of asynchronous replication clears the sync set", () => {
  const pod = runningPod({ preset: "postgres-sync" });
  propose(pod, "pune");
  pod.life("mumbai").syncSet = [];
  change(pod, { ack: "async" });
  pod.run(1100);
  change(pod, { ack: "sync" });
  pod.run(100);
  expect(pod.memory().syncSet).toEqual([]);
  pod.close("mumbai");
  pod.run(100);
  expect(pod.view().primary).toBeNull();
});

test("[C42] a forgotten site holds nothing until it reports again", () => {
  const pod = runningPod();
  logs(pod, { mumbai: [1, 4], pune: [1, 4], delhi: [1, 9] });
  pod.crash("delhi");
  pod.forget("delhi");
  expect(pod.snapshot().sites[2]).toMatchObject({ status: "empty", position: { epoch: 0, lsn: 0 } });
  pod.join("delhi").position = { epoch: 0, lsn: 0 };
  pod.close("mumbai");
  pod.run(200);
  expect(pod.view().primary).toBe("pune");
  expect(records(pod, "note").some(({ text }) => text.includes("Delhi has lost its data"))).toBe(true);
});

test("[C4] a view that was lost is sent again with the next heartbeat", () => {
  const pod = runningPod();
  pod.life("delhi").cut = true;
  pod.close("mumbai");
  pod.run(500);
  expect(pod.view().epoch).toBe(2);
  expect(pod.life("delhi").view?.epoch).toBe(1);
  pod.mend("delhi");
  pod.run(1100);
  expect(pod.life("delhi").view).toEqual(pod.view());
  expect(pod.join("mumbai").view).toBeNull();
  pod.run(0);
  expect(pod.life("mumbai").view).toEqual(pod.view());
  expect(views(pod).at(-1)?.view.reason).toMatch(/^Pune replaced Mumbai/);
});

test("[C123] a site that first joins after the data's only holder has failed is not promoted", () => {
  const pod = createPod({ sites: ["mumbai", "pune"], cluster: cluster() });
  pod.join("mumbai");
  logs(pod, { mumbai: [1, 4] });
  pod.run(2000);
  pod.crash("mumbai");
  pod.join("pune");
  pod.run(8000);
  expect(pod.view().primary).toBeNull();
  expect(pod.snapshot().waitingFor).toContain("Pune has a new disk");
});
