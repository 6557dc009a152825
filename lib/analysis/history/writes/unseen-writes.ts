/** Writes that were acknowledged, or may have been, and that no site's trace shows. Their outcome is unknown. */

import { createRecent } from "../../../kernel/recent";
import { mayAcknowledgeAlone } from "../../../protocol/deciders";
import type { SiteId } from "../../../protocol/ids";
import type { TraceEvent } from "../../../protocol/trace";
import type { ClusterHistory } from "../cluster/history";
import type { CompletedOp } from "../operations";

/**
 * The sites that were accepting writes when they were last heard, and have not reported since. While there are any, a
 * count of lost writes is only a lower bound. A site that shuts down cleanly reports that it has given up its role.
 */
export function mayHaveSaved(
  history: ClusterHistory,
  uploading: readonly SiteId[] = [],
): { mayHaveSaved?: SiteId[] } {
  const cluster = history.views().at(-1)?.cluster;
  if (cluster === undefined || !mayAcknowledgeAlone(cluster)) return {};
  const absent = history.absences().flatMap(({ site, toMs }) => (toMs === null ? site : []));
  const sites = [...new Set([...absent, ...uploading])].filter((site) => {
    const role = history.roles.get(site);
    // Under VRRP, a replica that hears nobody promotes itself.
    const mayLead = role === "primary" || (role === "replica" && cluster.failover === "peer");
    return mayLead && !history.knownCondition().crashed.has(site);
  });
  return sites.length === 0 ? {} : { mayHaveSaved: sites };
}

/** A client was told that these were saved, but their holders failed before reporting. */
export type UnreportedWrites = {
  readonly add: (event: TraceEvent) => void;
  /** Records an acknowledged write. `isReported` is true if a site has already traced it. */
  readonly saved: (write: CompletedOp, isReported: boolean) => void;
  readonly ops: (nowMs: number) => readonly string[];
};

/** In a live run the sites' traces arrive later than the clients' answers, by up to this many ms. */
const lateMs = 5_000;
const maxUnreported = 20_000;

export function createUnreportedWrites(): UnreportedWrites {
  const ackedMs = createRecent<string, number>(maxUnreported);
  return {
    add(event) {
      if (event.kind === "append" || event.kind === "apply") ackedMs.forget(event.op);
    },
    saved({ end }, isReported) {
      // A no-op, such as deleting an absent key, is never logged.
      if (!isReported && end.kind === "ok" && end.version === end.id) ackedMs.set(end.id, end.atMs);
    },
    ops: (nowMs) => [...ackedMs.entries].flatMap(([op, atMs]) => (atMs < nowMs - lateMs ? op : [])),
  };
}
