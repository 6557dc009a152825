import { expect, test } from "vitest";
import { must } from "../../../../lib/kernel/assert";
import {
  commonFaults,
  describeAsClause,
  describeUpcomingFault,
} from "../../../../lib/teaching/lesson/labels";
import { newAct } from "../../../../lib/teaching/lesson/lesson-repair";
import { lessonSchema } from "../../../../lib/teaching/lesson/schema";

test.each([
  [{ skewMs: 5000 }, "gets 5 s of clock skew"],
  [{ jumpMs: -1000 }, "gets a clock jump of 1 s"],
  [{ skewMs: 5000, jumpMs: -1000 }, "gets 4 s of clock skew"],
  [{ driftPpm: 500 }, "gets a drifting clock"],
])("the clock fault %o is described as %s", (fields, expected) => {
  expect(describeAsClause({ do: "clock", site: "$leader", ...fields }).predicate).toBe(expected);
});

const siteFaults = [
  ...commonFaults.filter((verb) => "site" in verb && !["op", "resolve", "clock"].includes(verb.do)),
  { do: "crash", byHand: { withinMs: 20_000 } },
].map((verb) => ({ ...verb, site: "sao-paulo" }));

test.each([...siteFaults, { do: "partition", groups: [["sao-paulo"]] }])(
  "%j names the site's city",
  (step) => {
    const { acts } = lessonSchema.parse({ name: "Cities", minutes: 8, acts: [{ ...newAct, break: [step] }] });
    const act = must(acts[0], "the act");
    expect(describeUpcomingFault(act)).toContain("São Paulo");
    expect(Object.values(describeAsClause(must(act.break[0], "the step"))).join(" ")).toContain("São Paulo");
  },
);
