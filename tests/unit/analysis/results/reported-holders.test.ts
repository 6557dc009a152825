import { expect, test } from "vitest";
import { isDropped, type Write } from "../../../../lib/analysis/history/writes/write";
import { withReportedHolders } from "../../../../lib/analysis/results/since/site-copy";
import { SmallMap } from "../../../../lib/kernel/small-collections";

test.each([
  ["a follower's log reaches it", 60, false, false],
  ["no log reaches it", 59, false, true],
  ["another entry has taken its place", 60, true, true],
])("[H17] an entry whose leader lost its disk, when %s", (_, lsn, absent, expected) => {
  const entry: Partial<Write> = {
    place: { epoch: 1, lsn: 60 },
    holders: new SmallMap(),
    formerHolders: ["a"],
    absent,
  };
  const logs = new Map([["b", { end: { epoch: 1, lsn }, committed: 59 }]]);
  expect(isDropped(withReportedHolders(entry as Write, logs))).toBe(expected);
});
