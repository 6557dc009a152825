import { expect, test } from "vitest";
import { presets } from "../../../../lib/cluster/presets/all";
import { cities } from "../../../../lib/cluster/presets/cities";
import { impossibleCombination, membershipProblem } from "../../../../lib/cluster/presets/combinations";
import { must } from "../../../../lib/kernel/assert";
import { clusterSchema } from "../../../../lib/protocol/cluster";
import { votersOf } from "../../../../lib/protocol/deciders";
import { type Formation, formationOf, type PresentCity } from "../../../../lib/teaching/lesson/formation";
import type { ActCluster } from "../../../../lib/teaching/lesson/schema";

/** A class in which nobody has held data or been primary yet. */
function classOf(students: number): readonly PresentCity[] {
  return cities
    .slice(0, students)
    .map(({ id, lat, lon }) => ({ site: id, lat, lon, isBot: false, held: 0, led: 0 }));
}

function form(cluster: ActCluster, here: readonly PresentCity[], wanted?: number): Formation {
  const formation = formationOf({ cluster, cities: wanted }, here);
  if (!formation.ok) throw new Error(formation.error);
  return formation.value;
}

const sizes = Array.from({ length: 40 }, (_, i) => i + 1);

test.each(presets.map(({ name }) => name))(
  "%s forms a valid cluster or reports its minimum size, for 1 to 40 students",
  (preset) => {
    let formedOnce = false;
    for (const students of sizes) {
      const formation = formationOf({ cluster: { preset }, cities: undefined }, classOf(students));
      if (!formation.ok) {
        expect(formedOnce).toBe(false);
        expect(formation.error).toMatch(/^This act needs [2-6] sites, and \d+ (is|are) here\./);
        continue;
      }
      formedOnce = true;
      const { cluster, sites, customers } = formation.value;
      expect(clusterSchema.safeParse(cluster).success).toBe(true);
      expect(impossibleCombination(cluster, {})).toBeNull();
      expect(membershipProblem(cluster, sites)).toBeNull();
      expect(new Set([...sites, ...customers.map(({ site }) => site)]).size).toBe(students);
      expect(customers.every(({ servedBy }) => sites.includes(servedBy))).toBe(true);
    }
    expect(formedOnce).toBe(true);
  },
);

test("the preset caps the cluster at one site, a pair or the whole class", () => {
  const sitesOf = (cluster: ActCluster) => form(cluster, classOf(12)).sites.length;
  expect(sitesOf({ preset: "single" })).toBe(1);
  expect(sitesOf({ preset: "keepalived-pair" })).toBe(2);
  expect(sitesOf({ preset: "rds-multi-az" })).toBe(2);
  expect(sitesOf({ preset: "postgres-async" })).toBe(12);
});

test("Cassandra keeps N = 3 for a whole class, and splits its data centres by latitude", () => {
  expect(form({ preset: "cassandra-one" }, classOf(12))).toMatchObject({ cluster: { quorum: { n: 3 } } });
  const { sites } = form({ preset: "cassandra-local-quorum" }, classOf(10));
  const latitude = (site: string) =>
    must(
      cities.find(({ id }) => id === site),
      "built in",
    ).lat;
  const north = sites.slice(0, 5).map(latitude);
  const south = sites.slice(5).map(latitude);
  expect(Math.min(...north)).toBeGreaterThan(Math.max(...south));
});

test("monitors are spread across the map regardless of join order", () => {
  const neighbours = ["mumbai", "pune", "delhi", "london", "lima", "sydney"];
  const here = classOf(cities.length).filter(({ site }) => neighbours.includes(site));
  const inOrder = neighbours.flatMap((site) => here.filter((city) => city.site === site));
  const { sites, cluster } = form({ preset: "redis-sentinel" }, inOrder);
  const monitors = sites.slice(0, cluster.monitors.count);
  expect(monitors).toHaveLength(3);
  expect(monitors.filter((site) => ["mumbai", "pune", "delhi"].includes(site))).toHaveLength(1);
});

test("majority and all resolve against the number of sites", () => {
  const quorum = { n: "all", r: "majority", w: "majority" } as const;
  expect(form({ mode: "quorum", quorum }, classOf(7)).cluster.quorum).toMatchObject({ n: 7, r: 4, w: 4 });
  expect(form({ mode: "quorum", quorum }, classOf(9), 5).cluster.quorum).toMatchObject({
    n: 5,
    r: 3,
    w: 3,
  });
  const everybody = { preset: "postgres-sync", sync: { count: "all" } } as const;
  expect(form(everybody, classOf(6)).cluster.sync.count).toBe(5);
});

test("etcd has five voters plus learners unless the act sets the size", () => {
  const votersIn = (students: number, wanted?: number) => {
    const { cluster, sites, customers } = form({ preset: "etcd-raft" }, classOf(students), wanted);
    expect(customers).toEqual([]);
    expect(sites).toHaveLength(students);
    return votersOf({ members: [...sites], cluster });
  };
  expect(votersIn(30)).toHaveLength(5);
  expect(votersIn(12, 4)).toEqual(["mumbai", "frankfurt", "virginia", "tokyo"]);
  expect(votersIn(5)).toHaveLength(5);
  expect(votersIn(4), "an even number buys nothing").toHaveLength(3);
});

test("learners become voters in the next act", () => {
  const here = classOf(8).map((city, i) => ({ ...city, held: i < 5 ? 1 : 0 }));
  const { sites, cluster } = form({ preset: "etcd-raft" }, here);
  const voters = votersOf({ members: [...sites], cluster });
  expect(voters).toEqual(expect.arrayContaining(here.slice(5).map(({ site }) => site)));
});

test("cities beyond the act's size are clients of the nearest site", () => {
  const { sites, customers } = form({ preset: "postgres-async" }, classOf(11), 4);
  expect(sites).toEqual(["mumbai", "frankfurt", "virginia", "tokyo"]);
  expect(customers).toContainEqual({ site: "osaka", servedBy: "tokyo" });
  expect(customers).toContainEqual({ site: "london", servedBy: "frankfurt" });
  expect(customers).toContainEqual({ site: "lima", servedBy: "virginia" });
});

test("prefers students who have not held data, and chooses bots last", () => {
  const [mumbai, frankfurt, virginia] = classOf(3);
  const here = [
    { ...must(mumbai, "three sites"), held: 1, led: 1 },
    { ...must(frankfurt, "three sites"), isBot: true },
    must(virginia, "three sites"),
  ];
  expect(form({ preset: "single" }, here).sites).toEqual(["virginia"]);
  expect(form({ preset: "postgres-async" }, here).sites).toEqual(["virginia", "mumbai", "frankfurt"]);
});

test("reports how many cities an act needs when too few are present", () => {
  const formation = formationOf({ cluster: { preset: "etcd-raft" }, cities: undefined }, classOf(2));
  expect(formation).toEqual({
    ok: false,
    error: "This act needs 3 sites, and 2 are here. Add bots, or wait for somebody to join.",
  });
});

test.each([
  [undefined, 8],
  [30, 30],
])("a cart act with `cities` %s has %i sites in a full room, and the rest are clients", (wanted, sites) => {
  const act = {
    cluster: { preset: "yjs" },
    cities: wanted,
    task: { do: "cart", ask: "", by: "site" },
  } as const;
  const formation = formationOf(act, classOf(40));
  expect(formation).toMatchObject({ value: { sites: { length: sites }, customers: { length: 40 - sites } } });
});
