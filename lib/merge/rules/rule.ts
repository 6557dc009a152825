import type { Result } from "../../kernel/result";
import type { AppRule, Cluster, MergeRule } from "../../protocol/cluster";
import type { WriteOperation } from "../../protocol/operation";
import type { MergeCopy, StampedKey, Write } from "../../protocol/site/merge-copy";
import type { ReplicatedOp, TypedValue } from "../../protocol/site/replicated-op";
import type { Vector } from "../../protocol/vector";
import type { Agreed } from "../agreed";
import type { Receipts } from "../receipts";
import type { ShownValue } from "../rule-view";
import type { Refusal } from "../typed-value";
import type { Knowledge, Mark } from "../write";
import type { UpdateRefusal } from "./crdt-guard";
import type { Context, Present } from "./siblings";

/**
 * One merge rule at one site: all that it holds of the keys on which the rules do not agree. The store gives every
 * rule the same writes, copies and deletions, in the order of `rules/all.ts`, and knows none of them by name.
 */
export type Rule = {
  /** What a write would make of its key, or why it is refused. `same` where all rules agree on the key. */
  readonly plan: (wanted: WantedWrite, same: Planned | null) => Plan;
  /** Carries a write of this site out in a document of its own, before anybody takes it. */
  readonly write?: (made: ReplicatedOp, isRefused: boolean) => void;
  /** Lets another site's change of such a document in; `seen` are the writes that are here. */
  readonly admit?: (op: ReplicatedOp, seen: Vector) => UpdateRefusal | null;
  /** Takes a write in that it did not refuse. Called once for each, in the order of its stream. */
  readonly take: (op: ReplicatedOp, write: Write) => void;
  /**
   * Holds for itself what all rules agreed on, here or (with `knowledge`) at another site. `logged` are the writes of
   * the key that are still known, in the order in which they were made.
   */
  readonly adopt: (
    key: string,
    agreed: Agreed,
    knowledge: Knowledge | null,
    logged: readonly LoggedWrite[],
  ) => void;
  readonly show: (key: string) => ShownValue;
  /** The id of the write that is shown, where that is known without the value. */
  readonly version?: (key: string) => string | null;
  /** What a write of one field meets; undefined where it meets the whole key. */
  readonly versionOfField?: (op: PatchOperation) => string | null | undefined;
  /** What a reader of the key has read here. */
  readonly read?: (key: string) => Vector;
  /** What everybody counts as having read, whatever a session says. */
  readonly told?: (key: string) => Vector;
  /** The values that stand side by side; none where this rule makes one of them. */
  readonly standing?: (key: string) => readonly Present[];
  /** The siblings of a key whose merge function last hit a sandbox limit, without running it again; otherwise null. */
  readonly stalledWrites?: (key: string) => string[] | null;
  /** False for a write in which this rule sees more than a value for the whole key. */
  readonly isPlain?: (op: ReplicatedOp) => boolean;
  /** True for a write that no client asked for, and that concerns no other rule. */
  readonly isOwn?: (op: ReplicatedOp) => boolean;
  /** False for a key that this rule must hold for itself; `value` is what the others would agree on. */
  readonly mayAgree?: (key: string, value: TypedValue | null | undefined) => boolean;
  /** True where the first of two values wins by this rule's clock. */
  readonly beats?: (next: Agreed, held: Agreed) => boolean;
  /** Whatever else may have made it refuse a write, for a sentence. */
  readonly alsoRefuses?: string;
  readonly holds: (key: string) => boolean;
  /** The writes that are remembered of a deleted key; null where it shows a value, or nothing is held of it. */
  readonly grave?: (key: string) => readonly Mark[] | null;
  readonly bury?: (key: string) => void;
  /** A deletion on which all rules agreed is forgotten. */
  readonly forgotten?: (write: Write) => void;
  /** A value from before there were many writers. */
  readonly seed?: (key: string, value: TypedValue | null, write: Write) => void;
  /** Takes up what the application says of its keys; false where this changes nothing here. */
  readonly follow?: (rules: readonly AppRule[]) => boolean;
  /** The same for one key: what is held of it stays, and what is shown may change. */
  readonly reconsider?: (key: string) => void;
  /** The others are told that all these writes are here. */
  readonly tell?: (seen: Vector) => void;
  /** Drops versions of which every future author will have read a successor. */
  readonly forgetVersions?: (isReadByAll: (write: Write) => boolean) => void;
  /** How many versions are kept that a site which has seen so much lacks. */
  readonly versionsLackedBy?: (seen: Vector) => number;
  /** How much of a key each stream may use up by itself. */
  readonly rights?: (key: string) => Vector;
  /** The write that moves as many of this stream's rights to another one, or all that it has; null where it has none. */
  readonly giveRights?: (key: string, to: string, amount: number) => Transfer | null;
  readonly copies: RuleCopies;
};

/** What a write says that only moves rights. */
type Transfer = { readonly op: WriteOperation; readonly rights: Record<string, number> };

/** The part that a rule has in a copy of everything. */
export type RuleCopies = {
  readonly make: () => Partial<MergeCopy>;
  readonly keysIn: (copy: MergeCopy) => readonly { readonly key: string }[];
  /** Of each key the writes that are shown; none where a rule merges values. */
  readonly writesIn?: (copy: MergeCopy) => readonly StampedKey[];
  /** Refuses a copy before anything has changed. */
  readonly admit?: (copy: MergeCopy) => UpdateRefusal | null;
  /** Merges it in. */
  readonly install: (copy: MergeCopy, knowledge: Knowledge | null) => void;
  /** Forgets what the copy's site has seen and holds no more, but for the keys that it says all rules agree on. */
  readonly drop?: (copy: MergeCopy, agreed: ReadonlySet<string>, knowledge: Knowledge) => void;
};

export type Planned = Result<TypedValue | null, Refusal>;
/** `carries`: what a write must say for this rule at other sites. */
export type Plan = { readonly result: Planned; readonly carries?: Partial<ReplicatedOp> };
type LoggedWrite = { readonly op: ReplicatedOp; readonly write: Write };
type PatchOperation = Extract<WriteOperation, { readonly f: "patch" }>;

/** What a client wants, and what its session has read of the key. */
export type WantedWrite = {
  readonly op: WriteOperation;
  readonly context: Context;
  readonly holders: readonly string[];
  readonly read: Vector;
  /** True where values are here that the session has not read. */
  readonly isUnread: boolean;
  /** The rule by which the cluster serves. */
  readonly served: MergeRule;
};

/** The part of the axis `lww` that what is held depends on. */
export type StampedBy = Pick<Cluster["lww"], "order" | "unit">;

/** What a store gives each of its rules. */
export type RuleSite = {
  readonly actor: number;
  readonly stream: string;
  readonly lwwAxis: StampedBy;
  /** Null where nobody will ever look at them. */
  readonly receipts: Receipts | null;
  /** What all rules agree on of a key; null where each holds its own, undefined where nothing is held. */
  readonly agreed: (key: string) => Agreed | null | undefined;
  /** The keys that each rule holds for itself. */
  readonly apart: () => Iterable<string>;
  /** The writes of a key that are still known. */
  readonly logged: (key: string) => readonly ReplicatedOp[];
  /** What a rule shows of a key may have changed. */
  readonly touch: (rule: MergeRule, key: string) => void;
};

/** The keys that a rule holds here, and of which a copy says nothing. */
export function absentFrom(
  theirs: readonly { readonly key: string }[],
  agreed: ReadonlySet<string>,
  ours: Iterable<string>,
): readonly string[] {
  const held = new Set(theirs.map(({ key }) => key));
  return [...ours].filter((key) => !held.has(key) && !agreed.has(key));
}
