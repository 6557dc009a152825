import { isAdditive } from "../../../cluster/merge/rules/revision-rule";
import { type Arrival, type EventOf, isArrival } from "../../../cluster/trace/outcomes";
import { canonicalJson } from "../../../kernel/json";
import { createRecent } from "../../../kernel/recent";
import type { ErrorCode } from "../../../protocol/error-code";
import { listOf } from "../../../protocol/format";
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
  | { readonly outcome: "refused"; readonly site: string; readonly f: string; readonly why: string }
);

/** Sentence endings for rejections caused by another writer. */
const rejectionReasons: Partial<Record<ErrorCode, string>> = {
  CERTIFICATION_FAILED: "a conflicting write committed first",
  REVISION_CONFLICT: "it was based on an outdated revision",
  RIGHTS_EXHAUSTED: "it exceeded its site's share of the counter",
  TOO_MANY_SIBLINGS: "the key has too many unresolved siblings",
};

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
  function onRefusal({ id, f, key, atMs, error, servedBy, site }: EventOf<"fail" | "unknown">): void {
    const why = rejectionReasons[error];
    if (why !== undefined)
      recordOnce(id, `refused ${id}`, { atMs, key, outcome: "refused", site: servedBy ?? site, f, why });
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

type Pair = { readonly shown: ConflictingWrite; readonly other: ConflictingWrite };

/** Writes to the shared counter, or to a student's own, are presented as votes. */
const votesKey = /^votes(-|$)/;

/** `text` names the key and the operations, and `plain`, for the projector, does not. Only the seats show values. */
export function describeConflict(conflict: WriteConflict, cityOf: (site: string) => string) {
  const thing = votesKey.test(conflict.key) ? "vote" : "write";
  const both = (text: string, plain = text) => ({ text: `"${conflict.key}": ${text}.`, plain: `${plain}.` });
  if (conflict.outcome === "settled")
    return both(`${cityOf(conflict.site)} resolved ${conflict.count} siblings into one value`);
  if (conflict.outcome === "refused") {
    const { site, f, why } = conflict;
    return both(
      `${cityOf(site)}'s ${f} was rejected because ${why}`,
      `${cityOf(site)}'s ${thing} was rejected: ${why}`,
    );
  }
  if ("sites" in conflict) {
    const { count, sites } = conflict;
    const from = `from ${sites.length === 0 ? "several sessions" : listOf(sites.map(cityOf))}`;
    return conflict.outcome === "beside"
      ? both(`${count} siblings ${from} are unresolved`, `${count} versions ${from} are kept as siblings`)
      : both(
          `the application's rules merge ${count} writes ${from}`,
          `The application chooses between ${count} ${thing}s ${from}`,
        );
  }
  const { shown, other } = conflict;
  const [winner, loser] = [`${cityOf(shown.site)}'s`, `${cityOf(other.site)}'s`];
  const [first, second] = [`${winner} ${shown.f}`, other.f === shown.f ? loser : `${loser} ${other.f}`];
  if (conflict.outcome === "merged")
    return both(`${first} and ${second} both count`, `${winner} ${thing} and ${loser} both count`);
  if (conflict.outcome === "hidden")
    return both(
      `${first} is shown, ${second} is kept as a hidden conflict`,
      `${winner} ${thing} is shown, ${loser} is hidden`,
    );
  const why = isByClock(conflict) ? "their clocks disagree" : "they were concurrent";
  return both(
    `${first} silently overwrote ${second}`,
    other.atMs - shown.atMs > muchOlderMs
      ? `${winner} older ${thing} replaced ${loser} newer one`
      : `${winner} ${thing} replaced ${loser}: ${why}`,
  );
}

/** Beyond this gap, the order of two writes is obvious to the class and to correct clocks. */
const muchOlderMs = 500;

/** True if the older write won, and only because the two clocks were far apart. */
function isByClock({ shown, other }: Pair): boolean {
  const laterMs = other.atMs - shown.atMs;
  const apartMs = shown.wallMs - shown.atMs - (other.wallMs - other.atMs);
  return laterMs > 0 && apartMs > Math.max(laterMs, muchOlderMs);
}
