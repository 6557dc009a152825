import { expect, test } from "vitest";
import { createPodWatch } from "../../../../lib/analysis/watch/pod-watch";
import { cities } from "../../../../lib/cluster/presets/cities";
import { arrival, done, fault, invoke, type Line, traceOf, view } from "./events";

/** The events of a site adding or removing "Torch" with the given version vector. */
function torch(atMs: number, site: string, f: "add" | "remove", shadow: Record<string, number>): Line[] {
  const op = `${site}.1:${atMs}`;
  return [
    [atMs, site, invoke(op, f)],
    [atMs, site, { ...arrival("append", op, shadow, null, op, f), arg: "Torch" }],
    [atMs, site, done(op, site, 1, f)],
  ];
}

/** The elements counted as removed when a partition's writes are reported in this order. */
function takenOut(...writes: readonly Line[][]): readonly string[] {
  const watch = createPodWatch(cities.slice(0, 3));
  const trace = traceOf(
    [0, "coordinator", view(null, 1, "active-active", "crdt")],
    [10, "coordinator", fault("partition", { groups: [["virginia"]] })],
    ...writes.flat(),
  );
  for (const event of trace) watch.add(event);
  return watch.act(1000).takenOut;
}

const putIn = torch(100, "mumbai", "add", { mumbai: 1 });
const takeOut = torch(200, "frankfurt", "remove", { mumbai: 1, frankfurt: 1 });

test("an element counts as removed even if the removal is reported before the add", () => {
  expect([takenOut(putIn, takeOut), takenOut(takeOut, putIn)]).toEqual([["Torch"], ["Torch"]]);
});

test("only an add that saw the removal restores the element", () => {
  const knowing = torch(300, "mumbai", "add", { mumbai: 2, frankfurt: 1 });
  const unaware = torch(300, "mumbai", "add", { mumbai: 2 });
  expect([takenOut(putIn, knowing, takeOut), takenOut(putIn, takeOut, unaware)]).toEqual([[], ["Torch"]]);
});
