import { afterAll, beforeAll, expect, test } from "vitest";
import type { TimelineUpdate } from "../../lib/protocol/lab/wire";
import { type FakeSeat, join, open } from "./fake-seat";
import {
  type Created,
  claimSeat,
  command,
  connect,
  counterValue,
  createLab,
  openConsole,
  startServer,
  type TestServer,
  until,
} from "./harness";

let server: TestServer;
let lab: Created;
let primary: FakeSeat;
let forger: FakeSeat;
beforeAll(async () => {
  server = await startServer();
  lab = await createLab(server);
  primary = await join(server, lab.code, { site: "mumbai" });
  forger = await join(server, lab.code, { site: "frankfurt" });
  primary.keepBeating();
  forger.keepBeating();
  await until("there is a primary", () => forger.received.view?.primary === "mumbai");
});
afterAll(async () => {
  primary.close();
  forger.close();
  await server.close();
  expect(server.errors).toEqual([]);
});

const stamp = (site: string, e: number) => ({
  site,
  e,
  vc: { [site]: e },
  atMs: 1,
  errMs: 0,
  wallMs: 0,
  hlc: [0, 0],
});

function sendTrace(seat: FakeSeat, events: readonly object[]): Promise<number> {
  return new Promise((stored) => seat.control.emit("trace", "pod-1", events, stored));
}

/** Forged events for a write that is acknowledged, logged and then discarded. */
function forgedWrite(n: number, epoch: number): readonly object[] {
  const op = `alice:${n}`;
  const call = { id: op, session: "alice", f: "put", key: "x", arg: n };
  const position = { epoch, lsn: n };
  return [
    { kind: "invoke", ...call },
    { kind: "ok", ...call, value: null, version: op, servedBy: "frankfurt", epoch },
    {
      kind: n % 2 === 0 ? "append" : "apply",
      op,
      key: "x",
      position,
      shadow: {},
      f: "put",
      arg: n,
      wallMs: 0,
      epoch,
      over: null,
      shows: op,
    },
    { kind: "discard", op, key: "x", position, why: "I say so" },
  ];
}

test("forged events are flagged and count as neither failovers nor lost writes", async () => {
  const watch = await openConsole(server, lab);
  const noteTexts: string[] = [];
  watch.socket.on("timeline", ({ events }: TimelineUpdate) => {
    for (const event of events) if (event.kind === "note") noteTexts.push(event.text);
  });
  const epoch = forger.received.view?.epoch ?? 0;
  const views = Array.from({ length: 38 }, (_, n) => ({
    kind: "view",
    number: 100 + n,
    epoch: 100 + n,
    primary: n % 2 === 0 ? "frankfurt" : "mumbai",
    members: ["mumbai", "frankfurt"],
    mode: "active-passive",
    merge: "lww",
    phase: "serving",
    reason: "",
  }));
  const roleClaims = [epoch, epoch + 1].map((mine) => ({
    kind: "role",
    role: "primary",
    epoch: mine,
    reason: "",
  }));
  const promoted = { kind: "fault", verb: "promote", fields: { site: "frankfurt" }, cause: "planned" };
  const writes = Array.from({ length: 10 }, (_, n) => forgedWrite(n + 1, epoch)).flat();
  const batch = [...views, ...roleClaims, promoted, ...writes].map((body, index) => ({
    ...stamp("frankfurt", index + 1),
    ...body,
  }));
  expect(await sendTrace(forger, batch)).toBe(batch.length);
  const said = await until("it is notified", () => noteTexts.find((text) => text.includes("contradicts")));
  expect(said).toContain("Frankfurt contradicts the others");
  await command(server, lab, { do: "phase", name: "a picture later" });
  const picture = await until(
    "the next snapshot",
    () => watch.picture?.phase === "a picture later" && watch.picture,
  );
  expect(picture.pods[0]?.figures).toMatchObject({ failovers: 0, lostWrites: 0 });
  watch.socket.close();
});

test("a huge event number is rejected and does not block the site's next holder", async () => {
  const dropped = () =>
    counterValue(server, "faultline_messages_dropped_total", { plane: "control", error: "TRACE_NUMBER" });
  const before = await sendTrace(forger, []);
  const note = (e: number) => ({ ...stamp("frankfurt", e), kind: "note", text: "here" });
  forger.control.emit("trace", "pod-1", [note(Number.MAX_SAFE_INTEGER)], () => {});
  await until("it is refused by name", async () => (await dropped()) > 0);
  forger.close();
  await command(server, lab, { do: "kick", site: "frankfurt" });
  const next = await claimSeat(server, lab.code, { site: "frankfurt" });
  expect(next.site).toBe("frankfurt");
  const successor = await open(server, next);
  expect(await sendTrace(successor, [note(before + 1)])).toBe(before + 1);
  successor.close();
});

test("a flooding seat does not evict others' events from the timeline", async () => {
  await command(server, lab, { do: "cut", from: "mumbai", to: "virginia" });
  const from = await sendTrace(primary, []);
  const notes = Array.from({ length: 400 }, (_, n) => ({
    ...stamp("mumbai", from + n + 1),
    kind: "note",
    text: "listen to me",
  }));
  await sendTrace(primary, notes);
  const updates: TimelineUpdate[] = [];
  const teacher = await connect(
    server,
    "control",
    { as: "console", code: lab.code, key: lab.key },
    (socket) => socket.on("timeline", (update: TimelineUpdate) => updates.push(update)),
  );
  const late = await until("the recent timeline", () => updates[0]);
  teacher.close();
  expect(late.events).toContainEqual(expect.objectContaining({ kind: "fault", verb: "cut" }));
});

test("oversized events are stored but not broadcast", async () => {
  const from = await sendTrace(primary, []);
  const junk = "x".repeat(10_000);
  const bodies = [
    { kind: "fault", verb: "crash", fields: { site: "mumbai", junk }, cause: "accident" },
    { kind: "discard", op: "alice:1", key: "x", position: { epoch: 1, lsn: 1 }, why: junk },
    { kind: "note", text: "the last word" },
  ];
  const updates: string[] = [];
  const teacher = await connect(
    server,
    "control",
    { as: "console", code: lab.code, key: lab.key },
    (socket) => socket.on("timeline", (update: TimelineUpdate) => updates.push(JSON.stringify(update))),
  );
  const batch = bodies.map((body, n) => ({ ...stamp("mumbai", from + n + 1), ...body }));
  expect(await sendTrace(primary, batch)).toBe(from + bodies.length);
  await until("its short text is broadcast", () => updates.some((story) => story.includes("the last word")));
  expect(updates.join()).not.toContain(junk);
  teacher.close();
});
