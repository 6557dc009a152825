/** Fills in the record of a merge: the votes that each side cast apart, and what each rule made of them. */

import type { Side } from "../../cluster/faults/sides";
import type { EventOf } from "../../cluster/trace/outcomes";
import { groupBy, maxBy } from "../../kernel/lists";
import { groupSides, type Merge, type MergeSide } from "../../protocol/lab/merge";
import { type ClusterHistory, generationIn } from "../history/cluster/history";
import type { Judge } from "../history/writes/judge";
import { isLoss } from "../history/writes/key-state";
import { byLwwOrder } from "../history/writes/lww-order";
import type { Divergence } from "../history/writes/sides";
import { isDropped, saw, stampOf, type Write } from "../history/writes/write";
import type { AckedWrite } from "./by-side";
import type { VotesUnderLww } from "./votes";

export type MergeSources = {
  readonly history: ClusterHistory;
  readonly judge: Judge;
  readonly votes: VotesUnderLww;
  /** Acknowledged writes, by operation id. */
  readonly saved: ReadonlyMap<string, AckedWrite>;
  /** The votes acknowledged during a partition, including those too old for the judge. */
  readonly partitionVotes: ReadonlyMap<string, AckedWrite>;
  /** True for a student's write to a key outside the act's task. */
  readonly isOffTask: (write: Write) => boolean;
};

/** `write` is absent once the judge has forgotten it. */
type Vote = { readonly op: string; readonly side: Side | undefined; readonly write?: Write };

type Rules = Record<"lww" | "crdt", (vote: Vote) => boolean>;

/**
 * Null unless several sides saved votes apart. No rule has seen those that are `undelivered`, so they are left out. One
 * that is unconfirmed is not counted either, although its timestamp may decide the winner.
 */
export function mergeOf(
  apart: Divergence | null,
  sources: MergeSources,
  undelivered: ReadonlySet<string>,
): Merge | null {
  if (apart === null) return null;
  const votes = votesOf(apart, sources).filter(({ op }) => !undelivered.has(op));
  const isConfirmed = ({ op }: Vote) => !sources.judge.isUnconfirmed(op);
  const stored = votes.filter(({ side }) => side !== undefined);
  const cast = stored.filter(isConfirmed);
  const bySide = groupBy(cast, ({ side }) => side);
  if (apart.sides.filter((side) => bySide.has(side)).length < 2) return null;

  const { view } = generationIn(sources.history, apart.partition.healedMs ?? Infinity);
  const isQuorum = view?.mode === "quorum";
  const keeps = rulesOf(view, sources, undelivered, lastBeforeLatecomer(votes, apart));
  const totalsOf = (some: readonly Vote[]) => ({
    lww: some.filter(keeps.lww).length,
    crdt: some.filter(keeps.crdt).length,
  });
  const winner = lastOf(stored.filter(keeps.lww));
  const sides = apart.sides.map((side): MergeSide => {
    const own = bySide.get(side) ?? [];
    const { lww, crdt } = totalsOf(own);
    return {
      name: side.name,
      cast: own.length,
      kept: lww,
      crdt,
      ...(winner && apart.sideOf(winner) === side && { hasWon: true }),
      ...(!isQuorum && lastTotalOf(side, stored, winner, keeps, sources)),
    };
  });
  const named = new Set(groupSides(sides).map(({ index }) => index));
  const others = votes.filter(({ side }) => side === undefined);
  const isLater = ({ write }: Vote) => write !== undefined && apart.isLater(write);
  return {
    key: lastOf(cast)?.key,
    isByUpdates: view?.byUpdates === true,
    ...(isQuorum && { isQuorum }),
    cast: cast.length,
    ...totalsOf(cast),
    siblings: sides.map((side) => side.cast).filter((count) => count > 0),
    bySide: sides.map(({ total, ...side }, index) => ({
      ...side,
      ...(total && named.has(index) && { total }),
    })),
    ...(stored.every(isConfirmed) &&
      isWhole(votes, sources) && {
        before: totalsOf(others.filter((vote) => !isLater(vote))),
        after: totalsOf(others.filter(isLater)),
      }),
  };
}

/**
 * The increments of the counter that got the most while apart. One at an active site counts as soon as it is made, even
 * if its tab closes before it reports the reply.
 */
function votesOf(apart: Divergence, sources: MergeSources): Vote[] {
  const { history, judge, saved, partitionVotes, isOffTask } = sources;
  const { first } = generationIn(history, apart.partition.healedMs ?? Infinity);
  const counts = (write: Write) =>
    write.f === "increment" &&
    !isOffTask(write) &&
    write.epoch >= (first?.epoch ?? 0) &&
    (write.era?.mode === "active-active"
      ? !isDropped(write)
      : saved.has(write.op) && judge.write(write.op) === write);
  const counters = [...groupBy(judge.attempts().filter(counts), ({ key }) => key).values()];
  const known = maxBy(counters, (own) => own.filter(apart.sideOf).length) ?? [];
  const forgotten = [...partitionVotes].filter(([op]) => judge.write(op) === undefined);
  return [
    ...forgotten.map(([op, { servedBy, atMs }]) => ({ op, side: apart.sideAt(servedBy, atMs) })),
    ...known.map((write) => ({ op: write.op, side: apart.sideOf(write), write })),
  ];
}

/** A latecomer that votes before it has caught up replaces the merged total, which is no doing of the merge. */
function lastBeforeLatecomer(votes: readonly Vote[], { isByLatecomer }: Divergence): Write | undefined {
  const last = lastOf(votes.filter(({ side }) => side));
  const writes = votes.flatMap(({ write }) => write ?? []);
  const [stale] = writes
    .filter((write) => last && isByLatecomer(write) && !saw(write, last))
    .sort(byLwwOrder);
  return (
    stale &&
    writes
      .filter((write) => byLwwOrder(write, stale) < 0)
      .sort(byLwwOrder)
      .at(-1)
  );
}

/** An active site applies each vote under both rules, so last-write-wins can be replayed. Otherwise the judge knows. */
function rulesOf(
  view: EventOf<"view"> | undefined,
  { judge, votes }: MergeSources,
  undelivered: ReadonlySet<string>,
  last: Write | undefined,
): Rules {
  const { mode, merge = "" } = view ?? {};
  const survives = ({ op }: Vote) => !isLoss(judge.writeOutcomeOf(op));
  const isJudged = mode !== "active-active" && merge.startsWith("lww");
  const replayed = isJudged ? null : last ? votes.totalOf(last.op) : votes.kept(undelivered);
  return {
    lww: replayed ? ({ op }) => replayed.has(op) : survives,
    crdt: merge === "crdt" ? survives : () => true,
  };
}

/**
 * The total that a side brought to the merge, which has all its kept votes. A later one than the `winner` lost only
 * afterwards.
 */
function lastTotalOf(
  side: Side,
  stored: readonly Vote[],
  winner: Write | undefined,
  keeps: Rules,
  { history, votes, judge }: MergeSources,
): Pick<MergeSide, "total" | "overwritten"> {
  const own = stored.filter((vote) => vote.side === side);
  const lastKept = lastOf(own.filter(keeps.lww));
  const last = own
    .flatMap(({ write }) => (write && (!winner || byLwwOrder(write, winner) <= 0) ? write : []))
    .sort(byLwwOrder)
    .findLast(({ op }) => !lastKept || votes.totalOf(op).has(lastKept.op));
  const view = history.views().at(-1);
  if (last === undefined || view === undefined) return {};
  const included = votes.totalOf(last.op);
  const cast = own.filter(({ op }) => !judge.isUnconfirmed(op));
  const overwritten = cast.filter((vote) => !included.has(vote.op) && !keeps.lww(vote)).length;
  return {
    ...(overwritten > 0 && { overwritten }),
    total: {
      sites: [...side.sites],
      before: Math.max(0, included.size - (cast.length - overwritten)),
      ...stampOf(last, view.wallMs - view.atMs),
    },
  };
}

function lastOf(votes: readonly Vote[]): Write | undefined {
  return votes
    .flatMap(({ write }) => write ?? [])
    .sort(byLwwOrder)
    .at(-1);
}

/** False if the counter also holds an earlier system's votes, or is anything but the number of these. */
function isWhole(votes: readonly Vote[], { history, judge }: MergeSources): boolean {
  const isNew = generationIn(history).first?.seed === undefined && judge.forgottenUntilMs() === 0;
  return isNew && votes.every(({ write }) => write?.arg === 1);
}
