import { listNamedNodes } from "../../cluster/faults/reducer";
import { type City, cities } from "../../cluster/presets/cities";
import { resolveCluster } from "../../cluster/presets/cluster";
import { membershipProblem } from "../../cluster/presets/combinations";
import { jsonPath, type Problem, problemOf, withFoundValue } from "../../cluster/presets/problem";
import { err, ok, type Result } from "../../kernel/result";
import type { Cluster } from "../../protocol/cluster";
import { admitsMembers } from "../../protocol/deciders";
import { isOutsider, type NodeId, type SiteId } from "../../protocol/ids";
import { limits } from "../../protocol/limits";
import type { Verb } from "../../protocol/verb";
import { type ScenarioFile, scenarioSchema } from "./schema";

/** A validated, runnable scenario: cities looked up, cluster resolved and timeline sorted. */
export type Plan = Omit<ScenarioFile, "sites" | "cluster"> & {
  readonly sites: readonly City[];
  readonly cluster: Cluster;
};

/** Validates parsed JSON or YAML as a scenario. Returns the plan or the first problem. */
export function planOf(value: unknown): Result<Plan, Problem> {
  const plan = planFrom(value);
  return plan.ok ? plan : err(withFoundValue(plan.error, value));
}

function planFrom(value: unknown): Result<Plan, Problem> {
  const parsed = scenarioSchema.safeParse(value);
  if (!parsed.success) return err(problemOf(parsed.error));
  const file = parsed.data;
  const sites = citiesOf(file);
  if (!sites.ok) return sites;
  const cluster = resolveCluster(file.cluster);
  if (!cluster.ok) return err(prefixPath(["cluster"], cluster.error));
  const known = sites.value.map((city) => city.id);
  const founders = foundersOf(known, cluster.value, file);
  const mismatch = membershipProblem(cluster.value, known) ?? membershipProblem(cluster.value, founders);
  if (mismatch !== null) return err(prefixPath(["cluster"], mismatch));
  const problem =
    timelineProblem(file, known) ??
    configureProblem(file, cluster.value, known) ??
    trafficProblem(file, known) ??
    expectProblem(file, known) ??
    healProblem(file, known) ??
    arrivalProblem(file, known);
  if (problem !== null) return err(problem);
  const timeline = [...file.timeline].sort((a, b) => a.atMs - b.atMs);
  return ok({ ...file, sites: sites.value, cluster: cluster.value, timeline });
}

/** The members that a cluster starts with. One of a fixed size counts its newcomers from the start. */
export function foundersOf(
  sites: readonly SiteId[],
  cluster: Cluster,
  { newcomers = [] }: Pick<ScenarioFile, "newcomers">,
): readonly SiteId[] {
  if (!admitsMembers({ cluster, phase: "serving" })) return sites;
  return sites.filter((site) => !newcomers.some((each) => each.site === site));
}

function citiesOf({ sites }: ScenarioFile): Result<readonly City[], Problem> {
  const found: City[] = [];
  for (const [i, site] of sites.entries()) {
    const city = typeof site === "string" ? cities.find((each) => each.id === site) : site;
    if (city === undefined) {
      const expected = "expected a built-in city or {id, city, lat, lon}";
      return err({ path: jsonPath(["sites", i]), expected });
    }
    if (found.some((other) => other.id === city.id)) {
      return err({ path: jsonPath(["sites", i]), expected: "expected each site to appear only once" });
    }
    found.push(city);
  }
  return ok(found);
}

function timelineProblem({ timeline, durationMs }: ScenarioFile, sites: readonly SiteId[]): Problem | null {
  for (const [i, verb] of timeline.entries()) {
    if (verb.atMs > durationMs) {
      return {
        path: jsonPath(["timeline", i, "atMs"]),
        expected: `expected at most durationMs (${durationMs})`,
      };
    }
    const problem = verbProblem(verb, sites) ?? (verb.do === "op" ? homeProblem(verb, sites) : null);
    if (problem !== null) return prefixPath(["timeline", i], problem);
  }
  return null;
}

function verbProblem(verb: Verb, sites: readonly SiteId[]): Problem | null {
  const unknownNode = listNamedNodes(verb).find((node) => !isOutsider(node) && !sites.includes(node));
  if (unknownNode !== undefined) return unknownSite(pathToNode(verb, unknownNode), sites);
  if ("from" in verb && verb.from === verb.to) {
    return { path: jsonPath(["to"]), expected: 'expected "to" and "from" to be different nodes' };
  }
  if (verb.do === "partition") {
    const named = verb.groups.flat();
    const duplicate = named.find((node, i) => named.indexOf(node) !== i);
    if (duplicate !== undefined) {
      return {
        path: jsonPath(["groups"]),
        expected: `expected each node in one group; ${duplicate} is in two`,
      };
    }
  }
  return null;
}

function pathToNode(verb: Verb, node: NodeId): readonly PropertyKey[] {
  if ("from" in verb) return [verb.from === node ? "from" : "to"];
  if (verb.do !== "partition") return ["site"];
  const group = verb.groups.findIndex((each) => each.includes(node));
  return ["groups", group, verb.groups[group]?.indexOf(node) ?? 0];
}

/** Each `configure`, applied in time order, must produce a valid cluster. */
function configureProblem(
  { timeline }: ScenarioFile,
  start: Cluster,
  sites: readonly SiteId[],
): Problem | null {
  let cluster = start;
  const inOrder = [...timeline.entries()].sort(([, a], [, b]) => a.atMs - b.atMs);
  for (const [i, verb] of inOrder) {
    if (verb.do !== "configure") continue;
    const next = resolveCluster(verb.cluster, cluster);
    if (!next.ok) return prefixPath(["timeline", i, "cluster"], next.error);
    const mismatch = membershipProblem(next.value, sites);
    if (mismatch !== null) return prefixPath(["timeline", i, "cluster"], mismatch);
    cluster = next.value;
  }
  return null;
}

function trafficProblem({ traffic }: ScenarioFile, sites: readonly SiteId[]): Problem | null {
  for (const [i, row] of traffic.entries()) {
    if (row.site !== "route" && !sites.includes(row.site))
      return unknownSite(["traffic", i, "site"], [...sites, "route" as SiteId]);
    const problem = homeProblem(row, sites);
    if (problem !== null) return prefixPath(["traffic", i], problem);
  }
  const perSec = traffic.reduce((sum, { everyMs }) => sum + 1000 / everyMs, 0);
  if (perSec <= limits.operationsPerSec) return null;
  const expected = `expected at most ${limits.operationsPerSec} operations per second, found ${Math.round(perSec)}`;
  return { path: jsonPath(["traffic"]), expected };
}

/** Rejects plans with too many operations: every site's events stay in memory until the report is written. */
export function planSizeProblem({ traffic, durationMs, sites }: Plan): Problem | null {
  const opCounts = traffic.map(({ fromMs, toMs = durationMs, everyMs }) =>
    Math.max(0, Math.ceil((Math.min(toMs, durationMs) - fromMs) / everyMs)),
  );
  const count = opCounts.reduce((sum, n) => sum + n, 0);
  const maxOps = Math.floor(limits.operationsAtSites / (sites.length + 2));
  if (count <= maxOps) return null;
  const places = sites.length === 1 ? "one site" : `${sites.length} sites`;
  const expected = `expected at most ${maxOps} operations with ${places}, found ${count}: increase everyMs or shorten the run`;
  return { path: jsonPath(["traffic"]), expected };
}

/** `home` is valid only for routed clients, and must be a site or a built-in city. */
export function homeProblem(
  { site, home }: { readonly site: SiteId | "route"; readonly home?: SiteId | undefined },
  sites: readonly SiteId[],
): Problem | null {
  if (home === undefined) return null;
  const path = jsonPath(["home"]);
  if (site !== "route") return { path, expected: 'expected home to be set only when site is "route"' };
  const isKnown = sites.includes(home) || cities.some(({ id }) => id === home);
  return isKnown ? null : { path, expected: "expected a site in this scenario or a built-in city" };
}

function expectProblem({ expect }: ScenarioFile, sites: readonly SiteId[]): Problem | null {
  const i = expect.findIndex((each) => "final" in each && !sites.includes(each.final.site));
  return i === -1 ? null : unknownSite(["expect", i, "final", "site"], sites);
}

function healProblem({ healOnly = [] }: ScenarioFile, sites: readonly SiteId[]): Problem | null {
  const i = healOnly.findIndex((site) => !sites.includes(site));
  return i === -1 ? null : unknownSite(["healOnly", i], sites);
}

function arrivalProblem(
  { newcomers = [], coordinatorRestartsMs = [], durationMs }: ScenarioFile,
  sites: readonly SiteId[],
): Problem | null {
  const inTime = `expected at most durationMs (${durationMs})`;
  for (const [i, { site, atMs }] of newcomers.entries()) {
    if (!sites.includes(site)) return unknownSite(["newcomers", i, "site"], sites);
    if (atMs > durationMs) return { path: jsonPath(["newcomers", i, "atMs"]), expected: inTime };
  }
  if (sites.every((site) => newcomers.some((each) => each.site === site)))
    return { path: jsonPath(["newcomers"]), expected: "expected at least one site to run from the start" };
  const late = coordinatorRestartsMs.findIndex((atMs) => atMs > durationMs);
  return late === -1 ? null : { path: jsonPath(["coordinatorRestartsMs", late]), expected: inTime };
}

function unknownSite(path: readonly PropertyKey[], sites: readonly SiteId[]): Problem {
  return { path: jsonPath(path), expected: `expected a site in this scenario: ${sites.join(", ")}` };
}

function prefixPath(steps: readonly PropertyKey[], { path, expected }: Problem): Problem {
  return { path: jsonPath(steps) + path.slice(1), expected };
}
