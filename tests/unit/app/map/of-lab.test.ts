import { expect, test } from "vitest";
import { mapOf } from "@/app/_map/of-lab";
import type { SiteId } from "@/lib/protocol/ids";
import { aCity, aPod, aSide, aSite } from "../../../pictures/a-lab";

const [mumbai, london, lima] = ["mumbai", "london", "lima"] as SiteId[];
const sites = [aSite(mumbai as SiteId, { role: "primary" }), aSite(london as SiteId), aSite(lima as SiteId)];
const labelsOf = (pod: ReturnType<typeof aPod>) => mapOf([], pod).cities.map(({ label }) => label ?? null);

test("one of a few leads; where every city takes writes, none does, though some are still on their way there", () => {
  expect(labelsOf(aPod(sites))).toEqual(["Mumbai (primary)", null, null]);
  expect(labelsOf(aPod(sites, {}, "dynamodb-global-tables"))).toEqual([null, null, null]);
});

test("a leader that has lost writes is still shown as the one who leads", () => {
  const pod = aPod([aSite(mumbai as SiteId, { role: "primary", status: "diverged" }), ...sites.slice(1)]);
  expect(mapOf([], pod).cities[0]).toMatchObject({ state: "primary", label: "Mumbai (primary)" });
});

test("on a side that can save nothing nobody leads, whatever the city that led still believes", () => {
  const alone = aSide("Mumbai", [mumbai as SiteId], { canWrite: false, why: "It waits for its copies" });
  const rest = aSide("The rest", [london, lima] as SiteId[], { leaders: [], canWrite: false });
  expect(labelsOf(aPod(sites, { sides: [alone, rest] }))).toEqual([null, null, null]);
  expect(labelsOf(aPod(sites, { sides: [{ ...alone, canWrite: true }, rest] }))).toEqual([
    "Mumbai (primary)",
    null,
    null,
  ]);
});

test("two cities that a cut has parted both lead", () => {
  const two = [mumbai, london].map((id) => aSite(id as SiteId, { role: "primary" }));
  const sides = [mumbai, london].map((id) => aSide(String(id), [id as SiteId], { leaders: [id as SiteId] }));
  expect(labelsOf(aPod(two, { sides }))).toEqual(["Mumbai (primary)", "London (primary)"]);
});

test("with one server the other cities are its customers, and no replicas", () => {
  const { view, ...pod } = aPod(sites, {}, "single");
  const { cities } = mapOf([], { ...pod, view: { ...view, members: [mumbai as SiteId] } });
  expect(cities.map(({ state, says }) => [state, says])).toEqual([
    ["primary", "Mumbai, primary, epoch 1"],
    ["customer", "London, client"],
    ["customer", "Lima, client"],
  ]);
});

test("who votes and who learns have shapes of their own", () => {
  const { view, ...pod } = aPod(sites, {}, "etcd-raft");
  const { cluster } = view;
  const twoVote = { ...view, cluster: { ...cluster, raft: { ...cluster.raft, voters: 2 } } };
  const { cities } = mapOf([], { ...pod, view: twoVote });
  expect(cities.map(({ state }) => state)).toEqual(["primary", "replica", "learner"]);
  expect(cities[2]?.says).toBe("Lima, replica, epoch 1, non-voting");
});

test("a customer's line leaves a dead site when somebody else leads, and not before", () => {
  const pune = aCity("pune" as SiteId, { part: "customer", servedBy: mumbai as SiteId });
  const dead = aPod([aSite(mumbai as SiteId, { role: "primary", status: "dead" }), ...sites.slice(1)]);
  const servers = (primary: SiteId | undefined) =>
    mapOf([pune], { ...dead, view: { ...dead.view, primary: primary ?? null } })
      .links.filter(({ look }) => look === "serves")
      .map(({ to }) => to);
  expect([servers(mumbai), servers(london)]).toEqual([["mumbai"], ["london"]]);
});

test("where every site writes, the customer of a dead one goes to the nearest that lives", () => {
  const pune = aCity("pune" as SiteId, { part: "customer", servedBy: mumbai as SiteId });
  const pod = aPod([aSite(mumbai as SiteId, { status: "dead" }), ...sites.slice(1)], {}, "yjs");
  const { links } = mapOf([pune], { ...pod, view: { ...pod.view, primary: null } });
  expect(links.filter(({ look }) => look === "serves").map(({ to }) => to)).toEqual(["london"]);
});
