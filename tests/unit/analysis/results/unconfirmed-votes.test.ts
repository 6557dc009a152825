import { describe, expect, test } from "vitest";
import { blocksOf } from "../../../../app/_shared/board/blocks";
import { mergeOf } from "../../../../lib/analysis/results/merge";
import { createPodWatch } from "../../../../lib/analysis/watch/pod-watch";
import { cities } from "../../../../lib/cluster/presets/cities";
import { must } from "../../../../lib/kernel/assert";
import { countIn, totalIn } from "../../../../lib/protocol/lab/since";
import { aPod } from "../../../pictures/lab-builders";
import { simulate } from "../../../sim/simulate";

const op = { f: "increment", key: "votes", by: 1 } as const;
const vote = (atMs: number, site: string) => ({ atMs, do: "op", session: `${site}.1`, site, op }) as const;

/** Pune is cut off. Its third vote reaches its disk only after the client has given up. */
function play(cluster: NonNullable<Parameters<typeof simulate>[0]["cluster"]>, mumbaiVotesMs: number) {
  const timeline = [
    { atMs: 2000, do: "partition", groups: [["pune"]] },
    vote(3000, "pune"),
    vote(3500, "pune"),
    { atMs: 5000, do: "disk", site: "pune", delayMs: 2500 },
    vote(5100, "pune"),
    { atMs: 8000, do: "disk", site: "pune", delayMs: 0 },
    vote(mumbaiVotesMs, "mumbai"),
    { atMs: 12_000, do: "heal" },
  ] as const;
  const { events, report } = simulate({
    durationMs: 18_000,
    timeoutMs: 2000,
    sites: ["pune", "mumbai"],
    cluster,
    timeline: timeline.toSorted((a, b) => a.atMs - b.atMs),
  });
  const watch = createPodWatch(cities.filter(({ id }) => id === "mumbai" || id === "pune"));
  for (const event of events) watch.add(event);
  const evidence = watch.act(18_000).evidence();
  const board = watch.since({ nowMs: 18_000, cluster: report.config, isAct: true, logs: new Map() });
  return {
    statuses: report.ops.filter(({ site }) => site === "pune").map(({ status }) => status),
    lostWrites: report.metrics.lostWrites,
    merge: mergeOf(evidence.divergence, evidence, new Set()),
    row: must(
      board?.rows.find(({ site }) => site === "pune"),
      "Pune's row",
    ),
  };
}

describe.each([
  { merge: "lww", mumbaiVotesMs: 10_000, kept: 1, total: 1 },
  { merge: "lww", mumbaiVotesMs: 4000, kept: 2, total: 3 },
  { merge: "crdt", mumbaiVotesMs: 4000, kept: 3, total: 4 },
] as const)(
  "a stored vote that timed out, under $merge with a total of $total",
  ({ kept, total, ...run }) => {
    const { statuses, lostWrites, merge, row } = play(
      { mode: "active-active", merge: run.merge },
      run.mumbaiVotesMs,
    );

    test("is not among the merge's saved votes", () => {
      expect(statuses).toEqual(["ok", "ok", "unknown"]);
      expect(lostWrites).toBe(3 - kept);
      expect(merge).toMatchObject({ cast: 3, [run.merge]: kept });
      // The diagram would add up to less than the counter.
      expect(merge).not.toHaveProperty("before");
    });

    test("is neither kept nor lost on the board, whose total is still the site's", () => {
      expect([countIn(row.parts, "kept"), countIn(row.parts, "lost")]).toEqual([kept, 3 - kept]);
      expect(totalIn(row)).toBe(total);
    });
  },
);

test("a single server's stored vote that timed out has a solid block of its own", () => {
  const { statuses, row } = play({ preset: "single" }, 13_000);
  expect(statuses).toEqual(["ok", "ok", "unknown"]);
  expect(countIn(row.parts, "kept")).toBe(totalIn(row) - 1);
  expect(blocksOf(row.parts, [], aPod([], {}, "single")).at(-1)).toMatchObject({
    fate: "kept",
    figure: "+1",
    label: "timed out",
  });
});

test("a vote that Raft committed after its client gave up is drawn as committed", () => {
  const { events, report } = simulate({
    durationMs: 16_000,
    timeoutMs: 400,
    sites: ["mumbai", "pune", "lagos"],
    cluster: { preset: "etcd-raft" },
    timeline: [
      { atMs: 7000, do: "crash", site: "lagos" },
      vote(8000, "mumbai"),
      { atMs: 9000, do: "disk", site: "pune", delayMs: 700 },
      vote(9100, "mumbai"),
      { atMs: 11_000, do: "disk", site: "pune", delayMs: 0 },
      vote(13_000, "mumbai"),
    ],
  });
  expect(report.ops.map(({ status }) => status)).toEqual(["ok", "unknown", "ok"]);
  const watch = createPodWatch(cities.filter(({ id }) => ["mumbai", "pune", "lagos"].includes(id)));
  for (const event of events) watch.add(event);
  const board = watch.since({ nowMs: 16_000, cluster: report.config, isAct: true, logs: new Map() });
  const row = must(
    board?.rows.find(({ site }) => site === "mumbai"),
    "Mumbai's row",
  );
  expect(totalIn(row)).toBe(3);
  const pod = aPod([], {}, "etcd-raft");
  expect(blocksOf(row.parts, [], pod).map(({ figure, label }) => `${figure} ${label}`)).toEqual([
    "+3 committed",
  ]);
});
