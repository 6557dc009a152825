import type { Json } from "../../kernel/json";
import { err, ok, type Result } from "../../kernel/result";
import { type AppRule, type MergeRule, mergeRules } from "../../protocol/cluster";
import { type OpId, opIdOf, type SessionId, type SiteId } from "../../protocol/ids";
import { limits } from "../../protocol/limits";
import { returnsCount, type WriteOperation } from "../../protocol/operation";
import type { StoredKey } from "../../protocol/site/log-entry";
import type { MergeFullSync, StampedKey, Write } from "../../protocol/site/merge-full-sync";
import { incarnationsPerSite, type ReplicatedOp } from "../../protocol/site/replicated-op";
import type { Hlc, Vector } from "../../protocol/vector";
import { compareHlc, receiveHlc, sendHlc } from "../clock/hlc";
import { covers, mergeVectors } from "../clock/vector";
import { applyToRules, mayAgree, splitKey } from "./apply-to-rules";
import { type KeyStamp, stampsOf } from "./key-stamps";
import type { LoggedOp } from "./op-log";
import type { Receipts } from "./receipts";
import { createReceipts, type Receipt } from "./receipts";
import type { ShownKey, ShownValue } from "./rule-view";
import type { StoredEntry } from "./rules/crdt-content";
import type { UpdateRefusal } from "./rules/crdt-guard";
import { packValues } from "./rules/lww-value";
import type { LwwSettings, Plan, ProposedWrite } from "./rules/rule";
import { type Context, contextOf, type LiveSibling } from "./rules/siblings";
import { mergeStoreSnapshot, seedKeys, snapshotStore } from "./store-snapshot";
import { createState, readContextOf, readKey, type State, versionOf } from "./store-state";
import { type DeletedKey, listTombstones, purgeTombstones, resurrectedBy } from "./tombstones";
import { applyWrite, type Refusal } from "./typed-value";
import { streamOf } from "./write";

/** A client's write at this site. `wall` is the site's wall clock, in ms. */
type WriteRequest = {
  readonly opId: OpId;
  readonly session: SessionId;
  readonly op: WriteOperation;
  readonly wall: number;
  /** The session's causal context for the key. */
  readonly context: Context;
  /** The streams that share a bounded counter's rights, including this site's. */
  readonly holders: readonly string[];
  /** Causal dependencies: every other site applies these writes first. */
  readonly deps?: Vector | null;
};

/** A request to transfer bounded-counter rights. */
type TransferRequest = Pick<WriteRequest, "session" | "wall"> & {
  readonly key: string;
  readonly to: string;
  readonly amount: number;
};

/** What one site has put into a key of the Yjs document: its count in a counter, an element of a set, or text. */
export type CrdtEntry = Omit<StoredEntry, "actor"> & { readonly key: string; readonly site: SiteId | null };

/** `value` is returned to the client: a counter's new value, otherwise null. */
type Accepted = LoggedOp & { readonly value: Json };

/** Why a remote write was rejected, either entirely or (`UpdateRefusal`) by the `crdt` rule only. */
export type ApplyRefusal = UpdateRefusal | "ACTOR_FORGED" | "TOO_MANY_KEYS";

/** `early` means that a predecessor in its stream or a causal dependency is missing. */
export type Applied =
  | { readonly kind: "applied"; readonly bytes: number; readonly refusal: UpdateRefusal | null }
  | { readonly kind: "duplicate" | "early" }
  | { readonly kind: "refused"; readonly refusal: ApplyRefusal };

/**
 * The store of an active-active site. It feeds the same writes to every merge rule. Stores exchange single writes
 * (`accept` → `apply`) and snapshots (`copy` → `install`). Both are commutative and idempotent, so equal `seen`
 * vectors imply equal digests under every rule.
 */
export type MergeStore = {
  /** Applies a local write if the serving rule accepts it, and stamps it for replication. */
  readonly accept: (request: WriteRequest, served: MergeRule) => Result<Accepted, Refusal>;
  /** Transfers up to the requested rights to another stream. Null if this site has none. */
  readonly transfer: (request: TransferRequest) => LoggedOp | null;
  /** Each stream's rights to a bounded counter. */
  readonly rights: (key: string) => Vector;
  /** The name of this site's own stream. */
  readonly stream: string;
  readonly apply: (op: ReplicatedOp, wall: number) => Applied;
  /** True unless `apply` would return `early`. */
  readonly isDue: (op: ReplicatedOp) => boolean;
  readonly read: (rule: MergeRule, key: string) => ShownValue;
  /** See `Rule.stalledWrites`. */
  readonly stalledWrites: (rule: MergeRule, key: string) => string[] | null;
  /** The causal context for a read of the key. */
  readonly context: (key: string) => Vector;
  readonly version: (rule: MergeRule, key: string) => string | null;
  /** The version a write would replace: the field's if versions are per field, otherwise the key's. */
  readonly versionReplacedBy: (rule: MergeRule, op: WriteOperation) => string | null;
  readonly keys: (rule: MergeRule) => Readonly<Record<string, ShownKey>>;
  readonly values: (rule: MergeRule) => Readonly<Record<string, Json>>;
  readonly digest: (rule: MergeRule) => string;
  readonly crdtEntries: () => readonly CrdtEntry[];
  readonly stamps: () => readonly KeyStamp[];
  readonly receipts: () => readonly Receipt[];
  /** The number of writes applied from each stream. */
  readonly seen: () => Vector;
  /** The causal past of the next local write. */
  readonly past: () => Vector;
  readonly hlc: () => Hlc;
  /** The writes that a peer with this `seen` lacks, in causal order, or "copy" if it needs a snapshot. */
  readonly missingFor: (seen: Vector) => readonly LoggedOp[] | "copy";
  readonly copy: () => MergeFullSync;
  /** Sets the application rules. Stored values stay, but visible ones may change. */
  readonly setAppRules: (rules: readonly AppRule[]) => void;
  /**
   * Merges a snapshot. Returns null on success and changes nothing on failure. Values that either side has seen but
   * no longer stores are dropped. With `tombstonesExpire` they are resurrected instead.
   */
  readonly install: (copy: MergeFullSync, wall: number, tombstonesExpire?: boolean) => UpdateRefusal | null;
  /** A snapshot's visible writes under a rule. Covers only agreed keys if the rule merges values. */
  readonly writesIn: (rule: MergeRule, copy: MergeFullSync) => readonly StampedKey[];
  /** The values that a snapshot would resurrect because their tombstones were purged here. */
  readonly resurrectedBy: (copy: MergeFullSync) => readonly StampedKey[];
  /** The tombstones, by key. */
  readonly tombstones: () => readonly DeletedKey[];
  /** Call when announcing `seen` to peers, which may then prune their merge-function history. */
  readonly markAnnounced: () => void;
  /** Prunes versions that precede one that every future writer will have read. */
  readonly pruneVersions: (isReadByAll: (write: Write) => boolean) => void;
  /** Number of versions retained for merge functions that `seen` does not cover. */
  readonly versionsLackedBy: (seen: Vector) => number;
  /** Purges a key's tombstones. `fromLog` also truncates the log, so a peer that lacks them gets a snapshot. */
  readonly purge: (key: string, fromLog: boolean) => void;
  /** Fills an empty store with keys from primary-replica mode. */
  readonly seed: (keys: readonly StoredKey[], shadow: Vector) => void;
  /** Exports the keys under one rule for primary-replica mode. */
  readonly portable: (rule: MergeRule) => readonly StoredKey[];
  /** The siblings that `portable` omits, since that mode has one value per key. */
  readonly droppedSiblings: (rule: MergeRule) => readonly DroppedSibling[];
};

const byTime: LwwSettings = { order: "time", unit: "key" };

/**
 * Creates a site's empty store. `actor` identifies its current disk (`actorOf`). Receipts are for display and take
 * about 10% of the time. `only` maintains a single rule instead of all.
 */
export function createMergeStore(
  site: SiteId,
  actor: number,
  lww = byTime,
  receipts: Receipts | "kept" | "none" = "kept",
  only: State["only"] = null,
): MergeStore {
  const state = createState(
    site,
    actor,
    { lwwSettings: lww, only },
    receipts === "kept" ? createReceipts() : receipts === "none" ? null : receipts,
  );
  state.owners.set(podIndexOf(actor), site);
  return {
    accept: (request, served) => accept(state, request, served),
    transfer: (request) => transfer(state, request),
    rights: (key) => Object.assign({}, ...state.rules.all.map((rule) => rule.rights?.(key))),
    stream: state.stream,
    apply: (op, wall) => apply(state, op, wall),
    isDue: (op) => isDue(state, op),
    read: (rule, key) => readKey(state, rule, key),
    stalledWrites: (rule, key) => state.rules.by[rule].stalledWrites?.(key) ?? null,
    context: (key) => readContextOf(state, key),
    version: (rule, key) => versionOf(state, rule, key),
    versionReplacedBy: (rule, op) => versionReplacedBy(state, rule, op),
    keys: (rule) => state.views[rule].keys(),
    values: (rule) => state.views[rule].values(),
    digest: (rule) => state.views[rule].digest(),
    crdtEntries: () =>
      [...state.known.keys()].flatMap((key) =>
        (state.rules.by.crdt.stored?.(key) ?? []).map(({ actor, ...entry }) => ({
          ...entry,
          key,
          site: state.owners.get(podIndexOf(actor)) ?? null,
        })),
      ),
    stamps: () => stampsOf(state),
    receipts: () => state.receipts?.list() ?? [],
    seen: () => state.seen,
    past: () => ({ ...state.past }),
    hlc: () => state.hlc,
    missingFor: (seen) => missingFor(state, seen),
    setAppRules(rules) {
      const changed = state.rules.all.filter((rule) => rule.setAppRules?.(rules));
      if (changed.length === 0) return;
      for (const [key, held] of state.known) {
        if (held !== null && !mayAgree(state, key)) splitKey(state, key);
        for (const rule of changed) rule.reconsider?.(key);
      }
    },
    copy: () => snapshotStore(state),
    install: (copy, wall, tombstonesExpire = false) =>
      mergeStoreSnapshot(state, copy, wall, tombstonesExpire),
    writesIn: (rule, copy) => [...copy.agreed, ...(state.rules.by[rule].snapshots.writesIn?.(copy) ?? [])],
    resurrectedBy: (copy) => resurrectedBy(state, copy),
    tombstones: () => listTombstones(state),
    markAnnounced() {
      for (const rule of state.rules.all) rule.markAnnounced?.(state.seen);
    },
    pruneVersions(isReadByAll) {
      for (const rule of state.rules.all) rule.pruneVersions?.(isReadByAll);
    },
    versionsLackedBy: (seen) =>
      state.rules.all.reduce((sum, rule) => sum + (rule.versionsLackedBy?.(seen) ?? 0), 0),
    purge: (key, fromLog) => purgeTombstones(state, key, fromLog),
    seed: (keys, shadow) => seedKeys(state, keys, shadow),
    portable: (rule) => portableKeys(state, rule),
    droppedSiblings: (rule) => droppedSiblings(state, rule),
  };
}

function accept(state: State, request: WriteRequest, served: MergeRule): Result<Accepted, Refusal> {
  const { op, wall } = request;
  if (!state.known.has(op.key) && state.known.size >= limits.keysPerSite) {
    const why = `A site holds at most ${limits.keysPerSite} keys, deleted ones included.`;
    return err({ error: "TOO_MANY_KEYS", why });
  }
  const held = readContextOf(state, op.key);
  const read = state.rules.all.reduce<Vector>(
    (known, { announced }) => (announced ? mergeVectors(known, announced(op.key)) : known),
    contextOf(held, op, request.context),
  );
  const isUnread = !covers(read, held);
  const { context, holders } = request;
  const plans = planWrite(state, { op, context, holders, read, isUnread, served });
  const asServed = plans[served].result;
  if (!asServed.ok) return asServed;
  const refusedBy = mergeRules.filter((rule) => !plans[rule].result.ok);
  state.hlc = sendHlc(state.hlc, wall);
  const replicated = stampWrite(state, request);
  for (const name of mergeRules) state.rules.by[name].write?.(replicated, refusedBy.includes(name));
  if (Object.keys(read).length > 0) replicated.context = read;
  if (isUnread) replicated.unread = isUnread;
  // A whole value includes earlier edits that have not arrived yet, but a Yjs update does not.
  if (!covers(state.seen, held)) replicated.apart = true;
  if (refusedBy.length > 0) replicated.refusedBy = refusedBy;
  Object.assign(
    replicated,
    packValues(op, (rule) => plans[rule].result),
  );
  for (const rule of mergeRules) Object.assign(replicated, plans[rule].carries);
  applyToRules(state, replicated, refusedBy);
  const value = returnsCount(op) ? (asServed.value?.value ?? null) : null;
  return ok({ op: replicated, bytes: state.log.add(state.stream, replicated).bytes, value });
}

/** Plans a write under every rule. For an agreed key the result is computed once. */
function planWrite({ known, rules, only }: State, request: ProposedWrite): Readonly<Record<MergeRule, Plan>> {
  const held = known.get(request.op.key);
  const agreedResult = held === null ? null : applyWrite(held?.value ?? null, request.op);
  const plans = {} as Record<MergeRule, Plan>;
  for (const rule of mergeRules)
    plans[rule] = only === null || rule === only ? rules.by[rule].plan(request, agreedResult) : ruleDisabled;
  return plans;
}

const ruleDisabled: Plan = {
  result: err({ error: "BAD_OPERATION", why: "This merge rule is turned off at this site." }),
};

/** Builds the rule-independent fields of the next write in this site's stream. */
function stampWrite(state: State, { opId, session, op, wall, deps }: WriteRequest): ReplicatedOp {
  const { site: origin, actor, hlc, past, stream } = state;
  const seq = (state.seen[stream] ?? 0) + 1;
  const shadow = { ...past, [stream]: seq };
  const replicated = { origin, actor, seq, opId, session, op, wallMs: wall, hlc, shadow, update: "" };
  return Object.assign(replicated, depsOf(state, deps));
}

function transfer(state: State, { session, wall, key, to, amount }: TransferRequest): LoggedOp | null {
  const given = state.rules.all.flatMap((rule) => rule.transferRights?.(key, to, amount) ?? []).at(0);
  if (given === undefined) return null;
  state.hlc = sendHlc(state.hlc, wall);
  const { site: origin, actor, hlc } = state;
  const seq = (state.seen[state.stream] ?? 0) + 1;
  const moved: ReplicatedOp = {
    origin,
    actor,
    seq,
    opId: opIdOf(session, seq),
    session,
    wallMs: wall,
    hlc,
    update: "",
    op: given.op,
    shadow: { ...state.past, [state.stream]: seq },
    rights: given.rights,
  };
  applyToRules(state, moved, []);
  return state.log.add(state.stream, moved);
}

function versionReplacedBy(state: State, rule: MergeRule, op: WriteOperation): string | null {
  const own = state.rules.by[rule].versionReplacedBy?.(op);
  return own === undefined ? versionOf(state, rule, op.key) : own;
}

function apply(state: State, op: ReplicatedOp, wall: number): Applied {
  const stream = streamOf(op.origin, op.actor);
  if (op.seq <= (state.seen[stream] ?? 0)) return { kind: "duplicate" };
  if (!isDue(state, op)) return { kind: "early" };
  const place = podIndexOf(op.actor);
  if ((state.owners.get(place) ?? op.origin) !== op.origin)
    return { kind: "refused", refusal: "ACTOR_FORGED" };
  if (!state.known.has(op.op.key) && state.known.size >= limits.keysPerSite * limits.sitesPerPod) {
    return { kind: "refused", refusal: "TOO_MANY_KEYS" };
  }
  state.owners.set(place, op.origin);
  state.hlc = receiveHlc(state.hlc, op.hlc, wall);
  const refusedBy = [...(op.refusedBy ?? [])];
  let refusal: UpdateRefusal | null = null;
  for (const rule of mergeRules.filter((each) => !refusedBy.includes(each))) {
    const why = state.rules.by[rule].admit?.(op, state.seen) ?? null;
    if (why === null) continue;
    refusal = why;
    refusedBy.push(rule);
  }
  applyToRules(state, op, refusedBy);
  const { bytes } = state.log.add(stream, op);
  return { kind: "applied", bytes, refusal };
}

function isDue({ seen }: State, { origin, actor, seq, deps }: ReplicatedOp): boolean {
  return seq <= (seen[streamOf(origin, actor)] ?? 0) + 1 && (deps === undefined || covers(seen, deps));
}

/** Omits the write's own stream, which is always applied in order. */
function depsOf({ stream }: State, deps: Vector | null | undefined): Pick<ReplicatedOp, "deps"> {
  if (!deps) return {};
  const { [stream]: _, ...others } = deps;
  return Object.keys(others).length === 0 ? {} : { deps: others };
}

function missingFor(state: State, seen: Vector): readonly LoggedOp[] | "copy" {
  const missing: LoggedOp[] = [];
  for (const [stream, n] of Object.entries(state.seen)) {
    const theirs = seen[stream] ?? 0;
    if (theirs >= n) continue;
    const writes = state.log.since(stream, theirs);
    if (writes === null) return "copy";
    missing.push(...writes);
  }
  // In stream order, most writes would precede their dependencies. Yjs re-encodes its whole pending set for each such
  // update, which can block a tab for seconds after a long partition.
  return missing.sort((a, b) => compareHlc(a.op.hlc, b.op.hlc));
}

function podIndexOf(actor: number): number {
  return Math.floor(actor / incarnationsPerSite);
}

/** A sibling lost by switching to a mode without siblings. */
type DroppedSibling = LiveSibling & { readonly key: string };

/** Every key with a single value under one rule, sorted by name. A null type marks a tombstone. */
function portableKeys(state: State, rule: MergeRule): readonly StoredKey[] {
  return [...state.known.keys()].sort().flatMap((key) => {
    const shown = readKey(state, rule, key);
    const { version } = shown;
    if (version === null) return [];
    const { type, value } = pickVisible(unresolvedSiblings(state, rule, key), shown);
    return [{ key, type, value, version }];
  });
}

/** All unresolved siblings except the visible version. */
function droppedSiblings(state: State, rule: MergeRule): readonly DroppedSibling[] {
  return [...state.known.keys()].flatMap((key) => {
    const values = unresolvedSiblings(state, rule, key);
    if (values.length < 2) return [];
    const { version } = readKey(state, rule, key);
    return values.filter(({ write }) => write.opId !== version).map((value) => ({ ...value, key }));
  });
}

function pickVisible(values: readonly LiveSibling[], shown: ShownValue): Pick<ShownValue, "type" | "value"> {
  return values.find(({ write }) => write.opId === shown.version)?.value ?? shown;
}

/** Empty for an agreed key, or if the rule merges its siblings. */
function unresolvedSiblings({ rules }: State, rule: MergeRule, key: string): readonly LiveSibling[] {
  return rules.by[rule].unresolved?.(key) ?? [];
}
