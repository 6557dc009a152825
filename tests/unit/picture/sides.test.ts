import { expect, test } from "vitest";
import { type SideSources, sidePictures } from "../../../lib/picture/pod-picture";
import type { SiteId } from "../../../lib/protocol/ids";
import { viewOf } from "../../pictures/seat-fixtures";

const [mumbai, london, lagos] = ["mumbai", "london", "lagos"] as [SiteId, SiteId, SiteId];
const alone = { name: "Mumbai", sites: [mumbai], saved: 3, lastMs: 9_900 };
const rest = { name: "The rest", sites: [london, lagos], saved: 0, lastMs: null };
const all: SideSources = {
  view: viewOf("postgres-async", "mumbai"),
  roles: new Map([[mumbai, "primary"]]),
  refusals: new Map([mumbai, london, lagos].map((site) => [site, null])),
  ...{ customers: new Map(), reached: null, slowedMs: 0, nowMs: 10_000 },
};

test("a city without a site reaches a leader across the cut, as long as one can save", () => {
  const able = (sources: SideSources) => sidePictures([alone, rest], sources).map((side) => side.canWrite);
  expect(able(all)).toEqual([true, false]);
  const reached = new Set([mumbai, london, lagos]);
  // The people of London and Lagos have no way out but the links that are cut.
  expect(able({ ...all, reached })).toEqual([true, false]);
  const customers = new Map([
    ["pune", mumbai],
    ["paris", london],
  ] as [SiteId, SiteId][]);
  expect(able({ ...all, customers, reached })).toEqual([true, true]);
  expect(able({ ...all, customers, reached: new Set([mumbai]), roles: new Map() })).toEqual([false, false]);
  // Cut off from its customers too, it says yes to nobody.
  expect(able({ ...all, customers, reached: new Set([london, lagos]) })).toEqual([false, false]);
});

test("a part in which nobody is left is no side of a rift: the others are the whole room", () => {
  const refusals = new Map([london, lagos].map((site) => [site, null]));
  expect(sidePictures([alone, rest], { ...all, refusals })).toEqual([]);
});

test("a leader that waits for disks which were slowed on purpose can still write", () => {
  const refusals = new Map([...all.refusals, [mumbai, "Writes wait until readers at London see them."]]);
  const canWrite = (slowedMs: number, nowMs: number) =>
    sidePictures([alone, rest], { ...all, refusals, slowedMs, nowMs })[0]?.canWrite;
  expect([canWrite(0, 11_600), canWrite(1500, 11_600), canWrite(1500, 15_000)]).toEqual([false, true, false]);
});
