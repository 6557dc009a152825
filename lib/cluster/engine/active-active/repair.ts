import type { SiteId } from "../../../protocol/ids";
import type { SiteMessage, SiteMessageOf } from "../../../protocol/site/message";
import type { Vector } from "../../../protocol/vector";
import { covers } from "../../clock/vector";
import type { LoggedOp } from "../../merge/op-log";
import type { MergeStore } from "../../merge/store";
import { isQueued } from "../capacity";
import { createPartners, roundsForAll } from "../partners";
import { type Site, send, setTimer, whenDurable } from "../site";
import { authorsShare, createHeal } from "./heal";
import { collectMs, createHealSchedule } from "./heal-schedule";
import type { ClockOffsetGuard } from "./offset";
import { batchesOf, type Outbox, opsOf } from "./outbox";
import { type ReplicaState, writeKey } from "./state";
import { dataDigestOf, type TombstoneGc } from "./tombstone-gc";

/** Anti-entropy: sites exchange version vectors and send each other the missing writes. */
export type Repair = {
  /** Sends a digest that requests missing writes. Rate-limited. */
  readonly requestMissing: (peer: SiteId) => void;
  /** Asks a peer for its own writes when its link comes up. */
  readonly onLink: (peer: SiteId, up: boolean) => void;
  readonly expectsAnswers: () => boolean;
  /** Sends the requests to authors, and the answers as an author, that have been collected. */
  readonly flush: () => void;
  /** Call after the batch has been applied. */
  readonly onAuthorBatch: (from: SiteId, remaining: number) => void;
  /** During a heal, asks the next peer unless an answer is still expected. */
  readonly fillGaps: () => void;
  /** Sends digests to this round's partners, ignoring the rate limit. */
  readonly round: () => void;
  readonly onDigest: (from: SiteId, message: SiteMessageOf<"digest">) => void;
  /** Notes that a peer is answering a request, and more may follow. */
  readonly onAnswer: () => void;
};

/** Minimum gap between requests, so that a burst of reordered datagrams triggers only one. */
const askEveryMs = 100;
/** In a large pod or a heal, peers would send the same writes, so another is asked only after this much silence. */
const answerMs = 500;
/** Minimum gap between snapshots to one peer. Its next digest requests whatever it still lacks. */
const copyEveryMs = 2_000;

/** Also relays other sites' writes, so gossip routes around a cut link. */
export function createRepair(
  site: Site,
  replica: ReplicaState,
  outbox: Outbox,
  offset: ClockOffsetGuard,
  tombstoneGc: TombstoneGc,
): Repair {
  const requestedMono = new Map<SiteId, number>();
  const copiedMono = new Map<SiteId, number>();
  const authorsToAsk = new Set<SiteId>();
  /** The batches of its own writes that this site has yet to send to each peer. */
  const shares = new Map<SiteId, readonly SiteMessageOf<"ops">[]>();
  const partners = createPartners(site);
  const heal = createHeal(site, replica);
  const schedule = createHealSchedule(site, replica);
  let answeredMono = Number.NEGATIVE_INFINITY;
  const isLarge = () => roundsForAll(site) > 1;
  /** A hidden tab does not wait, because its timers may take a second. */
  const isPaced = () => isLarge() && !site.hidden;
  const isAnswerOver = () => site.now.mono - answeredMono >= answerMs;

  /** True at most once per `everyMs` for each peer. */
  function isDue(last: Map<SiteId, number>, peer: SiteId, everyMs: number): boolean {
    if (site.now.mono - (last.get(peer) ?? Number.NEGATIVE_INFINITY) < everyMs) return false;
    last.set(peer, site.now.mono);
    return true;
  }

  /** Waits for the disk: after a crash, a lost write's sequence number would be reused. */
  function sendDurable(peer: SiteId, message: SiteMessage, lane: "replication" | "stream"): void {
    whenDurable(site, () => send(site, peer, message, lane));
  }

  function sendDigest(peer: SiteId, wants: "all" | "own" | "nothing"): void {
    requestedMono.set(peer, site.now.mono);
    const { generation } = site;
    sendDurable(
      peer,
      {
        type: "digest",
        generation,
        seen: replica.store.seen(),
        hlc: replica.store.hlc(),
        wallMs: site.now.wall,
        stream: replica.store.stream,
        ...tombstoneGc.digestFields(),
        ...(wants !== "all" && { wants }),
      },
      wants === "own" ? "stream" : "replication",
    );
  }

  function sendSnapshot(peer: SiteId): void {
    if (!isDue(copiedMono, peer, copyEveryMs)) return;
    const { generation, leadership } = site;
    const copy = replica.store.copy();
    sendDurable(peer, { type: "copy", epoch: leadership.epoch, generation, copy }, "stream");
  }

  function answer(peer: SiteId, missing: ReturnType<MergeStore["missingFor"]>): void {
    const { generation } = site;
    if (missing === "copy") {
      sendSnapshot(peer);
      return;
    }
    for (const batch of batchesOf(missing)) {
      sendDurable(peer, { type: "ops", generation, ops: opsOf(batch) }, "stream");
    }
  }

  function answerAsAuthor(peer: SiteId, seen: Vector): void {
    schedule.onRequest(peer, seen);
    shares.set(peer, toMessages(authorsShare(site.identity.site, replica.store.missingFor(seen))));
    flushAfter(collectMs);
  }

  /** Equal messages that one step sends in a row are compressed once, and uploaded to the relay once. */
  function flushAfter(ms: number): void {
    if (!isPaced()) flush();
    else if (ms === 0 || authorsToAsk.size + shares.size === 1) setTimer(site, "ship", ms);
  }

  function flush(): void {
    for (const author of authorsToAsk) sendDigest(author, "own");
    authorsToAsk.clear();
    while (shares.size > 0) {
      const writes = [...shares.values()].reduce((sum, [next]) => sum + (next?.ops.length ?? 0), 0);
      const waitMs = isPaced() && writes > 0 ? schedule.answerAt(writes) - site.now.mono : 0;
      if (waitMs > 0) {
        setTimer(site, "ship", Math.ceil(waitMs));
        return;
      }
      sendNextBatches();
      schedule.onSent(writes);
    }
  }

  /** Peers that lack the same writes are sent them in a row. */
  function sendNextBatches(): void {
    const firstSeqOf = ([next]: readonly SiteMessageOf<"ops">[]) => next?.ops[0]?.seq ?? 0;
    for (const [peer, [next, ...rest]] of [...shares].sort(([, a], [, b]) => firstSeqOf(b) - firstSeqOf(a))) {
      if (next !== undefined) sendDurable(peer, next, "stream");
      if (rest.length > 0) shares.set(peer, rest);
      else shares.delete(peer);
    }
  }

  /** An empty batch tells the peer to stop waiting for this author. */
  function toMessages(share: readonly LoggedOp[] | null) {
    const { generation } = site;
    const batches = share === null ? [[]] : batchesOf(share);
    return batches.map((batch, index) => {
      const remaining = batches.length - 1 - index;
      return { type: "ops", generation, ops: opsOf(batch), remaining } as const;
    });
  }

  /**
   * The writes a peer lacks. While it is keeping up with this site's stream, that stream is left out: the latest
   * writes are in flight, and the next message reveals any gap.
   */
  function findMissingOps(peer: SiteId, seen: Vector): ReturnType<MergeStore["missingFor"]> {
    const { stream, seen: ours, missingFor } = replica.store;
    const before = replica.peerDigests.get(peer)?.seen[stream] ?? 0;
    const isFlowing = !outbox.isEmpty() && (seen[stream] ?? 0) > before;
    return missingFor(isFlowing ? { ...seen, [stream]: ours()[stream] ?? 0 } : seen);
  }

  function requestAll(peer: SiteId): void {
    answeredMono = site.now.mono;
    sendDigest(peer, "all");
  }

  function requestMissing(peer: SiteId): void {
    if (heal.isActive()) heal.addSource(peer);
    else if (isLarge() ? isAnswerOver() : isDue(requestedMono, peer, askEveryMs)) requestAll(peer);
  }

  /** True if the peer has writes that this site lacks, or needs a digest to finish joining. */
  function isWorthAsking(peer: SiteId): boolean {
    const digest = replica.peerDigests.get(peer);
    return (
      digest !== undefined && (digest.isJoining || !isOnlyLagging(site, replica.store.seen(), digest.seen))
    );
  }

  function fillGaps(): void {
    if (!heal.isActive() || !isAnswerOver()) return;
    if (isLarge() && site.now.mono < schedule.askAt(heal.answeredAt())) return;
    const source = heal.takeSource(isWorthAsking);
    if (source !== undefined) requestAll(source);
  }

  return {
    requestMissing,
    fillGaps,
    flush,
    expectsAnswers: heal.expectsAnswers,
    onLink(peer, up) {
      if (up) {
        heal.expectAuthor(peer);
        authorsToAsk.add(peer);
        flushAfter(0);
      } else heal.forgetAuthor(peer);
    },
    onAuthorBatch(from, remaining) {
      heal.onBatch(from, remaining);
      fillGaps();
    },
    round() {
      for (const peer of partners.next()) sendDigest(peer, isLarge() || heal.isActive() ? "nothing" : "all");
    },
    onAnswer() {
      answeredMono = site.now.mono;
    },
    onDigest(from, message) {
      const { seen, wallMs, stream, stampsFrom, isJoining, wants } = message;
      const missing = wants === undefined ? findMissingOps(from, seen) : [];
      replica.peerDigests.set(from, {
        stream,
        seen,
        stampsFrom: stampsFrom ?? null,
        isJoining: isJoining === true,
      });
      offset.compare(from, wallMs);
      tombstoneGc.onDigest(message);
      if (wants === "own") answerAsAuthor(from, seen);
      else answer(from, missing);
      // The peer noticed the link first, and this site's own request is about to follow.
      if (wants === "own" && site.linkUp.get(from) === false) heal.expectAuthor(from);
      else heal.onDigest(from, seen);
      if (isWorthAsking(from)) requestMissing(from);
      else if (hasDiverged(replica, message)) sendSnapshot(from);
      fillGaps();
    },
  };
}

/** Same writes but different data: one site purged a tombstone that the other never saw. */
function hasDiverged(replica: ReplicaState, { seen, data }: SiteMessageOf<"digest">): boolean {
  const ours = replica.store.seen();
  return data !== undefined && covers(ours, seen) && covers(seen, ours) && data !== dataDigestOf(replica);
}

/** True if the latest writes that a peer has seen are applied or queued here, so that asking would only repeat them. */
function isOnlyLagging(site: Site, ours: Vector, theirs: Vector): boolean {
  return Object.entries(theirs).every(
    ([stream, seq]) => seq <= (ours[stream] ?? 0) || isQueued(site, writeKey(stream, seq)),
  );
}
