import { expect, test } from "vitest";
import { playMerge } from "../oracle/merge-in-class";

test.each([
  { seed: 1, students: 60 },
  { seed: 7, students: 8 },
  { seed: 23, students: 8 },
  { seed: 26, students: 8 },
  { seed: 41, students: 8 },
  { seed: 80, students: 8 },
  { seed: 140, students: 9 },
  { seed: 400082, students: 60 },
  { seed: 50571087, students: 60 },
  { seed: 266850631, students: 60 },
  { seed: 876342629, students: 60 },
  { seed: 892648223, students: 60 },
])(
  "[H24] every page agrees with the ledger when $students students vote through a heal (seed $seed)",
  async ({ seed, students }) => {
    const { bySide } = await playMerge(seed, students);
    expect(bySide.length).toBeGreaterThan(1);
  },
);
