import { cityOf, describeWrite, seconds } from "../../../protocol/format";
import type { SiteId } from "../../../protocol/ids";
import type { MergeFullSync, StampedKey, Write } from "../../../protocol/site/merge-full-sync";
import type { FullSync } from "../../../protocol/site/message";
import { covers } from "../../clock/vector";
import type { UpdateRefusal } from "../../merge/rules/crdt-guard";
import { finishJoining } from "../joining";
import { noteCopied, notReceived, notSettled, versionsIn } from "../journal";
import { note, record, type Site } from "../site";
import type { DiscardedWrite } from "../types";
import type { PeerDigest, ReplicaState } from "./state";
import { expiresTombstonesByAge, type Stamps } from "./tombstone-gc";

/**
 * Ends a join once the site has caught up with one full member, like a replaced Redis Active-Active instance. If there
 * is none, it must have whatever the other joining sites hold.
 */
export function checkJoined(site: Site, { peerDigests, store }: ReplicaState, stamps: Stamps): void {
  if (site.joining === null) return;
  const isCovered = (digest: PeerDigest | undefined) =>
    digest !== undefined && covers(store.seen(), digest.seen);
  const source = [...peerDigests.values()].find((digest) => !digest.isJoining && isCovered(digest));
  if (source === undefined && !site.copyFrom?.every((peer) => isCovered(peerDigests.get(peer)))) return;
  // Peers may have purged tombstones, which a write with an earlier stamp would escape.
  if (source?.stampsFrom != null) stamps.raise(source.stampsFrom);
  finishJoining(site);
}

/** Siblings that are lost on switching to a single-value mode. */
export function lostSiblingsOf(
  site: Site,
  { store, rule }: ReplicaState,
  isLost: (write: Write) => boolean = () => true,
): readonly DiscardedWrite[] {
  const left = store.droppedSiblings(rule).filter(({ write }) => isLost(write));
  return left.map(({ key, value, write }) => ({
    opId: write.opId,
    op: { f: "put", key, value: value.value },
    position: { epoch: site.leadership.epoch, lsn: write.seq },
    acknowledged: true,
    why: notSettled,
  }));
}

/** This site's own writes that the incoming snapshot lacks. */
export function lostTo(site: Site, replica: ReplicaState, copy: FullSync): readonly DiscardedWrite[] {
  const me = site.identity.site;
  const { epoch } = site.leadership;
  const missing = replica.store.missingFor(copy.kind === "merge" ? copy.seen : copy.shadow);
  const unreceived = (missing === "copy" ? [] : missing)
    .filter(({ op }) => op.origin === me)
    .map(({ op: { opId, op, seq } }) => ({
      opId,
      op,
      position: { epoch, lsn: seq },
      acknowledged: true,
      why: notReceived,
    }));
  const known = new Set<string>([...unreceived.map(({ opId }) => opId), ...versionsIn(copy)]);
  const isLost = (write: Write) => write.site === me && !known.has(write.opId);
  return [...unreceived, ...lostSiblingsOf(site, replica, isLost)];
}

/** Merges a snapshot and traces its writes. If tombstones expire by age, this can resurrect deleted values. */
export function mergeSnapshot(
  site: Site,
  replica: ReplicaState,
  from: SiteId,
  copy: MergeFullSync,
): UpdateRefusal | null {
  const tombstonesExpire = expiresTombstonesByAge(site);
  const resurrected = tombstonesExpire ? replica.store.resurrectedBy(copy) : [];
  const seen = replica.store.seen();
  const shown = (key: string) => replica.store.version(replica.rule, key);
  const incoming = replica.store
    .writesIn(replica.rule, copy)
    .map((each) => ({ each, before: shown(each.key) }));
  const refusal = replica.store.install(copy, site.now.wall, tombstonesExpire);
  if (refusal !== null) return refusal;
  for (const each of resurrected) noteResurrection(site, replica, from, each);
  for (const { each, before } of incoming) {
    const { opId, stream, seq } = each.write;
    const isShownNow = before !== opId && shown(each.key) === opId;
    if (isShownNow || seq > (seen[stream] ?? 0)) trace(site, replica, each, before);
  }
  noteCopied(site, from, copy);
  return null;
}

function noteResurrection(site: Site, replica: ReplicaState, from: SiteId, { key }: StampedKey): void {
  const over = replica.purged.get(key) ?? null;
  const graceMs = Number(site.view?.cluster.repair.tombstoneMs);
  const here = cityOf(site.identity.site);
  note(
    site,
    `The key "${key}" is back, although ${over === null ? "a client" : describeWrite(over)} had deleted it. ${here} dropped its tombstone after ${seconds(graceMs)}, and ${cityOf(from)} was away for longer.`,
  );
}

/** Snapshots hold values, so this traces a put or delete. The origin's trace has the real operation. */
function trace(
  site: Site,
  replica: ReplicaState,
  { key, value, write }: StampedKey,
  before: string | null,
): void {
  const { opId: op, stream, seq, shadow, wallMs } = write;
  const { epoch } = site.leadership;
  record(site, {
    kind: "apply",
    op,
    key,
    shadow,
    stream,
    epoch,
    wallMs,
    over: before ?? replica.purged.get(key) ?? null,
    position: { epoch, lsn: seq },
    f: value === null ? "delete" : "put",
    arg: value?.value ?? null,
    shows: replica.store.version(replica.rule, key),
  });
}
