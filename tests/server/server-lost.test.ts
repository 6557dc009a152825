import { expect, test } from "vitest";
import { feedbackLines } from "@/app/(class)/lab/_components/feedback-lines";
import { must } from "@/lib/kernel/assert";
import { lessonNamed } from "@/lib/teaching/lesson/bundled/all";
import type { Act } from "@/lib/teaching/lesson/schema";
import type { Phone } from "../soak/class/phone";
import { inRoom, type Room } from "../soak/class/room";
import { obedient } from "../soak/class/student";
import { resultOf } from "./in-act";

/** Four students vote freely, by default under last-write-wins, and the lab injects no fault. */
async function whileVoting(script: (room: Room) => Promise<void>, cluster?: Act["cluster"]): Promise<void> {
  const handsOn = must(lessonNamed("hands-on"), "a bundled lesson");
  const lww = must(
    handsOn.acts.find(({ id }) => id === "offline-lww"),
    "a bundled act",
  );
  const act = {
    ...lww,
    cluster: cluster ?? lww.cluster,
    task: { ...lww.task, apartMs: undefined },
    predict: null,
    break: [{ afterMs: 45_000, do: "heal" as const }],
  };
  const lesson = { ...handsOn, acts: [act] };
  await inRoom({ lesson, seed: 1, students: 4, habits: obedient }, async (room) => {
    await room.press({ do: "act", id: act.id, step: "break" });
    await room.time.sleep(8000);
    await script(room);
  });
}

async function loseServer(room: Room, phones: readonly Phone[], network?: string): Promise<void> {
  for (const phone of phones) phone.setNetwork({ hasServer: false, name: network });
  await room.time.sleep(18_000);
  for (const phone of phones) {
    const view = must(phone.tab()?.view(), "a running seat");
    expect(view.offline).toBeNull();
    const [line] = feedbackLines(view, { nameOf: String, cut: null, cutSince: null });
    expect(line?.text).toBe("The lab server is unreachable");
  }
  for (const phone of phones) phone.setNetwork({ hasServer: true });
}

test.each([1, 4])("%i of four phones lose only the server, which is no partition", (count) =>
  whileVoting(async (room) => {
    await loseServer(room, room.phones.slice(0, count));
    const { partition: { sides = [] } = {}, merge: { votes: merges = null } = {} } = await resultOf(room);
    expect({ sides, merges }).toEqual({ sides: [], merges: null });
  }),
);

test("two phones that reach only each other are one side", () =>
  whileVoting(async (room) => {
    const pairs = [room.phones.slice(0, 2), room.phones.slice(2)] as const;
    await loseServer(room, pairs[0], "hotspot");
    const { partition: { sides = [] } = {}, merge: { votes: merges = null } = {} } = await resultOf(room);
    expect(new Set(sides.map(({ sites }) => new Set(sites)))).toEqual(
      new Set(pairs.map((pair) => new Set(pair.map(({ site }) => site)))),
    );
    expect(merges?.bySide).toHaveLength(2);
  }));

test("a phone that is offline while the others have lost the server is the only one apart", () =>
  whileVoting(async (room) => {
    const [offline, ...others] = room.phones;
    offline?.setOffline(true);
    await loseServer(room, others);
    offline?.setOffline(false);
    const { partition: { sides = [] } = {} } = await resultOf(room);
    expect(sides).toMatchObject([{ name: "The rest" }, { sites: [offline?.site] }]);
  }));

const twoReplicas = { mode: "quorum", quorum: { n: 2, r: 1, w: 1, sloppy: true } } as const;

test("with two replicas on four sites, losing only the server is no partition", () =>
  whileVoting(async (room) => {
    await loseServer(room, room.phones);
    const { partition: { sides = [] } = {} } = await resultOf(room);
    expect(sides).toEqual([]);
  }, twoReplicas));

test("with two replicas on four sites, an offline phone is the only one apart", () =>
  whileVoting(async (room) => {
    const [offline, ...others] = room.phones;
    offline?.setOffline(true);
    await loseServer(room, others);
    offline?.setOffline(false);
    const { partition: { sides = [] } = {} } = await resultOf(room);
    expect(sides).toMatchObject([{ name: "The rest" }, { sites: [offline?.site] }]);
  }, twoReplicas));
