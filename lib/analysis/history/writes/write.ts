import { coversWrite } from "../../../cluster/clock/causal-context";
import { covers, emptyVector } from "../../../cluster/clock/vector";
import { authorOf } from "../../../cluster/merge/write";
import type { Arrival, Completion, EventOf } from "../../../cluster/trace/outcomes";
import type { Json } from "../../../kernel/json";
import { SmallMap, SmallSet } from "../../../kernel/small-collections";
import { votesKey } from "../../../protocol/lab/holding";
import type { Position } from "../../../protocol/position";
import type { Vector } from "../../../protocol/vector";
import type { Promotion } from "../cluster/primaries";
import type { Era } from "./eras";

/** A write reconstructed from the trace: its origin, what it replaced and which sites hold it. */
export type Write = {
  /** Sequence number in acceptance order. */
  readonly n: number;
  readonly op: string;
  readonly key: string;
  /** The operation's name, such as `put` or `increment`. */
  f: string;
  arg: Json;
  /** Version vector of its causal past, including itself. */
  readonly shadow: Vector;
  /** Its position in its site's stream. Null with a single log. */
  readonly dot: { readonly stream: string; readonly seq: number } | null;
  /** Its session's read context for the key. */
  readonly read: Vector;
  readonly wallMs: number;
  readonly lww: Arrival["lww"];
  /** When its origin accepted it, or else when a replica first reported it. */
  atMs: number;
  /** When it first reached another site, if it has. */
  leftMs: number;
  /** When its client received the result. Null while pending. */
  endedMs: number | null;
  /** The largest clock error of the nodes that reported it. */
  errMs: number;
  /** The multi-writer era in which it was made. Null with a single log. */
  readonly era: Era | null;
  /** The epoch that executed it; the last one if it was retried at several primaries. */
  readonly epoch: number;
  /** Its log position, if there is a log. */
  place: Position | null;
  /** The site that accepted it. Null while only replicas have reported it. */
  author: string | null;
  /** The version that its author replaced; null when there was none, or its author's trace is missing. */
  over: string | null;
  /** True if its site had no version of the key before, not even a tombstone. */
  createsKey: boolean;
  /** Its act ended before its site returned and could replicate it. */
  isStranded: boolean;
  /** In quorum mode, each version that it replaced at any replica, with the earliest time. */
  readonly replacedAtMs: SmallMap<string, number>;
  /** When another write first displaced it at any site, or null. */
  beatenMs: number | null;
  /** The versions to which it lost at any site. */
  readonly lostTo: SmallSet<string>;
  /** Per site, the write shown in its place, currently or when the disk was lost. */
  readonly beatenAt: SmallMap<string, string>;
  /** Sites that have it on a disk that was not lost since, each with the time at which it arrived there. */
  readonly holders: SmallMap<string, number>;
  /** Sites that discarded it or lost their disk. */
  formerHolders: readonly string[];
  /** True once a site has discarded it, unless it was reapplied or the primary holds it. */
  discarded: boolean;
  /** Missing from the start of the current epoch or generation, and so lost even if a site still holds it. */
  absent: boolean;
  /** If it is missing from a single log: the promotion that dropped it, if one did. */
  droppedBy: Promotion | undefined;
  /** The first epoch of the generation that began without it, if one did. */
  leftOutAt: number | null;
  /** Only sites that are out of contact have it, so it has beaten nothing in the rest of the cluster. */
  isUndelivered: boolean;
  /** A `reserve` on a plain value, which it replaces. On a counter it is a decrement. */
  isOnRegister: boolean;
};

/** All writes of a run, by the operation's id, in the order in which they were accepted. */
export type Writes = ReadonlyMap<string, Write>;

/** Shared to save memory: most writes have no former holder. */
const nobody: readonly string[] = [];

/** Creates the record of the `n`th write from the first event that mentions it. */
export function writeIn(event: Arrival, n: number, era: Era | null): Write {
  const { op, key, f, arg, shadow, wallMs, lww, atMs, errMs, stream, position, read = emptyVector } = event;
  return {
    n,
    op,
    key,
    f,
    arg,
    shadow,
    dot: stream === undefined ? null : { stream, seq: position.lsn },
    read,
    wallMs,
    lww,
    atMs,
    leftMs: Infinity,
    endedMs: null,
    errMs,
    era,
    epoch: position.epoch,
    place: null,
    author: null,
    over: null,
    createsKey: false,
    isStranded: false,
    replacedAtMs: new SmallMap(),
    beatenMs: null,
    lostTo: new SmallSet(),
    beatenAt: new SmallMap(),
    holders: new SmallMap(),
    formerHolders: nobody,
    discarded: false,
    absent: false,
    droppedBy: undefined,
    leftOutAt: null,
    isUndelivered: false,
    isOnRegister: false,
  };
}

/** Happened-before: the site or session of `later` had seen `earlier`. */
export function saw(later: Write, earlier: Write): boolean {
  if (later === earlier) return false;
  return hasRead(later, earlier) || isInPastOf(later, earlier);
}

/**
 * Compares the writes' version vectors. In active-active mode a vector includes the past of every write that it covers,
 * so one entry decides. That needs a replicated write: after a crash, the number of any other may be used again.
 */
export function isInPastOf(later: Write, { dot, era, holders, shadow }: Write): boolean {
  if (dot === null) return covers(later.shadow, shadow);
  if ((later.shadow[dot.stream] ?? 0) < (shadow[dot.stream] ?? 0)) return false;
  const isDecided = era === later.era && era?.mode === "active-active" && holders.size > 1;
  return isDecided || covers(later.shadow, shadow);
}

export const areConcurrent = (a: Write, b: Write) => !isInPastOf(a, b) && !isInPastOf(b, a);

/** The site that made a write. Until that site reports, only its stream tells. */
export const siteOf = ({ author, dot }: Write) => authorOf(dot?.stream ?? author ?? "");

/** True when the session of `later` had read `earlier`, or what had replaced it. For quorums, see E187. */
export function hasRead(later: Write, { dot, key, era, read }: Write): boolean {
  if (dot === null || later.key !== key) return false;
  return era?.mode === "quorum"
    ? coversWrite(later.read, dot, read)
    : (later.read[dot.stream] ?? 0) >= dot.seq;
}

/** True if the write is no longer part of the cluster's data, although a site may still have it. */
export const isDropped = ({ absent, discarded, holders }: Write) => absent || discarded || holders.size === 0;

/** True if some site holds both writes. */
export const haveMet = (a: Write, b: Write) => a.holders.keys().some((site) => b.holders.has(site));

export const isVote = ({ key, f, arg }: Write) => key === votesKey && f === "increment" && arg === 1;

/** On the pod's clock, which any `view` relates to wall time. Until its author reports a write, only its timestamp tells. */
export function madeAtMs({ author, atMs, wallMs }: Write, view: EventOf<"view">): number {
  return author === null ? wallMs - (view.wallMs - view.atMs) : atMs;
}

/** A smaller difference between a timestamp and the real time may be an error of measurement. */
const noticeableSkewMs = 500;

/** Its timestamp on the pod's clock, which reads 0 at `originMs`, and how far its author's clock was ahead. */
export function stampOf({ wallMs, atMs, errMs }: Write, originMs: number) {
  const stampMs = wallMs - originMs;
  return { stampMs, ...(Math.abs(stampMs - atMs) >= noticeableSkewMs + errMs && { skewMs: stampMs - atMs }) };
}

export function addHolder({ site, atMs }: Pick<Arrival, "site" | "atMs">, { holders }: Write): void {
  if (!holders.has(site)) holders.set(site, atMs);
}

/** Returns false if the site did not hold the write. */
export function removeHolder(site: string, write: Write): boolean {
  const had = write.holders.has(site);
  write.holders.delete(site);
  if (had) write.formerHolders = [...write.formerHolders, site];
  return had;
}

export function recordCompletion(write: Write, { atMs, errMs }: Completion): void {
  write.endedMs = Math.max(write.endedMs ?? atMs, atMs);
  write.errMs = Math.max(write.errMs, errMs);
}

/** The attempt of a retried write that is in the surviving log, or else the latest that may yet return to it. */
export function survivingAttemptOf(attempts: readonly Write[]): Write | undefined {
  if (attempts.length < 2) return attempts[0];
  const latest = [...attempts].sort((a, b) => b.epoch - a.epoch);
  const kept = latest.filter(({ discarded }) => !discarded);
  return kept.find(({ absent }) => !absent) ?? kept[0] ?? latest[0];
}
