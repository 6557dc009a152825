import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { overlap } from "@/app/_shared/map/labels";
import { layOut, type MapLayoutInput, withoutCounts } from "@/app/_shared/map/layout";
import { mapModelOf } from "@/app/_shared/map/map-model";
import { moveFrame, squareAround } from "@/app/_shared/map/place";
import { isOnPiece } from "@/app/_shared/map/rift";
import { must } from "@/lib/kernel/assert";
import { aClass, partitions } from "../../../../pictures/map-classes";

const projector = { width: 1920, height: 1080, em: 38, mark: 0.52 };
const phone = { width: 390, height: 420, em: 14, mark: 0.68 };

function inputOf({ lab, pod }: ReturnType<typeof aClass>): MapLayoutInput {
  return {
    ...mapModelOf(lab.cities, pod),
    sides: pod.sides.map((side) => ({ ...side, figure: { value: String(side.saved), unit: "votes" } })),
    margins: { top: 6.3, right: 2.6, bottom: 3, left: 2.6 },
    outageMark: null,
  };
}

/** Checks that every city is named beside its marker, on its own side and clear of other text. */
function expectReadable(input: MapLayoutInput, screen: typeof projector, minPx: number): void {
  const { names, parts } = layOut(input, screen);
  expect(names).toHaveLength(input.cities.length);
  expect(Math.min(...names.map(({ size }) => size))).toBeGreaterThanOrEqual(minPx);
  const captions = parts.map(({ title }) => title).filter(({ left, right }) => right > left);
  for (const { id, box, spot, size } of names) {
    const part = must(
      parts.find(({ side }) => input.sides[side]?.cities.includes(id)),
      id,
    );
    expect(isOnPiece(box, part) && isOnPiece(squareAround(spot, spot.r * 0.9), part), id).toBe(true);
    expect(overlap(box, squareAround(spot, spot.r), size), id).toBe(true);
    expect(
      names.filter((other) => overlap(box, other.box)),
      id,
    ).toHaveLength(1);
    expect(
      captions.filter((caption) => overlap(moveFrame(box, part.offset), caption)),
      id,
    ).toEqual([]);
  }
}

describe.each(Object.entries(partitions))("partition %s", (_, partition) => {
  test.each([
    [5, 34],
    [40, 22],
    [300, 22],
  ])("is readable on the projector with %i students", (students, minPx) => {
    expectReadable(inputOf(aClass(students, partition)), projector, minPx);
  });

  test("keeps forty cities on their sides on a phone", () => {
    const { lab, pod } = aClass(300, partition);
    const margins = { top: 1.5, right: 2, bottom: 1.5, left: 2 };
    expectReadable({ ...mapModelOf(lab.cities, pod), margins, outageMark: null }, phone, 6);
  });
});

test.each([5, 40])("west is drawn left of east, and north above south, with %i students", (students) => {
  const arrangements = [partitions.eastWest, partitions.northSouth].map((partition) => {
    const input = inputOf(aClass(students, partition));
    return layOut(input, projector).parts.map(({ side, axis }) => `${input.sides[side]?.name} ${axis}`);
  });
  expect(arrangements).toEqual([
    ["West columns", "East columns"],
    ["North rows", "South rows"],
  ]);
});

test("sides that no simple line separates get a map each", () => {
  const { parts } = layOut(inputOf(aClass(40, partitions.scattered)), projector);
  expect(parts.map(({ projection }) => projection !== undefined)).toEqual([true, true]);
});

test("forty cities stay near their true positions on the projector", () => {
  const input = inputOf(aClass(300));
  const { spots, projection } = layOut(input, projector);
  for (const { id, lat, lon } of input.cities) {
    const [[x, y], spot] = [must(projection([lon, lat]), id), must(spots.get(id), id)];
    expect(Math.hypot(spot.x - x, spot.y - y), id).toBeLessThan(projector.width * 0.05);
  }
});

test("the map counts each of 300 students once", () => {
  const { cities } = inputOf(aClass(300, undefined, 5));
  expect(cities.reduce((sum, { headcount, clients = 0 }) => sum + (headcount ?? 1 + clients), 0)).toBe(300);
  expect(cities[0]?.description).toBe("Mumbai, primary, epoch 1, 7 clients");
  expect(cities.at(-1)?.description).toMatch(/, 7 clients of /);
});

test("more votes and more clients do not cause a new layout", () => {
  const before = inputOf(aClass(100, partitions.eastWest, 5));
  const after = inputOf(aClass(130, partitions.eastWest, 5));
  expect(after).not.toEqual(before);
  expect(withoutCounts(after)).toEqual(withoutCounts(before));
});

test("any grouping into up to four sides keeps every city on its side", () => {
  const groupings = fc
    .integer({ min: 1, max: 3 })
    .chain((max) => fc.array(fc.nat(max), { minLength: 8, maxLength: 40, size: "max" }));
  for (const groups of fc.sample(groupings, { numRuns: 15, seed: 1 }))
    expectReadable(inputOf(aClass(groups.length, (_, n) => `Side ${groups[n]}`)), projector, 20);
});
