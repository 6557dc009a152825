import { expect, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import { checkPages } from "../soak/class/pages";
import type { Phone } from "../soak/class/phone";
import { obedient } from "../soak/class/student";
import { ownLesson } from "../support/lessons";
import { askedTo, inAct, inActOf, phoneOf, play, resultOf } from "./in-act";

test.each([2, 3])("%i of four phones sleep through Next, wake during the prediction and get sites", (count) =>
  inAct("close-the-tab", async (room) => {
    await play(room);
    for (const phone of room.phones.slice(0, count)) phone.setLocked(true);
    await room.time.sleep(12_000);
    await room.press({ do: "next" });
    for (const phone of room.phones) phone.setLocked(false);
    await room.time.sleep(10_000);
    await room.press({ do: "next" });
    expect(room.snapshot().pods[0]?.sites).toHaveLength(4);
  }),
);

test("the act times the tab that it asked to close, not the primary's earlier stall", () =>
  inAct("close-the-tab", async (room) => {
    await room.press({ do: "next" });
    const stalled = phoneOf(room, room.snapshot().pods[0]?.view.primary);
    stalled.setOffline(true);
    room.time.after(4000, () => stalled.setOffline(false));
    expect(await resultOf(room)).toMatchObject({
      verdict: { truth: 0 },
      primaryChanges: { unplanned: [{ from: stalled.site }] },
    });
  }));

test("the act times the tab that it asked to close, not a nap during the prediction", () =>
  inAct("close-the-tab", async (room) => {
    const napper = phoneOf(room, room.snapshot().pods[0]?.view.primary);
    for (const isLocked of [true, false]) {
      napper.setLocked(isLocked);
      await room.time.sleep(10_000);
    }
    expect(await play(room)).toMatchObject({ verdict: { truth: 0 }, failover: { trigger: "release" } });
  }));

test("a silent primary's failover is timed from its last answer, so it fits within the outage", () =>
  inAct("primary-offline", async (room) => {
    const { failover, outage: { downMs = 0 } = {} } = await play(room);
    expect(failover?.tookMs).toBeLessThanOrEqual(downMs);
  }));

test("a phone that returns after the lesson does not make the CRDT lose votes", () =>
  inAct("offline-crdt", async (room) => {
    await room.press({ do: "next" });
    const late = await askedTo(room, "isolate");
    await room.until(() => late.tab()?.view()?.prompt === "go-offline", 5000);
    late.setOffline(true);
    await resultOf(room);
    await room.press({ do: "next" });
    late.setOffline(false);
    await room.time.sleep(10_000);
    expect(room.report().acts[0]?.result).toMatchObject({
      verdict: { truth: 0 },
      writes: { lost: 0, undelivered: [{ site: late.site }] },
    });
  }));

test("Back from the next prediction leaves the report as it was", () =>
  inAct("offline-lww", async (room) => {
    await play(room);
    await room.press({ do: "next" });
    const { cities } = room.report();
    await room.press({ do: "back" });
    expect(room.report().cities).toEqual(cities);
  }));

test("a phone that sleeps through Next with nothing left to report does not change the result", () =>
  inAct("close-the-tab", async (room) => {
    await play(room);
    await room.time.sleep(20_000);
    const replica = phoneOf(room, room.result()?.failover?.from);
    replica.setLocked(true);
    await room.time.sleep(10_000);
    await room.press({ do: "next" });
    const { acts } = room.report();
    replica.setLocked(false);
    await room.time.sleep(10_000);
    expect(room.report().acts).toEqual(acts);
  }));

test("a phone that locks as soon as the result is up does not make it provisional", () =>
  inAct("offline-lww", async (room) => {
    await room.press({ do: "next" });
    await room.until(() => room.result() !== null, 300_000);
    room.phones[0]?.setLocked(true);
    await room.time.sleep(15_000);
    expect(room.result()?.missing).toEqual([]);
  }));

test("no answer is marked if the site that should crash was gone already", () =>
  inAct("warm-standby", async (room) => {
    await room.press({ do: "next" });
    await room.time.sleep(5000);
    phoneOf(room, room.snapshot().pods[0]?.view.primary).close(false);
    await room.until(() => room.act()?.blockedBy !== undefined, 10_000);
    expect(await play(room)).toMatchObject({ verdict: { truth: null, inconclusive: "disturbed" } });
  }));

test("[L43] no answer is marked if the primary shuts down instead of going silent, and nobody else can be asked", () =>
  inAct(
    "primary-offline",
    async (room) => {
      await room.press({ do: "next" });
      (await askedTo(room, "isolate")).close(true);
      expect(await resultOf(room)).toMatchObject({ verdict: { truth: null, inconclusive: "wrong-fault" } });
    },
    2,
  ));

test("a survivor that sleeps is not mistaken for a database that nobody used", () =>
  inAct("survivor", async (room) => {
    await room.press({ do: "next" });
    const closing = await askedTo(room, "crash");
    for (const phone of room.phones) if (phone !== closing) phone.setLocked(true);
    expect(await resultOf(room)).toMatchObject({ verdict: { truth: null, inconclusive: "disturbed" } });
  }));

test("an active-active act starts with one phone asleep, without treating it as a lost disk", () =>
  inActOf(ownLesson, "leader-dies", async (room) => {
    room.phones[0]?.setLocked(true);
    await room.press({ do: "act", id: "room-splits", step: "break" });
    const pod = () => room.snapshot().pods[0];
    await room.until(() => (pod()?.figures.writesOk ?? 0) > 0, 30_000);
    expect(pod()?.figures.writesOk).toBeGreaterThan(0);
    expect(pod()?.sites).toHaveLength(4);
  }));

test("skipping ahead shows no result until both sides have merged", () =>
  inAct("room-splits", async (room) => {
    await room.press({ do: "act", id: "room-splits", step: "see" });
    await room.time.sleep(12_000);
    expect(room.snapshot().pods[0]?.sides).toHaveLength(2);
    await room.press({ do: "next" });
    expect([room.act()?.step, room.result()]).toEqual(["explain", null]);
    expect((await resultOf(room)).writes.lost).toBeGreaterThan(0);
  }));

test("restarting the only server at once is reported as too short, not as a failover", () =>
  inAct("one-server", async (room) => {
    await room.press({ do: "act", id: "one-server", step: "see" });
    await room.until(() => room.snapshot().pods[0]?.outage != null, 30_000);
    expect(await play(room)).toMatchObject({ verdict: { truth: null, inconclusive: "cut-short" } });
    expect(room.snapshot().lesson?.acts.find(({ id }) => id === "one-server")?.expected).toBeNull();
    expect(room.snapshot().teacher?.say).toContain("run it again");
  }));

test("a restarted single server that returns after its act has lost nothing", () =>
  inAct("one-server", async (room) => {
    expect(await play(room)).toMatchObject({ writes: { lost: 0 } });
    const server = phoneOf(room, "mumbai");
    server.close(true);
    await room.time.sleep(3000);
    await room.press({ do: "next" });
    await room.time.sleep(3000);
    await server.reopen();
    await room.time.sleep(10_000);
    await room.press({ do: "back" });
    expect(await resultOf(room)).toMatchObject({ writes: { lost: 0 } });
  }));

test("no answer is marked if the script's writes go to sleeping phones", () =>
  inAct("version-vectors", async (room) => {
    await room.press({ do: "next" });
    await room.time.sleep(3000);
    for (const phone of room.phones) phone.setLocked(true);
    expect(await resultOf(room)).toMatchObject({
      verdict: { truth: null, inconclusive: "nothing-to-merge" },
    });
  }));

test("a question about five cities is not answered by the four that were awake", () =>
  inAct(
    "five-lose-two",
    async (room) => {
      room.phones[0]?.setLocked(true);
      await room.time.sleep(10_000);
      expect(await play(room)).toMatchObject({ verdict: { truth: null, inconclusive: "too-few-cities" } });
    },
    5,
  ));

test("a question about five cities is not answered by a class of four", () =>
  inAct("five-lose-two", async (room) => {
    expect(await play(room)).toMatchObject({ verdict: { truth: null, inconclusive: "too-few-cities" } });
  }));

test("Next reports a failed store write, and works when pressed again", () =>
  inAct("offline-lww", async (room) => {
    await play(room);
    await room.time.sleep(30_000);
    room.server.afterAppends(0, { kind: "store outage", forMs: 100 });
    expect(await room.press({ do: "next" })).toMatch(/disk is full/);
    await room.time.sleep(1000);
    await room.press({ do: "next" });
    expect(room.act()?.id).toBe("offline-crdt");
    expect(await play(room)).toMatchObject({ verdict: { truth: 0 } });
  }));

test("the diagram does not contradict the result when the winning side also lost votes", () =>
  inActOf(
    "hands-on",
    "offline-lww",
    async (room) => {
      await room.press({ do: "next" });
      await askedTo(room, "isolate");
      const { task, byHand } = must(room.act(), "the act");
      const offline = room.phones.filter(({ site }) => byHand?.sites.includes(site));
      const others = room.phones.filter((phone) => !offline.includes(phone));
      async function voteWhen(is: "open" | "closed", phones: readonly Phone[]): Promise<void> {
        await room.until(() => phones.every((phone) => phone.tab()?.view()?.act?.voting?.is === is), 60_000);
        await Promise.all(phones.map((phone) => phone.tab()?.run({ f: "increment", key: task.key, by: 1 })));
      }
      await Promise.all(offline.map((phone) => voteWhen("open", [phone])));
      await room.until(
        () => others.every((phone) => phone.tab()?.view()?.snapshot?.lesson?.act?.voting?.is === "closed"),
        60_000,
      );
      // Votes that just miss the window no longer go through one site, so these two overwrite each other.
      await voteWhen("closed", others);
      expect(await resultOf(room)).toMatchObject({
        writes: { lost: 3 },
        notes: {
          mechanism: {
            kind: "lww-votes",
            sides: expect.arrayContaining([expect.objectContaining({ overwritten: 1 })]),
          },
        },
      });
      expect(checkPages(room.snapshot(), room.report())).toBeNull();
    },
    4,
    { ...obedient, abstains: 1, ignoresBlockers: 1 },
  ));
