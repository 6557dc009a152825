import { expect, test } from "vitest";
import { playOpenClass } from "../soak/class/open-class";
import { seedRange } from "../support/seeds";

test.each(seedRange(8))(
  "seed %i: a lab without a lesson keeps its promises through lost disks, restarts and changes of system",
  async (seed) => {
    expect((await playOpenClass(seed)).violations).toEqual([]);
  },
);

test.each([
  ["a student who has moved to another site leaves no vacancy behind", 132_104_875],
  ["a recovery goes on without fencing a primary that is gone for good", 132_104_878],
  ["a quorum site need not keep a key that it had handed over", 132_104_890],
])("%s (seed %i)", async (_, seed) => {
  expect((await playOpenClass(seed)).violations).toEqual([]);
});
