import { must } from "../kernel/assert";
import { type FaultState, noFaults } from "../protocol/faults";
import { type NodeId, outsiders, type SiteId } from "../protocol/ids";
import { type Conditions, type End, homeOf } from "./ends";

export type ConnectionChange = { readonly a: End; readonly b: End; readonly up: boolean };

/** A cacheable handle to the connection between two endpoints. */
export type Connection = {
  /** Id of the current connection, or null if there is none. */
  readonly number: () => number | null;
};

/**
 * Connection state as the endpoints see it. A pulled cable or a crash is noticed. A cut is silent, and hides a crash
 * or restart until the link is restored.
 */
export type Connections = {
  /** Symmetric, and stable for the pod's lifetime. */
  readonly between: (a: End, b: End) => Connection;
  /** Updates connections from node liveness and `faults`. Returns the changes in a deterministic order. */
  readonly refresh: (faults: FaultState) => readonly ConnectionChange[];
};

/** One established connection: the incarnations at its ends. */
type Standing = { readonly number: number; readonly lifeA: number; readonly lifeB: number };
type Pair = Connection & {
  readonly a: End;
  readonly b: End;
  /** A node's incarnation, null while it is down. */
  readonly lifeA: () => number | null;
  readonly lifeB: () => number | null;
  standing: Standing | null;
};

/**
 * Starts with no connections. `sites` are in pod order. `incarnationOf` returns a getter for a node's incarnation,
 * which is null while it is down.
 */
export function createConnections(
  sites: readonly SiteId[],
  lifeOf: (node: NodeId) => () => number | null,
  conditions: Conditions,
): Connections {
  const nodes: readonly NodeId[] = [...sites, ...outsiders];
  const pairs = nodes.flatMap((a, i) => nodes.slice(i + 1).map((b) => pairOf(a, b)));
  const byEnd = new Map<End, Map<End, Pair>>();
  for (const pair of pairs) enter(pair);
  let made = 0;
  let inForce = noFaults;

  function enter(pair: Pair): void {
    for (const [from, to] of [
      [pair.a, pair.b],
      [pair.b, pair.a],
    ] as const) {
      const known = byEnd.get(from) ?? new Map<End, Pair>();
      known.set(to, pair);
      byEnd.set(from, known);
    }
  }

  /** Lazily creates the connection from a city's clients to a site, as if it had always existed. */
  function met(a: End, b: End): Pair {
    const [site, people] = homeOf(a) === null ? [a, b] : [b, a];
    must(homeOf(people), "the two are of this pod");
    const pair = pairOf(site, people);
    pairs.push(pair);
    enter(pair);
    const isPulled = conditions(inForce, site, people).pulled || conditions(inForce, people, site).pulled;
    pair.standing = isPulled ? null : established(pair);
    return pair;
  }

  function pairOf(a: End, b: End): Pair {
    const pair: Pair = {
      a,
      b,
      lifeA: lifeOf(a as NodeId),
      lifeB: homeOf(b) === null ? lifeOf(b as NodeId) : () => 0,
      standing: null,
      number: () => (pair.standing !== null && isOf(pair.standing, pair) ? pair.standing.number : null),
    };
    return pair;
  }

  function isOf(standing: Standing, { lifeA, lifeB }: Pair): boolean {
    return lifeA() === standing.lifeA && lifeB() === standing.lifeB;
  }

  function established(pair: Pair): Standing | null {
    const lifeA = pair.lifeA();
    const lifeB = pair.lifeB();
    if (lifeA === null || lifeB === null) return null;
    made += 1;
    return { number: made, lifeA, lifeB };
  }

  function refreshPair(pair: Pair, faults: FaultState): ConnectionChange[] {
    const { a, b, standing } = pair;
    const there = conditions(faults, a, b);
    const back = conditions(faults, b, a);
    const isPulled = there.pulled || back.pulled;
    if (!isPulled && (there.cut || back.cut)) return [];
    if (!isPulled && standing !== null && isOf(standing, pair)) return [];
    pair.standing = isPulled ? null : established(pair);
    return [
      ...(standing === null ? [] : [{ a, b, up: false }]),
      ...(pair.standing === null ? [] : [{ a, b, up: true }]),
    ];
  }

  return {
    between: (a, b) => byEnd.get(a)?.get(b) ?? met(a, b),
    refresh(faults) {
      inForce = faults;
      return pairs.flatMap((pair) => refreshPair(pair, faults));
    },
  };
}
