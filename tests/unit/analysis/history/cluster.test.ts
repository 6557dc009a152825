import { expect, test } from "vitest";
import { conditionAt, sidesIn, stopOf } from "@/lib/analysis/history/cluster/conditions";
import { faultIn } from "@/lib/analysis/history/cluster/faults";
import { createClusterHistory, historyOf } from "@/lib/analysis/history/cluster/history";
import type { SiteId } from "@/lib/protocol/ids";
import { detect, fault, type Line, role, traceOf, view } from "./events";

const sites = ["a", "b", "c"] as SiteId[];
const at = (atMs: number, body: object): Line => [atMs, "coordinator", body];
const on = (atMs: number, verb: string, site: string, cause = "planned", more = {}) =>
  at(atMs, { ...fault(verb, { site, ...more }), cause });
const leads = (atMs: number, site: string | null, epoch: number, more = {}) =>
  at(atMs, { ...view(site, epoch), members: sites, ...more });
const start: readonly Line[] = [leads(0, "a", 1), [1, "a", role("primary", 1)]];
const historyAfter = (...lines: readonly Line[]) => historyOf(traceOf(...start, ...lines), sites);
const stopsOfA = (...lines: readonly Line[]) =>
  historyAfter(...lines)
    .conditions()
    .map((now) => stopOf(now, "a"));

test("a recorded fault is parsed despite remarks, and an unknown verb changes nothing", () => {
  const [silent, unknown] = traceOf(
    on(4000, "isolate", "a", "accident", { reason: "no heartbeat", sinceMs: 1000 }),
    on(5000, "melt", "a"),
  ).map(faultIn);
  expect(silent).toEqual({ do: "isolate", site: "a", atMs: 1000, cause: "accident" });
  expect(unknown?.do).toBe("other");
});

test("[H2] each stop ends only with its own repair", () => {
  const lines = [
    on(4000, "pause", "a"),
    on(5000, "crash", "a"),
    on(7000, "resume", "a"),
    at(8000, fault("heal")),
  ];
  expect(stopsOfA(...lines, on(9000, "restart", "a"))).toEqual([
    null,
    "paused",
    "crashed",
    "crashed",
    "crashed",
    null,
  ]);
  expect(
    historyAfter(...lines)
      .momentsOf("a")
      .at(-1),
  ).toMatchObject({ role: null, stop: "crashed" });
  expect(stopsOfA(on(1000, "crash", "a", "reaction"))).toEqual([null, "fenced"]);
});

test("[H3] healing brings no phone online, and a phone's return heals nothing", () => {
  const offline = on(1000, "isolate", "a", "accident");
  expect(stopsOfA(offline, at(2000, fault("heal"))).at(-1)).toBe("silent");
  const back = historyAfter(offline, on(2000, "isolate", "a"), on(3000, "reconnect", "a", "accident"));
  expect(sidesIn(conditionAt(back.conditions(), 4000))).toEqual([["b", "c"], ["a"]]);
});

test("[H4] a peer's late report revises what an absence was, and the failover that it caused", () => {
  const hears = (atMs: number, site: string, ...direct: string[]): Line => [
    atMs,
    site,
    { kind: "note", text: "", direct },
  ];
  const history = historyAfter(
    hears(2, "b", "a"),
    hears(2, "c", "a"),
    on(1000, "isolate", "a", "accident"),
    leads(4000, "b", 2),
    on(9000, "reconnect", "a", "accident"),
    leads(20_000, "b", 2),
  );
  expect(history.changes()).toMatchObject([{ kind: "false", cause: { do: "cut", to: "coordinator" } }]);
  for (const event of traceOf(hears(2000, "b"), hears(2000, "c"))) history.add(event);
  expect(history.changes()).toMatchObject([{ kind: "failover", cause: { do: "isolate" }, failedMs: 1000 }]);
});

test.each([
  ["closed as the server woke", 19_010, "crash", 20_000, []],
  ["timed out meanwhile", 500, "isolate", 20_000, []],
  ["stayed down for long after it", 500, "isolate", 40_000, ["cut", "mend"]],
])("[H12] the server's sleep and a connection that %s", (_, lostMs, verb, backMs, faults) => {
  const history = historyAfter(
    [2, "b", { kind: "note", text: "", direct: ["a"] }],
    [2, "c", { kind: "note", text: "", direct: ["a"] }],
    on(lostMs, verb, "a", "accident"),
    at(19_000, { kind: "note", text: "", serverDownMs: 18_000 }),
    on(backMs, "reconnect", "a", "accident"),
  );
  expect(history.conditions().flatMap(({ fault }) => fault?.do ?? [])).toEqual(faults);
});

test.each([
  ["reconnect", []],
  ["restart", ["crash", "restart"]],
])("[H12] a relayed site is not isolated by the server's sleep, before a %s", (verb, faults) => {
  const history = historyAfter(
    on(500, "isolate", "a", "accident"),
    at(19_000, { kind: "note", text: "", serverDownMs: 18_000 }),
    on(20_000, verb, "a", "accident"),
  );
  expect(history.conditions().flatMap(({ fault }) => fault?.do ?? [])).toEqual(faults);
});

test("[H6] a primary that reloads for an upgrade is no failover, but its next failure is one", () => {
  const reload = [
    at(1000, { kind: "note", text: "", outdated: "a" }),
    on(2000, "crash", "a", "accident"),
    on(3000, "restart", "a", "accident"),
  ];
  const replaced = historyAfter(...reload, leads(5000, "b", 2));
  expect(replaced.changes()).toMatchObject([{ kind: "upgrade" }]);
  expect(replaced.failovers()).toBe(0);
  const later = [on(8000, "crash", "a"), leads(11_000, "b", 2)];
  expect(historyAfter(...reload, [3500, "a", role("primary", 1)], ...later).failovers()).toBe(1);
});

test("[H5] a view or the site's own record shows a new primary, but a stale restart does not", () => {
  const history = historyAfter(
    leads(1000, "b", 2),
    [3000, "c", role("primary", 3)],
    [5000, "a", role("primary", 1)],
  );
  expect(history.succession()).toMatchObject([
    { from: "a", to: "b", decidedMs: 1000, promotedMs: null },
    { from: "b", to: "c", promotedMs: 3000 },
  ]);
});

const kinds = [
  ["failover", [on(1000, "crash", "a")], 1],
  ["false", [at(1000, fault("cut", { from: "a", to: "coordinator" }))], 1],
  ["false", [leads(3000, null, 1), on(3000, "crash", "a", "reaction")], 1],
  ["failback", [leads(3000, "a", 1, { phase: "draining" })], 1],
  ["manual", [on(1000, "crash", "a"), on(3000, "promote", "b")], 0],
] as const;

test.each(kinds)("[H6] a change of primary can be of kind %s", (kind, lines, counted) => {
  const history = historyAfter(...lines, leads(4000, "b", 2));
  expect([history.changes()[0]?.kind, history.failovers()]).toEqual([kind, counted]);
});

test("[H7] the cause is the fault that silenced the primary, not the latest or one long repaired", () => {
  const takeover = [at(20_000, detect("a", "dead")), leads(20_000, "b", 2)];
  const repaired = [on(1000, "pause", "a"), on(2000, "resume", "a")];
  expect(
    historyAfter(...repaired, on(17_000, "crash", "a"), on(19_000, "pause", "c"), ...takeover).changes(),
  ).toMatchObject([{ cause: { do: "crash" }, failedMs: 17_000, detectedMs: 20_000 }]);
  expect(historyAfter(...repaired, ...takeover).changes()[0]?.failedMs).toBeNull();
});

test("a bounded history keeps its count of failovers, and the faults still in force", () => {
  const history = createClusterHistory(sites, 10);
  const flaps = Array.from({ length: 30 }, (_, i) => [
    leads(i + 2, i % 2 ? "a" : "b", i + 2),
    at(i + 2, fault("heal")),
  ]);
  for (const event of traceOf(leads(0, "a", 1), on(1, "crash", "c"), ...flaps.flat())) history.add(event);
  expect(history.views()).toHaveLength(10);
  expect([history.failovers(), stopOf(conditionAt(history.conditions(), 100), "c")]).toEqual([30, "crashed"]);
});
