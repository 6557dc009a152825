import { withInOrder } from "../../kernel/in-order";
import { ok } from "../../kernel/result";
import type { Version, VersionedKey, Write } from "../../protocol/site/merge-copy";
import type { Vector } from "../../protocol/vector";
import { compareLwwHlc } from "../write";
import { type MergeArguments, type Merged, mergeTwo } from "./merge-function";

/**
 * The versions of the keys that a function merges, as Git keeps commits: each write with what its writer had read.
 * What a key shows is a function of the set of its writes and of nothing else, so cities with the same writes agree,
 * whatever the function does. The heads (versions that nobody has read) are merged two at a time in the order of their
 * clocks, each time with what both have behind them; where that is several versions, they are merged first, by the same
 * function (Git's recursive merge, in one fixed order).
 */
export type Versions = {
  readonly has: (key: string) => boolean;
  readonly take: (key: string, version: Version) => void;
  readonly show: (key: string, program: string) => Merged;
  /** How many writes of all keys are kept that a site which has seen so much lacks. */
  readonly lackedBy: (seen: Vector) => number;
  /** How far the writes of a key have come that are among the first of each stream. */
  readonly within: (key: string, seen: Vector) => Vector;
  /**
   * Forgets what lies behind the last version that every other one has read, or was read by: its value stands for all
   * of that. Only a version may be chosen that whoever writes from now on, anywhere, has read.
   */
  readonly forget: (isReadByAll: (write: Write) => boolean) => void;
  readonly copy: () => VersionedKey[];
  readonly bury: (key: string) => void;
};

/** One call of the function, with the writes that only one of the two sides has behind it. */
export type MergeCall = {
  readonly args: MergeArguments;
  readonly result: Merged;
  /** What the function wrote to the console. */
  readonly output: readonly string[];
  readonly onlyA: readonly Write[];
  readonly onlyB: readonly Write[];
};

/** Every call behind what some versions show, in their order: the last one makes the value. */
export function callsOf(versions: readonly Version[], program: string): readonly MergeCall[] {
  const calls: MergeCall[] = [];
  const cell: Cell = { ...newCell(), program, tell: (call) => calls.push(call) };
  cell.all = versions.map((version) => numbered(cell, version)).sort(byClock);
  merge(cell, headsOf(cell.all));
  return calls;
}

/**
 * A version with its streams by their numbers in the cell. Each merge of two heads goes through all versions: by names,
 * with forty cities, that was 70 % of all that a city did.
 */
type Numbered = Version & { readonly name: string; readonly stream: number; readonly read: Row };
/** How far each stream is read; -1 or absent for not at all. */
type Row = readonly number[];

type Cell = {
  readonly streams: Map<string, number>;
  /** What any of its versions has read. */
  readonly read: number[];
  /** In the order of their clocks: whoever has read another comes after it. */
  all: readonly Numbered[];
  names: Set<string>;
  /** The versions that nobody has read, once somebody has asked. */
  heads: readonly Numbered[] | null;
  /** How far the writes among `seen` have come, until others are asked for. */
  within: { readonly seen: Vector; readonly come: Vector } | null;
  /** Nothing that it has read is kept any more. */
  base: Version | null;
  program: string;
  /** What the program made of some heads, by their names. */
  readonly made: Map<string, Merged>;
  readonly tell?: (call: MergeCall) => void;
};

const newCell = (): Cell => ({
  ...{ all: [], names: new Set(), heads: null, within: null, base: null, program: "", made: new Map() },
  ...{ streams: new Map(), read: [] },
});

function numbered({ streams }: Cell, { value, write, context }: Version): Numbered {
  for (const name of [write.stream, ...Object.keys(context)])
    if (!streams.has(name)) streams.set(name, streams.size);
  const read = Array.from(streams.keys(), (name) => context[name] ?? -1);
  return { value, write, context, name: nameOf(write), stream: streams.get(write.stream) ?? 0, read };
}

const byClock = (one: Version, other: Version) => compareLwwHlc(one.write, other.write);

const madeMost = 1000;

export function createVersions(): Versions {
  const cells = new Map<string, Cell>();

  return {
    has: (key) => cells.has(key),
    take(key, version) {
      const cell = cells.get(key) ?? newCell();
      cells.set(key, cell);
      const name = nameOf(version.write);
      const isForgotten = cell.base !== null && hasRead(cell.base.context, version.write);
      if (isForgotten || cell.names.has(name)) return;
      cell.names.add(name);
      cell.heads = null;
      if (isAmong(cell.within?.seen, version.write)) cell.within = null;
      const kept = numbered(cell, version);
      // It comes after one that has read it: what was merged meanwhile had another past.
      if (isIn(cell.read, kept)) cell.made.clear();
      raiseRow(cell.read, kept.read);
      cell.all = withInOrder(cell.all, kept, byClock);
    },
    show(key, program) {
      const cell = cells.get(key);
      if (cell === undefined) return ok(null);
      if (cell.program !== program || cell.made.size > madeMost) cell.made.clear();
      cell.program = program;
      cell.heads ??= headsOf(cell.all);
      return merge(cell, cell.heads);
    },
    lackedBy(seen) {
      const kept = [...cells.values()].flatMap(({ all }) => all);
      return kept.filter(({ write }) => !hasRead(seen, write)).length;
    },
    within(key, seen) {
      const cell = cells.get(key);
      if (cell?.within?.seen === seen) return cell.within.come;
      const come: Record<string, number> = {};
      for (const { write, context } of cell?.all ?? []) {
        if (!isAmong(seen, write)) continue;
        raise(come, context);
        come[write.stream] = Math.max(come[write.stream] ?? -1, write.seq);
      }
      if (cell !== undefined) cell.within = { seen, come };
      return come;
    },
    forget(isReadByAll) {
      for (const cell of cells.values()) {
        const { all } = cell;
        const at = all.findLastIndex(({ write }, n) => isReadByAll(write) && isNarrow(all, n));
        if (at <= 0) continue;
        // What comes before it in the order of the clocks it has read.
        cell.all = all.slice(at);
        cell.base = all[at] ?? null;
        cell.heads = null;
        cell.names = new Set(cell.all.map(({ name }) => name));
        cell.within = null;
        cell.made.clear();
      }
    },
    copy: () =>
      [...cells].map(([key, { all }]) => ({
        key,
        versions: all.map(({ value, write, context }) => ({ value, write, context })),
      })),
    bury: (key) => void cells.delete(key),
  };
}

function merge(cell: Cell, heads: readonly Numbered[]): Merged {
  const last = heads.at(-1);
  if (last === undefined) return ok(null);
  if (heads.length === 1) return ok(last.value);
  const name = heads.map((head) => head.name).join(" ");
  const known = cell.made.get(name);
  if (known !== undefined) return known;
  const merged = mergeLast(cell, heads.slice(0, -1), last);
  cell.made.set(name, merged);
  return merged;
}

function mergeLast(cell: Cell, others: readonly Numbered[], last: Numbered): Merged {
  const a = merge(cell, others);
  if (!a.ok) return a;
  const [behindOthers, behindLast] = [behind(others), behind([last])];
  const common = cell.all.filter((one) => behindOthers(one) && behindLast(one));
  const before = merge(cell, headsOf(common));
  if (!before.ok) return before;
  const { tell, all } = cell;
  if (tell === undefined) return mergeTwo(cell.program, [a.value, last.value], before.value);
  const onlyA = all.filter((one) => behindOthers(one) && !behindLast(one)).map(({ write }) => write);
  const onlyB = all.filter((one) => behindLast(one) && !behindOthers(one)).map(({ write }) => write);
  return mergeTwo(cell.program, [a.value, last.value], before.value, (args, result, output) =>
    tell({ args, result, output, onlyA, onlyB }),
  );
}

/** Of some versions those that no other of them has read. */
function headsOf(versions: readonly Numbered[]): readonly Numbered[] {
  const heads: Numbered[] = [];
  const read: number[] = [];
  for (const version of versions.toReversed()) {
    if (heads.length === 0 || !isIn(read, version)) heads.push(version);
    raiseRow(read, version.read);
  }
  return heads.reverse();
}

/** Tells whether a version is one of these or lies behind one. */
function behind(heads: readonly Numbered[]): (version: Numbered) => boolean {
  const read: number[] = [];
  for (const head of heads) raiseRow(read, head.read);
  return (version) => isIn(read, version) || heads.includes(version);
}

/** `hasRead`, by numbers. */
function isIn(read: Row, { stream, write: { seq } }: Numbered): boolean {
  return seq === 0 || (stream < read.length && (read[stream] as number) >= seq);
}

function raiseRow(read: number[], more: Row): void {
  while (read.length < more.length) read.push(-1);
  for (let n = 0; n < more.length; n += 1) read[n] = Math.max(read[n] as number, more[n] as number);
}

/** True where each of the others has read this one, or was read by it. */
function isNarrow(all: readonly Version[], at: number): boolean {
  const one = all[at];
  if (one === undefined) return false;
  return all.every((other, n) =>
    n < at ? hasRead(one.context, other.write) : n === at || hasRead(other.context, one.write),
  );
}

/** True for the writes that have been counted in `seen`. */
const isAmong = (seen: Vector = {}, { stream, seq }: Write): boolean => seq <= (seen[stream] ?? 0);

/** What was there before there were many writers (`seq` 0) everybody has read. */
function hasRead(read: Vector, { stream, seq }: Write): boolean {
  return seq === 0 || (read[stream] ?? -1) >= seq;
}

function raise(read: Record<string, number>, more: Vector): void {
  for (const stream of Object.keys(more)) read[stream] = Math.max(read[stream] ?? -1, more[stream] ?? -1);
}

/** Each city begins its own stream with what was there before, which is one write all the same. */
function nameOf({ opId, stream, seq }: Write): string {
  return seq === 0 ? opId : `${stream}:${seq}`;
}
