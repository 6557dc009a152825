/** The heartbeats and logs behind a failover or a stale read, in a cluster whose coordinator chooses the primary. */

import { isRead } from "../../../cluster/trace/outcomes";
import { createRecent } from "../../../kernel/recent";
import type { MechanismOf } from "../../../protocol/lab/mechanism";
import { noteIn } from "../../../protocol/note";
import { isBackground } from "../../../protocol/seat-name";
import type { TraceEvent } from "../../../protocol/trace";
import type { ExplainedChange } from "../../history/cluster/causes";
import { isPromotionOf, type PrimaryChange } from "../../history/cluster/primaries";
import type { StaleRead } from "../../history/reads/stale-reads";
import type { OpFilter } from "../../history/uncounted-requests";
import { type Judge, maxTrackedWrites } from "../../history/writes/judge";
import { timeFailover } from "../../results/attribution";

const maxReads = 2_000;
const entriesBefore = 4;
const entriesAfter = 4;
const maxLogs = 4;
/** Collecting log positions and fencing the old primary normally take less than this. */
const promptPromotionMs = 2_000;

export function createPrimaryReplicaTracker(judge: Judge) {
  /** Each replica's last applied entry. Unknown after a full sync or a change of role, until it applies another. */
  const appliedLsn = new Map<string, number>();
  const reads = createRecent<string, { readonly site: string; readonly lsn: number }>(maxReads);
  const acknowledged = createRecent<string, true>(maxTrackedWrites);
  let isActive = false;

  function add(event: TraceEvent): void {
    const { site } = event;
    if (event.kind === "view") isActive = event.mode === "active-passive";
    if (!isActive) return;
    if (event.kind === "apply") appliedLsn.set(site, event.position.lsn);
    else if (event.kind === "role" || noteIn(event)?.is === "full-copy") appliedLsn.delete(site);
    else if (event.kind === "ok" && !isRead(event.f)) acknowledged.set(`${event.servedBy} ${event.id}`, true);
    else if (event.kind === "ok" && event.servedBy === site) {
      const lsn = appliedLsn.get(site);
      if (lsn !== undefined) reads.set(event.id, { site, lsn });
    }
  }

  /** The log entries that their primaries have reported. */
  const appended = () =>
    judge
      .attempts()
      .flatMap(({ op, author, place, atMs }) =>
        author && place ? { op, site: author, atMs, ...place } : [],
      );

  /** Returns a function that renumbers a position as if the log of this epoch's primary held only what `isShown`. */
  function numbering(epoch: number, isShown?: OpFilter) {
    const inOrder = appended()
      .filter((each) => each.epoch <= epoch)
      .sort((a, b) => a.epoch - b.epoch);
    const shown = [...new Map(inOrder.map(({ lsn, op }) => [lsn, op]))].filter(([, op]) => isShown?.(op));
    return <At extends Log>(at: At): At =>
      isShown === undefined ? at : { ...at, lsn: shown.filter(([lsn]) => lsn <= at.lsn).length };
  }

  function failoverLogs(change: PrimaryChange, isShown?: OpFilter): MechanismOf<"logs"> | null {
    const { from, to, epoch, decidedMs: atMs, handover } = change;
    const logs = handover?.logs ?? [];
    const winner = logs.find(({ site }) => site === to);
    const own = appended().filter((each) => each.site === from && each.epoch === epoch - 1);
    if (winner === undefined || own.length === 0) return null;
    const rivals = logs.filter((log) => log !== winner).sort((a, b) => b.lsn - a.lsn);
    // A primary whose last reports never arrived still held whatever its replicas had.
    const end = own.reduce((max, { lsn }) => Math.max(max, lsn), Math.max(...logs.map(({ lsn }) => lsn)));
    const dropped = own.filter(({ op, lsn }) => lsn > winner.lsn && isShown?.(op) !== false);
    const lostHere = judge.lost().filter(({ droppedBy }) => isPromotionOf(change, droppedBy));
    const lostOps = new Set(lostHere.map(({ op }) => op));
    const lost = dropped.filter(({ op }) => lostOps.has(op));
    const times = lost.map((each) => each.atMs);
    // Unless an act asks for the logs, a timeline shows what an unfenced primary acknowledged after the promotion.
    if (isShown === undefined && times.some((ms) => ms > atMs)) return null;
    const appendedLater = dropped.filter((each) => each.atMs > atMs).length;
    const at = numbering(epoch - 1, isShown);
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
  function staleReadLogs(stale: readonly StaleRead[], isShown?: OpFilter): MechanismOf<"logs"> | null {
    const byOp = new Map(appended().map((each) => [each.op, each]));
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
    const at = numbering(write.epoch, isShown);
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
  missed: readonly { readonly op: string; readonly lsn: number }[],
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
  if (
    handover?.cause === undefined ||
    handover.oldBeatsMs.length === 0 ||
    change.serverCause ||
    change.waitedForStore ||
    change.recovery
  )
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
