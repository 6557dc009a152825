import { expect, test } from "vitest";
import { labelFaultSpans } from "@/app/_shared/player/fault-spans";
import { plannedConditions } from "@/lib/analysis/history/cluster/fault-intervals";
import type { Script } from "@/lib/simulator/playback/scripts";
import { faultIntervalsOf } from "../../../../lib/analysis/history/cluster/fault-intervals";
import type { SiteId } from "../../../../lib/protocol/ids";

const sites = ["mumbai", "pune", "delhi"] as SiteId[];
const action = (atMs: number, verb: string, fields: object = {}) => ({ atMs, do: verb, ...fields });
const mend = (atMs: number, from: string, to: string) => action(atMs, "mend", { from, to });
const timesOf = (...actions: ReturnType<typeof action>[]) =>
  faultIntervalsOf(plannedConditions(actions, sites)).map(({ fault, fromMs, toMs }) => [
    fault.do,
    fromMs,
    toMs,
  ]);

test("a partition lasts until any verb restores its last link, and a later fault gets its own interval", () => {
  const split = action(1, "partition", { groups: [["mumbai"]] });
  const next = action(9, "crash", { site: "pune" });
  expect(timesOf(split, mend(3, "mumbai", "pune"), mend(5, "delhi", "mumbai"), next)).toEqual([
    ["partition", 1, 5],
    ["crash", 9, null],
  ]);
  expect(timesOf(split, action(4, "heal"))).toEqual([["partition", 1, 4]]);
  expect(timesOf(split, action(4, "reset"))).toEqual([["partition", 1, 4]]);
});

test("isolation ends when the other sites are reachable, and an edge cut when the edge is", () => {
  const back = [mend(2, "mumbai", "pune"), mend(3, "mumbai", "delhi")];
  expect(timesOf(action(1, "isolate", { site: "mumbai" }), ...back)).toEqual([["isolate", 1, 3]]);
  const edge = { from: "edge", to: "mumbai" };
  expect(timesOf(action(1, "cut", edge), ...back, action(5, "mend", edge))).toEqual([["cut", 1, 5]]);
});

test("a link cut twice is attributed to the first cut", () => {
  const link = { from: "mumbai", to: "pune" };
  expect(timesOf(action(1, "cut", link), action(2, "cut", link), mend(3, "pune", "mumbai"))).toEqual([
    ["cut", 1, 3],
  ]);
});

test("a pause ends at its timeout or on a crash", () => {
  const site = "pune";
  expect(
    timesOf(
      action(1, "pause", { site, forMs: 5 }),
      action(8, "pause", { site }),
      action(9, "crash", { site }),
    ),
  ).toEqual([
    ["pause", 1, 6],
    ["pause", 8, 9],
    ["crash", 9, null],
  ]);
});

test("a degraded link is a fault until restored, but not a cut", () => {
  const link = { from: "mumbai", to: "pune" };
  const [slow] = faultIntervalsOf(
    plannedConditions(
      [action(1, "link", { ...link, delayMs: 500 }), action(4, "link", { ...link, delayMs: 0 })],
      sites,
    ),
  );
  expect(slow).toMatchObject({ fromMs: 1, toMs: 4, isCut: false });
});

test("a run's fault spans end even when links are restored one at a time", () => {
  const script: Pick<Script, "timeline" | "sites" | "durationMs"> = {
    sites,
    durationMs: 20_000,
    timeline: [
      { atMs: 1000, do: "isolate", site: sites[0] as SiteId },
      { atMs: 4000, do: "mend", from: "mumbai" as SiteId, to: "pune" as SiteId, oneWay: false },
      { atMs: 5000, do: "mend", from: "mumbai" as SiteId, to: "delhi" as SiteId, oneWay: false },
      { atMs: 9000, do: "crash", site: sites[1] as SiteId, disk: "kept" },
    ],
  };
  expect(labelFaultSpans(script, (site) => site)).toEqual([
    { label: "mumbai isolated", fromMs: 1000, toMs: 5000 },
    { label: "pune crashed", fromMs: 9000, toMs: 20_000 },
  ]);
});
