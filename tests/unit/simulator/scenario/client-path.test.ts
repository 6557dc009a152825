import { expect, test } from "vitest";
import { isFaultVerb, reduceFaults } from "../../../../lib/cluster/faults/reducer";
import { noFaults } from "../../../../lib/protocol/faults";
import type { SiteId } from "../../../../lib/protocol/ids";
import { verbSchema } from "../../../../lib/protocol/verb";
import { clientPathOf, type Home } from "../../../../lib/simulator/scenario/client-path";

const [mumbai, pune, lima] = ["mumbai", "pune", "lima"] as SiteId[] as [SiteId, SiteId, SiteId];
const clientsIn = (id: SiteId, isSite = true): Home => ({ id, isSite, delayMs: () => 90 });

/** Request and response delays between a client and a site after these faults; null for a blocked direction. */
function pathDelays(home: Home, site: SiteId, ...verbs: object[]) {
  const faults = verbs.reduce<typeof noFaults>((before, raw) => {
    const verb = verbSchema.parse(raw);
    if (!isFaultVerb(verb)) throw new Error("not a fault");
    return reduceFaults(before, verb, [mumbai, pune]);
  }, noFaults);
  return (["there", "back"] as const).map((heading) => {
    const { cut, pulled, delayMs } = clientPathOf(faults, home, site, heading);
    return cut || pulled ? null : delayMs;
  });
}

const slow = { do: "link", from: "mumbai", to: "pune", delayMs: 40 };

test("a local path takes 1 ms, and a remote path follows the inter-site link in each direction", () => {
  expect(pathDelays(clientsIn(mumbai), mumbai, slow)).toEqual([1, 1]);
  expect(pathDelays(clientsIn(mumbai), pune, { ...slow, oneWay: true })).toEqual([40, 0]);
  expect(
    pathDelays(clientsIn(mumbai), pune, { do: "cut", from: "pune", to: "mumbai", oneWay: true }),
  ).toEqual([0, null]);
});

test("clients in a city without a site have geographic latency and are affected only by edge faults", () => {
  expect(pathDelays(clientsIn(lima, false), pune, slow)).toEqual([90, 90]);
  expect(
    pathDelays(clientsIn(lima, false), pune, { do: "link", from: "edge", to: "pune", delayMs: 5 }),
  ).toEqual([95, 95]);
});

test("an isolated site is reachable only by its local clients", () => {
  const isolate = { do: "isolate", site: "mumbai" };
  expect(pathDelays(clientsIn(mumbai), mumbai, isolate)).toEqual([1, 1]);
  expect(pathDelays(clientsIn(mumbai), pune, isolate)).toEqual([null, null]);
  expect(pathDelays(clientsIn(pune), mumbai, isolate)).toEqual([null, null]);
  expect(pathDelays(clientsIn(lima, false), mumbai, isolate)).toEqual([null, null]);
  expect(pathDelays(clientsIn(pune), mumbai, isolate, { do: "mend", from: "pune", to: "mumbai" })).toEqual([
    0, 0,
  ]);
});

test("cutting a site from the edge also blocks its local clients, with or without isolation", () => {
  const [isolate, cut] = [
    { do: "isolate", site: "mumbai" },
    { do: "cut", from: "edge", to: "mumbai" },
  ];
  expect(pathDelays(clientsIn(mumbai), mumbai, cut)).toEqual([null, null]);
  expect(pathDelays(clientsIn(mumbai), mumbai, isolate, cut)).toEqual([null, null]);
  expect(pathDelays(clientsIn(mumbai), mumbai, cut, isolate)).toEqual([null, null]);
  expect(pathDelays(clientsIn(mumbai), mumbai, cut, isolate, { do: "heal" })).toEqual([1, 1]);
});
