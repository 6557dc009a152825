import { openMergeCalls } from "@/lib/cluster/quickjs/for-rules";
import { assert, must } from "@/lib/kernel/assert";
import { limits } from "@/lib/protocol/limits";
import { citiesMeantFor } from "@/lib/teaching/lesson/formation";
import { entryAfter, runningOrder } from "@/lib/teaching/lesson/running-order";
import type { Act } from "@/lib/teaching/lesson/schema";
import { sitesFor } from "../soak/class/invariants";
import { type Button, playRoom, type Room, type RoomOptions } from "../soak/class/room";
import { glanceMs, type Habits, isVoting, obedient } from "../soak/class/student";
import type { Board, Moment } from "./board";
import { sample, selectMoments } from "./moments";

export type StoryOptions = Pick<RoomOptions, "lesson" | "students" | "seed" | "cities" | "seating"> & {
  /** Plays only the acts with these ids, without the lobby and the closing screen. */
  readonly acts?: readonly string[] | undefined;
  readonly includesOptional?: boolean;
  /** Called when the teacher has to step in. */
  readonly onWarning?: (line: string) => void;
};

const habits: Habits = { ...obedient, reactionSeconds: [2, 8] };
/** Long enough for the slowest student to answer. */
const predictMs = 10_000;
const resultMs = 5000;
/** Long enough for a new screen to reach every phone. */
const deliveryMs = 1500;
const patienceMs = 60_000;
const maxActMs = 900_000;

/** Plays a lesson with a class that obeys. The same options always give the same boards. */
export async function playBoards(options: StoryOptions): Promise<readonly Board[]> {
  await openMergeCalls();
  let boards: readonly Board[] = [];
  const { errors } = await playRoom({ ...options, habits, isWatched: true }, async (room) => {
    boards = await teach(room, options);
  });
  // The invariants are the soak test's business, and assume one student in each city.
  if (errors.length > 0) throw errors[0];
  return boards;
}

async function teach(
  room: Room,
  { lesson, acts, includesOptional, onWarning }: StoryOptions,
): Promise<readonly Board[]> {
  const students = [...room.phones];
  const boards: Board[] = [];
  const samples: Moment[] = [];
  const onward = { do: "next", skipOptional: !includesOptional } as const;
  let hasDiscussed = false;
  const endBoard = (act: string | null, title: string) =>
    boards.push({ act, title, ...selectMoments(samples.splice(0)) });

  async function watch(forMs: number, goesOn = () => true): Promise<void> {
    for (let ms = 0; ms < forMs && goesOn(); ms += glanceMs) {
      await room.time.sleep(glanceMs);
      samples.push(sample(room, students));
    }
  }

  async function press(button: Button): Promise<void> {
    const error = await room.press(button);
    assert(error === null, `${button.do} failed: ${error}`);
  }

  const teacher = () => must(room.snapshot().teacher, "the teacher's snapshot");

  async function show(): Promise<void> {
    const hasPoll = room.act()?.poll !== undefined || room.act()?.step === "predict";
    if (hasPoll) await room.time.sleep(predictMs);
    await watch(hasPoll ? glanceMs : deliveryMs);
  }

  /** Clicks through the screens that come before the next act. */
  async function showSlides(): Promise<void> {
    for (;;) {
      const { forward, moveOn } = teacher();
      const command = forward && (moveOn?.command ?? forward);
      if (command === undefined || command.do === "next") return;
      await press(command);
      await show();
    }
  }

  /** The stops before the next act. The simulated students answer no question there. */
  async function showStops(): Promise<void> {
    for (;;) {
      const { stop, act } = must(room.snapshot().lesson, "a lesson");
      const next = entryAfter(runningOrder(lesson), (stop ?? act)?.id, onward.skipOptional)?.stop;
      if (next === undefined || acts !== undefined) return;
      await press(onward);
      await show();
      await showSlides();
      endBoard(null, next.title);
    }
  }

  /** Only the first divided vote is discussed. `option` overrules the class, whose picks are random. */
  async function ask(option?: number): Promise<void> {
    while (room.act()?.step === "predict") {
      await show();
      const { forward = { do: "next" } as const, discussion, picks } = teacher();
      if (discussion === "suggested" && !hasDiscussed) {
        hasDiscussed = true;
        await press({ do: "discuss" });
      } else await press(picks && option !== undefined ? { do: "closeChoice", option } : forward);
    }
  }

  /** After a failed attempt, the class chooses once more. */
  async function play(act: Act): Promise<void> {
    await ask();
    await run(act);
    const { forward, moveOn } = teacher();
    if (forward !== undefined && moveOn !== undefined) {
      const passing = act.choice?.options.findIndex(({ passes }) => passes) ?? -1;
      await press(forward);
      await ask(passing === -1 ? undefined : passing);
      await run(act);
    }
    await showSlides();
  }

  async function run(act: Act): Promise<void> {
    while (isVoting(room.act())) {
      const isWaiting = () => room.act()?.blockedBy !== undefined || act.task.do === "merge";
      await watch(maxActMs, () => isVoting(room.act()) && !isWaiting());
      await watch(patienceMs, () => isVoting(room.act()) && isWaiting());
      const isStuck = isWaiting() || samples.length * glanceMs > maxActMs;
      if (!isVoting(room.act()) || !isStuck) continue;
      onWarning?.(`${act.id}: the teacher pressed Next, since the act did not go on by itself`);
      await press({ do: "next" });
    }
    await watch(patienceMs, () => room.result() === null && act.task.do !== "merge");
    await watch(resultMs);
  }

  if (acts === undefined) {
    await watch(glanceMs);
    await showSlides();
    endBoard(null, "Lobby");
  }
  for (const act of lesson.acts.filter(
    ({ id, optional }) => acts?.includes(id) ?? (includesOptional || !optional),
  )) {
    await showStops();
    const bots = await addBotsFor(act, room);
    if (bots > 0)
      onWarning?.(`${act.id}: too few sites, so the teacher added ${bots === 1 ? "a bot" : `${bots} bots`}`);
    await press(acts === undefined ? onward : { do: "act", id: act.id, step: "predict" });
    if (act.terms?.length)
      await press({ do: "slide", show: "terms", position: must(teacher().forward, "a way on").position });
    await play(act);
    endBoard(act.id, act.title);
  }
  if (acts === undefined) {
    await showStops();
    await press(onward);
    await watch(deliveryMs);
    await showSlides();
    endBoard(null, "Closing screen");
  }
  return boards;
}

/** Adds the bots that the console would offer for the act, and returns their number. */
async function addBotsFor(act: Act, { phones, addBot, time }: Room): Promise<number> {
  const before = phones.length;
  const cities = () => phones.map(({ site }) => site);
  const isShort = () => phones.length < citiesMeantFor(act) || sitesFor(act, cities()) === 0;
  while (phones.length < limits.sitesPerPod && isShort()) {
    await addBot();
    await time.sleep(glanceMs);
  }
  return phones.length - before;
}
