/** Sorts each site's writes into those from before a fault, and those since by their outcome (H17). */

import type { Side } from "../../../cluster/faults/sides";
import { authorOf } from "../../../cluster/merge/write";
import type { Cluster } from "../../../protocol/cluster";
import { everySiteWrites, usesConsensus } from "../../../protocol/deciders";
import type { SiteId } from "../../../protocol/ids";
import { votesKey } from "../../../protocol/lab/holding";
import type { Part, SinceFault } from "../../../protocol/lab/since";
import { isBackground } from "../../../protocol/seat-name";
import { healthyCondition, stalledMs, stopOf } from "../../history/cluster/conditions";
import { lostDiskOf } from "../../history/cluster/faults";
import type { ClusterHistory } from "../../history/cluster/history";
import { generationIn } from "../../history/cluster/history";
import type { OpFilter } from "../../history/uncounted-requests";
import type { Judge } from "../../history/writes/judge";
import type { Divergence } from "../../history/writes/sides";
import type { Write } from "../../history/writes/write";
import { isDropped, isVote, madeAtMs } from "../../history/writes/write";
import type { AckedWrite } from "../by-side";
import type { VotesUnderLww } from "../votes";
import type { Anchor } from "./anchor";
import type { ReportedLog } from "./site-copy";
import { createCommitTest, createHoldingTests, createLwwTotals, withReportedHolders } from "./site-copy";

/** What the trace does not say. */
export type SinceContext = {
  readonly nowMs: number;
  readonly cluster: Cluster;
  readonly isAct: boolean;
  readonly logs: ReadonlyMap<string, ReportedLog>;
  /** Sites that are in contact, but whose traces are still on their way. */
  readonly uploading?: readonly SiteId[];
  /** Live sites upload at different moments. Later writes are left out, or every replica would seem to lag. */
  readonly tracedUntilMs?: number;
};

type Evidence = SinceContext & {
  readonly anchor: Anchor | null;
  readonly history: ClusterHistory;
  readonly judge: Judge;
  readonly votes: VotesUnderLww;
  readonly divergence: () => Divergence | null;
  readonly saved: ReadonlyMap<string, AckedWrite>;
  readonly isUncounted: OpFilter;
  readonly isOffTask: (write: Write) => boolean;
};

/** The traces rightly show a younger write at only some sites, which is not lag. */
const replicationMs = 250;

/** Null if the sites are not meant to hold the same data and, outside an act, if no fault has made them differ. */
export function sinceFaultOf(evidence: Evidence): SinceFault | null {
  const { anchor, history, judge, cluster, isAct, tracedUntilMs = Infinity } = evidence;
  const reportedUntilMs = tracedUntilMs - replicationMs;
  const { first, view } = generationIn(history);
  if (!view || !first || (cluster.mode === "quorum" && cluster.quorum.n < view.members.length)) return null;
  const lost = new Set<Write>(judge.lost());
  const sinceMs = anchor?.atMs ?? Infinity;
  if (sinceMs < Math.max(first.atMs, history.resetMs(), judge.forgottenUntilMs())) return null;

  const all = judge
    .attempts()
    .flatMap((write) =>
      write.epoch < first.epoch ? [] : lost.has(write) ? withReportedHolders(write, evidence.logs) : write,
    );
  const onTask = all.filter((write) => !evidence.isOffTask(write));
  const byPeople = onTask.filter(({ op }) => !isBackground(op));
  const onVotes = onTask.filter(({ key }) => key === votesKey);
  const countsVotes = onVotes.every(isVote) && (onVotes.length > 0 || onTask.length === 0);
  const subject = countsVotes ? onVotes : isAct || byPeople.length > 0 ? byPeople : all;
  const shown = subject.filter((write) => madeAtMs(write, view) <= reportedUntilMs);
  const rule = shown[0]?.era?.rule ?? "crdt";
  const lwwTotalOf = countsVotes && rule.startsWith("lww") ? createLwwTotals(shown, evidence.votes) : null;
  const copies = copiesOf(all, view.members, evidence);
  const apart = mergeOnBoard(evidence);
  const sides = apart?.sides ?? [];
  const isCommon =
    apart && cluster.mode === "active-active"
      ? (write: Write) => !apart.sideOf(write) && !apart.isLater(write) && !isDropped(write)
      : commonTest(copies, evidence);
  const counted = shown.filter(({ op }) => !evidence.isUncounted(op));
  const common = counted.filter(isCommon);
  const indexes = new Map<Side | undefined, number>(sides.map((side, index) => [side, index]));
  const sideOf = (write: Write) => indexes.get(apart?.sideOf(write)) ?? -1;
  const added = counted.filter((write) => !isCommon(write)).map((write) => ({ write, side: sideOf(write) }));
  const tooRecent = subject.filter(
    (write) =>
      madeAtMs(write, view) > reportedUntilMs &&
      evidence.saved.has(write.op) &&
      !evidence.isUncounted(write.op) &&
      !isCommon(write),
  );
  const stateOf = outcomeTest(all, lost, evidence);
  const isRecent = recencyTest(evidence);

  const rows = copies.map(({ site, holds, isUnknown }) => {
    const total = lwwTotalOf?.(holds);
    const parts = new Map<string, Part>();
    for (const { write, side } of added) {
      const isHeld = holds(write);
      // A write that is reported after its author's disk was lost has never had a holder.
      const wasHeld =
        write.formerHolders.includes(site) || (write.author === site && write.holders.size === 0);
      if (!isHeld && !(wasHeld && isRecent(write))) continue;
      const state = stateOf(write, isHeld, total);
      if (state === null) continue;
      const part = parts.get(`${side} ${state}`) ?? { state, count: 0, ...(side !== -1 && { side }) };
      parts.set(`${side} ${state}`, part);
      part.count += 1;
    }
    const { length: recent } = tooRecent.filter(holds);
    return {
      site,
      ...(recent > 0 && { recent }),
      before: common.filter((write) => total?.has(write.op) ?? (holds(write) && !lost.has(write))).length,
      parts: [...parts.values()].sort((a, b) => (a.side ?? sides.length) - (b.side ?? sides.length)),
      isUnknown,
    };
  });
  const hasLeftMark = rows.some(({ parts }) => parts.some(({ state }) => state !== "kept"));
  if (!isAct && !anchor?.isInForce && !hasLeftMark) return null;

  const changes = history.succession().filter(({ promotedMs }) => (promotedMs ?? 0) > sinceMs);
  const change = changes.at(-1);
  const election = change && history.electionIn(change.epoch);
  const isWhole = first.seed === undefined && judge.forgottenUntilMs() === 0;
  return {
    fault: anchor && { kind: anchor.kind, site: sides.length > 2 ? null : anchor.site },
    ...(anchor && reportedUntilMs < anchor.atMs && { isCounting: true }),
    unit: countsVotes ? "vote" : "write",
    isTotal: countsVotes && isWhole && (rule === "crdt" || lwwTotalOf !== null),
    sides: sides.map(({ name }) => name),
    lost: added.filter(({ write, side }) => lost.has(write) && (side !== -1 || isRecent(write))).length,
    ...(subject.some((write) => lost.has(write) && madeAtMs(write, view) > reportedUntilMs) && {
      hasMoreLost: true,
    }),
    ...(change && {
      promoted: {
        site: change.to,
        after: [...new Set(changes.map(({ from }) => from).reverse())],
        votedBy: election?.votedBy ?? [],
      },
    }),
    rows,
  };
}

function copiesOf(
  writes: readonly Write[],
  members: readonly SiteId[],
  { history, logs, uploading = [] }: Evidence,
) {
  const testFor = createHoldingTests(writes);
  const primaries = new Map(history.promotions().map(({ epoch, site }) => [epoch, site]));
  const away = new Set(history.absences().flatMap(({ site, toMs }) => (toMs === null ? site : [])));
  return members.map((site) => {
    const end = logs.get(site)?.end;
    // Other sites may report a write before its author does.
    const isAuthor = ({ author, dot, epoch }: Write) =>
      author === null && site === (dot ? authorOf(dot.stream) : primaries.get(epoch));
    const isReported = ({ place }: Write) =>
      end !== undefined && place?.epoch === end.epoch && place.lsn <= end.lsn;
    const holds = testFor(site, (write) => isAuthor(write) || isReported(write));
    return { site, holds, isUnknown: away.has(site) || uploading.includes(site) };
  });
}

/** A write that was still on its way at the fault is not common, and neither is one that the cluster has dropped. */
function commonTest(copies: ReturnType<typeof copiesOf>, { anchor, history, cluster }: Evidence) {
  if (anchor === null) return (write: Write) => !isDropped(write);
  const before = history.conditions().findLast(({ atMs }) => atMs < anchor.atMs) ?? healthyCondition([]);
  const members = history.sitesAt(anchor.atMs);
  const witnesses = copies.filter(
    ({ site, isUnknown }) =>
      !isUnknown && members.includes(site) && history.roles.has(site) && !stopOf(before, site),
  );
  // Under quorums a write need not reach every site, and a key's repair would vouch for some that never got through.
  const isLeaderless = cluster.mode === "quorum";
  // A fault takes a moment to reach the phones.
  const gotThrough = (write: Write) =>
    write.holders.values().every((atMs) => atMs < anchor.atMs + stalledMs) &&
    copies.every(({ site, holds }) => (isLeaderless ? write.holders.has(site) : holds(write)));
  return (write: Write) =>
    (write.atMs < anchor.atMs || gotThrough(write)) &&
    !isDropped(write) &&
    (isLeaderless ||
      witnesses.every(({ site, holds }) => holds(write) || write.formerHolders.includes(site)));
}

/** False for a write that an earlier failover or lost disk took. */
function recencyTest({ anchor, history }: Evidence) {
  const sinceMs = anchor?.atMs ?? Infinity;
  const wiped = history
    .conditions()
    .flatMap(({ atMs, fault }) => (atMs >= sinceMs && lostDiskOf(fault)) || []);
  return (write: Write) =>
    Math.max(write.atMs, write.droppedBy?.atMs ?? 0) >= sinceMs ||
    wiped.some((site) => write.formerHolders.includes(site));
}

/** Null if the latest partition was over before the board's fault. */
function mergeOnBoard({ anchor, divergence, cluster }: Evidence): Divergence | null {
  if (!anchor || !everySiteWrites(cluster.mode)) return null;
  const apart = divergence();
  return (apart?.partition.healedMs ?? Infinity) < anchor.atMs ? null : apart;
}

/** The state of a write at a site that has it or once had it. Null if there is nothing to draw. */
function outcomeTest(writes: readonly Write[], lost: ReadonlySet<Write>, evidence: Evidence) {
  const { cluster, judge, saved, logs, nowMs } = evidence;
  const isSaved = (write: Write) =>
    isDropped(write) ? lost.has(write) : saved.has(write.op) && judge.write(write.op) === write;
  const waits =
    usesConsensus(cluster) ||
    cluster.mode === "quorum" ||
    (cluster.mode === "active-passive" && cluster.ack !== "off" && cluster.ack !== "async");
  const isCommitted = waits ? createCommitTest(writes, isSaved, [...logs.values()]) : () => true;
  return (write: Write, isHeld: boolean, lwwTotal?: ReadonlySet<string>): Part["state"] | null => {
    const [inTotal, overwritten] = judge.isUnconfirmed(write.op)
      ? (["unconfirmed", "discarded"] as const)
      : (["kept", "lost"] as const);
    if (isHeld && lwwTotal && isCommitted(write)) return lwwTotal.has(write.op) ? inTotal : overwritten;
    if (lost.has(write)) return isHeld && judge.mayReturn(write.op, []) ? "only-here" : "lost";
    if (isDropped(write)) return isHeld ? "pending" : "discarded";
    if (!isHeld) return null;
    if (isCommitted(write)) return inTotal;
    // The report of its confirmation may still be on its way.
    return nowMs - write.atMs > stalledMs ? "pending" : null;
  };
}
