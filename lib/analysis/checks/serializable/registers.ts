import { addToGroup } from "../../../kernel/lists";
import { placeOf } from "../model";
import { topologicalOrder } from "../orders";
import type { WriterOf } from "./lists";
import type { DependencyGraph } from "./order";
import type { Transaction } from "./transaction";

/** A reads-from edge (`writer` is -1 for the initial state), with the key's other writers. */
type ReadFrom = {
  readonly key: string;
  readonly reader: number;
  readonly writer: number;
  readonly others: readonly number[];
};

/**
 * Registers do not reveal their version order. However, every other writer of a key precedes the write that a read
 * saw or follows the read, and known dependencies often force the choice. When inference stalls, completion order is
 * guessed; any order that explains the reads is a valid witness.
 */
export function orderByValues(
  all: readonly Transaction[],
  writerOf: WriterOf,
  order: DependencyGraph,
  budget: number,
): "explained" | "contradicted" | "open" {
  const seen = readsFromOf(all, writerOf);
  const place = (at: number) => placeOf((all[at] as Transaction).op);
  const version = (at: number, key: string) => all[at]?.finalWrites.get(key)?.[0];
  const putAfterRead = ({ key, reader }: ReadFrom, other: number) =>
    order.addEdge(reader, other, `it read ${key} before ${place(other)} wrote ${version(other, key)}`);
  const putBeforeWrite = ({ key, reader, writer }: ReadFrom, other: number) =>
    order.addEdge(
      other,
      writer,
      `${place(reader)} read ${key} ${version(writer, key)}, not its ${version(other, key)}`,
    );
  for (const each of seen) {
    const { key, reader, writer, others } = each;
    if (writer >= 0)
      order.addEdge(writer, reader, `${place(reader)} read its ${key} ${version(writer, key)}`);
    else for (const other of others) putAfterRead(each, other);
  }
  const byAnswer = [...all.keys()].sort((a, b) => endOf(all, a) - endOf(all, b) || 0);
  const words = (all.length >> 5) + 1;
  let hasChosen = false;
  for (let left = budget; ; ) {
    const sorted = order.sorted();
    // A cycle that follows a guess proves nothing.
    if (sorted === null) return hasChosen ? "open" : "contradicted";
    if (explains(byAnswer, seen, order) || explains(sorted, seen, order)) return "explained";
    left -= words * (all.length + order.size()) + seen.length;
    if (left < 0) return "open";
    const reach = reachOf(sorted, order, words);
    const before = order.size();
    let free: (() => void) | null = null;
    for (const each of seen.filter(({ writer }) => writer >= 0)) {
      for (const other of each.others) {
        if (reaches(reach, words, each.writer, other)) putAfterRead(each, other);
        else if (reaches(reach, words, other, each.reader)) putBeforeWrite(each, other);
        else if (!reaches(reach, words, each.reader, other) && !reaches(reach, words, other, each.writer)) {
          free ??=
            endOf(all, other) < endOf(all, each.writer)
              ? () => putBeforeWrite(each, other)
              : () => putAfterRead(each, other);
        }
      }
    }
    if (order.size() > before) continue;
    hasChosen = true;
    free?.();
  }
}

const endOf = (all: readonly Transaction[], at: number) => (all[at] as Transaction).op.ret;

function readsFromOf(all: readonly Transaction[], writerOf: WriterOf): readonly ReadFrom[] {
  const writers = new Map<string, number[]>();
  for (const [at, { finalWrites }] of all.entries())
    for (const key of finalWrites.keys()) addToGroup(writers, key, at);
  return all.flatMap(({ externalReads }, reader) =>
    [...externalReads].map(([key, [version]]) => {
      const writer = version === undefined ? -1 : writerOf(key, version);
      const others = (writers.get(key) ?? []).filter((other) => other !== reader && other !== writer);
      return { key, reader, writer, others };
    }),
  );
}

/** True if this version order leaves the dependency graph acyclic. */
function explains(candidate: readonly number[], seen: readonly ReadFrom[], order: DependencyGraph): boolean {
  const place = new Map(candidate.map((at, i) => [at, i]));
  const later = (a: number, b: number) => (place.get(a) ?? -1) - (place.get(b) ?? -1);
  const more = new Map<number, number[]>();
  const put = (from: number, to: number) => addToGroup(more, to, from);
  for (const { reader, writer, others } of seen) {
    if (writer < 0) continue;
    for (const other of others) {
      if (later(other, writer) > 0) put(reader, other);
      else put(other, writer);
    }
  }
  return (
    topologicalOrder(candidate.length, (at) => [...order.before(at), ...(more.get(at) ?? [])]).order !== null
  );
}

/** The transitive closure, as one bitset of successors per transaction. */
function reachOf(sorted: readonly number[], order: DependencyGraph, words: number): Uint32Array {
  const reach = new Uint32Array(sorted.length * words);
  for (const at of [...sorted].reverse()) {
    for (const next of order.after(at)) {
      for (let i = 0; i < words; i += 1)
        reach[at * words + i] = (reach[at * words + i] as number) | (reach[next * words + i] as number);
      const bit = at * words + (next >> 5);
      reach[bit] = (reach[bit] as number) | (1 << (next & 31));
    }
  }
  return reach;
}

function reaches(reach: Uint32Array, words: number, from: number, to: number): boolean {
  return ((reach[from * words + (to >> 5)] as number) & (1 << (to & 31))) !== 0;
}
