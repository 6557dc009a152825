import { digestOf } from "../../../kernel/digest";
import { mergeRules } from "../../../protocol/cluster";
import type { SiteMessageOf } from "../../../protocol/site/message";
import { covers } from "../../clock/vector";
import type { DeletedKey } from "../../merge/tombstones";
import { peersOf, persist, type Site, whenDurable } from "../site";
import type { JournalRecord, KeptVersions } from "../types";
import { type PeerDigest, type ReplicaState, streamsOf } from "./state";

/** Garbage collection of tombstones (`repair.tombstoneMs`) and old versions. */
export type TombstoneGc = {
  /** Purges whatever is eligible. Runs once per anti-entropy round. */
  readonly round: () => void;
  /** The fields that garbage collection adds to a digest. */
  readonly digestFields: () => Pick<SiteMessageOf<"digest">, "stampsFrom" | "waits" | "data" | "isJoining">;
  readonly onDigest: (message: SiteMessageOf<"digest">) => void;
  /** Tombstones left after the last round. */
  readonly retainedCount: () => number;
  /** Versions retained for custom merge functions, and the peers that lack some. */
  readonly versions: () => KeptVersions | null;
};

const maxPurgesPerRound = 256;
/** How many purged tombstones the trace can still name. */
const maxPurgedTracked = 2000;

/** True if tombstones expire by age, whether or not every site has seen them. */
export function expiresTombstonesByAge({ view }: Site): boolean {
  return typeof view?.cluster.repair.tombstoneMs === "number";
}

export function createTombstoneGc(site: Site, replica: ReplicaState, stamps: Stamps): TombstoneGc {
  let remembered = 0;
  /** The lowest tombstone timestamp not yet below every site's floor. Peers that receive it raise their floor. */
  let waits = Number.POSITIVE_INFINITY;
  const policy = () => site.view?.cluster.repair.tombstoneMs ?? "keep";

  /** Age is measured from the tombstone's timestamp, so a fast clock purges early. */
  function isPast({ writes }: DeletedKey, graceMs: number): boolean {
    return writes.every(({ wallMs }) => site.now.wall - wallMs >= graceMs);
  }

  /**
   * Causal stability: every member has seen the deletion, and all they had written by then is here. Any future write
   * follows the deletion and has a later timestamp, so purging changes no value.
   */
  function causallyStable(tombstones: readonly DeletedKey[]): readonly DeletedKey[] {
    const mine = stamps.bound();
    const digests = peersOf(site).map((peer) => replica.peerDigests.get(peer));
    const seen = replica.store.seen();
    if (mine === null || !digests.every((one) => hasReportedFloor(one) && covers(seen, one.seen))) return [];
    if (!haveSameLostDiskWrites(digests)) return [];
    const all = [{ seen, stampsFrom: mine }, ...digests.filter(hasReportedFloor)];
    return tombstones.filter(({ writes }) =>
      writes.every(({ stream, seq, wallMs }) =>
        all.every((one) => (one.seen[stream] ?? 0) >= seq && one.stampsFrom > wallMs),
      ),
    );
  }

  /**
   * After a disk is lost, nobody knows how many writes its site had made. A peer that lacks one of them may have
   * buffered later ones, which it applies and announces only once the gap is filled.
   */
  function haveSameLostDiskWrites(digests: readonly (PeerDigest | undefined)[]): boolean {
    const current = streamsOf(site, replica);
    return Object.entries(replica.store.seen()).every(
      ([stream, seq]) => current.includes(stream) || digests.every((one) => (one?.seen[stream] ?? 0) >= seq),
    );
  }

  /** The cluster-wide timestamp floor; null until every site has reported one. */
  function lowestBound(): number | null {
    const digests = peersOf(site).map((peer) => replica.peerDigests.get(peer)?.stampsFrom ?? null);
    return [stamps.bound(), ...digests].reduce((a, b) => (a === null || b === null ? null : Math.min(a, b)));
  }

  function due(tombstones: readonly DeletedKey[]): readonly DeletedKey[] {
    const kept = policy();
    if (kept === "keep" || tombstones.length === 0) return [];
    if (kept !== "stable") return tombstones.filter((tombstone) => isPast(tombstone, kept));
    stamps.advancePast(nextOf(tombstones, stamps.bound()));
    return causallyStable(tombstones);
  }

  /**
   * A site's writes build on every version it has advertised. Once all have advertised a version, and their earlier
   * writes are here, its ancestors cannot be a merge base.
   */
  function forgetVersions(): void {
    const digests = peersOf(site).map((peer) => replica.peerDigests.get(peer));
    const seen = replica.store.seen();
    if (!digests.every((one) => one !== undefined && !one.isJoining && covers(seen, one.seen))) return;
    replica.store.pruneVersions(({ stream, seq }) => digests.every((one) => (one?.seen[stream] ?? 0) >= seq));
  }

  return {
    round() {
      forgetVersions();
      const tombstones = replica.store.tombstones();
      const keys = due(tombstones)
        .slice(0, maxPurgesPerRound)
        .map(({ key }) => key);
      remembered = tombstones.length - keys.length;
      waits = policy() === "stable" ? nextOf(tombstones, lowestBound()) : Number.POSITIVE_INFINITY;
      if (keys.length === 0) return;
      for (const key of keys) {
        trackPurged(replica, key);
        replica.store.purge(key, expiresTombstonesByAge(site));
      }
      persist(site, [{ type: "forget", keys }]);
    },
    digestFields() {
      replica.store.markAnnounced();
      const bound = stamps.bound();
      return {
        ...(bound !== null && { stampsFrom: bound }),
        ...(Number.isFinite(waits) && { waits }),
        ...(expiresTombstonesByAge(site) && { data: dataDigestOf(replica) }),
        ...(site.joining !== null && { isJoining: true }),
      };
    },
    onDigest({ waits }) {
      if (waits !== undefined) stamps.advancePast(waits);
    },
    retainedCount: () => remembered,
    versions() {
      const count = replica.store.versionsLackedBy({});
      if (count === 0) return null;
      const lacked = peersOf(site).map((peer) => {
        const seen = replica.peerDigests.get(peer)?.seen ?? {};
        return { site: peer, count: replica.store.versionsLackedBy(seen) };
      });
      return { count, lackedBy: lacked.filter((one) => one.count > 0) };
    },
  };
}

/** Remembers a purged tombstone, so that the trace can say what a later write replaced. */
function trackPurged({ store, rule, purged }: ReplicaState, key: string): void {
  const version = store.version(rule, key);
  purged.delete(key);
  if (version !== null) purged.set(key, version);
  const oldest = purged.keys().next();
  if (purged.size > maxPurgedTracked && !oldest.done) purged.delete(oldest.value);
}

/** A digest of the data under every merge rule, for comparing replicas. */
export function dataDigestOf({ store }: ReplicaState): string {
  return digestOf(mergeRules.map((rule) => store.digest(rule)).join(" "));
}

/** The lowest stamp that `bound` has not passed; infinite where there is none. */
function nextOf(tombstones: readonly DeletedKey[], bound: number | null): number {
  const waiting = tombstones.flatMap(({ writes }) => writes.map(({ wallMs }) => wallMs));
  const beyond = waiting.filter((wallMs) => bound === null || wallMs >= bound);
  return beyond.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);
}

/** True if the peer has reported a timestamp floor and is not recovering from a lost disk. */
function hasReportedFloor(one: PeerDigest | undefined): one is PeerDigest & { readonly stampsFrom: number } {
  return one !== undefined && one.stampsFrom !== null && !one.isJoining;
}

/**
 * The write timestamp source. Clocks can go back, even across a restart, so a floor is persisted before it is
 * advertised and no later write is stamped below it.
 */
export type Stamps = {
  /** The timestamp for a new write. */
  readonly wall: () => number;
  /** The durable floor; null until one is needed. */
  readonly bound: () => number | null;
  /** Raises the floor above `wallMs`, if the clock has passed it. */
  readonly advancePast: (wallMs: number) => void;
  /** Adopts the floor of a peer that has purged below it. */
  readonly raise: (wallMs: number) => void;
  /** The floor's records for a compacted journal; `restore` reads them back. */
  readonly journal: () => readonly JournalRecord[];
  readonly restore: (wallMs: number) => void;
};

export function createStamps(site: Site): Stamps {
  let floor: number | null = null;
  let onDisk: number | null = null;

  function raise(wallMs: number): void {
    if (floor !== null && wallMs <= floor) return;
    floor = wallMs;
    persist(site, [{ type: "stamps", wallMs }]);
    whenDurable(site, () => {
      onDisk = Math.max(onDisk ?? wallMs, wallMs);
    });
  }

  return {
    wall: () => Math.max(site.now.wall, floor ?? site.now.wall),
    bound: () => onDisk,
    advancePast(wallMs) {
      if ((floor === null || floor <= wallMs) && site.now.wall > wallMs) raise(site.now.wall);
    },
    raise,
    journal: () => (floor === null ? [] : [{ type: "stamps", wallMs: floor }]),
    restore(wallMs) {
      floor = Math.max(floor ?? wallMs, wallMs);
      onDisk = floor;
    },
  };
}
