import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { classReportSchema } from "../../lib/protocol/lab/class-report";
import type { ActResult, LessonSnapshot } from "../../lib/protocol/lab/lesson";
import type { Lesson } from "../../lib/teaching/lesson/schema";
import { ownLesson, shortLesson } from "../support/lessons";
import {
  type Created,
  command,
  createLab,
  openConsole,
  startServer,
  type TestServer,
  until,
} from "./harness";

type Console = Awaited<ReturnType<typeof openConsole>>;
const bots = 6;
const quietMs = 3_000;

let server: TestServer;
beforeAll(async () => {
  server = await startServer();
});
afterAll(async () => {
  await server.close();
  expect(server.errors).toEqual([]);
});

/** A class of bots in the lobby of a lesson. */
async function openBotClass(lesson: Lesson): Promise<{ lab: Created; console: Console }> {
  const lab = await createLab(server, { lesson });
  const console = await openConsole(server, lab);
  await command(server, lab, { do: "addBots", count: bots });
  const here = () => console.picture?.cities.filter(({ isHere }) => isHere).length === bots;
  await until("the bots are there", here);
  return { lab, console };
}

async function runVerb(lab: Created, verb: object): Promise<void> {
  expect((await command(server, lab, verb)).body).toMatchObject({ ok: true });
}

/** Plays the current act using only Next, and waits for its result. */
async function play(lab: Created, console: Console, id: string): Promise<ActResult> {
  const act = () => console.picture?.lesson?.act ?? null;
  await until(`${id} begins`, () => act()?.id === id && act()?.step === "predict");
  await runVerb(lab, { do: "next" });
  await until(`${id} is explained`, () => act()?.step === "explain");
  const resultOf = ({ acts }: LessonSnapshot) => acts.find((each) => each.id === id)?.result ?? null;
  // Reconnected sites report late, so wait until the result is stable.
  let [before, sinceMs] = ["", performance.now()];
  return until(`${id} is measured`, () => {
    const result = console.picture?.lesson ? resultOf(console.picture.lesson) : null;
    const text = JSON.stringify(result);
    if (text !== before) [before, sinceMs] = [text, performance.now()];
    return performance.now() - sinceMs > quietMs ? result : null;
  });
}

const acts: readonly (readonly [string, (result: ActResult) => void])[] = [
  [
    "one-server",
    (result) => {
      expect(result).toMatchObject({ writes: { lost: 0 }, verdict: { truth: 1 } });
      expect(result.outage?.downMs).toBeGreaterThan(14_000);
    },
  ],
  [
    "leader-dies",
    (result) => {
      expect(result.writes.lost).toBeGreaterThanOrEqual(10);
      expect(result).toMatchObject({
        verdict: { truth: 1 },
        writes: { cause: expect.stringContaining("had not replicated them yet") },
      });
    },
  ],
  ["copy-first", ({ writes: { lost: lostWrites } }) => expect(lostWrites).toBe(0)],
  [
    "room-splits",
    ({ writes: { lost: lostWrites }, merge: { votes: merges = null } = {} }) => {
      expect(lostWrites).toBeGreaterThan(10);
      expect(merges?.crdt).toBe(merges?.cast);
    },
  ],
  ["same-with-a-crdt", ({ writes: { lost: lostWrites } }) => expect(lostWrites).toBe(0)],
  ["your-own-system", ({ writes: { lost: lostWrites } }) => expect(lostWrites).toBe(0)],
];

// Acts are independent and mostly idle, so each runs concurrently in its own lab.
describe.concurrent("a teacher rehearses with bots", { timeout: 240_000 }, () => {
  test.each(acts)("%s produces its expected result", async (id, shows) => {
    const { lab, console } = await openBotClass(ownLesson);
    await runVerb(lab, { do: "act", id });
    const result = await play(lab, console, id);
    shows(result);
    expect(result.notes.system).toBeNull();
    console.socket.close();
  });

  test("an act's result names the system actually used after reconfiguration", async () => {
    const { lab, console } = await openBotClass(ownLesson);
    await runVerb(lab, { do: "act", id: "leader-dies" });
    const own = () => console.picture?.lesson?.acts.find(({ id }) => id === "leader-dies")?.system;
    await until("the act begins", () => console.picture?.lesson?.act?.isForming === false);
    expect(own()).toBe("PostgreSQL, asynchronous");
    await runVerb(lab, { do: "configure", cluster: { preset: "postgres-sync" } });
    await runVerb(lab, { do: "next" });
    await runVerb(lab, { do: "next" });
    await until("the leader is cut off", () => (console.picture?.pods[0]?.sides.length ?? 0) > 1);
    await runVerb(lab, { do: "next" });
    await until("the row is named", () => own() === "PostgreSQL, synchronous");
    const headers = { Authorization: `Bearer ${lab.key}` };
    const report = await fetch(`${server.origin}/api/labs/${lab.code}/report`, { headers });
    expect((await report.json()).acts).toMatchObject([{ id: "leader-dies", preset: "postgres-sync" }]);
    console.socket.close();
  });

  test("an act that starts immediately after addBots gives every bot a site", async () => {
    const { lab, console } = await openBotClass(shortLesson);
    await command(server, lab, { do: "addBots", count: 5 });
    await runVerb(lab, { do: "act", id: "room-splits" });
    await until("the act begins", () => console.picture?.lesson?.act?.step === "predict");
    const taking = console.picture?.cities.filter(({ part }) => part === "site") ?? [];
    expect(taking).toHaveLength(bots + 5);
    console.socket.close();
  });

  test("runs a whole lesson from the lobby to the class report", async () => {
    const { lab, console } = await openBotClass(shortLesson);
    await runVerb(lab, { do: "next" });
    const leaderDies = await play(lab, console, "leader-dies");
    await runVerb(lab, { do: "next" });
    await play(lab, console, "room-splits");
    await runVerb(lab, { do: "next" });
    await until("the lesson is over", () => console.picture?.lesson?.isOver);
    expect(console.picture?.pods).toEqual([]);
    const token = console.picture?.lesson?.reportToken ?? "";
    const address = `${server.origin}/api/labs/${lab.code}/lesson-report`;
    expect((await fetch(address)).status).toBe(401);
    const answer = await fetch(address, { headers: { Authorization: `Bearer ${token}` } });
    const report = classReportSchema.parse(await answer.json());
    expect(report).toMatchObject({ bots, students: 0 });
    expect(report.acts.map(({ result }) => result?.writes.lost)).toHaveLength(2);
    const lost = report.cities.flatMap(({ deeds }) => deeds.filter(({ act }) => act === "leader-dies"));
    expect(lost.reduce((sum, deed) => sum + deed.lost, 0)).toBe(leaderDies.writes.lost);

    // The report token opens the recordings of finished acts.
    const headers = { Authorization: `Bearer ${token}` };
    const { runs } = await (
      await fetch(`${server.origin}/api/labs/${lab.code}/recordings`, { headers })
    ).json();
    expect(runs).toHaveLength(2);
    const first = await fetch(`${server.origin}/api/labs/${lab.code}/trace?pod=${runs[0].pod}`, { headers });
    expect((await first.text()).split("\n").length).toBeGreaterThan(100);
    console.socket.close();
  });
});
