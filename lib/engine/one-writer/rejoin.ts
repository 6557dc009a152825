import { unreachable } from "../../kernel/assert";
import type { SiteId } from "../../protocol/ids";
import { limits } from "../../protocol/limits";
import { origin } from "../../protocol/position";
import type { LogEntry } from "../../protocol/site/log-entry";
import type { SiteMessageOf } from "../../protocol/site/message";
import { noteDiscarded } from "../journal";
import { endOf, entriesFrom, holds, restartAt } from "../log/log";
import { note, persist } from "../site";
import { divergedSentence } from "./accepting";
import { upstreamOf } from "./cascade";
import { askForCopy, askToFollow, lostWrites } from "./following";
import { isSame, reignAt, rewindTo } from "./reigns";
import type { OneWriter } from "./state";

type Diverged = SiteMessageOf<"diverged">;

/** Applies the `rejoin` policy to a diverged log. Returns true if the journal must be rewritten. */
export function onDiverged(writer: OneWriter, from: SiteId, message: Diverged): boolean {
  const { site, out } = writer;
  if (from !== upstreamOf(writer) || out?.kind === "copying" || !isTrue(writer, message)) return false;
  const { rejoin } = site.view?.cluster ?? { rejoin: "rewind" };
  switch (rejoin) {
    case "rewind":
      rewind(writer, from, message);
      return false;
    case "follow":
      stayOut(writer, from, message);
      return false;
    case "reinit":
      copyAll(writer, from, message);
      return false;
    case "discard":
      throwAway(writer, from, message);
      return true;
    default:
      return unreachable(rejoin);
  }
}

/** Operator action: rewinds a diverged site so that it can follow again. */
export function rejoin(writer: OneWriter): void {
  const { out } = writer;
  if (out?.kind !== "diverged" || out.from !== upstreamOf(writer)) return;
  writer.out = null;
  rewind(writer, out.from, out.message);
}

/** A delayed duplicate must not truncate entries received from the upstream since. */
function isTrue({ log }: OneWriter, { fork, history }: Diverged): boolean {
  if (fork.lsn >= endOf(log).lsn) return false;
  if (fork.lsn < log.base.lsn) return true;
  const [next] = entriesFrom(log, fork.lsn + 1, 1);
  return holds(log, fork) && next !== undefined && !isSame(reignAt(history, next.lsn), next);
}

/** Truncates after the fork (pg_rewind), or requests a full sync if the fork is compacted. */
function rewind(writer: OneWriter, from: SiteId, message: Diverged): void {
  const { site, log } = writer;
  const { fork, generation } = message;
  if (fork.lsn < log.base.lsn) {
    askForCopy(writer, from, generation);
    return;
  }
  const lost = lostWrites(writer, after(writer, message));
  rewindTo(site, log, fork);
  persist(site, [{ type: "truncate", after: fork, discarded: lost.slice(-limits.discardedShown) }]);
  noteDiscarded(site, lost);
  askToFollow(writer);
}

/** Keeps the data and stops replicating, like a PostgreSQL standby whose start point was refused. */
function stayOut(writer: OneWriter, from: SiteId, message: Diverged): void {
  const isNews = writer.out?.kind !== "diverged";
  writer.out = { kind: "diverged", from, message };
  if (!isNews) return;
  note(writer.site, divergedSentence(writer, from, message.fork));
  // List the lost writes so that the student can inspect them before rejoining.
  noteDiscarded(writer.site, lostWrites(writer, after(writer, message)));
}

/** Requests a full sync. Until it arrives the old data is retained but not served. */
function copyAll(writer: OneWriter, from: SiteId, { generation }: Diverged): void {
  writer.out = { kind: "copying", from };
  askForCopy(writer, from, generation);
}

/** As Redis does: drops all data at once, then resyncs. Lists the lost writes first. */
function throwAway(writer: OneWriter, from: SiteId, message: Diverged): void {
  const { site, log } = writer;
  noteDiscarded(site, lostWrites(writer, after(writer, message)));
  restartAt(log, origin, []);
  site.history = [];
  copyAll(writer, from, message);
}

function after({ log }: OneWriter, { fork }: Diverged): readonly LogEntry[] {
  return entriesFrom(log, fork.lsn + 1, log.entries.length);
}
