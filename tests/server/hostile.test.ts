import { afterAll, beforeAll, expect, test } from "vitest";
import type { LabCode } from "../../lib/protocol/ids";
import { planes } from "../../lib/protocol/lab/wire";
import { limits } from "../../lib/protocol/limits";
import { authOf, type FakeSeat, join } from "./fake-seat";
import {
  type Created,
  connect,
  counterValue,
  createLab,
  openConsole,
  post,
  startServer,
  type TestServer,
  until,
} from "./harness";

let server: TestServer;
let lab: Created;
let student: FakeSeat;
let victim: FakeSeat;
beforeAll(async () => {
  server = await startServer();
  lab = await createLab(server);
  student = await join(server, lab.code);
  victim = await join(server, lab.code);
});
afterAll(async () => {
  student.close();
  victim.close();
  await server.close();
  expect(server.errors).toEqual([]);
});

/** Runs `act` and waits for the matching drop counter to increase. */
async function expectDropped(plane: string, error: string, act: () => void): Promise<void> {
  const total = () => counterValue(server, "faultline_messages_dropped_total", { plane, error });
  const before = await total();
  act();
  await until(`${plane} ${error}`, async () => (await total()) > before);
}

const note = (site: string, e: number, atMs = 1) => ({
  site,
  e,
  vc: { [site]: e },
  atMs,
  errMs: 0,
  wallMs: 0,
  hlc: [0, 0],
  kind: "note",
  text: "I was here",
});

test("malformed and unknown messages are counted on every plane without closing the connection", async () => {
  await expectDropped("control", "MALFORMED", () => student.control.emit("report", { links: "none" }));
  await expectDropped("control", "MALFORMED", () => student.control.emit("signal", null));
  await expectDropped("control", "MALFORMED", () =>
    student.control.emit("clock", "an argument too many", () => {}),
  );
  await expectDropped("control", "UNKNOWN_EVENT", () => student.control.emit("become-primary", {}));
  await expectDropped("coordination", "MALFORMED", () =>
    student.coordination.emit("message", { type: "view", view: {} }),
  );
  await expectDropped("coordination", "UNKNOWN_EVENT", () => student.coordination.emit("snapshot", {}));
  await expectDropped("edge", "UNKNOWN_EVENT", () => student.edge.emit("request", {}));
  await expectDropped("relay", "MALFORMED", () => student.relay.emit("frames", "text"));
  await expectDropped("relay", "MALFORMED", () => student.relay.io.engine.write(new Uint8Array([200, 1])));
  await expectDropped("control", "MALFORMED", () =>
    student.control.emit("trace", "pod-1", [note("mumbai", 1)], ['1}\n{"site":"frankfurt"'], () => {}),
  );
  await expectDropped("any", "MALFORMED", () =>
    student.control.io.engine.write(`51-${planes.control},["report",{"_placeholder":true,"num":0}]`),
  );
  for (const socket of [student.control, student.coordination, student.edge, student.relay]) {
    expect(socket.connected).toBe(true);
  }
});

test("a message over 64 KB is dropped and counted, and the connection stays usable", async () => {
  const huge = "x".repeat(limits.frameBytesMax + 1);
  await expectDropped("any", "OVERSIZE", () => student.control.emit("report", huge));
  await expectDropped("any", "OVERSIZE", () =>
    student.relay.emit("frames", [
      { site: "frankfurt", incarnation: 1, bytes: new Uint8Array(limits.frameBytesMax + 1) },
    ]),
  );
  student.relay.emit("frames", [
    { site: "frankfurt", incarnation: victim.claim.incarnation, bytes: new Uint8Array(10) },
  ]);
  await until("a small one arrives", () => victim.received.frames.length === 1);
  const reading = await new Promise<number>((resolve) => student.control.emit("clock", resolve));
  expect(reading).toBeGreaterThan(0);
});

test("seats and projectors cannot issue commands", async () => {
  const screen = await connect(server, "control", { as: "screen", code: lab.code });
  const before = victim.received.faults?.version;
  const heal = { do: "isolate", site: "frankfurt", key: lab.key };
  await expectDropped("control", "NOT_ALLOWED", () => student.control.emit("command", heal, () => {}));
  await expectDropped("control", "NOT_ALLOWED", () => screen.emit("command", heal, () => {}));
  await expectDropped("control", "UNKNOWN_EVENT", () =>
    screen.emit("trace", "pod-1", [note("mumbai", 1)], () => {}),
  );
  expect(victim.received.faults?.version).toBe(before);
  screen.close();
});

test("forged epochs, views and positions change neither the epoch nor the primary", async () => {
  student.keepBeating();
  victim.keepBeating();
  await until("there is a primary", () => victim.received.view?.primary === "mumbai");
  const { epoch, number } = victim.received.view ?? { epoch: 0, number: 0 };
  victim.beat({ epoch: 999, role: "primary", viewNumber: 999, position: { epoch: 999, lsn: 1_000_000 } });
  await expectDropped("coordination", "WRONG_PEER", () => victim.beat({ incarnation: 7 }));
  const reply = await new Promise<unknown>((resolve) => victim.control.emit("clock", resolve));
  expect(reply).toBeGreaterThan(0);
  expect(victim.received.granted).toBe(0);
  expect(victim.received.view).toMatchObject({ primary: "mumbai", epoch, number });
});

test("rejects trace events for another site or from the future", async () => {
  const stored = (events: unknown[]) =>
    new Promise<number>((resolve) => victim.control.emit("trace", "pod-1", events, resolve));
  await expectDropped("control", "TRACE_SITE", () =>
    student.control.emit("trace", "pod-1", [note("frankfurt", 1)], () => {}),
  );
  await expectDropped("control", "TRACE_SITE", () =>
    student.control.emit("trace", "pod-1", [note("coordinator", 1)], () => {}),
  );
  await expectDropped("control", "TRACE_TIME", () =>
    student.control.emit("trace", "pod-1", [note("mumbai", 1, 1e12)], () => {}),
  );
  expect(await stored([])).toBe(0);
});

test("signals and frames reach only a present incarnation of the same pod", async () => {
  const other = await createLab(server);
  const foreigner = await join(server, other.code, { site: "virginia" });
  const signal = { type: "offer", attempt: 1, sdp: "v=0" };
  const to = (site: string, toIncarnation: number) => ({ to: site, toIncarnation, signal });
  await expectDropped("control", "WRONG_PEER", () => student.control.emit("signal", to("virginia", 1)));
  await expectDropped("control", "WRONG_PEER", () => student.control.emit("signal", to("frankfurt", 9)));
  await expectDropped("control", "WRONG_PEER", () => student.control.emit("signal", to("mumbai", 1)));
  await expectDropped("relay", "WRONG_PEER", () =>
    student.relay.emit("frames", [{ site: "virginia", incarnation: 1, bytes: new Uint8Array(3) }]),
  );
  expect(foreigner.received.signals).toEqual([]);
  expect(foreigner.received.frames).toEqual([]);
  foreigner.close();
});

test("snapshots, timelines and peers do not leak between labs", async () => {
  const other = await createLab(server);
  const foreigner = await join(server, other.code);
  const watch = await openConsole(server, other);
  const eventSites: string[] = [];
  watch.socket.on("timeline", (update) =>
    eventSites.push(...update.events.map((event: { site: string }) => event.site)),
  );
  await until("its own snapshot", () => watch.picture?.code === other.code);
  student.control.emit("trace", "pod-1", [note("mumbai", 1)], () => {});
  const mine = await openConsole(server, lab);
  await until("a snapshot of this lab", () => mine.picture?.code === lab.code);
  expect(watch.picture?.code).toBe(other.code);
  expect(eventSites).not.toContain("mumbai");
  expect(foreigner.received.peers).toEqual([]);
  for (const socket of [watch.socket, mine.socket]) socket.close();
  foreigner.close();
});

test("a burst is rate-limited and the seat then recovers", async () => {
  await expectDropped("coordination", "RATE", () => {
    for (let n = 0; n < 200; n += 1) victim.beat();
  });
  await expectDropped("control", "RATE", () => {
    for (let n = 0; n < 1000; n += 1) student.control.emit("clock", () => {});
  });
  await until("its messages are accepted again", async () => {
    student.control.emit("signal", null);
    return (
      (await counterValue(server, "faultline_messages_dropped_total", {
        plane: "control",
        error: "MALFORMED",
      })) > 3
    );
  });
  expect(victim.coordination.connected).toBe(true);
});

test("guessing seats over sockets is limited like guessing codes", async () => {
  const guarded = await startServer();
  const mine = await createLab(guarded);
  const seat = await join(guarded, mine.code);
  const wrong = { ...authOf(seat.claim), secret: "w".repeat(32) };
  const answers = new Set<string>();
  for (let n = 0; n < 70; n += 1) {
    await connect(guarded, "control", wrong).catch((error: Error) => answers.add(error.message));
  }
  expect([...answers]).toEqual(["SEAT_EXPIRED", "TOO_MANY_REQUESTS"]);
  seat.close();
  await guarded.close();
});

test("an error while serving one seat does not affect the others", async () => {
  const guarded = await startServer();
  const mine = await createLab(guarded);
  const [first, second] = [await join(guarded, mine.code), await join(guarded, mine.code)];
  const open = guarded.labs.get(mine.code as LabCode);
  if (open === null) throw new Error("no lab");
  const { setReport, subscribe } = { ...open.pods()[0], ...open };
  const failing = () => {
    throw new Error("a bug");
  };
  const links = { pod: "pod-1", links: [], lagOps: null, cannotWrite: null, diverged: false };
  Object.assign(open.pods()[0] ?? {}, { setReport: failing });
  first.control.emit("report", links);
  await until("the error is reported", () => guarded.errors.length === 1);
  Object.assign(open.pods()[0] ?? {}, { setReport });
  expect(await new Promise<number>((resolve) => first.control.emit("clock", resolve))).toBeGreaterThan(0);

  Object.assign(open, { subscribe: failing });
  const again = await connect(guarded, "control", authOf(first.claim));
  await until("the failing seat is disconnected", () => again.disconnected);
  Object.assign(open, { subscribe });
  expect(await new Promise<number>((resolve) => second.control.emit("clock", resolve))).toBeGreaterThan(0);
  const back = await connect(guarded, "control", authOf(first.claim));
  expect(await new Promise<number>((resolve) => back.emit("clock", resolve))).toBeGreaterThan(0);
  expect(new Set(guarded.errors.map(String))).toEqual(new Set(["Error: a bug"]));
  for (const each of [first, second, again, back]) each.close();
  await guarded.close();
});

test("deeply nested data is rejected on every plane and over HTTP without affecting seats", async () => {
  // As text: a client's own encoder would run out of stack before the server could.
  const nested = `${"[".repeat(5000)}${"]".repeat(5000)}`;
  const poison = JSON.stringify([{ ...note("mumbai", 1), kind: "fault", verb: "crash", cause: "planned" }]);
  const raw = (plane: keyof typeof planes, event: string, payload: string) =>
    student[plane].io.engine.write(`2${planes[plane]},["${event}",${payload}]`);
  const traced = poison.replace("}]", `,"fields":${nested}}]`);
  await expectDropped("any", "TOO_DEEP", () => raw("control", "trace", traced));
  await expectDropped("any", "TOO_DEEP", () => raw("coordination", "message", nested));
  await expectDropped("any", "TOO_DEEP", () => raw("relay", "frames", nested));
  await expectDropped("any", "TOO_DEEP", () => raw("edge", "request", nested));
  expect((await post(`${server.origin}/api/labs`, `{"title":${nested}}`)).status).toBe(400);
  // A reconnecting seat is sent the timeline, which would have included the nested event.
  const again = await connect(server, "control", authOf(victim.claim));
  expect(await new Promise<number>((resolve) => again.emit("clock", resolve))).toBeGreaterThan(0);
  for (const socket of [student.control, student.coordination, student.relay, student.edge])
    expect(socket.connected).toBe(true);
  again.close();
});
