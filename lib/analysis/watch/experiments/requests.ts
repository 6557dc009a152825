/** The clients' writes as they ended, from which any period's counts are read. */

import { isRead } from "../../../cluster/trace/outcomes";
import { keep } from "../../../kernel/recent";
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

export function createWriteRequests() {
  const all: WriteRequest[] = [];
  let count = 0;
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
      count += 1;
      keep(all, request, maxTrackedWrites);
    },
    all: (): readonly WriteRequest[] => all,
    /** Requests up to this time may be missing. 0 if none are. */
    forgottenUntilMs: () => (count > all.length ? (all[0]?.toMs ?? 0) : 0),
  };
}
