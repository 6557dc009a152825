import { expect, test } from "vitest";
import { priorityOf } from "@/lib/cluster/engine/failover/peer";
import { votesNeeded } from "@/lib/cluster/engine/failover/votes/election";
import { outranks } from "@/lib/cluster/engine/leadership";
import { plainCluster, site } from "./world";

const members = ["mumbai", "pune", "frankfurt"].map(site);
const leader = (epoch: number, primary: string | null) => ({
  epoch,
  primary: primary === null ? null : site(primary),
  reason: "",
});

test("[E141] the higher epoch wins, and ties go by member order", () => {
  expect(outranks(leader(3, "frankfurt"), leader(2, "mumbai"), members)).toBe(true);
  expect(outranks(leader(2, "mumbai"), leader(3, "frankfurt"), members)).toBe(false);
  expect(outranks(leader(2, "mumbai"), leader(2, "frankfurt"), members)).toBe(true);
  expect(outranks(leader(2, "frankfurt"), leader(2, "mumbai"), members)).toBe(false);
  expect(outranks(leader(2, "mumbai"), leader(2, "mumbai"), members)).toBe(false);
  expect(outranks(leader(2, "mumbai"), leader(2, null), members)).toBe(true);
});

test("[E138] a leader needs more than half of all monitors, and at least the quorum", () => {
  const needed = (count: number, quorum: number, majority: boolean) =>
    votesNeeded({ ...plainCluster, monitors: { count, quorum, majority } }, count);
  expect(needed(5, 1, true)).toBe(3);
  expect(needed(5, 4, true)).toBe(4);
  expect(needed(2, 1, true)).toBe(2);
  expect(needed(5, 1, false)).toBe(1);
});

test("[E147] priorities descend in member order and never reach the reserved 0", () => {
  const twelve = Array.from({ length: 12 }, (_, i) => site(`site-${"abcdefghijkl"[i]}`));
  const priorities = twelve.map((name) => priorityOf(twelve, name));
  expect(priorities.slice(0, 3)).toEqual([150, 100, 90]);
  expect(priorities.toSorted((a, b) => b - a)).toEqual(priorities);
  expect(Math.min(...priorities)).toBeGreaterThan(0);
  expect(new Set(priorities).size).toBe(12);
});
