/** The history must pick the winner that the engines picked. Writes fall on a grid of times, so that many tie. */

import { createElement } from "react";
import { describe, expect, test } from "vitest";
import { MechanismDiagram } from "@/app/_shared/mechanisms/mechanism-diagram";
import { createVotesUnderLww } from "@/lib/analysis/results/votes";
import { createRecordedHoldings } from "@/lib/analysis/snapshot/recorded-holdings";
import { createPodWatch } from "@/lib/analysis/watch/pod-watch";
import { assert, must } from "@/lib/kernel/assert";
import { randomStream } from "@/lib/kernel/random";
import { type LwwOrder, lwwOrderNames, ordersByUpdateCount } from "@/lib/protocol/cluster";
import { siteIdSchema } from "@/lib/protocol/ids";
import { planOf } from "@/lib/simulator/scenario/plan";
import { runPlan } from "@/lib/simulator/sim/run";
import { textOf } from "../soak/claims/lab";
import { seedRange } from "../support/seeds";
import { expectSummariesLoseNothing } from "./run-checks";

const sites = ["mumbai", "tokyo", "lagos"];
type Step = { readonly atMs: number; readonly site: string; readonly op: object };

/** Every site is alone from 1 s to 4 s. */
function play(merge: "lww" | "crdt", order: LwwOrder, steps: readonly Step[]) {
  const plan = planOf({
    name: "tie",
    sites,
    network: { delayMs: 5 },
    durationMs: 8_000,
    cluster: { mode: "active-active", merge, lww: { order } },
    timeline: [
      { atMs: 1_000, do: "partition", groups: sites.map((site) => [site]) },
      ...steps.map((step) => ({ ...step, do: "op", session: step.site })),
      { atMs: 4_000, do: "heal" },
    ],
  });
  assert(plan.ok, "the scenario is valid");
  const run = runPlan(plan.value, { checks: [] });
  const watch = createPodWatch(plan.value.sites);
  const votes = createVotesUnderLww();
  const holdings = createRecordedHoldings(run.report.config, run.events);
  for (const [i, event] of run.events.entries())
    for (const each of [watch, votes, holdings]) each.add(event, i);
  return {
    run,
    value: run.report.final.mumbai?.keys.x ?? null,
    diagram: watch
      .act(8_000)
      .mechanisms()
      .find((each) => each.kind === "lww"),
    keptVotes: votes.kept().size,
    replayedTotal: holdings.of(must(plan.value.sites[0], "a site").id)?.totals?.lww,
  };
}

const put = (site: string, atMs: number): Step => ({ atMs, site, op: { f: "put", key: "x", value: site } });

describe.each(lwwOrderNames)("under the order %s", (order) => {
  test("the diagram of a tie keeps the engines' value, and calls it a tie", async () => {
    const steps = [put("mumbai", 2_000), put("tokyo", 2_000)];
    const { value, run } = play("lww", order, steps);
    // A cluster that counts updates has a diagram of its own, unless last-write-wins is only the comparison.
    const merge = ordersByUpdateCount(run.report.config) ? "crdt" : "lww";
    const data = must(play(merge, order, steps).diagram, "a diagram");
    expect(data.copies.at(-1)?.value).toBe(value);
    expect(textOf(createElement(MechanismDiagram, { data, nameOf: String }))).toContain("wins the tie");
    await expectSummariesLoseNothing(run);
  });

  test("a diagram of timestamps is drawn only if the latest one won", () => {
    const deletion = { atMs: 2_000, site: "mumbai", op: { f: "delete", key: "x" } };
    const steps = [put("lagos", 500), deletion, put("tokyo", 3_000)];
    const { value } = play("lww", order, steps);
    expect(play("crdt", order, steps).diagram?.copies.at(-1)?.value).toBe(value ?? undefined);
  });

  test.each(seedRange(6))("the comparison keeps as many votes as the engines do (seed %i)", (seed) => {
    const random = randomStream(seed, "votes");
    const steps = [1_500, 2_000, 2_500, 3_000].flatMap((atMs) =>
      sites.flatMap((site) =>
        atMs > 1_500 && random.below(3) === 0 ? [] : { atMs, site, op: { f: "increment", key: "x", by: 1 } },
      ),
    );
    const { value } = play("lww", order, steps);
    const { keptVotes, replayedTotal } = play("crdt", order, steps);
    expect([keptVotes, replayedTotal]).toEqual([value, value]);
  });
});

test.each([
  { order: "redis", tokyoMs: 3_000, total: 2 },
  { order: "cassandra", tokyoMs: 1_500, total: 1 },
  { order: "cassandra", tokyoMs: 2_000, total: undefined },
  { order: "couchbase", tokyoMs: 3_000, total: undefined },
] as const)(
  "a trace without stamps reveals a winner only if time decides ($order, $tokyoMs ms)",
  ({ order, tokyoMs, total }) => {
    const { report, events } = play(
      "crdt",
      order,
      [
        { atMs: 2_000, site: "mumbai", op: { f: "increment", key: "x", by: 1 } },
        { atMs: tokyoMs, site: "tokyo", op: { f: "increment", key: "x", by: 2 } },
      ].sort((a, b) => a.atMs - b.atMs),
    ).run;
    const older = events.map((event) => ({ ...event, lww: undefined }));
    const holdings = createRecordedHoldings(report.config, older);
    for (const [i, event] of older.entries()) holdings.add(event, i);
    expect(holdings.of(siteIdSchema.parse("mumbai"))?.totals?.lww).toBe(total);
  },
);
