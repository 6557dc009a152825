import { must } from "../../kernel/assert";
import type { SiteId } from "../../protocol/ids";
import { limits } from "../../protocol/limits";
import type { Version } from "../../protocol/site/quorum";
import { batch } from "../log/window";
import type { Reachability, ReplicaRpc } from "./rpc";
import { persistQuorumRecord, type Quorum, traceGuest, type VersionSource } from "./state";
import { join, none, type Versions } from "./version";

/** Hinted handoff (Dynamo, section 4.6): what other sites have not confirmed is offered to them again. */
export type Hints = {
  /** Adds a hint for an unconfirmed version. `forever`: it never expires. */
  readonly owe: (to: SiteId, version: Version, forever: boolean) => void;
  readonly confirm: (by: SiteId, version: Version) => void;
  /**
   * Keeps a version of a key that this site does not own, for those that do: one written here (`append`), one
   * that it stands in for (`apply`), or one that has to move because the owners have changed (`repair`).
   */
  readonly host: (version: Version, targets: readonly SiteId[], way: VersionSource, read?: Versions) => void;
  /** Drops hints superseded by a tombstone that is being sent to every member. */
  readonly bury: (version: Version) => void;
  readonly tick: () => void;
  /** The hinted sites, by key. */
  readonly debts: () => ReadonlyMap<string, readonly SiteId[]>;
};

type Hint = {
  readonly opId: string;
  readonly sinceMono: number;
  readonly forever: boolean;
  sentMono: number;
  /** True once journalled. Hints that are confirmed promptly never are. */
  isKept: boolean;
};

/** One key of which another site has not confirmed a version: its hint, and the versions held here. */
type DueHint = { readonly key: string; readonly debt: Hint; readonly versions: Versions };

/** The hints, by the site that they are for and by key. */
type HintStore = {
  readonly state: Quorum;
  readonly post: ReplicaRpc;
  readonly reach: Reachability;
  readonly owed: Map<SiteId, Map<string, Hint>>;
};

export function createHints(state: Quorum, post: ReplicaRpc, reach: Reachability): Hints {
  const { site } = state;
  const ledger: HintStore = { state, post, reach, owed: new Map() };
  const { owed } = ledger;
  return {
    owe: (to, version, forever) => addHint(ledger, to, version, { forever, isKept: false }),
    confirm(by, { key, opId }) {
      const hints = owed.get(by);
      if (hints?.get(key)?.opId === opId) removeHint(ledger, hints, key);
    },
    host: (version, targets, way, read) => host(ledger, version, targets, way, read),
    bury: (version) => dropSuperseded(ledger, version),
    tick() {
      for (const [to, hints] of owed) {
        if (site.view?.members.includes(to) === true && to !== site.identity.site)
          deliverHints(ledger, to, hints);
        else owed.delete(to);
      }
    },
    debts() {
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
  { key, opId }: Version,
  kind: Pick<Hint, "forever" | "isKept">,
): void {
  const hints = owed.get(to) ?? new Map<string, Hint>();
  owed.set(to, hints);
  const { mono } = state.site.now;
  // Replacing a hint's version keeps its age.
  const sinceMono = hints.get(key)?.sinceMono ?? mono;
  hints.set(key, { opId, sinceMono, sentMono: mono, ...kind });
}

function removeHint(ledger: HintStore, hints: Map<string, Hint>, key: string): void {
  hints.delete(key);
  release(ledger, key);
}

/** Drops a version that was held for replicas elsewhere, once none of them needs it. */
function release({ state, owed }: HintStore, key: string): void {
  const kept = state.guests.get(key);
  if (kept === undefined || [...owed.values()].some((hints) => hints.has(key))) return;
  state.guests.delete(key);
  for (const { opId } of kept) persistQuorumRecord(state, { kind: "forget", key, opId });
}

function host(
  ledger: HintStore,
  version: Version,
  targets: readonly SiteId[],
  way: VersionSource,
  read?: Versions,
): void {
  const { state } = ledger;
  const before = state.guests.get(version.key) ?? none;
  const isRepeat = before.some(({ opId }) => opId === version.opId);
  if (way !== "repair" && !isRepeat) traceGuest(state, version, before, way, read);
  const after = join(state.rule, before, [version]);
  state.guests.set(version.key, after);
  const kept = after.includes(version)
    ? version
    : must(after[0], "a superseded version must have a successor");
  const forever = way === "repair" || state.rule === "siblings";
  for (const to of targets) addHint(ledger, to, kept, { forever, isKept: true });
  persistQuorumRecord(state, { kind: "version", version: kept, guest: true, owed: targets.slice() });
}

function dropSuperseded(ledger: HintStore, version: Version): void {
  const { state, owed } = ledger;
  const kept = state.guests.get(version.key) ?? none;
  if (join(state.rule, [version], kept).some(({ opId }) => opId !== version.opId)) return;
  for (const hints of owed.values()) hints.delete(version.key);
  release(ledger, version.key);
}

function deliverHints(ledger: HintStore, to: SiteId, hints: Map<string, Hint>): void {
  const offered = due(ledger, to, hints);
  if (offered.length === 0) return;
  for (const { debt: hint } of offered) hint.sentMono = ledger.state.site.now.mono;
  const versions = offered.flatMap((each) => each.versions);
  ledger.post.write(to, versions, null, () => {
    // What was sent may be newer than the hinted version; whoever has it does not need that one any more.
    for (const { key, debt: hint } of offered) if (hints.get(key) === hint) removeHint(ledger, hints, key);
  });
}

/** The hints due for delivery to a site. Drops expired ones. */
function due(ledger: HintStore, to: SiteId, hints: Map<string, Hint>): readonly DueHint[] {
  const { state, reach } = ledger;
  const { view, now } = state.site;
  const hintMs = view?.cluster.repair.hintMs ?? 0;
  const paceMs = view?.cluster.detector.heartbeatMs ?? 0;
  const found: DueHint[] = [];
  let count = 0;
  for (const [key, hint] of hints) {
    const versions = state.held.get(key) ?? state.guests.get(key) ?? none;
    if (versions.length === 0 || (!hint.forever && now.mono - hint.sinceMono >= hintMs)) {
      removeHint(ledger, hints, key);
    } else if (now.mono - hint.sentMono >= paceMs) {
      count += versions.length;
      if (count > limits.entriesPerMessage) break;
      if (!hint.isKept) persistHint(state, to, versions, hint);
      if (reach.isUp(to)) found.push({ key, debt: hint, versions });
    }
  }
  return batch(found);
}

/** Journals an overdue hint so that it survives a restart. */
function persistHint(state: Quorum, to: SiteId, versions: Versions, hint: Hint): void {
  hint.isKept = true;
  for (const version of versions)
    persistQuorumRecord(state, { kind: "version", version, guest: !state.held.has(version.key), owed: [to] });
}
