import { expect, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import { lessonNamed } from "@/lib/teaching/lesson/bundled/all";
import { allowances, runSeconds } from "@/lib/teaching/lesson/timing";
import type { Room } from "../soak/class/room";
import { obedient } from "../soak/class/student";
import { inActOf, play, resultOf } from "./in-act";

async function click(room: Room, direction: "forward" | "backward") {
  expect(await room.press(must(room.snapshot().teacher?.[direction], direction))).toBeNull();
  await room.time.sleep(1500);
  return room.snapshot().lesson?.recap;
}

async function endLesson(room: Room): Promise<void> {
  await room.press({ do: "act", id: "gitlab-2017", step: "predict" });
  await room.press({ do: "skip" });
  await room.press(must(room.snapshot().teacher?.moveOn, "a way to the results").command);
  await room.time.sleep(1500);
}

test("the recap turns through the pictures of the acts that were played", () =>
  inActOf("lecture-2", "no-fencing", async (room) => {
    await play(room);
    await room.press({ do: "act", id: "paused-primary", step: "predict" });
    await room.time.sleep(5000);
    await play(room);
    await endLesson(room);
    expect(await click(room, "forward")).toEqual({ act: "no-fencing", page: 0, pages: 2 });
    expect(await click(room, "forward")).toEqual({ act: "paused-primary", page: 1, pages: 2 });
    expect(room.snapshot().teacher?.forward).toBeUndefined();
    expect(await click(room, "backward")).toMatchObject({ page: 0 });
    expect(await click(room, "backward")).toBeUndefined();
  }));

test("the recap leaves out skipped acts and the picture of an inconclusive run", () =>
  inActOf("lecture-2", "single-thread-replay", async (room) => {
    await room.press({ do: "next" });
    await room.time.sleep(7000);
    expect(await play(room)).toMatchObject({
      verdict: { inconclusive: "cut-short" },
      notes: { mechanism: { kind: "lag" } },
    });
    await endLesson(room);
    expect(await click(room, "forward")).toBeUndefined();
    expect(room.snapshot().lesson?.slide).toBe("recap");
  }));

test.each([
  ["lecture-1", "choose-a-timeout"],
  ["lecture-3", "offline-lww"],
])("%s, %s runs within 10 s of the time in the plan", (lesson, id) =>
  inActOf(
    lesson,
    id,
    async (room) => {
      const act = must(
        lessonNamed(lesson)?.acts.find((each) => each.id === id),
        id,
      );
      await room.press({ do: "next" });
      await room.time.sleep(1000 * (runSeconds(act) - 10));
      expect(room.act()?.step).not.toBe("explain");
      await room.time.sleep(20_000);
      expect(room.act()?.step).toBe("explain");
      await resultOf(room);
    },
    4,
    { ...obedient, reactionSeconds: [allowances.byHand, allowances.byHand] },
  ),
);
