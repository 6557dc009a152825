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
  const stale = findStaleRead(graph);
  return {
    causal: stale ?? holds("Every read saw every write in its causal past.", graph.steps),
    convergence:
      stale ??
      findOrderConflict(graph) ??
      holds("One order of the writes to each key explains what every session saw.", graph.steps),
  };
}

function prepareGraph(history: History): CausalGraph | Finding {
  const aborted = abortedRead(history);
  if (aborted !== null) return violated(`key ${aborted.key}`, aborted.ops, aborted.text, 0);
  if (!history.ops.some((op) => op.isRead)) return noEvidence("No client read anything.");
  const graph = causalGraphOf(history.ops);
  if (graph === null) return unknown("all", "The history is too large for vector clocks.", 0);
  const thin = graph.ops.find((op) => op.isRead && op.version !== null && !graph.indexOf.has(op.version));
  if (thin !== undefined) {
    const text = `${describeCheckOp(thin)} returned ${thin.version}, which nobody wrote.`;
    return violated(`key ${thin.key}`, [thin.id], text, graph.steps);
  }
  if (graph.order !== null) return graph;
  const ids = graph.cycle.map((op) => (graph.ops[op] as CheckOp).id);
  const text = `Each of ${ids.join(", ")} happened before the next, and the last before the first.`;
  return violated("all", ids, text, graph.steps);
}

/** For each read, the last write to its key per chain in its causal past, excluding the write it read. */
function* overwriters(graph: CausalGraph): Generator<readonly [read: number, write: number]> {
  const writes = writePlaces(graph);
  for (const [read, op] of graph.ops.entries()) {
    if (!op.isRead) continue;
    for (const [chain, places] of writes.get(op.key) ?? []) {
      const place = lastBelow(places, graph.past(read, chain));
      if (place === undefined) continue;
      const write = graph.sessions.chains[chain]?.[place] as number;
      if (graph.ops[write]?.id !== op.version) yield [read, write];
    }
  }
}

/** Key → chain → ascending indices of its writes in that chain. */
function writePlaces({ ops, sessions }: CausalGraph): Map<string, Map<number, number[]>> {
  const found = new Map<string, Map<number, number[]>>();
  for (const [chain, members] of sessions.chains.entries()) {
    for (const [place, i] of members.entries()) {
      const op = ops[i] as CheckOp;
      if (op.isRead) continue;
      const chains = found.get(op.key) ?? new Map<number, number[]>();
      found.set(op.key, chains);
      addToGroup(chains, chain, place);
    }
  }
  return found;
}

function lastBelow(sorted: readonly number[], limit: number): number | undefined {
  return sorted[prefixLength(sorted, (each) => each < limit) - 1];
}

function findStaleRead(graph: CausalGraph): Finding | null {
  for (const [read, write] of overwriters(graph)) {
    const [reader, writer] = [graph.ops[read] as CheckOp, graph.ops[write] as CheckOp];
    const source = reader.version === null ? undefined : graph.indexOf.get(reader.version);
    if (source !== undefined && !graph.happenedBefore(source, write)) continue;
    const text =
      `${describeCheckOp(reader)} returned ${versionName(reader.version)}, although ${describeCheckOp(writer)}, ` +
      "a later write, was in its causal past.";
    return violated(
      `key ${reader.key}`,
      source === undefined ? [writer.id, reader.id] : [reader.version ?? "", writer.id, reader.id],
      text,
      graph.steps,
    );
  }
  return null;
}

function findOrderConflict(graph: CausalGraph): Finding | null {
  const ordered = new Map<number, Set<number>>();
  for (const [read, write] of overwriters(graph)) {
    const version = graph.ops[read]?.version ?? null;
    const source = version === null ? undefined : graph.indexOf.get(version);
    if (source === undefined) continue;
    const earlier = ordered.get(source);
    if (earlier === undefined) ordered.set(source, new Set([write]));
    else earlier.add(write);
  }
  const { cycle } = topologicalOrder(graph.ops.length, (op) => [
    ...graph.before(op),
    ...(ordered.get(op) ?? []),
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
  readonly indexOf: ReadonlyMap<string, number>;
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
  const source = ops.map((op) => (op.isRead && op.version !== null ? indexOf.get(op.version) : undefined));
  const before = (op: number) => {
    const from = source[op];
    return from === undefined ? sessions.before(op) : [...sessions.before(op), from];
  };
  const { order, cycle } = topologicalOrder(ops.length, before);
  const vectors = order === null ? new Int32Array(0) : vectorsOf(order, before, sessions, width);
  const past = (op: number, chain: number) => vectors[op * width + chain] as number;
  return {
    ops,
    sessions,
    indexOf,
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
