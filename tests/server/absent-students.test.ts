import { expect, test } from "vitest";
import { studentsPolled } from "@/app/(class)/_shared/lab/attendance";
import { describeVoting } from "@/app/(class)/screen/_components/live-map";
import { must } from "@/lib/kernel/assert";
import { total } from "@/lib/teaching/lesson/poll-snapshot";
import { classReportOf } from "@/server/lab/class/report";
import { runCommand } from "@/server/lab/commands";
import type { Room } from "../soak/class/room";
import { seat } from "../soak/class/room";
import { inAct, play } from "./in-act";

const labOf = ({ server }: Room) => must(server.process(), "a running server").lab;

test("the turnout counts a student who answered and left, and one who has just joined", () =>
  inAct("close-the-tab", async (room) => {
    await room.until(() => room.act()?.answered === 4, 60_000);
    must(room.phones[3], "a phone").close(true);
    await seat(room, false);
    await room.time.sleep(2000);
    const snapshot = labOf(room).snapshot();
    expect([snapshot.lesson?.act?.answered, studentsPolled(snapshot)]).toEqual([4, 5]);
  }));

test("the report still counts students who were removed after an act", () =>
  inAct("close-the-tab", async (room) => {
    await room.until(() => room.act()?.answered === 4, 60_000);
    await play(room);
    await runCommand(labOf(room), { do: "kick", site: "tokyo" });
    expect(classReportOf(labOf(room).state())?.students).toBe(4);
  }));

test("the report counts a removed student who never answered", () =>
  inAct("close-the-tab", async (room) => {
    await seat(room, false);
    await room.press({ do: "act", id: "close-the-tab", step: "predict" });
    await play(room);
    const lab = labOf(room);
    await runCommand(lab, { do: "kick", site: must(lab.state().seats.at(-1), "a seat").site });
    const report = must(classReportOf(lab.state()), "a report");
    expect(total(report.acts[0]?.expected ?? [])).toBeLessThan(5);
    expect(report.students).toBe(5);
  }));

test("a newcomer does not inherit the votes of a student who was removed", () =>
  inAct("close-the-tab", async (room) => {
    await play(room);
    const lab = labOf(room);
    expect(lab.pods()[0]?.counts().savedBySeat().tokyo).toBeGreaterThan(0);
    await runCommand(lab, { do: "kick", site: "tokyo" });
    expect(await lab.seating.claim({})).toMatchObject({ value: { site: "tokyo", number: 2 } });
  }));

test("a paused class is not asked to vote", () =>
  inAct("offline-lww", async (room) => {
    await room.press({ do: "next" });
    const prompt = () => describeVoting(labOf(room).snapshot());
    expect(await room.until(() => prompt() === "Vote now.", 120_000)).toBe(true);
    await room.press({ do: "freeze" });
    expect(prompt()).toBeNull();
  }));
