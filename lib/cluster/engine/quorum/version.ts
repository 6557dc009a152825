import { canonicalJson } from "../../../kernel/json";
import type { Cluster } from "../../../protocol/cluster";
import type { Version } from "../../../protocol/site/quorum";
import type { TypedValue } from "../../../protocol/site/replicated-op";
import type { Vector } from "../../../protocol/vector";
import { type ActorEpoch, coversWrite, readContextOf } from "../../clock/causal-context";
import type { ShownValue } from "../../merge/rule-view";

/** `lww` keeps the newest version; `siblings` keeps all concurrent ones. */
export type QuorumRule = Extract<Cluster["merge"], "lww" | "siblings">;

/** A key's versions, newest first. Siblings and per-field writes make more than one. */
export type Versions = readonly Version[];

export const none: Versions = [];

/** The value that a version leaves; null where it is a tombstone, or there is no version at all. */
export function storedValue(version: Version | null): TypedValue | null {
  if (version?.op?.f === "put") return { type: "register", value: version.op.value };
  return version?.op?.f === "delete" ? null : (version?.value ?? null);
}

/** Combines a whole-key version with later per-field versions. Not for siblings. */
export function combineFields(versions: Versions): TypedValue | null {
  const parts = versions.filter(({ field }) => field !== undefined).map(storedValue);
  const base = storedValue(versions.find(({ field }) => field === undefined) ?? null);
  if (parts.length === 0) return base;
  const fields = [base, ...parts].flatMap((part) =>
    part?.type === "record" ? Object.entries(part.value) : [],
  );
  return { type: "record", value: Object.fromEntries(new Map(fields.sort(([a], [b]) => order(a, b)))) };
}

export function isTombstone(version: Version): boolean {
  return storedValue(version) === null;
}

/** True if only tombstones remain. */
export function isFullyDeleted(versions: Versions): boolean {
  return versions.length > 0 && versions.every(isTombstone);
}

/**
 * Last write wins by the coordinating sites' wall clocks; on a tie a tombstone, then the greater value
 * (Cassandra's `Cells.java`), then the greater site. Positive when `a` wins; 0 for one and the same write.
 */
export function compareVersions(a: Version, b: Version): number {
  if (a.stamp !== b.stamp) return a.stamp - b.stamp;
  if (a.opId === b.opId) return 0;
  if (isTombstone(a) !== isTombstone(b)) return isTombstone(a) ? 1 : -1;
  return (
    order(canonicalJson(storedValue(a)), canonicalJson(storedValue(b))) ||
    order(a.site, b.site) ||
    order(a.opId, b.opId)
  );
}

/**
 * Merges two version sets, returning `here` itself if unchanged. Commutative, associative and idempotent under both
 * rules.
 */
export function join(rule: QuorumRule, here: Versions, there: Versions): Versions {
  const isHere = ({ opId }: Version) => here.some((one) => one.opId === opId);
  const added = there.filter((one) => !isHere(one));
  if (added.length === 0) return here;
  const all = [...here, ...added].sort((a, b) => compareVersions(b, a));
  const left = all.filter((one, i) => {
    if (rule === "siblings") return !all.some((by) => replaces(by, one));
    return !all.slice(0, i).some(({ field }) => field === undefined || field === one.field);
  });
  return left.length === here.length && left.every(isHere) ? here : left;
}

/** True if storing `added` lost nothing newer: by timestamp under `lww`, causally under `siblings`. */
export function isNewer(rule: QuorumRule, after: Versions, before: Versions, added: Version): boolean {
  if (rule === "siblings") return before.every((one) => after.includes(one) || replaces(added, one));
  const [newest] = after;
  const [newestBefore] = before;
  return newestBefore === undefined || (newest !== undefined && compareVersions(newest, newestBefore) >= 0);
}

/** True if the writer of `by` had read `one` (dotted version vectors: Preguiça et al., 2012). */
function replaces(by: Version, one: Version): boolean {
  // A write that was made under `lww` has no context, and has replaced the inherited value.
  if (one.op === null && by.op !== null && by.context === undefined) return true;
  const { stream, last } = actorEpoch(one);
  return coversWrite(by.context ?? {}, { stream, seq: last }, one.context ?? {});
}

/** The causal context of a read: these versions and what they had replaced. */
export function readContext(versions: Versions): Vector {
  return readContextOf(
    versions.map(actorEpoch),
    versions.map(({ context = {} }) => context),
  );
}

/** The sequence numbers that a version stands for: its own, and those before it that went to other keys. */
function actorEpoch({ op, stream, shadow, previous }: Version): ActorEpoch {
  if (op === null) return { stream: "#inherited", first: 1, last: 1 };
  const last = shadow[stream] ?? 0;
  return { stream, first: previous === undefined ? last : previous + 1, last };
}

/** The versions that hold a value. */
export function withoutTombstones(versions: Versions): Versions {
  return versions.filter((version) => !isTombstone(version));
}

/** Id of the newest version that a write to this key or field competes with. */
export function findCompetingVersion(versions: Versions, { field }: Version): string | null {
  if (field === undefined) return visibleValue(versions).version;
  return versions.find((each) => each.field === undefined || each.field === field)?.opId ?? null;
}

/** A key's visible value, or `{siblings: [...]}` in a deterministic order with their write ids in `beside`. */
export function visibleValue(versions: Versions): ShownValue {
  const present = withoutTombstones(versions);
  const [first = null] = present;
  const version = (first ?? versions[0])?.opId ?? null;
  const isInParts = versions.some(({ field }) => field !== undefined);
  const content = isInParts ? combineFields(versions) : storedValue(first);
  if (content === null) return { type: null, value: null, version };
  if (present.length === 1 || isInParts) return { type: content.type, value: content.value, version };
  const inOrder = [...versions].sort((a, b) => order(a.opId, b.opId));
  const siblings = withoutTombstones(inOrder).map((each) => storedValue(each)?.value ?? null);
  return { type: content.type, value: { siblings }, version, beside: inOrder.map(({ opId }) => opId) };
}

function order(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
