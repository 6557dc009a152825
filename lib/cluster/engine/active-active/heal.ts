import type { SiteId } from "../../../protocol/ids";
import type { Vector } from "../../../protocol/vector";
import type { LoggedOp } from "../../merge/op-log";
import { authorOf } from "../../merge/write";
import type { Site } from "../site";
import { maxBufferedOps, type ReplicaState } from "./state";

/**
 * A site's progress after links come up (M27). First it waits for each author's own writes. Then it fills the
 * remaining gaps from one peer at a time, and the heal ends when no peer is known to have more.
 */
type Heal = {
  readonly isActive: () => boolean;
  /** Stays true just after the last answer, since links come up one by one and gaps have yet to be filled. */
  readonly expectsAnswers: () => boolean;
  /** When the last author answered. Null while one has yet to. */
  readonly answeredAt: () => number | null;
  readonly expectAuthor: (author: SiteId) => void;
  readonly forgetAuthor: (author: SiteId) => void;
  /** One batch of an author's answer has arrived, and `remaining` will follow. */
  readonly onBatch: (author: SiteId, remaining: number) => void;
  /** An author with nothing to send does not answer, so its digest ends the wait. */
  readonly onDigest: (author: SiteId, seen: Vector) => void;
  /** Remembers a peer that may be able to fill a gap. */
  readonly addSource: (peer: SiteId) => void;
  /** The peer to ask now, if any. */
  readonly takeSource: (isUseful: (peer: SiteId) => boolean) => SiteId | undefined;
};

/** A site stops waiting once no author has answered for this long. The whole pod's answers share one radio. */
const authorTimeoutMs = 1_000;

export function createHeal(site: Site, replica: ReplicaState): Heal {
  const authors = new Set<SiteId>();
  const sources = new Set<SiteId>();
  let progressMono = Number.NEGATIVE_INFINITY;
  let isActive = false;

  return {
    isActive: () => isActive,
    expectsAnswers: () => authors.size > 0 || site.now.mono - progressMono < authorTimeoutMs,
    answeredAt: () => (authors.size > 0 ? null : progressMono),
    expectAuthor(author) {
      if (authors.size === 0) progressMono = site.now.mono;
      authors.add(author);
      isActive = true;
    },
    forgetAuthor: (author) => authors.delete(author),
    onBatch(author, remaining) {
      progressMono = site.now.mono;
      if (remaining === 0) authors.delete(author);
    },
    onDigest(author, seen) {
      if (!authors.has(author)) return;
      const ours = replica.store.seen();
      const hasMore = Object.entries(seen).some(
        ([stream, seq]) => seq > (ours[stream] ?? 0) && authorOf(stream) === author,
      );
      if (!hasMore) authors.delete(author);
    },
    addSource: (peer) => sources.add(peer),
    takeSource(isUseful) {
      if (authors.size > 0 && site.now.mono - progressMono < authorTimeoutMs) return undefined;
      authors.clear();
      for (const peer of sources)
        if (site.linkUp.get(peer) === false || !isUseful(peer)) sources.delete(peer);
      isActive = sources.size > 0;
      // At random, so that the whole pod does not download from one phone.
      const source = isActive ? [...sources][site.random.below(sources.size)] : undefined;
      if (source !== undefined) sources.delete(source);
      return source;
    },
  };
}

/**
 * The part of a peer's missing writes that their author sends. Null leaves them all to a single source: a snapshot is
 * needed only once, and a long backlog out of causal order would overflow the inbox and take Yjs quadratic time.
 */
export function authorsShare(
  author: SiteId,
  missing: readonly LoggedOp[] | "copy",
): readonly LoggedOp[] | null {
  if (missing === "copy") return null;
  const own = missing.filter(({ op }) => op.origin === author);
  return missing.length > maxBufferedOps && own.length < missing.length ? null : own;
}
