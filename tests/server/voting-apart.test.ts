import { expect, test } from "vitest";
import { readingsOf } from "@/app/(class)/lab/_components/site-panel/readings";
import { must } from "@/lib/kernel/assert";
import { totalOfSide } from "@/lib/protocol/lab/merge";
import { firstVotes } from "@/lib/teaching/lesson/acts/parts";
import { lessonNamed } from "@/lib/teaching/lesson/bundled/all";
import type { Lesson } from "@/lib/teaching/lesson/schema";
import type { Phone } from "../soak/class/phone";
import { inRoom, type Room, type RoomOptions } from "../soak/class/room";
import { obedient } from "../soak/class/student";
import { shortLesson } from "../support/lessons";

const named = (id: string) => must(lessonNamed(id), "a bundled lesson");

async function inAct(id: string, options: Partial<RoomOptions>, script: (room: Room) => Promise<void>) {
  const defaults = { lesson: named("hands-on"), seed: 1, students: 6, habits: obedient };
  await inRoom({ ...defaults, ...options }, async (room) => {
    await room.press({ do: "act", id, step: "predict" });
    await room.time.sleep(5000);
    await room.press({ do: "next" });
    await script(room);
  });
}

async function resultOf(room: Room) {
  await room.until(() => room.result() !== null, 300_000);
  return must(room.result(), "the act shows a result");
}

const actOn = (phone: Phone) => phone.tab()?.view()?.act;
const savedVotes = ({ ledger }: Room) => ledger.writes.filter(({ status }) => status === "ok").length;

/** Cast = kept + lost, a side's votes are kept or lost together, and every site holds the kept total. */
async function expectFiguresToAddUp(room: Room): Promise<void> {
  const {
    merge: { votes: merges = null, rule: mergeRule } = {},
    writes: { lost: lostWrites },
    verdict: { inconclusive },
  } = await resultOf(room);
  const { cast, lww, crdt, bySide } = must(merges, "two sides have voted");
  const kept = mergeRule === "crdt" ? crdt : lww;
  expect(inconclusive).toBeNull();
  expect([cast, crdt, kept + lostWrites]).toEqual(Array(3).fill(savedVotes(room)));
  expect(bySide.filter((side) => side.kept > 0)).toMatchObject([{ cast: lww, kept: lww }]);
  const views = room.phones.map((phone) => phone.tab()?.view());
  const totals = views.flatMap((view) => (view?.part === "site" ? view.engine.keys.votes?.value : []));
  expect([...new Set(totals)]).toEqual([kept + (room.act()?.voting?.before ?? 0)]);
}

const runs = [2, 3, 6, 12].flatMap((students, seed) => [
  { id: "offline-lww", lesson: named("hands-on"), students, seed },
  { id: "offline-crdt", lesson: named("hands-on"), students, seed },
  { id: "room-splits", lesson: shortLesson, students, seed },
]);

test.each(runs)("[L32] the figures of $id add up with $students students", ({ id, ...options }) =>
  inAct(id, options, expectFiguresToAddUp),
);

test("[L32] clients vote on the connected side, even if their city's site is offline", () => {
  const lesson = named("hands-on");
  const acts = lesson.acts.map((act) => ({ ...act, cities: 4 }));
  return inAct("offline-lww", { lesson: { ...lesson, acts }, students: 12 }, async (room) => {
    await expectFiguresToAddUp(room);
    expect(savedVotes(room)).toBe(room.ledger.writes.length);
  });
});

test.each([4, 11])("[L30] the latest total is not the largest with %i students", (students) =>
  inAct("offline-lww", { students }, async (room) => {
    const {
      merge: { votes: merges = null } = {},
      notes: { mechanism },
    } = await resultOf(room);
    const largest = Math.max(...(merges?.siblings ?? []));
    expect(merges?.lww).toBeLessThan(largest);
    const sides = mechanism?.kind === "lww-votes" ? mechanism.sides : [];
    expect(sides.filter(({ name }) => name === "Online").map(totalOfSide)).toEqual([
      largest + firstVotes.length,
    ]);
  }),
);

test.each([4, 11])("[L32] a CRDT counts the votes of %i students at their own sites", (students) =>
  inAct("offline-crdt", { students }, async (room) => {
    const {
      notes: { mechanism },
    } = await resultOf(room);
    const { sides, before } = must(mechanism?.kind === "crdt-votes" ? mechanism : null, "the merge's sides");
    const scripted = room.phones.map((phone) => {
      const view = must(phone.tab()?.view(), "an open page");
      const value = room.ledger.writes.filter(({ site }) => site === phone.site).length;
      const [reading] = readingsOf(view, must(view.act, "the act").task, String);
      const own = Number(reading?.cells?.find(({ name }) => name === "Your site")?.value ?? 0);
      for (const { total, crdt } of sides) if (total?.sites.join() === phone.site) expect(crdt).toBe(value);
      return own - value;
    });
    expect(scripted.filter((count) => count !== 0).sort()).toEqual([2, 3]);
    expect(before).toBe(5);
  }),
);

const ignoresRequests = { ...obedient, request: { ignore: 1, assist: 0 } };

async function firstAsked(room: Room): Promise<Phone> {
  await room.until(() => room.phones.some((phone) => phone.tab()?.view()?.prompt === "go-offline"), 30_000);
  return must(
    room.phones.find((phone) => phone.tab()?.view()?.prompt === "go-offline"),
    "a phone is asked",
  );
}

test("[L30] [L31] an offline phone votes alone, asks to reconnect and stays cut off until the others have voted", () =>
  inAct("offline-lww", { habits: ignoresRequests }, async (room) => {
    const phone = await firstAsked(room);
    phone.setOffline(true);
    await room.time.sleep(10_000);
    expect(room.phones.filter((each) => actOn(each)?.voting?.is === "open")).toEqual([phone]);
    await room.time.sleep(16_000);
    expect(phone.tab()?.view()).toMatchObject({ act: { voting: { is: "closed" } }, prompt: "reconnect" });
    phone.setOffline(false);
    await room.until(() => room.act()?.voting?.is === "closed", 60_000);
    expect(room.act()?.heldOffline).toEqual([phone.site]);
    expect(phone.tab()?.view()).toMatchObject({ act: { voting: { is: "closed" } }, prompt: null });
    await expectFiguresToAddUp(room);
  }));

test("[L31] a phone that is back before the lab has missed it has not voted", () =>
  inAct("offline-lww", { habits: ignoresRequests }, async (room) => {
    const phone = await firstAsked(room);
    phone.setOffline(true);
    await room.time.sleep(2000);
    phone.setOffline(false);
    await room.time.sleep(8000);
    expect([savedVotes(room), phone.tab()?.view()?.prompt]).toEqual([0, "go-offline"]);
  }));

test("[L31] Next closes the buttons before anybody is reconnected", () =>
  inAct("offline-lww", {}, async (room) => {
    await room.until(() => room.act()?.voting?.is === "open", 60_000);
    await room.time.sleep(5000);
    await room.press({ do: "next" });
    expect([room.act()?.voting?.is, room.act()?.byHand]).toEqual(["closed", undefined]);
    await expectFiguresToAddUp(room);
  }));

test("[L31] voting closes for good if the teacher heals the network", () =>
  inAct("offline-crdt", {}, async (room) => {
    await room.until(() => room.act()?.voting?.is === "open", 60_000);
    await room.time.sleep(5000);
    await room.press({ do: "repair" });
    await room.time.sleep(1000);
    expect(await room.until(() => room.act()?.voting?.is !== "closed", 60_000)).toBe(false);
    await expectFiguresToAddUp(room);
  }));

test("[L6] pausing the class keeps the time that was left to vote", () =>
  inAct("offline-lww", {}, async (room) => {
    await room.until(() => room.act()?.voting?.is === "open", 60_000);
    await room.press({ do: "freeze" });
    await room.time.sleep(30_000);
    await room.press({ do: "unfreeze" });
    await room.time.sleep(10_000);
    expect(room.act()?.voting?.is).toBe("open");
  }));

test("[L30] a page that is reloaded while cut off keeps its count, and votes on", () =>
  inAct("offline-lww", { habits: ignoresRequests }, async (room) => {
    const phone = await firstAsked(room);
    const savedHere = () => phone.tab()?.view()?.offline?.saved ?? 0;
    await room.until(() => savedHere() >= 2, 60_000);
    phone.close(true);
    await phone.reopen();
    await room.time.sleep(1000);
    expect(savedHere()).toBeGreaterThanOrEqual(2);
    expect(actOn(phone)?.voting?.is).toBe("open");
  }));

test("[L33] voting opens again for a class that has not voted", () =>
  inAct("offline-lww", { habits: { ...obedient, abstains: 1 } }, async (room) => {
    expect(await room.until(() => room.act()?.voting?.is === "extended", 90_000)).toBe(true);
    await expectFiguresToAddUp(room);
  }));

test.each([1, 2, 3])(
  "a write made after a site has returned does not count for its side (seed %i)",
  (seed) => {
    const quorums = named("quorums");
    const act = must(
      quorums.acts.find(({ id }) => id === "the-smaller-side"),
      "a bundled act",
    );
    const byHand = { withinMs: 45_000 };
    const script = [
      { afterMs: 6000, do: "isolate", site: "$few", byHand },
      { afterMs: 15_000, do: "heal", byHand },
    ] as const;
    const lesson: Lesson = { ...quorums, acts: [{ ...act, break: [...script], seeMs: 3000 }] };
    return inAct(act.id, { lesson, seed, students: 5 }, async (room) => {
      const {
        partition: { sides = [] } = {},
        verdict: { truth },
      } = await resultOf(room);
      expect(sides.filter(({ canSave }) => canSave)).toMatchObject([{ name: "The rest" }]);
      expect(truth).toBe(1);
    });
  },
);
