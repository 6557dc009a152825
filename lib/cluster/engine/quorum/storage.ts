/** A leaderless site's data in its stored forms: the journal, a snapshot, and what another mode hands over. */

import type { OpId } from "../../../protocol/ids";
import type { FullSync } from "../../../protocol/site/message";
import type { QuorumJournal, Version } from "../../../protocol/site/quorum";
import { typedValueSchema } from "../../../protocol/site/replicated-op";
import { mergeVectors } from "../../clock/vector";
import type { Mode, Portable } from "../mode";
import type { JournalRecord } from "../types";
import type { RequestCoordinator } from "./preference-list";
import { forgetLastWrites, type Quorum, ruleOf, setVersions, streamIn, versionsHere } from "./state";
import { combineFields, join, none, storedValue, visibleValue } from "./version";

type Stored = Pick<RequestCoordinator, "state" | "hints">;

/** Timestamp of data inherited from another mode. Under `lww`, any write wins over it. */
const inheritedStamp = -(2 ** 52);

export function recover({ state, hints }: Stored, records: readonly JournalRecord[]): void {
  state.rule = ruleOf(state.site.view);
  for (const record of records) {
    if (record.type === "copy") install(state, record.copy);
    if (record.type === "quorum") replay({ state, hints }, record.record);
  }
  forgetLastWrites(state);
}

/** In a `version` record, `guest` marks a key not owned here, and `owed` lists the sites with a pending hint. */
function replay({ state, hints }: Stored, record: QuorumJournal): void {
  if (record.kind === "life") {
    state.diskIncarnation = record.incarnation;
    return;
  }
  const key = record.kind === "forget" ? record.key : record.version.key;
  if (record.kind === "forget") {
    const isOther = ({ opId }: Version) => opId !== record.opId;
    setVersions(state, key, (state.held.get(key) ?? none).filter(isOther));
    const guests = (state.hinted.get(key) ?? none).filter(isOther);
    if (guests.length === 0) state.hinted.delete(key);
    else state.hinted.set(key, guests);
    return;
  }
  const { version, guest, owed } = record;
  // Replaced versions count as well, so that this site uses no sequence number and no timestamp twice.
  state.site.shadow = mergeVectors(state.site.shadow, version.shadow);
  if (version.site === state.site.identity.site) state.lastStamp = Math.max(state.lastStamp, version.stamp);
  if (guest) {
    setVersions(state, key, none);
    state.hinted.set(key, join(state.rule, state.hinted.get(key) ?? none, [version]));
  } else {
    state.hinted.delete(key);
    restore(state, version);
  }
  // After a restart, hints for a key that this site does not own never expire.
  for (const to of owed) hints.add(to, version, guest);
}

/** Restores a version from the journal or a snapshot, without tracing it. */
function restore(state: Quorum, version: Version): void {
  const before = state.held.get(version.key) ?? none;
  const after = join(state.rule, before, [version]);
  if (after === before) return;
  setVersions(state, version.key, after);
  if (version.site === state.site.identity.site) state.lastStamp = Math.max(state.lastStamp, version.stamp);
}

export function copyOf({ site, held, hinted }: Quorum): FullSync {
  return {
    kind: "quorum",
    versions: [...held.values(), ...hinted.values()].flat(),
    shadow: site.shadow,
  };
}

export function install(state: Quorum, copy: FullSync): void {
  if (copy.kind !== "quorum") return;
  for (const version of copy.versions) restore(state, version);
  state.site.shadow = mergeVectors(state.site.shadow, copy.shadow);
}

export function keysOf({ held, hinted, rule }: Quorum): Portable["keys"] {
  return [...held, ...hinted].flatMap(([key, versions]) => {
    const { version } = visibleValue(versions);
    const chosen = versions.find(({ opId }) => opId === version);
    if (chosen === undefined) return [];
    const { type = null, value = null } =
      (rule === "lww" ? combineFields(versions) : storedValue(chosen)) ?? {};
    return [{ key, type, value, version: chosen.opId }];
  });
}

/** Imports another mode's data as older than any write. */
export function adopt(state: Quorum, { keys, shadow }: Parameters<Mode["adopt"]>[0]): void {
  const { site } = state;
  for (const { key, type, value, version } of keys) {
    const typed = type === null ? null : typedValueSchema.safeParse({ type, value });
    if (typed?.success === false) continue;
    restore(state, {
      key,
      opId: version as OpId,
      op: null,
      value: typed?.data ?? null,
      stamp: inheritedStamp,
      site: site.identity.site,
      stream: streamIn(state),
      shadow: {},
    });
  }
  site.shadow = mergeVectors(site.shadow, shadow);
}

export function journalOf({ state, hints }: Stored): readonly JournalRecord[] {
  const { site, held, hinted } = state;
  const targetsByKey = hints.targetsByKey();
  const records: QuorumJournal[] = [{ kind: "life", incarnation: state.diskIncarnation }];
  for (const [key, owed] of targetsByKey) {
    const guest = hinted.has(key) && !held.has(key);
    for (const version of versionsHere(state, key))
      records.push({ kind: "version", version, guest, owed: owed.slice() });
  }
  const copy: FullSync = { kind: "quorum", versions: [...held.values()].flat(), shadow: site.shadow };
  return [
    { type: "copy", copy, generation: site.generation },
    ...records.map((record) => ({ type: "quorum", record }) as const),
  ];
}
