import { expect, test } from "vitest";
import { createPodWatch } from "@/lib/analysis/watch/pod-watch";
import { cities } from "@/lib/cluster/presets/cities";
import { done, fault, invoke, type Line, notDone, traceOf, view } from "./events";

const note = (canWrite: boolean) => ({ kind: "note", text: "", canWrite });

/** A client's first write is refused, and its next one succeeds two seconds later. */
function outageAfter(...before: readonly Line[]) {
  const watch = createPodWatch(cities.slice(0, 1));
  const events = traceOf(
    [0, "coordinator", view("mumbai", 1)],
    [0, "coordinator", note(false)],
    ...before,
    [100, "edge", invoke("a:1")],
    [110, "edge", notDone("fail", "a:1", "NO_PRIMARY")],
    [2000, "coordinator", note(true)],
    [2100, "edge", invoke("a:2")],
    [2110, "edge", done("a:2", "mumbai")],
  );
  for (const event of events) watch.add(event);
  return watch.downtime().latest(3000);
}

test("the time that a cluster takes to start is no outage, unless a fault has struck", () => {
  expect(outageAfter()).toBeNull();
  expect(outageAfter([50, "coordinator", fault("crash", { site: "mumbai" })])).toMatchObject({ failed: 1 });
});
