import { expect, test } from "vitest";
import type { LabLog } from "@/server/lab/log";
import { createLabLog } from "@/server/lab/log";
import { must } from "../../lib/kernel/assert";
import type { PodId } from "../../lib/protocol/ids";
import { seatNameOf } from "../../lib/protocol/seat-name";
import { conduct } from "../../lib/teaching/lesson/conductor";
import type { ControlSocket } from "../../server/gateway/rooms";
import { classCities } from "../../server/lab/class/rotation";
import { diff } from "../../server/lab/edits";
import { createSeating } from "../../server/lab/seating";
import { seatById } from "../../server/lab/seats";
import { foldLab } from "../../server/lab/state";
import type { Pod } from "../../server/pod/pod";
import { createLab, startServer } from "./harness";
import { createMemoryStore } from "./memory-store";

async function logOfNewLesson() {
  const store = createMemoryStore();
  const server = await startServer({ store });
  await createLab(server, { lesson: "taster" });
  await server.close();
  const [code] = (await store.labs()).keys();
  return createLabLog(store, foldLab(await store.read(must(code, "a lab"))));
}

function seatingOf(log: LabLog, wallMs = () => 0, saved: Record<string, number> = {}) {
  return createSeating({
    version: "test",
    log,
    pod: () => ({ counts: () => ({ savedBySeat: () => saved }) }) as unknown as Pod,
    openPod: async () => {},
    wallMs,
    checkStore: async () => {},
    onChange: () => {},
    onClaim: () => {},
    feedbackFor: () => ({ answer: null, lost: [] }),
    onError: (error) => expect.unreachable(String(error)),
  });
}

test("a student who shares a city with a bot runs its site, unless the phone is asleep", async () => {
  const log = await logOfNewLesson();
  await seatingOf(log).claim({}, true);
  const bot = must(log.state().seats[0], "the bot's seat");
  const student = { ...bot, isBot: false, number: bot.number + 1, turns: 1 };
  const lab = { ...log.state(), seats: [bot, student] };
  expect(classCities(lab, () => true)).toMatchObject([{ runner: student.number, isBot: false, students: 1 }]);
  expect(classCities(lab, (seat) => seat === bot)).toMatchObject([{ runner: bot.number, isBot: true }]);
});

test("a city's site goes to whoever has had the fewest turns, unless its runner is to keep it", async () => {
  const log = await logOfNewLesson();
  await seatingOf(log).claim({});
  const first = must(log.state().seats[0], "a seat");
  const lab = { ...log.state(), seats: [1, 0, 2].map((turns, i) => ({ ...first, number: i + 1, turns })) };
  expect(classCities(lab, () => true)).toMatchObject([{ runner: 2 }]);
  expect(classCities(lab, () => true, { [first.site]: 3 })).toMatchObject([{ runner: 3 }]);
});

test("a full class gives away a long-absent client's seat, but not their name or a site", async () => {
  const log = await logOfNewLesson();
  let nowMs = 0;
  const saved: Record<string, number> = {};
  const seating = seatingOf(log, () => nowMs, saved);
  const socket = { id: "page", emit: () => true } as unknown as ControlSocket;
  await Promise.all(Array.from({ length: 300 }, () => seating.claim({})));
  const { seats, cluster } = log.state();
  for (const { seatId } of seats) seating.enter(seatId, socket);
  const [runner, client] = [must(seats[0], "a runner"), must(seats[40], "a client")];
  for (const { seatId } of [runner, client]) seating.leave(seatId, socket.id, "transport close");
  const here = classCities(log.state(), () => true);
  const { lesson, lessonState } = must(log.state().class, "a lesson");
  const turn = conduct(lesson, lessonState, { type: "next", atMs: 0, here });
  await log.commit({ type: "lesson-changed", edits: diff(lessonState, turn.ok && turn.value.state) });
  const act = { id: "leader-dies", cluster, customers: [], runners: {} };
  await log.commit({ type: "pod-opened", pod: "pod-1" as PodId, sites: [runner.site], atMs: 0, act });
  saved[seatNameOf(client)] = 1;

  const full = { error: { code: "LAB_FULL" } };
  nowMs = 299_000;
  expect(await seating.claim({})).toMatchObject(full);
  nowMs = 300_000;
  await log.commit({ type: "locked", locked: true });
  expect((await seating.claim({})).ok).toBe(false);
  expect(seatById(log.state(), client.seatId), "a locked lab frees no seat").not.toBeNull();
  await log.commit({ type: "locked", locked: false });
  expect(await seating.claim({})).toMatchObject({ value: { site: client.site, number: 9 } });
  expect(seatById(log.state(), client.seatId)).toBeNull();
  expect(await seating.claim({})).toMatchObject(full);
});
