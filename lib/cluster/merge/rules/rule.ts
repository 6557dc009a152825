import type { Result } from "../../../kernel/result";
import type { AppRule, Cluster, MergeRule } from "../../../protocol/cluster";
import type { WriteOperation } from "../../../protocol/operation";
import type { MergeFullSync, StampedKey, Write } from "../../../protocol/site/merge-full-sync";
import type { ReplicatedOp, TypedValue } from "../../../protocol/site/replicated-op";
import type { Vector } from "../../../protocol/vector";
import type { Agreed } from "../agreed";
import type { Receipts } from "../receipts";
import type { ShownValue } from "../rule-view";
import type { Refusal } from "../typed-value";
import type { Knowledge, TombstoneStamp } from "../write";
import type { StoredEntry } from "./crdt-content";
import type { UpdateRefusal } from "./crdt-guard";
import type { Context, LiveSibling } from "./siblings";
import type { Stamped } from "./stamped-map";

/**
 * One merge rule at one site, with its state for split keys (see `Agreed`). The store passes every rule the same
 * writes, snapshots and purges, in the order of `Rules.all`, through this interface alone.
 */
export type Rule = {
  /** The value a write would produce, or why it is rejected. `agreedResult` is the shared result for an agreed key. */
  readonly plan: (request: ProposedWrite, agreedResult: Planned | null) => Plan;
  /** Applies a local write to the rule's own document, before any rule's `apply`. */
  readonly write?: (op: ReplicatedOp, isRefused: boolean) => void;
  /** Validates and merges a remote update to that document. `seen` covers the writes applied here. */
  readonly admit?: (op: ReplicatedOp, seen: Vector) => UpdateRefusal | null;
  /** Applies a write that this rule accepted. Called once per write, in stream order. */
  readonly apply: (op: ReplicatedOp, write: Write) => void;
  /**
   * Copies a key's agreed state, local or (with `knowledge`) remote, into the rule's own state. `logged` are the
   * key's writes still in the log, oldest first.
   */
  readonly adopt: (
    key: string,
    agreed: Agreed,
    knowledge: Knowledge | null,
    logged: readonly LoggedWrite[],
  ) => void;
  /** The key's visible value under this rule. */
  readonly show: (key: string) => ShownValue;
  /** Id of the visible write, if it can be found without computing the value. */
  readonly version?: (key: string) => string | null;
  /** The visible write under a last-write-wins rule, for display. */
  readonly winner?: (key: string) => Write | undefined;
  /** The last value lost to a concurrent write; of concurrent losers, this site's. Kept only with receipts. */
  readonly discarded?: (key: string) => Stamped | undefined;
  /** For the trace: the version that a write overwrites. Undefined if that is the key's. */
  readonly versionReplacedBy?: (op: WriteOperation) => string | null | undefined;
  /** The parts from which the rule computes that value, for display. */
  readonly stored?: (key: string) => readonly StoredEntry[];
  /** The causal context for a read of the key. */
  readonly read?: (key: string) => Vector;
  /** Writes announced to peers, which every writer is assumed to have read whatever its session's context. */
  readonly announced?: (key: string) => Vector;
  /** Unresolved siblings. Empty if the rule merges them. */
  readonly unresolved?: (key: string) => readonly LiveSibling[];
  /** The siblings of a key whose merge function last hit a sandbox limit, without running it again; otherwise null. */
  readonly stalledWrites?: (key: string) => string[] | null;
  /** False if this rule needs more from the write than a whole value, which splits the key. */
  readonly isPlain?: (op: ReplicatedOp) => boolean;
  /** True for an internal write that concerns only this rule. */
  readonly isOwn?: (op: ReplicatedOp) => boolean;
  /** False if this rule needs its own state for the key. `value` is the proposed agreed value. */
  readonly mayAgree?: (key: string, value: TypedValue | null | undefined) => boolean;
  /** True if `next` wins by this rule's clock. */
  readonly beats?: (next: Agreed, held: Agreed) => boolean;
  /** Sentence fragment for receipts, giving another reason the rule may have rejected a write. */
  readonly alsoRefuses?: string;
  /** True if the rule stores a value or tombstone for the key. */
  readonly holds: (key: string) => boolean;
  /** The key's tombstones, or null if it is unknown or has a live value. */
  readonly tombstonesOf?: (key: string) => readonly TombstoneStamp[] | null;
  readonly purge?: (key: string) => void;
  /** Called when an agreed key's tombstone is purged. */
  readonly onPurged?: (write: Write) => void;
  /** Imports a value on entering active-active mode. */
  readonly seed?: (key: string, value: TypedValue | null, write: Write) => void;
  /** Sets the application rules. Returns false if nothing changed. */
  readonly setAppRules?: (rules: readonly AppRule[]) => boolean;
  /** Re-evaluates a key after the application rules change. Stored values stay, but the visible one may change. */
  readonly reconsider?: (key: string) => void;
  /** Called when the site announces `seen` to its peers. */
  readonly markAnnounced?: (seen: Vector) => void;
  /** Prunes versions that precede one that every future writer will have read. */
  readonly pruneVersions?: (isReadByAll: (write: Write) => boolean) => void;
  /** Number of retained versions that `seen` does not cover. */
  readonly versionsLackedBy?: (seen: Vector) => number;
  /** Each stream's rights to a bounded counter. */
  readonly rights?: (key: string) => Vector;
  /** Builds a write that transfers up to `amount` of this stream's rights. Null if it has none. */
  readonly transferRights?: (key: string, to: string, amount: number) => Transfer | null;
  readonly snapshots: RuleSnapshots;
};

/** Payload of a rights transfer. */
type Transfer = { readonly op: WriteOperation; readonly rights: Record<string, number> };

/** Creates and merges a rule's part of a store snapshot. */
export type RuleSnapshots = {
  readonly make: () => Partial<MergeFullSync>;
  readonly keysIn: (copy: MergeFullSync) => readonly { readonly key: string }[];
  /** The visible writes of each key. Omitted by rules that merge values. */
  readonly writesIn?: (copy: MergeFullSync) => readonly StampedKey[];
  /** May reject a snapshot before any other state changes. */
  readonly admit?: (copy: MergeFullSync) => UpdateRefusal | null;
  readonly install: (copy: MergeFullSync, knowledge: Knowledge | null) => void;
  /** Drops what the sender has seen but no longer stores, except for its `agreed` keys. */
  readonly drop?: (copy: MergeFullSync, agreed: ReadonlySet<string>, knowledge: Knowledge) => void;
};

export type Planned = Result<TypedValue | null, Refusal>;
/** `carries` holds the fields that this rule adds to the replicated write. */
export type Plan = { readonly result: Planned; readonly carries?: Partial<ReplicatedOp> };
type LoggedWrite = { readonly op: ReplicatedOp; readonly write: Write };
/** A client's write and its session's causal context. */
export type ProposedWrite = {
  readonly op: WriteOperation;
  readonly context: Context;
  /** The streams that share a bounded counter's rights. */
  readonly holders: readonly string[];
  /** The effective causal context: `context` resolved to a vector, plus the announced writes. */
  readonly read: Vector;
  /** True if the site has values that the session has not read. */
  readonly isUnread: boolean;
  /** The rule that answers clients. */
  readonly served: MergeRule;
};

/** The `lww` settings that affect stored state. */
export type LwwSettings = Pick<Cluster["lww"], "order" | "unit">;

/** The store's interface to its rules. */
export type RuleHost = {
  readonly actor: number;
  readonly stream: string;
  readonly lwwSettings: LwwSettings;
  /** Null if receipts are disabled. */
  readonly receipts: Receipts | null;
  /** A key's agreed state: null if it is split, undefined if it is unknown. */
  readonly agreed: (key: string) => Agreed | null | undefined;
  /** The split keys. */
  readonly splitKeys: () => Iterable<string>;
  /** The key's writes still in the log. */
  readonly logged: (key: string) => readonly ReplicatedOp[];
  /** Invalidates a key in a rule's view. */
  readonly touch: (rule: MergeRule, key: string) => void;
};

/** Local keys that a snapshot does not mention. */
export function absentFrom(
  theirs: readonly { readonly key: string }[],
  agreed: ReadonlySet<string>,
  ours: Iterable<string>,
): readonly string[] {
  const held = new Set(theirs.map(({ key }) => key));
  return [...ours].filter((key) => !held.has(key) && !agreed.has(key));
}
