import { expect, test } from "vitest";
import { createPodWatch } from "../../../../lib/analysis/watch/pod-watch";
import type { SiteId } from "../../../../lib/protocol/ids";
import { done, fault, invoke, type Line, notDone, traceOf, view } from "../history/events";

/** The current or latest outage at `nowMs`. */
function outage(nowMs: number, ...lines: readonly Line[]) {
  const watch = createPodWatch([]);
  for (const event of traceOf(...lines)) watch.add(event);
  return watch.downtime().latest(nowMs);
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

test("[H8] an outage runs between two acknowledged writes, whichever clients failed", () => {
  const lines = [
    ...saved("s:1", 0, 10),
    [500, "coordinator", ability(false)],
    ...refused("w:1", 600, 610),
    ...refused("t:1", 700, 710, "b"),
  ] as const;
  expect(outage(20, ...saved("s:1", 0, 10))).toBeNull();
  expect(outage(800, ...lines)).toEqual({ lastOkMs: 10, firstOkMs: null, failed: 2 });
  const late = [
    [820, "edge", invoke("w:2")],
    ...saved("t:2", 900, 950),
    [1000, "coordinator", ability(true)],
  ] as const;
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

test("[H9] an injected delay extends the threshold for an outage", () => {
  const slow = [20, "coordinator", fault("link", { from: "a", to: "b", delayMs: 600 })] as const;
  const cities = ["a", "b"].map((id) => ({ id: id as SiteId, city: id, lat: 0, lon: 0 }));
  const watch = createPodWatch(cities);
  for (const event of traceOf(...saved("s:1", 0, 10), slow, [100, "a", invoke("s:2")])) watch.add(event);
  expect([watch.downtime().latest(1300), watch.downtime().latest(3600)?.lastOkMs]).toEqual([null, 10]);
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
  expect(watch.act(60).result).toMatchObject({ waits: { writeP50Ms: 10 }, requests: { reads: 2 } });
  for (const event of traceOf([100, "coordinator", fault("crash", { site: "b" })], ...slow)) watch.add(event);
  expect(watch.act(2000).result).toMatchObject({
    waits: { writeP50Ms: 1500 },
    requests: { reads: 1 },
    writes: { saved: 3 },
  });
});

test("an outage reported by the coordinator counts without client traffic", () => {
  const lines = [...saved("s:1", 0, 10), [2000, "coordinator", ability(false)]] as const;
  expect(outage(20_000, ...lines)).toEqual({ lastOkMs: 10, firstOkMs: null, failed: 0 });
  const over = [21_000, "coordinator", ability(true)] as const;
  expect(outage(30_000, ...lines, over)).toEqual({ lastOkMs: 10, firstOkMs: 21_000, failed: 0 });
});

test("[H9] failures on one side of a partition are not an outage if the other can write", () => {
  const lines = [
    [0, "coordinator", ability(true)],
    ...saved("s:1", 0, 10),
    ...refused("t:1", 1000, 6000, "b"),
  ] as const;
  expect(outage(9000, ...lines)).toBeNull();
});

test("[H9] while a site can write, a scenario is down only if every city's clients are waiting, and a class never", () => {
  const outageWith = (report: object, ...more: readonly Line[]) =>
    outage(
      3000,
      [0, "coordinator", report],
      ...saved("s:1", 0, 10),
      ...refused("t:1", 100, 1500, "b"),
      [1600, "b", invoke("t:2")],
      ...more,
    );
  const scenario = { ...ability(true), isScenario: true };
  const stalled = [200, "a", invoke("s:2")] as const;
  expect(outageWith(scenario)).toBeNull();
  expect(outageWith(scenario, stalled)).toEqual({ lastOkMs: 10, firstOkMs: null, failed: 1 });
  expect(outageWith(ability(true), stalled)).toBeNull();
});

test("[H9] unless it is reported as down, time in which no client tries to write is no downtime", () => {
  const isolated = [...saved("s:1", 0, 10), [2000, "coordinator", fault("isolate", { site: "a" })]] as const;
  const gaveUp = [...isolated, ...refused("s:2", 2100, 4000, "a")] as const;
  const waited = { lastOkMs: 2100, firstOkMs: 4000, failed: 1 };
  for (const nowMs of [5000, 20_000]) expect(outage(nowMs, ...gaveUp)).toEqual(waited);
  expect(outage(20_000, ...gaveUp, ...saved("s:3", 15_000, 15_010))).toEqual(waited);
  const retried = [...refused("s:3", 15_000, 15_010, "a"), ...refused("s:4", 19_000, 19_010, "a")];
  expect(outage(20_000, ...gaveUp, ...retried)).toMatchObject({ lastOkMs: 15_000, firstOkMs: null });
  expect(
    outage(20_000, ...isolated, ...refused("t:1", 9000, 9001), ...saved("u:1", 9100, 9300, "b")),
  ).toBeNull();
});

test("[H9] a failure before the last acknowledgement starts no outage", () => {
  const lines = [[0, "a", invoke("s:1")], ...refused("t:1", 0, 1), [200, "a", done("s:1", "a")]] as const;
  expect(outage(3000, ...lines)).toBeNull();
});

test("[H9] an application error ends an outage without erasing it", () => {
  const answer = [3000, "a", notDone("fail", "s:2", "WRONG_TYPE")] as const;
  expect(outage(4000, ...saved("s:1", 0, 10), [100, "a", invoke("s:2")], answer)).toMatchObject({
    lastOkMs: 10,
    firstOkMs: 3000,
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
  expect(watch.act(11_000).result.waits.customersWaitMs).toBe(8000);
  for (const event of events.slice(4)) watch.add(event);
  expect(watch.act(13_000).result.waits.customersWaitMs).toBe(8000);
});

test("[H10] a write that an absent active-active site acknowledged refutes a reported outage", () => {
  const observed = (verb: string) => ({ ...fault(verb, { site: "a" }), cause: "accident" });
  const left = [
    [0, "coordinator", view(null, 1, "active-active")],
    ...saved("s:1", 0, 10),
    [1000, "coordinator", observed("crash")],
    [1500, "coordinator", ability(false)],
  ] as const;
  const back = [9000, "coordinator", observed("reconnect")] as const;
  const over = [9500, "coordinator", ability(true)] as const;
  const offline = saved("s:2", 5000, 5010);
  // A replay has the write in order. A live lab gets it once the site is back.
  expect(outage(10_000, ...left, ...offline, back, over)).toBeNull();
  expect(outage(10_000, ...left, back, ...offline, over)).toBeNull();
  expect(outage(10_000, ...left, back, over, ...offline)).toBeNull();
  expect(outage(10_000, ...left, back, ...saved("s:2", 9200, 9210), over)?.firstOkMs).toBe(9210);
});

test("[H8] idle time before a fault is no downtime, even if a write fails before the outage is reported", () => {
  const crash = [10_000, "coordinator", fault("crash", { site: "a" })] as const;
  const attempt = refused("s:2", 10_100, 10_110, "b");
  const reported = (...lines: readonly Line[]) =>
    outage(12_000, [0, "coordinator", ability(true)], ...saved("s:1", 0, 10), ...lines, [
      10_300,
      "coordinator",
      ability(false),
    ]);
  expect(reported(crash, ...attempt)?.lastOkMs).toBe(10_000);
  expect(reported(...saved("t:1", 8000, 8010), crash)?.lastOkMs).toBe(10_000);
  expect(reported(...attempt)?.lastOkMs).toBe(10_100);
});

test("[H9] the server's last report still holds after a reset", () => {
  const reset = [
    [0, "coordinator", ability(true)],
    [5, "coordinator", fault("reset")],
  ] as const;
  expect(outage(9000, ...reset, ...saved("s:1", 6, 10), ...refused("t:1", 1000, 6000, "b"))).toBeNull();
});

test("[H10] time in which the server could not tell is not downtime", () => {
  const inDoubt = [5000, "coordinator", { ...ability(true), isInDoubt: true }] as const;
  const lines = [...saved("s:1", 0, 10), [1000, "coordinator", ability(false)], inDoubt] as const;
  expect(outage(9000, ...lines)).toBeNull();
  expect(
    outage(12_000, ...lines, [10_000, "coordinator", { ...ability(false), wasUnseen: true }])?.lastOkMs,
  ).toBe(10_000);
  const restart = [9000, "coordinator", { kind: "note", text: "", serverDownMs: 8900 }] as const;
  const interrupted = [...saved("s:1", 0, 10), ...refused("s:2", 50, 9000), restart] as const;
  expect(outage(12_000, ...interrupted, [9500, "coordinator", ability(false)])?.lastOkMs).toBe(9000);
});

test("[H13] a write that is reported late shortens the outage that it ended", () => {
  const reports = [
    [1000, "coordinator", ability(false)],
    [5000, "coordinator", ability(true)],
  ] as const;
  const lines = [
    ...saved("s:1", 0, 10),
    ...reports,
    ...saved("s:2", 5500, 5510),
    ...saved("t:1", 4400, 4410, "b"),
  ];
  expect(outage(6000, ...lines)).toMatchObject({ lastOkMs: 10, firstOkMs: 4410 });
});
