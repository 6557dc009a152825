/** Turnover is what a class does to a cluster: disks, sites, the coordinator and the settings all get replaced. */

import { presets } from "../../lib/cluster/presets/all";
import { resolveCluster } from "../../lib/cluster/presets/cluster";
import { membershipProblem } from "../../lib/cluster/presets/combinations";
import { must, unreachable } from "../../lib/kernel/assert";
import { keyedRandom } from "../../lib/kernel/random";
import type { Cluster, ClusterPatch } from "../../lib/protocol/cluster";
import { usesConsensus } from "../../lib/protocol/deciders";
import type { SessionId, SiteId } from "../../lib/protocol/ids";
import type { ScenarioInput, TimedVerb } from "../../lib/simulator/scenario/schema";
import { type EntityRandom, entityRandom, shuffled, weights } from "./tables";

const kinds = ["lost-disk", "lost-disks", "reloads", "close", "absence", "relay", "promote"] as const;
type Kind = (typeof kinds)[number];

/** A generated scenario, with the exact types that a file's input lacks. */
export type SwarmScenario = Omit<ScenarioInput, "seed" | "sites" | "cluster" | "timeline"> & {
  readonly seed: number;
  readonly sites: SiteId[];
  readonly cluster: ClusterPatch;
  readonly timeline: TimedVerb[];
};

/** What an episode is drawn from. Times scale with `timeoutMs`, so that slow systems fail over too. */
type Stage = {
  readonly sites: readonly SiteId[];
  readonly durationMs: number;
  readonly timeoutMs: number;
};

/** How long a site stays away, in failure timeouts. */
const absences = [0.02, 0.05, 0.1, 0.3, 0.6, 1.2, 2, 3, 6] as const;
const markCount = 24;
/** Runs with turnover are longer, and need faults more than traffic. */
const thinning = 4;
/** The slowest repairs are Cassandra's anti-entropy, once a minute, and Sentinel's split votes, which back off for 36 s. */
const settleMs = 300_000;

/** Adds turnover to a scenario. `name` gives each row of guarantees its own random stream. */
export function withTurnover(scenario: SwarmScenario, name: string): ScenarioInput {
  const { durationMs, seed, sites, cluster: patch } = scenario;
  const cluster = clusterOf(patch);
  const stage = { sites, durationMs, timeoutMs: cluster.detector.timeoutMs };
  const stream = (purpose: string, i = 0) => entityRandom(keyedRandom(seed, `${name} ${purpose}`), i);
  // A newcomer may never be admitted, so the sites that are healed have to suffice without it.
  const arriving = absenteeOf(sites, cluster, sites.slice(-1), stream("newcomer"));
  const newcomer = scenario.healOnly?.some((site) => site === arriving) ? null : arriving;
  const founders = sites.filter((site) => site !== newcomer);
  const mayRemove = scenario.healOnly === undefined && newcomer === null && sites.length > 2;
  const removed = mayRemove ? absenteeOf(sites, cluster, founders, stream("removal")) : null;
  const healed = sites.filter((site) => site !== removed && scenario.healOnly?.includes(site) !== false);
  const memberships = [sites, founders, healed];
  // An operator who overrides the safeguards gives up durability, so few runs have one.
  const isImpatient = stream("operator").isLikely(12, 0);
  const timeline = [
    ...scenario.timeline,
    ...marks(stage, stream("marks")),
    ...episodes(stage, stream),
    ...changes(stage, patch, memberships, stream("changes")).map((verb) =>
      isImpatient ? { ...verb, force: true } : verb,
    ),
    ...(isImpatient ? recoveries(stage, stream("recoveries")) : []),
  ];
  const restarts = stream("coordinator");
  const restartsMs = Array.from({ length: restarts.pick([0, 0, 0, 1, 1, 3], 0) }, (_, i) =>
    restarts.below(durationMs, 1 + i),
  );
  const changed = {
    ...scenario,
    settleMs,
    traffic: (scenario.traffic ?? []).map((row) => ({ ...row, everyMs: row.everyMs * thinning })),
    timeline,
    ...(restartsMs.length > 0 && { coordinatorRestartsMs: restartsMs }),
    ...(newcomer !== null && {
      newcomers: [{ site: newcomer, atMs: stream("arrival").below(durationMs, 0) }],
    }),
  };
  return removed === null ? changed : without(changed, removed, stream("departure").below(durationMs, 0));
}

export function clusterOf(patch: ClusterPatch): Cluster {
  const cluster = resolveCluster(patch);
  return must(cluster.ok ? cluster.value : null, "a swarm's cluster is valid");
}

/** In some seeds, one of the candidates, provided that the cluster's settings can do without it. */
function absenteeOf(
  sites: readonly SiteId[],
  cluster: Cluster,
  candidates: readonly SiteId[],
  random: EntityRandom,
): SiteId | null {
  const site = random.pick(candidates, 0);
  const others = sites.filter((each) => each !== site);
  return others.length > 0 && random.isLikely(20, 1) && membershipProblem(cluster, others) === null
    ? site
    : null;
}

/** Removing a student erases the site's disk, and nobody takes the site over. */
function without(scenario: SwarmScenario, site: SiteId, atMs: number): ScenarioInput {
  const isReturn = (verb: TimedVerb) => verb.do === "restart" && verb.site === site && verb.atMs >= atMs;
  const timeline = scenario.timeline.filter((verb) => !isReturn(verb));
  return {
    ...scenario,
    timeline: [...timeline, { atMs, do: "crash", site, disk: "lost" }],
    healOnly: scenario.sites.filter((each) => each !== site),
  };
}

/** Puts to keys that nothing else writes, so that the final data shows whether each survived. */
function marks({ sites, durationMs }: Stage, random: EntityRandom): TimedVerb[] {
  return Array.from({ length: markCount }, (_, i) => ({
    atMs: Math.floor(((i + 0.5) * durationMs) / markCount),
    do: "op",
    session: `m${i}` as SessionId,
    site: random.pick([...sites, "route" as const], i),
    op: { f: "put", key: `mark-${i}`, value: i },
  }));
}

function episodes(stage: Stage, stream: (purpose: string, i?: number) => EntityRandom): TimedVerb[] {
  const mix = stream("kinds");
  const weighted = kinds.flatMap((kind, i) => Array.from({ length: mix.pick(weights, i) }, () => kind));
  return Array.from({ length: 1 + mix.below(4, kinds.length) }, (_, i) => {
    const random = stream("episode", i);
    return episode(random.pick(weighted, 0), stage, random);
  })
    .flat()
    .filter(({ atMs }) => atMs <= stage.durationMs);
}

const draws = { at: 1, disk: 2, count: 3, wait: 10, order: 40 } as const;

/** A site that would return after the end of the run is restarted by the final repair. */
function episode(kind: Kind, { sites, durationMs, timeoutMs }: Stage, random: EntityRandom): TimedVerb[] {
  const atMs = 200 + random.below(durationMs - 200, draws.at);
  const [first, ...others] = shuffled(sites, random, draws.order);
  const site = must(first, "a swarm has a site");
  const waitMs = (i: number) => Math.round(timeoutMs * random.pick(absences, draws.wait + i));
  const disk = random.isLikely(50, draws.disk) ? "lost" : "kept";
  const some = others.slice(0, 1 + random.below(sites.length, draws.count));
  switch (kind) {
    case "lost-disk":
      return outage(site, atMs, waitMs(0), "lost");
    case "lost-disks":
      return [site, ...some].flatMap((each, i) => outage(each, atMs + 10 * i, waitMs(i), "lost"));
    case "reloads": {
      // Short lives, so that some end before a full sync does.
      const lifeMs = 20 + Math.round(waitMs(0) / 6);
      return [0, 1, 2, 3].flatMap((i) =>
        outage(site, atMs + 2 * i * lifeMs, lifeMs, i === 0 ? disk : "kept"),
      );
    }
    case "close":
      return [
        { atMs, do: "crash", site, disk, graceful: true },
        { atMs: atMs + waitMs(0), do: "restart", site },
      ];
    case "absence":
      return some.flatMap((each, i) => outage(each, atMs, waitMs(i), "kept"));
    case "relay": {
      // Some sites miss writes. They return as the others leave, and only an emptied site stays throughout.
      const early = others.slice(0, others.length >> 1);
      const late = others.slice(early.length);
      const fromMs = Math.max(0, atMs - timeoutMs - waitMs(0));
      return [
        ...early.flatMap((each) => outage(each, fromMs, atMs - fromMs, "kept")),
        ...late.flatMap((each) => outage(each, atMs, 2 * timeoutMs + waitMs(1), "kept")),
        ...outage(site, atMs, Math.round(waitMs(2) / 6), "lost"),
      ];
    }
    case "promote":
      return [{ atMs, do: "promote", site }];
    default:
      return unreachable(kind);
  }
}

function recoveries({ durationMs }: Stage, random: EntityRandom): TimedVerb[] {
  return [0, 1, 2, 3].map((i) => ({ atMs: random.below(durationMs, i), do: "recover" }));
}

function outage(site: SiteId, atMs: number, forMs: number, disk: "kept" | "lost"): TimedVerb[] {
  return [
    { atMs, do: "crash", site, disk },
    { atMs: atMs + forMs, do: "restart", site },
  ];
}

/** Changes to other presets and, if the row is a preset, back to it. Each has to suit every one of `memberships`. */
function changes(
  { durationMs }: Stage,
  own: ClusterPatch,
  memberships: readonly (readonly SiteId[])[],
  random: EntityRandom,
): TimedVerb[] {
  const [sites = [], founders = [], healed = []] = memberships;
  const isMostlyHealed = (deciders: readonly SiteId[]) =>
    2 * deciders.filter((site) => healed.includes(site) && founders.includes(site)).length > deciders.length;
  const suitable = presets.flatMap(({ name }) => {
    const cluster = clusterOf({ preset: name });
    // A single server would turn the other sites into spares, whose disks nothing reads.
    const isSuitable =
      (cluster.mode !== "single" || sites.length === 1) &&
      (!usesConsensus(cluster) || isMostlyHealed(sites)) &&
      (cluster.failover !== "votes" || isMostlyHealed(sites.slice(0, cluster.monitors.count))) &&
      memberships.every((members) => membershipProblem(cluster, members) === null);
    return isSuitable ? [{ preset: name }] : [];
  });
  const count = random.pick([0, 0, 0, 0, 1, 2, 3], 0);
  return Array.from({ length: count }, (_, i) => ({
    atMs: Math.floor((i * durationMs + random.below(durationMs, 10 + i)) / (count + 1)),
    do: "configure",
    cluster: i === 1 && own.preset !== undefined ? own : random.pick(suitable, 20 + i),
  }));
}
