import { covers, mergeVectors } from "../../clock/vector";
import { canonicalJson, type Json } from "../../kernel/json";
import { valuesIn } from "../../protocol/siblings";
import type { TraceEvent } from "../../protocol/trace";
import type { Vector } from "../../protocol/vector";
import type { Ended } from "../operations";
import { type Arrival, type EventOf, isArrival, isDiskLoss, isRead, siteOf } from "../outcomes";
import { createRecent, type Recent } from "../recent";
import type { Write } from "../writes/write";
import { canEmpty, carries, merges } from "../writes/write-kind";

/** Finds reads that lacked writes which had been saved before they were asked, wherever that was. */
export type LackFinder = {
  /** The next event, before anybody else takes it in. */
  readonly add: (event: TraceEvent) => void;
  readonly saved: (write: Ended) => void;
  readonly read: (read: Ended) => void;
  /** Judges those of the last reads that can be judged at `nowMs`. */
  readonly settle: (nowMs: number) => void;
};

type Saved = { readonly op: string; readonly atMs: number; readonly errMs: number };
/** A read, and what was known to be missing at its site when it was first judged. */
type Judged = Ended & { readonly missing: readonly string[] };

const keysKept = 2_000;
const readsKept = 2_000;
/**
 * Saved writes remembered of each key. Older ones are not needed: a site that lacks one lacks its
 * author's newer ones too.
 */
const savedKept = 200;
/** Of one site's reads at once. More come from a script, and are judged once: each event goes through all of them. */
const judgedAgainMost = 200;
/** A site whose trace is silent for this long had nothing to report, in ms. */
const silentMs = 2_000;
/** After this long a read is judged even if nobody asks: a site that is only read from tells nothing all day. */
const unaskedMs = 30_000;

/**
 * A site answers its own client at once, so that such a read is judged by what was there when it was asked. Any
 * other is judged once its site's own account has come as far as the answer: live, the sites' traces arrive later
 * than the edge's. They also arrive later than each other's, so there a read is judged a second time, when all have
 * told what they had saved by then. `onJudged` is told which writes a read lacked, some of which may be lost by now;
 * its last word on a read counts.
 */
export function createLackFinder(
  writeOf: (op: string) => Write | undefined,
  onJudged: (read: Ended, lacked: readonly string[]) => void,
): LackFinder {
  const saved = createRecent<string, Saved[]>(keysKept);
  /** What a site lacked when its own client asked it. */
  const lackedAt = createRecent<string, readonly string[]>(readsKept);
  /** By key, everything that those had seen who took something out of it. */
  const seenByRemovals = createRecent<string, Vector>(keysKept);
  /** By the site that served them. */
  const waiting = new Map<string, Ended[]>();
  const judgedOnce = new Map<string, Judged[]>();
  /** At the earliest, when its last writes came to each site that is read from. */
  const cameMs = new Map<string, Recent<string, number>>();
  /**
   * When each site last finished a rebuild. The trace does not say which writes a copy contains, so none that are
   * older count as missing.
   */
  const copiedMs = new Map<string, number>();
  const rebuilding = new Set<string>();
  let isQuorum = false;
  let lastMs = Number.NEGATIVE_INFINITY;
  /** False as long as events come in the order of their times, as the simulator's do. */
  let isOutOfOrder = false;

  function judge(site: string, beforeMs: number): void {
    for (const read of takeEnded(waiting, site, beforeMs)) {
      const { call } = read;
      const absent = (call.site === site ? lackedAt.get(call.id) : undefined) ?? missingFor(read, site);
      const missing = [...absent, ...heldBackFrom(read, site)];
      if (missing.length > 0) onJudged(read, lackedBy(read, site, missing));
      if (!isOutOfOrder) continue;
      const again = listIn(judgedOnce, site);
      if (again.length < judgedAgainMost) again.push({ missing, ...read });
    }
  }

  function judgeAgain(site: string, beforeMs: number): void {
    for (const read of takeEnded(judgedOnce, site, beforeMs)) {
      const missing = [...new Set([...read.missing, ...missingFor(read, site)])];
      if (missing.length > 0) onJudged(read, lackedBy(read, site, missing));
    }
  }

  /** Everybody has told what happened before that moment. */
  function judgeForGood(site: string, beforeMs: number): void {
    judge(site, beforeMs);
    judgeAgain(site, beforeMs);
  }

  function missingFor({ call, end }: Ended, site: string): readonly string[] {
    return missingAt(site, call, call.site === site ? call.atMs - call.errMs : end.atMs + end.errMs);
  }

  /** What was saved of a key before a call, and had not reached a site by `untilMs`. */
  function missingAt(site: string, call: Ended["call"], untilMs: number): readonly string[] {
    const since = copiedMs.get(site) ?? Number.NEGATIVE_INFINITY;
    const missing: string[] = [];
    for (const { op, atMs, errMs } of saved.get(call.key) ?? []) {
      if (atMs + errMs >= call.atMs - call.errMs || atMs < since) continue;
      if (isAbsent(site, op, untilMs)) missing.push(op);
    }
    return missing;
  }

  function isAbsent(site: string, op: string, untilMs: number): boolean {
    return writeOf(op)?.holders.has(site) === false || (cameMs.get(site)?.get(op) ?? untilMs) > untilMs;
  }

  /** Saved writes that a site has in its log and does not show: after a restart it waits to hear what is committed. */
  function heldBackFrom({ call, end }: Ended, site: string): readonly string[] {
    const version = end.kind === "ok" ? end.version : null;
    const shown = version === null ? (seenByRemovals.get(call.key) ?? {}) : writeOf(version)?.shadow;
    if (shown === undefined) return none;
    const all = saved.get(call.key) ?? [];
    const held: string[] = [];
    for (let i = all.length - 1; i >= 0; i -= 1) {
      const { op, atMs, errMs } = all[i] as Saved;
      const write = writeOf(op);
      if (write?.era !== null || atMs < (copiedMs.get(site) ?? atMs) || covers(shown, write.shadow)) break;
      if (atMs + errMs < call.atMs - call.errMs && write.holders.has(site)) held.push(op);
    }
    return held;
  }

  /** Those of the writes missing at its site that the answer lacked. */
  function lackedBy({ call, end }: Ended, site: string, missing: readonly string[]): readonly string[] {
    const version = end.kind === "ok" ? end.version : null;
    const shown = version === null ? undefined : writeOf(version);
    const last = lastBefore(saved.get(end.key) ?? [], call.atMs);
    // If the latest write emptied the key, a read that finds nothing is up to date.
    if (version === null && canEmpty(writeOf(last?.op ?? "")?.f ?? "")) return [];
    const removed = seenByRemovals.get(end.key) ?? {};
    const things = new Set(Array.isArray(end.value) ? end.value.map((thing) => canonicalJson(thing)) : none);
    const isLacked = (op: string) => {
      const write = writeOf(op);
      if (write === undefined || op === version) return false;
      // A frozen site may catch up before it answers, and a retried write may be there by another primary.
      if (write.f === "add" && things.has(canonicalJson(write.arg))) return false;
      // Another primary has carried it out again since: who holds that one says nothing of the first.
      if (write.atMs - write.errMs > call.atMs + call.errMs) return false;
      if (shown === undefined) return true;
      const mayBeRemoved = covers(removed, write.shadow);
      if (isQuorum) return isLackedByQuorum(write, { shown, value: end.value, mayBeRemoved });
      // A CRDT takes in parts in any order: that a site shows a later one says nothing of those before it.
      const isPart = merges(write.era?.rule ?? "", write) && carries(shown, write) && !mayBeRemoved;
      return !covers(shown.shadow, write.shadow) || (isPart && isAbsent(site, op, end.atMs + end.errMs));
    };
    return missing.filter(isLacked);
  }

  function watch(site: string): void {
    if (isOutOfOrder && !cameMs.has(site)) cameMs.set(site, createRecent(savedKept));
  }

  function onArrival({ site, op, f, key, shadow, atMs, errMs }: Arrival): void {
    cameMs.get(site)?.set(op, atMs - errMs);
    if (canEmpty(f)) seenByRemovals.set(key, mergeVectors(seenByRemovals.get(key) ?? {}, shadow));
  }

  function onRole({ site, role, atMs }: EventOf<"role">): void {
    // From here on the log of writes may no longer say what the site held then.
    judgeAgain(site, Number.POSITIVE_INFINITY);
    if (role === "rebuilding") rebuilding.add(site);
    else if (rebuilding.delete(site)) copiedMs.set(site, atMs);
  }

  return {
    add(event) {
      const { site } = event;
      // On a busy machine the clock of a site may be known to a tenth of a second and no better.
      const earliestMs = event.atMs - event.errMs;
      isOutOfOrder ||= event.atMs < lastMs;
      lastMs = event.atMs;
      judge(site, earliestMs);
      judgeAgain(site, earliestMs - silentMs);
      if (isArrival(event)) onArrival(event);
      else if (event.kind === "invoke" && isRead(event.f) && site !== "edge") {
        watch(site);
        lackedAt.set(event.id, missingAt(site, event, Number.POSITIVE_INFINITY));
      } else if (event.kind === "view") isQuorum = event.mode === "quorum";
      else if (event.kind === "role") onRole(event);
      else if (event.kind === "fault" && isDiskLoss(event))
        judgeAgain(siteOf(event.fields) ?? "", Number.POSITIVE_INFINITY);
    },
    saved({ end }) {
      const of = saved.get(end.key) ?? [];
      if (of.push({ op: end.id, atMs: end.atMs, errMs: end.errMs }) > savedKept) of.shift();
      saved.set(end.key, of);
    },
    read(read) {
      const { kind, servedBy, atMs } = read.end;
      if (kind !== "ok" || servedBy === null) return;
      watch(servedBy);
      const reads = listIn(waiting, servedBy);
      reads.push(read);
      // Many at once, since each time all are gone through.
      if ((reads[0]?.end.atMs ?? atMs) < atMs - 2 * unaskedMs) judgeForGood(servedBy, atMs - unaskedMs);
    },
    settle(nowMs) {
      for (const site of waiting.keys()) judgeForGood(site, nowMs - silentMs);
    },
  };
}

/** What a read was told; `mayBeRemoved`: somebody who had seen the write in question took something out of the key. */
type Answer = { readonly shown: Write; readonly value: Json; readonly mayBeRemoved: boolean };

/** That the coordinator of a quorum lacks a write says little: it answers with what all the members hold. */
function isLackedByQuorum(write: Write, { shown, value, mayBeRemoved }: Answer): boolean {
  if (covers(shown.shadow, write.shadow)) return false;
  // Among siblings a deletion shows as nothing, and leaves those that its author had not read.
  if (write.f === "delete" && write.yieldedTo.has(shown.op)) return false;
  const wouldStandBeside = write.era?.rule.startsWith("siblings") === true && !mayBeRemoved;
  // The version that is named is the latest: the others are behind it or beside it, seen or not.
  return shown.wallMs < write.wallMs || (wouldStandBeside && valuesIn(value) === null);
}

function listIn<Read>(bySite: Map<string, Read[]>, site: string): Read[] {
  const reads = bySite.get(site) ?? [];
  bySite.set(site, reads);
  return reads;
}

const none: readonly never[] = [];

/** Takes those of a site's reads out that had certainly ended before a moment. */
function takeEnded<Read extends Ended>(
  bySite: Map<string, Read[]>,
  site: string,
  beforeMs: number,
): readonly Read[] {
  const reads = bySite.get(site);
  const hasEnded = ({ end }: Read) => end.atMs + end.errMs < beforeMs;
  if (reads === undefined || !reads.some(hasEnded)) return none;
  bySite.set(
    site,
    reads.filter((read) => !hasEnded(read)),
  );
  return reads.filter(hasEnded);
}

function lastBefore(saved: readonly Saved[], beforeMs: number): Saved | undefined {
  let last: Saved | undefined;
  for (const each of saved) if (each.atMs < beforeMs && each.atMs >= (last?.atMs ?? each.atMs)) last = each;
  return last;
}
