import { must } from "../../../kernel/assert";
import type { SiteId } from "../../../protocol/ids";
import { limits } from "../../../protocol/limits";
import type { Version } from "../../../protocol/site/quorum";
import { batch } from "../log/window";
import { whenDurable } from "../site";
import type { Reachability, ReplicaRpc } from "./rpc";
import { ownersIn, persistQuorumRecord, type Quorum, traceGuest, type VersionSource } from "./state";
import { join, none, type Versions } from "./version";

/** Hinted handoff (Dynamo, section 4.6): resends writes that a replica has not acknowledged. */
export type Hints = {
  /** Adds a hint for an unconfirmed version. `forever`: it never expires. */
  readonly add: (to: SiteId, version: Version, forever: boolean) => void;
  readonly confirm: (by: SiteId, version: Version) => void;
  /**
   * Stores a version of a key this site does not own, with a hint for each of `targets`. It was written here
   * (`append`), received as a stand-in (`apply`), or must move after an ownership change (`repair`).
   */
  readonly host: (
    version: Version,
    targets: readonly SiteId[],
    source: VersionSource,
    read?: Versions,
  ) => void;
  /** Drops hints superseded by a tombstone that is being sent to every member. */
  readonly dropSuperseded: (version: Version) => void;
  readonly tick: () => void;
  /** The hinted sites, by key. */
  readonly targetsByKey: () => ReadonlyMap<string, readonly SiteId[]>;
};

type Hint = {
  /** The local write whose confirmation ends the hint. Null for a guest from elsewhere, which was not sent with it. */
  readonly opId: string | null;
  readonly sinceMono: number;
  readonly forever: boolean;
  sentMono: number;
  /** True once journalled. Hints that are confirmed promptly never are. */
  isPersisted: boolean;
};

/** A hint due for delivery, with the key's local versions. */
type DueHint = { readonly key: string; readonly hint: Hint; readonly versions: Versions };

type HintStore = {
  readonly state: Quorum;
  readonly rpc: ReplicaRpc;
  readonly reach: Reachability;
  /** Pending hints, by target site and key. */
  readonly owed: Map<SiteId, Map<string, Hint>>;
};

export function createHints(state: Quorum, rpc: ReplicaRpc, reach: Reachability): Hints {
  const { site } = state;
  const store: HintStore = { state, rpc, reach, owed: new Map() };
  const { owed } = store;
  return {
    add: (to, version, forever) => addHint(store, to, version, { forever, isPersisted: false }),
    confirm(by, { key, opId }) {
      const hints = owed.get(by);
      if (hints?.get(key)?.opId === opId) removeHint(store, hints, key);
    },
    host: (version, targets, source, read) => host(store, version, targets, source, read),
    dropSuperseded: (version) => dropSuperseded(store, version),
    tick() {
      for (const [to, hints] of owed) {
        if (site.view?.members.includes(to) === true && to !== site.identity.site)
          deliverHints(store, to, hints);
        else redirect(store, to, hints);
      }
    },
    targetsByKey() {
      const byKey = new Map<string, SiteId[]>();
      for (const [to, hints] of owed)
        for (const key of hints.keys()) byKey.set(key, [...(byKey.get(key) ?? []), to]);
      return byKey;
    },
  };
}

function addHint(
  { state, owed }: HintStore,
  to: SiteId,
  { key, opId }: Pick<Hint, "opId"> & { readonly key: string },
  kind: Pick<Hint, "forever" | "isPersisted">,
): void {
  const hints = owed.get(to) ?? new Map<string, Hint>();
  owed.set(to, hints);
  const { mono } = state.site.now;
  // Replacing a hint's version keeps its age.
  const sinceMono = hints.get(key)?.sinceMono ?? mono;
  hints.set(key, { opId, sinceMono, sentMono: mono, ...kind });
}

function removeHint(store: HintStore, hints: Map<string, Hint>, key: string): void {
  hints.delete(key);
  release(store, key);
}

/** Drops a version that was held for replicas elsewhere, once none of them needs it. */
function release({ state, owed }: HintStore, key: string): void {
  const kept = state.hinted.get(key);
  if (kept === undefined || [...owed.values()].some((hints) => hints.has(key))) return;
  state.hinted.delete(key);
  for (const { opId } of kept) persistQuorumRecord(state, { kind: "forget", key, opId });
}

function host(
  store: HintStore,
  version: Version,
  targets: readonly SiteId[],
  source: VersionSource,
  read?: Versions,
): void {
  const { state } = store;
  const before = state.hinted.get(version.key) ?? none;
  const isRepeat = before.some(({ opId }) => opId === version.opId);
  if (source !== "repair" && !isRepeat) traceGuest(state, version, before, source, read);
  const after = join(state.rule, before, [version]);
  state.hinted.set(version.key, after);
  const kept = after.includes(version)
    ? version
    : must(after[0], "a superseded version must have a successor");
  // A key that changed owners, or a sibling, is kept until its owners have it, regardless of `hintMs`.
  const forever = source === "repair" || state.rule === "siblings";
  const hinted = { key: kept.key, opId: source === "append" ? kept.opId : null };
  for (const to of targets) addHint(store, to, hinted, { forever, isPersisted: true });
  persistQuorumRecord(state, { kind: "version", version: kept, guest: true, owed: targets.slice() });
}

/** Drops the hints for a site that has left. Its guests go to their present owners instead. */
function redirect(store: HintStore, to: SiteId, hints: ReadonlyMap<string, Hint>): void {
  const { state, owed } = store;
  owed.delete(to);
  for (const key of hints.keys())
    for (const version of state.hinted.get(key) ?? none) host(store, version, ownersIn(state, key), "repair");
}

function dropSuperseded(store: HintStore, version: Version): void {
  const { state, owed } = store;
  const kept = state.hinted.get(version.key) ?? none;
  if (join(state.rule, [version], kept).some(({ opId }) => opId !== version.opId)) return;
  for (const hints of owed.values()) hints.delete(version.key);
  release(store, version.key);
}

function deliverHints(store: HintStore, to: SiteId, hints: Map<string, Hint>): void {
  const offered = due(store, to, hints);
  if (offered.length === 0) return;
  for (const { hint } of offered) hint.sentMono = store.state.site.now.mono;
  const versions = offered.flatMap((each) => each.versions);
  const onStored = () => {
    // The versions sent may be newer than the hinted one, in which case they supersede it.
    for (const { key, hint } of offered) if (hints.get(key) === hint) removeHint(store, hints, key);
  };
  // Send only once durable: after a crash the sequence number would be reused.
  whenDurable(store.state.site, () => store.rpc.write(to, versions, null, onStored));
}

/** The hints due for delivery to a site. Drops expired ones. */
function due(store: HintStore, to: SiteId, hints: Map<string, Hint>): readonly DueHint[] {
  const { state, reach } = store;
  const { view, now } = state.site;
  const hintMs = view?.cluster.repair.hintMs ?? 0;
  const paceMs = view?.cluster.detector.heartbeatMs ?? 0;
  const found: DueHint[] = [];
  let count = 0;
  for (const [key, hint] of hints) {
    const versions = state.held.get(key) ?? state.hinted.get(key) ?? none;
    if (versions.length === 0 || (!hint.forever && now.mono - hint.sinceMono >= hintMs)) {
      removeHint(store, hints, key);
    } else if (now.mono - hint.sentMono >= paceMs) {
      count += versions.length;
      if (count > limits.entriesPerMessage) break;
      if (!hint.isPersisted) persistHint(state, to, versions, hint);
      if (reach.isUp(to)) found.push({ key, hint, versions });
    }
  }
  return batch(found);
}

/** Journals an overdue hint so that it survives a restart. */
function persistHint(state: Quorum, to: SiteId, versions: Versions, hint: Hint): void {
  hint.isPersisted = true;
  for (const version of versions)
    persistQuorumRecord(state, { kind: "version", version, guest: !state.held.has(version.key), owed: [to] });
}
