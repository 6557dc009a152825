import { expect, test } from "vitest";
import { boardPanelsOf } from "@/app/_shared/board/panels";
import { commentaryOf } from "@/app/_shared/site/commentary";
import { usualFaults } from "@/app/(class)/console/_components/usual-faults";
import { shownHoldingOf } from "@/app/(class)/lab/_components/open-lab/holding-panel";
import { must } from "@/lib/kernel/assert";
import type { Totals } from "../../lib/protocol/lab/holding";
import type { OpenLab } from "./open-lab";
import { inOpenLab } from "./open-lab";

/** `dropped` is what last-write-wins has lost since the last partition began. */
function expectEverywhere(lab: OpenLab, totals: Totals, dropped = totals.crdt - totals.lww): void {
  expect(lab.pod().comparison).toMatchObject(totals);
  for (const view of lab.views()) {
    expect(shownHoldingOf(view)?.totals).toEqual(totals);
    expect(view.podSnapshot?.comparison).toEqual(lab.pod().comparison);
  }
  expect(lab.views().reduce((sum, { droppedVotes = 0 }) => sum + droppedVotes, 0)).toBe(dropped);
}

async function voteAtOnce(lab: OpenLab, count: number): Promise<void> {
  await Promise.all(lab.phones.slice(0, count).map((_, i) => lab.vote(i)));
}

test(
  "30 students read the same totals after each of two partitions",
  () =>
    inOpenLab({ preset: "yjs", students: 30 }, async (lab) => {
      const split = must(usualFaults(lab.pod())[1]?.commandFor(lab.pod()), "the console's split");
      await lab.vote(0, 1, 2);
      expect(lab.pod().comparison).toBeUndefined();
      await lab.command(split, 1_000);
      const [west = [], east = []] = lab
        .pod()
        .sides.map(({ cities }) => lab.phones.flatMap(({ site }, i) => (cities.includes(site) ? i : [])));
      await lab.vote(...west, ...east.slice(0, 4));
      expect(
        boardPanelsOf(lab.pod(), []).map(({ sites, shown }) => [sites.length, shown?.holding?.value]),
      ).toEqual([
        [15, 18],
        [15, 7],
      ]);
      await lab.command({ do: "repair" }, 8_000);
      expectEverywhere(lab, { crdt: 3 + 15 + 4, lww: 3 + 4 });

      await lab.command(split, 1_000);
      expect(lab.pod().comparison).toBeUndefined();
      await lab.vote(...east.slice(0, 5), ...west.slice(0, 2));
      await lab.command({ do: "repair" }, 8_000);
      expectEverywhere(lab, { crdt: 22 + 5 + 2, lww: 7 + 2 }, 5);
      expect(lab.pod().comparison?.cause).toMatchObject({
        kind: "partition",
        isOnly: true,
        inLastPartition: 5,
      });
    }),
  120_000,
);

test("no totals are announced before an offline phone's votes have merged, even if the sides' totals are equal", () =>
  inOpenLab({ preset: "yjs", students: 4 }, async (lab) => {
    lab.phone(3).setOffline(true);
    await lab.vote(3, 3, 0, 1);
    await lab.time.sleep(10_000);
    lab.phone(3).setOffline(false);
    const announced = new Set<string>();
    for (let tick = 0; tick < 600; tick += 1) {
      await lab.time.sleep(100);
      const { headline } = commentaryOf(lab.pod());
      if (headline.includes("CRDT")) announced.add(headline);
    }
    expect([...announced]).toEqual([
      "The CRDT kept all 4 votes cast during the partition. Last-write-wins kept 2.",
    ]);
    expectEverywhere(lab, { crdt: 4, lww: 2 });
  }));

test("simultaneous votes are compared without any partition, and the larger cause is named", () =>
  inOpenLab({ preset: "yjs", students: 4 }, async (lab) => {
    await voteAtOnce(lab, 3);
    expectEverywhere(lab, { crdt: 3, lww: 1 });
    expect(lab.pod().comparison?.cause).toMatchObject({ kind: "concurrency", isOnly: true });
    for (const [voters, kind] of [
      [[3, 0], "concurrency"],
      [[3, 3, 0], "partition"],
    ] as const) {
      await lab.command({ do: "isolate", site: "tokyo" });
      await lab.vote(...voters);
      await lab.command({ do: "repair" });
      expect(lab.pod().comparison?.cause).toMatchObject({ kind, isOnly: false });
    }
    expectEverywhere(lab, { crdt: 8, lww: 3 }, 2);
  }));

test("a fast clock is named as the cause", () =>
  inOpenLab({ preset: "yjs", students: 2 }, async (lab) => {
    await lab.command({ do: "clock", site: "mumbai", skewMs: 4_000 });
    await lab.vote(0, 1);
    expect(lab.pod().comparison).toMatchObject({
      crdt: 2,
      lww: 1,
      cause: { kind: "clock", winner: "mumbai" },
    });
  }));

test("configure keeps the votes, and the screens say why the total changes", () =>
  inOpenLab({ preset: "postgres-async", students: 3 }, async (lab) => {
    await lab.vote(0, 1, 2);
    await lab.command({ do: "configure", cluster: { preset: "dynamodb-global-tables" } });
    expect(lab.pod().dataChange).toEqual({ is: "copied", from: "mumbai" });
    await lab.command({ do: "isolate", site: "virginia" });
    await lab.vote(2, 2, 0);
    await lab.command({ do: "repair" }, 8_000);
    expectEverywhere(lab, { crdt: 6, lww: 4 });
    expect(lab.values()).toEqual([4, 4, 4]);
    await lab.command({ do: "configure", cluster: { preset: "yjs" } });
    expect(lab.values()).toEqual([6, 6, 6]);
    expect(commentaryOf(lab.pod()).detail).toContain("merged the same writes again");
  }));

test("a removed student's unreplicated votes are lost under both rules, and the site can be taken again", () =>
  inOpenLab({ preset: "yjs", students: 3 }, async (lab) => {
    await lab.command({ do: "isolate", site: "virginia" });
    await lab.vote(0, 2, 2);
    await lab.command({ do: "kick", site: "virginia" }, 0);
    lab.phones.pop()?.close(true);
    await lab.command({ do: "repair" });
    expect(lab.pod().figures).toMatchObject({ writesOk: 3, lostWrites: 2 });
    await lab.join(1);
    await lab.vote(2);
    expectEverywhere(lab, { crdt: 2, lww: 2 });
  }));

test("no totals are announced while slow links keep the sites from merging", () =>
  inOpenLab({ preset: "yjs", students: 3 }, async (lab) => {
    for (const from of ["mumbai", "frankfurt"] as const)
      await lab.command({ do: "link", from, to: "virginia", delayMs: 30_000 }, 0);
    await lab.vote(2);
    await lab.time.sleep(5_000);
    await voteAtOnce(lab, 2);
    expect(lab.pod().comparison).toBeUndefined();
    await lab.time.sleep(100_000);
    expectEverywhere(lab, { crdt: 3, lww: 1 });
  }));

test("the totals stay on screen while the class keeps voting", () =>
  inOpenLab({ preset: "yjs", students: 14 }, async (lab) => {
    await voteAtOnce(lab, 3);
    for (let turn = 0; turn < 100; turn += 1) {
      await lab
        .phone(turn % 14)
        .tab()
        ?.run({ f: "increment", key: "votes", by: 1 });
      await lab.time.sleep(200);
      expect(lab.pod().comparison).toBeDefined();
    }
  }));

test("a phone's dropped votes follow its total, which a late phone may replace", () =>
  inOpenLab({ preset: "dynamodb-global-tables", students: 3 }, async (lab) => {
    const dropped = () => lab.views().map(({ droppedVotes = 0 }) => droppedVotes);
    await lab.command({ do: "partition", groups: [["frankfurt"], ["mumbai", "virginia"]] });
    await lab.vote(0, 0, 1);
    await lab.command({ do: "isolate", site: "virginia" });
    lab.phone(2).setOffline(true);
    await lab.vote(2);
    await lab.time.sleep(5_000);
    await lab.command({ do: "heal" }, 8_000);
    expect(dropped()).toEqual([2, 0, 0]);
    lab.phone(2).setOffline(false);
    await lab.time.sleep(20_000);
    expect(dropped()).toEqual([0, 1, 0]);
  }));

test("a phone keeps its count of dropped votes while a bystander is away", () =>
  inOpenLab({ preset: "yjs", students: 3 }, async (lab) => {
    await lab.command({ do: "isolate", site: "frankfurt" });
    await lab.vote(0, 0);
    lab.phone(2).setOffline(true);
    await lab.time.sleep(5_000);
    await lab.vote(0, 1);
    await lab.command({ do: "heal" }, 8_000);
    expect(lab.pod().comparison).toMatchObject({ crdt: 4, lww: 1 });
    expect(lab.views()[0]?.droppedVotes).toBe(3);
    lab.phone(2).setOffline(false);
    await lab.time.sleep(20_000);
    expect(lab.views()[0]?.droppedVotes).toBe(3);
  }));
