import { createElement } from "react";
import { expect, test } from "vitest";
import { switchCommand } from "@/app/_shared/fault-controls/architecture";
import { ExperimentsSheet } from "@/app/(class)/_shared/report/experiments-sheet";
import { announcementOf } from "@/app/(class)/_shared/timeline/feed";
import { feedbackLines } from "@/app/(class)/lab/_components/feedback-lines";
import { shownHoldingOf } from "@/app/(class)/lab/_components/open-lab/holding-panel";
import { MergeRules } from "@/app/(class)/lab/_components/open-lab/merge-rules";
import { sceneOf } from "@/app/(class)/screen/_components/scene";
import { ScreenView } from "@/app/(class)/screen/_components/screen-view";
import { assert, must } from "@/lib/kernel/assert";
import { cityOf } from "@/lib/protocol/format";
import type { SiteId } from "@/lib/protocol/ids";
import type { Command } from "@/lib/protocol/lab/command";
import type { TextMerge } from "@/lib/protocol/lab/text-merge";
import type { TraceEvent } from "@/lib/protocol/trace";
import { textOf } from "../soak/class/pages";
import { inOpenLab, type OpenLab } from "./open-lab";

const split = { do: "partition", groups: [["mumbai", "frankfurt"]] } satisfies Command;
const nameOf = (site: string) => cityOf(site as SiteId);
const scene = (lab: OpenLab) => sceneOf(lab.lab().snapshot()).show;

function projected(lab: OpenLab): string {
  const props = { lab: lab.lab().snapshot(), server: "connected", origin: "http://lab.test" } as const;
  return textOf(createElement(ScreenView, props)).replace(/\s/g, " ");
}

test("a healed split of active-passive says who could not write, for how long, and that nothing was lost", () =>
  inOpenLab({ preset: "postgres-async", students: 4 }, async (lab) => {
    await lab.command(split, 1000);
    for (const voter of [0, 1, 0, 2, 3]) void lab.vote(voter);
    await lab.time.sleep(20_000);
    await lab.command({ do: "repair" });
    expect(projected(lab)).toMatch(
      /^The Tokyo side could not write for 21(\.\d)? s\. No saved vote was lost\. .*had the primary 3 saved .*had only replicas 2 refused or timed out Only the primary accepts writes, and the Tokyo side could not reach it\./,
    );
  }));

test("a split in which one side voted says that nothing conflicted", () =>
  inOpenLab({ preset: "yjs", students: 4 }, async (lab) => {
    await lab.command(split, 1000);
    await lab.vote(0, 1);
    await lab.command({ do: "repair" });
    expect(projected(lab)).toMatch(
      /^Only the Frankfurt side voted\. No saved vote was lost\..* nothing conflicted\./,
    );
  }));

test("an election during a split leaves the sides on the projector, and is timed in the split's result", () =>
  inOpenLab({ preset: "etcd-raft", students: 3 }, async (lab) => {
    await lab.vote(0);
    await lab.command({ do: "partition", groups: [["mumbai"]] }, 10_000);
    void lab.vote(0, 2);
    await lab.time.sleep(15_000);
    expect(scene(lab)).toBe("partition");
    await lab.command({ do: "repair" }, 10_000);
    expect(lab.experiments()).toHaveLength(1);
    expect(projected(lab)).toMatch(
      /could not write for 25.* had to wait \d\.\d s, until \w+ took over from Mumbai/,
    );
  }));

test("tabs that close and take Raft's majority with them have one result, and a locked phone has none", () =>
  inOpenLab({ preset: "etcd-raft", students: 3 }, async (lab) => {
    await lab.vote(0);
    lab.phone(2).setLocked(true);
    await lab.time.sleep(10_000);
    lab.phone(2).setLocked(false);
    await lab.time.sleep(10_000);
    expect(lab.experiments()).toEqual([]);

    for (const index of [1, 2]) lab.phone(index).close(true);
    await lab.time.sleep(10_000);
    for (const index of [1, 2]) {
      await lab.phone(index).reopen();
      await lab.time.sleep(10_000);
    }
    expect(lab.experiments()).toMatchObject([{ result: { outage: { downMs: expect.closeTo(12_000, -4) } } }]);
    expect(scene(lab)).toBe("experiment");
  }));

const pageWith = (dropped: number): TextMerge => {
  const run = (text: string, author: string) => ({ text, author: author as SiteId });
  const crdt = { runs: [run("hot ", "mumbai"), run("soup", "virginia")], kept: 2 };
  return {
    crdt,
    lww: dropped > 0 ? { runs: crdt.runs.slice(1), kept: 1 } : crdt,
    winner: "virginia" as SiteId,
  };
};

function reportPage(lab: OpenLab, merge: TextMerge): void {
  const report = { generation: lab.pod().view.generation, progress: 2, wall: 1, merge };
  lab.lab().pages.report(must(lab.lab().pods()[0], "a pod"), lab.phone(0).site, report);
}

test("a fault takes the projector from the shared page, whoever causes it", () =>
  inOpenLab({ preset: "postgres-async", students: 4 }, async (lab) => {
    await lab.vote(1);
    await lab.command({ do: "showPage", merge: pageWith(0) }, 0);
    lab.phone(0).setOffline(true);
    await lab.time.sleep(15_000);
    expect(scene(lab)).toBe("experiment");
    await lab.command({ do: "showPage", merge: pageWith(0) }, 0);
    expect([scene(lab), lab.pod().result]).toEqual(["shared-page", undefined]);
    await lab.command({ do: "crash", site: "tokyo" }, 0);
    expect(scene(lab)).toBe("connected");
  }));

test("the report keeps the shared page's comparison with its partition, masked until it is shown", () =>
  inOpenLab({ preset: "yjs", students: 4 }, async (lab) => {
    await lab.command(split, 3000);
    await lab.command({ do: "repair" });
    reportPage(lab, pageWith(1));
    await lab.time.sleep(1000);
    await lab.command(split, 3000);
    await lab.command({ do: "repair" });
    expect(lab.experiments().map(({ page }) => page)).toEqual([{ ...pageWith(1), dropped: 1 }, undefined]);
    const { code } = lab.lab();
    const experiments = lab.lab().allExperiments("room") ?? [];
    const report = { code, title: "", beganAt: "2026-01-01", expiresAt: "2026-01-02", experiments };
    const sheet = textOf(createElement(ExperimentsSheet, { report, actions: null }));
    expect(sheet).toContain("Last-write-wins dropped 1 edit of the shared page. The CRDT kept it.");
    expect(sheet).not.toMatch(/hot|soup/);
  }));

test("a partition's result leaves out the edits that were made or dropped before it", () =>
  inOpenLab({ preset: "yjs", students: 4 }, async (lab) => {
    const counted = (crdt: number, lww: number) => {
      const page = pageWith(1);
      return { ...page, crdt: { ...page.crdt, kept: crdt }, lww: { ...page.lww, kept: lww } };
    };
    reportPage(lab, counted(17, 14));
    await lab.time.sleep(2000);
    await lab.command(split, 3000);
    await lab.command({ do: "repair" });
    expect(lab.experiments().map(({ page }) => page)).toEqual([undefined]);
    reportPage(lab, counted(22, 17));
    await lab.time.sleep(1000);
    expect(projected(lab)).toMatch(
      /^Last-write-wins dropped 2 edits of the shared page\. The CRDT kept both\./,
    );
    expect(projected(lab)).not.toMatch(/\b(22|17)\b/);
  }));

test.each(["postgres-async", "etcd-raft"])(
  "the headline names a replica that the teacher crashed (%s)",
  (preset) =>
    inOpenLab({ preset, students: 5, groupsOf: 5 }, async (lab) => {
      lab.phone(4).setOffline(true);
      await lab.time.sleep(15_000);
      expect(projected(lab)).toMatch(/^Lagos is unreachable Mumbai is the (primary|leader)\./);
      await lab.command({ do: "crash", site: "virginia" });
      expect(projected(lab)).toMatch(/BCDFGH Virginia is down\. Mumbai is the (primary|leader)\./);
    }),
);

test("the event feed does not name a site twice when it discards its own write", () => {
  const discard = (op: string) =>
    ({ kind: "discard", site: "frankfurt", e: 1, atMs: 0, op, key: "votes", why: "" }) as TraceEvent;
  expect(announcementOf([discard("frankfurt.1:6")], nameOf)).toMatch(/^Frankfurt discarded its own write 6 /);
  expect(announcementOf([discard("mumbai.1:6")], nameOf)).toMatch(/^Frankfurt discarded Mumbai's write 6 /);
});

test("a phone counts the votes that it lost in the last merge, and in no earlier one", () =>
  inOpenLab({ preset: "yjs", students: 4 }, async (lab) => {
    const dropped = () => lab.views().map((view) => view.droppedVotes ?? 0);
    for (const [voters, expected] of [
      [
        [0, 0, 1, 2],
        [2, 1, 0, 0],
      ],
      [
        [3, 3, 0],
        [0, 0, 0, 2],
      ],
    ] as const) {
      await lab.command(split, 1000);
      await lab.vote(...voters);
      await lab.command({ do: "repair" }, 8000);
      expect(dropped()).toEqual(expected);
    }
  }));

test("each of six phones shows its own count", () =>
  inOpenLab({ preset: "yjs", students: 6 }, async (lab) => {
    await lab.vote(0, 1, 1, 2, 2, 2, 3, 4, 4, 5, 5, 5);
    for (const [index, view] of lab.views().entries()) {
      const holding = shownHoldingOf(view);
      assert(view.part === "site" && holding?.totals !== undefined, "it runs an active site");
      const rules = createElement(MergeRules, {
        engine: view.engine,
        holding,
        totals: holding.totals,
        nameOf,
      });
      expect(textOf(rules)).toContain(` ${(index % 3) + 1} ${view.city} `);
    }
  }));

test("a student who joins during a split goes on counting their votes once they have a site", () =>
  inOpenLab({ preset: "yjs", students: 4 }, async (lab) => {
    await lab.command(split, 1000);
    await lab.join(1);
    await lab.vote(4, 4, 4, 4);
    await lab.command({ do: "repair" }, 10_000);
    await lab.vote(4);
    const view = must(lab.views()[4], "a view");
    expect(view.part).toBe("site");
    expect(feedbackLines(view, { nameOf, cut: null, cutSince: null })).toMatchObject([
      { detail: "Your 5th vote" },
    ]);
  }));

test("the twelfth split of a lab has one result, as the first had", () =>
  inOpenLab({ preset: "postgres-async", students: 4, isWatched: false }, async (lab) => {
    for (let n = 0; n < 12; n += 1) {
      await lab.command(split, 2000);
      await lab.command({ do: "repair" }, 2000);
    }
    await lab.time.sleep(3000);
    expect(lab.experiments().map(({ kind }) => kind)).toEqual(Array(12).fill("partition"));
  }));

test.each([0, 1, 2, 3])(
  "an even split of Raft is shown and blames the majority, %i s into an election",
  (seconds) =>
    inOpenLab({ preset: "postgres-async", students: 4 }, async (lab) => {
      await lab.command(switchCommand("consensus"), 8000);
      await lab.vote(0);
      await lab.command(split, 8000 + 1000 * seconds);
      await lab.vote(0, 2);
      await lab.command({ do: "repair" }, 15_000);
      expect(projected(lab)).toMatch(/^Nobody could write for .*had only followers.* had no majority/);
      expect(projected(lab)).not.toMatch(/primary|replica/);

      await lab.command({ do: "isolate", site: must(lab.pod().situation.primary, "a leader") }, 15_000);
      const { kind, mechanisms } = must(lab.experiments().at(-1), "a result");
      expect(kind).toBe("failover");
      expect(mechanisms.filter((each) => each.kind === "raft" && each.newLeader === null)).toEqual([]);
    }),
);

test("crashing every site is one outage with one result", () =>
  inOpenLab({ preset: "postgres-async", students: 3 }, async (lab) => {
    await lab.vote(0);
    for (const site of ["frankfurt", "virginia", "mumbai"]) await lab.command({ do: "crash", site }, 2000);
    await lab.time.sleep(4000);
    await lab.command({ do: "repair" }, 15_000);
    expect(lab.experiments()).toHaveLength(1);
    expect(projected(lab)).toMatch(/Frankfurt crashes.* Virginia crashes/);
  }));

test("an outage that the lab server missed part of is reported, without a duration", () =>
  inOpenLab({ preset: "etcd-raft", students: 3 }, async (lab) => {
    await lab.vote(0);
    for (const site of ["frankfurt", "virginia"]) await lab.command({ do: "crash", site }, 4000);
    await lab.server.sleep(20_000);
    await lab.time.sleep(15_000);
    await lab.command({ do: "repair" }, 15_000);
    expect(projected(lab)).toMatch(/^Nobody could write for a time\..* The outage was not timed, because/);
  }));

test("a tab that reloads is not said to have closed", () =>
  inOpenLab({ preset: "etcd-raft", students: 3 }, async (lab) => {
    await lab.vote(0);
    for (const index of [1, 2]) lab.phone(index).close(true);
    await lab.time.sleep(5000);
    await Promise.all([1, 2].map((index) => lab.phone(index).reopen()));
    await lab.time.sleep(15_000);
    expect(projected(lab)).toMatch(/Faults: Frankfurt stops and Virginia stops\. They lasted 5/);
  }));
