import { minBy } from "../../../kernel/lists";
import { topologicalOrder } from "../orders";

/** `from` must precede `to`, for the reason in `why`. */
type Dependency = { readonly from: number; readonly to: number; readonly why: string };

/** The dependencies between transactions, inferred from their reads. */
export type DependencyGraph = {
  readonly addEdge: (from: number, to: number, why: string) => void;
  /** A topological order, or null if there is a cycle. */
  readonly sorted: () => readonly number[] | null;
  /** A short dependency cycle. */
  readonly cycle: () => readonly Dependency[];
  readonly after: (node: number) => Iterable<number>;
  readonly before: (node: number) => readonly number[];
  readonly size: () => number;
};

export function createDependencyGraph(size: number): DependencyGraph {
  const after: Map<number, string>[] = Array.from({ length: size }, () => new Map());
  const before: number[][] = Array.from({ length: size }, () => []);
  let edges = 0;
  const sort = () => topologicalOrder(size, (node) => before[node] ?? []);

  /** Breadth-first search. */
  function shortestCycleFrom(start: number): readonly Dependency[] {
    const cameFrom = new Map<number, number>();
    const next = [start];
    for (const node of next) {
      for (const to of after[node]?.keys() ?? []) {
        if (cameFrom.has(to)) continue;
        cameFrom.set(to, node);
        if (to === start) return trace(start, cameFrom);
        next.push(to);
      }
    }
    return [];
  }

  function trace(start: number, cameFrom: ReadonlyMap<number, number>): readonly Dependency[] {
    const path: Dependency[] = [];
    let to = start;
    do {
      const from = cameFrom.get(to) as number;
      path.unshift({ from, to, why: after[from]?.get(to) ?? "" });
      to = from;
    } while (to !== start);
    return path;
  }

  return {
    addEdge(from, to, why) {
      if (from === to || after[from]?.has(to) === true) return;
      after[from]?.set(to, why);
      before[to]?.push(from);
      edges += 1;
    },
    sorted: () => sort().order,
    cycle() {
      const paths = sort().cycle.slice(0, 30).map(shortestCycleFrom);
      const shortest = minBy(paths, ({ length }) => length) ?? [];
      // Start the cycle at the earliest transaction.
      const first = shortest.findIndex(({ from }) => shortest.every((other) => other.from >= from));
      return [...shortest.slice(first), ...shortest.slice(0, Math.max(0, first))];
    },
    after: (node) => after[node]?.keys() ?? [],
    before: (node) => before[node] ?? [],
    size: () => edges,
  };
}
