import { expect, test } from "vitest";
import { connectedHeadline } from "@/app/_shared/site/commentary";
import { describeOutageReason } from "@/app/_shared/site/outage-reason";
import { announcementOf } from "@/app/(class)/_shared/timeline/feed";
import { citySituationOf } from "@/app/(class)/lab/_components/situation";
import { must } from "@/lib/kernel/assert";
import type { Outage } from "@/lib/protocol/lab/snapshot";
import { runCommand } from "@/server/lab/commands";
import { parseCase } from "../soak/claims/case";
import { playInLab, type Room, writeAt } from "../soak/claims/lab";

const sampleMs = 250;
const podIn = ({ lab }: Room) => must(lab.snapshot().pods[0], "a pod");

/** Reads the status four times a second, and each time tests it with a write at every site. */
async function sample(room: Room, forMs: number) {
  const samples: { saysDown: boolean; isDown: boolean }[] = [];
  for (let ms = 0; ms < forMs; ms += sampleMs) {
    const saysDown = podIn(room).situation.is === "outage";
    const writes = room.phones.map((phone) => writeAt(phone, `${phone.site}-${ms}`));
    await room.time.sleep(sampleMs);
    samples.push({ saysDown, isDown: !writes.some((isAcked) => isAcked()) });
  }
  return samples;
}

test.each([1, 3])("an outage begins when the lease ends, not when %i of 3 sites lose the server", (count) =>
  playInLab(parseCase("postgres-async 3 | 1s"), async (room) => {
    const lost = room.phones.slice(0, count);
    for (const phone of lost) phone.tab()?.uplink.drop();
    await room.time.sleep(10);
    for (const phone of lost) phone.setNetwork({ hasServer: false });
    const samples = await sample(room, 5000);
    const began = samples.findIndex(({ isDown }) => isDown);
    expect(began * sampleMs).toBeGreaterThan(1000);
    expect([began, began + 1]).toContain(samples.findIndex(({ saysDown }) => saysDown));
  }),
);

test.each(["rds-multi-az 3 | isolate A", "mysql-semisync 3 | pause A | pause B", "galera 3 | crash A"])(
  "the last outage is as long as writes failed after %s",
  (steps) =>
    playInLab(parseCase(steps), async (room) => {
      const downMs = sampleMs * (await sample(room, 10_000)).filter(({ isDown }) => isDown).length;
      const { outage, nowMs } = podIn(room);
      expect(downMs).toBeGreaterThan(2000);
      expect(Math.abs(lengthOf(must(outage, "an outage"), nowMs) - downMs)).toBeLessThan(1000);
    }),
);

const stall = (site: string) => ({ do: "disk", site, delayMs: 10_000 });

test.each([
  ["etcd-raft 3", ["frankfurt", "virginia"].map(stall), "only 1 of the 3 sites can confirm a write in time"],
  ["riak 2", [{ do: "disk", site: "frankfurt", delayMs: 4000 }], "time out"],
  ["riak 2", [{ do: "link", from: "mumbai", to: "frankfurt", bandwidthOps: 1 }], "time out"],
  ["yjs 2", ["mumbai", "frankfurt"].map(stall), "Mumbai's disk takes 10.0 s per commit"],
  [
    "postgres-async 3",
    [{ do: "configure", cluster: { capacity: { opsPerSec: 2, queueMs: 20_000 } } }],
    "Mumbai is overloaded",
  ],
])("[H14] a class of %s whose writes all time out after %j is told why", (text, commands, reason) =>
  playInLab(parseCase(text), async (room) => {
    for (const command of commands) expect(await runCommand(room.lab, command)).toMatchObject({ ok: true });
    expect((await sample(room, 9000)).at(-1)).toEqual({ saysDown: true, isDown: true });
    expect(describeOutageReason(podIn(room))).toContain(reason);
  }),
);

test("[H14] after a repair, the primary's phone says that its last slow flush still holds up writes", () =>
  playInLab(parseCase("postgres-async 3"), async (room) => {
    await runCommand(room.lab, stall("mumbai"));
    await sample(room, 2000);
    await runCommand(room.lab, { do: "repair" });
    expect((await sample(room, 5000)).filter(({ saysDown, isDown }) => !saysDown || !isDown)).toEqual([]);
    const pod = podIn(room);
    expect(citySituationOf(pod, must(pod.view.primary, "a primary"), true)).toMatchObject({
      outage: { refusal: "Mumbai's disk is still finishing a slow commit." },
    });
    expect((await sample(room, 6000)).at(-1)).toEqual({ saysDown: false, isDown: false });
  }));

test("the headline names packet loss, instead of promising that every site takes writes", () =>
  playInLab(parseCase("galera 3"), async (room) => {
    await runCommand(room.lab, { do: "link", from: "mumbai", to: "frankfurt", lossPct: 60 });
    expect(connectedHeadline(podIn(room))).toBe("Packet loss is up to 60%.");
  }));

test.each([
  ["galera 5 | cut EB | cut EC | cut ED", []],
  ["galera 3", [stall("virginia")]],
  ["yjs 3", [stall("virginia")]],
  ["riak 3", [stall("virginia")]],
  ["cassandra-local-quorum 4 | isolate D", []],
])("[H14] after %s and %j, exactly the sites that cannot write say so", (text, commands) =>
  playInLab(parseCase(text), async (room) => {
    for (const command of commands) await runCommand(room.lab, command);
    await sample(room, 8000);
    const shown = podIn(room).sites.map(({ cannotWrite }) => cannotWrite === null);
    const writes = room.phones.map((phone) => writeAt(phone, phone.site));
    await room.time.sleep(1000);
    expect(shown).toEqual(writes.map((isAcked) => isAcked()));
  }),
);

test("[H9] a lone write that waits for a distant standby is no outage", () =>
  playInLab(parseCase("postgres-sync 2 quiet | slow AB | 10s"), async (room) => {
    for (const key of ["first", "second"]) {
      const isAcked = writeAt(must(room.phones[0], "the primary's phone"), key);
      for (let ms = 0; ms < 10_000; ms += sampleMs) {
        await room.time.sleep(sampleMs);
        expect(podIn(room)).toMatchObject({ outage: null, situation: { is: "degraded" } });
      }
      expect(isAcked()).toBe(true);
    }
  }));

test("a paused synchronous standby is an outage before any write waits for it", () =>
  playInLab(parseCase("postgres-sync 2 quiet | pause B | 1s"), async (room) => {
    expect(await sample(room, sampleMs)).toEqual([{ saysDown: true, isDown: true }]);
  }));

test.each(["etcd-raft", "galera"])("%s stays down until its restarted sites have a leader", (preset) =>
  playInLab(parseCase(`${preset} 3 | 1s | crash A | crash B | 14s`), async (room) => {
    for (const { site } of room.phones.slice(0, 2)) await runCommand(room.lab, { do: "restart", site });
    const samples = await sample(room, 8000);
    expect(samples.filter(({ isDown, saysDown }) => isDown && !saysDown)).toEqual([]);
    expect(samples.at(-1)).toEqual({ saysDown: false, isDown: false });
  }),
);

test("an outage that can no longer be confirmed is shown neither as running nor as over", () =>
  playInLab(parseCase("etcd-raft 3 | crash A | 1s"), async (room) => {
    expect(podIn(room).situation.is === "outage").toBe(true);
    for (const phone of room.phones) phone.setNetwork({ hasServer: false });
    await room.time.sleep(5000);
    expect(podIn(room).outage).toBeNull();
    expect(podIn(room).situation.is === "outage").toBe(false);
  }));

test.each(["etcd-raft", "redis-sentinel"])("a new %s primary is not quoted as a replica", (preset) =>
  playInLab(parseCase(`${preset} 3 quiet | crash A`), async (room) => {
    const old = podIn(room).view.primary;
    while ([old, null].includes(podIn(room).view.primary)) await room.time.sleep(50);
    await room.time.sleep(50);
    expect(describeOutageReason(podIn(room))).toBeNull();
  }),
);

test("the time for which a primary served without the server is no part of a later outage", () =>
  playInLab(parseCase("single 3 | lose-server A | 30s | offline A | 5s"), (room) => {
    const { outage, nowMs } = podIn(room);
    expect(lengthOf(must(outage, "an outage"), nowMs)).toBeLessThanOrEqual(5000);
  }));

test.each(["postgres-async", "redis-sentinel", "single"])(
  "%s is down while its primary's disk outlasts the clients",
  (preset) =>
    playInLab(parseCase(`${preset} 3 | 1s`), async (room) => {
      const primary = must(room.phones[0], "a primary");
      await runCommand(room.lab, { do: "disk", site: primary.site, delayMs: 6000 });
      const isAcked = writeAt(primary, "x");
      await room.time.sleep(10_000);
      expect([isAcked(), podIn(room).situation.is === "outage"]).toEqual([false, true]);
      expect(describeOutageReason(podIn(room))).toMatch(/^Mumbai's disk takes 6.0 s/);
    }),
);

function lengthOf({ lastOkMs, firstOkMs }: Outage, nowMs: number): number {
  return (firstOkMs ?? nowMs) - lastOkMs;
}

test("screen readers hear of an outage from the status line, and not again from the timeline", () =>
  playInLab(parseCase("etcd-raft 3 | crash A | crash B | 8s"), ({ lab }) => {
    const pod = must(lab.pods()[0], "a pod");
    const events = pod.timeline.recent("operators");
    const reported = events.findLastIndex((event) => event.kind === "note" && event.canWrite === false);
    expect(reported).toBeGreaterThan(0);
    expect(announcementOf(events.slice(0, reported + 1), String)).toBe(
      announcementOf(events.slice(0, reported), String),
    );
  }));
