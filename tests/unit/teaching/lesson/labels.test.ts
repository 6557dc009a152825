import { expect, test } from "vitest";
import { describeAsClause } from "../../../../lib/teaching/lesson/labels";

test.each([
  [{ skewMs: 5000 }, "gets 5 s of clock skew"],
  [{ jumpMs: -1000 }, "gets a clock jump of 1 s"],
  [{ skewMs: 5000, jumpMs: -1000 }, "gets 4 s of clock skew"],
  [{ driftPpm: 500 }, "gets a drifting clock"],
])("the clock fault %o is described as %s", (fields, expected) => {
  expect(describeAsClause({ do: "clock", site: "$leader", ...fields }).predicate).toBe(expected);
});
