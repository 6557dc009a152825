/** The heartbeats and logs behind a failover or a stale read, in a cluster whose coordinator chooses the primary. */

import { isRead } from "../../../cluster/trace/outcomes";
import { createRecent } from "../../../kernel/recent";
import type { MechanismOf } from "../../../protocol/lab/mechanism";
import { noteIn } from "../../../protocol/note";
import { isBackground } from "../../../protocol/seat-name";
import type { TraceEvent } from "../../../protocol/trace";
import type { ExplainedChange } from "../../history/cluster/causes";
import { isPromotionOf, type PrimaryChange } from "../../history/cluster/primaries";
import type { OpFilter } from "../../history/late-requests";
import type { StaleRead } from "../../history/reads/stale-reads";
import { maxTrackedWrites } from "../../history/writes/judge";
import type { Write } from "../../history/writes/write";
import { timeFailover } from "../../results/attribution";

/** What became of a write, as the pod's other trackers know it. */
export type WriteFacts = {
  readonly lost: readonly Write[];
  /** If given, the logs are drawn and numbered as if they held only these writes. */
  readonly isShown: OpFilter | undefined;
};

type Appended = Log & { readonly op: string; readonly epoch: number; readonly atMs: number };

const maxReads = 2_000;
const entriesBefore = 4;
const entriesAfter = 4;
const maxLogs = 4;
/** Collecting log positions and fencing the old primary normally take less than this. */
const promptPromotionMs = 2_000;

export function createPrimaryReplicaTracker() {
  const appended = createRecent<string, Appended>(maxTrackedWrites);
  /** Each replica's last applied entry. Unknown after a full sync or a change of role, until it applies another. */
  const appliedLsn = new Map<string, number>();
  const reads = createRecent<string, { readonly site: string; readonly lsn: number }>(maxReads);
  const acknowledged = createRecent<string, true>(maxTrackedWrites);
  let isActive = false;

  function add(event: TraceEvent): void {
    const { site, atMs } = event;
    if (event.kind === "view") isActive = event.mode === "active-passive";
    if (!isActive) return;
    if (event.kind === "append")
      appended.set(`${event.epoch} ${event.op}`, { op: event.op, site, atMs, ...event.position });
    else if (event.kind === "apply") appliedLsn.set(site, event.position.lsn);
    else if (event.kind === "role" || noteIn(event)?.is === "full-copy") appliedLsn.delete(site);
    else if (event.kind === "ok" && !isRead(event.f)) acknowledged.set(`${event.servedBy} ${event.id}`, true);
    else if (event.kind === "ok" && event.servedBy === site) {
      const lsn = appliedLsn.get(site);
      if (lsn !== undefined) reads.set(event.id, { site, lsn });
    }
  }

  /** Returns a function that renumbers a position in the log of this epoch's primary. */
  function numbering(epoch: number, { isShown }: WriteFacts) {
    const inOrder = [...appended.entries.values()]
      .filter((each) => each.epoch <= epoch)
      .sort((a, b) => a.epoch - b.epoch);
    const shown = [...new Map(inOrder.map(({ lsn, op }) => [lsn, op]))].filter(([, op]) => isShown?.(op));
    return <At extends Log>(at: At): At =>
      isShown === undefined ? at : { ...at, lsn: shown.filter(([lsn]) => lsn <= at.lsn).length };
  }

  function failoverLogs(change: PrimaryChange, facts: WriteFacts): MechanismOf<"logs"> | null {
    const { from, to, epoch, decidedMs: atMs, handover } = change;
    const logs = handover?.logs ?? [];
    const winner = logs.find(({ site }) => site === to);
    const own = [...appended.entries.values()].filter(
      (each) => each.site === from && each.epoch === epoch - 1,
    );
    if (winner === undefined || own.length === 0) return null;
    const rivals = logs.filter((log) => log !== winner).sort((a, b) => b.lsn - a.lsn);
    // A primary whose last reports never arrived still held whatever its replicas had.
    const end = own.reduce((max, { lsn }) => Math.max(max, lsn), Math.max(...logs.map(({ lsn }) => lsn)));
    const dropped = own.filter(({ op, lsn }) => lsn > winner.lsn && facts.isShown?.(op) !== false);
    const lostHere = facts.lost.filter(({ droppedBy }) => isPromotionOf(change, droppedBy));
    const madeMs = new Map(lostHere.map((write) => [write.op, write.atMs]));
    const lost = dropped.filter(({ op }) => madeMs.has(op));
    const times = lost.flatMap(({ op }) => madeMs.get(op) ?? []);
    // Unless an act asks for the logs, a timeline shows what an unfenced primary acknowledged after the promotion.
    if (facts.isShown === undefined && times.some((ms) => ms > atMs)) return null;
    const appendedLater = dropped.filter((each) => each.atMs > atMs).length;
    const at = numbering(epoch - 1, facts);
    const primary = at({ site: from, lsn: end });
    if (primary.lsn === 0) return null;
    return {
      ...logsOf({ atMs, about: "failover" }, [primary, at(winner), ...rivals.map(at)], lost.map(at)),
      ...(times.length > 1 && { lostSpanMs: Math.max(...times) - Math.min(...times) }),
      ...(appendedLater > 0 && { appendedLater }),
      unacknowledged: dropped.filter(({ op }) => !acknowledged.get(`${from} ${op}`)).length,
    };
  }

  /** The primary's log is drawn up to the write that the read missed. */
  function staleReadLogs(stale: readonly StaleRead[], facts: WriteFacts): MechanismOf<"logs"> | null {
    const byOp = new Map([...appended.entries.values()].map((each) => [each.op, each]));
    const known = stale.flatMap(({ op, missed, atMs }) => {
      const [reader, write] = [reads.get(op), byOp.get(missed)];
      return reader && write && write.site !== reader.site && write.lsn > reader.lsn
        ? { atMs, reader, write }
        : [];
    });
    const own = known.filter(({ write }) => !isBackground(write.op));
    const fitting = own.findLast(({ reader, write }) => write.lsn - reader.lsn <= entriesAfter);
    const chosen = fitting ?? own.at(-1) ?? known.at(-1);
    if (chosen === undefined) return null;
    const { atMs, reader, write } = chosen;
    const at = numbering(write.epoch, facts);
    return logsOf(
      { atMs, about: "stale-read" },
      [at({ site: write.site, lsn: write.lsn }), at(reader)],
      [at(write)],
    );
  }

  return { add, failoverLogs, staleReadLogs };
}

type Log = MechanismOf<"logs">["logs"][number];

function logsOf(
  moment: Pick<MechanismOf<"logs">, "atMs" | "about">,
  logs: readonly [primary: Log, second: Log, ...others: Log[]],
  missed: readonly Appended[],
): MechanismOf<"logs"> {
  const [primary, second] = logs;
  const last = Math.min(primary.lsn, second.lsn + entriesAfter);
  const first = Math.max(
    1,
    Math.min(second.lsn - entriesBefore + 1, last - entriesBefore - entriesAfter + 1),
  );
  const entries = Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => ({
    lsn: first + i,
    isMissed: missed.some(({ lsn }) => lsn === first + i),
  }));
  return {
    kind: "logs",
    ...moment,
    logs: logs.slice(0, maxLogs),
    more: Math.max(0, logs.length - maxLogs),
    entries,
    missed: missed.length,
    missedBackground: missed.filter(({ op }) => isBackground(op)).length,
  };
}

/** Null unless the coordinator noticed the failure itself. */
export function heartbeatsOf(change: ExplainedChange): MechanismOf<"heartbeats"> | null {
  const { from, to, decidedMs, promotedMs, failedMs, handover } = change;
  if (handover?.cause === undefined || handover.oldBeatsMs.length === 0 || change.isDueToBlackout)
    return null;
  const { cause, heartbeatMs, timeoutMs } = handover;
  const at = (agoMs: number) => decidedMs - agoMs;
  return {
    kind: "heartbeats",
    // A failover is timed until the new primary learns of its promotion.
    atMs: promotedMs ?? decidedMs,
    from,
    to,
    cause,
    removedMs: at(handover.removedMs),
    ...(handover.removedMs > promptPromotionMs && { stalledMs: handover.removedMs }),
    ...(failedMs !== null && timeFailover(change, [change]) && { failedMs }),
    oldBeatsMs: handover.oldBeatsMs.map(at),
    newBeatsMs: handover.newBeatsMs.map(at),
    heartbeatMs,
    ...(timeoutMs !== undefined && { timeoutMs }),
  };
}
