import { covers, mergeVectors } from "../../../cluster/clock/vector";
import { type Arrival, type EventOf, isArrival, isRead } from "../../../cluster/trace/outcomes";
import { canonicalJson, type Json } from "../../../kernel/json";
import { createRecent, type Recent } from "../../../kernel/recent";
import { siblingValuesOf } from "../../../protocol/siblings";
import type { TraceEvent } from "../../../protocol/trace";
import type { Vector } from "../../../protocol/vector";
import { faultIn, lostDiskOf } from "../cluster/faults";
import type { CompletedOp } from "../operations";
import type { Write } from "../writes/write";
import { canEmpty, mergesConcurrent, preservesEffect } from "../writes/write-kind";
import type { WriteLog } from "../writes/write-log";

/** Finds reads that missed a write acknowledged, at any site, before they began. */
export type MissedWriteFinder = {
  /** Must receive each event before the write log does. */
  readonly add: (event: TraceEvent) => void;
  /** Records an acknowledged write. */
  readonly saved: (write: CompletedOp) => void;
  /** Queues a completed read for evaluation. */
  readonly read: (read: CompletedOp) => void;
  /** True until a queued read has been evaluated. */
  readonly isPending: (site: string, op: string) => boolean;
  /** Evaluates the pending reads that are decidable at `nowMs`. */
  readonly settle: (nowMs: number) => void;
};

type Ack = { readonly op: string; readonly atMs: number; readonly errMs: number };
/** A read, and what was known to be missing at its site when it was first judged. */
type Judged = CompletedOp & { readonly missing: readonly string[] };
/** One site's reads. Every event asks whether any has ended, which `firstEndMs` answers without a scan. */
type Queue<Read> = { reads: Read[]; firstEndMs: number };

const maxKeys = 2_000;
const maxReads = 2_000;
/** Older writes are not needed: a site that lacks one also lacks its author's newer ones. */
const maxAcksPerKey = 200;
/** Per site, because each due read scans the list. Only scripts exceed this; their extra reads are evaluated once. */
const maxRechecks = 200;
/** A site whose trace is silent for this long had nothing to report, in ms. */
const silentMs = 2_000;
/** Reads are evaluated after this long even without `settle`, since a site that only serves reads may never report. */
const forceJudgeMs = 30_000;

/**
 * A local read is answered immediately, so it is compared with the site's state at invocation. A remote read waits
 * until its site's trace reaches the response, because live site traces lag the edge's. They also lag each other, so
 * live reads are re-evaluated once all sites have reported. `onJudged` receives the missed writes, which may since
 * have been lost; its last call for a read is final.
 */
export function createMissedWriteFinder(
  writeOf: WriteLog["get"],
  onJudged: (read: CompletedOp, missedWrites: readonly string[]) => void,
): MissedWriteFinder {
  const saved = createRecent<string, Ack[]>(maxKeys);
  /** For each local read, the writes missing from its site at invocation. */
  const missingAtInvoke = createRecent<string, readonly string[]>(maxReads);
  /** Reads that the edge invoked. They are remote, although the serving site traces an invocation too. */
  const routed = createRecent<string, true>(maxReads);
  /** Per key, the merged version vectors of all removals. */
  const seenByRemovals = createRecent<string, Vector>(maxKeys);
  /** Reads not yet evaluated, by the site that served them. */
  const waiting = new Map<string, Queue<CompletedOp>>();
  const judgedOnce = new Map<string, Queue<Judged>>();
  /** Earliest possible arrival times of recent writes, for each site that serves reads. */
  const arrivedMs = new Map<string, Recent<string, number>>();
  /** When each site last finished a full sync. The trace omits its contents, so no older write counts as missing. */
  const fullSyncMs = new Map<string, number>();
  const rebuilding = new Set<string>();
  let isQuorum = false;
  let lastMs = Number.NEGATIVE_INFINITY;
  /** Stays false in the simulator, whose events arrive in time order. */
  let isOutOfOrder = false;

  function judge(site: string, beforeMs: number): void {
    for (const read of takeEnded(waiting.get(site), beforeMs)) {
      const { call } = read;
      const absent =
        (call.site === site ? missingAtInvoke.get(call.id) : undefined) ?? missingFor(read, site);
      const missing = [...absent, ...heldBackFrom(read, site)];
      if (missing.length > 0) onJudged(read, missedBy(read, site, missing));
      if (isOutOfOrder && (judgedOnce.get(site)?.reads.length ?? 0) < maxRechecks)
        enqueue(judgedOnce, site, { missing, ...read });
    }
  }

  function judgeAgain(site: string, beforeMs: number): void {
    for (const read of takeEnded(judgedOnce.get(site), beforeMs)) {
      const missing = [...new Set([...read.missing, ...missingFor(read, site)])];
      if (missing.length > 0) onJudged(read, missedBy(read, site, missing));
    }
  }

  /** Assumes that every site has reported up to `beforeMs`. */
  function judgeFinally(site: string, beforeMs: number): void {
    judge(site, beforeMs);
    judgeAgain(site, beforeMs);
  }

  function missingFor({ call, end }: CompletedOp, site: string): readonly string[] {
    return missingAt(site, call, call.site === site ? call.atMs - call.errMs : end.atMs + end.errMs);
  }

  /** Writes to the key, acknowledged before the call, that had not reached the site by `untilMs`. */
  function missingAt(site: string, call: CompletedOp["call"], untilMs: number): readonly string[] {
    const since = fullSyncMs.get(site) ?? Number.NEGATIVE_INFINITY;
    const missing: string[] = [];
    for (const { op, atMs, errMs } of saved.get(call.key) ?? []) {
      if (atMs + errMs >= call.atMs - call.errMs || atMs < since) continue;
      if (isAbsent(site, op, untilMs)) missing.push(op);
    }
    return missing;
  }

  function isAbsent(site: string, op: string, untilMs: number): boolean {
    return writeOf(op)?.holders.has(site) === false || (arrivedMs.get(site)?.get(op) ?? untilMs) > untilMs;
  }

  /** Acknowledged writes that are logged but not applied, as when a restarted site awaits the commit index. */
  function heldBackFrom({ call, end }: CompletedOp, site: string): readonly string[] {
    const version = end.kind === "ok" ? end.version : null;
    const shown = version === null ? (seenByRemovals.get(call.key) ?? {}) : writeOf(version, site)?.shadow;
    if (shown === undefined) return none;
    const all = saved.get(call.key) ?? [];
    const held: string[] = [];
    for (let i = all.length - 1; i >= 0; i -= 1) {
      const { op, atMs, errMs } = all[i] as Ack;
      const write = writeOf(op);
      if (write?.era !== null || atMs < (fullSyncMs.get(site) ?? atMs) || covers(shown, write.shadow)) break;
      if (atMs + errMs < call.atMs - call.errMs && write.holders.has(site)) held.push(op);
    }
    return held;
  }

  /** The subset of `missing` that the response did not reflect. */
  function missedBy({ call, end }: CompletedOp, site: string, missing: readonly string[]): readonly string[] {
    const version = end.kind === "ok" ? end.version : null;
    const shown = version === null ? undefined : writeOf(version, site);
    const last = lastBefore(saved.get(end.key) ?? [], call.atMs);
    // If the latest write emptied the key, a read that finds nothing is up to date.
    if (version === null && canEmpty(writeOf(last?.op ?? "")?.f ?? "")) return [];
    const removed = seenByRemovals.get(end.key) ?? {};
    const elements = new Set(
      Array.isArray(end.value) ? end.value.map((element) => canonicalJson(element)) : none,
    );
    const isMissed = (op: string) => {
      const write = writeOf(op);
      if (write === undefined || op === version) return false;
      // A paused site may catch up before answering, and a retried write may have arrived through another primary.
      if (write.f === "add" && elements.has(canonicalJson(write.arg))) return false;
      // Another primary has since re-executed it, so its holders say nothing about the first attempt.
      if (write.atMs - write.errMs > call.atMs + call.errMs) return false;
      if (shown === undefined) return true;
      const mayBeRemoved = covers(removed, write.shadow);
      if (isQuorum) return isMissedByQuorum(write, { shown, value: end.value, mayBeRemoved });
      // A CRDT applies updates in any order, so a later update does not imply the earlier ones.
      const isPart =
        mergesConcurrent(write.era?.rule ?? "", write) && preservesEffect(shown, write) && !mayBeRemoved;
      return !covers(shown.shadow, write.shadow) || (isPart && isAbsent(site, op, end.atMs + end.errMs));
    };
    return missing.filter(isMissed);
  }

  function watch(site: string): void {
    if (isOutOfOrder && !arrivedMs.has(site)) arrivedMs.set(site, createRecent(maxAcksPerKey));
  }

  function onInvoke(call: EventOf<"invoke">): void {
    const { site, id } = call;
    if (site === "edge") routed.set(id, true);
    else {
      watch(site);
      if (!routed.get(id)) missingAtInvoke.set(id, missingAt(site, call, Number.POSITIVE_INFINITY));
    }
  }

  function onArrival({ site, op, f, key, shadow, atMs, errMs }: Arrival): void {
    arrivedMs.get(site)?.set(op, atMs - errMs);
    if (canEmpty(f)) seenByRemovals.set(key, mergeVectors(seenByRemovals.get(key) ?? {}, shadow));
  }

  function onRole({ site, role, atMs }: EventOf<"role">): void {
    // After a role change, the write log may no longer reflect what the site held at the time of the read.
    judgeAgain(site, Number.POSITIVE_INFINITY);
    if (role === "rebuilding") rebuilding.add(site);
    else if (rebuilding.delete(site)) fullSyncMs.set(site, atMs);
  }

  return {
    add(event) {
      const { site } = event;
      // On a busy machine the clock error can reach 100 ms.
      const earliestMs = event.atMs - event.errMs;
      isOutOfOrder ||= event.atMs < lastMs;
      lastMs = event.atMs;
      judge(site, earliestMs);
      judgeAgain(site, earliestMs - silentMs);
      if (isArrival(event)) onArrival(event);
      else if (event.kind === "invoke" && isRead(event.f)) onInvoke(event);
      else if (event.kind === "view") isQuorum = event.mode === "quorum";
      else if (event.kind === "role") onRole(event);
      else if (lostDiskOf(faultIn(event))) judgeAgain(faultIn(event)?.site ?? "", Number.POSITIVE_INFINITY);
    },
    saved({ end }) {
      const of = saved.get(end.key) ?? [];
      if (of.push({ op: end.id, atMs: end.atMs, errMs: end.errMs }) > maxAcksPerKey) of.shift();
      saved.set(end.key, of);
    },
    read(read) {
      const { kind, servedBy, atMs } = read.end;
      if (kind !== "ok" || servedBy === null) return;
      watch(servedBy);
      const { reads } = enqueue(waiting, servedBy, read);
      // Batched, because each pass scans every pending read.
      if ((reads[0]?.end.atMs ?? atMs) < atMs - 2 * forceJudgeMs) judgeFinally(servedBy, atMs - forceJudgeMs);
    },
    isPending: (site, op) => waiting.get(site)?.reads.some(({ end }) => end.id === op) === true,
    settle(nowMs) {
      for (const site of waiting.keys()) judgeFinally(site, nowMs - silentMs);
    },
  };
}

/** A read's result. `mayBeRemoved` means that a removal on the key had seen the write in question. */
type Answer = { readonly shown: Write; readonly value: Json; readonly mayBeRemoved: boolean };

/** A quorum coordinator answers from its replicas, so what it lacks locally proves little. */
function isMissedByQuorum(write: Write, { shown, value, mayBeRemoved }: Answer): boolean {
  if (covers(shown.shadow, write.shadow)) return false;
  // Among siblings a deletion is invisible, and leaves the versions that its author had not read.
  if (write.f === "delete" && write.lostTo.has(shown.op)) return false;
  const wouldBeSibling = write.era?.rule.startsWith("siblings") === true && !mayBeRemoved;
  // The response names only the newest version. Others are superseded or its siblings.
  return shown.wallMs < write.wallMs || (wouldBeSibling && siblingValuesOf(value) === null);
}

const none: readonly never[] = [];

const latestEndMs = ({ end }: CompletedOp) => end.atMs + end.errMs;

function enqueue<Read extends CompletedOp>(
  bySite: Map<string, Queue<Read>>,
  site: string,
  read: Read,
): Queue<Read> {
  const queue = bySite.get(site) ?? { reads: [], firstEndMs: Number.POSITIVE_INFINITY };
  bySite.set(site, queue);
  queue.reads.push(read);
  queue.firstEndMs = Math.min(queue.firstEndMs, latestEndMs(read));
  return queue;
}

/** Removes and returns the reads that certainly completed before `beforeMs`. */
function takeEnded<Read extends CompletedOp>(
  queue: Queue<Read> | undefined,
  beforeMs: number,
): readonly Read[] {
  if (queue === undefined || queue.firstEndMs >= beforeMs) return none;
  const { reads } = queue;
  queue.reads = reads.filter((read) => latestEndMs(read) >= beforeMs);
  queue.firstEndMs = queue.reads.reduce(
    (first, read) => Math.min(first, latestEndMs(read)),
    Number.POSITIVE_INFINITY,
  );
  return reads.filter((read) => latestEndMs(read) < beforeMs);
}

function lastBefore(saved: readonly Ack[], beforeMs: number): Ack | undefined {
  let last: Ack | undefined;
  for (const each of saved) if (each.atMs < beforeMs && each.atMs >= (last?.atMs ?? each.atMs)) last = each;
  return last;
}
