import type { FaultName } from "../../lib/cluster/faults/fault";
import { unreachable } from "../../lib/kernel/assert";
import { type NodeId, outsiders, type SiteId } from "../../lib/protocol/ids";
import type { TimedVerb } from "../../lib/simulator/scenario/schema";
import { type BlockedDirection, blockedDirections, type ShapeName, shapeNames } from "./shapes";
import { type EntityRandom, faultMs, heavyTailMs, shuffled } from "./tables";

/** The episodes that inject each fault. A repair has none, because it ends another's. */
const kindsByFault = {
  cut: [...shapeNames, "flaky", "swizzle"],
  link: ["weather", "clog"],
  pull: ["pull"],
  crash: ["crash", "lost-disk"],
  pause: ["pause"],
  clock: ["skew", "jump", "drift"],
  disk: ["slow-disk"],
  apply: ["slow-apply"],
  // The shapes are made of cuts, and cover these two.
  partition: [],
  isolate: [],
  // A balancer holds no data.
  crashBalancer: [],
} as const satisfies Record<
  Exclude<FaultName, "mend" | "plug" | "reconnect" | "heal" | "restart" | "resume">,
  readonly string[]
>;

export const faultKinds = [...Object.values(kindsByFault).flat(), "promote"] as const;
export type FaultKind = (typeof faultKinds)[number];
type OtherKind = Exclude<FaultKind, ShapeName>;

/** One fault's time span and target: `site`, or its link to `peer`. */
type Episode = {
  readonly atMs: number;
  readonly endMs: number;
  readonly site: SiteId;
  readonly peer: NodeId;
  readonly sites: readonly SiteId[];
  readonly random: EntityRandom;
};

const draws = { at: 0, lasts: 1, site: 2, peer: 3, detail: 5, order: 80 } as const;

/** Generates the verbs that inject and repair one random fault, finishing by `untilMs`. */
export function episode(
  kind: FaultKind,
  sites: readonly SiteId[],
  untilMs: number,
  random: EntityRandom,
): readonly TimedVerb[] {
  const atMs = 200 + random.below(Math.max(1, untilMs - 1000), draws.at);
  const endMs = Math.min(untilMs, atMs + random.pick(faultMs, draws.lasts));
  const site = random.pick(sites, draws.site);
  const others: NodeId[] = [...sites.filter((other) => other !== site), ...outsiders];
  const peer = random.pick(others, draws.peer);
  const context: Episode = { atMs, endMs, site, peer, sites, random };
  return isShape(kind) ? partition(kind, context) : faultVerbs(kind, context);
}

function isShape(kind: FaultKind): kind is ShapeName {
  return (shapeNames as readonly FaultKind[]).includes(kind);
}

function partition(shape: ShapeName, { atMs, endMs, sites, random }: Episode): TimedVerb[] {
  const cuts = blockedDirections(shape, sites, random);
  return [...cuts.map((each) => cut(atMs, each)), ...cuts.map((each) => mend(endMs, each))];
}

function cut(atMs: number, direction: BlockedDirection): TimedVerb {
  return { atMs, do: "cut", ...direction, oneWay: true };
}

function mend(atMs: number, direction: BlockedDirection): TimedVerb {
  return { atMs, do: "mend", ...direction, oneWay: true };
}

function faultVerbs(kind: OtherKind, context: Episode): TimedVerb[] {
  const { atMs, endMs, site, peer, random } = context;
  const link = { do: "link", from: site, to: peer, oneWay: random.isLikely(50, draws.detail) } as const;
  switch (kind) {
    case "flaky":
      return flaky(context);
    case "swizzle":
      return swizzle(context);
    case "weather":
      return [{ ...link, atMs, ...degradedLink(random) }, restoreLink(endMs, context)];
    case "clog":
      return [
        { ...link, atMs, delayMs: 500 + random.below(4500, draws.detail + 1) },
        restoreLink(endMs, context),
      ];
    case "pull":
      return [
        { atMs, do: "pull", from: site, to: peer },
        { atMs: endMs, do: "plug", from: site, to: peer },
      ];
    case "crash":
    case "lost-disk":
      return [
        { atMs, do: "crash", site, disk: kind === "crash" ? "kept" : "lost" },
        { atMs: endMs, do: "restart", site },
      ];
    case "pause":
      return [{ atMs, do: "pause", site, forMs: endMs - atMs + 1 }];
    case "skew":
      return [{ atMs, do: "clock", site, skewMs: randomSigned(4000, random) }];
    case "jump":
      return [{ atMs, do: "clock", site, jumpMs: randomSigned(4000, random) }];
    case "drift":
      return [{ atMs, do: "clock", site, driftPpm: randomSigned(50_000, random) }];
    case "slow-disk":
      return [
        { atMs, do: "disk", site, delayMs: random.pick(heavyTailMs, draws.detail) },
        { atMs: endMs, do: "disk", site, delayMs: 0 },
      ];
    case "slow-apply":
      return [
        { atMs, do: "apply", site, opsPerSec: 1 + random.below(20, draws.detail) },
        { atMs: endMs, do: "apply", site, opsPerSec: null },
      ];
    case "promote":
      return [{ atMs, do: "promote", site }];
    default:
      return unreachable(kind);
  }
}

/** A random integer in [-max, max]. */
function randomSigned(max: number, random: EntityRandom): number {
  return random.below(2 * max + 1, draws.detail) - max;
}

/** TigerBeetle's ranges: loss up to 30 %, replay up to 50 %. */
function degradedLink(random: EntityRandom) {
  return {
    delayMs: random.pick(heavyTailMs, draws.detail + 1),
    jitterMs: random.pick(heavyTailMs, draws.detail + 2),
    lossPct: random.below(31, draws.detail + 3),
    duplicatePct: random.below(51, draws.detail + 4),
    reorderPct: random.below(51, draws.detail + 5),
    ...(random.isLikely(20, draws.detail + 6)
      ? { bandwidthOps: 5 + random.below(200, draws.detail + 7) }
      : {}),
  };
}

function restoreLink(atMs: number, { site, peer }: Episode): TimedVerb {
  const healthy = {
    delayMs: 20,
    jitterMs: 0,
    lossPct: 0,
    duplicatePct: 0,
    reorderPct: 0,
    bandwidthOps: 100_000,
  };
  return { atMs, do: "link", from: site, to: peer, oneWay: false, ...healthy };
}

/** A flapping link with heavy-tailed up and down times. */
function flaky({ atMs, endMs, site, peer, random }: Episode): TimedVerb[] {
  const verbs: TimedVerb[] = [];
  let at = atMs;
  for (let i = 0; i < 10 && at < endMs; i += 1) {
    const link = { from: site, to: peer };
    verbs.push(i % 2 === 0 ? cut(at, link) : mend(at, link));
    at += 20 + random.pick(heavyTailMs, draws.order + i);
  }
  return [...verbs, mend(endMs, { from: site, to: peer })];
}

/** FoundationDB's swizzle: a site's links stop one by one, and come back one by one in another order. */
function swizzle({ atMs, endMs, site, sites, random }: Episode): TimedVerb[] {
  const others: NodeId[] = [...sites.filter((other) => other !== site), ...outsiders];
  const step = Math.max(1, Math.floor((endMs - atMs) / (2 * others.length)));
  const both = (peer: NodeId) => ({ from: site, to: peer, oneWay: false }) as const;
  const down = shuffled(others, random, draws.order);
  const up = shuffled(others, random, draws.order + 20);
  return [
    ...down.map((peer, i) => ({ atMs: atMs + i * step, do: "cut", ...both(peer) }) as const),
    ...up.map(
      (peer, i) => ({ atMs: endMs - (others.length - 1 - i) * step, do: "mend", ...both(peer) }) as const,
    ),
  ];
}
