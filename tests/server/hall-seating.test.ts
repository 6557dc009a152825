import type { Socket } from "socket.io-client";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { AssignmentUpdate } from "../../lib/protocol/lab/seat";
import type { LabSnapshot } from "../../lib/protocol/lab/snapshot";
import type { StudentText } from "../../lib/protocol/lab/student-text";
import type { ClaimReply } from "../../lib/protocol/lab/wire";
import { seatNameOf, sessionOf } from "../../lib/protocol/seat-name";
import type { LabStore } from "../../server/store/lab-store";
import { ownLesson } from "../support/lessons";
import { authOf } from "./fake-seat";
import {
  type Created,
  claimSeat,
  command,
  connect,
  counterValue,
  createLab,
  followSnapshots,
  openConsole,
  post,
  startServer,
  type TestServer,
  until,
} from "./harness";
import { createMemoryStore } from "./memory-store";

let store: LabStore;
let server: TestServer;
let lab: Created;
const sockets: Socket[] = [];

beforeEach(async () => {
  store = createMemoryStore();
  server = await startServer({ store });
  lab = await createLab(server, { lesson: ownLesson });
});
afterEach(stopServer);

async function stopServer(): Promise<void> {
  for (const socket of sockets.splice(0)) socket.close();
  await server.close();
  expect(server.errors).toEqual([]);
}

/** A page without an engine. Its `claim` follows the placements that it is sent. */
async function openPage(claim: ClaimReply) {
  const page = { claim, snapshot: null as LabSnapshot | null, over: null as string | null };
  const socket = await connect(server, "control", authOf(claim), (socket) => {
    socket.on("assignment", ({ incarnation, place }: AssignmentUpdate) => {
      page.claim = { ...claim, incarnation, place };
    });
    socket.on("revoked", (why) => {
      page.over = why;
    });
    followSnapshots(socket, (snapshot) => {
      page.snapshot = snapshot;
    });
  });
  sockets.push(socket);
  return Object.assign(page, { socket });
}
type Student = Awaited<ReturnType<typeof openPage>>;

async function joinOne(): Promise<Student> {
  return openPage(await claimSeat(server, lab.code));
}

async function joinMany(count: number): Promise<Student[]> {
  const students: Student[] = [];
  while (students.length < count) students.push(await joinOne());
  return students;
}

async function openTeacher() {
  const teacher = await openConsole(server, lab);
  sockets.push(teacher.socket);
  return teacher;
}

/** Messages arrive in order, so a reply proves that everything sent before it has arrived. */
async function flush(students: readonly Student[]): Promise<void> {
  await Promise.all(students.map(({ socket }) => socket.emitWithAck("clock")));
}

/** Returns the seat ids of the students who run sites. */
async function startAct(id: string, students: readonly Student[]): Promise<string[]> {
  expect((await command(server, lab, { do: "act", id })).body).toMatchObject({ ok: true });
  await flush(students);
  return runnersAmong(students);
}

function runnersAmong(students: readonly Student[]): string[] {
  return students.filter(({ claim }) => claim.place.part === "site").map(({ claim }) => claim.seatId);
}

test("300 students from one address join and predict, and the next is refused until a seat is freed", async () => {
  const teacher = await openTeacher();
  const students = await joinMany(300);
  expect(new Set(students.map(({ claim }) => `${claim.site} ${claim.number}`)).size).toBe(300);
  expect(await startAct("room-splits", students)).toHaveLength(40);
  const poll = await until("the poll", () => teacher.picture?.lesson?.act?.poll?.id);
  await Promise.all(
    students.map(({ socket }, n) => socket.emitWithAck("answer", { act: "room-splits", index: n % 3, poll })),
  );

  expect(await post(`${server.origin}/api/labs/${lab.code}/seats`, {})).toMatchObject({
    status: 409,
    body: { error: { code: "LAB_FULL", message: expect.stringContaining("room for 300 students") } },
  });
  const snapshot = await until(
    "the refusal is shown",
    () => teacher.picture?.teacher?.refusedJoins === 1 && teacher.picture,
  );
  expect(snapshot).toMatchObject({
    students: { here: 300, joined: 300 },
    teacher: { counts: [100, 100, 100], quiet: [] },
  });
  expect(snapshot.cities.map(({ clients }) => clients).sort()).toEqual([
    ...Array(20).fill(6),
    ...Array(20).fill(7),
  ]);
  await until("every phone shows the act", () => students.every((each) => each.snapshot?.pods.length === 1));
  expect(students.at(-1)?.snapshot?.cities).toEqual(snapshot.cities);

  const site = snapshot.cities[0]?.site;
  await command(server, lab, { do: "kick", site, seat: 3 });
  await until("the notice is gone", () => teacher.picture?.teacher?.refusedJoins === undefined);
  const kicked = await until("the student is told", () => students.find(({ over }) => over === "kicked"));
  expect(kicked.claim).toMatchObject({ site, number: 3 });
  expect((await command(server, lab, { do: "kick", site, seat: 3 })).body.error.message).toBe(
    `seat: ${site} has no seat 3.`,
  );
  expect((await joinOne()).claim.place.part).toBe("customer");
});

test("students who have not run a site go first, also after a server restart", async () => {
  const before = await joinMany(44);
  const first = await startAct("room-splits", before);
  const second = await startAct("leader-dies", before);
  await stopServer();
  server = await startServer({ store });
  const after = await Promise.all(before.map(({ claim }) => openPage(claim)));
  await flush(after);
  expect(runnersAmong(after)).toEqual(second);
  const third = await startAct("one-server", after);
  expect([first, second, third].map(({ length }) => length)).toEqual([40, 3, 1]);
  expect(new Set([...first, ...second, ...third]).size).toBe(44);
});

test("a site stays with its student during an act, and passes over absent students between acts", async () => {
  const teacher = await openTeacher();
  const runner = await joinOne();
  await startAct("room-splits", [runner, ...(await joinMany(39))]);
  const { site, seatId, secret } = runner.claim;
  runner.socket.close();
  await until("the site is down", () =>
    teacher.picture?.pods[0]?.sites.some((each) => each.presence === "unreachable"),
  );
  const latecomer = await joinOne();
  expect(latecomer.claim).toMatchObject({ site, number: 2, place: { part: "customer" } });
  expect(await claimSeat(server, lab.code, { seatId, secret })).toMatchObject({
    resumed: true,
    place: runner.claim.place,
  });
  for (const act of ["room-splits", "same-with-a-crdt"])
    expect(await startAct(act, [latecomer])).toHaveLength(1);
});

test("a client cannot act as its city's site, and its leaving does not affect the site", async () => {
  const teacher = await openTeacher();
  await startAct("room-splits", await joinMany(40));
  const client = await joinOne();
  for (const plane of ["coordination", "edge", "relay"] as const) {
    const socket = await connect(server, plane, authOf(client.claim));
    await until(`the ${plane} socket is closed`, () => socket.disconnected);
  }
  for (const event of ["disk-lost", "rejoin", "incarnate"]) client.socket.emit(event);
  client.socket.emit("assist", "crash");
  client.socket.emit("report", { pod: "pod-1", links: [], lagOps: 77, cannotWrite: null, diverged: false });
  await flush([client]);
  expect(
    await counterValue(server, "faultline_messages_dropped_total", {
      plane: "control",
      error: "NOT_ALLOWED",
    }),
  ).toBe(4);

  client.socket.close();
  const city = await until("the client has gone", () =>
    teacher.picture?.cities.find(({ clients }) => clients === 0),
  );
  expect(city).toMatchObject({ site: client.claim.site, part: "site", isHere: true });
  const site = teacher.picture?.pods[0]?.sites.find(({ id }) => id === city.site);
  expect(site).toMatchObject({ lagOps: null });
  expect(site?.presence).not.toBe("unreachable");
});

test("an act's capacity scales with the number of students, not of cities", async () => {
  lab = await createLab(server, { lesson: "standbys" });
  const teacher = await openTeacher();
  await startAct("busy-primary", await joinMany(50));
  const pod = await until("the act's pod is shown", () => teacher.picture?.pods[0]);
  expect(pod.view.cluster.capacity?.opsPerSec).toBe(10);
});

test("merge functions and typed text are attributed to the seat, not its city", async () => {
  lab = await createLab(server, { lesson: "write-your-own-merge" });
  const first = await joinOne();
  await joinMany(39);
  const second = await joinOne();
  const act = "write-your-own-merge";
  await startAct(act, []);
  await first.socket.emitWithAck("tried", { act, tried: { code: "return a", wrong: 9, made: 1 } });
  await second.socket.emitWithAck("tried", { act, tried: { code: "return b", wrong: 0, made: 2 } });
  const [name, session] = [seatNameOf(second.claim), sessionOf(second.claim, second.claim.incarnation)];
  const op = { f: "add", key: `page-${name}`, value: { line: "Hello", by: name } };
  second.socket.emit("run", { opId: `${session}:1`, session, op });

  async function authorsByText() {
    const headers = { Authorization: `Bearer ${lab.key}` };
    const response = await fetch(`${server.origin}/api/labs/${lab.code}/student-text`, { headers });
    const { entries }: StudentText = await response.json();
    return Object.fromEntries(entries.map(({ text, authors }) => [text, authors]));
  }
  const { city } = first.claim;
  await expect
    .poll(authorsByText)
    .toEqual({ "return a": [city], "return b": [`${city} 2`], Hello: [`${city} 2`] });
});

test("a bot gives its city to a student at once in the lobby, but finishes a running act", async () => {
  const teacher = await openTeacher();
  const bots = () => teacher.picture?.cities.filter(({ isBot, isHere }) => isBot && isHere) ?? [];
  await command(server, lab, { do: "addBots", count: 2 });
  await joinMany(38);
  await until("both bots are here", () => bots().length === 2);
  const early = await joinOne();
  await until("one bot has left", () => bots().length === 1);
  expect(await startAct("room-splits", [early])).toHaveLength(1);

  const late = await joinOne();
  await until("the latecomer is the bot's client", () => bots()[0]?.clients === 1);
  expect(bots()).toMatchObject([{ site: late.claim.site, part: "site" }]);
  expect(await startAct("same-with-a-crdt", [late])).toHaveLength(1);
  await until("no city is shared", () =>
    teacher.picture?.cities.every(({ clients }) => clients === undefined),
  );
  expect(bots()).toEqual([]);
  expect((await command(server, lab, { do: "addBots", count: 1 })).body.error.message).toContain(
    "no room for a bot",
  );
});
