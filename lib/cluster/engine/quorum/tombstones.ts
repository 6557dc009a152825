import type { SiteId } from "../../../protocol/ids";
import type { SiteMessageOf } from "../../../protocol/site/message";
import type { Version } from "../../../protocol/site/quorum";
import { send, whenDurable } from "../site";
import type { Hints } from "./hints";
import type { Reachability, ReplicaRpc } from "./rpc";
import { isOwner, ownersIn, purgeVersion, type Quorum, storeVersion } from "./state";
import { isFullyDeleted, isTombstone } from "./version";

/** Tombstone garbage collection. */
export type Tombstones = {
  /** True for a tombstone past its grace period. */
  readonly isExpired: (version: Version) => boolean;
  /** Purges expired tombstones or, under `stable`, sends them to the members that lack them. */
  readonly sweep: () => void;
  readonly onTombstone: (from: SiteId, message: SiteMessageOf<"quorum-bury">) => void;
  readonly onPurge: (message: SiteMessageOf<"quorum-forget">) => void;
};

const maxPerSweep = 64;

export function createTombstones(
  state: Quorum,
  rpc: ReplicaRpc,
  hints: Hints,
  reach: Reachability,
): Tombstones {
  const { site, held } = state;
  /** By tombstone: who has confirmed it, where this site is the first of its owners. */
  const confirmed = new Map<string, Set<SiteId>>();
  const graceMs = () => site.view?.cluster.repair.tombstoneMs ?? "stable";

  /**
   * As in Cassandra, age is measured from the tombstone's timestamp, so a fast clock purges early. A write stamped
   * below it then survives only at the owners that have purged it, until all have.
   */
  function isExpired(version: Version): boolean {
    const grace = graceMs();
    return typeof grace === "number" && isTombstone(version) && site.now.wall - version.stamp >= grace;
  }

  /** Sends a tombstone to every member and purges it once all confirm, when the key cannot be resurrected. */
  function propagate(version: Version): void {
    const confirmedBy = confirmed.get(version.opId) ?? new Set([site.identity.site]);
    confirmed.set(version.opId, confirmedBy);
    const members = site.view?.members ?? [];
    const lacking = members.filter((member) => !confirmedBy.has(member));
    for (const member of lacking)
      if (reach.isUp(member)) rpc.sendTombstone(member, version, (by) => confirmedBy.add(by));
    if (lacking.length > 0) return;
    confirmed.delete(version.opId);
    const { generation } = site;
    const { key, opId } = version;
    for (const member of members) {
      if (member !== site.identity.site)
        send(site, member, { type: "quorum-forget", generation, key, opId }, "stream");
    }
    purgeStable(version);
  }

  function purgeStable(version: Version): void {
    state.purged.set(version.key, version);
    purgeVersion(state, version);
  }

  return {
    isExpired,
    sweep() {
      const tombstones = [...held.values()].filter(isFullyDeleted).flat();
      if (graceMs() === "keep") return;
      if (graceMs() !== "stable") {
        for (const version of tombstones) if (isExpired(version)) purgeVersion(state, version);
        return;
      }
      const present = new Set<string>(tombstones.map(({ opId }) => opId));
      for (const opId of confirmed.keys()) if (!present.has(opId)) confirmed.delete(opId);
      const mine = tombstones.filter(({ key }) => ownersIn(state, key)[0] === site.identity.site);
      for (const version of mine.slice(0, maxPerSweep)) propagate(version);
    },
    onTombstone(from, { request, version }) {
      if (isOwner(state, version.key)) storeVersion(state, version, "repair");
      hints.dropSuperseded(version);
      const { generation } = site;
      whenDurable(site, () => send(site, from, { type: "quorum-written", generation, request }, "stream"));
    },
    onPurge({ key, opId }) {
      const version = held.get(key)?.find((each) => each.opId === opId);
      if (version !== undefined && isTombstone(version)) purgeStable(version);
    },
  };
}
