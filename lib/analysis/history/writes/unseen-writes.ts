/** Writes that were acknowledged, or may have been, and that no site's trace shows. Their outcome is unknown. */

import { createRecent } from "../../../kernel/recent";
import { mayAcknowledgeAlone } from "../../../protocol/deciders";
import type { SiteId } from "../../../protocol/ids";
import type { TraceEvent } from "../../../protocol/trace";
import type { Condition } from "../cluster/conditions";
import type { ClusterHistory } from "../cluster/history";
import type { Absence } from "../cluster/physical-faults";
import type { PrimaryChange } from "../cluster/primaries";
import type { CompletedOp } from "../operations";

/**
 * The absences of sites that were accepting writes when they were last heard, and have not reported since or have lost
 * their disk meanwhile. A site that shuts down cleanly reports that it has given up its role.
 */
function unheardAbsences(history: ClusterHistory, uploading: readonly SiteId[]): readonly Absence[] {
  const cluster = history.views().at(-1)?.cluster;
  if (cluster === undefined || !mayAcknowledgeAlone(cluster)) return [];
  const latest = new Map(history.absences().map((absence) => [absence.site, absence]));
  return history.absences().filter((absence) => {
    const { site, fromMs, toMs, wiped } = absence;
    const isAwaited = toMs === null || (latest.get(site) === absence && uploading.includes(site));
    if (wiped === undefined ? !isAwaited : wiped.atMs < history.resetMs()) return false;
    const role = wiped?.role ?? history.roles.get(site);
    // Under VRRP, a replica that hears nobody promotes itself.
    if (role !== "primary" && !(role === "replica" && cluster.failover === "peer")) return false;
    // A site that is already out of contact does not hear an order to crash.
    const isBefore = ({ atMs, fault }: Condition) => atMs <= fromMs && fault?.cause !== "accident";
    return !history.conditions().findLast(isBefore)?.crashed.has(site);
  });
}

/** While there are any such sites, a count of lost writes is only a lower bound. */
export function mayHaveSaved(
  history: ClusterHistory,
  uploading: readonly SiteId[] = [],
): { mayHaveSaved?: SiteId[] } {
  const sites = [...new Set(unheardAbsences(history, uploading).map(({ site }) => site))];
  return sites.length === 0 ? {} : { mayHaveSaved: sites };
}

/** True if the old primary may have saved writes that we never saw, and that this change has dropped. */
export function mayHaveLostMore(
  { from, decidedMs }: Pick<PrimaryChange, "from" | "decidedMs">,
  history: ClusterHistory,
  uploading: readonly SiteId[] = [],
): boolean {
  const ledAgain = history.promotions().find(({ site, atMs }) => site === from && atMs > decidedMs);
  return unheardAbsences(history, uploading).some(
    ({ site, fromMs, toMs }) =>
      site === from && (toMs ?? Infinity) > decidedMs && fromMs < (ledAgain?.atMs ?? Infinity),
  );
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
