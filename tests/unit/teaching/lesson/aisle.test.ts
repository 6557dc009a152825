import fc from "fast-check";
import { expect, test } from "vitest";
import { reduceFaults } from "@/lib/cluster/faults/reducer";
import { sidesOf } from "@/lib/cluster/faults/sides";
import { cities as catalogue } from "@/lib/cluster/presets/cities";
import { modeDefaults } from "@/lib/cluster/presets/cluster";
import { must } from "@/lib/kernel/assert";
import { noFaults } from "@/lib/protocol/faults";
import type { SiteId } from "@/lib/protocol/ids";
import type { RoomSide } from "@/lib/protocol/lab/room";
import { roomSidesOf, takeAcrossAisle } from "@/lib/teaching/lesson/aisle";
import { resolvePlaceholders } from "@/lib/teaching/lesson/placeholders";

const answers = fc.array(fc.constantFrom("left", "right", undefined), { minLength: 2, maxLength: 12 });
const sitesWith = (said: readonly (RoomSide | undefined)[]) =>
  said.map((side, i) => ({ ...must(catalogue[i], "a city"), side }));
const everybody = [{ side: "left" }] as const;
const gap = (sides: readonly unknown[]) =>
  Math.abs(sides.length - 2 * sides.filter((s) => s === "left").length);

test("answers stand, and no other seating of the rest is more even", () =>
  fc.assert(
    fc.property(answers, (said) => {
      const possible = said.reduce<RoomSide[][]>(
        (all, side) =>
          all.flatMap((head) => (side ? [side] : (["left", "right"] as const)).map((s) => [...head, s])),
        [[]],
      );
      const best = Math.min(...possible.map(gap));
      const sides = roomSidesOf(sitesWith(said), everybody);
      if (best === said.length) return void expect(sides).toBeNull();
      expect(possible).toContainEqual([...(sides?.values() ?? [])]);
      expect(gap([...(sides?.values() ?? [])])).toBe(best);
    }),
  ));

test("one more answer moves at most one other site", () =>
  fc.assert(
    fc.property(answers, fc.nat(), fc.constantFrom("left", "right"), (said, n, side) => {
      const at = n % said.length;
      const before = roomSidesOf(sitesWith(said), everybody);
      const after = roomSidesOf(sitesWith(said.with(at, side)), everybody);
      fc.pre(before !== null && after !== null);
      const moved = [...before].filter(([site, was], i) => i !== at && after.get(site) !== was);
      expect(moved.length).toBeLessThan(2);
    }),
  ));

test("a small cluster takes sites from both sides", () => {
  const sites = sitesWith(["left", "left", "left", "right", "right"]);
  expect(takeAcrossAisle(sites, 3)).toEqual([sites[0], sites[1], sites[3]]);
});

const five = sitesWith(["left", "left", "left", "right", "right"]);
const [a, b, c, d, e] = five.map(({ id }) => id) as [SiteId, SiteId, SiteId, SiteId, SiteId];

test.for([
  ["the smaller side", {}, false, [d, e]],
  ["the primary's side, although it is larger", { leaderIn: "few" }, false, [a, b, c]],
  ["the other side", { leader: d, leaderIn: "many" }, false, [a, b, c]],
  ["only those awake in a step by hand", { awake: [a, b, c, e] }, false, [e]],
  ["its sleepers too in a partition", { awake: [a, b, c, e] }, true, [e, d]],
] as const)("along the aisle, $few is %s", ([, options, isPartitioned, few]) => {
  const aisle = { sides: must(roomSidesOf(five, five), "sides"), isPartitioned };
  const placed = five.map((city) => ({ ...city, site: city.id }));
  const places = resolvePlaceholders(placed, {
    leader: a,
    cluster: modeDefaults["active-active"],
    chance: "",
    aisle,
    ...options,
  });
  expect(places.$few).toEqual(few);
});

test("a side of the room keeps its name while a site is cut off from it, and loses it at the heal", () => {
  const ids = [a, b, c, d, e];
  const split = reduceFaults(noFaults, { do: "partition", groups: [[d, e]], left: [a, b, c] }, ids);
  const isolated = reduceFaults(split, { do: "isolate", site: a }, ids);
  expect(sidesOf(isolated, five).map(({ name }) => name)).toEqual(["Left", five[0]?.city, "Right"]);
  const healed = reduceFaults(split, { do: "heal" }, ids);
  const again = reduceFaults(healed, { do: "partition", groups: [[d, e]] }, ids);
  expect(sidesOf(again, five).map(({ name }) => name)).not.toContain("Left");
});
