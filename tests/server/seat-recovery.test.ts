import type { Socket } from "socket.io-client";
import { afterEach, beforeEach, expect, test } from "vitest";
import { must } from "../../lib/kernel/assert";
import type { PrivateSeatState } from "../../lib/protocol/lab/seat";
import type { ClaimReply } from "../../lib/protocol/lab/wire";
import type { LabStore } from "../../server/store/lab-store";
import { shortLesson } from "../e2e/short-lesson";
import { authOf } from "./fake-seat";
import {
  type Created,
  claimSeat,
  command,
  connect,
  createLab,
  startServer,
  type TestServer,
} from "./harness";
import { createManualClock, type ManualClock } from "./manual-clock";
import { createMemoryStore } from "./memory-store";

const byHand = { withinMs: 120_000 };
const steps = ["crash", "restart"].map((verb) => ({ afterMs: 0, do: verb, site: "$few", byHand }));
const lesson = { ...shortLesson, acts: [{ ...shortLesson.acts[0], break: steps }] };

let store: LabStore;
let clock: ManualClock;
let server: TestServer;
let lab: Created;
let students: Student[];
let mumbai: Student;
const sockets: Socket[] = [];

beforeEach(async () => {
  store = createMemoryStore();
  clock = createManualClock();
  server = await startServer({ store, clock });
  lab = await createLab(server, { lesson });
  mumbai = await join();
  students = [mumbai];
  while (students.length < 5) students.push(await join());
  await command(server, lab, { do: "act", id: "vote" });
});
afterEach(stopServer);

async function stopServer(): Promise<void> {
  for (const socket of sockets.splice(0)) socket.close();
  await server.close();
  expect(server.errors).toEqual([]);
}

const running = () => must(server.labs.all()[0], "the lab");
const requests = () => running().snapshot().teacher?.seatRequests ?? [];
const resume = ({ claim: { seatId, secret } }: Student) => join({ seatId, secret });
const decide = async (verb: string, { claim }: Student) =>
  (await command(server, lab, { do: verb, id: claim.seatId })).status;

type Student = { claim: ClaimReply; socket: Socket; recovery: () => PrivateSeatState["recovery"] };

async function join(body = {}): Promise<Student> {
  const claim = await claimSeat(server, lab.code, body);
  const states: PrivateSeatState[] = [];
  const socket = await connect(server, "control", authOf(claim), (socket) => {
    socket.on("private-state", (state) => states.push(state));
  });
  sockets.push(socket);
  await socket.emitWithAck("clock");
  return { claim, socket, recovery: () => states.at(-1)?.recovery };
}

async function closeTab({ socket, claim }: Student): Promise<void> {
  socket.close();
  await clock.advanceUntil("the tab is gone", () => !running().seating.isHere(claim.seatId));
}

async function ask({ socket }: Student, site: unknown): Promise<void> {
  await socket.emit("request-seat", site).emitWithAck("clock");
}

async function rescanAndAsk(): Promise<Student> {
  await closeTab(mumbai);
  const newcomer = await join();
  expect(newcomer.recovery()).toEqual({ status: "offered", sites: ["mumbai"] });
  await ask(newcomer, "mumbai");
  return newcomer;
}

test("Allow moves a student who is asleep, leaves no extra seat, and survives a server restart", async () => {
  const newcomer = await rescanAndAsk();
  expect(requests()).toEqual([{ id: newcomer.claim.seatId, from: newcomer.claim.site, site: "mumbai" }]);
  await closeTab(newcomer);
  expect(await decide("allowSeat", newcomer)).toBe(200);
  await stopServer();
  server = await startServer({ store, clock });

  await expect(connect(server, "control", authOf(mumbai.claim))).rejects.toThrow("SEAT_EXPIRED");
  await expect(connect(server, "control", authOf(newcomer.claim))).rejects.toThrow("SEAT_TAKEN");
  const { claim } = await resume(newcomer);
  expect(claim).toMatchObject({ site: "mumbai", number: 1, place: { part: "site" } });
  // Otherwise the engine would take its empty disk for that of a new cluster.
  expect(claim.place.part === "site" && claim.incarnation > claim.place.firstLife).toBe(true);
  expect(running().snapshot().students?.joined).toBe(5);
  expect((await resume(mumbai)).claim).toMatchObject({ resumed: false, place: { part: "customer" } });
});

test("the coordinator forgets the old disk, and the trace records its loss", async () => {
  await decide("allowSeat", await rescanAndAsk());
  const headers = { Authorization: `Bearer ${lab.key}` };
  const trace = await (await fetch(`${server.origin}/api/labs/${lab.code}/trace`, { headers })).text();
  expect(trace).toContain("Mumbai has lost its data");
  expect(trace).toContain('{"site":"mumbai","disk":"lost"}');
});

test("of two students who ask for one city, only the one allowed first gets it", async () => {
  const [first, second] = [await rescanAndAsk(), await rescanAndAsk()];
  expect(await decide("allowSeat", second)).toBe(200);
  expect(await decide("allowSeat", first)).toBe(400);
  expect(requests()).toEqual([]);
});

test("a refusal is final, even after a reload, and the owner keeps the seat", async () => {
  const newcomer = await rescanAndAsk();
  await decide("refuseSeat", newcomer);
  await closeTab(newcomer);
  const reloaded = await resume(newcomer);
  await ask(reloaded, "mumbai");
  expect(reloaded.recovery()?.status).toBe("refused");
  expect(requests()).toEqual([]);
  expect(await decide("allowSeat", newcomer)).toBe(400);
  expect((await resume(mumbai)).claim.site).toBe("mumbai");
});

test.each([
  ["the owner returns, however briefly", async () => closeTab(await resume(mumbai))],
  ["another act starts", () => clock.advanceDuring(command(server, lab, { do: "act", id: "vote" }))],
])("a request lapses when %s", async (_, happen) => {
  const newcomer = await rescanAndAsk();
  await happen();
  expect(await decide("allowSeat", newcomer)).toBe(400);
  await clock.advanceUntil("the student is told", () => newcomer.recovery() === undefined);
});

test("nobody gets an absent student's seat without the teacher", async () => {
  const earlier = await join();
  await closeTab(mumbai);
  const { seatId } = mumbai.claim;
  const wrong = { seatId, secret: earlier.claim.secret };
  for (const body of [{ site: "mumbai" }, { seatId }, wrong, { held: [wrong] }])
    expect((await join(body)).claim.site).not.toBe("mumbai");
  const newcomer = await join();
  await ask(earlier, "mumbai");
  for (const site of ["frankfurt", "atlantis", 7]) await ask(newcomer, site);
  expect(requests()).toEqual([]);
  await ask(newcomer, "mumbai");
  await newcomer.socket.emit("command", { do: "allowSeat", id: newcomer.claim.seatId }).emitWithAck("clock");
  expect(requests()).toHaveLength(1);
});

test("each student who joins after the tabs closed ends the wait for one of them", async () => {
  const step = () => running().snapshot().lesson?.act?.byHand;
  await command(server, lab, { do: "next" });
  // These seats run no engine, so they look asleep and the teacher has to override the wait.
  await clock.advanceUntil("the act is blocked", () => running().snapshot().lesson?.act?.blockedBy);
  await command(server, lab, { do: "next" });
  const { sites } = await clock.advanceUntil("students are asked to close", step);
  await join();
  expect(sites).toHaveLength(2);
  for (const student of students) if (sites.includes(student.claim.site)) await closeTab(student);
  await clock.advanceUntil("they are asked to return", () => step()?.do === "restart");
  await join();
  expect(await clock.advanceUntil("one wait ends", () => step()?.done.length || null)).toBe(1);
  const joinedAtMs = clock.now();
  await join();
  await clock.advanceUntil("the act continues", () => step() === undefined);
  expect(clock.now() - joinedAtMs).toBeLessThan(byHand.withinMs / 4);
});
