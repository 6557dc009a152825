import { expect, test } from "vitest";
import { createPodWatch } from "../../lib/history/pod-watch";
import { cities } from "../../lib/scenario/cities";
import { planOf } from "../../lib/scenario/plan";
import { presets } from "../../lib/scenario/presets/all";
import { runPlan } from "../../lib/sim/run";

/** More cities than any system keeps copies in. */
const room = cities.slice(0, 6);
const sites = room.map(({ id }) => id);
const turnMs = 600;
const mixes = [{ put: 2, delete: 1 }, { patch: 3, delete: 1 }, { increment: 1 }];

const systems = presets.map(({ name }) => name);

test.each(systems)("where nothing breaks and cities take turns, %s loses nothing", (preset) => {
  for (const mix of mixes) {
    const plan = planOf({
      ...{
        name: "turns",
        seed: 1,
        durationMs: 22_000,
        sites,
        cluster: { preset },
        network: { delayMs: 20 },
      },
      traffic: sites.map((site, i) => ({
        ...{ session: `${site}.1`, site, mix, keys: ["k"] },
        ...{ everyMs: sites.length * turnMs, fromMs: 3_000 + i * turnMs, toMs: 20_000 },
      })),
    });
    if (!plan.ok) throw new Error(plan.error.expected);
    const { events, report } = runPlan(plan.value, {
      detail: "outline",
      checks: ["convergence", "lost-update"],
    });
    const watch = createPodWatch(room);
    for (const event of events) watch.add(event);
    const about = Object.keys(mix).join();
    expect(report.ledger.ackedWrites, about).toBeGreaterThan(3);
    expect([report.metrics.lostWrites, watch.figures().lostWrites], about).toEqual([0, 0]);
    expect(
      report.checks.filter(({ verdict }) => verdict === "violated"),
      about,
    ).toEqual([]);
  }
});
