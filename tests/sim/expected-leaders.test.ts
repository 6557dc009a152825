import { expect, test } from "vitest";
import { kinds } from "../../lib/scenario/expected/all";
import { leaders } from "../../lib/scenario/expected/one-leader";
import { presets } from "../../lib/scenario/presets/all";
import { testExpectations } from "./expectations";

test("every preset has fault expectations", () => {
  const known = kinds.flatMap(({ presets: names }) => names);
  expect([...known].sort()).toEqual(presets.map(({ name }) => name).sort());
});

testExpectations(leaders);
