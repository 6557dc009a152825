import { expect, test } from "vitest";
import { accountOf, isPlayed } from "@/app/_shared/results/wording";
import { classResultOf } from "@/lib/analysis/results/class-result";
import { must } from "@/lib/kernel/assert";
import { cityOf } from "@/lib/protocol/format";
import type { Decision, OperatorVerb } from "@/lib/protocol/lab/hand-step";
import type { Phone } from "../soak/class/phone";
import type { Room } from "../soak/class/room";
import { obedient } from "../soak/class/student";
import { askedTo, inActOf, phoneOf, play, resultOf } from "./in-act";

const passive = { ...obedient, request: { ignore: 1, assist: 0 } };

const send = (phone: Phone, request: string, choice: Decision) =>
  must(phone.tab(), "an open tab").uplink.call<boolean>("decide", request, choice);

/** Starts the act with students who leave every request to the test. */
function started(lesson: string, id: string, script: (room: Room) => Promise<void>, students = 4) {
  return inActOf(
    lesson,
    id,
    async (room) => {
      await room.press({ do: "next" });
      await script(room);
    },
    students,
    passive,
  );
}

const reported = (room: Room) => accountOf(must(room.report().acts.find(isPlayed), "a result"), String);

async function nextRequest(room: Room, verb: OperatorVerb) {
  await room.until(() => room.act()?.byHand === undefined, 60_000);
  const phone = await askedTo(room, verb);
  const request = must(room.act()?.byHand?.request, "a request");
  return { ...request, phone, decide: (choice: Decision) => send(phone, request.id, choice) };
}

test("[L24] [L25] only the asked student decides, once, in time and with a valid value, across a restart", () =>
  started("lecture-3", "kept-conflict", async (room) => {
    const firstId = `${room.act()?.round}/1`;
    for (const phone of room.phones) expect(await send(phone, firstId, 1)).toBe(false);
    const first = await nextRequest(room, "op");
    expect(first.id).toBe(firstId);
    for (const other of room.phones.filter((phone) => phone !== first.phone))
      expect(await send(other, first.id, 2)).toBe(false);
    for (const bad of [-1, 10_000, 0.001, "free", "tokyo"]) expect(await first.decide(bad)).toBe(false);
    expect(await send(first.phone, "0/1", 3)).toBe(false);
    expect(await Promise.all([first.decide(7.5), first.decide(8)])).toEqual([true, false]);

    const ignored = await nextRequest(room, "op");
    const third = await nextRequest(room, "resolve");
    expect(await ignored.decide(9)).toBe(false);
    room.server.inject({ kind: "crash", forMs: 2000 });
    await room.time.sleep(8000);
    expect([await first.decide(8), await third.decide(11)]).toEqual([false, true]);
    const {
      verdict: { truth },
      notes: { mechanism },
    } = await resultOf(room);
    expect(truth).toBe(0);
    expect(mechanism).toMatchObject({
      versions: [{ items: [{ value: 7.5 }] }, { items: [{ value: 15 }] }],
      resolution: { value: 11 },
    });
    expect(new Set([first.phone, ignored.phone, third.phone]).size).toBe(3);
    expect(room.snapshot().teacher?.say).toContain("Our operator settled on 11.");
  }));

test.each([
  [20, { verdict: { truth: null, inconclusive: "same-value" } }],
  [
    30,
    {
      verdict: { truth: 1 },
      values: [
        { value: 20, outcome: "kept" },
        { value: 30, outcome: "lost" },
      ],
    },
  ],
])("[L24] one student sets the price to 20, and a slow one to %i", (price, expected) =>
  started("lecture-3", "old-price", async (room) => {
    await (await nextRequest(room, "op")).decide(20);
    const second = await nextRequest(room, "op");
    await room.time.sleep(27_000);
    await second.decide(price);
    expect(await resultOf(room)).toMatchObject(expected);
  }),
);

test("[L24] a slow operator prolongs the outage, and a stale replica loses writes", () =>
  started("lecture-1", "a-copy-by-hand", async (room) => {
    const primary = await askedTo(room, "crash");
    primary.close(true);
    const { candidates = [], decide } = await nextRequest(room, "promote");
    const stalest = must(candidates.toSorted((a, b) => a.lsn - b.lsn)[0], "a replica").site;
    await room.time.sleep(20_000);
    expect([await decide(primary.site), await decide(1), await decide(stalest)]).toEqual([
      false,
      false,
      true,
    ]);
    await (await askedTo(room, "restart")).reopen();
    const result = await resultOf(room);
    expect(result).toMatchObject({ verdict: { truth: 1 }, failover: { to: stalest } });
    expect(result.primaryChanges?.operatorMs).toBeGreaterThan(20_000);
    expect(result.writes.lost).toBeGreaterThan(0);
    expect(room.snapshot().teacher?.say).toMatch(/^Our operator promoted \w+, \d writes? behind/);
  }));

/** Closes the primary's tab after one replica has missed some votes. */
async function withLaggingReplica(room: Room) {
  const primary = await askedTo(room, "crash");
  const lagging = must(
    room.phones.find((phone) => phone !== primary),
    "a replica",
  );
  await room.press({ do: "cut", from: primary.site, to: lagging.site, oneWay: false });
  await room.time.sleep(5000);
  primary.close(true);
  return { lagging, ...(await nextRequest(room, "promote")) };
}

test("[L24] the operator sees the phones' log figures, and their gap is what a bad choice loses", () =>
  started("lecture-1", "a-copy-by-hand", async (room) => {
    const { candidates = [], lagging, decide } = await withLaggingReplica(room);
    const onPhones = candidates.map(({ site }) => {
      const view = phoneOf(room, site).tab()?.view();
      return must(view?.part === "site" ? view.engine.classWrites : null, "a log").count;
    });
    expect(candidates.map(({ classWrites }) => classWrites)).toEqual(onPhones);
    await decide(lagging.site);
    await (await askedTo(room, "restart")).reopen();
    const result = await resultOf(room);
    const gap = Math.max(...onPhones) - Math.min(...onPhones);
    const best = cityOf(must(candidates.toSorted((a, b) => b.lsn - a.lsn)[0], "a replica").site);
    expect(classResultOf({ result, does: "vote", asks: null }).writes.lost).toBe(gap);
    expect(result.writes.cause).toBe(`Promoting ${best} would have kept them`);
    expect(room.snapshot().teacher?.say).toContain(`, ${gap} writes behind ${best}.`);
  }));

test("a replica that reloads is never offered with an empty log", () =>
  started("lecture-1", "a-copy-by-hand", async (room) => {
    const { lagging } = await withLaggingReplica(room);
    const offered = () => room.act()?.byHand?.request?.candidates?.find(({ site }) => site === lagging.site);
    const before = must(offered(), "a candidate");
    // The delay widens the gap between connecting and the first heartbeat.
    await room.press({ do: "link", from: lagging.site, to: "coordinator", oneWay: false, delayMs: 800 });
    lagging.close(true);
    await lagging.reopen();
    for (let ms = 0; ms < 5000; ms += 50) {
      await room.time.sleep(50);
      expect(offered() ?? before).toEqual(before);
    }
    expect(offered()).toEqual(before);
  }));

test("[L25] for a student who asks for help, the lab promotes the most advanced replica", () =>
  started("lecture-1", "a-copy-by-hand", async (room) => {
    (await askedTo(room, "crash")).close(false);
    (await askedTo(room, "promote")).tab()?.uplink.emit("assist", ["promote"]);
    await (await askedTo(room, "restart")).reopen();
    const {
      primaryChanges: { operatorMs } = {},
      notes: { mechanism },
    } = await resultOf(room);
    expect(operatorMs).toBeNull();
    expect(mechanism).toMatchObject({ caption: expect.stringContaining("the lab promoted") });
    expect(JSON.stringify(mechanism)).not.toContain("reacts in");
    expect(reported(room).notes).toBe("The lab promoted a replica in place of a student.");
    expect(room.snapshot().teacher?.say).toMatch(/^The lab promoted \w+\./);
  }));

test("[L43] a follower that returns early does not show that two of four can elect a leader", () =>
  started("lecture-4", "four-lose-two", async (room) => {
    const follower = await askedTo(room, "crash");
    follower.close(true);
    await room.until(() => room.act()?.byHand === undefined, 10_000);
    (await askedTo(room, "crash")).close(true);
    await follower.reopen();
    expect(await resultOf(room)).toMatchObject({ verdict: { truth: null, inconclusive: "disturbed" } });
  }));

test("two students who close their tabs seconds apart cause one election", () =>
  inActOf(
    "lecture-4",
    "five-lose-two",
    async (room) => {
      expect(await play(room)).toMatchObject({ verdict: { truth: 1 }, primaryChanges: { count: 1 } });
    },
    5,
  ));

/** Closes the asked student's tab, and returns who is asked 12 s later. */
async function afterLeaving(room: Room, phone: Phone) {
  phone.close(true);
  await room.time.sleep(12_000);
  return phoneOf(room, room.act()?.byHand?.sites[0]);
}

test("[L26] a student who leaves while on call is replaced with a new deadline, but not one who reloads", () =>
  started("lecture-1", "a-copy-by-hand", async (room) => {
    (await askedTo(room, "crash")).close(true);
    const { phone, id } = await nextRequest(room, "promote");
    phone.close(true);
    await room.time.sleep(3000);
    await phone.reopen();
    expect(room.act()?.byHand?.sites).toEqual([phone.site]);
    const substitute = await afterLeaving(room, phone);
    expect.soft(room.snapshot().teacher?.stalled).toBeUndefined();
    expect(substitute.site).not.toBe(phone.site);
    // The first student's deadline passes.
    await room.time.sleep(20_000);
    expect(await send(substitute, id, substitute.site)).toBe(true);
  }));

test("the teacher is told that too few sites are left if no replica can be promoted", () =>
  started("lecture-1", "a-copy-by-hand", async (room) => {
    await askedTo(room, "crash");
    for (const phone of room.phones) phone.close(true);
    await room.time.sleep(15_000);
    expect(room.snapshot().teacher?.stalled?.missing).toHaveLength(3);
  }));

test("[L26] an idle student sets the second price for one who has left", () =>
  started("lecture-3", "old-price", async (room) => {
    await (await nextRequest(room, "op")).decide(20);
    const { phone, id } = await nextRequest(room, "op");
    expect(await send(await afterLeaving(room, phone), id, 30)).toBe(true);
    expect(await resultOf(room)).toMatchObject({
      verdict: { truth: 1 },
      values: [{ value: 20 }, { value: 30 }],
    });
  }));

test("[L26] nobody can stand in for the only site with a fast clock", () =>
  started("lecture-3", "old-price", async (room) => {
    const { phone } = await nextRequest(room, "op");
    expect((await afterLeaving(room, phone)).site).toBe(phone.site);
    expect(await resultOf(room)).toMatchObject({ verdict: { truth: null } });
  }));

test("[L43] the result names the fault that Next skipped", () =>
  started("hands-on", "close-the-tab", async (room) => {
    await room.time.sleep(3000);
    await room.press({ do: "next" });
    await room.time.sleep(3000);
    await play(room);
    expect(reported(room).notes).toContain("The act ended before the step in which the primary crashes.");
  }));
