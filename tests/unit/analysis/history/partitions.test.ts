import { expect, test } from "vitest";
import { createPodWatch } from "@/lib/analysis/watch/pod-watch";
import { cities } from "@/lib/cluster/presets/cities";
import { done, fault, invoke, type Line, traceOf } from "./events";

const pod = cities.slice(0, 4);
const [phone = "", ...others] = pod.map(({ id }) => id);
const hears = (atMs: number, site: string, direct: readonly string[]): Line => [
  atMs,
  site,
  { kind: "note", text: "", direct },
];
const observed = (atMs: number, verb: string): Line => [
  atMs,
  "coordinator",
  { ...fault(verb, { site: phone }), cause: "accident" },
];
const linked = others.map((site) => hears(0, site, [phone]));

/** The phone has no server for 40 s, and writes once a second. */
function partitionOf(...links: readonly Line[]) {
  const writes = Array.from({ length: 40 }, (_, i): Line[] => [
    [500 + 1000 * i, phone, invoke(`c:${i}`)],
    [500 + 1000 * i, phone, done(`c:${i}`, phone)],
  ]);
  const watch = createPodWatch(pod);
  for (const event of traceOf(
    observed(0, "isolate"),
    observed(40_000, "reconnect"),
    ...links,
    ...writes.flat(),
  ))
    watch.add(event);
  return watch.act(41_000).evidence().partitions.ofAct();
}

test.each([
  { sinceMs: 0, healedMs: 40_000, saved: 40 },
  { sinceMs: 15_000, healedMs: 40_000, saved: 25 },
  { sinceMs: 15_000, healedMs: 25_000, saved: 10 },
])(
  "a phone without the server is apart only while its links are down: $sinceMs to $healedMs",
  ({ saved, ...period }) => {
    expect(
      partitionOf(...linked, hears(period.sinceMs, phone, []), hears(period.healedMs, phone, others)),
    ).toMatchObject({
      ...period,
      sides: [{ sites: others }, { sites: [phone], saved }],
    });
  },
);

test("a phone that still reaches one connected site is not apart", () => {
  expect(partitionOf(...linked, hears(1000, phone, others.slice(0, 1)))).toBeNull();
});

test("a phone that never had a direct link is apart throughout its absence", () => {
  expect(partitionOf()?.sides).toMatchObject([{ sites: others }, { sites: [phone], saved: 40 }]);
});
