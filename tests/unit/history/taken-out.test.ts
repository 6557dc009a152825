import { expect, test } from "vitest";
import { createPodWatch } from "../../../lib/history/pod-watch";
import { cities } from "../../../lib/scenario/cities";
import { arrival, done, fault, invoke, type Line, traceOf, view } from "./events";

/** A city's write of the torch, knowing so many writes of each city. */
function torch(atMs: number, site: string, f: "add" | "remove", shadow: Record<string, number>): Line[] {
  const op = `${site}.1:${atMs}`;
  return [
    [atMs, site, invoke(op, f)],
    [atMs, site, { ...arrival("append", op, shadow, null, op, f), arg: "Torch" }],
    [atMs, site, done(op, site, 1, f)],
  ];
}

/** What counts as taken out, where the lab hears of the writes of a cut in this order. */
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

test("a thing is taken out also where the lab hears of that before it hears who put it in", () => {
  expect([takenOut(putIn, takeOut), takenOut(takeOut, putIn)]).toEqual([["Torch"], ["Torch"]]);
});

test("it is back only by somebody who knew that it was out", () => {
  const knowing = torch(300, "mumbai", "add", { mumbai: 2, frankfurt: 1 });
  const unaware = torch(300, "mumbai", "add", { mumbai: 2 });
  expect([takenOut(putIn, knowing, takeOut), takenOut(putIn, takeOut, unaware)]).toEqual([[], ["Torch"]]);
});
