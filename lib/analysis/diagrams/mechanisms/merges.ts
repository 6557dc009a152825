/** What last-write-wins and the CRDT make of the same conflicting copies, or of the same votes. */

import { applyWrite } from "../../../cluster/merge/typed-value";
import { canonicalJson, type Json, jsonBytes } from "../../../kernel/json";
import { groupBy } from "../../../kernel/lists";
import type { MechanismOf } from "../../../protocol/lab/mechanism";
import { groupSides, type Merge } from "../../../protocol/lab/merge";
import type { TypedValue } from "../../../protocol/site/replicated-op";
import { recordedOperation } from "../../history/operations";
import { byLwwOrder } from "../../history/writes/lww-order";
import { stampOf, type Write } from "../../history/writes/write";
import type { KeyHistory } from "./copies";
import type { Version } from "./divergence";

type Lww = MechanismOf<"lww">;
type Crdt = MechanismOf<"crdt">;

const maxCopies = 3;
const maxElements = 6;
const maxValueBytes = 2_000;

/** The largest side and the last of the others, in their order. The result has the totals of the whole class. */
function sampleVersions(versions: readonly Version[]): readonly Version[] {
  const [largest] = versions.toSorted((a, b) => b.sites.length - a.sites.length);
  const others = versions.filter((each) => each !== largest).slice(1 - maxCopies);
  return versions.filter((each) => each === largest || others.includes(each));
}

const labelCopy = ({ name, sites }: Version) => ({ name, sites: [...sites] });

type Context = Pick<Lww, "atMs" | "didRun">;

/** Both rules' diagrams of a merge's votes. */
export function drawVotes({ key = "", before, bySide }: Merge, atMs: number, rule: string, originMs: number) {
  const under = (drawn: "lww" | "crdt") => ({
    key,
    atMs,
    didRun: rule === drawn,
    sides: groupSides(bySide),
    ...(before && { before: before[drawn] }),
  });
  return [
    { kind: "lww-votes", ...under("lww"), originMs },
    { kind: "crdt-votes", ...under("crdt") },
  ] as const;
}

export function drawLww(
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
  const included = new Set(traceLineage(written(winner), history));
  const copies = sampleVersions(ordered).map((latest) => {
    const write = written(latest);
    return {
      ...labelCopy(latest),
      value: rebuildValue(write, history),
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
function traceLineage(write: Write, { latestBefore }: KeyHistory): readonly Write[] {
  const lineage = new Set<Write>();
  for (let each: Write | undefined = write; each && !lineage.has(each); each = latestBefore(each)) {
    lineage.add(each);
    if (each.f === "put" || each.f === "cas" || each.f === "delete") break;
  }
  return [...lineage];
}

/** Under last-write-wins, every write stores the whole value that it made from the one before. */
function rebuildValue(write: Write, history: KeyHistory): Json {
  let value: TypedValue | null = null;
  for (const each of traceLineage(write, history).toReversed()) {
    const op = recordedOperation(each);
    if (op === null || op.f === "get") continue;
    const next = applyWrite(value, op.f === "cas" ? { f: "put", key: op.key, value: op.to } : op);
    if (next.ok) value = next.value;
  }
  return value?.value ?? null;
}

const ownWrites = ({ sites, write }: Version, { writes }: KeyHistory) =>
  writes.filter(({ author, atMs }) => sites.includes(author ?? "") && atMs <= write.atMs);

/** Null unless the key is a set. */
export function drawCrdt(versions: readonly Version[], history: KeyHistory, rest: Context): Crdt | null {
  const heldWrites = (version: Version) =>
    new Set(history.copyAfter(version.write, ownWrites(version, history)));
  const merged = new Set(versions.flatMap((version) => [...heldWrites(version)]));
  const [first] = merged;
  if (first === undefined || ![...merged].every(({ f }) => f === "add" || f === "remove")) return null;
  const sample = sampleVersions(versions);
  const copies = sample.map(heldWrites);
  const elements = compareElements(copies, merged, history).filter(
    ({ value }) => jsonBytes(value) <= maxValueBytes,
  );
  return {
    kind: "crdt",
    key: first.key,
    ...rest,
    copies: sample.map(labelCopy),
    ...(versions.length > sample.length && { sampledFrom: versions.length }),
    elements: elements.slice(0, maxElements),
    moreElements: Math.max(0, elements.length - maxElements),
  };
}

/** An observed-remove set: a removal cancels only the additions that its site held. Contested elements come first. */
function compareElements(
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
