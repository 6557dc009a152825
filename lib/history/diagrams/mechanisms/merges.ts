/** What last-write-wins and the CRDT make of the same conflicting copies. */

import { canonicalJson, type Json, jsonBytes } from "../../../kernel/json";
import { applyWrite } from "../../../merge/typed-value";
import type { MechanismOf } from "../../../protocol/lab/mechanism";
import type { TypedValue } from "../../../protocol/site/replicated-op";
import { recordedOperation } from "../../operations";
import { byLwwOrder } from "../../writes/lww-order";
import type { Write } from "../../writes/write";
import type { KeyHistory } from "./copies";
import type { Version } from "./divergence";

type Lww = MechanismOf<"lww">;
type Crdt = MechanismOf<"crdt">;
type Group = Pick<Lww["copies"][number], "name" | "sites" | "sides">;

const maxCopies = 4;
const maxCityColumns = 5;
const maxElements = 6;
const maxValueBytes = 2_000;
/** A smaller difference between a timestamp and the real time may be an error of measurement. */
const noticeableSkewMs = 500;

/** At most `maxCopies` groups: the first sums up the earliest versions, but never that of the largest side. */
function grouped(versions: readonly Version[]): readonly (readonly Version[])[] {
  if (versions.length <= maxCopies) return versions.map((each) => [each]);
  const largest = versions.reduce((a, b) => (b.sites.length >= a.sites.length ? b : a));
  const summed = versions.filter((each) => each !== largest).slice(0, versions.length - maxCopies + 1);
  return [summed, ...versions.filter((each) => !summed.includes(each)).map((each) => [each])];
}

function groupOf(versions: readonly Version[]): Group {
  const name = versions.length === 1 ? (versions[0]?.name ?? null) : null;
  return { name, sites: versions.flatMap(({ sites }) => sites), sides: versions.length };
}

type LwwContext = Pick<Lww, "atMs" | "didRun" | "omitsEarlier"> & {
  /** The wall-clock time at which the pod's clock reads 0. */
  readonly originMs: number;
  /** The votes that were lost during the partition: in all, and on a site's side. */
  readonly lostVotes: number;
  readonly lostVotesAt: (site: string) => number | undefined;
};

export function lwwOf(
  versions: readonly Version[],
  history: KeyHistory,
  { lostVotes, lostVotesAt, ...rest }: LwwContext,
): Lww | null {
  // With a fast clock, a site may show somebody else's write even after making its own.
  const shown = ({ write }: Version) => {
    const before = history.latestBefore(write);
    return before !== undefined && byLwwOrder(before, write) > 0 ? before : write;
  };
  const hasOwnWinner = new Set(versions.map(shown)).size === versions.length;
  const written = hasOwnWinner ? shown : ({ write }: Version) => write;
  const ordered = versions.toSorted((a, b) => byLwwOrder(written(a), written(b)));
  const winner = ordered.at(-1);
  if (winner === undefined || history.writes.some(({ f }) => f === "patch")) return null;
  // Some vendors let a deletion or an update count outrank the time, which a table of timestamps cannot explain.
  if (ordered.some((each) => written(each).wallMs > written(winner).wallMs)) return null;
  const included = new Set(lineageOf(written(winner), history));
  const copies = grouped(ordered).flatMap((group) => {
    const latest = group.at(-1);
    if (latest === undefined) return [];
    const write = written(latest);
    const stampMs = write.wallMs - rest.originMs;
    const lost = latest === winner ? [] : group.flatMap(({ sites }) => lostVotesAt(sites[0] ?? "") ?? []);
    return {
      ...groupOf(group),
      value: storedValueOf(write, history),
      stampMs,
      ...(Math.abs(stampMs - write.atMs) >= noticeableSkewMs + write.errMs && {
        skewMs: stampMs - write.atMs,
      }),
      ...(lost.length > 0 && { lostVotes: lost.reduce((sum, count) => sum + count) }),
      ...(latest !== winner && group.length === 1 && included.has(write) && { isIncluded: true as const }),
    };
  });
  const isSmall = copies.every(({ value }) => jsonBytes(value) <= maxValueBytes);
  if (!isSmall) return null;
  const otherLostVotes = copies.reduce((left, copy) => left - (copy.lostVotes ?? 0), lostVotes);
  return {
    kind: "lww",
    key: winner.write.key,
    ...rest,
    copies,
    ...(otherLostVotes > 0 && { otherLostVotes }),
  };
}

/** The writes that a value is built from, latest first. */
function lineageOf(write: Write, { latestBefore }: KeyHistory): readonly Write[] {
  const lineage = new Set<Write>();
  for (let each: Write | undefined = write; each && !lineage.has(each); each = latestBefore(each)) {
    lineage.add(each);
    if (each.f === "put" || each.f === "cas" || each.f === "delete") break;
  }
  return [...lineage];
}

/** Under last-write-wins, every write stores the whole value that it made from the one before. */
function storedValueOf(write: Write, history: KeyHistory): Json {
  let value: TypedValue | null = null;
  for (const each of lineageOf(write, history).toReversed()) {
    const op = recordedOperation(each);
    if (op === null || op.f === "get") continue;
    const next = applyWrite(value, op.f === "cas" ? { f: "put", key: op.key, value: op.to } : op);
    if (next.ok) value = next.value;
  }
  return value?.value ?? null;
}

const writesOf = ({ sites, write }: Version, { writes }: KeyHistory) =>
  writes.filter(({ author, atMs }) => sites.includes(author ?? "") && atMs <= write.atMs);

/** Two sites of one side hold the same counts, which shows why merging must not add the copies up. */
function twoCopiesOf(side: Version, history: KeyHistory): readonly Version[] {
  const other = writesOf(side, history).findLast(({ author }) => author !== side.write.author);
  if (other === undefined || !history.copyAfter(other, writesOf(side, history)).includes(side.write))
    return [side];
  return [other, side.write].map((write) => ({ name: null, sites: [write.author ?? ""], write }));
}

/** Null unless the key is a counter that only grows, or a set. */
export function crdtOf(
  versions: readonly Version[],
  history: KeyHistory,
  rest: Pick<Crdt, "atMs" | "didRun" | "omitsEarlier">,
): Crdt | null {
  const [connected, second] = versions.filter(
    ({ sites, write }) => sites.length > 1 && write.f === "increment",
  );
  // The side that wrote last keeps a row of its own, as in the result.
  const others = versions.filter((each) => each !== connected).sort((a, b) => byLwwOrder(a.write, b.write));
  const groups = grouped(connected && !second ? [...others, ...twoCopiesOf(connected, history)] : versions);
  function copyOf({ write }: Version): readonly Write[] {
    const side = versions.find(({ sites }) => sites.includes(write.author ?? ""));
    return history.copyAfter(write, side && writesOf(side, history));
  }
  const copies = groups.map((group) => new Set(group.flatMap(copyOf)));
  const merged = new Set(copies.flatMap((copy) => [...copy]));
  const [first] = merged;
  if (first === undefined) return null;
  const base = { kind: "crdt", key: first.key, ...rest, copies: groups.map(groupOf) } as const;
  if ([...merged].every(({ f, arg }) => f === "increment" && typeof arg === "number" && arg > 0))
    return {
      ...base,
      counts: countsOf(base.copies, copies, merged, connected),
      elements: [],
      moreElements: 0,
    };
  if (![...merged].every(({ f }) => f === "add" || f === "remove")) return null;
  const elements = elementsOf(copies, merged, history).filter(
    ({ value }) => jsonBytes(value) <= maxValueBytes,
  );
  return {
    ...base,
    counts: [],
    elements: elements.slice(0, maxElements),
    moreElements: Math.max(0, elements.length - maxElements),
  };
}

/** Yjs holds a count for each site. With many sites, those of a side are added up. */
function countsOf(
  groups: readonly Group[],
  copies: readonly ReadonlySet<Write>[],
  merged: ReadonlySet<Write>,
  connected: Version | undefined,
): Crdt["counts"] {
  const authors = [...new Set([...merged].map(({ author }) => author ?? ""))];
  const rest = authors.filter((site) => !groups.some(({ sites }) => sites.includes(site)));
  const isConnected = rest.length > 1 && rest.every((site) => connected?.sites.includes(site));
  const name = isConnected ? `${rest.length} more online` : null;
  const sides = [...groups, ...(rest.length === 0 ? [] : [{ name, sites: rest, sides: 1 }])];
  const columns =
    authors.length > maxCityColumns
      ? sides
      : sides.flatMap((side) => {
          const own = side.sites.filter((site) => authors.includes(site));
          // One site may have taken the votes of its whole side.
          return own.length === 1 ? side : own.map((site) => ({ name: null, sites: [site], sides: 1 }));
        });
  return columns.map((column) => {
    const countIn = (copy: ReadonlySet<Write>) =>
      [...copy].reduce(
        (sum, { author, arg }) => (column.sites.includes(author ?? "") ? sum + Number(arg) : sum),
        0,
      );
    return { ...column, byCopy: copies.map(countIn), merged: countIn(merged) };
  });
}

/** An observed-remove set: a removal cancels only the additions that its site held. Contested elements come first. */
function elementsOf(
  copies: readonly ReadonlySet<Write>[],
  merged: ReadonlySet<Write>,
  history: KeyHistory,
): Crdt["elements"] {
  const byElement = new Map<string, Write[]>();
  for (const write of merged)
    byElement.set(canonicalJson(write.arg), [...(byElement.get(canonicalJson(write.arg)) ?? []), write]);
  const isShared = (write: Write) => copies.every((copy) => copy.has(write));
  const elements = [...byElement.values()].map((writes) => {
    const removals = writes
      .filter(({ f }) => f === "remove")
      .map((write) => ({ write, saw: new Set(history.copyAfter(write)) }));
    const standing = (copy: ReadonlySet<Write>) =>
      writes.filter(
        (add) =>
          add.f === "add" &&
          copy.has(add) &&
          !removals.some(({ write, saw }) => copy.has(write) && saw.has(add)),
      );
    const byCopy = copies.map((copy) => {
      const adds = standing(copy);
      if (adds.length > 0) return adds.every(isShared) ? "present" : "added";
      return removals.some(({ write }) => copy.has(write) && !isShared(write)) ? "removed" : "absent";
    });
    return { value: writes[0]?.arg ?? null, byCopy, isKept: standing(merged).length > 0 };
  });
  const interest = ({ byCopy }: Crdt["elements"][number]) =>
    2 * Number(byCopy.includes("removed")) + Number(byCopy.includes("added"));
  return elements
    .filter(({ byCopy }) => byCopy.some((state) => state !== "absent"))
    .sort((a, b) => interest(b) - interest(a));
}
