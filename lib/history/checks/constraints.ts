import { type Contradiction, contradiction } from "./finding";
import { topologicalOrder } from "./orders";
import { versionName } from "./record";
import type { VersionOrder } from "./version-order";

/** The operations behind a demand, and the sentence for the case that the known order contradicts it. */
type Why = () => Contradiction;

/** A demand that one version of a key comes before another, or equals it. */
type Demand = {
  readonly before: string;
  /** Null is the initial state, before which nothing comes. */
  readonly after: string | null;
  readonly why: Why;
};

/** Versions in a list that only grows, to be demanded of together. */
export type Line = {
  /** Gives the version's place. */
  readonly push: (version: string) => number;
  /** All in these places come before `after`. */
  readonly demand: (from: number, to: number, after: string, why: (before: string) => Contradiction) => void;
};

/** Collects demands and tells whether any order of the versions meets them all. */
export type Constraints = {
  /** Returns the contradiction if this demand alone is one. */
  readonly demand: (demand: Demand) => Contradiction | null;
  /** Starts a line; for versions of which the cluster said nothing. */
  readonly line: () => Line;
  /** Demands made so far, those that are met included. */
  readonly made: () => number;
  /** Demands that nothing known decides: their number is what the last step costs. */
  readonly open: () => number;
  /** The contradiction that the demands are together; null when some order meets them. */
  readonly conclude: () => Contradiction | null;
};

/** Starts without demands, knowing what the cluster said of the order. */
export function createConstraints(order: VersionOrder): Constraints {
  const graph = createGraph();
  let made = 0;

  function line(): Line {
    const versions: number[] = [];
    const blocks = new Map<string, number>();

    /** Stands for the versions in 2^level places, so that one demand of it is a demand of each (a segment tree). */
    function block(level: number, index: number): number {
      if (level === 0) return versions[index] as number;
      const name = `${level} ${index}`;
      const known = blocks.get(name);
      if (known !== undefined) return known;
      const created = graph.add(null);
      blocks.set(name, created);
      for (const half of [2 * index, 2 * index + 1]) graph.join(block(level - 1, half), created, null);
      return created;
    }

    return {
      push: (version) => versions.push(graph.add(version)) - 1,
      demand(from, to, after, why) {
        made += 1;
        for (let at = from; at < to; ) {
          let level = 0;
          while (at % 2 ** (level + 1) === 0 && at + 2 ** (level + 1) <= to) level += 1;
          graph.join(block(level, at / 2 ** level), graph.add(after), why);
          at += 2 ** level;
        }
      },
    };
  }

  return {
    demand({ before, after, why }) {
      made += 1;
      if (before === after) return null;
      if (after === null || order.isBefore(after, before)) return why();
      if (!order.isBefore(before, after)) graph.join(graph.add(before), graph.add(after), why);
      return null;
    },
    line,
    made: () => made,
    open: graph.size,
    conclude() {
      if (graph.size() === 0) return null;
      for (const [earlier, later] of order.settled) graph.join(graph.add(earlier), graph.add(later), null);
      return graph.contradiction();
    },
  };
}

type Reason = ((before: string) => Contradiction) | null;

/** Versions, and blocks of them, that come one before the other. */
function createGraph() {
  /** Null is a block. */
  const names: (string | null)[] = [];
  const numbers = new Map<string, number>();
  const before: Map<number, Reason>[] = [];

  let size = 0;

  /** The contradiction in a cycle, told by its versions alone. */
  function told(cycle: readonly number[]): Contradiction {
    const first = cycle.findIndex((node) => names[node] !== null);
    const steps: (readonly [string, string])[] = [];
    const ops: string[] = [];
    let earlier = names[cycle[first] as number] as string;
    for (let i = 1; i <= cycle.length; i += 1) {
      const [from, to] = [cycle[(first + i - 1) % cycle.length], cycle[(first + i) % cycle.length]] as const;
      const later = names[to as number];
      if (later == null) continue;
      steps.push([earlier, later]);
      ops.push(...(before[to as number]?.get(from as number)?.(earlier).ops ?? []));
      earlier = later;
    }
    const demanded = steps.map(([a, b]) => `${versionName(a)} before ${versionName(b)}`).join(", ");
    const some = [...new Set(ops)].slice(0, 8);
    return contradiction(some, `Together, the observations require ${demanded}: a contradiction.`);
  }

  return {
    /** The number of a version, which it keeps, or of a new block. */
    add(name: string | null): number {
      const known = name === null ? undefined : numbers.get(name);
      if (known !== undefined) return known;
      if (name !== null) numbers.set(name, names.length);
      before.push(new Map());
      return names.push(name) - 1;
    },
    join(earlier: number, later: number, reason: Reason): void {
      const causes = before[later];
      if (causes === undefined || causes.has(earlier)) return;
      causes.set(earlier, reason);
      size += 1;
    },
    size: () => size,
    contradiction(): Contradiction | null {
      const { cycle } = topologicalOrder(names.length, (node) => [...(before[node]?.keys() ?? [])]);
      return cycle.length === 0 ? null : told(cycle);
    },
  };
}
