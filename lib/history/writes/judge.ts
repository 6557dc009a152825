import type { PodFigures } from "../../protocol/lab/picture";
import type { TraceEvent } from "../../protocol/trace";
import { createClientCompletions, type Ended } from "../operations";
import { isRead } from "../outcomes";
import { createRecent } from "../recent";
import { fatesOn, isSilentConflict } from "./fates";
import { type Fate, isLoss, standingOn } from "./standing";
import type { Write } from "./write";
import { createWriteLog } from "./write-log";

/**
 * Judges what becomes of writes while a run goes on: it takes what the trace tells for what the sites show. The
 * report judges by the same rules (`fates.ts`) from what they hold in the end.
 */
export type Judge = {
  readonly add: (event: TraceEvent) => void;
  readonly write: (op: string) => Write | undefined;
  /** How many acknowledged writes are gone, and how many of all were overwritten by authors that had not seen them. */
  readonly counts: () => { readonly lostWrites: number; readonly silentConflicts: number };
  /** Goes on from a checkpoint of the counts. */
  readonly goOnFrom: (counts: Pick<PodFigures, "lostWrites" | "silentConflicts">) => void;
  /** The acknowledged writes that are gone, oldest first. */
  readonly lost: () => readonly JudgedLoss[];
  /**
   * Whether these sites have all told that they have every write up to that time. Until then merges are still to
   * come. Only where every site takes every write; elsewhere there is nothing to wait for.
   */
  readonly hasCaughtUp: (sites: readonly string[], untilMs: number) => boolean;
  /** The verdict when it was last asked for any of these. */
  readonly fateOf: (op: string) => Fate | undefined;
};

/**
 * An acknowledged write that is lost: `erased` with the log or disk that had it, or `silentlyLost` to a write whose
 * author had not seen it.
 */
export type JudgedLoss = Write & { readonly fate: "erased" | "silentlyLost" };

/** Writes remembered for judging what becomes of them; older ones keep the verdict they had. */
export const writesKept = 20_000;

type OnKey = {
  readonly fates: ReadonlyMap<string, Fate>;
  readonly lost: readonly JudgedLoss[];
  readonly conflicts: number;
};

/** Starts before the first event. Only keys of which something has changed are judged anew. */
export function createJudge(): Judge {
  const log = createWriteLog();
  const completionIn = createClientCompletions();
  const ends = createRecent<string, "ok" | "fail" | "unknown">(2 * writesKept);
  const keys = new Map<string, OnKey>();
  const settled = { lostWrites: 0, silentConflicts: 0 };
  let answered = new Set<string>();

  function judge(key: string): void {
    const on = log.on(key);
    const fates = fatesOn(on, standingOn(on));
    const lost: JudgedLoss[] = [];
    let conflicts = 0;
    for (const write of on) {
      const fate = fates.get(write.op);
      if (isSilentConflict(fate, write, ends.get(write.op))) conflicts += 1;
      if (isLoss(fate) && ends.get(write.op) === "ok") lost.push({ fate, ...write });
    }
    keys.set(key, { fates, lost, conflicts });
  }

  function catchUp(): void {
    const changed = new Set([...log.takeChanged(), ...answered]);
    answered = new Set();
    for (const key of changed) judge(key);
    if (log.size() <= writesKept) return;
    for (const write of log.forget(writesKept * 0.9)) {
      const { op, key } = write;
      const fate = keys.get(key)?.fates.get(op);
      if (isSilentConflict(fate, write, ends.get(op))) settled.silentConflicts += 1;
      if (isLoss(fate) && ends.get(op) === "ok") settled.lostWrites += 1;
    }
    catchUp();
  }

  function counts(): { lostWrites: number; silentConflicts: number } {
    catchUp();
    const sum = { ...settled };
    for (const { lost, conflicts } of keys.values()) {
      sum.lostWrites += lost.length;
      sum.silentConflicts += conflicts;
    }
    return sum;
  }

  return {
    add(event) {
      log.add(event);
      const end = completionIn(event);
      if (end === null || isRead(end.f)) return;
      ends.set(end.id, end.kind);
      answered.add(end.key);
    },
    write: log.get,
    counts,
    goOnFrom({ lostWrites, silentConflicts }) {
      const now = counts();
      settled.lostWrites += lostWrites - now.lostWrites;
      settled.silentConflicts += silentConflicts - now.silentConflicts;
    },
    lost() {
      catchUp();
      return [...keys.values()].flatMap(({ lost }) => lost).sort((a, b) => a.atMs - b.atMs);
    },
    hasCaughtUp(sites, untilMs) {
      const isAwaited = ({ era, atMs, holders }: Write) =>
        era?.mode === "active-active" && atMs <= untilMs && sites.some((site) => holders.has(site));
      return [...log.all().values()]
        .filter(isAwaited)
        .every(({ holders }) => sites.every((site) => holders.has(site)));
    },
    fateOf: (op) => keys.get(log.get(op)?.key ?? "")?.fates.get(op),
  };
}

/**
 * Acknowledged writes that are in no site's trace: the sites that held them failed before they could report.
 * Their fate is unknown.
 */
export type UnreportedWrites = {
  readonly add: (event: TraceEvent) => void;
  /** `isTold`: some site has told of the write already. */
  readonly saved: (write: Ended, isTold: boolean) => void;
  readonly count: (nowMs: number) => number;
};

/** In a live run the sites' traces arrive later than the clients' answers, by up to this many ms. */
const lateMs = 5_000;
const kept = 20_000;

/** Starts before the first event. */
export function createUnreportedWrites(): UnreportedWrites {
  const savedMs = createRecent<string, number>(kept);
  return {
    add(event) {
      if (event.kind === "append" || event.kind === "apply") savedMs.forget(event.op);
    },
    saved({ end }, isTold) {
      // What changed nothing, such as deleting what is absent, is in no log.
      if (!isTold && end.kind === "ok" && end.version === end.id) savedMs.set(end.id, end.atMs);
    },
    count: (nowMs) => [...savedMs.entries.values()].filter((atMs) => atMs < nowMs - lateMs).length,
  };
}
