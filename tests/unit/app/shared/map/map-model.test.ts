import { expect, test } from "vitest";
import { mapModelOf } from "@/app/_shared/map/map-model";
import { cities } from "@/lib/cluster/presets/cities";
import type { SiteId } from "@/lib/protocol/ids";
import { aCity, aPod, aSide, aSite } from "../../../../pictures/lab-builders";

const [mumbai, london, lima] = ["mumbai", "london", "lima"] as SiteId[];
const sites = [aSite(mumbai as SiteId, { role: "primary" }), aSite(london as SiteId), aSite(lima as SiteId)];
const labelsOf = (pod: ReturnType<typeof aPod>) =>
  mapModelOf([], pod).cities.map(({ label }) => label ?? null);

test("labels the primary, but not in active-active mode, even while roles are still changing", () => {
  expect(labelsOf(aPod(sites))).toEqual(["Mumbai (primary)", null, null]);
  expect(labelsOf(aPod(sites, {}, "dynamodb-global-tables"))).toEqual([null, null, null]);
});

test("a diverged primary is still shown as primary", () => {
  const pod = aPod([aSite(mumbai as SiteId, { role: "primary", status: "diverged" }), ...sites.slice(1)]);
  expect(mapModelOf([], pod).cities[0]).toMatchObject({ state: "primary", label: "Mumbai (primary)" });
});

test("no primary is shown on a side that cannot write, even if a site still claims the role", () => {
  const alone = aSide("Mumbai", [mumbai as SiteId], { canWrite: false, why: "It waits for its copies" });
  const rest = aSide("The rest", [london, lima] as SiteId[], { leaders: [], canWrite: false });
  expect(labelsOf(aPod(sites, { sides: [alone, rest] }))).toEqual([null, null, null]);
  expect(labelsOf(aPod(sites, { sides: [{ ...alone, canWrite: true }, rest] }))).toEqual([
    "Mumbai (primary)",
    null,
    null,
  ]);
});

test("a split brain shows both primaries", () => {
  const two = [mumbai, london].map((id) => aSite(id as SiteId, { role: "primary" }));
  const sides = [mumbai, london].map((id) => aSide(String(id), [id as SiteId], { leaders: [id as SiteId] }));
  expect(labelsOf(aPod(two, { sides }))).toEqual(["Mumbai (primary)", "London (primary)"]);
});

test("with a single server, the other cities are clients, not replicas", () => {
  const { view, ...pod } = aPod(sites, {}, "single");
  const { cities } = mapModelOf([], { ...pod, view: { ...view, members: [mumbai as SiteId] } });
  expect(cities.map(({ state, description }) => [state, description])).toEqual([
    ["primary", "Mumbai, primary, epoch 1"],
    ["customer", "London, client"],
    ["customer", "Lima, client"],
  ]);
});

test("voters and learners have different markers", () => {
  const { view, ...pod } = aPod(sites, {}, "etcd-raft");
  const { cluster } = view;
  const twoVote = { ...view, cluster: { ...cluster, raft: { ...cluster.raft, voters: 2 } } };
  const { cities } = mapModelOf([], { ...pod, view: twoVote });
  expect(cities.map(({ state }) => state)).toEqual(["primary", "replica", "learner"]);
  expect(cities[2]?.description).toBe("Lima, follower, term 1, non-voting");
});

test.each([
  [6, 15],
  [7, 0],
])("%i active-active sites have %i links", (count, links) => {
  const peers = cities.slice(0, count).map(({ id }) => aSite(id, { role: "primary" }));
  expect(mapModelOf([], aPod(peers, {}, "yjs")).links).toHaveLength(links);
});

test("a large mesh gains no links as its sites leave", () => {
  const peers = cities
    .slice(0, 7)
    .map(({ id }, i) => aSite(id, { role: "primary", status: i < 3 ? "dead" : "alive" }));
  expect(mapModelOf([], aPod(peers, {}, "yjs")).links).toEqual([]);
});

test("lines to a primary are dotted as soon as it is unreachable, and a client's also while its side cannot write", () => {
  const primary = mumbai as SiteId;
  const client = aCity("pune" as SiteId, { part: "customer", savedBy: primary });
  const kindsIn = (pod: ReturnType<typeof aPod>) => mapModelOf([client], pod).links.map(({ kind }) => kind);
  const pod = aPod(sites);
  expect(kindsIn(pod)).toEqual(["replication", "replication", "client"]);
  const gone = { ...aSite(primary, { role: "primary" }), presence: "unreachable" } as const;
  expect(kindsIn({ ...pod, sites: pod.sites.with(0, gone) })).toEqual(["waiting", "waiting", "waiting"]);
  const side = {
    name: "East",
    cities: [primary],
    leaders: [primary],
    canWrite: false,
    why: "No lease.",
    saved: 0,
  };
  expect(kindsIn({ ...pod, sides: [side] })).toEqual(["waiting"]);
});
