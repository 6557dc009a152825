import type { SiteId } from "../../../protocol/ids";
import type { FullSync } from "../../../protocol/site/message";
import { finishJoining } from "../joining";
import { fullSyncTimeoutMs, send } from "../site";
import { isOwner, type Quorum, storeVersion } from "./state";

/** A joining site streams its keys from the other replicas, as a replacement node does in Cassandra. */
export type Bootstrap = {
  /** Requests the copies that are missing, or ends the join. */
  readonly tick: () => void;
  readonly onLink: (peer: SiteId) => void;
  readonly onCopy: (from: SiteId, copy: FullSync) => void;
};

export function createBootstrap(state: Quorum): Bootstrap {
  const { site } = state;
  const requestedMono = new Map<SiteId, number>();
  const copied = new Set<SiteId>();

  function tick(): void {
    const missing = site.copyFrom?.filter((peer) => !copied.has(peer));
    if (missing?.length === 0) finishJoining(site);
    for (const peer of missing ?? []) {
      if (site.now.mono - (requestedMono.get(peer) ?? -Infinity) < fullSyncTimeoutMs(site)) continue;
      requestedMono.set(peer, site.now.mono);
      send(site, peer, { type: "copy-request", generation: site.generation }, "stream");
    }
  }

  return {
    tick,
    onLink: (peer) => requestedMono.delete(peer),
    onCopy(from, copy) {
      if (copy.kind !== "quorum") return;
      for (const version of copy.versions)
        if (isOwner(state, version.key)) storeVersion(state, version, "repair");
      copied.add(from);
      tick();
    },
  };
}
