import { expect, test } from "vitest";
import { switchCommand } from "@/app/_shared/fault-controls/architecture";
import { usualFaults } from "@/app/(class)/console/_components/usual-faults";
import { shownHoldingOf } from "@/app/(class)/lab/_components/open-lab/holding-panel";
import { randomStream } from "@/lib/kernel/random";
import { runCommand } from "@/server/lab/commands";
import { checkBoardAtEveryTick } from "../server/board-check";
import { inOpenLab } from "../server/open-lab";
import { seedRange } from "../support/seeds";

const modes = ["active-passive", "active-active", "active-active", "consensus"] as const;

/** A rejoining primary discards two votes and receives two others within one tick. */
const sameTotalAfterRewind = 196664724;
/** A phone comes back after a switch of system, and reports on the old pod before it hears of the new one. */
const reportFromOldPod = 192450653;
/** A restarted site has as many votes as the others, but not the same ones. */
const otherVotesAfterRestart = 856228562;
/** A Raft site restarts while it is cut off, and so has applied nothing of its log. */
const unappliedLog = 510002;
/** A crashed site restarts with a vote that no other site has. */
const restartWithOwnVote = 11737;
const named = [
  sameTotalAfterRewind,
  reportFromOldPod,
  otherVotesAfterRestart,
  unappliedLog,
  restartWithOwnVote,
];

test.each([...seedRange(24), ...named])(
  "seed %i: an unruly class's board agrees with the ledger throughout, and every screen once it has healed",
  (seed) =>
    inOpenLab({ preset: seed % 3 === 0 ? "postgres-async" : "yjs", students: 3 }, async (lab) => {
      const checked = checkBoardAtEveryTick(lab);
      const random = randomStream(seed, "class");
      const anybody = () => lab.phone(random.below(lab.phones.length));
      const press = (command: unknown) => runCommand(lab.lab(), command);
      async function comeBack(): Promise<void> {
        for (const phone of lab.phones) phone.setOffline(false);
        for (const phone of lab.phones) await phone.reopen();
      }
      const moves = [
        () => lab.join(1),
        () => anybody().setOffline(true),
        () => anybody().close(true),
        comeBack,
        () => press(usualFaults(lab.pod())[random.below(3)]?.commandFor(lab.pod())),
        () => press(usualFaults(lab.pod())[1]?.commandFor(lab.pod())),
        () => press({ do: "repair" }),
        () => press(switchCommand(modes[random.below(modes.length)] ?? "consensus")),
        () => lab.server.inject({ kind: "crash", forMs: 500 }),
      ];
      for (let turn = 0; turn < 10; turn += 1) {
        await moves[random.below(moves.length)]?.();
        for (let vote = 0; vote < 4; vote += 1) {
          void anybody().tab()?.run({ f: "increment", key: "votes", by: 1 });
          await lab.time.sleep(random.below(2) * 700);
        }
        await lab.time.sleep(3_000);
      }
      await comeBack();
      await lab.time.sleep(15_000);
      await lab.command({ do: "repair" }, 15_000);

      const { id, view, figures, situation, comparison } = lab.pod();
      const count = (status: string) =>
        lab.ledger.writes.filter((each) => each.pod === id && each.status === status).length;
      const held = lab.views().map(shownHoldingOf);
      const total = Number(held[0]?.value);
      expect(checked.rows).toBeGreaterThanOrEqual(total);
      expect(situation.is).toBe("healthy");
      expect(new Set([...held.map((each) => each?.value), ...lab.values()].map(Number))).toEqual(
        new Set([total]),
      );
      expect(total + figures.lostWrites).toBeGreaterThanOrEqual(count("ok"));
      expect(total + figures.lostWrites).toBeLessThanOrEqual(count("ok") + count("unknown"));
      if (view.cluster.mode !== "active-active" || total === 0) return;
      expect(checked.comparisons).toBeGreaterThan(0);
      for (const each of held) expect(each?.totals).toEqual({ crdt: comparison?.crdt, lww: comparison?.lww });
      // Phones count from the last partition, so they have at least that one's losses and at most the lab's.
      const dropped = lab.views().reduce((sum, { droppedVotes = 0 }) => sum + droppedVotes, 0);
      const { cast = 0, lww = 0 } = lab.currentMerge() ?? {};
      expect(dropped).toBeGreaterThanOrEqual(cast - lww);
      expect(dropped).toBeLessThanOrEqual((comparison?.crdt ?? 0) - (comparison?.lww ?? 0));
    }),
);
