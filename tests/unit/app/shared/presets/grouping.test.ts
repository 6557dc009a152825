import { expect, test } from "vitest";
import { groupsBy, questions } from "@/app/_shared/presets/grouping";

test("systems that fail over without fencing are listed as allowing split brain", () => {
  const group = questions.flatMap(groupsBy).find(({ label }) => label.includes("split brain"));
  expect(group?.presets.map(({ name }) => name)).toEqual([
    "redis-sentinel",
    "mysql-semisync",
    "keepalived-pair",
  ]);
});
