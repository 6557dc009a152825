import { unreachable } from "../../../kernel/assert";
import type { SiteId } from "../../../protocol/ids";
import { limits } from "../../../protocol/limits";
import { origin } from "../../../protocol/position";
import type { LogEntry } from "../../../protocol/site/log-entry";
import type { SiteMessageOf } from "../../../protocol/site/message";
import { noteDiscarded } from "../journal";
import { endOf, entriesFrom, holds, restartAt } from "../log/log";
import { note, persist } from "../site";
import { describeDivergence } from "./accepting";
import { upstreamOf } from "./cascade";
import { askToFollow, lostWrites, requestFullSync } from "./replica";
import type { PrimaryReplica } from "./state";
import { isSameTenureAs, rewindTo, tenureAt } from "./tenures";

type Diverged = SiteMessageOf<"diverged">;

/** Applies the `rejoin` policy to a diverged log. Returns true if the journal must be rewritten. */
export function onDiverged(writer: PrimaryReplica, from: SiteId, message: Diverged): boolean {
  const { site, detachment } = writer;
  if (from !== upstreamOf(writer) || detachment?.kind === "copying" || !isStillDiverged(writer, message))
    return false;
  const { rejoin } = site.view?.cluster ?? { rejoin: "rewind" };
  switch (rejoin) {
    case "rewind":
      rewind(writer, from, message);
      return false;
    case "follow":
      detach(writer, from, message);
      return false;
    case "reinit":
      startFullSync(writer, from, message);
      return false;
    case "discard":
      discardAndResync(writer, from, message);
      return true;
    default:
      return unreachable(rejoin);
  }
}

/** Operator action: rewinds a diverged site so that it can follow again. */
export function rejoin(writer: PrimaryReplica): void {
  const { detachment } = writer;
  if (detachment?.kind !== "diverged" || detachment.from !== upstreamOf(writer)) return;
  writer.detachment = null;
  rewind(writer, detachment.from, detachment.message);
}

/** A delayed duplicate must not truncate entries received from the upstream since. */
function isStillDiverged({ log }: PrimaryReplica, { fork, history }: Diverged): boolean {
  if (fork.lsn >= endOf(log).lsn) return false;
  if (fork.lsn < log.base.lsn) return true;
  const [next] = entriesFrom(log, fork.lsn + 1, 1);
  return holds(log, fork) && next !== undefined && !isSameTenureAs(tenureAt(history, next.lsn), next);
}

/** Truncates after the fork (pg_rewind), or requests a full sync if the fork is compacted. */
function rewind(writer: PrimaryReplica, from: SiteId, message: Diverged): void {
  const { site, log } = writer;
  const { fork, generation } = message;
  if (fork.lsn < log.base.lsn) {
    requestFullSync(writer, from, generation);
    return;
  }
  const lost = lostWrites(writer, entriesAfterFork(writer, message));
  rewindTo(site, log, fork);
  persist(site, [{ type: "truncate", after: fork, discarded: lost.slice(-limits.discardedShown) }]);
  noteDiscarded(site, lost);
  askToFollow(writer);
}

/** Keeps the data and stops replicating, like a PostgreSQL standby whose start point was refused. */
function detach(writer: PrimaryReplica, from: SiteId, message: Diverged): void {
  const isFirstReport = writer.detachment?.kind !== "diverged";
  writer.detachment = { kind: "diverged", from, message };
  if (!isFirstReport) return;
  note(writer.site, describeDivergence(writer, from, message.fork));
  // List the lost writes so that the student can inspect them before rejoining.
  noteDiscarded(writer.site, lostWrites(writer, entriesAfterFork(writer, message)));
}

/** Requests a full sync. Until it arrives the old data is retained but not served. */
function startFullSync(writer: PrimaryReplica, from: SiteId, { generation }: Diverged): void {
  writer.detachment = { kind: "copying", from };
  requestFullSync(writer, from, generation);
}

/**
 * As Redis does: drops all data at once, then resyncs. Lists the lost writes first. After a mode change it drops only
 * the log's entries: the data that was carried over is in no log, so an empty log without it would pass for a valid one.
 */
function discardAndResync(writer: PrimaryReplica, from: SiteId, message: Diverged): void {
  const { site, log } = writer;
  noteDiscarded(site, lostWrites(writer, entriesAfterFork(writer, message)));
  if (site.generation === site.view?.lastReset) {
    restartAt(log, origin, []);
    site.history = [];
  } else rewindTo(site, log, log.base);
  startFullSync(writer, from, message);
}

function entriesAfterFork({ log }: PrimaryReplica, { fork }: Diverged): readonly LogEntry[] {
  return entriesFrom(log, fork.lsn + 1, log.entries.length);
}
