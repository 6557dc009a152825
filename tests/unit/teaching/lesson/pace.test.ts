import { expect, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import { importableActs } from "@/lib/teaching/lesson/bundled/all";
import { turnMsOf } from "@/lib/teaching/lesson/pace";

const acts = importableActs().flatMap((lesson) => lesson.acts);

test.each([
  ["close-the-tab", "active-passive", 5_000],
  ["distant-primary", "active-passive", 5_000],
  ["no-fencing", "active-passive", 8_571],
  ["missing", "active-passive", 8_571],
  ["they-meet", "quorum", 8_571],
  ["leader-with-the-few", "consensus", 8_571],
  ["offline-lww", "active-active", 20_000],
  ["clients-move", "active-active", 2_000],
])("in %s (%s), each of 300 students writes every %i ms", (id, mode, turnMs) => {
  const act = acts.find((each) => each.id === id);
  expect(turnMsOf(must(act, "a bundled act"), mode, 300)).toBe(turnMs);
});
