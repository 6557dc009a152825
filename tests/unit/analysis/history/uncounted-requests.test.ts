import { expect, test } from "vitest";
import { createUncountedRequests } from "@/lib/analysis/history/uncounted-requests";
import { invoke, traceOf } from "./events";

test("[L40] a request made in time counts, even if it reaches its site after the act", () => {
  const late = createUncountedRequests({ endMs: () => 1000, isTaskKey: () => true });
  const events = traceOf(
    [990, "edge", invoke("a:1")],
    [1010, "mumbai", invoke("a:1")],
    [1020, "edge", invoke("a:2")],
  );
  for (const event of events) late.add(event);
  expect(["a:1", "a:2"].filter(late.has)).toEqual(["a:2"]);
});

test("[L42] only a student's request is left out for its key, even from a city without a site", () => {
  const { isOffTask } = createUncountedRequests({ endMs: () => 1000, isTaskKey: (key) => key === "votes" });
  const ops = ["lima.1:1", "mumbai.2.1:1", "alice:1", "edge-1:1"];
  expect(ops.filter((op) => isOffTask({ op, key: "note" }))).toEqual(["lima.1:1", "mumbai.2.1:1"]);
  expect(ops.filter((op) => isOffTask({ op, key: "votes" }))).toEqual([]);
});
