import { covers } from "../../clock/vector";
import type { MergeStore } from "../../merge/store";
import type { SiteId } from "../../protocol/ids";
import type { SiteMessage, SiteMessageOf } from "../../protocol/site/message";
import type { Vector } from "../../protocol/vector";
import { isQueued } from "../capacity";
import { createPartners, roundsForAll } from "../partners";
import { type Site, send, whenDurable } from "../site";
import type { ClockOffsetGuard } from "./offset";
import { batchesOf, type Outbox, opsOf } from "./outbox";
import { type ReplicaState, writeKey } from "./state";
import { dataDigestOf, type TombstoneGc } from "./tombstone-gc";

/** Anti-entropy: sites exchange version vectors and send each other the missing writes. */
export type Repair = {
  /** Sends a digest that requests missing writes. Rate-limited. */
  readonly requestMissing: (peer: SiteId) => void;
  /** The link to a peer has come up. */
  readonly onLinkUp: (peer: SiteId) => void;
  /** Sends digests to this round's partners, ignoring the rate limit. */
  readonly round: () => void;
  readonly onDigest: (from: SiteId, message: SiteMessageOf<"digest">) => void;
  /** Notes that a peer is answering a request, and more may follow. */
  readonly onAnswer: () => void;
};

/** Minimum gap between requests, so that a burst of reordered datagrams triggers only one. */
const askEveryMs = 100;
/** In a large pod every peer would send the same writes, so another is asked only after this long without a reply. */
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
  const partners = createPartners(site);
  let answeredMono = Number.NEGATIVE_INFINITY;
  const isLarge = () => roundsForAll(site) > 1;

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

  /** In a large pod periodic digests only advertise; a site that is behind pulls from one sender. */
  function sendDigest(peer: SiteId, asks: boolean): void {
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
        ...(!asks && { asks }),
      },
      "replication",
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

  /**
   * The writes a peer lacks. While it is keeping up with this site's stream, that stream is left out: the latest
   * writes are in flight, and the next message reveals any gap.
   */
  function missingAt(peer: SiteId, seen: Vector): ReturnType<MergeStore["missingFor"]> {
    const { stream, seen: ours, missingFor } = replica.store;
    const before = replica.peerDigests.get(peer)?.seen[stream] ?? 0;
    const isFlowing = !outbox.isEmpty() && (seen[stream] ?? 0) > before;
    return missingFor(isFlowing ? { ...seen, [stream]: ours()[stream] ?? 0 } : seen);
  }

  function requestMissing(peer: SiteId): void {
    const isDueNow = isLarge()
      ? site.now.mono - answeredMono >= answerMs
      : isDue(requestedMono, peer, askEveryMs);
    if (!isDueNow) return;
    answeredMono = site.now.mono;
    sendDigest(peer, true);
  }

  return {
    requestMissing,
    onLinkUp(peer) {
      if (partners.syncsOnConnect()) sendDigest(peer, !isLarge());
    },
    round() {
      for (const peer of partners.next()) sendDigest(peer, !isLarge());
    },
    onAnswer() {
      answeredMono = site.now.mono;
    },
    onDigest(from, message) {
      const { seen, wallMs, stream, stampsFrom, isNew, data } = message;
      const missing = missingAt(from, seen);
      replica.peerDigests.set(from, {
        stream: stream ?? from,
        seen,
        stampsFrom: stampsFrom ?? null,
        isNew: isNew === true,
      });
      if (wallMs !== undefined) offset.compare(from, wallMs);
      tombstoneGc.onDigest(message);
      if (message.asks !== false) answer(from, missing);
      const ours = replica.store.seen();
      if (isNew === true) requestMissing(from);
      else if (!covers(ours, seen)) {
        if (!isOnlyLagging(site, ours, seen)) requestMissing(from);
      }
      // Same writes but different data: one site purged a tombstone that the other never saw.
      else if (data !== undefined && covers(seen, ours) && data !== dataDigestOf(replica)) sendSnapshot(from);
    },
  };
}

/** True if the latest writes that a peer has seen are applied or queued here, so that asking would only repeat them. */
function isOnlyLagging(site: Site, ours: Vector, theirs: Vector): boolean {
  return Object.entries(theirs).every(
    ([stream, seq]) => seq <= (ours[stream] ?? 0) || isQueued(site, writeKey(stream, seq)),
  );
}
