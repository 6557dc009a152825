import { expect, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import { classReportOf } from "@/server/lab/class/report";
import { reduceLab } from "@/server/lab/state";
import { inRoom, type Room, seat } from "../soak/class/room";
import { obedient } from "../soak/class/student";
import { shortLesson } from "../support/lessons";
import { play } from "./in-act";

const lesson = shortLesson;
const labOf = ({ server }: Room) => must(server.process(), "a running server").lab;
const inLobby = (teach: (room: Room) => Promise<void>, students = 4) =>
  inRoom({ lesson, seed: 1, students, habits: obedient }, teach);

async function finish(room: Room): Promise<void> {
  while (!room.snapshot().lesson?.isOver) await room.press({ do: "skip" });
}

test("a finished lesson seats no newcomer until its teacher goes on, but its students return", () =>
  inLobby(async (room) => {
    await finish(room);
    const { seating, state } = labOf(room);
    expect(await seating.claim({})).toMatchObject({ error: { code: "LESSON_OVER" } });
    expect(state().seats).toHaveLength(4);

    const student = must(room.phones[0], "a phone");
    student.close(true);
    await room.time.sleep(1000);
    await student.reopen();
    expect(student.tab()).not.toBeNull();

    await room.press({ do: "back" });
    expect(await seating.claim({})).toMatchObject({ ok: true });
  }));

test("the report counts a student who joined during an act, but not one who left before the first", () =>
  inLobby(async (room) => {
    const leaver = must(room.phones[4], "a phone");
    leaver.close(true);
    await room.time.sleep(5000);
    expect(room.report().students).toBe(0);
    await room.press({ do: "next" });
    await room.time.sleep(5000);
    const latecomer = await seat(room, false);
    await play(room);
    const { students, cities } = room.report();
    expect(students).toBe(5);
    expect(cities.map(({ site }) => site)).toContain(latecomer.site);
    expect(cities.map(({ site }) => site)).not.toContain(leaver.site);
  }, 5));

test("the report counts a student whose phone was locked as the act began", () =>
  inLobby(async (room) => {
    const sleeper = must(room.phones[4], "a phone");
    sleeper.setLocked(true);
    await room.time.sleep(30_000);
    await room.press({ do: "next" });
    await room.until(() => room.report().students > 0, 2000);
    expect(room.report().students).toBe(4);
    sleeper.setLocked(false);
    await room.until(() => room.act()?.answered === 5, 60_000);
    expect(room.report().students).toBe(5);
  }, 5));

test("the report does not count seats that an earlier version gave out after the lesson", () =>
  inLobby(async (room) => {
    await room.press({ do: "next" });
    await room.time.sleep(5000);
    await play(room);
    await finish(room);
    let lab = labOf(room).state();
    const { seatId: id, site: shared, secretHash } = must(lab.seats[0], "a seat");
    for (const site of [shared, must(lab.sites.at(-1), "an empty city")]) {
      const seatId = `${id}${site}` as typeof id;
      const seated = { pod: null, site, number: 2, seatId, secretHash, isBot: false, atMs: 0 };
      lab = reduceLab(lab, { type: "seat-claimed", ...seated });
      lab = reduceLab(lab, { type: "incarnated", seatId, incarnation: 1, isClaim: true });
    }
    expect(classReportOf(lab)).toEqual({ ...room.report(), students: 4 });
  }));
