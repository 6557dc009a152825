import { expect, test } from "vitest";
import { lossesFor } from "../../../lib/history/act/losses";
import { createVotesUnderLww } from "../../../lib/history/act/votes";
import { createPodWatch } from "../../../lib/history/pod-watch";
import { createRecent } from "../../../lib/history/recent";
import { maxTrackedWrites } from "../../../lib/history/writes/judge";
import type { SiteId } from "../../../lib/protocol/ids";
import { cities } from "../../../lib/scenario/cities";
import { arrival, done, fault, invoke, type Line, notDone, role, traceOf, view } from "./events";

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
  expect(watch.act(1_000).result).not.toHaveProperty("unknownWrites");
  expect(watch.act(10_000).result).toMatchObject({ saved: 1, lostWrites: 0, unknownWrites: 1 });
  watch.add(late);
  expect(watch.act(10_000).result).not.toHaveProperty("unknownWrites");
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

test("the bounded map evicts its oldest entry and reports it", () => {
  const gone: number[] = [];
  const recent = createRecent<string, number>(2, (value) => void gone.push(value));
  recent.set("a", 1);
  recent.set("b", 2);
  recent.set("a", 3);
  recent.set("c", 4);
  expect([gone, [...recent.entries.values()], recent.get("b")]).toEqual([[2], [3, 4], undefined]);
});

test("the vote replay is bounded by the number of tracked writes", () => {
  const votes = createVotesUnderLww();
  const cast = Array.from({ length: maxTrackedWrites + 500 }, (_, i): Line => {
    const vote = arrival("append", `s:${i}`, { a: i + 1 }, null, `s:${i}`, "increment");
    return [i, "a", { ...vote, wallMs: i }];
  });
  for (const event of traceOf(...cast)) votes.add(event);
  const kept = votes.kept();
  // The oldest retained vote still references its predecessor.
  expect(kept.size).toBe(maxTrackedWrites + 1);
  expect(kept.has(`s:${maxTrackedWrites + 499}`)).toBe(true);
});

test("a vote reported only by replicas builds on the latest total that its author saw", () => {
  const votes = createVotesUnderLww();
  const vote = (site: string, op: string, wallMs: number, shadow: Record<string, number>): Line => {
    const kind = op.startsWith(site) ? "append" : "apply";
    return [wallMs, site, { ...arrival(kind, op, shadow, null, op, "increment"), wallMs }];
  };
  const reported = traceOf(
    vote("a", "a:1", 1, { a: 1 }),
    vote("a", "a:2", 2, { a: 2 }),
    vote("a", "a:3", 3, { a: 3 }),
    vote("a", "b:1", 4, { a: 2, b: 1 }),
  );
  for (const event of reported) votes.add(event);
  expect([...votes.kept()]).toEqual(["b:1", "a:2", "a:1"]);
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
  expect(watch.oldReads()[0]).toMatchObject({ op: "e:1", missed: "s:1" });
});

/** The current or latest outage at `nowMs`. */
function outage(nowMs: number, ...lines: readonly Line[]) {
  const watch = createPodWatch([]);
  for (const event of traceOf(...lines)) watch.add(event);
  return watch.outage(nowMs);
}
const saved = (id: string, calledMs: number, endedMs: number, site = "a") =>
  [
    [calledMs, site, invoke(id)],
    [endedMs, site, done(id, site)],
  ] as const;
const refused = (id: string, calledMs: number, endedMs: number, site = "edge") =>
  [
    [calledMs, site, invoke(id)],
    [endedMs, site, notDone("unknown", id, "TIMEOUT")],
  ] as const;
const ability = (canWrite: boolean) => ({ kind: "note", text: "", canWrite });

test("an outage runs between two acknowledged writes, whichever clients failed", () => {
  const lines = [
    ...saved("s:1", 0, 10),
    ...refused("w:1", 600, 610),
    ...refused("t:1", 700, 710, "b"),
  ] as const;
  expect(outage(20, ...saved("s:1", 0, 10))).toBeNull();
  expect(outage(800, ...lines)).toEqual({ lastOkMs: 10, firstOkMs: null, failed: 2 });
  const late = [[820, "edge", invoke("w:2")], ...saved("t:2", 900, 950)] as const;
  // A client that was never refused shows that somebody could write all along.
  expect(outage(1000, ...lines, ...saved("s:2", 900, 950))).toBeNull();
  expect(outage(1000, ...lines, ...late)).toEqual({ lastOkMs: 10, firstOkMs: 950, failed: 2 });
  // A call made during the outage counts towards it even if it times out afterwards.
  const timeout = [5820, "edge", notDone("unknown", "w:2", "TIMEOUT")] as const;
  expect(outage(6000, ...lines, ...late, timeout)).toEqual({ lastOkMs: 10, firstOkMs: 950, failed: 3 });
});

test("an unresponsive primary counts as an outage after a second", () => {
  const lines = [...saved("s:1", 0, 10), [100, "a", invoke("s:2")]] as const;
  expect(outage(900, ...lines)).toBeNull();
  expect(outage(1200, ...lines)).toEqual({ lastOkMs: 10, firstOkMs: null, failed: 0 });
});

test("an injected delay extends the threshold for an outage", () => {
  const slow = [20, "coordinator", fault("link", { from: "a", to: "b", delayMs: 600 })] as const;
  const cities = ["a", "b"].map((id) => ({ id: id as SiteId, city: id, lat: 0, lon: 0 }));
  const watch = createPodWatch(cities);
  for (const event of traceOf(...saved("s:1", 0, 10), slow, [100, "a", invoke("s:2")])) watch.add(event);
  expect([watch.outage(1300), watch.outage(3600)?.lastOkMs]).toEqual([null, 10]);
});

test("write latency and read counts start from the first fault", () => {
  const watch = createPodWatch([]);
  const read = (id: string, calledMs: number) =>
    [
      [calledMs, "edge", invoke(id, "get")],
      [calledMs + 5, "edge", done(id, "a", 1, "get")],
    ] as const;
  const quiet = [...saved("s:1", 0, 10), ...saved("s:2", 20, 30), ...read("r:1", 40), ...read("r:2", 50)];
  const slow = [...saved("s:3", 200, 1700), ...read("r:3", 1800)];
  for (const event of traceOf(...quiet)) watch.add(event);
  expect(watch.act(60).result).toMatchObject({ writeP50Ms: 10, reads: 2 });
  for (const event of traceOf([100, "coordinator", fault("crash", { site: "b" })], ...slow)) watch.add(event);
  expect(watch.act(2000).result).toMatchObject({ writeP50Ms: 1500, reads: 1, saved: 3 });
});

test("an outage reported by the coordinator counts without client traffic", () => {
  const lines = [...saved("s:1", 0, 10), [2000, "coordinator", ability(false)]] as const;
  expect(outage(20_000, ...lines)).toEqual({ lastOkMs: 10, firstOkMs: null, failed: 0 });
  const over = [21_000, "coordinator", ability(true)] as const;
  expect(outage(30_000, ...lines, over)).toEqual({ lastOkMs: 10, firstOkMs: 21_000, failed: 0 });
});

test("failures on one side of a partition are not an outage if the other can write", () => {
  const lines = [
    [0, "coordinator", ability(true)],
    ...saved("s:1", 0, 10),
    ...refused("t:1", 1000, 6000, "b"),
  ] as const;
  expect(outage(9000, ...lines)).toBeNull();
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
  expect([watch.figures().lostWrites, watch.conflicts(5), watch.outage(9000)]).toEqual([0, [], null]);
  for (const event of traceOf(...conflicting)) watch.add(event);
  expect(watch.figures()).toMatchObject({ writesOk: 1, lostWrites: 1, silentConflicts: 1 });
});

test("students see their own lost writes, and their city's background traffic if they only watch", () => {
  const [mumbai, pune] = ["mumbai", "pune"] as SiteId[] as [SiteId, SiteId];
  const watch = createPodWatch([mumbai, pune].flatMap((site) => cities.filter(({ id }) => id === site)));
  const write = (op: string, at: string) =>
    [
      [1, at, invoke(op)],
      [1, "mumbai", arrival("append", op, { mumbai: 1 }, null)],
      [2, at, done(op, "mumbai")],
    ] as const;
  const written = [
    ...write("mumbai.1:1", "mumbai"),
    ...write("pune.1:1", "edge"),
    ...write("edge-2:1", "edge"),
    ...write("settled-by-hand:1", "mumbai"),
    ...write("alice:1", "edge"),
  ];
  const diskLoss = fault("crash", { site: "mumbai", disk: "lost" });
  for (const event of traceOf([0, "coordinator", view("mumbai", 1)], ...written, [3, "mumbai", diskLoss]))
    watch.add(event);
  expect(watch.figures().lostWrites).toBe(5);
  const reported = (city: SiteId, onlyWatches: boolean) =>
    lossesFor(city, watch.losses(4), onlyWatches).map(({ op }) => op);
  expect([reported(mumbai, false), reported(pune, false)]).toEqual([["mumbai.1:1"], ["pune.1:1"]]);
  expect(reported(pune, true)).toEqual(["pune.1:1", "edge-2:1"]);
  expect(watch.savedBy()).toEqual({ mumbai: 2, pune: 2 });
});

test("reports local and remote write latency separately", () => {
  const watch = createPodWatch([]);
  const events = traceOf(
    [0, "mumbai", invoke("s:1")],
    [4, "mumbai", done("s:1", "mumbai")],
    [10, "pune", invoke("t:1")],
    [71, "pune", done("t:1", "mumbai")],
    [80, "pune", invoke("t:2", "get")],
    [81, "pune", done("t:2", "pune", 1, "get")],
  );
  for (const event of events) watch.add(event);
  expect(watch.act(1_000).result).toMatchObject({ writers: 1, nearMs: 4, farMs: 61 });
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

test("a client served only after the heal counts as waiting until the heal", () => {
  const watch = createPodWatch([]);
  const events = traceOf(
    [1000, "coordinator", fault("crash", { site: "a" })],
    [2000, "edge", invoke("s:1")],
    [2001, "edge", notDone("fail", "s:1", "NOT_PRIMARY")],
    [9000, "coordinator", fault("heal")],
    [12_000, "edge", invoke("s:2")],
    [12_001, "edge", done("s:2", "b", 2)],
  );
  for (const event of events.slice(0, 4)) watch.add(event);
  expect(watch.act(11_000).measures.customersWaitMs).toBe(8000);
  for (const event of events.slice(4)) watch.add(event);
  expect(watch.act(13_000).measures.customersWaitMs).toBe(8000);
});
