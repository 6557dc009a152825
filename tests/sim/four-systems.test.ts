import { expect, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import { planOf } from "@/lib/simulator/scenario/plan";
import { runPlan } from "@/lib/simulator/sim/run";
import { chooseArchitecture } from "@/lib/teaching/lesson/acts/choices";
import { lessonNamed } from "@/lib/teaching/lesson/bundled/all";

/** The first site goes offline while its own clients send 15 writes, and then returns or is destroyed. */
function simulate(cluster: object, seed: number, ending: object) {
  const plan = planOf({
    name: "Offline",
    seed,
    sites: ["frankfurt", "london", "dublin"],
    durationMs: 40_000,
    cluster,
    timeline: [
      { atMs: 10_000, do: "isolate", site: "frankfurt" },
      ...Array.from({ length: 15 }, (_, i) => ({
        atMs: 10_250 + 1000 * i,
        do: "op",
        session: `client-${i}`,
        site: "frankfurt",
        op: { f: "increment", key: "orders", by: 1 },
      })),
      { atMs: 30_000, ...ending },
    ],
  });
  if (!plan.ok) throw new Error(`${plan.error.path}: ${plan.error.expected}`);
  const { ops, metrics } = runPlan(plan.value, { checks: [] }).report;
  return { refused: ops.filter(({ status }) => status !== "ok").length, lost: metrics.lostWrites };
}

test.each([1, 2, 3])("with seed %i, the conclusion of lecture 4 says what each system does", (seed) => {
  const rows = must(chooseArchitecture.choice, "a choice").options.map(({ label, cluster }) => {
    const healed = simulate(cluster, seed, { do: "heal" });
    const burnt = simulate(cluster, seed, { do: "crash", site: "frankfurt", disk: "lost" });
    return {
      label,
      cells: [healed.refused, healed.lost, burnt.lost].map((count) => ({ passed: count === 0 })),
    };
  });
  const shown = must(lessonNamed("lecture-4")?.summary, "a summary").rows;
  const rowOf = (label: string) =>
    shown.find(
      (row) => row.label === (/Raft|, synchronous/.test(label) ? "Synchronous replication or Raft" : label),
    );
  for (const { label, cells } of rows) expect(rowOf(String(label))).toMatchObject({ cells });
});
