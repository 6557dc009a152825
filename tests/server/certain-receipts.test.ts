import { expect, test } from "vitest";
import { presets } from "@/lib/cluster/presets/all";
import { must } from "@/lib/kernel/assert";
import { lessonNamed } from "@/lib/teaching/lesson/bundled/all";
import { runCommand } from "@/server/lab/commands";
import { parseCase } from "../soak/claims/case";
import { playInLab, type Room } from "../soak/claims/lab";
import { playClass } from "../soak/class/play";
import { inRoom } from "../soak/class/room";
import { obedient } from "../soak/class/student";
import { play } from "./in-act";

const pair = "dynamodb-global-tables 2 quiet";
const receiptsAt = ({ phones }: Room, index: number) => phones[index]?.tab()?.view()?.lost;
const lostWritesIn = ({ lab }: Room) => must(lab.snapshot().pods[0], "a pod").figures.lostWrites;

async function voteInTurn({ phones, time }: Room, ...order: readonly number[]): Promise<void> {
  for (const index of order) {
    await must(phones[index]?.tab(), "an open tab").run({ f: "increment", key: "votes", by: 1 });
    await time.sleep(300);
  }
}

async function command({ lab, time }: Room, verb: object): Promise<void> {
  expect(await runCommand(lab, verb)).toMatchObject({ ok: true });
  await time.sleep(6000);
}

test("under Raft, a vote that is retried at the new leader gets no receipt", async () => {
  const lesson = must(lessonNamed("lecture-4"), "a bundled lesson");
  await inRoom({ lesson, seed: 2, students: 6, habits: obedient, isWatched: true }, async (room) => {
    await room.press({ do: "act", id: "choose-an-architecture", step: "predict" });
    await room.time.sleep(5000);
    await room.press({ do: "closeChoice", option: 1 });
    expect((await play(room)).writes.lost).toBe(0);
  });
});

test("a vote that has lost at one site gets no receipt while another can still build on it", () =>
  playInLab(parseCase(pair), async (room) => {
    const [to, from] = room.phones.map(({ site }) => site);
    await command(room, { do: "link", from: to, to: from, oneWay: true, delayMs: 1000 });
    await command(room, { do: "cut", from, to, oneWay: true });
    await voteInTurn(room, 0, 1);
    await room.time.sleep(5000);
    expect(lostWritesIn(room)).toBe(1);
    expect(receiptsAt(room, 0)).toEqual([]);
    await voteInTurn(room, 0);
    await command(room, { do: "heal" });
    expect([0, 1].map((index) => receiptsAt(room, index)?.length)).toEqual([0, 1]);
  }));

test("a receipt keeps its cause when its author wins the next partition", () =>
  playInLab(parseCase(`${pair} | partition A | 1s`), async (room) => {
    await voteInTurn(room, 0, 1);
    await command(room, { do: "heal" });
    const first = receiptsAt(room, 0);
    expect(first).toMatchObject([{ why: { kind: "other-side" } }]);
    await command(room, { do: "partition", groups: [[room.phones[0]?.site]] });
    await voteInTurn(room, 1, 0);
    await command(room, { do: "heal" });
    expect(receiptsAt(room, 0)).toEqual(first);
    expect(receiptsAt(room, 1)).toMatchObject([{ why: { kind: "other-side" } }]);
  }));

test("a write that a change of architecture left behind gets its receipt", () =>
  playInLab(parseCase(`${pair} | partition A | 1s`), async (room) => {
    await voteInTurn(room, 0, 1);
    await command(room, { do: "configure", cluster: { preset: "single" }, force: true });
    await room.time.sleep(20_000);
    await command(room, { do: "heal" });
    expect([0, 1].flatMap((index) => receiptsAt(room, index))).toHaveLength(1);
  }));

test.each([
  { next: "is promoted again", verbs: [{ do: "crash", site: "frankfurt" }, { do: "heal" }], receipts: 0 },
  { next: "rejoins", verbs: [{ do: "heal" }], receipts: 1 },
])("a vote at a deposed primary has no receipt before that site $next", ({ verbs, receipts }) =>
  playInLab(parseCase("postgres-async 2 quiet | isolate A"), async (room) => {
    await voteInTurn(room, 0);
    await room.time.sleep(15_000);
    expect(lostWritesIn(room)).toBe(1);
    expect(receiptsAt(room, 0)).toEqual([]);
    for (const verb of verbs) await command(room, verb);
    await room.time.sleep(10_000);
    expect([lostWritesIn(room), receiptsAt(room, 0)?.length]).toEqual([receipts, receipts]);
  }),
);

test("a vote that a crash took before it was flushed gets its receipt", () =>
  playInLab(parseCase("postgres-async 3 quiet"), async (room) => {
    await command(room, { do: "configure", cluster: { ack: "off" } });
    await command(room, { do: "partition", groups: [["mumbai"]] });
    await command(room, { do: "disk", site: "mumbai", delayMs: 20_000 });
    await voteInTurn(room, 0);
    await command(room, { do: "crash", site: "mumbai" });
    await command(room, { do: "repair" });
    await voteInTurn(room, 1);
    await room.time.sleep(5000);
    expect(receiptsAt(room, 0)).toHaveLength(1);
  }));

test("a vote gets no receipt while an offline phone can still build on it", () =>
  playInLab(parseCase("dynamodb-global-tables 3 quiet | partition AB | 1s"), async (room) => {
    await voteInTurn(room, 0, 2);
    await room.time.sleep(3000);
    room.phones[1]?.setOffline(true);
    await command(room, { do: "heal" });
    await room.time.sleep(10_000);
    expect(receiptsAt(room, 0)).toEqual([]);
    await voteInTurn(room, 1);
    room.phones[1]?.setOffline(false);
    await room.time.sleep(20_000);
    expect([0, 1, 2].map((index) => receiptsAt(room, index)?.length)).toEqual([0, 0, 1]);
  }));

test.each(presets.map(({ name, sites }) => `${name} ${Math.max(3, sites)} quiet | isolate A`))(
  "every lost write has its receipt once the cluster has healed: %s",
  (text) =>
    playInLab(parseCase(text), async (room) => {
      for (const phone of room.phones) void phone.tab()?.run({ f: "put", key: "x", value: phone.site });
      await room.time.sleep(20_000);
      await command(room, { do: "repair" });
      await room.time.sleep(20_000);
      expect(room.phones.flatMap((_, index) => receiptsAt(room, index))).toHaveLength(lostWritesIn(room));
    }),
);

test("a returning primary gets no receipt from a result that is still waiting for it", async () => {
  const lesson = must(lessonNamed("hands-on"), "a bundled lesson");
  expect((await playClass({ lesson, seed: 361_506_523, hasTurnover: true })).violations).toEqual([]);
});
