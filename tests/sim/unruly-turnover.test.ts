import { expect, test } from "vitest";
import { playOpenClass } from "../soak/class/open-class";
import { seedRange } from "../support/seeds";

test.each(seedRange(8))(
  "seed %i: a lab without a lesson keeps its promises through lost disks, restarts and changes of system",
  async (seed) => {
    expect((await playOpenClass(seed)).violations).toEqual([]);
  },
);
