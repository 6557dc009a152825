import { expect, test } from "vitest";
import { createJudge } from "../../lib/analysis/history/writes/judge";
import { must } from "../../lib/kernel/assert";
import { randomStream } from "../../lib/kernel/random";
import type { MergeRule } from "../../lib/protocol/cluster";
import { planOf } from "../../lib/simulator/scenario/plan";
import type { ScenarioInput } from "../../lib/simulator/scenario/schema";
import { runPlan } from "../../lib/simulator/sim/run";
import { seedRange } from "../support/seeds";

type Timeline = NonNullable<ScenarioInput["timeline"]>;
const sites = ["mumbai", "pune", "london"] as const;

const vote = (site: string, atMs: number) =>
  ({ atMs, do: "op", session: site, site, op: { f: "increment", key: "votes", by: 1 } }) as const;
const switchTo = (merge: MergeRule, atMs: number) => ({ atMs, do: "configure", cluster: { merge } }) as const;

/** The lost votes by the counter itself, by the report and by the live judge, which hears of one site late. */
function lossesIn(merge: MergeRule, timeline: Timeline) {
  const cluster = { mode: "active-active", merge } as const;
  const plan = planOf({ name: "votes", sites: [...sites], cluster, timeline, durationMs: 14_000 });
  if (!plan.ok) throw new Error(plan.error.expected);
  const { report, events } = runPlan(plan.value, { detail: "outline", checks: [] });
  const judge = createJudge();
  for (const event of events) if (event.site !== "pune") judge.add(event);
  for (const event of events) if (event.site === "pune") judge.add(event);
  const saved = report.ops.filter(({ status }) => status === "ok").length;
  const counter = saved - Number(report.final.mumbai?.keys.votes);
  return { counter, report: report.metrics.lostWrites, live: judge.counts().lostWrites };
}

test("votes that follow a fast clock's are lost once the cluster switches to last-write-wins", () => {
  const timeline: Timeline = [
    { atMs: 500, do: "clock", site: "mumbai", skewMs: 60_000 },
    ...[1000, 1500].map((atMs) => vote("mumbai", atMs)),
    ...[3000, 3500, 4000].map((atMs) => vote("pune", atMs)),
    switchTo("lww", 6000),
  ];
  expect(lossesIn("crdt", timeline)).toEqual({ counter: 3, report: 3, live: 3 });
});

/** Votes under a wrong clock and a partition, before and after the switch. */
function randomVotes(seed: number, to: MergeRule): Timeline {
  const random = randomStream(seed, "votes");
  const between = (from: number, to: number) => from + random.below(to - from);
  const pick = <Item>(items: readonly Item[]) => must(items[random.below(items.length)], "an item");
  const site = () => pick(sites);
  return [
    { atMs: between(500, 4000), do: "clock", site: site(), skewMs: pick([-60_000, 700, 60_000]) },
    { atMs: between(1000, 5000), do: "partition", groups: [[site()]] },
    { atMs: between(5001, 10_000), do: "heal" },
    switchTo(to, 7000),
    ...Array.from({ length: 14 }, () => vote(site(), between(1000, 10_000))),
  ];
}

const pairs = (["crdt", "lww", "lww-hlc", "siblings", "revision-tree"] as const).flatMap((from) =>
  (["crdt", "lww", "lww-hlc"] as const).filter((to) => to !== from).map((to) => ({ from, to })),
);

test.each(pairs)(
  "after a switch from $from to $to, the lost votes are those that the counter lacks",
  (rules) => {
    for (const seed of seedRange(10)) {
      const { counter, ...counted } = lossesIn(rules.from, randomVotes(seed, rules.to));
      expect(counted, `seed ${seed}`).toEqual({ report: counter, live: counter });
    }
  },
);
