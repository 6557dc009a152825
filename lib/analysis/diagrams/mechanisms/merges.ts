/** What last-write-wins and the CRDT make of the same conflicting copies, or of the same votes. */

import { applyWrite } from "../../../cluster/merge/typed-value";
import { canonicalJson, type Json, jsonBytes } from "../../../kernel/json";
import { groupBy } from "../../../kernel/lists";
import type { MechanismOf } from "../../../protocol/lab/mechanism";
import { type DrawnSide, groupSides, type Merge, totalOfSide } from "../../../protocol/lab/merge";
import type { TypedValue } from "../../../protocol/site/replicated-op";
import { recordedOperation } from "../../history/operations";
import { byLwwOrder } from "../../history/writes/lww-order";
import { stampOf, type Write } from "../../history/writes/write";
import type { KeyHistory } from "./copies";
import type { Version } from "./divergence";

type Lww = MechanismOf<"lww">;
type Crdt = MechanismOf<"crdt">;
type Group = Pick<Lww["copies"][number], "name" | "sites" | "sides">;

const maxCopies = 3;
const maxElements = 6;
const maxValueBytes = 2_000;

/** The largest side and the last of the others, in their order. The result has the totals of the whole class. */
function sampleOf(versions: readonly Version[]): readonly Version[] {
  const [largest] = versions.toSorted((a, b) => b.sites.length - a.sites.length);
  const others = versions.filter((each) => each !== largest).slice(1 - maxCopies);
  return versions.filter((each) => each === largest || others.includes(each));
}

const groupOf = ({ name, sites }: Pick<Version, "name" | "sites">): Group => ({
  name,
  sites: [...sites],
  sides: 1,
});

type Context = Pick<Lww, "atMs" | "didRun">;

/** Both rules' diagrams of a merge's votes. The pictures draw `votes`, and programs read the older fields. */
export function votesOf(merge: Merge, atMs: number, rule: string, originMs: number): readonly (Lww | Crdt)[] {
  const { key = "", before } = merge;
  const sides = groupSides(merge.bySide);
  const copyOf = ({ name, total }: DrawnSide) =>
    groupOf({ name: total?.sites.length === 1 ? null : name, sites: total?.sites ?? [] });
  const shared = (kind: "lww" | "crdt") => ({
    key,
    atMs,
    didRun: rule === kind,
    votes: { sides, ...(before && { before: before[kind] }) },
    ...(!before && { omitsEarlier: true as const }),
  });
  const copies = sides
    .flatMap((side) => {
      const { total, cast, kept, hasWon } = side;
      if (total === undefined) return [];
      const { stampMs, skewMs } = total;
      const value = totalOfSide(side) ?? 0;
      return { ...copyOf(side), value, stampMs, skewMs, ...(!hasWon && { lostVotes: cast - kept }) };
    })
    .sort(
      (a, b) =>
        Number(a.lostVotes === undefined) - Number(b.lostVotes === undefined) || a.stampMs - b.stampMs,
    );
  const otherLostVotes = copies.reduce((left, { lostVotes = 0 }) => left - lostVotes, merge.cast - merge.lww);
  const counts = sides.map((side) => {
    const merged = side.crdt ?? side.cast;
    return { ...copyOf(side), byCopy: sides.map((each) => (each === side ? merged : 0)), merged };
  });
  const common = before?.crdt ?? 0;
  if (common > 0)
    counts.unshift({
      ...groupOf({ name: "Before", sites: [] }),
      byCopy: sides.map(() => common),
      merged: common,
    });
  return [
    { kind: "lww", ...shared("lww"), originMs, copies, ...(otherLostVotes > 0 && { otherLostVotes }) },
    { kind: "crdt", ...shared("crdt"), copies: sides.map(copyOf), counts, elements: [], moreElements: 0 },
  ];
}

export function lwwOf(
  versions: readonly Version[],
  history: KeyHistory,
  rest: Context & { readonly originMs: number },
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
  const copies = sampleOf(ordered).map((latest) => {
    const write = written(latest);
    return {
      ...groupOf(latest),
      value: storedValueOf(write, history),
      ...stampOf(write, rest.originMs),
      ...(latest !== winner && included.has(write) && { isIncluded: true as const }),
    };
  });
  const isSmall = copies.every(({ value }) => jsonBytes(value) <= maxValueBytes);
  if (!isSmall) return null;
  return {
    kind: "lww",
    key: winner.write.key,
    ...rest,
    copies,
    ...(versions.length > copies.length && { sampledFrom: versions.length }),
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

/** Null unless the key is a set. */
export function crdtOf(versions: readonly Version[], history: KeyHistory, rest: Context): Crdt | null {
  const copyOf = (version: Version) => new Set(history.copyAfter(version.write, writesOf(version, history)));
  const merged = new Set(versions.flatMap((version) => [...copyOf(version)]));
  const [first] = merged;
  if (first === undefined || ![...merged].every(({ f }) => f === "add" || f === "remove")) return null;
  const sample = sampleOf(versions);
  const copies = sample.map(copyOf);
  const elements = elementsOf(copies, merged, history).filter(
    ({ value }) => jsonBytes(value) <= maxValueBytes,
  );
  return {
    kind: "crdt",
    key: first.key,
    ...rest,
    copies: sample.map(groupOf),
    ...(versions.length > sample.length && { sampledFrom: versions.length }),
    counts: [],
    elements: elements.slice(0, maxElements),
    moreElements: Math.max(0, elements.length - maxElements),
  };
}

/** An observed-remove set: a removal cancels only the additions that its site held. Contested elements come first. */
function elementsOf(
  copies: readonly ReadonlySet<Write>[],
  merged: ReadonlySet<Write>,
  history: KeyHistory,
): Crdt["elements"] {
  const byElement = groupBy(merged, ({ arg }) => canonicalJson(arg));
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
