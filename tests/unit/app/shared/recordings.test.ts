import { expect, test } from "vitest";
import { numberRepeats } from "@/app/_shared/replay/recordings";

test("the replay numbers the runs of an act that was run more than once", () => {
  expect(numberRepeats(["Failover", "Partition", "Failover", "Failover"])).toEqual([
    "Failover (run 1)",
    "Partition",
    "Failover (run 2)",
    "Failover (run 3)",
  ]);
});
