import { expect, test } from "vitest";
import { createRecorder } from "../../../../lib/cluster/runtime/recorder";
import { shipEveryMs } from "../../../../lib/cluster/runtime/shipping";
import { clockRowSchema, rowTextSchema } from "../../../../lib/protocol/clock-row";
import type { OpId } from "../../../../lib/protocol/ids";
import { limits } from "../../../../lib/protocol/limits";
import { traceEventSchema } from "../../../../lib/protocol/trace";
import type { TraceLine } from "../../../../lib/protocol/trace-summary";
import { createFakeTiming } from "./fake-timing";
import { mumbai, pune } from "./fakes";

function createRig(firstE = 1) {
  const timing = createFakeTiming();
  const shipped: TraceLine[][] = [];
  const rows: string[] = [];
  const skipped: string[] = [];
  const marks: (readonly number[])[] = [];
  const connection: { id: string | null } = { id: "first" };
  const recorder = createRecorder({
    site: mumbai,
    index: 1,
    firstE,
    timing,
    time: () => ({ atMs: timing.now(), errMs: 2, wallMs: 1_000 + timing.now() }),
    ship(events, clocks) {
      shipped.push([...events]);
      rows.push(...clocks);
    },
    mark: (e, atMs) => marks.push([e, atMs, shipped.length]),
    connectionId: () => connection.id,
    onEvent: () => {},
    onSkipped: (name) => skipped.push(name),
  });
  return { recorder, timing, shipped, rows, skipped, marks, connection };
}
const note = (text: string) => ({ kind: "note", text }) as const;

test("events are valid and numbered consecutively from firstE", () => {
  const { recorder, timing, shipped, rows } = createRig(41);
  recorder.record(note("a"));
  recorder.record(note("b"));
  timing.advance(shipEveryMs);
  expect(shipped[0]?.map(({ e }) => e)).toEqual([41, 42]);
  expect(rows).toEqual(["0,41", ""]);
  for (const event of shipped[0] ?? []) expect(traceEventSchema.safeParse(event).success).toBe(true);
});

test("each tick marks how far the trace is complete, after its batch and also while idle", () => {
  const { recorder, timing, marks } = createRig(41);
  timing.advance(shipEveryMs);
  recorder.record(note("a"));
  timing.advance(shipEveryMs);
  expect(marks).toEqual([
    [40, shipEveryMs, 0],
    [41, 2 * shipEveryMs, 1],
  ]);
});

test("a replicated write keeps its origin's wall time", () => {
  const { recorder, timing, shipped } = createRig();
  const stamps = {
    position: { epoch: 1, lsn: 1 },
    shadow: { pune: 1 },
    stream: "pune",
    wallMs: 77,
    epoch: 1,
  };
  const write = { op: "pune.1:1" as OpId, key: "votes", f: "put", arg: "A", over: null, shows: "pune.1:1" };
  recorder.record({ kind: "apply", ...write, ...stamps });
  recorder.record(note("what happens here has the time here"));
  timing.advance(shipEveryMs);
  expect(shipped[0]?.map(({ wallMs }) => wallMs)).toEqual([77, 1_000]);
});

test("a batch is resent until it is acknowledged", () => {
  const { recorder, timing, shipped } = createRig();
  recorder.record(note("a"));
  timing.advance(1_000);
  expect(shipped).toHaveLength(1);
  timing.advance(2_000);
  expect(shipped.length).toBeGreaterThan(1);
  recorder.stored(1);
  const before = shipped.length;
  timing.advance(10_000);
  expect(shipped).toHaveLength(before);
});

test("votes wait behind a batch that is slow to be acknowledged, and then go together", () => {
  const { recorder, timing, shipped } = createRig();
  const vote = { kind: "ok", session: "s", f: "increment", key: "votes", arg: 1, value: 1 } as const;
  for (const n of [1, 2, 3, 4]) {
    recorder.record({ ...vote, id: `mumbai.1:${n}` as OpId, version: null, servedBy: mumbai, epoch: 1 });
    timing.advance(300);
  }
  recorder.stored(2);
  expect(shipped.map((batch) => batch.map(({ e }) => e))).toEqual([[1], [2], [3, 4]]);
});

test("a student's own vote is pipelined past an unacknowledged batch, but only on the same connection", () => {
  const { recorder, timing, shipped, connection } = createRig();
  const acknowledged = (id: string) =>
    ({ kind: "ok", id: id as OpId, session: "s", f: "increment", key: "votes", arg: 1, value: 1 }) as const;
  const replyFields = { version: null, servedBy: mumbai, epoch: 1 } as const;
  recorder.record(note("before"));
  timing.advance(shipEveryMs);
  recorder.record({ ...acknowledged("mumbai.1:1"), ...replyFields });
  timing.advance(30);
  expect(shipped.map((batch) => batch.map(({ e }) => e))).toEqual([[1], [2]]);
  // Another site's operation is not urgent.
  recorder.record({ ...acknowledged("pune.1:1"), ...replyFields });
  timing.advance(30);
  expect(shipped).toHaveLength(2);
  // The old connection's batches may be lost, so the server must not receive a later number first.
  connection.id = "second";
  recorder.record({ ...acknowledged("mumbai.1:2"), ...replyFields });
  timing.advance(1_000);
  expect(shipped).toHaveLength(2);
  timing.advance(1_000);
  expect(shipped.at(-1)?.map(({ e }) => e)).toEqual([1, 2, 3, 4]);
});

test("rapid scripted writes do not each trigger an urgent batch", () => {
  const { recorder, timing, shipped } = createRig();
  const acknowledged = { kind: "ok", session: "s", f: "increment", key: "votes", arg: 1, value: 1 } as const;
  for (let n = 1; n <= 200; n += 1) {
    recorder.record({
      ...acknowledged,
      id: `mumbai.1:${n}` as OpId,
      version: null,
      servedBy: mumbai,
      epoch: 1,
    });
    timing.advance(5);
  }
  timing.advance(2 * shipEveryMs);
  expect(shipped.length).toBeLessThan(10);
  expect(shipped.at(-1)?.at(-1)?.e).toBe(200);
});

test("events recorded after a receive are causally after the sender's stamp", () => {
  const { recorder, timing, shipped, rows } = createRig();
  const stale = { type: "stale", epoch: 1 } as const;
  recorder.received(pune, stale, { row: [0, 99, 0, 7], hlc: { l: 50_000, c: 3 } });
  recorder.record(note("after"));
  timing.advance(shipEveryMs);
  const after = shipped[0]?.at(-1);
  // A remote stamp cannot advance this site's own counter.
  expect(rows).toEqual(["0,1,0,7", ""]);
  expect(recorder.stamp().row).toEqual([0, 2, 0, 7]);
  expect(after?.hlc).toEqual([50_000, 5]);
});

test("only link events are rate-limited", () => {
  const { recorder, timing, shipped, skipped } = createRig();
  for (let n = 0; n < 1_000; n += 1) recorder.sent(pune, { type: "stale", epoch: 1 });
  recorder.record(note("promoted"));
  for (let n = 0; n < 20; n += 1) {
    timing.advance(shipEveryMs);
    recorder.stored(shipped.at(-1)?.at(-1)?.e ?? 0);
  }
  const events = shipped.flat();
  expect(events.filter(({ kind }) => kind === "send")).toHaveLength(120);
  expect(skipped.filter((name) => name === "TRACE_RATE")).toHaveLength(880);
  expect(events.at(-1)).toMatchObject({ kind: "note", text: "promoted", e: 121 });
});

test("no link events are recorded during sustained overload", () => {
  const { recorder, timing, skipped } = createRig();
  const send = () => recorder.sent(pune, { type: "stale", epoch: 1 });
  for (let n = 0; n < 120; n += 1) send();
  for (let n = 0; n < 100; n += 1) {
    timing.advance(10);
    send();
  }
  expect(skipped).toHaveLength(100);
  timing.advance(25);
  send();
  expect(skipped).toHaveLength(100);
});

test("during a flood, shipping waits four round trips between batches and loses nothing", () => {
  const { recorder, timing, shipped } = createRig();
  const store = () => recorder.stored(shipped.at(-1)?.at(-1)?.e ?? 0);
  for (let n = 0; n < 500; n += 1) {
    const before = shipped.length;
    for (let i = 0; i < 30; i += 1) recorder.record(note("x"));
    timing.advance(10);
    if (shipped.length > before) timing.after(40, store);
  }
  // A 40 ms round trip plus backoff allows five batches in each of the four seconds after the first tick.
  expect(shipped.length).toBeGreaterThan(15);
  expect(shipped.length).toBeLessThanOrEqual(21);
  for (let n = 0; n < 20; n += 1) {
    timing.advance(shipEveryMs);
    store();
  }
  expect(shipped.flat().map(({ e }) => e)).toEqual(Array.from({ length: 15_000 }, (_, i) => i + 1));
});

test("the overflow of a full batch ships as soon as that batch is acknowledged", () => {
  const { recorder, timing, shipped } = createRig();
  for (let n = 0; n < 150; n += 1) recorder.record(note("long".repeat(100)));
  timing.advance(shipEveryMs);
  recorder.stored(shipped.flat().length);
  expect(shipped).toHaveLength(2);
  expect(shipped.flat()).toHaveLength(150);
});

test("the backlog is bounded, and a note counts the dropped events", () => {
  const { recorder, timing, shipped, skipped } = createRig();
  for (let n = 0; n < 20_500; n += 1) recorder.record(note("x"));
  expect(skipped).toHaveLength(500);
  recorder.stored(20_000);
  recorder.record(note("again"));
  timing.advance(2_250);
  expect(shipped.at(-1)?.map((event) => (event.kind === "note" ? [event.e, event.text] : []))).toEqual([
    [20_001, "500 events of this site were not recorded: its upload backlog was full."],
    [20_002, "again"],
  ]);
});

test("every batch fits a frame, and one event too large for any does not block the rest", () => {
  const { recorder, timing, shipped } = createRig();
  const invoke = (id: string, arg: string) =>
    ({ kind: "invoke", id: id as never, session: "s", f: "put", key: "x", arg }) as const;
  recorder.record(invoke("s:1", "é".repeat(30_000)));
  for (let n = 2; n < 12; n += 1) recorder.record(invoke(`s:${n}`, "v".repeat(16_000)));
  for (let n = 0; n < 20; n += 1) {
    timing.advance(shipEveryMs);
    recorder.stored(shipped.at(-1)?.at(-1)?.e ?? 0);
  }
  for (const batch of shipped) {
    expect(new TextEncoder().encode(JSON.stringify(batch)).length).toBeLessThanOrEqual(
      limits.traceBatchBytes,
    );
  }
  expect(shipped.flat().map(({ e }) => e)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]);
  expect(shipped.flat()[0]).toMatchObject({ kind: "note" });
});

test("no valid peer clock can make this site's trace invalid", () => {
  const taken = [10 ** 15 - 1, 10 ** 15, Number.MAX_SAFE_INTEGER]
    .map((count) => new Array<number>(limits.sitesPerPod).fill(count))
    .filter((row) => clockRowSchema.safeParse(row).success);
  const { recorder, timing, rows } = createRig();
  for (const row of taken) recorder.received(pune, { type: "stale", epoch: 1 }, { row, hlc: { l: 0, c: 0 } });
  recorder.record(note("after the message"));
  timing.advance(shipEveryMs);
  expect(rows.map((row) => rowTextSchema.safeParse(row).success)).toEqual([true]);
});
