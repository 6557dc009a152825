import { keyedRandom } from "../../lib/kernel/random";
import type { ClusterPatch } from "../../lib/protocol/cluster";
import type { SiteId } from "../../lib/protocol/ids";
import type { ScenarioInput } from "../../lib/simulator/scenario/schema";
import { episode, type FaultKind } from "./faults";
import { type EntityRandom, entityRandom, everyMs, heavyTailMs, shuffled, weights } from "./tables";
import { type SwarmScenario, withTurnover } from "./turnover";

/** A swarm-testing configuration, from which each seed generates one random scenario. */
export type Swarm = {
  readonly cluster: ClusterPatch;
  /** Minimum and maximum number of sites. */
  readonly sites: readonly [number, number];
  readonly durationMs: number;
  /** Allowed faults. Each seed uses a random subset with random weights. */
  readonly faults: readonly FaultKind[];
  readonly work: Workload;
  /**
   * If set, only a random core of sites is healed and must converge, as in the liveness phase of TigerBeetle's VOPR.
   * Returns the minimum core size. Null heals every site.
   */
  readonly core: ((sites: number) => number) | null;
  /** If set, every run also has turnover, drawn from the random stream of this name. */
  readonly turnover?: string;
};

const cities = ["mumbai", "pune", "frankfurt", "london", "lagos", "osaka", "lima"] as SiteId[];
const draws = { sites: 0, delay: 1, jitter: 2, loss: 3, count: 4, core: 5, coreSites: 40 } as const;

/**
 * Generates the scenario for a seed. Each decision uses its own keyed random stream, so faults and sessions are
 * independent of one another.
 */
export function swarmScenario(swarm: Swarm, seed: number): ScenarioInput {
  const scenario = faultScenario(swarm, seed);
  return swarm.turnover === undefined ? scenario : withTurnover(scenario, swarm.turnover);
}

function faultScenario(swarm: Swarm, seed: number): SwarmScenario {
  const random = entityRandom(keyedRandom(seed, "swarm"), 0);
  const [min, max] = swarm.sites;
  const sites = cities.slice(0, min + random.below(max - min + 1, draws.sites));
  const untilMs = swarm.durationMs;
  const work = { work: swarm.work, untilMs };
  const entryPoints: (SiteId | "route")[] = [...sites.slice(0, 4), "route"];
  const sessions = keyedRandom(seed, "session");
  return {
    name: `swarm ${seed}`,
    seed,
    durationMs: untilMs,
    settleMs: 30_000,
    sites: [...sites],
    cluster: swarm.cluster,
    network: {
      delayMs: Math.min(160, random.pick(heavyTailMs, draws.delay)),
      jitterMs: Math.min(50, random.pick(heavyTailMs, draws.jitter)),
      lossPct: random.isLikely(50, draws.loss) ? 0 : random.below(6, draws.loss + 30),
    },
    timeoutMs: 2000,
    traffic: entryPoints.flatMap((site, i) =>
      sessionAt(i, site, sites, { ...work, random: entityRandom(sessions, i) }).slice(),
    ),
    timeline: faultsOf(swarm, seed, sites, random),
    ...(swarm.core === null ? {} : { healOnly: coreOf(swarm.core(sites.length), sites, random) }),
  };
}

function faultsOf(swarm: Swarm, seed: number, sites: readonly SiteId[], random: EntityRandom) {
  const kinds = keyedRandom(seed, "kind");
  // Each fault type is disabled in half of the seeds and randomly weighted in the rest.
  const weightedKinds = swarm.faults.flatMap((kind, i) => {
    const own = entityRandom(kinds, i);
    return own.isLikely(50, 0) ? Array.from({ length: own.pick(weights, 1) }, () => kind) : [];
  });
  if (weightedKinds.length === 0) return [];
  const episodes = keyedRandom(seed, "episode");
  return Array.from({ length: 1 + random.below(5, draws.count) }, (_, i) => {
    const own = entityRandom(episodes, i);
    return episode(own.pick(weightedKinds, 4), sites, swarm.durationMs, own);
  }).flat();
}

function coreOf(min: number, sites: readonly SiteId[], random: EntityRandom): SiteId[] {
  const size = min + random.below(sites.length - min + 1, draws.core);
  const chosen = new Set(shuffled(sites, random, draws.coreSites).slice(0, size));
  return sites.filter((site) => chosen.has(site));
}

type Traffic = NonNullable<ScenarioInput["traffic"]>[number];

/** The workload: registers only, one data type per session, or delete-heavy. */
type Workload = "registers" | "types" | "deletions";

const sessionDraws = { every: 0, kind: 1, from: 2, lasts: 3, keys: 4, roams: 5 } as const;

const registers = [
  { mix: { put: 3, get: 3 }, keys: ["x"] },
  { mix: { put: 2, get: 4 }, keys: ["x", "y"] },
  { mix: { put: 2, get: 2, cas: 2 }, keys: ["x", "y"] },
  { mix: { put: 4, get: 3, delete: 1 }, keys: ["y"] },
] as const;
const types = [
  ...registers,
  { mix: { increment: 3, get: 1 }, keys: ["n"] },
  { mix: { add: 3, remove: 1, get: 1 }, keys: ["set"] },
  { mix: { insert: 3, erase: 1, get: 1 }, keys: ["text"] },
  { mix: { patch: 2, get: 1 }, keys: ["record"] },
] as const;

const deletions = [
  { mix: { put: 2, delete: 2, get: 1 }, keys: ["a", "b", "c", "d", "e", "f"] },
  { mix: { put: 1, delete: 1 }, keys: ["a", "b", "c"] },
] as const;
type Row = (typeof types)[number] | (typeof deletions)[number];
const rows: Readonly<Record<Workload, readonly Row[]>> = { registers, types, deletions };

/** Generates one session's traffic: steady or a single burst, at one site or (`roams`) alternating between two. */
function sessionAt(
  index: number,
  site: SiteId | "route",
  sites: readonly SiteId[],
  options: { readonly work: Workload; readonly untilMs: number; readonly random: EntityRandom },
): readonly Traffic[] {
  const { random, untilMs } = options;
  const { mix, keys } = random.pick(rows[options.work], sessionDraws.kind);
  const isBurst = random.isLikely(30, sessionDraws.from);
  const fromMs = isBurst ? random.below(untilMs, sessionDraws.from + 10) : 0;
  const toMs = isBurst ? Math.min(untilMs, fromMs + 500 + random.below(2000, sessionDraws.lasts)) : untilMs;
  // The fractional period keeps invocations from coinciding with earlier responses, so their order is unambiguous.
  const every = random.pick(everyMs, sessionDraws.every) / (isBurst ? 2 : 1) + 0.013;
  const row = { session: `s${index}`, fromMs, toMs, everyMs: every, mix: { ...mix }, keys: [...keys] };
  const next = sites[(index + 1) % sites.length];
  const roams =
    site !== "route" && next !== undefined && next !== site && random.isLikely(25, sessionDraws.roams);
  return roams
    ? [
        { ...row, site, everyMs: 2 * every },
        { ...row, site: next, everyMs: 2 * every, fromMs: fromMs + every },
      ]
    : [{ ...row, site }];
}
