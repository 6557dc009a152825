/** Turns an act's result into the findings that every page shows. Pages choose and calculate nothing themselves. */

import type { SiteId } from "../../protocol/ids";
import type { ActLoad } from "../../protocol/lab/act-load";
import { type ActResult, type ActSnapshot, timeToPromotionMs } from "../../protocol/lab/lesson";
import type { Mechanism } from "../../protocol/lab/mechanism";
import { type ClassResult, classResultOf } from "./class-result";
import { loadTotalsOf } from "./load-totals";
import { itemsInValue, lostUnder } from "./merged";

/** One measured fact. */
export type Finding =
  | {
      readonly kind: "loss";
      readonly lost: number;
      readonly unknown: number;
      readonly of: "saved" | "delivered" | "known" | "none";
    }
  | Wait
  | { readonly kind: "failback" | "lag" | "read-only"; readonly ms: number }
  | { readonly kind: "latency"; readonly ms: number | null }
  | { readonly kind: "failovers" | "votes-cast" | "reads-while-down"; readonly count: number }
  | {
      readonly kind: "stale-reads" | "fast-writes" | "failed-writes";
      readonly count: number;
      readonly of: number;
    }
  | { readonly kind: "writable-sides"; readonly names: readonly string[]; readonly of: number }
  | { readonly kind: "fast-clock"; readonly site: SiteId; readonly ms: number }
  | { readonly kind: "siblings"; readonly values: readonly number[] }
  /** `didRun` is false for a rule that is only replayed for comparison. */
  | {
      readonly kind: "votes-kept";
      readonly rule: "lww" | "crdt";
      readonly count: number;
      readonly of: number;
      readonly didRun: boolean;
    }
  | {
      readonly kind: "merged";
      readonly rule: "own" | "lww" | "crdt";
      readonly counts: "total" | "kept" | "lost";
      readonly count: number;
    }
  | { readonly kind: "peak-load" | "overload"; readonly load: ActLoad };

/** An act has one of these, so that a failover time is not followed by a slightly different downtime. */
type Wait = {
  readonly kind: "failover" | "downtime" | "still-down" | "clients-wait" | "city-wait" | "no-wait";
  readonly ms: number;
};

export type Findings = {
  /** The picture that fits. `none`: the experiment did not take place. */
  readonly view: "none" | "own-merge" | "load" | "merge" | "failover";
  /** The facts that answer the act's question, most important first. */
  readonly main: readonly Finding[];
  readonly wait: Wait;
  readonly loss: Finding;
  /** Consecutive parts of the downtime, if that is what the act reports. */
  readonly phases: readonly { readonly phase: OutagePhase; readonly ms: number }[];
  /** The diagram of how it happened, unless the experiment did not take place. */
  readonly mechanism: Mechanism | null;
  /** The concept that the takeaway illustrates. */
  readonly topic: "recovery" | "partition" | "other";
  /** During a partition: whether several sides accepted writes, and what refutes linearizability. */
  readonly cap: {
    readonly isAvailable: boolean | null;
    readonly violation: "stale-reads" | "lost-writes" | null;
  };
  readonly result: ClassResult;
};

export type OutagePhase =
  | "detection"
  | "promotion"
  | "election"
  | "first-write"
  | "rerouting"
  | "repair"
  | "ongoing";

export type MeasuredAct = Pick<ActSnapshot, "asks" | "does" | "shows" | "compareWith" | "withholdsCrdt"> & {
  readonly result: ActResult;
};

/** A shorter gap between two writes does not count as downtime. */
export const minDowntimeMs = 100;
/** A client that tries for this long without an acknowledgement has been denied service. */
const deniedMs = 1000;
/** Clients may find a new primary long after its promotion. Shorter delays than this are not reported. */
const minReroutingMs = 3000;

export function findingsOf(act: MeasuredAct): Findings {
  const result = classResultOf(act);
  const wait = waitOf(act);
  const loss = lossOf(result);
  const { view, main } = mainFindingsOf(act, result, wait, loss);
  const isAboutLatency = act.asks === "answeredWithin1sShare" && !result.leaderChanges;
  return {
    view,
    main,
    wait,
    loss,
    phases: isAboutLatency ? [] : phasesOf(result, wait),
    mechanism: view === "none" ? null : diagramOf(result),
    topic: view === "load" ? "other" : topicOf(act),
    cap: capOf(result, act.result),
    result,
  };
}

/** The logs of one failover cannot explain a loss that had other causes too. */
function diagramOf({ mechanism, lostWrites }: ClassResult): Mechanism | null {
  const isPartial =
    mechanism?.kind === "logs" && mechanism.about === "failover" && mechanism.missed !== lostWrites;
  return isPartial ? null : (mechanism ?? null);
}

function mainFindingsOf(
  act: MeasuredAct,
  counted: ClassResult,
  wait: Wait,
  loss: Finding,
): Pick<Findings, "view" | "main"> {
  const { shows, asks, result } = act;
  const { inconclusive, merged, load, merges } = result;
  // A short, small or disturbed run still shows its figures, if it has any.
  const isPartial = ["cut-short", "disturbed", "too-few-cities"].includes(inconclusive ?? "");
  if (isPartial ? result.saved + result.downMs === 0 : inconclusive) return { view: "none", main: [] };
  if (merged !== undefined) return { view: "own-merge", main: mergedFindingsOf(merged) };
  if (
    load !== undefined &&
    (shows === "load" || asks === "rejectedShare" || asks === "peakLoad" || asks === "replicaLagMs")
  ) {
    const ms = asks === "replicaLagMs" ? loadTotalsOf(load.sites).lagMs : null;
    return {
      view: "load",
      main: [{ kind: "peak-load", load }, ms === null ? { kind: "overload", load } : { kind: "lag", ms }],
    };
  }
  if (shows === "merge" && merges !== null) return { view: "merge", main: voteFindingsOf(act, merges) };
  return { view: "failover", main: answerTo({ ...act, result: counted }, wait, loss) };
}

function answerTo({ asks, result }: MeasuredAct, wait: Wait, loss: Finding): readonly Finding[] {
  const {
    concurrent,
    fastClock,
    failbackMs,
    phases,
    atOnce,
    refused = 0,
    leaderChanges = 0,
    sides = [],
  } = result;
  if (concurrent) return [{ kind: "siblings", values: concurrent.siblings.map(({ value }) => value) }, loss];
  if (fastClock) return [{ kind: "fast-clock", site: fastClock.site, ms: fastClock.aheadMs }, loss];
  const writable: Finding | null =
    sides.length === 0 ? null : { kind: "writable-sides", names: writingSides(result), of: sides.length };
  const stale: Finding = { kind: "stale-reads", count: result.staleReads, of: result.reads ?? 0 };
  const latency: Finding = { kind: "latency", ms: result.writeP50Ms };
  switch (asks) {
    case "failbackMs":
      return failbackMs === undefined ? [wait, loss] : [{ kind: "failback", ms: failbackMs }, wait];
    case "failovers":
      return [
        { kind: "failovers", count: Math.max(0, leaderChanges - (result.unplannedFailovers?.length ?? 0)) },
        loss,
      ];
    case "sidesThatSaved":
      return [writable ?? wait, loss];
    case "staleShare":
      return [stale, writable ?? latency];
    case "answeredWithin1sShare":
      return [
        atOnce?.asked ? { kind: "fast-writes", count: atOnce.saved, of: atOnce.asked } : latency,
        leaderChanges === 0 ? stale : loss,
      ];
    case "customersWaitMs":
      return [
        wait,
        phases === null || wait.kind === "failover"
          ? loss
          : { kind: "failover", ms: timeToPromotionMs(phases) },
      ];
    case "readsWhileDown":
      return [
        result.readsWhileDown ? { kind: "read-only", ms: result.downMs } : wait,
        { kind: "reads-while-down", count: result.readsWhileDown ?? 0 },
      ];
    case "refusedShare":
      return [{ kind: "failed-writes", count: refused, of: refused + result.saved }, loss];
    default:
      return [wait, loss];
  }
}

function voteFindingsOf(
  { result, withholdsCrdt }: MeasuredAct,
  merges: NonNullable<ActResult["merges"]>,
): Finding[] {
  // Older results do not name their rule.
  const { mergeRule = result.lostWrites > 0 && result.conflicts > 0 ? "lww" : "crdt" } = result;
  const rules = withholdsCrdt && mergeRule !== "crdt" ? (["lww"] as const) : (["lww", "crdt"] as const);
  const kept = rules.map(
    (rule) =>
      ({
        kind: "votes-kept",
        rule,
        count: merges[rule],
        of: merges.cast,
        didRun: mergeRule.startsWith(rule),
      }) as const,
  );
  return [
    { kind: "votes-cast", count: merges.cast },
    ...kept.sort((a, b) => Number(b.didRun) - Number(a.didRun)),
  ];
}

/** Counts items lost rather than kept, because a deliberate removal is not a loss. Older results lack the removals. */
function mergedFindingsOf(merged: NonNullable<ActResult["merged"]>): Finding[] {
  return (["own", "lww", "crdt"] as const).map((rule) => {
    const value = merged[rule];
    if (typeof value === "number") return { kind: "merged", rule, counts: "total", count: value };
    return merged.takenOut === undefined
      ? { kind: "merged", rule, counts: "kept", count: itemsInValue(value).length }
      : { kind: "merged", rule, counts: "lost", count: lostUnder(merged, rule).length };
  });
}

function lossOf({ saved, lostWrites, unknownWrites = 0, missing, undelivered }: ClassResult): Finding {
  const scope = missing ? "known" : undelivered.length > 0 ? "delivered" : "saved";
  return {
    kind: "loss",
    lost: lostWrites,
    unknown: unknownWrites,
    of: saved + lostWrites === 0 ? "none" : scope,
  };
}

function waitOf({ asks, compareWith, result }: MeasuredAct): Wait {
  const { downMs, worstMs = downMs, failover, customersWaitMs, isStillDown } = result;
  if (failover && (asks === "failoverMs" || asks === "failbackMs" || compareWith !== undefined))
    return { kind: "failover", ms: failover.tookMs };
  if (isStillDown) return { kind: "still-down", ms: downMs };
  if (downMs < minDowntimeMs)
    return worstMs < deniedMs ? { kind: "no-wait", ms: 0 } : { kind: "city-wait", ms: worstMs };
  const clientsMs = asks === "customersWaitMs" ? (customersWaitMs ?? 0) : 0;
  return clientsMs - downMs > minReroutingMs
    ? { kind: "clients-wait", ms: clientsMs }
    : { kind: "downtime", ms: downMs };
}

function phasesOf({ phases, downMs, mechanism }: ActResult, { kind, ms }: Wait): Findings["phases"] {
  if (kind === "still-down") return [{ phase: "ongoing", ms }];
  if (kind !== "downtime" && kind !== "clients-wait") return [];
  if (phases === null) return [{ phase: "repair", ms }];
  return [
    { phase: "detection", ms: phases.noticedMs },
    { phase: mechanism?.kind === "raft" ? "election" : "promotion", ms: phases.decidedMs },
    { phase: "first-write", ms: phases.savedMs },
    ...(kind === "clients-wait" ? [{ phase: "rerouting", ms: ms - downMs } as const] : []),
  ];
}

const writingSides = ({ sides = [] }: ActResult) =>
  sides.flatMap(({ name, canSave }) => (canSave ? name : []));

function topicOf({ asks, result }: MeasuredAct): Findings["topic"] {
  const { sides = [], gone = [], unplannedFailovers = [], leaderChanges = 0, failover, phases } = result;
  const hasFailed = gone.length > 0 || failover !== undefined;
  const hasFailedOver = leaderChanges > unplannedFailovers.length;
  if (asks === "failoverMs") return "recovery";
  if (sides.length > 1) {
    if (asks === "sidesThatSaved" || writingSides(result).length > 1) return "partition";
    // Failover acts cut the primary off first, so that it has unreplicated writes to lose.
    return hasFailed || (hasFailedOver && result.lostWrites > 0) ? "recovery" : "partition";
  }
  if (asks === "failovers" || asks === "staleShare" || asks === "failbackMs" || asks === "readsWhileDown")
    return "other";
  return hasFailed || hasFailedOver || phases !== null || asks === "downMs" ? "recovery" : "other";
}

/**
 * A side without acknowledged writes may simply have been idle, so unavailability also needs failed writes and a long
 * wait. A run can refute linearizability but never prove it, and overwriting a concurrent write does not refute it.
 */
function capOf(result: ClassResult, { refused = 0 }: ActResult): Findings["cap"] {
  const { downMs, worstMs = downMs, staleReads, lostWrites, conflicts, missing } = result;
  const wasDenied = refused > 0 && worstMs >= deniedMs;
  const hasRolledBack = lostWrites > 0 && conflicts === 0 && missing === undefined;
  return {
    isAvailable:
      writingSides(result).length > 1 || (result.merges !== null && refused === 0)
        ? true
        : wasDenied
          ? false
          : null,
    violation: staleReads > 0 ? "stale-reads" : hasRolledBack ? "lost-writes" : null,
  };
}
