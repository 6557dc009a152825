import { expect, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import { runCommand } from "@/server/lab/commands";
import { inRoom, type Room } from "../soak/class/room";
import { obedient } from "../soak/class/student";
import { shortLesson } from "../support/lessons";

const lesson = shortLesson;
const labOf = ({ server }: Room) => must(server.process(), "the server is running").lab;

async function duringPartition(script: (room: Room) => Promise<void>): Promise<void> {
  await inRoom({ lesson, seed: 1, students: 4, habits: obedient }, async (room) => {
    await room.press({ do: "act", id: "room-splits", step: "break" });
    await room.until(() => room.act()?.step === "see", 60_000);
    await script(room);
  });
}

test("[L4] two consoles that press Next together advance one step", () =>
  duringPartition(async (room) => {
    const next = { do: "next", position: room.snapshot().teacher?.position };
    const answers = await Promise.all([next, next].map((command) => runCommand(labOf(room), command)));
    expect(answers).toMatchObject([{ ok: true }, { ok: true }]);
    expect(labOf(room).snapshot().teacher?.position).toBe("room-splits/explain");
  }));

test("[L2] naming an unknown act during a partition stores no result", () =>
  duringPartition(async (room) => {
    expect(await runCommand(labOf(room), { do: "act", id: "unknown" })).toMatchObject({ ok: false });
    await room.time.sleep(1000);
    expect(room.report().acts).toEqual([]);
  }));
