import { expect, test } from "vitest";
import { maxTrackedWrites } from "../../../../lib/analysis/history/writes/judge";
import { measuresOf } from "../../../../lib/analysis/results/measures";
import { createVotesUnderLww } from "../../../../lib/analysis/results/votes";
import { createPodWatch } from "../../../../lib/analysis/watch/pod-watch";
import { cities } from "../../../../lib/cluster/presets/cities";
import { simulate } from "../../../sim/simulate";
import { arrival, type Line, traceOf } from "../history/events";

test("the vote replay is bounded by the number of tracked writes", () => {
  const votes = createVotesUnderLww();
  const cast = Array.from({ length: maxTrackedWrites + 500 }, (_, i): Line => {
    const vote = arrival("append", `s:${i}`, { a: i + 1 }, null, `s:${i}`, "increment");
    return [i, "a", { ...vote, wallMs: i }];
  });
  for (const event of traceOf(...cast)) votes.add(event);
  const kept = votes.kept();
  // The oldest retained vote still references its predecessor.
  expect(kept.size).toBe(maxTrackedWrites + 1);
  expect(kept.has(`s:${maxTrackedWrites + 499}`)).toBe(true);
});

test("a vote reported only by replicas builds on the latest total that its author saw", () => {
  const votes = createVotesUnderLww();
  const vote = (site: string, op: string, wallMs: number, shadow: Record<string, number>): Line => {
    const kind = op.startsWith(site) ? "append" : "apply";
    return [wallMs, site, { ...arrival(kind, op, shadow, null, op, "increment"), wallMs }];
  };
  const reported = traceOf(
    vote("a", "a:1", 1, { a: 1 }),
    vote("a", "a:2", 2, { a: 2 }),
    vote("a", "a:3", 3, { a: 3 }),
    vote("a", "b:1", 4, { a: 2, b: 1 }),
  );
  for (const event of reported) votes.add(event);
  expect([...votes.kept()]).toEqual(["b:1", "a:2", "a:1"]);
});

test.each(["lww", "crdt"] as const)(
  "under %s, only votes cast during the partition are compared",
  (merge) => {
    const op = { f: "increment", key: "votes", by: 1 } as const;
    const vote = (atMs: number, site: string) =>
      ({ atMs, do: "op", session: `${site}.1`, site, op }) as const;
    const { events } = simulate({
      durationMs: 9000,
      sites: ["mumbai", "pune"],
      cluster: { mode: "active-active", merge },
      timeline: [
        vote(1000, "mumbai"),
        { atMs: 2000, do: "partition", groups: [["pune"]] },
        vote(3000, "mumbai"),
        vote(3500, "mumbai"),
        vote(4000, "pune"),
        { atMs: 5000, do: "heal" },
        vote(8000, "mumbai"),
      ],
    });
    const watch = createPodWatch(cities.filter(({ id }) => id === "mumbai" || id === "pune"));
    for (const event of events) watch.add(event);
    const { result } = watch.act(10_000);
    expect(result.merge?.votes).toMatchObject({ cast: 3, lww: 1, crdt: 3 });
    // 2 is the side whose last write was older, and 0 is nobody.
    expect(measuresOf(result).lostBySide).toBe(merge === "lww" ? 2 : 0);
  },
);
