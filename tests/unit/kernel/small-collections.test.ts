import { expect, test } from "vitest";
import { randomStream } from "@/lib/kernel/random";
import { SmallMap, SmallSet } from "@/lib/kernel/small-collections";

test("small sets and maps behave as the built-in ones do, in order too", () => {
  const { below } = randomStream(1, "collections");
  const [set, twinSet] = [new SmallSet<string>(), new Set<string>()];
  const [map, twinMap] = [new SmallMap<string, number>(), new Map<string, number>()];
  for (let step = 0; step < 2_000; step += 1) {
    const key = `site-${below(8)}`;
    const action = below(30);
    if (action === 0) for (const each of [set, twinSet, map, twinMap]) each.clear();
    else if (action < 10) {
      expect(set.delete(key)).toBe(twinSet.delete(key));
      for (const each of [map, twinMap]) each.delete(key);
    } else {
      for (const each of [set, twinSet]) each.add(key);
      for (const each of [map, twinMap]) each.set(key, step);
    }
    expect([[...set], set.size, set.has(key)]).toEqual([[...twinSet], twinSet.size, twinSet.has(key)]);
    expect([map.size, map.has(key)]).toEqual([twinMap.size, twinMap.has(key)]);
    expect([[...map], map.keys(), map.values(), map.get(key)]).toEqual([
      [...twinMap],
      [...twinMap.keys()],
      [...twinMap.values()],
      twinMap.get(key),
    ]);
  }
});
