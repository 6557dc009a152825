import { covers } from "../../cluster/clock/vector";
import { isArrival } from "../../cluster/trace/outcomes";
import { must } from "../../kernel/assert";
import { groupBy } from "../../kernel/lists";
import { type CheckName, checkNames, type ReportOp } from "../../protocol/report";
import type { TraceEvent } from "../../protocol/trace";
import type { Vector } from "../../protocol/vector";
import type { Run } from "../sim/run";
import { type GroundTruth, type GroundTruthProperty, groundTruthProperties } from "./ground-truth/judge";

/** A checkable property of a run: a history check, or an invariant visible only to the simulator. */
export type Property =
  | CheckName
  | GroundTruthProperty
  | "rules"
  | "accounted"
  | "no-acked-loss"
  | "none-erased"
  | "none-silently-lost"
  | "none-resurrected"
  | "no-thin-air"
  | "loss-is-told"
  | "one-acknowledging-primary"
  | "election-safety"
  | "log-matching"
  | "settles"
  | "strong-convergence"
  | "no-stale-reads"
  | "regular"
  | "available";

/** One property that a run violates; `what` is one sentence. */
export type Violation = { readonly property: Property; readonly what: string };

type InvariantChecker = (run: Run, truth: GroundTruth | null) => string | null;

function fromGroundTruth(property: GroundTruthProperty): InvariantChecker {
  return (_, truth) => must(truth, "the run's disks were watched").violations[property];
}

/** Checkers for the simulator's invariants. Each returns a violation message or null. */
const checkers: Readonly<Record<Exclude<Property, CheckName>, InvariantChecker>> = {
  rules: ({ stops }) => stops[0] ?? null,
  "last-write": fromGroundTruth("last-write"),
  agreement: fromGroundTruth("agreement"),
  durability: fromGroundTruth("durability"),
  accounted: ({ report: { ledger } }) =>
    ledger.unaccounted === 0
      ? null
      : `${ledger.unaccounted} acknowledged writes are unaccounted for in the ledger.`,
  "no-acked-loss": ({ report: { metrics } }) =>
    metrics.lostWrites === 0 ? null : `${metrics.lostWrites} acknowledged writes are lost.`,
  "none-erased": ({ report: { ledger } }) =>
    ledger.erased === 0 ? null : `${ledger.erased} acknowledged writes were erased.`,
  "none-silently-lost": ({ report: { ledger } }) =>
    ledger.silentlyLost === 0
      ? null
      : `${ledger.silentlyLost} acknowledged writes were overwritten by clients that had not seen them.`,
  "none-resurrected": ({ events }) => findResurrection(events),
  "no-thin-air": ({ report: { ops } }) => outOfThinAir(ops),
  "loss-is-told": unreportedLoss,
  "one-acknowledging-primary": oneAcknowledgingPrimary,
  "election-safety": ({ events }) => electionSafety(events),
  "log-matching": ({ events }) => logMatching(events),
  settles: ({ isSettled, report }) =>
    isSettled ? null : `The healed cluster had not reached quiescence by ${report.virtualMs} ms.`,
  "strong-convergence": ({ divergence }) => divergence,
  "no-stale-reads": ({ report: { metrics } }) =>
    metrics.staleReads === 0
      ? null
      : `${metrics.staleReads} reads missed a write that had been acknowledged.`,
  regular: ({ report: { ops } }) => irregularRead(ops),
  available: ({ report: { metrics } }) =>
    (metrics.availabilityWrites ?? 1) === 1
      ? null
      : `Write availability was only ${metrics.availabilityWrites}.`,
};

export const propertyNames = [...Object.keys(checkers), ...checkNames] as readonly Property[];

export function isGroundTruth(property: Property): property is GroundTruthProperty {
  return groundTruthProperties.some((each) => each === property);
}

/** Properties that no loss of data can excuse. */
const logProperties: readonly Property[] = ["one-acknowledging-primary", "election-safety", "log-matching"];

/**
 * Whether a row's property can be demanded of a run with turnover. Another system has other guarantees, and no system
 * has a consistent history once every copy of a known write is gone. A lost disk alone excuses nothing.
 */
function isBinding(property: Property, { isOneSystem, isRecoverable }: GroundTruth): boolean {
  if (isGroundTruth(property) || property === "rules" || property === "accounted") return true;
  return isOneSystem && (isRecoverable || logProperties.includes(property));
}

/** True for history checks, which `violationsOf` sees only if they were computed into `report.checks`. */
export function isCheck(property: Property): property is CheckName {
  return !(property in checkers);
}

/** The properties of `properties` that the run violates, in that order. Checks are read from its report. */
export function violationsOf(
  run: Run,
  properties: readonly Property[],
  truth: GroundTruth | null = null,
): readonly Violation[] {
  return properties.flatMap((property) => {
    if (truth !== null && !isBinding(property, truth)) return [];
    const what = isCheck(property) ? checkOf(run, property) : checkers[property](run, truth);
    return what === null ? [] : [{ property, what }];
  });
}

function checkOf({ report }: Run, check: CheckName): string | null {
  const found = report.checks.find((each) => each.check === check && each.verdict === "violated");
  return found === undefined ? null : found.text;
}

/** Every read returns the version of a write to that key which was not refused. */
function outOfThinAir(ops: readonly ReportOp[]): string | null {
  const written = new Map(ops.flatMap((op) => (op.f === "get" ? [] : [[op.id, op] as const])));
  for (const read of ops) {
    if (read.f !== "get" || read.status !== "ok" || read.version === null) continue;
    const write = written.get(read.version);
    if (write === undefined || write.key !== read.key || write.status === "fail")
      return `${read.id} returned version ${read.version} of ${read.key}, which was never written.`;
    if (write.callMs > (read.retMs ?? read.callMs))
      return `${read.id} returned ${write.id} before that write was invoked.`;
  }
  return null;
}

/** Every lost acknowledged write has a `discard` event in the trace. */
function unreportedLoss({ events, report: { incidents } }: Run): string | null {
  const discarded: ReadonlySet<string> = new Set(
    events.flatMap((event) => (event.kind === "discard" ? [event.op] : [])),
  );
  const unreported = incidents.flatMap(({ lostOps }) => lostOps.filter((op) => !discarded.has(op)));
  return unreported.length === 0 ? null : `No outcome was recorded for ${unreported.join(", ")}.`;
}

/** At most one site acknowledges writes in each epoch. */
function oneAcknowledgingPrimary({ report }: Run): string | null {
  const byEpoch = new Map<number, string>();
  for (const op of report.ops) {
    if (op.status !== "ok" || op.f === "get" || op.servedBy === null) continue;
    const known = byEpoch.get(op.epoch) ?? op.servedBy;
    if (known !== op.servedBy) return `${known} and ${op.servedBy} acknowledged writes in epoch ${op.epoch}.`;
    byEpoch.set(op.epoch, known);
  }
  return null;
}

/** At most one site is ever primary of an epoch (Raft, section 5.2). */
function electionSafety(events: readonly TraceEvent[]): string | null {
  const byEpoch = new Map<number, string>();
  for (const event of events) {
    if (event.kind !== "role" || event.role !== "primary") continue;
    const known = byEpoch.get(event.epoch) ?? event.site;
    if (known !== event.site) return `${known} and ${event.site} were both primary in epoch ${event.epoch}.`;
    byEpoch.set(event.epoch, known);
  }
  return null;
}

/** Logs that have an entry at the same position have the same write there (Raft, section 5.3). */
function logMatching(events: readonly TraceEvent[]): string | null {
  const byPosition = new Map<string, Map<string, string>>();
  for (const event of events) {
    if (event.kind !== "append" && event.kind !== "apply") continue;
    const { epoch, lsn } = event.position;
    const held = byPosition.get(`${epoch}/${lsn}`) ?? new Map<string, string>();
    // A site may reuse a position if its earlier entry was not durable when it crashed.
    held.set(event.site, event.op);
    for (const op of held.values())
      if (op !== event.op) return `Position ${epoch}/${lsn} is ${op} at one site and ${event.op} at another.`;
    byPosition.set(`${epoch}/${lsn}`, held);
  }
  return null;
}

/**
 * Checks regular-register semantics (Lamport, On Interprocess Communication, 1986): a read concurrent with no write
 * returns the last acknowledged write, or one of several concurrent last writes. A write of unknown outcome may take
 * effect at any time, so it is concurrent with everything after it. Returns the first violation or null.
 */
function irregularRead(ops: readonly ReportOp[]): string | null {
  const attempts = ops.filter(({ f, status }) => f !== "get" && status !== "fail");
  const writesOf = groupBy(attempts, ({ key }) => key);
  for (const read of ops) {
    if (read.f !== "get" || read.status !== "ok" || read.retMs === null) continue;
    const writes = writesOf.get(read.key) ?? [];
    if (writes.some((write) => overlaps(write, read.callMs, read.retMs ?? read.callMs))) continue;
    const before = writes.filter((write) => endOf(write) < read.callMs);
    const last = before.filter((write) => !before.some((later) => endOf(write) < later.callMs));
    if (last.length === 0 || last.some(({ id }) => id === read.version)) continue;
    // Once its tombstone is dropped, a deleted key is read as absent, without a version.
    if (read.version === null && last.some(({ f }) => f === "delete")) continue;
    const wanted = last.map(({ id }) => id).join(" or ");
    return `${read.id} read ${read.version ?? "nothing"} of ${read.key}, after ${wanted} had been acknowledged.`;
  }
  return null;
}

/** The time by which a write has certainly taken effect. */
function endOf({ status, retMs }: ReportOp): number {
  return status === "ok" && retMs !== null ? retMs : Number.POSITIVE_INFINITY;
}

function overlaps(write: ReportOp, fromMs: number, toMs: number): boolean {
  return write.callMs <= toMs && endOf(write) >= fromMs;
}

type WriteInfo = { readonly f: string; readonly shadow: Vector };

/** Finds the first resurrection: a write that reappears at a site after a causally later delete removed it. */
function findResurrection(events: readonly TraceEvent[]): string | null {
  const writes = new Map<string, WriteInfo>();
  for (const event of events) {
    if (!isArrival(event)) continue;
    const { op, key, f, shadow, over, shows, site } = event;
    if (!writes.has(op)) writes.set(op, { f, shadow });
    const previous = over === null ? undefined : writes.get(over);
    const shown = shows === null ? undefined : writes.get(shows);
    if (previous?.f !== "delete" || shown === undefined || shows === over) continue;
    if (covers(previous.shadow, shown.shadow))
      return `${over} deleted "${key}", but the value written by ${shows} has reappeared on ${site}.`;
  }
  return null;
}
