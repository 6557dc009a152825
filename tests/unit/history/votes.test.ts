import { expect, test } from "vitest";
import { createVotesUnderLww } from "../../../lib/history/act/votes";
import { maxTrackedWrites } from "../../../lib/history/writes/judge";
import { arrival, type Line, traceOf } from "./events";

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
