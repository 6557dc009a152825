import type { Cluster } from "../../protocol/cluster";
import { everySiteWrites, hasNoLog, isDecidedBySites } from "../../protocol/deciders";
import type { CheckName, ReportOp } from "../../protocol/report";
import type { TraceEvent } from "../../protocol/trace";

/** Whether a cluster guarantees a property. `meaningless` means that it does not apply. */
export type GuaranteeStatus = "yes" | "no" | "meaningless";

type Row = (cluster: Cluster) => GuaranteeStatus;

const yesIf = (holds: boolean): GuaranteeStatus => (holds ? "yes" : "no");

/** At most one primary is active: either the old one is fenced or there is no failover. */
const hasUniquePrimary = ({ mode, fencing, failover }: Cluster) =>
  mode === "consensus" ||
  mode === "single" ||
  (mode === "active-passive" &&
    (failover === "none" || (fencing.includes("epoch") && fencing.includes("lease-request"))));

/** No acknowledged write is lost in a failover. Monitors and peers may promote a replica that no write waited for. */
export const preservesAckedWrites = ({ mode, merge, ack, sync, failover }: Cluster) =>
  mode === "consensus" ||
  (ack !== "off" && (mode === "single" || failover === "none")) ||
  (mode === "active-passive" &&
    !isDecidedBySites({ mode, merge, failover }) &&
    sync.strict &&
    sync.unclean !== true &&
    ["remote-write", "sync", "remote-apply"].includes(ack));

const readsAtThePrimary = ({ mode, readFrom }: Cluster) => mode === "single" || readFrom === "primary";

const isLinearizable = (cluster: Cluster) =>
  !everySiteWrites(cluster.mode) &&
  hasUniquePrimary(cluster) &&
  preservesAckedWrites(cluster) &&
  readsAtThePrimary(cluster) &&
  (cluster.mode !== "consensus" || cluster.raft.reads === "read-index");

/** The committed log is never rolled back, and reads wait for their site to reach the session token. */
const keepsSessions = ({ mode, readFrom }: Cluster) => mode === "consensus" && readFrom === "token";

/** A property implied by linearizability. */
const followsFromOrder: Row = (cluster) => yesIf(isLinearizable(cluster));

/**
 * A guarantee enforced by session tokens. Under wall-clock last-write-wins, a session's later write can still lose to
 * its earlier one.
 */
const followsFromToken =
  (guarantee: Cluster["session"][number]): Row =>
  (cluster) => {
    const { mode, session, merge } = cluster;
    const isKept = everySiteWrites(mode) && session.includes(guarantee);
    return yesIf(
      isLinearizable(cluster) || keepsSessions(cluster) || (isKept && (mode === "quorum" || merge !== "lww")),
    );
  };

/**
 * What each configuration guarantees. Feeds the class's guarantee matrix and the `not-promised` verdict, which marks
 * inapplicable properties: split brain when every site writes, and convergence with a cold standby, which has no data
 * until promoted.
 */
export const guaranteesByCheck: Readonly<Record<CheckName, Row>> = {
  linearizable: followsFromOrder,
  sequential: followsFromOrder,
  causal: followsFromOrder,
  "causal-convergence": followsFromOrder,
  "read-your-writes": followsFromToken("read-your-writes"),
  "monotonic-reads": followsFromToken("monotonic-reads"),
  "monotonic-writes": followsFromToken("monotonic-writes"),
  "writes-follow-reads": followsFromToken("writes-follow-reads"),
  convergence: ({ mode, standby }) =>
    mode === "active-passive" && standby === "cold" ? "meaningless" : "yes",
  "split-brain": (cluster) =>
    everySiteWrites(cluster.mode) ? "meaningless" : yesIf(hasUniquePrimary(cluster)),
  "lost-update": (cluster) => yesIf(!hasNoLog(cluster)),
};

/**
 * Matches operations that the current guarantees do not cover: those issued before the last reconfiguration, or
 * served by a site still on an earlier generation.
 */
export function beforeLastChange(events: readonly TraceEvent[]): (op: ReportOp) => boolean {
  const order = events.findLast((event) => event.kind === "fault" && event.verb === "configure");
  if (order === undefined) return () => false;
  const views = events.filter((event) => event.kind === "view");
  const fromEpoch = views.find(({ generation }) => generation === views.at(-1)?.generation)?.epoch ?? 0;
  return ({ callMs, epoch }) => callMs < order.atMs || (epoch ?? fromEpoch) < fromEpoch;
}
