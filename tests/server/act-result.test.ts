import { expect, test } from "vitest";
import { accountOf, isPlayed } from "@/app/_shared/results/wording";
import { must } from "@/lib/kernel/assert";
import { verbSchema } from "@/lib/protocol/verb";
import type { Lesson } from "@/lib/teaching/lesson/schema";
import { runCommand } from "@/server/lab/commands";
import type { Room } from "../soak/class/room";
import { lessonWith, ownLesson } from "../support/lessons";
import { askedTo, inAct, inActOf, phoneOf, play, resultOf } from "./in-act";

async function perform({ server }: Room, verb: object): Promise<void> {
  const answer = await runCommand(must(server.process(), "a server").lab, verbSchema.parse(verb));
  expect(answer.ok).toBe(true);
}

const withoutRestarts = (lesson: Lesson): Lesson => ({
  ...lesson,
  acts: lesson.acts.map((act) => ({
    ...act,
    break: act.break.filter((step) => step.do !== "restart"),
    seeMs: 13_000,
  })),
});

const accountIn = (room: Room) => accountOf(must(room.report().acts.find(isPlayed), "a result"), String);

test("[L40] an outage that only the repair ends is still down, for as long as it was watched", () =>
  inActOf(withoutRestarts(lessonWith("four-lose-two")), "four-lose-two", async (room) => {
    await play(room);
    await room.time.sleep(20_000);
    expect(room.snapshot().pods[0]?.outage?.firstOkMs).toBeTypeOf("number");
    expect(accountIn(room).headline[0]).toMatch(/^Still down after 13\.\d s/);
  }));

test("[L40] writes made while the result is awaited are served, but not counted", () =>
  inAct("old-price", async (room) => {
    await room.press({ do: "next" });
    await room.until(() => room.act()?.step === "explain", 60_000);
    for (const site of room.snapshot().pods[0]?.view.members ?? [])
      await perform(room, { do: "op", session: "late", site, op: { f: "put", key: "late", value: site } });
    expect(await resultOf(room)).toMatchObject({ writes: { saved: 2, lost: 1, conflicts: 1 } });
    expect(room.snapshot().pods[0]?.figures.writesOk).toBe(5);
  }));

test("[L41] a loss long after the result does not appear under the answer that nothing was lost", () =>
  inAct("fencing-and-sync", async (room) => {
    const shown = await play(room);
    expect(shown).toMatchObject({ writes: { lost: 0 }, verdict: { truth: 0 } });
    await room.time.sleep(15_000);
    const sites = room.snapshot().pods[0]?.view.members ?? [];
    for (const site of sites) await perform(room, { do: "crash", site, disk: "lost" });
    for (const site of sites) await perform(room, { do: "restart", site });
    await room.time.sleep(15_000);
    expect(room.snapshot().pods[0]?.figures.lostWrites).toBeGreaterThan(0);
    expect(room.result()).toEqual(shown);
  }));

test("[L41] losses that returning phones reveal are marked, however late", () =>
  inAct("offline-lww", async (room) => {
    await room.press({ do: "next" });
    await askedTo(room, "isolate");
    const away = room.phones.filter(({ site }) => room.act()?.byHand?.sites.includes(site));
    await room.time.sleep(1000);
    for (const phone of away) phone.setOffline(true);
    expect(await resultOf(room)).toMatchObject({ verdict: { truth: null }, writes: { lost: 0 } });
    await room.time.sleep(30_000);
    for (const phone of away) phone.setOffline(false);
    await room.time.sleep(20_000);
    expect(room.result()?.writes.lost).toBeGreaterThan(0);
    expect(room.result()?.verdict.truth).toBe(1);
  }));

test("[L41] a receipt names the side that won in the end, when a late phone changes the winner", () =>
  inAct("offline-lww", async (room) => {
    await room.press({ do: "next" });
    await askedTo(room, "isolate");
    const away = room.phones.filter(({ site }) => room.act()?.byHand?.sites.includes(site));
    const [early, late] = [must(away[0], "a phone"), must(away[1], "another")];
    const online = must(
      room.phones.find((phone) => !away.includes(phone)),
      "a phone that stays online",
    );
    const winners = () =>
      online
        .tab()
        ?.view()
        ?.lossCauses.map(({ why }) => "by" in why && why.by);
    await room.time.sleep(1000);
    for (const phone of away) phone.setOffline(true);
    await room.until(() => room.act()?.byHand?.do === "heal", 300_000);
    for (const phone of [early, late]) {
      await phone.tab()?.run({ f: "increment", key: "votes", by: 1 });
      await room.time.sleep(500);
    }
    early.setOffline(false);
    await resultOf(room);
    expect(winners()).toContain(early.site);
    late.setOffline(false);
    await room.time.sleep(20_000);
    expect(winners()).toContain(late.site);
    expect(winners()).not.toContain(early.site);
  }));

test.each(["during", "after"])("[L41] a site that returns %s its act is named, and the times stay", (when) =>
  inActOf(ownLesson, "leader-dies", async (room) => {
    await room.press({ do: "next" });
    const primary = await askedTo(room, "crash");
    primary.close(true);
    const { missing, outage, waits, failover, writes } = await resultOf(room);
    expect(missing).toEqual([primary.site]);
    if (when === "after") await room.press({ do: "next" });
    await room.time.sleep(20_000);
    await primary.reopen();
    await room.time.sleep(15_000);
    expect(room.report().acts[0]?.result).toMatchObject({
      waits: { worstMs: waits.worstMs },
      failover,
      writes: { saved: writes.saved },
      verdict: { truth: 1 },
    });
    expect(room.report().acts[0]?.result?.outage).toEqual(outage);
    expect(accountIn(room).notes).toBe(`Updated: ${primary.site} has now reported.`);
  }),
);

test("[L41] a phone that locked after the result is not missing once a late site has returned", () =>
  inActOf(ownLesson, "leader-dies", async (room) => {
    await room.press({ do: "next" });
    const primary = await askedTo(room, "crash");
    primary.close(true);
    const { missing, failover } = await resultOf(room);
    expect(missing).toEqual([primary.site]);
    const replica = room
      .snapshot()
      .pods[0]?.view.members.find((site) => site !== primary.site && site !== failover?.to);
    phoneOf(room, replica).setLocked(true);
    await room.time.sleep(15_000);
    await primary.reopen();
    await room.time.sleep(15_000);
    expect(room.result()?.missing).toEqual([]);
  }));
