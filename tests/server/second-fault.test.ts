/** State that a first fault leaves behind shows only in the second. */

import { describe, expect, test } from "vitest";
import { switchCommand } from "@/app/_shared/fault-controls/architecture";
import { usualFaults } from "@/app/(class)/console/_components/usual-faults";
import { isAwaitingStudents, sceneOf } from "@/app/(class)/screen/_components/scene";
import { must } from "@/lib/kernel/assert";
import { countIn } from "@/lib/protocol/lab/since";
import { checkBoardAtEveryTick } from "./board-check";
import { inOpenLab, type OpenLab } from "./open-lab";

/** Presses one of the console's buttons, and returns the kinds of scene that the projector then shows. */
async function press(lab: OpenLab, button: "Crash" | "Split" | "Cut off"): Promise<ReadonlySet<string>> {
  const fault = usualFaults(lab.pod()).find(({ label }) => label.startsWith(button));
  const pressedMs = lab.pod().nowMs;
  await lab.command(must(fault?.commandFor(lab.pod()), "an enabled button"), 0);
  const scenes = new Set<string>();
  for (let tick = 0; tick < 32; tick += 1) {
    await lab.time.sleep(250);
    const scene = sceneOf(lab.lab().snapshot());
    scenes.add(scene.show);
    if (scene.show === "outage") expect(scene.outage.lastOkMs).toBeGreaterThan(pressedMs - 1_000);
  }
  expect(isAwaitingStudents(lab.lab().snapshot())).toBe(false);
  return scenes;
}

describe.each(["postgres-async", "postgres-sync", "redis-sentinel", "etcd-raft"])("under %s", (preset) => {
  test("each crash of the primary has its own outage and failover", () =>
    inOpenLab({ preset, students: 3 }, async (lab) => {
      checkBoardAtEveryTick(lab);
      expect(isAwaitingStudents(lab.lab().snapshot())).toBe(true);
      for (const round of [1, 2, 3]) {
        const from = lab.pod().situation.primary;
        await lab.vote(lab.phones.findIndex(({ site }) => site === from));
        expect(await press(lab, "Crash")).toContain("outage");
        expect(lab.pod()).toMatchObject({
          figures: { failovers: round, lostWrites: 0 },
          outage: { replaced: from },
        });
        expect(lab.experiments()).toHaveLength(round);
        expect(lab.experiments().at(-1)?.result.failover).toMatchObject({
          from,
          to: lab.pod().situation.primary,
        });
        await lab.command({ do: "repair" }, 15_000);
        expect(lab.values()).toEqual([round, round, round]);
        expect(isAwaitingStudents(lab.lab().snapshot())).toBe(false);
      }
    }));
});

test.each(["Split", "Cut off"] as const)("under active-active, each “%s” has its own merge", (button) =>
  inOpenLab({ preset: "yjs", students: 2 }, async (lab) => {
    checkBoardAtEveryTick(lab);
    for (const round of [1, 2, 3]) {
      expect(await press(lab, button)).toEqual(new Set(["partition"]));
      await lab.vote(0, 0, 1);
      expect(
        lab
          .pod()
          .sides.map(({ saved }) => saved)
          .sort(),
      ).toEqual([1, 2]);
      await lab.command({ do: "repair" }, 8_000);
      expect(lab.pod().comparison).toMatchObject({ crdt: 3 * round, lww: round });
    }
  }),
);

test("each press of a button takes another site", () =>
  inOpenLab({ preset: "yjs", students: 5 }, async (lab) => {
    for (const button of ["Crash", "Cut off", "Crash", "Cut off"] as const) await press(lab, button);
    const { sites, faults } = lab.pod();
    expect(sites.flatMap(({ id, presence }) => (presence === "crashed" ? id : []))).toEqual([
      "mumbai",
      "virginia",
    ]);
    expect(faults.isolated).toEqual(["frankfurt", "tokyo"]);
  }));

test.each([
  [3, 2],
  [4, 2],
  [5, 3],
])("%i Raft sites lose their majority at crash %i", (students, fatal) =>
  inOpenLab({ preset: "postgres-async", students }, async (lab) => {
    await lab.command(switchCommand("consensus"), 8_000);
    await lab.vote(0);
    for (let crashes = 1; crashes <= fatal; crashes += 1) {
      await press(lab, "Crash");
      expect(lab.pod().situation.reason?.kind).toBe(crashes === fatal ? "no-majority" : "absent");
    }
  }),
);

test("during a split brain, a site's lag is measured against the primary on its own side", () =>
  inOpenLab({ preset: "keepalived-pair", students: 2 }, async (lab) => {
    await press(lab, "Split");
    await lab.vote(1, 1);
    expect(lab.pod().situation.is).toBe("split-brain");
    expect(lab.pod().since?.rows.map(({ parts }) => countIn(parts, "only-here", "lost"))).toEqual([0, 0]);
  }));
