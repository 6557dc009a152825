import { assert } from "../../../kernel/assert";
import { createRecent, type Recent } from "../../../kernel/recent";
import type { SiteId } from "../../../protocol/ids";
import { limits } from "../../../protocol/limits";
import { argOf } from "../../../protocol/operation";
import { createRing, ownersOf, type Ring } from "../../../protocol/ring";
import type { QuorumJournal, Version } from "../../../protocol/site/quorum";
import type { View } from "../../../protocol/view";
import { mergeVectors } from "../../clock/vector";
import { createRuleView, type RuleView } from "../../merge/rule-view";
import { actorOf, streamOf } from "../../merge/write";
import { siteRules } from "../invariants";
import { note, persist, record, type Site } from "../site";
import { createMerkle, type Merkle } from "./merkle";
import {
  findCompetingVersion,
  isFullyDeleted,
  isNewer,
  join,
  none,
  type QuorumRule,
  storedValue,
  type Versions,
  visibleValue,
  withoutTombstones,
} from "./version";

/** What one site of a leaderless cluster holds. Only the functions of this folder change it. */
export type Quorum = {
  readonly site: Site;
  /** The incarnation in which this disk was new. */
  diskIncarnation: number;
  /** The merge rule, fixed for a generation. */
  rule: QuorumRule;
  /** The versions of each owned key, including tombstones. */
  readonly held: Map<string, Versions>;
  /** By key, the latest tombstones that were purged as stable. A write that one replaced may still be in flight. */
  readonly purged: Recent<string, Version>;
  /** Versions of keys that this site does not own, stored for hinted handoff. */
  readonly hinted: Map<string, Versions>;
  /** The versions of a key heard of here, which set a write's timestamp and what it is traced as replacing. Bounded. */
  readonly known: Map<string, Versions>;
  /** The client-visible values of `held`, cached with their digest. */
  readonly shown: RuleView;
  readonly merkle: Merkle;
  ring: Ring;
  /** The last timestamp issued here. Never decreases. */
  lastStamp: number;
  /** Under `siblings`, the sequence number of this site's last write to each key, even one that it has handed off. */
  readonly lastWrites: Map<string, number>;
  /** Writes up to this sequence number are missing from `lastWrites`. */
  forgottenUpTo: number;
};

const maxKnownKeys = 2000;

/** A site without data. */
export function createQuorumState(site: Site): Quorum {
  const held = new Map<string, Versions>();
  const shown = createRuleView((key) => visibleValue(held.get(key) ?? none));
  const state: Quorum = {
    site,
    diskIncarnation: site.identity.incarnation,
    rule: ruleOf(site.view),
    held,
    purged: createRecent(limits.keysPerSite),
    hinted: new Map(),
    known: new Map(),
    shown,
    merkle: createMerkle(held, (key, peer) => ownersIn(state, key).includes(peer)),
    ring: createRing(site.view?.members ?? []),
    lastStamp: Number.NEGATIVE_INFINITY,
    lastWrites: new Map(),
    forgottenUpTo: 0,
  };
  return state;
}

/** The rule of a view: `lww` where it names none that quorums know. */
export function ruleOf(view: View | null): QuorumRule {
  return view?.cluster.merge === "siblings" ? "siblings" : "lww";
}

/** The sites that hold a key now. */
export function ownersIn({ site, ring }: Pick<Quorum, "site" | "ring">, key: string): readonly SiteId[] {
  return site.view === null ? [] : ownersOf(site.view, ring, key);
}

/** The local versions of a key, owned or hinted. */
export function versionsHere({ held, hinted }: Quorum, key: string): Versions {
  return held.get(key) ?? hinted.get(key) ?? none;
}

/** True where this site holds the key. */
export function isOwner(state: Quorum, key: string): boolean {
  return ownersIn(state, key).includes(state.site.identity.site);
}

/** True if the key is new and the store it belongs in is full. */
export function isFull(state: Quorum, key: string): boolean {
  const { held, hinted } = state;
  const maxKeys = limits.keysPerSite * limits.sitesPerPod;
  if (held.size < maxKeys && hinted.size < maxKeys) return false;
  return !held.has(key) && !hinted.has(key) && (isOwner(state, key) ? held : hinted).size >= maxKeys;
}

/** The name of this disk's write stream. */
export function streamIn({ site: { identity }, diskIncarnation }: Quorum): string {
  return streamOf(identity.site, actorOf(identity.index, diskIncarnation));
}

/** Makes this site's next write to each key start a new actor epoch. */
export function forgetLastWrites(state: Quorum): void {
  state.lastWrites.clear();
  state.forgottenUpTo = state.site.shadow[streamIn(state)] ?? 0;
}

/** Records a write that this site is about to store, so that its next one to the key continues the actor epoch. */
export function rememberWrite(state: Quorum, { key, stream, shadow }: Version): void {
  if (state.lastWrites.size >= limits.keysPerSite) forgetLastWrites(state);
  state.lastWrites.set(key, shadow[stream] ?? 0);
}

/** Appends to this site's journal. */
export function persistQuorumRecord({ site }: Quorum, record: QuorumJournal): void {
  persist(site, [{ type: "quorum", record }]);
}

/** Records a version as observed without storing it, so that later local writes causally follow it. */
export function observeVersion(state: Quorum, version: Version): void {
  const { site, known } = state;
  site.shadow = mergeVectors(site.shadow, version.shadow);
  const observed = join(state.rule, known.get(version.key) ?? none, [version]);
  known.delete(version.key);
  known.set(version.key, observed);
  const [oldest] = known.keys();
  if (known.size > maxKnownKeys && oldest !== undefined) known.delete(oldest);
}

/**
 * How a version arrived: from a local client (`append`), from its coordinator (`apply`), or by `repair`, which is
 * traced only if it changes something.
 */
export type VersionSource = "append" | "apply" | "repair";

/** Merges in a version of an owned key. `read` is what its writer saw. Returns true if the key changed. */
export function storeVersion(
  state: Quorum,
  version: Version,
  source: VersionSource,
  read?: Versions,
): boolean {
  const { held, rule } = state;
  const { key } = version;
  restoreTombstoneOver(state, version);
  const before = held.get(key) ?? none;
  const isNoRoom = before === none && isFull(state, key);
  const after = isNoRoom ? before : join(rule, before, [version]);
  const hasChanged = after !== before;
  const prior = priorVersionOf(state, before, version, source, read);
  if (hasChanged) {
    assert(isNewer(rule, after, before, version), siteRules.versions);
    setVersions(state, key, after);
    persistQuorumRecord(state, { kind: "version", version, guest: false, owed: [] });
    warnOfSiblings(state, key, before, after);
  }
  observeVersion(state, version);
  const isRepeat = before.some(({ opId }) => opId === version.opId);
  if (hasChanged || (source !== "repair" && !isRepeat && !isNoRoom))
    trace(state, version, source, prior, before, after);
  return hasChanged;
}

/** Stores a purged tombstone again when a write that it deleted arrives late, so that the key stays deleted. */
function restoreTombstoneOver(state: Quorum, late: Version): void {
  const tombstone = state.purged.get(late.key);
  if (tombstone === undefined || join(state.rule, [tombstone], [late]).includes(late)) return;
  if (tombstone.opId === late.opId) return;
  state.purged.forget(late.key);
  storeVersion(state, tombstone, "repair");
}

/** Replaces what is held of an owned key. */
export function setVersions(state: Quorum, key: string, versions: Versions): void {
  if (versions.length === 0) {
    state.held.delete(key);
    state.shown.settle(key);
  } else {
    state.held.set(key, versions);
    state.shown.touch(key);
  }
  state.merkle.touch(key);
}

/** Purges a tombstone of an owned key. */
export function purgeVersion(state: Quorum, { key, opId }: Version): void {
  const before = state.held.get(key) ?? none;
  const after = before.filter((version) => version.opId !== opId);
  if (after.length === before.length) return;
  setVersions(state, key, after);
  persistQuorumRecord(state, { kind: "forget", key, opId });
}

/** True if this version would exceed the sibling limit here. Partitioned coordinators may each reach it. */
export function hasTooManySiblings(state: Quorum, version: Version): boolean {
  const { rule } = state;
  const after = rule === "lww" ? none : join(rule, versionsHere(state, version.key), [version]);
  return withoutTombstones(after).length > limits.maxSiblings;
}

function warnOfSiblings({ site, rule }: Quorum, key: string, before: Versions, after: Versions): void {
  if (rule === "siblings" && before.length < limits.siblingsWarn && after.length >= limits.siblingsWarn)
    note(site, `The key "${key}" now has ${after.length} unresolved siblings.`);
}

/**
 * The version a new one is traced against: the newest its author observed, even if the local replica is older, or the
 * purged tombstone of a resurrected key.
 */
function priorVersionOf(
  state: Quorum,
  before: Versions,
  version: Version,
  source: VersionSource,
  read?: Versions,
): string | null {
  // A read-modify-write replaces exactly what it read, not concurrent writes.
  if (read !== undefined) return findCompetingVersion(read, version);
  const { rule } = state;
  const known = state.known.get(version.key) ?? none;
  const shown = findCompetingVersion(before, version);
  if (source !== "append") return shown ?? (isFullyDeleted(known) ? visibleValue(known).version : null);
  const observed = join(rule, before, known);
  const after = observed.length > 0 ? join(rule, observed, [version]) : none;
  // Versions are sorted newest first; each field has its own newest.
  const top = version.field === undefined ? after[0]?.opId : findCompetingVersion(after, version);
  return top === version.opId ? findCompetingVersion(observed, version) : shown;
}

/** Traces a version stored here on behalf of its owners. */
export function traceGuest(
  state: Quorum,
  version: Version,
  before: Versions,
  source: VersionSource,
  read?: Versions,
): void {
  const prior = priorVersionOf(state, before, version, source, read);
  observeVersion(state, version);
  // A non-owner never stores what it read. Include that, or a write with a slow clock would appear to win.
  const against = state.rule === "lww" ? join("lww", before, read ?? none) : before;
  trace(state, version, source, prior, before, join(state.rule, against, [version]));
}

/**
 * In the event, `over` and `shows` are the versions visible before and after, `beside` the unresolved siblings, and
 * `settled` the siblings that this write resolved.
 */
function trace(
  { site, rule }: Quorum,
  version: Version,
  source: VersionSource,
  over: string | null,
  before: Versions,
  after: Versions,
): void {
  const { key, opId, op, stamp, stream, shadow, context } = version;
  // Inherited data was traced when it was written.
  if (op === null) return;
  const { epoch } = site.leadership;
  const shows = findCompetingVersion(after, version);
  const isByField = rule === "lww" && site.view?.cluster.lww.unit === "field";
  const isRewrite = isByField && op.f === "patch" && version.field === undefined;
  const [{ beside: were }, { beside }] = [visibleValue(before), visibleValue(after)];
  record(site, {
    kind: source === "append" ? "append" : "apply",
    op: opId,
    key,
    shadow,
    epoch,
    wallMs: stamp,
    position: { epoch, lsn: shadow[stream] ?? 0 },
    ...(rule === "siblings" && { stream, read: context ?? {} }),
    // Only its value tells which other fields a rewrite of the whole record has kept.
    ...(isRewrite && { lww: { order: "cassandra", value: storedValue(version) } }),
    f: op.f,
    arg: argOf(op),
    over,
    shows,
    ...(beside !== undefined && { beside: [...beside] }),
    ...(source === "append" && were !== undefined && beside === undefined && { settled: [...were] }),
  });
}
