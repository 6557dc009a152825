import { covers } from "../../clock/vector";
import type { TraceEvent } from "../../protocol/trace";
import type { Vector } from "../../protocol/vector";
import { type Arrival, isArrival } from "../outcomes";
import { createRecent } from "../recent";
import { maxTrackedWrites } from "../writes/judge";
import { latestSeen } from "../writes/latest-seen";
import { maxArchivedVotes } from "../writes/vote-archive";

/** A vote modelled as a write of a new total to a last-write-wins register. */
type Vote = {
  readonly op: string;
  readonly wallMs: number;
  /** Breaks timestamp ties. */
  readonly author: string;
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
};

/** Replays every `increment` as a read-modify-write of the latest total at its site. One total per key survives. */
export function createVotesUnderLww(isNeeded: (op: string) => boolean = () => false): VotesUnderLww {
  /** A vote that replicates after a long partition must not be taken for a new one whose author is silent. */
  const evicted = createRecent<string, Vote>(maxArchivedVotes);
  // An evicted vote skips a predecessor that is not needed, so that the rest of the chain can be collected.
  const votes = createRecent<string, Vote>(maxTrackedWrites, (vote) => {
    const { over = null } = vote;
    vote.over = over === null || isNeeded(over.op) ? over : (over.over ?? null);
    vote.shadow = {};
    evicted.set(vote.op, vote);
  });
  const latest = new Map<string, Vote>();
  const shownAt = new Map<string, Map<string, Vote>>();

  function onVote({ kind, op, site, key, wallMs, stream, shadow }: Arrival): void {
    const shown = shownAt.get(site) ?? new Map<string, Vote>();
    shownAt.set(site, shown);
    const known = votes.get(op) ?? evicted.get(op);
    const vote: Vote = known ?? { op, key, shadow, wallMs, author: stream ?? site };
    if (known === undefined) votes.set(op, vote);
    if (kind === "append") vote.over ??= shown.get(key) ?? null;
    for (const register of [shown, latest]) {
      const before = register.get(key);
      if (before === undefined || isLater(vote, before)) register.set(key, vote);
    }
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

  return {
    add(event) {
      if (isArrival(event) && event.f === "increment") onVote(event);
    },
    kept(undelivered = new Set()) {
      const kept = new Set<string>();
      const latestDelivered = (key: string) =>
        [...shownAt.values()]
          .flatMap((shown) => shown.get(key) ?? [])
          .filter(({ op }) => !undelivered.has(op))
          .reduce<Vote | null>((a, b) => (a === null || isLater(b, a) ? b : a), null);
      for (const last of latest.values())
        for (
          let vote = undelivered.has(last.op) ? latestDelivered(last.key) : last;
          vote !== null && !kept.has(vote.op);
          vote = predecessorOf(vote)
        )
          kept.add(vote.op);
      return kept;
    },
  };
}

function isLater(a: Vote, b: Vote): boolean {
  if (a.wallMs !== b.wallMs) return a.wallMs > b.wallMs;
  // A site that serves many clients can take two votes within a millisecond.
  return a.author === b.author ? !covers(b.shadow, a.shadow) : a.author > b.author;
}
