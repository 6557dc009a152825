import { covers, emptyVector } from "../../cluster/clock/vector";
import { authorOf } from "../../cluster/merge/write";
import { type Arrival, isArrival } from "../../cluster/trace/outcomes";
import { createRecent } from "../../kernel/recent";
import type { DropCause } from "../../protocol/lab/holding";
import type { TraceEvent } from "../../protocol/trace";
import type { Vector } from "../../protocol/vector";
import type { Condition } from "../history/cluster/conditions";
import { areSevered, conditionsDuring, stopOf } from "../history/cluster/conditions";
import { faultIn, lostDiskOf } from "../history/cluster/faults";
import { maxTrackedWrites } from "../history/writes/judge";
import { latestSeen } from "../history/writes/latest-seen";
import { byLwwOrder, type Ranked, rankedIn } from "../history/writes/lww-order";
import { maxArchivedVotes } from "../history/writes/vote-archive";
import { nextKeptIn } from "../history/writes/winners";

/** A vote modelled as a write of a new total to a last-write-wins register. */
type Vote = Ranked & {
  readonly op: string;
  /** On the observer's clock. */
  atMs: number;
  readonly key: string;
  /** What its author had seen. */
  shadow: Vector;
  /** The total that its author incremented. Undefined until the author's trace arrives. */
  over?: Vote | null;
};

/** Computes which votes last-write-wins would keep, whatever the cluster's actual rule. */
export type VotesUnderLww = {
  readonly add: (event: TraceEvent) => void;
  /** The votes included in the final totals. A vote that is `undelivered` replaces no total. */
  readonly kept: (undelivered?: ReadonlySet<string>) => ReadonlySet<string>;
  /** The votes in the total that this one wrote. */
  readonly totalOf: (op: string) => ReadonlySet<string>;
  /** The other votes for a key since `fromMs`, oldest first. Unless `isComplete`, the earliest have been forgotten. */
  readonly dropped: (
    key: string,
    conditions: readonly Condition[],
    undelivered: ReadonlySet<string>,
    fromMs?: number,
  ) => { readonly votes: readonly DroppedVote[]; readonly isComplete: boolean };
};

export type DroppedVote = Pick<DropCause, "kind" | "loser" | "winner"> & {
  readonly op: string;
  /** When both it and its rival had been cast. */
  readonly atMs: number;
};

/** Replays every `increment` as a read-modify-write of the latest total at its site. One total per key survives. */
export function createVotesUnderLww(isNeeded: (op: string) => boolean = () => false): VotesUnderLww {
  /** A vote that replicates after a long partition must not be taken for a new one whose author is silent. */
  const evicted = createRecent<string, Vote>(maxArchivedVotes);
  // An evicted vote skips a predecessor that is not needed, so that the rest of the chain can be collected.
  const votes = createRecent<string, Vote>(maxTrackedWrites, (vote) => {
    const { over = null } = vote;
    vote.over = over === null || isNeeded(over.op) ? over : (over.over ?? null);
    vote.shadow = emptyVector;
    evicted.set(vote.op, vote);
  });
  const shownAt = new Map<string, Map<string, Vote>>();

  function onVote(event: Arrival): void {
    const { kind, op, site, key, atMs, shadow } = event;
    const shown = shownAt.get(site) ?? new Map<string, Vote>();
    shownAt.set(site, shown);
    const known = votes.get(op) ?? evicted.get(op);
    const vote: Vote = known ?? { op, key, shadow, atMs, ...rankedIn(event) };
    if (known === undefined) votes.set(op, vote);
    vote.atMs = Math.min(vote.atMs, atMs);
    if (kind === "append") vote.over ??= shown.get(key) ?? null;
    const before = shown.get(key);
    if (before === undefined || isLater(vote, before)) shown.set(key, vote);
  }

  /**
   * Infers a vote's predecessor when its author's trace is late or, for a closed tab, missing. Otherwise the chain of
   * totals would stop at that vote.
   */
  function inferPredecessor(vote: Vote): Vote | null {
    const isSeen = (other: Vote) =>
      other !== vote && other.key === vote.key && covers(vote.shadow, other.shadow);
    return latestSeen([...votes.entries.values()], isLater, isSeen);
  }
  const predecessorOf = (vote: Vote) => (vote.over === undefined ? inferPredecessor(vote) : vote.over);

  function collect(last: Vote | null, ops = new Set<string>()): ReadonlySet<string> {
    for (let vote = last; vote !== null && !ops.has(vote.op); vote = predecessorOf(vote)) ops.add(vote.op);
    return ops;
  }

  return {
    totalOf: (op) => collect(votes.get(op) ?? null),
    add(event) {
      if (isArrival(event) && event.f === "increment") onVote(event);
      const wiped = lostDiskOf(faultIn(event));
      if (wiped !== null) shownAt.delete(wiped);
    },
    kept(undelivered = new Set()) {
      const kept = new Set<string>();
      const totals = [...shownAt.values()].flatMap((shown) => [...shown.values()]);
      const delivered = totals.filter(({ op }) => !undelivered.has(op)).sort(byLwwOrder);
      for (const last of new Map(delivered.map((vote) => [vote.key, vote])).values()) collect(last, kept);
      return kept;
    },
    dropped(key, conditions, undelivered, fromMs = -Infinity) {
      const all = [...votes.entries.values()].filter(
        (vote) => vote.key === key && vote.atMs >= fromMs && !undelivered.has(vote.op),
      );
      return {
        votes: explainDrops(all, this.kept(undelivered), conditions),
        isComplete: evicted.entries.size === 0,
      };
    },
  };
}

function explainDrops(
  all: readonly Vote[],
  kept: ReadonlySet<string>,
  conditions: readonly Condition[],
): readonly DroppedVote[] {
  const drops = new Map<Vote, DroppedVote>();
  const siteOf = ({ dot }: Vote) => authorOf(dot?.stream ?? "");
  function explain(vote: Vote, rival: Vote): DroppedVote {
    const { op, atMs, over } = vote;
    const drop = { op, atMs: Math.max(atMs, rival.atMs), loser: siteOf(vote), winner: siteOf(rival) };
    if (covers(vote.shadow, rival.shadow)) return { ...drop, kind: "clock" };
    // A page that closed while it was offline may be recorded only as having stopped.
    const wereApart = conditionsDuring(conditions, Math.min(atMs, rival.atMs), drop.atMs).some(
      (now) =>
        areSevered(now, drop.loser, drop.winner) ||
        [drop.loser, drop.winner].some((site) => stopOf(now, site) !== null),
    );
    // Until the sides have merged, a vote still adds to the total that is about to lose.
    const isInherited = over != null && drops.get(over)?.kind === "partition";
    return { ...drop, kind: wereApart || isInherited ? "partition" : "concurrency" };
  }
  for (const [vote, rival] of nextKeptIn(all.toSorted(byLwwOrder), ({ op }) => kept.has(op)))
    drops.set(vote, explain(vote, rival));
  return [...drops.values()];
}

const isLater = (a: Vote, b: Vote) => byLwwOrder(a, b) > 0;
