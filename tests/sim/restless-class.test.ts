import { expect, test } from "vitest";
import { usualFaults } from "@/app/(class)/console/_components/usual-faults";
import { sceneOf } from "@/app/(class)/screen/_components/scene";
import { every } from "@/lib/cluster/net/timing";
import { assert, must } from "@/lib/kernel/assert";
import { inOpenLab, type OpenLab } from "../server/open-lab";

/** Every 3 s another phone locks or closes its tab, and the third last comes back. The first ten pay attention. */
function startWandering(lab: OpenLab): () => void {
  let turn = 0;
  const phoneAt = (at: number) => lab.phone(10 + ((at * 7) % 50));
  return every(lab.time, 3000, () => {
    if (turn % 3 === 0) phoneAt(turn).close(turn % 2 === 0);
    else phoneAt(turn).setLocked(true);
    if (turn >= 3 && turn % 3 === 0) void phoneAt(turn - 3).reopen();
    else if (turn >= 3) phoneAt(turn - 3).setLocked(false);
    turn += 1;
  });
}

/** Each student who is present votes once, in turn. */
async function voteInTurn(lab: OpenLab, afterEach = () => {}): Promise<void> {
  for (const phone of lab.phones) {
    if (!phone.isLocked()) void phone.tab()?.run({ f: "increment", key: "votes", by: 1 });
    await lab.time.sleep(300);
    afterEach();
  }
  await lab.time.sleep(3000);
}

function shownIn(lab: OpenLab) {
  const scene = sceneOf(lab.lab().snapshot());
  assert(scene.show === "experiment", `the projector shows a result, and not "${scene.show}"`);
  return scene.experiment;
}

test(
  "a restless class of 60 keeps the results of a failover and a partition, which match its ledger",
  () =>
    inOpenLab({ preset: "postgres-async", students: 60 }, async (lab) => {
      const stopWandering = startWandering(lab);
      await lab.vote(1, 2, 3);
      const closedMs = lab.time.now();
      lab.phone(0).close(true);
      await lab.time.sleep(3000);
      const promotion = must(lab.ledger.of(lab.pod().id).promotions.at(-1), "a promotion");
      const tookMs = expect.closeTo(promotion.atMs - closedMs, -2);
      await voteInTurn(lab, () =>
        expect(shownIn(lab)).toMatchObject({
          id: 1,
          result: { failover: { to: promotion.site, tookMs }, writes: { lost: 0 } },
        }),
      );

      await lab.command({ do: "reset", cluster: { preset: "yjs" } }, 10_000);
      await lab.vote(1, 2, 3);
      await lab.command(must(usualFaults(lab.pod())[1]?.commandFor(lab.pod()), "the console's split"), 1000);
      const first = lab.ledger.writes.length;
      await voteInTurn(lab);
      const cast = lab.ledger.writes.slice(first);
      await lab.command({ do: "repair" }, 8000);
      const { id } = shownIn(lab);
      await voteInTurn(lab, () => expect(shownIn(lab).id).toBe(id));

      stopWandering();
      await lab.time.sleep(5000);
      const merge = shownIn(lab);
      const { before, ...merges } = must(merge.result.merge?.votes, "the result compares the rules");
      const after = lab.currentMerge()?.after;
      const totalUnder = (rule: "crdt" | "lww") =>
        (before?.[rule] ?? 0) + merges[rule] + (after?.[rule] ?? 0);
      expect(merges.crdt).toBe(cast.filter(({ status }) => status === "ok").length);
      expect(
        lab.ledger.of(lab.pod().id).held.findLast(({ site }) => site === lab.phone(1).site)?.totals,
      ).toEqual({
        crdt: totalUnder("crdt"),
        lww: totalUnder("lww"),
      });
      expect(merge.mechanisms.map(({ kind }) => kind)).toEqual(["lww-votes", "crdt-votes"]);
      expect(lab.experiments()).toHaveLength(2);
    }),
  600_000,
);
