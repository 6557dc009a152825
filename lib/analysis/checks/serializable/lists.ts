import { addToGroup } from "../../../kernel/lists";
import { placeOf } from "../model";
import type { DependencyGraph } from "./order";
import { type Anomaly, shown, type Transaction } from "./transaction";

/** The transaction that made a version of a key. */
export type WriterOf = (key: string, version: string) => number;

type Read = { readonly by: number; readonly versions: readonly string[] };

/**
 * Infers dependencies from append-only lists. The longest read gives the version order, and the length of every other
 * read places it in that order. Unobserved elements follow the observed ones.
 */
export function orderByLists(
  all: readonly Transaction[],
  writerOf: WriterOf,
  order: DependencyGraph,
): Anomaly | null {
  const writers = new Map<string, number[]>();
  for (const [by, { finalWrites }] of all.entries())
    for (const key of finalWrites.keys()) addToGroup(writers, key, by);
  for (const [key, reads] of readsOf(all)) {
    const longest = reads.reduce((a, b) => (b.versions.length > a.versions.length ? b : a));
    const incompatible = reads.find(({ versions }) =>
      versions.some((each, i) => longest.versions[i] !== each),
    );
    const opAt = (at: number) => (all[at] as Transaction).op;
    if (incompatible !== undefined) {
      const two = [incompatible, longest].map(
        ({ by, versions }) => `${placeOf(opAt(by))} read ${key} as ${shown(versions)}`,
      );
      return {
        ops: [opAt(incompatible.by), opAt(longest.by)],
        text: `${two.join(", ")}: neither is a prefix of the other.`,
      };
    }
    const places = new Map(longest.versions.map((each, i) => [each, i]));
    const twice = longest.versions.find((each, i) => places.get(each) !== i);
    if (twice !== undefined)
      return {
        ops: [opAt(longest.by)],
        text: `${placeOf(opAt(longest.by))} read ${key} with ${twice} in it twice.`,
      };
    const own = { key, list: longest.versions, readers: new Set(reads.map(({ by }) => by)) };
    link(all, { ...own, writers: writers.get(key) ?? [] }, writerOf, order);
  }
  return null;
}

function readsOf(all: readonly Transaction[]): ReadonlyMap<string, readonly Read[]> {
  const reads = new Map<string, Read[]>();
  for (const [by, { op, steps }] of all.entries()) {
    for (const { f, key, versions } of op.status === "ok" ? steps : []) {
      if (f === "r") addToGroup(reads, key, { by, versions });
    }
  }
  return reads;
}

/** The longest list read from a key, with the key's readers and writers. */
type ListHistory = {
  readonly key: string;
  readonly list: readonly string[];
  readonly readers: ReadonlySet<number>;
  readonly writers: readonly number[];
};

function link(
  all: readonly Transaction[],
  history: ListHistory,
  writerOf: WriterOf,
  order: DependencyGraph,
): void {
  const { key, list } = history;
  const writers = list.map((version) => writerOf(key, version));
  const place = (at: number) => placeOf((all[at] as Transaction).op);
  const seen = new Set(list);
  const unseen = history.writers.flatMap((by) => {
    const version = all[by]?.finalWrites.get(key)?.find((each) => !seen.has(each));
    return version === undefined ? [] : [{ by, version }];
  });
  const follow = (from: number, count: number, why: (version: string, by: number) => string) => {
    const next = writers[count];
    if (next !== undefined) order.addEdge(from, next, why(list[count] as string, next));
    else for (const { by, version } of unseen) order.addEdge(from, by, why(version, by));
  };
  for (const [i, writer] of writers.entries())
    follow(writer, i + 1, (version, by) => `in ${key}, ${version} from ${place(by)} follows its ${list[i]}`);
  for (const reader of history.readers) {
    const versions = all[reader]?.externalReads.get(key);
    if (versions === undefined) continue;
    const last = versions.length - 1;
    if (last >= 0)
      order.addEdge(writers[last] as number, reader, `${place(reader)} read its ${list[last]} in ${key}`);
    follow(reader, versions.length, (version, by) => `it read ${key} without ${version} from ${place(by)}`);
  }
}
