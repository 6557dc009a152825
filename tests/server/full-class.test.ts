import { expect, test } from "vitest";
import type { LabLog } from "@/server/lab/log";
import { createLabLog } from "@/server/lab/log";
import { must } from "../../lib/kernel/assert";
import type { PodId } from "../../lib/protocol/ids";
import { seatNameOf } from "../../lib/protocol/seat-name";
import type { ControlSocket } from "../../server/gateway/rooms";
import { classCities } from "../../server/lab/class/rotation";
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

test("an older log's count of a city's students may include its bot, which is not counted", async () => {
  const log = await logOfNewLesson();
  const seating = seatingOf(log);
  await Promise.all(Array.from({ length: 4 }, () => seating.claim({})));
  const { cluster } = log.state();
  const here = classCities(log.state(), () => true).map((city, i) => ({
    ...city,
    students: i === 0 ? 2 : 1,
  }));
  await log.commit({ type: "lesson", event: { type: "next", atMs: 0, here } });
  const act = { id: "leader-dies", cluster, customers: [] };
  const sites = here.map(({ site }) => site);
  await log.commit({ type: "pod-opened", pod: "pod-1" as PodId, sites, atMs: 0, act });
  expect(log.state().class?.lessonState.run?.attendance).toBe(4);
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
  await log.commit({ type: "lesson", event: { type: "next", atMs: 0, here } });
  const act = { id: "leader-dies", cluster, customers: [] };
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
