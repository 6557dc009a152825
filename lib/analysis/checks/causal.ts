import { addToGroup, prefixLength } from "../../kernel/lists";
import { type Finding, holds, noEvidence, unknown, violated } from "./finding";
import { type SessionOrder, sessionOrderOf, topologicalOrder } from "./orders";
import { abortedRead, type CheckOp, describeCheckOp, type History, versionName } from "./record";

/**
 * Checks causal consistency with the bad patterns of Bouajjani et al. (POPL 2017): a thin-air read, a causal cycle,
 * and a read of a version (or the initial state) overwritten in the reader's causal past. One pass with vector
 * clocks, O(n·k·log n) for k session chains.
 *
 * Causal convergence also requires that all sites order concurrent writes to a key alike (pattern CyclicCF). A read
 * of w2 with w1 in its past says that w1 was ordered before w2.
 */
export function checkCausality(history: History): Readonly<Record<"causal" | "convergence", Finding>> {
  const graph = prepareGraph(history);
  if ("verdict" in graph) return { causal: graph, convergence: graph };
  const earlier = new Map<number, Set<number>>();
  const writes = writePlaces(graph);
  for (const [read, { isRead, key }] of graph.ops.entries()) {
    if (!isRead) continue;
    const source = graph.sources[read];
    for (const write of rivalsOf(graph, read, writes.get(key) ?? [])) {
      if (source === undefined || graph.happenedBefore(source, write)) {
        const stale = staleRead(graph, read, write);
        return { causal: stale, convergence: stale };
      }
      earlier.set(source, (earlier.get(source) ?? new Set<number>()).add(write));
    }
  }
  return {
    causal: holds("Every read saw every write in its causal past.", graph.steps),
    convergence:
      findOrderConflict(graph, earlier) ??
      holds("One order of the writes to each key explains what every session saw.", graph.steps),
  };
}

function prepareGraph(history: History): CausalGraph | Finding {
  const aborted = abortedRead(history);
  if (aborted !== null) return violated(`key ${aborted.key}`, aborted.ops, aborted.text, 0);
  if (!history.ops.some((op) => op.isRead)) return noEvidence("No client read anything.");
  const graph = causalGraphOf(history.ops);
  if (graph === null) return unknown("all", "The history is too large for vector clocks.", 0);
  const thin = graph.ops.find((op, i) => op.isRead && op.version !== null && graph.sources[i] === undefined);
  if (thin !== undefined) {
    const text = `${describeCheckOp(thin)} returned ${thin.version}, which nobody wrote.`;
    return violated(`key ${thin.key}`, [thin.id], text, graph.steps);
  }
  if (graph.order !== null) return graph;
  const ids = graph.cycle.map((op) => (graph.ops[op] as CheckOp).id);
  const text = `Each of ${ids.join(", ")} happened before the next, and the last before the first.`;
  return violated("all", ids, text, graph.steps);
}

/** The ascending places of one chain's writes to a key. */
type ChainWrites = { readonly chain: number; readonly places: number[] };

/**
 * The last write of each chain that is in the causal past of a read, but not in that of the write that it returned.
 * Any other is already ordered before that write.
 */
function rivalsOf({ sources, sessions, past }: CausalGraph, read: number, writes: readonly ChainWrites[]) {
  const source = sources[read];
  const rivals: number[] = [];
  for (const { chain, places } of writes) {
    const from = source === undefined ? 0 : past(source, chain);
    const to = past(read, chain);
    const place = from < to ? lastBelow(places, to) : undefined;
    if (place !== undefined && place >= from) rivals.push(sessions.chains[chain]?.[place] as number);
  }
  return rivals;
}

function writePlaces({ ops, sessions }: CausalGraph): ReadonlyMap<string, readonly ChainWrites[]> {
  const found = new Map<string, ChainWrites[]>();
  for (const [chain, members] of sessions.chains.entries()) {
    for (const [place, i] of members.entries()) {
      const op = ops[i] as CheckOp;
      if (op.isRead) continue;
      const last = found.get(op.key)?.at(-1);
      if (last?.chain === chain) last.places.push(place);
      else addToGroup(found, op.key, { chain, places: [place] });
    }
  }
  return found;
}

function lastBelow(sorted: readonly number[], limit: number): number | undefined {
  return sorted[prefixLength(sorted, (each) => each < limit) - 1];
}

function staleRead({ ops, steps }: CausalGraph, read: number, write: number): Finding {
  const [reader, writer] = [ops[read] as CheckOp, ops[write] as CheckOp];
  const text =
    `${describeCheckOp(reader)} returned ${versionName(reader.version)}, although ${describeCheckOp(writer)}, ` +
    "a later write, was in its causal past.";
  const ids = reader.version === null ? [writer.id, reader.id] : [reader.version, writer.id, reader.id];
  return violated(`key ${reader.key}`, ids, text, steps);
}

/** `earlier` maps a write to the concurrent ones that a reader saw it replace. */
function findOrderConflict(
  graph: CausalGraph,
  earlier: ReadonlyMap<number, ReadonlySet<number>>,
): Finding | null {
  const { cycle } = topologicalOrder(graph.ops.length, (op) => [
    ...graph.before(op),
    ...(earlier.get(op) ?? []),
  ]);
  if (cycle.length === 0) return null;
  const writes = cycle.map((op) => graph.ops[op] as CheckOp).filter((op) => !op.isRead);
  const ids = writes.map((op) => op.id);
  const key = writes[0]?.key ?? "";
  const text = `Readers disagree on the order of ${ids.join(" and ")}: each was seen to come after the other.`;
  return violated(`key ${key}`, ids, text, graph.steps);
}

/**
 * Causal order: the transitive closure of session order and reads-from. `past` is an operation's vector clock, with
 * one entry per chain, and includes the operation itself.
 */
type CausalGraph = {
  readonly ops: readonly CheckOp[];
  readonly sessions: SessionOrder;
  /** The write that each read returned. */
  readonly sources: readonly (number | undefined)[];
  /** Direct predecessors, by session order and reads-from. */
  readonly before: (op: number) => readonly number[];
  /** A topological order, or null if there is a `cycle`. */
  readonly order: readonly number[] | null;
  readonly cycle: readonly number[];
  readonly happenedBefore: (a: number, b: number) => boolean;
  /** Of one chain, how many operations happened before `op`. */
  readonly past: (op: number, chain: number) => number;
  readonly steps: number;
};

/** Memory limit for the vector clocks. A larger history gets the verdict `unknown`. */
const maxVectorEntries = 1 << 26;

/** Returns null if the history is too large. Omits unread writes with an unknown outcome. */
function causalGraphOf(history: readonly CheckOp[]): CausalGraph | null {
  const read = new Set(history.filter((op) => op.isRead).map((op) => op.version));
  const ops = history.filter((op) => op.ret !== Number.POSITIVE_INFINITY || read.has(op.version));
  const sessions = sessionOrderOf(ops);
  const width = sessions.chains.length;
  if (ops.length * width > maxVectorEntries) return null;
  const indexOf = new Map<string, number>();
  for (const [i, op] of ops.entries()) if (!op.isRead) indexOf.set(op.id, i);
  const sources = ops.map((op) => (op.isRead && op.version !== null ? indexOf.get(op.version) : undefined));
  const before = (op: number) => {
    const from = sources[op];
    return from === undefined ? sessions.before(op) : [...sessions.before(op), from];
  };
  const { order, cycle } = topologicalOrder(ops.length, before);
  const vectors = order === null ? new Int32Array(0) : vectorsOf(order, before, sessions, width);
  const past = (op: number, chain: number) => vectors[op * width + chain] as number;
  return {
    ops,
    sessions,
    sources,
    before,
    order,
    cycle,
    past,
    happenedBefore: (a, b) =>
      a !== b && past(b, sessions.chainOf[a] as number) > (sessions.placeOf[a] as number),
    steps: ops.length * (width + 1),
  };
}

function vectorsOf(
  order: readonly number[],
  before: (op: number) => readonly number[],
  { chainOf, placeOf }: SessionOrder,
  width: number,
): Int32Array {
  const vectors = new Int32Array(order.length * width);
  for (const op of order) {
    const at = op * width;
    for (const cause of before(op)) {
      const from = cause * width;
      for (let chain = 0; chain < width; chain += 1) {
        const known = vectors[from + chain] as number;
        if (known > (vectors[at + chain] as number)) vectors[at + chain] = known;
      }
    }
    vectors[at + (chainOf[op] as number)] = (placeOf[op] as number) + 1;
  }
  return vectors;
}
