import { covers } from "../../clock/vector";
import type { Json } from "../../kernel/json";
import type { Position } from "../../protocol/position";
import type { Vector } from "../../protocol/vector";
import type { Arrival } from "../outcomes";
import type { Era } from "./eras";

/** One write as the trace knows it: where it came from, what it replaced, who has it. */
export type Write = {
  /** Rises in the order in which writes were accepted. */
  readonly n: number;
  readonly op: string;
  readonly key: string;
  f: string;
  arg: Json;
  readonly shadow: Vector;
  /** Its place among the writes of its own site; null where there is one log. */
  readonly dot: { readonly stream: string; readonly seq: number } | null;
  /** What its session had read of the key, wherever that was. */
  readonly read: Vector;
  readonly wallMs: number;
  /** When its author accepted it, or the first time anybody else was seen to have it. */
  atMs: number;
  /** When its client was told what became of it; null before. */
  endedMs: number | null;
  /** How far the clocks of those who told of it may be wrong. */
  errMs: number;
  /** The time of many writers in which it was made; null where there was one log. */
  readonly era: Era | null;
  /** The reign that carried it out: the last one, where a client's site asked several primaries for it. */
  readonly epoch: number;
  /** Where the log has it; null where there is none. */
  place: LogPlace | null;
  /** The site that accepted it; null while only others have told of it. */
  author: string | null;
  /** The version that its author replaced; null when there was none, or its author's trace is missing. */
  over: string | null;
  /** True where its author's site showed nothing of the key, not even a deletion, and then this write. */
  onNothing: boolean;
  /** Its act ended before its site returned and could replicate it. */
  isStranded: boolean;
  /** In a quorum, what it took the place of at each site that it came to, and when it first did. */
  readonly tookOver: Map<string, number>;
  /** When a site first showed another write instead of it; null before. */
  beatenMs: number | null;
  /** Versions that a site showed instead of it when the two met there. */
  readonly yieldedTo: Set<string>;
  /** By the sites that show another write in place of it, or did when their disk was lost: that one. */
  readonly beatenAt: Map<string, string>;
  /** Sites that have it on a disk that was not lost since. */
  readonly holders: Set<string>;
  /** Sites that had it and took it out of their history, or lost their disk. */
  formerHolders: readonly string[];
  /** True once a site took it out of its history, unless a site took it in again or the primary has it. */
  discarded: boolean;
  /** Not in what the present reign or generation began with: lost, even if a site still holds it. */
  absent: boolean;
};

/** A place in one log: positions of two generations cannot be compared. */
type LogPlace = Position & { readonly generation: number };

/** All writes of a run, by the operation's id, in the order in which they were accepted. */
export type Writes = ReadonlyMap<string, Write>;

/** The `n`th write, as the first event that names it tells of it. */
export function writeIn(event: Arrival, n: number, era: Era | null): Write {
  const { op, key, f, arg, shadow, wallMs, atMs, errMs, stream, position, read = {} } = event;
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
    atMs,
    endedMs: null,
    errMs,
    era,
    epoch: position.epoch,
    place: null,
    author: null,
    over: null,
    onNothing: false,
    isStranded: false,
    tookOver: new Map(),
    beatenMs: null,
    yieldedTo: new Set(),
    beatenAt: new Map(),
    holders: new Set(),
    formerHolders: [],
    discarded: false,
    absent: false,
  };
}

/** True when `earlier` had happened before `later`, as far as the site or the session of `later` could know. */
export function saw(later: Write, earlier: Write): boolean {
  if (later === earlier) return false;
  return hasRead(later, earlier) || covers(later.shadow, earlier.shadow);
}

/** True when the session of `later` had read `earlier`, or what had replaced it. */
export function hasRead(later: Write, { dot, key }: Write): boolean {
  return dot !== null && later.key === key && (later.read[dot.stream] ?? 0) >= dot.seq;
}
