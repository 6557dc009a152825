import type { SiteId } from "../../protocol/ids";
import type { Write } from "../../protocol/site/merge-full-sync";
import { incarnationsPerSite, type ReplicatedOp } from "../../protocol/site/replicated-op";
import type { Vector } from "../../protocol/vector";
import { compareHlc } from "../clock/hlc";

/** Packs a site's pod index and the incarnation that created its disk. See `actorSchema`. */
export function actorOf(index: number, incarnation: number): number {
  return (index + 1) * incarnationsPerSite + (incarnation % incarnationsPerSite);
}

/** An actor's stream name in version vectors. For a site's first disk it is just the site id. */
export function streamOf(origin: SiteId, actor: number): string {
  const incarnation = actor % incarnationsPerSite;
  return incarnation === 1 ? origin : `${origin}#${incarnation}`;
}

/** The site that writes, or wrote, a stream. */
export function authorOf(stream: string): SiteId {
  const end = stream.indexOf("#");
  return (end === -1 ? stream : stream.slice(0, end)) as SiteId;
}

/** The metadata that rules and receipts retain for an applied write. */
export function writeOf(op: ReplicatedOp): Write {
  const { opId, seq, origin: site, wallMs, hlc, shadow, edits } = op;
  const stream = streamOf(site, op.actor);
  if (edits === undefined) return { opId, stream, seq, site, wallMs, hlc, shadow };
  return { opId, stream, seq, site, wallMs, hlc, shadow, edits };
}

/** True if the version vector `past` covers `write`. */
export function hasSeen(past: Vector, write: Write): boolean {
  return (past[write.stream] ?? 0) >= write.seq;
}

/** The final tie-break of every order: stream name, then sequence number. */
export function compareDots(a: Pick<Write, "stream" | "seq">, b: typeof a): number {
  return a.stream < b.stream ? -1 : a.stream > b.stream ? 1 : a.seq - b.seq;
}

/** The fields that decide whether a tombstone can be purged. */
export type TombstoneStamp = Pick<Write, "stream" | "seq" | "wallMs">;

/**
 * Which writes the receiver (`here`) and sender (`there`) of a snapshot have seen. A write that a site has seen but
 * no longer stores was replaced or deleted there, and must not be resurrected.
 */
export type Knowledge = {
  readonly here: (write: Write) => boolean;
  readonly there: (write: Write) => boolean;
};

/** Predicate for the writes that `seen` covers. A site that `isEmpty` has not even seen the seeded data. */
export function knownBy(seen: Vector, isEmpty: boolean): (write: Write) => boolean {
  return ({ stream, seq }) => !isEmpty && seq <= (seen[stream] ?? 0);
}

type HlcRanked = Pick<Write, "hlc" | "site" | "stream" | "seq">;

/**
 * Last write wins by the hybrid logical clock, ordered `(l, c, site)` as CockroachDB stamps its values: a
 * write always beats one that it has seen; between concurrent ones the clocks still decide. Positive
 * when `a` wins.
 */
export function compareLwwHlc(a: HlcRanked, b: HlcRanked): number {
  const byClock = compareHlc(a.hlc, b.hlc);
  if (byClock !== 0) return byClock;
  if (a.site !== b.site) return a.site < b.site ? -1 : 1;
  return compareDots(a, b);
}
