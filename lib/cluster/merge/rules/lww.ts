import { unreachable } from "../../../kernel/assert";
import { canonicalJson, type Json } from "../../../kernel/json";
import type { LwwOrder } from "../../../protocol/cluster";
import type { Write } from "../../../protocol/site/merge-full-sync";
import type { ReplicatedOp } from "../../../protocol/site/replicated-op";
import type { LwwStamp } from "../../../protocol/trace";
import { compareHlc } from "../../clock/hlc";
import { compareDots } from "../write";
import { valueUnder } from "./lww-value";

type Criterion =
  | "time"
  | "second"
  | "hybrid-time"
  | "edits"
  | "tombstone"
  | "value"
  | "greater-site"
  | "smaller-site";

/**
 * Each vendor's criteria for ordering two writes, compared lexicographically. Features the lab lacks (expiry, flags)
 * are omitted. Remaining ties go to the greater stream, then to its later write.
 */
export const lwwOrders: Readonly<Record<LwwOrder, readonly Criterion[]>> = {
  // DynamoDB global tables. The tie-break is our own, since theirs is undocumented.
  time: ["time", "greater-site"],
  // `Cells.java`: timestamp, then tombstone, then the greater value.
  cassandra: ["time", "tombstone", "value"],
  // A delete beats any write in the same lifetime of the item; a put that has seen it starts a new lifetime. Only
  // concurrent writes conflict, which the hybrid clock models by respecting causality.
  cosmos: ["edits", "tombstone", "hybrid-time", "greater-site"],
  // `pgactive_apply.c`: a delete always applies, and an update to a deleted row is dropped. Otherwise commit times
  // decide.
  pgactive: ["edits", "tombstone", "time", "smaller-site"],
  redis: ["time", "smaller-site"],
  // XDCR by sequence number: update count, then CAS, which is a timestamp.
  couchbase: ["edits", "time", "greater-site"],
  // Version, time in whole seconds, originating server. A deletion counts as an object's last version.
  "active-directory": ["edits", "second", "greater-site"],
};

/** The comparator for a vendor's last-write-wins order. */
export function compareLww(order: LwwOrder): (a: Side, b: Side) => number {
  const criteria = lwwOrders[order];
  return (a, b) => {
    for (const criterion of criteria) {
      const found = compareBy(criterion, a, b);
      if (found !== 0) return found;
    }
    return compareDots(a.write, b.write);
  };
}

/**
 * What a trace must record of a write so that its readers can apply `order` or `lww-hlc`. Null if its time and site
 * say it all.
 */
export function lwwStampOf(order: LwwOrder, op: ReplicatedOp): LwwStamp | null {
  const criteria = lwwOrders[order];
  const isHlcAhead = compareHlc(op.hlc, { l: op.wallMs, c: 0 }) > 0;
  if (order === "time" && !isHlcAhead) return null;
  return {
    order,
    ...(op.edits !== undefined && { edits: op.edits }),
    ...((isHlcAhead || criteria.includes("hybrid-time")) && { hlc: op.hlc }),
    ...(criteria.includes("value") && { value: valueUnder("lww", op) }),
  };
}

/** User-facing description of the deciding criterion. */
export function whyWins(order: LwwOrder, winner: Side, loser: Side): string {
  const decisive = lwwOrders[order].find((criterion) => compareBy(criterion, winner, loser) !== 0);
  if (decisive === "edits" && order === "active-directory" && winner.value === null)
    return criterionText.tombstone;
  return decisive === undefined ? "comes later in the same site's log" : criterionText[decisive];
}

const criterionText: Readonly<Record<Criterion, string>> = {
  time: "has the later timestamp",
  second: "has the later timestamp (in whole seconds)",
  "hybrid-time": "is the later of the two",
  edits: "has the higher update count, which outranks the timestamp",
  tombstone: "is a delete, which takes priority",
  value: "has the same timestamp and the greater value",
  "greater-site": "has the same timestamp and the higher site id",
  "smaller-site": "has the same timestamp and the lower site id",
};

/** A deletion's `value` is null. */
type Side = {
  readonly value: Json;
  readonly write: Pick<Write, "wallMs" | "hlc" | "edits" | "site" | "stream" | "seq">;
};

function compareBy(criterion: Criterion, a: Side, b: Side): number {
  switch (criterion) {
    case "time":
      return a.write.wallMs - b.write.wallMs;
    case "second":
      return Math.floor(a.write.wallMs / 1000) - Math.floor(b.write.wallMs / 1000);
    case "hybrid-time":
      return compareHlc(a.write.hlc, b.write.hlc);
    case "edits":
      return (a.write.edits ?? 0) - (b.write.edits ?? 0);
    case "tombstone":
      return Number(a.value === null) - Number(b.value === null);
    case "value":
      return compareText(canonicalJson(a.value), canonicalJson(b.value));
    case "greater-site":
      return compareText(a.write.site, b.write.site);
    case "smaller-site":
      return compareText(b.write.site, a.write.site);
    default:
      return unreachable(criterion);
  }
}

function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
