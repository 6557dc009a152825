/** What last-write-wins and the CRDT make of the same conflicting copies. */

import { applyWrite } from "../../../cluster/merge/typed-value";
import { canonicalJson, type Json, jsonBytes } from "../../../kernel/json";
import type { MechanismOf } from "../../../protocol/lab/mechanism";
import type { TypedValue } from "../../../protocol/site/replicated-op";
import { recordedOperation } from "../../history/operations";
import { byLwwOrder } from "../../history/writes/lww-order";
import { siteOf, type Write } from "../../history/writes/write";
import type { KeyHistory } from "./copies";
import type { Version } from "./divergence";

type Lww = MechanismOf<"lww">;
type Crdt = MechanismOf<"crdt">;
type Group = Pick<Lww["copies"][number], "name" | "sites" | "sides">;

const maxCopies = 3;
const maxColumns = 5;
const maxElements = 6;
const maxValueBytes = 2_000;
/** A smaller difference between a timestamp and the real time may be an error of measurement. */
const noticeableSkewMs = 500;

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
  const copies = sampleOf(ordered).map((latest) => {
    const write = written(latest);
    const stampMs = write.wallMs - rest.originMs;
    const lost = latest === winner ? undefined : lostVotesAt(latest.sites[0] ?? "");
    return {
      ...groupOf(latest),
      value: storedValueOf(write, history),
      stampMs,
      ...(Math.abs(stampMs - write.atMs) >= noticeableSkewMs + write.errMs && {
        skewMs: stampMs - write.atMs,
      }),
      ...(lost !== undefined && { lostVotes: lost }),
      ...(latest !== winner && included.has(write) && { isIncluded: true as const }),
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
    ...(versions.length > copies.length && { sampledFrom: versions.length }),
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

/** Null unless the key is a counter that only grows, or a set. */
export function crdtOf(
  versions: readonly Version[],
  history: KeyHistory,
  rest: Pick<Crdt, "atMs" | "didRun" | "omitsEarlier">,
): Crdt | null {
  const copyOf = (version: Version) => new Set(history.copyAfter(version.write, writesOf(version, history)));
  const held = versions.map((version) => ({ ...version, copy: copyOf(version) }));
  const merged = new Set(held.flatMap(({ copy }) => [...copy]));
  const [first] = merged;
  if (first === undefined) return null;
  const base = { kind: "crdt", key: first.key, ...rest } as const;
  if ([...merged].every(({ f, arg }) => f === "increment" && typeof arg === "number" && arg > 0))
    return { ...base, ...countsOf(held, merged, history), elements: [], moreElements: 0 };
  if (![...merged].every(({ f }) => f === "add" || f === "remove")) return null;
  const sample = sampleOf(versions);
  const copies = sample.map(copyOf);
  const elements = elementsOf(copies, merged, history).filter(
    ({ value }) => jsonBytes(value) <= maxValueBytes,
  );
  return {
    ...base,
    copies: sample.map(groupOf),
    ...(versions.length > sample.length && { sampledFrom: versions.length }),
    counts: [],
    elements: elements.slice(0, maxElements),
    moreElements: Math.max(0, elements.length - maxElements),
  };
}

/**
 * A few sites' copies of one another's counts. It prefers sites that also voted before the partition: the other sides
 * have an older count for those, which shows that merging takes the larger one and does not add them.
 */
function countsOf(
  sides: readonly (Version & { readonly copy: ReadonlySet<Write> })[],
  merged: ReadonlySet<Write>,
  history: KeyHistory,
): Pick<Crdt, "copies" | "counts" | "sampledFrom"> {
  const countIn = (copy: Iterable<Write>, site: string) =>
    [...copy].reduce((sum, write) => (siteOf(write) === site ? sum + Number(write.arg) : sum), 0);
  const authors: readonly string[] = [...new Set([...merged].map(siteOf))];
  const overtaken = new Set(
    authors.filter((site) => new Set(sides.map(({ copy }) => countIn(copy, site)).filter(Boolean)).size > 1),
  );
  const byInterest = (a: string, b: string) => Number(overtaken.has(b)) - Number(overtaken.has(a));
  const rows = sides
    .toSorted((a, b) => b.sites.length - a.sites.length || b.copy.size - a.copy.size)
    .map((side) => {
      const own = writesOf(side, history);
      const write = own.findLast(({ author }) => overtaken.has(author ?? "")) ?? side.write;
      return { site: write.author ?? "", copy: history.copyAfter(write, own) };
    })
    .sort((a, b) => byInterest(a.site, b.site))
    .slice(0, maxCopies);
  const columns = new Set([
    ...rows.map(({ site }) => site),
    ...(authors.length <= maxColumns ? authors : []),
  ]);
  const counts = [...columns].flatMap((site) => {
    const byCopy = rows.map(({ copy }) => countIn(copy, site));
    const highest = Math.max(...byCopy);
    // Its latest count may be in a copy that is not shown.
    if (highest < countIn(merged, site) && !rows.some((row) => row.site === site)) return [];
    return { ...groupOf({ name: null, sites: [site] }), byCopy, merged: highest };
  });
  return {
    copies: rows.map(({ site }) => groupOf({ name: null, sites: [site] })),
    counts,
    ...(counts.length < authors.length && { sampledFrom: authors.length }),
  };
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
