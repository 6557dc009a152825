import { expect, test } from "vitest";
import { createPodWatch } from "../../../../lib/analysis/watch/pod-watch";
import { cities } from "../../../../lib/cluster/presets/cities";
import type { SiteId } from "../../../../lib/protocol/ids";
import { arrival, done, fault, invoke, type Line, notDone, role, traceOf, view } from "../history/events";

function metricsOf(...lines: readonly Line[]) {
  const live = createPodWatch([]);
  for (const event of traceOf(...lines)) live.add(event);
  return live.figures();
}

test("an acknowledged write counts as unknown until a site reports it", () => {
  const watch = createPodWatch([]);
  const reported = [3, "a", arrival("append", "s:1", { a: 1 }, null)] as const;
  const [called, saved, late] = traceOf([1, "edge", invoke("s:1")], [2, "edge", done("s:1", "a")], reported);
  if (called === undefined || saved === undefined || late === undefined) throw new Error("three events");
  watch.add(called);
  watch.add(saved);
  // The site's trace may still be in transit.
  expect(watch.act(1_000).result.requests.unknownWrites).toBe(0);
  expect(watch.act(10_000).result).toMatchObject({
    writes: { saved: 1, lost: 0 },
    requests: { unknownWrites: 1 },
  });
  watch.add(late);
  expect(watch.act(10_000).result.requests.unknownWrites).toBe(0);
});

test("an empty trace has zero counts and no availability", () => {
  expect(metricsOf()).toMatchObject({ writesOk: 0, lostWrites: 0, availabilityPct: null });
});

test("operations are counted once, by outcome", () => {
  expect(
    metricsOf(
      [1, "edge", invoke("s:1")],
      [2, "a", done("s:1", "a")],
      [3, "edge", done("s:1", "a")],
      [4, "a", notDone("unknown", "s:2", "TIMEOUT")],
      [5, "a", notDone("fail", "s:3", "WRONG_TYPE")],
      [6, "a", done("s:4", "a", 1, "get")],
    ),
  ).toEqual({
    writesOk: 1,
    writesFailed: 1,
    writesUnknown: 1,
    readsOk: 1,
    readsFailed: 0,
    lostWrites: 0,
    silentConflicts: 0,
    failovers: 0,
    availabilityPct: 75,
  });
});

test("a write whose reply never reached its client is neither acknowledged nor lost", () => {
  const overwritten = [
    [0, "coordinator", view(null, 1, "active-active")],
    [1, "edge", invoke("s:1")],
    [2, "a", arrival("append", "s:1", { a: 1 }, null)],
    [2, "a", done("s:1", "a")],
    [2, "b", arrival("append", "t:1", { b: 1 }, null)],
    [3, "b", arrival("apply", "s:1", { a: 1 }, "t:1", "t:1")],
  ] as const;
  expect(metricsOf(...overwritten, [4, "edge", done("s:1", "a")])).toMatchObject({
    writesOk: 1,
    lostWrites: 1,
  });
  expect(metricsOf(...overwritten, [4, "edge", notDone("unknown", "s:1", "TIMEOUT")])).toMatchObject({
    writesOk: 0,
    writesUnknown: 1,
    lostWrites: 0,
  });
});

test("a conflict counts once one site has both writes, unless the loser was knowingly overwritten", () => {
  const conflicting = [
    [0, "coordinator", view(null, 1, "active-active")],
    [1, "a", arrival("append", "s:1", { a: 1 }, null)],
    [1, "a", done("s:1", "a")],
    [1, "b", arrival("append", "t:1", { b: 1 }, null)],
    [3, "b", arrival("apply", "s:1", { a: 1 }, "t:1", "t:1")],
  ] as const;
  expect(metricsOf(...conflicting)).toMatchObject({ lostWrites: 1, silentConflicts: 1 });
  const known = [2, "a", arrival("append", "s:2", { a: 2 }, "s:1")] as const;
  expect(metricsOf(...conflicting, known)).toMatchObject({ lostWrites: 0, silentConflicts: 0 });
});

test("both concurrent writes survive as siblings", () => {
  const conflicting = (merge: string) =>
    metricsOf(
      [0, "coordinator", { ...view(null, 1, "active-active"), merge }],
      [1, "a", arrival("append", "s:1", { a: 1 }, null)],
      [1, "a", done("s:1", "a")],
      [1, "b", arrival("append", "t:1", { b: 1 }, null)],
      [3, "b", arrival("apply", "s:1", { a: 1 }, "t:1", "t:1")],
    );
  expect(conflicting("siblings")).toMatchObject({ lostWrites: 0, silentConflicts: 0 });
  expect(conflicting("lww")).toMatchObject({ lostWrites: 1, silentConflicts: 1 });
});

test("writes beyond a new primary's log are lost, but recovered if their holder is promoted again", () => {
  const written = [
    [0, "coordinator", view("a", 1)],
    [1, "a", arrival("append", "s:1", { a: 1 }, null)],
    [1, "b", arrival("apply", "s:1", { a: 1 }, null)],
    [2, "a", { ...arrival("append", "s:2", { a: 2 }, "s:1"), position: { epoch: 1, lsn: 2 } }],
    [3, "a", done("s:1", "a")],
    [3, "a", done("s:2", "a")],
  ] as const;
  const promotion = (site: string, epoch: number, end: object) =>
    [
      [4 + epoch, "coordinator", view(site, epoch)],
      [4 + epoch, site, { kind: "role", role: "primary", epoch, reason: "", end }],
    ] as const;
  const taken = [...written, ...promotion("b", 2, { epoch: 1, lsn: 1 })];
  expect(metricsOf(...taken)).toMatchObject({ lostWrites: 1, silentConflicts: 0 });
  expect(metricsOf(...taken, ...promotion("c", 3, { epoch: 2, lsn: 3 }))).toMatchObject({ lostWrites: 1 });
  expect(metricsOf(...taken, ...promotion("a", 3, { epoch: 1, lsn: 2 }))).toMatchObject({ lostWrites: 0 });
});

test("a write lost from the primary's unflushed log stays lost in later epochs", () => {
  const at = (epoch: number, lsn: number) => ({ position: { epoch, lsn } });
  const promotion = (epoch: number, end: object) =>
    [
      [10 * epoch, "coordinator", view("a", epoch)],
      [10 * epoch, "a", { ...role("primary", epoch), end }],
    ] as const;
  const crashed = [
    ...promotion(1, { epoch: 0, lsn: 0 }),
    [11, "a", { ...arrival("append", "s:1", { a: 1 }, null), ...at(1, 1) }],
    [12, "a", { ...arrival("append", "s:2", { a: 2 }, "s:1"), ...at(1, 2) }],
    [12, "a", done("s:2", "a")],
    [13, "a", fault("crash", { site: "a", disk: "kept" })],
    ...promotion(2, { epoch: 1, lsn: 1 }),
    [21, "a", { ...arrival("append", "s:3", { a: 3 }, "s:1", "s:3", "put", 2), ...at(2, 2) }],
  ] as const;
  expect(metricsOf(...crashed)).toMatchObject({ lostWrites: 1 });
  expect(metricsOf(...crashed, ...promotion(3, { epoch: 2, lsn: 2 }))).toMatchObject({ lostWrites: 1 });
});

test.each(["before", "after"])("a restart keeps a routed write whose reply is traced %s it", (order) => {
  const write = [2, "a", arrival("append", "s:1", { a: 1 }, null)] as const;
  const reply = [order === "before" ? 1 : 3, "edge", done("s:1", "a")] as const;
  const metrics = metricsOf(
    [0, "coordinator", view(null, 1, "active-active")],
    ...(order === "before" ? [reply, write] : [write, reply]),
    [4, "a", fault("crash", { site: "a", disk: "kept" })],
    [5, "a", role("primary", 1)],
  );
  expect(metrics).toMatchObject({ writesOk: 1, lostWrites: 0 });
});

test("changing the merge rule reclassifies existing conflicts", () => {
  const conflicting = [
    [1, "a", arrival("append", "s:1", { a: 1 }, null)],
    [1, "a", done("s:1", "a")],
    [1, "b", arrival("append", "t:1", { b: 1 }, null)],
    [3, "b", arrival("apply", "s:1", { a: 1 }, "t:1", "t:1")],
  ] as const;
  const under = (merge: string) => ({ ...view(null, 1, "active-active"), merge });
  const change = (from: string, to: string) =>
    metricsOf([0, "coordinator", under(from)], ...conflicting, [4, "coordinator", under(to)]);
  expect(change("siblings", "lww")).toMatchObject({ lostWrites: 1, silentConflicts: 1 });
  expect(change("lww", "siblings")).toMatchObject({ lostWrites: 0, silentConflicts: 0 });
});

test("a failover is counted, a switchover is not", () => {
  expect(
    metricsOf(
      [0, "coordinator", view("a", 1)],
      [1, "coordinator", view("b", 2)],
      [2, "coordinator", fault("promote", { site: "a" })],
      [3, "coordinator", view("a", 3)],
    ),
  ).toMatchObject({ failovers: 1 });
});

test("reads from a silent site are eventually evaluated without a query", () => {
  const readAt = (second: number): Line[] => [
    [1_000 * second, "edge", invoke(`e:${second}`, "get")],
    [1_000 * second + 5, "edge", done(`e:${second}`, "b", 1, "get", "x", null)],
  ];
  const watch = createPodWatch([]);
  const saved = traceOf(
    [1, "a", invoke("s:1")],
    [2, "a", arrival("append", "s:1", { a: 1 }, null)],
    [3, "a", done("s:1", "a")],
  );
  const reads = traceOf(...Array.from({ length: 70 }, (_, i) => readAt(i + 1)).flat());
  for (const event of [...saved, ...reads]) watch.add(event);
  expect(watch.staleReads()[0]).toMatchObject({ op: "e:1", missed: "s:1" });
});

test("a reset clears metrics, conflicts and outages but retains the merge rule", () => {
  const watch = createPodWatch([]);
  const conflicting = [
    [1, "a", arrival("append", "s:1", { a: 1 }, null)],
    [1, "a", done("s:1", "a")],
    [1, "b", arrival("append", "t:1", { b: 1 }, null)],
    [3, "b", arrival("apply", "s:1", { a: 1 }, "t:1", "t:1")],
  ] as const;
  const reset = [5, "coordinator", fault("reset")] as const;
  for (const event of traceOf([0, "coordinator", view(null, 1, "active-active")], ...conflicting, reset))
    watch.add(event);
  expect([watch.figures().lostWrites, watch.conflicts(5), watch.downtime().latest(9000)]).toEqual([
    0,
    [],
    null,
  ]);
  for (const event of traceOf(...conflicting)) watch.add({ ...event, atMs: event.atMs + 5 });
  expect(watch.figures()).toMatchObject({ writesOk: 1, lostWrites: 1, silentConflicts: 1 });
});

test("students see their own lost writes, and their city's background traffic if they only watch", () => {
  const [mumbai, pune] = ["mumbai", "pune"] as SiteId[] as [SiteId, SiteId];
  const watch = createPodWatch([mumbai, pune].flatMap((site) => cities.filter(({ id }) => id === site)));
  const write = (op: string, at: string, home?: SiteId) =>
    [
      [1, at, { ...invoke(op), home }],
      [1, "mumbai", arrival("append", op, { mumbai: 1 }, null)],
      [2, at, done(op, "mumbai")],
    ] as const;
  const written = [
    ...write("mumbai.1:1", "mumbai"),
    ...write("pune.1:1", "edge"),
    ...write("edge-2:1", "edge", pune),
    ...write("settled-by-hand:1", "mumbai"),
    ...write("alice:1", "edge"),
  ];
  const diskLoss = fault("crash", { site: "mumbai", disk: "lost" });
  for (const event of traceOf([0, "coordinator", view("mumbai", 1)], ...written, [3, "mumbai", diskLoss]))
    watch.add(event);
  expect(watch.figures().lostWrites).toBe(5);
  const reported = (city: SiteId, onlyWatches: boolean) =>
    watch
      .receipts(4)
      [onlyWatches ? "byCity" : "bySeat"].get(city)
      ?.losses.map(({ op }) => op);
  expect([reported(mumbai, false), reported(pune, false)]).toEqual([["mumbai.1:1"], ["pune.1:1"]]);
  expect(reported(pune, true)).toEqual(["pune.1:1", "edge-2:1"]);
  expect(watch.counts().savedBy()).toEqual({ mumbai: 2, pune: 2 });
});

test("attributes a loss to the write that replaced it at its own site", () => {
  const [mumbai, pune, delhi] = ["mumbai", "pune", "delhi"] as const;
  const watch = createPodWatch(cities.slice(0, 3));
  const events = traceOf(
    [0, "coordinator", view(null, 1, "active-active")],
    [1, mumbai, invoke("mumbai.1:1")],
    [1, mumbai, arrival("append", "mumbai.1:1", { mumbai: 1 }, null)],
    [2, mumbai, done("mumbai.1:1", mumbai)],
    [3, pune, arrival("append", "pune.1:1", { pune: 1 }, null)],
    [4, delhi, arrival("append", "delhi.1:1", { delhi: 1 }, null)],
    [5, mumbai, arrival("apply", "pune.1:1", { pune: 1 }, "mumbai.1:1")],
    [6, delhi, arrival("apply", "mumbai.1:1", { mumbai: 1 }, "delhi.1:1", "delhi.1:1")],
  );
  for (const event of events) watch.add(event);
  expect(watch.losses(10)).toMatchObject([{ op: "mumbai.1:1", why: { kind: "overwritten", by: pune } }]);
});

test("writes on a lost disk are lost even if their events arrive after the fault", () => {
  const written = [
    [1, "a", arrival("append", "s:1", { a: 1 }, null)],
    [1, "a", done("s:1", "a")],
    [2, "a", arrival("append", "s:2", { a: 2 }, "s:1")],
    [2, "a", done("s:2", "a")],
  ] as const;
  const diskLoss = [3, "coordinator", fault("crash", { site: "a", disk: "lost" })] as const;
  const before = [0, "coordinator", view("a", 1)] as const;
  expect(metricsOf(before, ...written, diskLoss)).toMatchObject({ writesOk: 2, lostWrites: 2 });
  expect(metricsOf(before, ...written.slice(0, 2), diskLoss, ...written.slice(2))).toMatchObject({
    lostWrites: 2,
  });
});
