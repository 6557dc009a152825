import { describe, expect, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import type { Lab } from "@/server/lab/lab";
import { parseCase } from "../soak/claims/case";
import { playInLab } from "../soak/claims/lab";

/** Each change of write availability in the teacher's feed. */
const verdictsIn = (lab: Pick<Lab, "pods">) =>
  must(lab.pods()[0], "a pod")
    .timeline.recent("operators")
    .flatMap((event) => (event.kind === "note" ? (event.canWrite ?? []) : []))
    .filter((canWrite, i, all) => canWrite !== all[i - 1]);

test("no outage is traced while active-active sites write after their connections have dropped", () =>
  playInLab(parseCase("dynamodb-global-tables 3 | 1s"), async ({ lab, phones, time }) => {
    const before = verdictsIn(lab);
    for (const phone of phones) phone.tab()?.uplink.drop();
    await time.sleep(10);
    for (const phone of phones) phone.setOffline(true);
    await time.sleep(10_000);
    for (const phone of phones) await phone.tab()?.run({ f: "put", key: phone.site, value: 1 });
    expect(lab.snapshot().pods[0]?.outage).toBeNull();
    for (const phone of phones) phone.setOffline(false);
    await time.sleep(8000);
    expect(lab.snapshot().pods[0]?.outage).toBeNull();
    expect(verdictsIn(lab)).toEqual(before);
    expect(Object.values(must(lab.pods()[0], "a pod").counts().savedByStudents())).toEqual([1, 1, 1]);
  }));

test.each(["close A | close B", "crash A | crash B | 2s | offline A"])(
  "an active-active cluster whose sites have all stopped is down: %s",
  (steps) =>
    playInLab(parseCase(`dynamodb-global-tables 2 | ${steps} | 12s`), ({ lab }) => {
      expect(verdictsIn(lab).at(-1)).toBe(false);
      expect(lab.snapshot().pods[0]?.outage).toMatchObject({ firstOkMs: null });
    }),
);

/** The primary comes first. */
const losses = {
  "every site": [0, 1, 2],
  "both followers": [1, 2],
  "the leader and a follower": [0, 1],
  "the leader": [0],
};

describe.each(["etcd-raft", "galera", "redis-sentinel", "keepalived-pair", "riak"])("%s", (preset) => {
  test.each(Object.entries(losses))("is not called down when the server alone loses %s", (_, lost) =>
    playInLab(parseCase(`${preset} 3 | 1s`), async ({ lab, phones, time }) => {
      const before = verdictsIn(lab);
      const primary = lab.snapshot().pods[0]?.view.primary;
      const ranked = phones.toSorted((a, b) => Number(b.site === primary) - Number(a.site === primary));
      for (const index of lost) ranked[index]?.setNetwork({ hasServer: false });
      await time.sleep(15_000);
      for (const phone of phones) phone.setNetwork({ hasServer: true });
      await time.sleep(8000);
      expect(verdictsIn(lab)).toEqual(before);
    }),
  );
});

test("Raft is down once the only site in reach reports that it has no majority", () =>
  playInLab(parseCase("etcd-raft 3 | offline A | offline B | 15s"), ({ lab }) => {
    expect(lab.snapshot().pods[0]?.outage).toMatchObject({ firstOkMs: null });
  }));

test.each(["etcd-raft", "redis-sentinel"])(
  "%s is down while it replaces a primary that is offline",
  (preset) =>
    playInLab(parseCase(`${preset} 3 | offline A | 15s`), ({ lab }) => {
      expect(verdictsIn(lab).slice(-2)).toEqual([false, true]);
    }),
);

test("a primary that needs a lease is down while every site has lost the server", () =>
  playInLab(parseCase("postgres-async 3 | 1s"), async ({ lab, phones, time }) => {
    for (const phone of phones) phone.setNetwork({ hasServer: false });
    await time.sleep(15_000);
    expect(lab.snapshot().pods[0]?.outage).toMatchObject({ firstOkMs: null });
  }));

test("an outage does not include the idle time before it", () =>
  playInLab(parseCase("etcd-raft 3 quiet | 1s"), async ({ lab, phones, time }) => {
    const leader = phones.find(({ site }) => site === lab.snapshot().pods[0]?.view.primary);
    await leader?.tab()?.run({ f: "put", key: "x", value: 1 });
    await time.sleep(30_000);
    const failedMs = must(lab.snapshot().pods[0], "a pod").nowMs;
    leader?.setOffline(true);
    await time.sleep(15_000);
    // Like the failover, it is dated from the last heartbeat.
    expect(lab.snapshot().pods[0]?.outage?.lastOkMs).toBeGreaterThanOrEqual(failedMs - 1000);
  }));

test("a failover is timed from when the sites lose their leader, not from when the server does", () =>
  playInLab(parseCase("etcd-raft 3 | 1s"), async ({ lab, phones, time }) => {
    const leader = phones.find(({ site }) => site === lab.snapshot().pods[0]?.view.primary);
    leader?.setNetwork({ hasServer: false });
    await time.sleep(30_000);
    leader?.setOffline(true);
    await time.sleep(20_000);
    expect(lab.allExperiments()?.[0]?.result.failover?.tookMs).toBeLessThan(15_000);
  }));
