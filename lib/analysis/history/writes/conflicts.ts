import { isAdditive } from "../../../cluster/merge/rules/revision-rule";
import { type Arrival, type EventOf, isArrival } from "../../../cluster/trace/outcomes";
import { canonicalJson } from "../../../kernel/json";
import { createRecent } from "../../../kernel/recent";
import type { ErrorCode } from "../../../protocol/error-code";
import { isBackground } from "../../../protocol/seat-name";
import type { TraceEvent } from "../../../protocol/trace";
import { areConcurrent, siteOf, type Write } from "./write";
import { fieldOf, isFieldRegisterWrite, keepsUnread, mergesConcurrent, preservesEffect } from "./write-kind";

/** `atMs` is observer time; `wallMs` is the originating site's clock. */
type ConflictingWrite = {
  readonly op: string;
  readonly site: string;
  readonly f: string;
  readonly atMs: number;
  readonly wallMs: number;
};

/**
 * How concurrent writes to a key were first resolved or rejected. `beside` means kept as siblings, `ruled` merged by
 * application rules, `settled` that siblings were resolved, and `hidden` kept as a losing revision. `shown` is the
 * write that ended up visible.
 */
export type WriteConflict = { readonly atMs: number; readonly key: string; readonly isBackground?: true } & (
  | {
      readonly outcome: "overwritten" | "merged" | "hidden";
      readonly shown: ConflictingWrite;
      readonly other: ConflictingWrite;
    }
  | { readonly outcome: "beside" | "ruled"; readonly sites: readonly string[]; readonly count: number }
  | { readonly outcome: "settled"; readonly site: string; readonly count: number }
  | { readonly outcome: "refused"; readonly site: string; readonly f: string; readonly error: ConflictError }
);

/** The rejections that another writer causes. */
const conflictErrors = [
  "CERTIFICATION_FAILED",
  "REVISION_CONFLICT",
  "RIGHTS_EXHAUSTED",
  "TOO_MANY_SIBLINGS",
] as const satisfies readonly ErrorCode[];
export type ConflictError = (typeof conflictErrors)[number];

const maxSeen = 5_000;
const maxConflicts = 60;

/** Tracks a trace's write conflicts in bounded memory. The log behind `writeOf` must receive each event first. */
export function createConflictTracker(writeOf: (op: string) => Write | undefined) {
  const seen = createRecent<string, true>(maxSeen);
  let conflicts: readonly WriteConflict[] = [];

  /** Every site reports the same pair of writes; it is kept once. */
  function recordOnce(op: string, name: string, conflict: WriteConflict): void {
    if (seen.get(name) !== undefined) return;
    seen.set(name, true);
    conflicts = [
      { ...conflict, ...(isBackground(op) && { isBackground: true as const }) },
      ...conflicts,
    ].slice(0, maxConflicts);
  }

  function onArrival(event: Arrival): void {
    const rule = writeOf(event.op)?.era?.rule;
    if (rule === undefined) return;
    if (event.settled !== undefined) onSettled(event, event.settled.length);
    else if (event.beside !== undefined && rule !== "revision-tree") onSiblings(event, event.beside, rule);
    else onPair(event, rule);
  }

  /**
   * Where conflicts are prevented (by certification, revisions or rights), the writer that comes too late is refused.
   */
  function onRefusal({ id, f, key, atMs, error: code, servedBy, site }: EventOf<"fail" | "unknown">): void {
    const error = conflictErrors.find((each) => each === code);
    if (error !== undefined)
      recordOnce(id, `refused ${id}`, { atMs, key, outcome: "refused", site: servedBy ?? site, f, error });
  }

  function onSettled({ op, key, atMs, site }: Arrival, count: number): void {
    recordOnce(op, `settled ${op}`, { atMs, key, outcome: "settled", site, count });
  }

  function onSiblings({ op, key, atMs }: Arrival, ops: readonly string[], rule: string): void {
    const sites = [...new Set(ops.flatMap((op) => writeOf(op) ?? []).map(siteOf))];
    const outcome = rule === "app" ? "ruled" : "beside";
    recordOnce(op, `beside ${[...ops].sort()}`, { atMs, key, outcome, sites, count: ops.length });
  }

  function onPair({ op, key, atMs, over, shows }: Arrival, rule: string): void {
    const shown = writeOf(shows ?? "");
    const other = writeOf(shows === op ? (over ?? "") : op);
    if (shown === undefined || other === undefined || !areConcurrent(shown, other)) return;
    const outcome = outcomeOf(rule, shown, other);
    if (outcome === null) return;
    const name = outcome === "merged" ? [shown.op, other.op].sort().join(" ") : other.op;
    const [winner, loser] = [conflictingWriteOf(shown), conflictingWriteOf(other)];
    if (winner.site === "" || loser.site === "") return;
    recordOnce(op, `${outcome} ${name}`, { atMs, key, outcome, shown: winner, other: loser });
  }

  return {
    add(event: TraceEvent): void {
      if (isArrival(event)) onArrival(event);
      else if (event.kind === "fail") onRefusal(event);
    },
    /** Newest first. `isLost` filters out overwrites whose loser survives in a later write from its own site. */
    latest: (count: number, isLost: (op: string) => boolean) =>
      conflicts
        .filter((conflict) => conflict.outcome !== "overwritten" || isLost(conflict.other.op))
        .slice(0, count),
  };
}

function conflictingWriteOf(write: Write): ConflictingWrite {
  const { op, f, atMs, wallMs } = write;
  return { op, site: siteOf(write), f, atMs, wallMs };
}

/** Null if the writes did not conflict, or the trace cannot show which took effect. */
function outcomeOf(rule: string, shown: Write, other: Write): "overwritten" | "merged" | "hidden" | null {
  if (shown.f === "delete" && other.f === "delete") return null;
  if (isFieldRegisterWrite(rule, shown.f) && isFieldRegisterWrite(rule, other.f))
    return fieldOf(shown.arg) === fieldOf(other.arg) ? "overwritten" : null;
  if (mergesConcurrent(rule, shown) && mergesConcurrent(rule, other))
    return preservesEffect(shown, other) || shown.f === "put" ? "merged" : null;
  if (rule !== "revision-tree") return keepsUnread(rule) ? null : "overwritten";
  // Identical edits collapse into one revision, so one of two equal additions is lost.
  const isSame =
    isAdditive(shown.f) && shown.f === other.f && canonicalJson(shown.arg) === canonicalJson(other.arg);
  return isSame ? "overwritten" : "hidden";
}
