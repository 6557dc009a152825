import { expect, test } from "vitest";
import { stateIntervalsOf } from "../../../../app/(class)/console/_components/details/lanes";
import type { PodObservation } from "../../../../lib/analysis/snapshot/observation";
import { timeOutage } from "../../../../lib/analysis/snapshot/outage";
import { createPodWatch } from "../../../../lib/analysis/watch/pod-watch";
import { must } from "../../../../lib/kernel/assert";
import { aSite } from "../../../pictures/lab-builders";
import { site } from "../../../pictures/seat-fixtures";
import { arrival, done, fault, invoke, type Line, role, traceOf, view } from "../history/events";

function watchOf(...lines: readonly Line[]) {
  const watch = createPodWatch([]);
  for (const event of traceOf([0, "coordinator", view("a", 1)], [0, "a", role("primary", 1)], ...lines))
    watch.add(event);
  return watch;
}
const saved = (id: string, atMs: number): readonly Line[] => [
  [atMs - 10, "edge", invoke(id)],
  [atMs, "edge", done(id, "a")],
];
const reading = (atMs: number, canWrite: boolean): Line => [
  atMs,
  "coordinator",
  { kind: "note", text: "", canWrite },
];

test("[H12] the outage that a restarted server finds is not timed, but the next one is", () => {
  function isTimed(...later: readonly Line[]) {
    const { downtime, history } = watchOf(
      reading(0, true),
      ...saved("s:1", 1000),
      [20_000, "coordinator", { kind: "note", text: "", serverDownMs: 19_000, isRestart: true }],
      [30_000, "edge", invoke("s:2")],
      reading(30_500, false),
      [31_000, "edge", done("s:2", "a")],
      reading(31_200, true),
      ...later,
    );
    const outage = must(downtime().latest(50_000), "an outage");
    return !timeOutage(outage, history, { nowMs: 50_000 } as PodObservation).wasInterrupted;
  }
  expect(isTimed()).toBe(false);
  const next = [...saved("s:3", 40_000), reading(40_500, false), ...saved("s:4", 43_000)];
  expect(isTimed(...next, reading(43_100, true))).toBe(true);
});

test("the console's timeline is blank until a restarted server has heard from the sites", () => {
  const { history } = watchOf(
    reading(0, true),
    [20_000, "coordinator", { kind: "note", text: "", serverDownMs: 19_000, isRestart: true }],
    reading(30_000, true),
  );
  expect(stateIntervalsOf(history, { ...aSite(site("mumbai")), id: site("a") }, 40_000)).toMatchObject([
    { fromMs: 0, toMs: 1000 },
    { fromMs: 30_000, toMs: 40_000 },
  ]);
});

test("the picture of a lost disk includes a write that only the replicas traced", () => {
  const watch = watchOf(
    [100, "a", arrival("append", "s:1", { a: 1 }, null)],
    [110, "b", arrival("apply", "s:1", { a: 1 }, null)],
    ...saved("s:1", 120),
    [210, "b", { ...arrival("apply", "s:2", { a: 2 }, null), key: "y", position: { epoch: 1, lsn: 2 } }],
    [200, "edge", invoke("s:2", "put", "y")],
    [220, "edge", done("s:2", "a", 1, "put", "y")],
    [9000, "coordinator", fault("crash", { site: "a", disk: "lost" })],
    [9000, "coordinator", fault("crash", { site: "b", disk: "lost" })],
  );
  expect(watch.figures().lostWrites).toBe(2);
  const { judge, mechanisms } = watch.trackers();
  expect(mechanisms.explain(10_000, null).ofLoss(must(judge.lost().at(-1), "a loss"))).toMatchObject([
    { caption: expect.stringContaining("acknowledged 2 writes") },
  ]);
});
