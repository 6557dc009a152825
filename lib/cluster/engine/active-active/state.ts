import type { MergeRule } from "../../../protocol/cluster";
import type { SiteId } from "../../../protocol/ids";
import { argOf, type WriteOperation } from "../../../protocol/operation";
import { siblingValuesOf } from "../../../protocol/siblings";
import type { ReplicatedOp } from "../../../protocol/site/replicated-op";
import type { Vector } from "../../../protocol/vector";
import type { View } from "../../../protocol/view";
import { isTransfer } from "../../merge/rules/bounded";
import { lwwStampOf } from "../../merge/rules/lww";
import { isSiblingRule } from "../../merge/rules/siblings";
import type { MergeStore } from "../../merge/store";
import { streamOf } from "../../merge/write";
import { record, type Site } from "../site";

/** State shared by the active-active components. `diskIncarnation` is the one that created this disk. */
export type ReplicaState = {
  store: MergeStore;
  /** The merge rule that answers clients; all rules are kept whichever it is. */
  rule: MergeRule;
  diskIncarnation: number;
  /** Purged tombstones, for the trace only. Bounded and not persisted. */
  readonly purged: Map<string, string>;
  /** Each peer's latest digest. */
  readonly peerDigests: Map<SiteId, PeerDigest>;
};

/** `stampsFrom`: the peer's timestamp floor, if reported. */
export type PeerDigest = {
  /** Name of the peer's write stream. It changes when the peer loses its disk. */
  readonly stream: string;
  /** The peer's version vector. */
  readonly seen: Vector;
  readonly stampsFrom: number | null;
  readonly isJoining: boolean;
};

/** The streams of every member, as far as they are known: a site's first disk writes under its name. */
export function streamsOf(site: Site, { store, peerDigests }: ReplicaState): readonly string[] {
  const members = site.view?.members ?? [];
  return members.map((id) =>
    id === site.identity.site ? store.stream : (peerDigests.get(id)?.stream ?? id),
  );
}

/** The merge rule of a view, which is in force for as long as its data is kept. */
export function ruleOf(view: View | null): MergeRule {
  const merge = view?.cluster.merge ?? "lww";
  // `certify` runs in the consensus mode, which inherits the last-write-wins values.
  return merge === "certify" ? "lww" : merge;
}

/**
 * Runs `change` and traces the write under the serving rule. In the event, `over` and `shows` are the versions
 * visible before and after, `beside` the unresolved siblings, and `settled` the siblings that this write resolved.
 */
export function withWriteTrace<T extends { readonly op: ReplicatedOp } | null>(
  site: Site,
  replica: ReplicaState,
  kind: "append" | "apply",
  operation: WriteOperation,
  change: () => T,
): T {
  if (site.identity.traced === "none") return change();
  const { rule } = replica;
  const { key } = operation;
  const over = replica.store.versionReplacedBy(rule, operation) ?? replica.purged.get(key) ?? null;
  const before = kind === "append" ? unresolvedWritesOf(replica.store, rule, key) : [];
  const done = change();
  if (done === null) return done;
  const { opId, shadow, op, wallMs, seq, context } = done.op;
  const epoch = site.leadership.epoch;
  const position = { epoch, lsn: seq };
  const shows = replica.store.versionReplacedBy(rule, operation);
  const beside = replica.store.stalledWrites(rule, key) ?? unresolvedWritesOf(replica.store, rule, key);
  const isSettled = before.length > 0 && beside.length === 0;
  const lww = lwwStampOf(site.view?.cluster.lww.order ?? "time", done.op);
  record(site, {
    kind,
    op: opId,
    key,
    position,
    shadow,
    stream: streamOf(done.op.origin, done.op.actor),
    ...(context !== undefined && isSiblingRule(rule) && { read: context }),
    f: op.f,
    arg: isTransfer(done.op) ? { rights: { ...done.op.rights } } : argOf(op),
    wallMs,
    ...(lww !== null && { lww }),
    epoch,
    over,
    shows,
    ...(beside.length > 0 && { beside }),
    ...(isSettled && { settled: before }),
  });
  return done;
}

/** Ids of a key's unresolved siblings or conflicting revisions. */
function unresolvedWritesOf(store: MergeStore, rule: MergeRule, key: string): string[] {
  if (!isSiblingRule(rule) && rule !== "revision-tree") return [];
  const { value, beside = [], conflicts = siblingValuesOf(value) } = store.read(rule, key);
  return conflicts === null ? [] : [...beside];
}

/** Early writes beyond this are dropped from the inbox; anti-entropy resends them. */
export const maxBufferedOps = 256;

/** Names a write in the inbox and the work queue. */
export function writeKey(stream: string, seq: number): string {
  return `${stream} ${seq}`;
}
