import fc from "fast-check";
import { expect, test } from "vitest";
import { createPodWatch } from "../../lib/analysis/watch/pod-watch";
import { cities } from "../../lib/cluster/presets/cities";
import { planOf } from "../../lib/simulator/scenario/plan";
import { runPlan } from "../../lib/simulator/sim/run";

const room = cities.slice(0, 5);
const sites = room.map(({ id }) => id);
const endMs = 30_000;

const classes = fc.record({
  seed: fc.integer({ min: 1, max: 1_000 }),
  writingOrder: fc.shuffledSubarray(sites, { minLength: sites.length }),
  returningOrder: fc.shuffledSubarray(sites, { minLength: 2, maxLength: 3 }),
});

function threeWrites(site: string, f: string, fromMs: number, session = 1) {
  const toMs = fromMs + 300;
  return {
    session: `${site}.${session}`,
    site,
    everyMs: 100,
    fromMs,
    toMs,
    mix: { [f]: 1 },
    keys: ["votes"],
  };
}

test.each([
  { f: "increment", writesOnReturn: false },
  { f: "increment", writesOnReturn: true },
  { f: "put", writesOnReturn: false },
])(
  "receipts name the side that lost nothing when sides reconnect one by one: %o",
  ({ f, writesOnReturn }) => {
    const property = fc.property(classes, ({ seed, writingOrder, returningOrder }) => {
      const plan = planOf({
        name: "final-winner",
        seed,
        durationMs: endMs,
        sites,
        cluster: { mode: "active-active", merge: "lww" },
        traffic: [
          ...writingOrder.map((site, i) => threeWrites(site, f, 3_000 + 1_000 * i)),
          ...returningOrder.slice(0, Number(writesOnReturn)).map((site) => threeWrites(site, f, 14_000, 2)),
        ],
        timeline: returningOrder
          .flatMap((site, i) => [
            { atMs: 1_000 + 200 * i, do: "isolate", site },
            { atMs: 10_000 + 5_000 * i, do: "reconnect", site },
          ])
          .sort((a, b) => a.atMs - b.atMs),
      });
      if (!plan.ok) throw new Error(JSON.stringify(plan.error));
      const watch = createPodWatch(room);
      for (const event of runPlan(plan.value, { detail: "outline", checks: [] }).events) watch.add(event);
      const {
        partition: { sides = [] } = {},
        writes: { lostBy },
      } = watch.act(endMs).result;
      expect(sides).toHaveLength(returningOrder.length + 1);
      const kept = sides.filter((side) => !lostBy.some(({ site }) => side.sites.includes(site)));
      expect(kept).toHaveLength(1);
      // A site that writes on its return joins those that stayed online, and their total beats the later arrivals.
      const winner = writesOnReturn || kept[0]?.sites.length !== 1 ? "Online" : kept[0].name;
      const named = watch
        .losses(endMs)
        .filter(({ city }) => !writesOnReturn || returningOrder.indexOf(city) > 0)
        .map(({ why }) => (why.kind === "other-side" ? why.side : why.kind));
      expect([...new Set(named)]).toEqual([winner]);
    });
    fc.assert(property, { numRuns: 20, endOnFailure: true });
  },
);
