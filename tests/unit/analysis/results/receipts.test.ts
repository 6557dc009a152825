import { expect, test } from "vitest";
import { maxTrackedWrites } from "../../../../lib/analysis/history/writes/judge";
import { createPodWatch, type PodWatch } from "../../../../lib/analysis/watch/pod-watch";
import { cities } from "../../../../lib/cluster/presets/cities";
import { arrival, discard, done, fault, invoke, type Line, traceOf, view } from "../history/events";

const mumbai = cities.filter(({ id }) => id === "mumbai");

function play(watch: PodWatch, ...lines: readonly Line[]): void {
  for (const event of traceOf(...lines)) watch.add(event);
}

/** The site's owner loses one write, one client two, and another more than a checkpoint explains. */
function watchWithLosses() {
  const watch = createPodWatch(mumbai);
  let writes = 0;
  function write(op: string): void {
    writes += 1;
    const key = `key-${writes}`;
    play(
      watch,
      [writes, "edge", invoke(op, "put", key)],
      [writes, "mumbai", { ...arrival("append", op, { mumbai: writes }, null), key }],
      [writes, "edge", done(op, "mumbai", 1, "put", key)],
    );
  }
  play(watch, [0, "coordinator", view("mumbai", 1)]);
  const many = Array.from({ length: 150 }, (_, i) => `mumbai.3.1:${i + 1}`);
  for (const op of ["mumbai.2:1", "mumbai.2.1:1", "mumbai.2.2:1", ...many]) {
    write(op);
    play(watch, [writes, "mumbai", { ...discard(op), key: `key-${writes}` }]);
  }
  return { watch, write };
}

function expectEveryLoss(watch: PodWatch): void {
  const seats = [...watch.receipts(0).bySeat].map(([seat, { count, losses }]) => [
    seat,
    count,
    losses.at(-1)?.op,
  ]);
  expect(seats).toEqual([
    ["mumbai", 1, "mumbai.2:1"],
    ["mumbai.2", 2, "mumbai.2.2:1"],
    ["mumbai.3", 150, "mumbai.3.1:150"],
  ]);
  expect(watch.act(0).result).toMatchObject({
    writes: { lost: 153, lostBy: [{ site: "mumbai", count: 153, own: 153 }] },
  });
}

test("a checkpoint keeps each seat's count and its latest receipt", () => {
  const { watch } = watchWithLosses();
  expectEveryLoss(watch);
  const restored = createPodWatch(mumbai);
  play(restored, [200, "coordinator", { kind: "note", text: "", counted: watch.counted(200) }]);
  expectEveryLoss(restored);
  expect(restored.counts().savedByStudents()).toEqual({ mumbai: 153 });
});

test("seats' losses still add up once the writes are too old to track", () => {
  const { watch, write } = watchWithLosses();
  expectEveryLoss(watch);
  for (let n = 1; n <= maxTrackedWrites; n += 1) write(`mumbai.4.1:${n}`);
  expectEveryLoss(watch);
});

test("a retried write is judged by the attempt that was acknowledged, however late its trace", () => {
  const watch = createPodWatch(mumbai);
  const op = "mumbai.2:1";
  play(
    watch,
    [0, "coordinator", view("mumbai", 1)],
    [1, "edge", invoke(op)],
    [2, "mumbai", arrival("append", op, { mumbai: 1 }, null)],
    [3, "coordinator", fault("crash", { site: "mumbai", disk: "lost" })],
    [5, "edge", done(op, "lagos", 2)],
  );
  expect(watch.figures().lostWrites).toBe(0);
  play(watch, [4, "lagos", arrival("append", op, { lagos: 1 }, null, op, "put", 2)]);
  expect(watch.figures().lostWrites).toBe(0);
  play(watch, [6, "coordinator", fault("crash", { site: "lagos", disk: "lost" })]);
  expect(watch.figures().lostWrites).toBe(1);
});
