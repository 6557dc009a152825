import { canonicalJson } from "../../kernel/json";
import type { FinalState } from "../../protocol/final-state";
import type { ReportOp } from "../../protocol/report";
import type { Course, PlannedRun } from "./measured";
import { faultMs, firstSite, insider, leastTimeouts, outsider, reader } from "./schedule";

/** Outages shorter than this, in failure timeouts, count as unnoticed by external clients. */
export const unnoticed = 0.2;
/** Minimum sample size for the read verdict. */
const leastReads = 10;
/** Tolerance when comparing two outages, in failure timeouts. */
const nearTimeouts = 0.6;

/** Raw data from a real or simulated run. A simulator report satisfies this type. */
export type Observed = {
  readonly ops: readonly Pick<
    ReportOp,
    "session" | "key" | "status" | "value" | "callMs" | "retMs" | "servedBy"
  >[];
  readonly final: Readonly<Record<string, Pick<FinalState, "role" | "keys">>>;
  readonly metrics: { readonly lostWrites: number };
};

/** Summarises a run so that real and simulated systems can be compared. `timeoutMs` is the failure timeout. */
export function courseOf(
  { ops, final, metrics }: Observed,
  { timeouts, isAfterOpen }: PlannedRun,
  timeoutMs: number,
): Course {
  const untilMs = faultMs + timeouts * timeoutMs;
  const servedUntilMs = timeouts < 1 ? faultMs + leastTimeouts * timeoutMs : untilMs;
  const saved = answersOf(ops, outsider).filter(({ status }) => status === "ok");
  const during = saved.filter(
    ({ retMs }) => retMs > faultMs + unnoticed * timeoutMs && retMs < servedUntilMs,
  );
  const server = during.at(-1)?.servedBy;
  const last = answersOf(ops, insider).findLast(({ retMs }) => retMs < untilMs);
  return {
    writer: server === undefined ? "nobody" : server === firstSite ? "first" : "successor",
    wait: server === undefined ? null : longestGap(saved.map(({ retMs }) => retMs)) / timeoutMs,
    lost: metrics.lostWrites,
    told: last?.status === "ok" ? "saved" : last?.status === "fail" ? "refused" : "no answer",
    after: isAfterOpen === true ? null : standingOf(final),
    read: readAtSecond(ops),
  };
}

type Answer = Observed["ops"][number] & { readonly retMs: number };

function answersOf(ops: Observed["ops"], session: string): readonly Answer[] {
  return ops
    .filter((op): op is Answer => op.session === session && op.retMs !== null)
    .sort((a, b) => a.retMs - b.retMs);
}

/** Whether most pre-fault reads at the second site saw a write that was acknowledged before the read began. */
function readAtSecond(ops: Observed["ops"]): Course["read"] {
  const savedMs = new Map(
    answersOf(ops, insider).map(({ key, status, retMs }) => [key, status === "ok" ? retMs : null]),
  );
  const reads = answersOf(ops, reader).filter(({ key, status, callMs, retMs }) => {
    const since = savedMs.get(key) ?? null;
    return status === "ok" && retMs < faultMs && since !== null && since < callMs;
  });
  if (reads.length < leastReads) return null;
  const found = reads.filter(({ value }) => value !== null).length;
  return found > reads.length / 2 ? "found" : "missed";
}

function longestGap(times: readonly number[]): number {
  return Math.max(0, ...times.slice(1).map((time, i) => time - (times[i] ?? time)));
}

function standingOf(final: Observed["final"]): Course["after"] {
  const { [firstSite]: mine, ...others } = final;
  if (mine?.role === "primary") return "primary";
  const isShared = Object.values(others).some(
    ({ keys }) => canonicalJson(keys) === canonicalJson(mine?.keys),
  );
  return isShared ? "replica" : "apart";
}

/** The fields in which two outcomes differ. Outages and losses vary between runs, so they are compared in bands. */
export function unlike(one: Course, other: Course): readonly (keyof Course)[] {
  const isAlike: Readonly<Record<keyof Course, boolean>> = {
    writer: one.writer === other.writer,
    wait: isNear(one.wait, other.wait),
    lost: lostBand(one.lost) === lostBand(other.lost),
    told: one.told === other.told,
    after: one.after === null || other.after === null || one.after === other.after,
    read: one.read === null || other.read === null || one.read === other.read,
  };
  return (Object.keys(isAlike) as (keyof Course)[]).filter((name) => !isAlike[name]);
}

function isNear(one: number | null, other: number | null): boolean {
  return one === null || other === null ? one === other : Math.abs(one - other) <= nearTimeouts;
}

/** Classifies a loss: in-flight writes only, a short window of writes, or a primary's whole tenure. */
function lostBand(lost: number): "on the way" | "moments" | "a reign" {
  if (lost <= 2) return "on the way";
  return lost <= 20 ? "moments" : "a reign";
}
