import { must } from "@/lib/kernel/assert";
import type { HandStep } from "@/lib/protocol/lab/hand-step";
import { lessonNamed } from "@/lib/teaching/lesson/bundled/all";
import type { Lesson } from "@/lib/teaching/lesson/schema";
import { inRoom, type Room } from "../soak/class/room";
import { obedient } from "../soak/class/student";
import { lessonWith } from "../support/lessons";

/** Students who do as they are asked, starting at the act's prediction. No invariant may break. */
export function inAct(id: string, script: (room: Room) => Promise<void>, students = 4): Promise<void> {
  return inActOf(lessonWith(id), id, script, students);
}

/** The same in a given lesson, or in the bundled one with this id. */
export async function inActOf(
  lesson: Lesson | string,
  id: string,
  script: (room: Room) => Promise<void>,
  students = 4,
  habits = obedient,
): Promise<void> {
  const played = typeof lesson === "string" ? must(lessonNamed(lesson), "a bundled lesson") : lesson;
  await inRoom({ lesson: played, seed: 1, students, habits }, async (room) => {
    await room.press({ do: "act", id, step: "predict" });
    await room.time.sleep(5000);
    await script(room);
  });
}

export async function resultOf(room: Room) {
  await room.until(() => room.result() !== null, 300_000);
  await room.time.sleep(5000);
  return must(room.result(), "the act shows a result");
}

export async function play(room: Room) {
  await room.press({ do: "next" });
  return resultOf(room);
}

export function phoneOf({ phones }: Room, city: string | null | undefined) {
  return must(
    phones.find(({ site }) => site === city),
    "a student's city",
  );
}

export async function askedTo(room: Room, verb: HandStep["do"]) {
  await room.until(() => room.act()?.byHand?.do === verb, 120_000);
  return phoneOf(room, room.act()?.byHand?.sites[0]);
}
