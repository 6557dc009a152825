/** The clients' writes that have ended, from which any period's counts are read. */

import { isRead } from "../../../cluster/trace/outcomes";
import { prefixLength } from "../../../kernel/lists";
import type { SiteId } from "../../../protocol/ids";
import { votesKey } from "../../../protocol/lab/holding";
import type { CompletedOp } from "../../history/operations";
import { maxTrackedWrites } from "../../history/writes/judge";

export type WriteRequest = {
  readonly op: string;
  /** The site through which its client reaches the cluster. Undefined for a routed client without a home. */
  readonly site: SiteId | undefined;
  readonly fromMs: number;
  readonly toMs: number;
  /** Only an acknowledgement counts: a write that timed out may have been stored too. */
  readonly isSaved: boolean;
  readonly isVote: boolean;
};

/** How many began before `atMs`. Every poll asks this for every failover, so it must not read them all. */
export const countBefore = (requests: readonly WriteRequest[], atMs: number) =>
  prefixLength(requests, ({ fromMs }) => fromMs < atMs);

export function createWriteRequests() {
  const all: WriteRequest[] = [];
  let forgottenUntilMs = 0;
  return {
    ended({ call, end }: CompletedOp): void {
      if (isRead(end.f)) return;
      const request = {
        op: end.id,
        site: call.site === "edge" ? call.home : (call.site as SiteId),
        fromMs: call.atMs,
        toMs: end.atMs,
        isSaved: end.kind === "ok",
        isVote: call.key === votesKey,
      };
      all.splice(countBefore(all, request.fromMs), 0, request);
      if (all.length <= maxTrackedWrites) return;
      const dropped = all.splice(0, maxTrackedWrites / 10);
      forgottenUntilMs = Math.max(forgottenUntilMs, ...dropped.map(({ toMs }) => toMs));
    },
    /** In the order in which they began. */
    all: (): readonly WriteRequest[] => all,
    /** Requests up to this time may be missing. 0 if none are. */
    forgottenUntilMs: () => forgottenUntilMs,
  };
}
