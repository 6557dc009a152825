import { loadTotalsOf } from "@/lib/history/act/load-totals";
import { lostUnder } from "@/lib/history/act/merged";
import { type ClassResult, classResultOf, describeBackgroundLoss } from "@/lib/lesson/class-result";
import type { ActLoad } from "@/lib/protocol/lab/act-load";
import type { ActResult, ActSnapshot } from "@/lib/protocol/lab/lesson";
import { featuredLoadOf, formatShare } from "./load-text";
import { formatCount, formatShortDuration, lacksExperiment, minDowntimeMs, unitOfTask } from "./result-text";

export type Figure = {
  /** The measurement: "3 votes lost". */
  readonly value: string;
  readonly caption: string;
  /** Completes the caption, in bold: "recovery point objective (RPO)". */
  readonly term?: string;
  readonly isLoss?: boolean;
};

export type TakeawayFigures = {
  /** For `recovery`, the figures are the loss and then the downtime. */
  readonly kind: "recovery" | "partition" | "other";
  readonly figures: readonly [Figure, Figure];
  /** What the figures mean in terms of RTO and RPO, or of CAP. */
  readonly conclusion: string | null;
  /** What the figures leave out, or why they may still change. */
  readonly caveat: string | null;
};

type Act = Pick<ActSnapshot, "asks" | "does" | "result"> & Partial<Pick<ActSnapshot, "shows">>;

/** The class's own figures for an act's takeaway, shared by the projector, phones and the report. */
export function takeawayFigures(act: Act): TakeawayFigures | null {
  if (act.result === null || act.does === "merge" || lacksExperiment(act.result)) return null;
  const result = classResultOf(act.result, act.does);
  const kind = kindOf(act, act.result);
  const loss = lossFigure(result, unitOfTask(act.does));
  const caveat = caveatOf(result);
  const load = featuredLoadOf(act);
  if (load !== null) return { kind: "other", figures: loadFigures(act, load), conclusion: null, caveat };
  if (kind === "other") return { kind, figures: otherFigures(act, result, loss), conclusion: null, caveat };
  if (kind === "partition")
    return {
      kind,
      figures: partitionFigures(act, result, loss),
      conclusion: capSentence(act.result),
      caveat,
    };
  const downtime = downtimeOf(act, result);
  return {
    kind,
    figures: [
      { ...loss, caption: "How much you may lose is your", term: "recovery point objective (RPO)" },
      {
        value: downtime.value,
        caption: "How long you may be down is your",
        term: "recovery time objective (RTO)",
      },
    ],
    conclusion: objectivesSentence(act.result, downtime.ms),
    caveat,
  };
}

/** A client that tries for this long without an acknowledgement has been denied service. */
const deniedMs = 1000;

const countOrNo = (count: number, unit: string) => (count === 0 ? `No ${unit}s` : formatCount(count, unit));
const writingSides = ({ sides = [] }: ActResult) => sides.filter(({ canSave }) => canSave);

function kindOf({ asks }: Act, result: ActResult): TakeawayFigures["kind"] {
  const { sides = [], gone = [], leaderChanges = 0, failover, phases } = result;
  const hasFailed = gone.length > 0 || failover !== undefined;
  if (sides.length > 1) {
    if (asks === "sidesThatSaved" || writingSides(result).length > 1) return "partition";
    // Failover acts cut the primary off first, so that it has unreplicated writes to lose.
    return hasFailed || (leaderChanges > 0 && result.lostWrites > 0) ? "recovery" : "partition";
  }
  if (asks === "failovers" || asks === "staleShare") return "other";
  if (asks === "failbackMs" && result.failbackMs !== undefined) return "other";
  return hasFailed || leaderChanges > 0 || phases !== null || asks === "downMs" ? "recovery" : "other";
}

function lossFigure({ lostWrites, unknownWrites = 0, missing }: ActResult, unit: string): Figure {
  const isUncertain = lostWrites === 0 && (missing !== undefined || unknownWrites > 0);
  return {
    value: isUncertain ? "No known loss" : `${countOrNo(lostWrites, unit)} lost`,
    caption: "after being acknowledged",
    isLoss: lostWrites > 0,
  };
}

function downtimeOf({ asks }: Act, { downMs, isStillDown, customersWaitMs }: ActResult) {
  if (isStillDown) return { ms: downMs, value: `${formatShortDuration(downMs)}, still down` };
  if (asks === "customersWaitMs" && customersWaitMs != null && customersWaitMs > downMs)
    return { ms: customersWaitMs, value: `Clients waited ${formatShortDuration(customersWaitMs)}` };
  return {
    ms: downMs,
    value: downMs < minDowntimeMs ? "No downtime" : `${formatShortDuration(downMs)} of downtime`,
  };
}

/** An RPO is a length of time, so a count of lost writes can only be compared with an RPO of zero. */
function objectivesSentence(result: ActResult, downMs: number): string {
  const { lostWrites, unknownWrites = 0, missing, isStillDown } = result;
  const isUncertain =
    missing !== undefined || result.undelivered !== undefined || unknownWrites > 0 || isStillDown === true;
  const verdicts = [
    lostWrites > 0 && "misses an RPO of zero",
    lostWrites === 0 && !isUncertain && "meets an RPO of zero",
    isStillDown && `has already missed any RTO under ${formatShortDuration(downMs)}`,
    !isStillDown && `meets an RTO of ${Math.max(1, Math.ceil(downMs / 1000))} s`,
  ];
  return `RPO and RTO are targets. This run ${verdicts.filter(Boolean).join(" and ")}.`;
}

/**
 * A side without acknowledged writes may simply have been idle, so this also requires failed writes and a long wait.
 */
export function wasUnavailable(result: ActResult): boolean {
  const { refused = 0, worstMs = result.downMs } = result;
  return writingSides(result).length < 2 && refused > 0 && worstMs >= deniedMs;
}

/** A run can refute linearizability but never prove it. Overwriting a concurrent write does not refute it. */
function violationIn({ staleReads, lostWrites, conflicts, missing }: ActResult): string | null {
  if (staleReads > 0) return `${formatCount(staleReads, "read was", "reads were")} stale`;
  return lostWrites > 0 && conflicts === 0 && missing === undefined ? "acknowledged data was lost" : null;
}

function capSentence(result: ActResult): string {
  const violation = violationIn(result);
  const writing = writingSides(result).length;
  if (writing > 1) {
    const sides = result.sides?.length === 2 ? "both sides" : `${writing} sides`;
    return violation === null
      ? `CAP: ${sides} stayed available for writes. A system that answers every request during a partition cannot guarantee consistency (linearizability).`
      : `CAP: ${sides} stayed available for writes at the cost of consistency (linearizability): ${violation}.`;
  }
  if (wasUnavailable(result))
    return violation === null
      ? "CAP: to stay consistent (linearizable) during a partition, a system must give up availability. This one gave it up, though that alone does not prove consistency."
      : `CAP does not promise either property. This run was neither available on every side nor consistent (linearizable): ${violation}.`;
  const theorem =
    "CAP: during a partition, a system cannot be both available on every side and consistent (linearizable).";
  if (violation !== null) return `${theorem} This run was not consistent: ${violation}.`;
  return result.refused === 0 && result.conflicts > 0
    ? `${theorem} Here no write was rejected, but conflicting writes were discarded.`
    : theorem;
}

function partitionFigures({ asks }: Act, result: ActResult, loss: Figure): TakeawayFigures["figures"] {
  const { merged, concurrent, sides = [] } = result;
  if (concurrent !== undefined)
    return [
      { value: formatCount(concurrent.siblings.length, "sibling"), caption: "kept from concurrent writes" },
      loss,
    ];
  if (merged !== undefined) return mergeFigures(merged);
  if (asks === "refusedShare") return [failedFigure(result), loss];
  const cost = asks === "staleShare" ? staleFigure(result) : loss;
  const writing = writingSides(result).length;
  if (writing > 1 || asks === "sidesThatSaved")
    return [{ value: `${writing} of ${sides.length} sides`, caption: "kept accepting writes" }, cost];
  return [wasUnavailable(result) ? failedFigure(result) : conflictFigure(result), cost];
}

function otherFigures({ asks }: Act, result: ActResult, loss: Figure): TakeawayFigures["figures"] {
  const { merged, fastClock, failbackMs, leaderChanges = 0 } = result;
  if (merged !== undefined) return mergeFigures(merged);
  if (asks === "staleShare") return [staleFigure(result), latencyFigure(result)];
  if (asks === "answeredWithin1sShare") return [latencyFigure(result), staleFigure(result)];
  if (asks === "refusedShare") return [failedFigure(result), loss];
  if (asks === "failovers")
    return [{ value: countOrNo(leaderChanges, "failover"), caption: "during this act" }, loss];
  if (asks === "failbackMs" && failbackMs !== undefined)
    return [
      { value: `${formatShortDuration(failbackMs)} to fail back`, caption: "with no failure to detect" },
      loss,
    ];
  if (fastClock !== undefined)
    return [
      { value: `${formatShortDuration(fastClock.aheadMs)} fast`, caption: "clock skew in one city" },
      loss,
    ];
  return [result.conflicts > 0 ? conflictFigure(result) : latencyFigure(result), loss];
}

function loadFigures({ asks }: Act, { sites, forMs }: ActLoad): TakeawayFigures["figures"] {
  const { peakLoad, rejected, requests, lagMs } = loadTotalsOf(sites);
  return [
    asks === "replicaLagMs" && lagMs !== null
      ? { value: `${formatShortDuration(lagMs)} behind`, caption: "longest replication lag" }
      : { value: `${formatShare(peakLoad)} of capacity`, caption: "load on the busiest site" },
    {
      value: `${rejected === 0 ? "None" : formatShare(rejected / requests)} rejected`,
      caption: `${rejected} of ${formatCount(requests, "request")} in ${Math.round(forMs / 1000)} s`,
    },
  ];
}

function mergeFigures(merged: NonNullable<ActResult["merged"]>): TakeawayFigures["figures"] {
  const under = (rule: "own" | "lww", caption: string): Figure => {
    const value = merged[rule];
    if (typeof value === "number") return { value: `A total of ${value}`, caption };
    const lost = lostUnder(merged, rule).length;
    return { value: `${countOrNo(lost, "item")} lost`, caption, isLoss: lost > 0 };
  };
  return [under("own", "with your merge function"), under("lww", "with last-write-wins")];
}

function staleFigure({ staleReads, reads }: ActResult): Figure {
  const caption = reads === undefined ? "after the fault" : `out of ${formatCount(reads, "read")}`;
  return { value: countOrNo(staleReads, "stale read"), caption };
}

function latencyFigure({ writeP50Ms }: ActResult): Figure {
  return writeP50Ms === null
    ? { value: "No writes", caption: "to measure latency from" }
    : { value: `${formatShortDuration(writeP50Ms)} per write`, caption: "median latency" };
}

function failedFigure({ refused = 0, saved }: ActResult): Figure {
  return { value: `${countOrNo(refused, "write")} failed`, caption: `out of ${refused + saved} attempted` };
}

function conflictFigure({ conflicts, saved }: ActResult): Figure {
  if (conflicts === 0) return { value: countOrNo(saved, "write"), caption: "acknowledged in this act" };
  return { value: formatCount(conflicts, "conflict"), caption: "resolved by discarding a write" };
}

function caveatOf(result: ClassResult): string | null {
  const { missing, unknownWrites = 0, inconclusive, undelivered } = result;
  const caveats = [
    missing !== undefined && "These figures are provisional.",
    inconclusive === "cut-short" && "The act was stopped early.",
    inconclusive === "disturbed" && "Sites left or returned outside the plan.",
    undelivered !== undefined && "Some writes had not been delivered when the act ended.",
    unknownWrites > 0 && `${formatCount(unknownWrites, "write is", "writes are")} unaccounted for.`,
    describeBackgroundLoss(result),
  ];
  return caveats.filter(Boolean).join(" ") || null;
}
