import { expect, test } from "vitest";
import { createRecorder } from "../../lib/cluster/runtime/recorder";
import type { LabCode, OpId, PodId, SiteId } from "../../lib/protocol/ids";
import type { TraceBody } from "../../lib/protocol/trace";
import { createServerClock } from "../../server/clock";
import { createMetrics } from "../../server/metrics";
import { createPodEvidence } from "../../server/pod/evidence";
import { arrival, discard, done, note, traceOf, view } from "../unit/analysis/history/events";
import { createFakeTiming } from "../unit/cluster/runtime/fake-timing";
import { createMemoryStore } from "./memory-store";

/** Each `start` simulates a server restart on the same store. */
function restartable(keep: number, clock = createServerClock()) {
  const store = createMemoryStore();
  const [lab, pod] = ["ABCDEF" as LabCode, "pod-1" as PodId];
  const openedAtMs = Date.now() - 60_000;
  const metrics = createMetrics();
  const open = async () =>
    createPodEvidence({
      store,
      lab,
      pod,
      openedAtMs,
      clock,
      keep,
      sites: ["mumbai", "pune"] as SiteId[],
      currentTenure: () => null,
      metrics,
      summary: await store.traceSummary(lab, pod),
      onPrimary: () => {},
      onChange: () => {},
      onMetricsChange: () => {},
      onError: (error) => expect(error).toBeNull(),
    });
  const start = async () => {
    const evidence = await open();
    await evidence.loadStoredTrace();
    return evidence;
  };
  return { open, start, metrics, size: async () => (await store.traceSummary(lab, pod)).events };
}

test("a reloaded tab continues from the last event received, even if not yet stored", async () => {
  const { start } = restartable(100);
  const { trace } = await start();
  const mumbai = "mumbai" as SiteId;
  void trace.accept(mumbai, [note("mumbai", 1), note("mumbai", 2)]);
  const first = Number(await trace.accept(mumbai, [])) + 1;
  const stored = trace.accept(mumbai, [note("mumbai", first)]);
  await trace.flush();
  expect(await stored).toBe(3);
});

test("a lost trace batch is retransmitted, so every vote is eventually counted", async () => {
  const { start } = restartable(1_000);
  const { trace, counts } = await start();
  const mumbai = "mumbai" as SiteId;
  const timing = createFakeTiming();
  const numbered = Number(await trace.accept(mumbai, [])) + 1;
  const shipped: number[][] = [];
  const recorder = createRecorder({
    site: mumbai,
    index: 0,
    firstE: numbered,
    timing,
    connectionId: () => "one",
    onEvent: () => {},
    onSkipped: () => {},
    time: () => ({ atMs: timing.now(), errMs: 0, wallMs: timing.now() }),
    ship(batch) {
      shipped.push(batch.map(({ e }) => e));
      if (shipped.length > 1) void trace.accept(mumbai, batch).then((upTo) => recorder.stored(upTo ?? 0));
    },
  });
  const vote = (n: number) => {
    const id = `mumbai.1:${n}` as OpId;
    const call = { id, session: "mumbai.1", f: "increment", key: "votes", arg: 1 } as const;
    recorder.record({ kind: "invoke", ...call });
    recorder.record({ kind: "ok", ...call, value: n, version: id, servedBy: mumbai, epoch: 1 });
    timing.advance(30);
  };
  vote(1);
  vote(2);
  await trace.flush();
  expect(shipped).toEqual([
    [1, 2],
    [3, 4],
  ]);
  // After recovery, the next batch is accepted on its first attempt.
  for (let tries = 0; tries < 3; tries += 1) {
    timing.advance(2_250);
    await trace.flush();
  }
  vote(3);
  expect(counts().savedBy()).toEqual({ mumbai: 3 });
  recorder.close();
  await trace.close();
});

test("a gap in event numbers is accepted only in the first batch after a restart", async () => {
  const { start } = restartable(1_000);
  const first = await start();
  const mumbai = "mumbai" as SiteId;
  void first.trace.accept(mumbai, [note("mumbai", 1)]);
  await first.trace.close();
  const { trace } = await start();
  const stored = [trace.accept(mumbai, [note("mumbai", 5)]), trace.accept(mumbai, [note("mumbai", 7)])];
  await trace.flush();
  expect(await Promise.all(stored)).toEqual([5, 5]);
  await trace.close();
});

const putCall = (n: number) => ({
  id: `edge-1:${n}` as OpId,
  session: "edge-1",
  f: "put",
  key: `k${n % 7}`,
  arg: n,
});

test.each([
  [1_000, 1_001],
  [3_000, 3_001],
  [8_000, 5_000],
])(
  "with %i writes, verdicts refresh as the watermark moves %i ms, or at once on a key event",
  async (writes, afterMs) => {
    let wallMs = Date.now();
    const { trace, read } = await restartable(100_000, {
      ...createServerClock(),
      wall: () => wallMs,
    }).start();
    const record = (site: "edge" | "coordinator", body: object) => trace.record(site, body as TraceBody);
    record("coordinator", view(null, 1, "active-active"));
    for (let n = 1; n <= writes; n += 1) record("edge", done(`old:${n}`, "mumbai"));
    let e = 0;
    /** Mumbai acknowledges a write that loses to another. */
    function lose(op: string): void {
      const events = traceOf([1, "mumbai", arrival("append", op, { [op]: 1 }, "other:1", "other:1")]);
      e += 1;
      void trace.accept(
        "mumbai" as SiteId,
        events.map((event) => ({ ...event, e })),
      );
      record("edge", done(op, "mumbai"));
    }
    function markAfter(ms: number): void {
      wallMs += ms;
      trace.mark("mumbai" as SiteId, e, trace.nowMs());
    }
    expect(read().figures).toMatchObject({ writesOk: writes, lostWrites: 0 });
    lose("a:1");
    markAfter(afterMs - 1);
    expect(read().figures).toMatchObject({ writesOk: writes + 1, lostWrites: 0 });
    markAfter(1);
    expect(read().figures.lostWrites).toBe(1);
    lose("b:1");
    record("coordinator", { kind: "fault", verb: "heal", fields: {}, cause: "planned" });
    expect(read().figures.lostWrites).toBe(2);
    await trace.close();
  },
);

test("metrics, per-city counts and losses survive a restart after the trace is trimmed", async () => {
  const { start, size } = restartable(100);
  const first = await start();
  const gone = { ...putCall(1), id: "edge-2:1" as OpId, session: "edge-2" };
  first.trace.record("edge", { kind: "invoke", ...gone, home: "pune" as SiteId });
  const okEvent = {
    ...gone,
    kind: "ok",
    value: null,
    version: gone.id,
    servedBy: "mumbai",
    epoch: 1,
  } as const;
  first.trace.record("edge", okEvent);
  const byLeader = traceOf(
    [1, "mumbai", arrival("append", gone.id, {}, null)],
    [2, "mumbai", discard(gone.id)],
  );
  const stored = first.trace.accept("mumbai" as SiteId, byLeader);
  await first.trace.flush();
  expect(await stored).toBe(2);
  const students = { ...putCall(1), id: "mumbai.1:1" as OpId, session: "mumbai.1" };
  first.trace.record("edge", { kind: "invoke", ...students });
  first.trace.record("edge", { ...okEvent, ...students, version: students.id });
  for (let n = 1; n <= 600; n += 1) {
    const ended = { ...putCall(n), value: null, servedBy: "mumbai", epoch: 1 };
    first.trace.record("edge", { kind: "invoke", ...putCall(n), home: "mumbai" as SiteId });
    if (n % 10 === 0) first.trace.record("edge", { kind: "fail", ...ended, error: "NO_PRIMARY", why: "" });
    else first.trace.record("edge", { kind: "ok", ...ended, version: ended.id });
    if (n % 20 === 0) await first.trace.flush();
  }
  const knownOf = ({ read, counts, receipts, act }: typeof first) => {
    const {
      writes: { lostBy },
    } = act().result;
    const losses = [...receipts().byCity].flatMap(([city, own]) =>
      own.losses.map((loss) => ({ city, ...loss })),
    );
    return { ...read().figures, by: counts().savedBy(), own: counts().savedByStudents(), losses, lostBy };
  };
  const before = knownOf(first);
  expect(before).toMatchObject({
    writesOk: 542,
    writesFailed: 60,
    lostWrites: 1,
    by: { mumbai: 541, pune: 1 },
    own: { mumbai: 1 },
    losses: [{ city: "pune", why: { kind: "not-copied", leader: "mumbai" } }],
    lostBy: [{ site: "pune", count: 1, own: 0 }],
  });
  await first.trace.close();
  expect(await size()).toBeLessThan(200);

  const second = await start();
  expect(knownOf(second)).toEqual(before);
  await second.trace.close();
});

test("a write in flight when the server dies is counted once, as unknown", async () => {
  const { start } = restartable(100);
  const first = await start();
  first.trace.record("edge", { kind: "invoke", ...putCall(1) });
  await first.trace.close();
  for (let restart = 1; restart <= 2; restart += 1) {
    const next = await start();
    expect(next.read().figures).toMatchObject({ writesOk: 0, writesUnknown: 1 });
    await next.trace.close();
  }
});

test("the timeline keeps every role change through a flood of notes and a server restart", async () => {
  const { start } = restartable(10_000);
  const before = await start();
  const roles = Array.from(
    { length: 60 },
    (_, n) => ({ ...note("mumbai", n + 1), kind: "role", role: "replica", epoch: n, reason: "" }) as const,
  );
  const notes = Array.from({ length: 600 }, (_, n) => note("mumbai", n + 61));
  void before.trace.accept("mumbai" as SiteId, [...roles, ...notes]);
  await before.close();
  const after = await start();
  for (const events of [
    before.timeline.recent("operators"),
    after.timeline.recent("operators"),
    after.timeline.take("operators"),
  ]) {
    expect(events.filter(({ kind }) => kind === "role")).toHaveLength(60);
    expect(events.length).toBeLessThan(100);
  }
});

test("a failover is counted once, even while the stored trace is being read", async () => {
  const { open, start, metrics } = restartable(100);
  const first = await start();
  first.trace.record("coordinator", view("mumbai", 1) as TraceBody);
  first.trace.record("coordinator", view("pune", 2) as TraceBody);
  await first.close();
  const second = await open();
  second.trace.record("coordinator", view("mumbai", 3) as TraceBody);
  await second.loadStoredTrace();
  expect(await metrics.registry.getSingleMetricAsString("faultline_failovers_total")).toMatch(/ 2$/);
});
