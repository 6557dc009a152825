import { expect, onTestFinished, test } from "vitest";
import { deflateBatch } from "../../lib/cluster/runtime/trace-batch";
import { must } from "../../lib/kernel/assert";
import type { LabCode } from "../../lib/protocol/ids";
import type { TraceEvent } from "../../lib/protocol/trace";
import type { Config } from "../../server/config";
import { visitorLimits } from "../../server/visitor-budget";
import {
  type Created,
  claimSeat,
  command,
  connect,
  counterValue,
  createLab,
  openConsole,
  post,
  startServer,
  until,
} from "./harness";
import { createManualClock } from "./manual-clock";
import { createMemoryStore } from "./memory-store";

const createKey = "a-key-for-this-test";
const tryLab = { kind: "try" };
const { rates } = visitorLimits;
const bearer = (key: string) => ({ authorization: `Bearer ${key}` });
const costly = [
  { do: "addBots", count: 1 },
  { do: "traffic", ratePerSec: 1 },
];

/** The clock stands still, so no budget refills until the test advances it. */
async function start(config: Partial<Config> = { createKey, openTry: true }, store = createMemoryStore()) {
  const clock = createManualClock();
  const server = await startServer({ config: { trustProxy: 1, ...config }, store, clock });
  onTestFinished(() => server.close());
  const url = `${server.origin}/api/labs`;
  const get = ({ code, key }: Created, path = "", headers = {}) =>
    fetch(`${url}/${code}${path}`, { headers: { ...bearer(key), ...headers } });
  async function seatIn(lab: Created) {
    const seat = await claimSeat(server, lab.code);
    const socket = await connect(server, "control", { as: "seat", ...seat });
    onTestFinished(() => void socket.close());
    return { seat, socket };
  }
  const dropped = () =>
    counterValue(server, "faultline_messages_dropped_total", { plane: "control", error: "RATE" });
  return { server, clock, url, get, seatIn, dropped };
}

test("a visitor gets no bots or traffic, by HTTP or the console, after starting again or a server restart", async () => {
  const store = createMemoryStore();
  const first = await startServer({ config: { createKey, openTry: true }, store });
  const { code, key } = await createLab(first, tryLab);
  const { body: lab } = await post(`${first.origin}/api/labs/${code}/again`, {}, bearer(key));
  await first.close();
  const { server } = await start(undefined, store);
  const { socket } = await openConsole(server, lab);
  onTestFinished(() => void socket.close());
  const error = { code: "FORBIDDEN", message: expect.stringContaining("server's key") };
  for (const verb of costly) {
    expect(await command(server, lab, verb)).toEqual({ status: 403, body: { error } });
    expect(await socket.emitWithAck("command", verb)).toEqual({ ok: false, error });
  }
  expect((await command(server, lab, { do: "traffic", ratePerSec: 0 })).status).toBe(200);
});

test.each([
  ["it was created on the server's own computer", {}],
  ["it was created with the key", { createKey, openTry: true }],
])("a /try lab has no budget if %s", async (_, config) => {
  const { server, url, get } = await start(config);
  const { body: lab } = await post(url, tryLab, bearer(createKey));
  for (const verb of costly) expect((await command(server, lab, verb)).status).toBe(200);
  for (let n = 0; n <= rates.requests.burst; n += 1) expect((await get(lab, "/trace")).status).toBe(200);
});

test("requests and commands share a lab's budget, which refills and leaves the neighbours theirs", async () => {
  const { server, clock, get } = await start();
  const [lab, neighbour] = [await createLab(server, tryLab), await createLab(server, tryLab)];
  const { socket } = await openConsole(server, lab);
  onTestFinished(() => void socket.close());
  for (let n = 1; n < rates.requests.burst; n += 1)
    expect(await socket.emitWithAck("command", { do: "hidePage" })).toMatchObject({ ok: true });
  const error = { code: "TOO_MANY_REQUESTS", retryAfter: 1 };
  expect(await socket.emitWithAck("command", { do: "reset" })).toMatchObject({ ok: false, error });
  expect(await command(server, lab, { do: "reset" })).toMatchObject({ status: 429, body: { error } });
  await expect(connect(server, "control", { as: "screen", code: lab.code })).rejects.toThrow(error.code);
  expect((await get(neighbour)).status).toBe(200);
  clock.advance(1_000);
  expect((await get(lab)).status).toBe(200);
});

test("new labs bring no new reports, and another address has its own", async () => {
  const { server, get } = await start();
  for (const path of ["/report", "/trace", "/student-text"])
    expect((await get(await createLab(server, tryLab), path)).status).toBe(200);
  const lab = await createLab(server, tryLab);
  const refused = await get(lab, "/report");
  expect([refused.status, refused.headers.get("retry-after")]).toEqual([429, "300"]);
  expect(await refused.text()).toContain(
    "Too many reports and replays from this network. Try again in 5 minutes.",
  );
  expect((await get(lab, "/experiments")).status).toBe(200);
  expect((await get(lab, "/trace", { "x-forwarded-for": "192.0.2.1" })).status).toBe(200);
});

test("an address keeps only so many labs awake, and gets room again as they rest", async () => {
  const { server, url, get } = await start();
  const spare = await createLab(server, tryLab);
  for (let n = 0; n < visitorLimits.labs; n += 1)
    expect((await get(await createLab(server, tryLab))).status).toBe(200);
  const message = "This network already has 30 clusters open. Try again in a few minutes.";
  expect(await post(url, tryLab)).toMatchObject({ status: 503, body: { error: { message } } });
  expect((await get(spare)).status).toBe(503);
  expect(server.labs.get(spare.code as LabCode)?.rest.isAwake()).toBe(false);
  expect((await post(url, tryLab, bearer(createKey))).status).toBe(201);
  must(server.labs.all()[1], "a lab in use").rest.beginNow();
  expect((await get(spare)).status).toBe(200);
});

test("a lab's seats share its messages, a large one counts by its size, and a flood is disconnected", async () => {
  const { server, seatIn, dropped } = await start();
  const lab = await createLab(server, tryLab);
  const [{ socket: large }, { socket: small }] = [await seatIn(lab), await seatIn(lab)];
  const signal = { type: "offer", attempt: 1, sdp: "x".repeat(20_000) };
  const received: unknown[] = [];
  small.on("signal", (each) => received.push(each));
  const to = must(server.labs.all()[0]?.state().seats[1], "the second seat");
  for (let n = 0; n < 210; n += 1)
    large.emit("signal", { to: to.site, toIncarnation: to.incarnation, signal });
  await until("the excess is dropped", async () => received.length + (await dropped()) === 210);
  expect(received.length).toBeLessThan(206);
  for (let n = 0; n < rates["refused messages"].burst; n += 1) small.emit("clock");
  await until("the flood is disconnected", () => small.disconnected);
  expect(large.connected).toBe(true);
});

test("a trace counts by its inflated size, and then writes are refused but other messages are not", async () => {
  const { server, seatIn } = await start();
  const { seat, socket } = await seatIn(await createLab(server, tryLab));
  const { site } = seat;
  const session = `${site}.${seat.incarnation}`;
  const stamp = { site, e: 1, vc: { [site]: 1 }, atMs: 0, errMs: 0, wallMs: 0 };
  const note: TraceEvent = { ...stamp, hlc: [0, 0], kind: "note", text: "x".repeat(500) };
  const fiftyKilobytes = deflateBatch(Array(100).fill(note), []);
  expect(fiftyKilobytes.length).toBeLessThan(1024);
  for (let n = 0; n < rates["trace uploads"].burst / 50; n += 1)
    socket.emit("trace", "pod-1", fiftyKilobytes);
  const write = { session, opId: `${session}:1`, op: { f: "put", key: "x", value: 1 } };
  expect(await socket.timeout(10_000).emitWithAck("run", write)).toMatchObject({ error: "THROTTLED" });
  expect(await socket.emitWithAck("clock")).toBeTypeOf("number");
});

test("a visitor's lab has two consoles", async () => {
  const { server } = await start();
  const lab = await createLab(server, tryLab);
  const pages = [
    await openConsole(server, lab),
    await openConsole(server, lab),
    await openConsole(server, lab),
  ];
  onTestFinished(() => void pages.map(({ socket }) => socket.close()));
  await until("one is disconnected", () => pages.some(({ socket }) => socket.disconnected));
  expect(pages.map(({ socket }) => socket.connected)).toEqual([true, false, true]);
});
