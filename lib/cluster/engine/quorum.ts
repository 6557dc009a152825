import { assert } from "../../kernel/assert";
import { cityOf } from "../../protocol/format";
import type { SiteId } from "../../protocol/ids";
import { createRing } from "../../protocol/ring";
import type { FullSync, SiteMessage, SiteMessageOf } from "../../protocol/site/message";
import type { Version } from "../../protocol/site/quorum";
import { covers } from "../clock/vector";
import { capacityOf, queueApply, queueReplicaRead } from "./capacity";
import { siteRules } from "./invariants";
import { notReceived, notSettled, versionsIn } from "./journal";
import type { Mode, ModeSnapshot, ModeTimer } from "./mode";
import { type AntiEntropy, createAntiEntropy } from "./quorum/anti-entropy";
import { type Bootstrap, createBootstrap } from "./quorum/bootstrap";
import { coordinate } from "./quorum/coordinating";
import { createHints } from "./quorum/hints";
import { createWaits, type RequestCoordinator } from "./quorum/preference-list";
import { createReachability, createReplicaRpc } from "./quorum/rpc";
import {
  createQuorumState,
  isFull,
  isOwner,
  ownersIn,
  type Quorum,
  ruleOf,
  setVersions,
  storeVersion,
  streamIn,
  versionsHere,
} from "./quorum/state";
import { adopt, copyOf, install, journalOf, keysOf, recover } from "./quorum/storage";
import { createTombstones, type Tombstones } from "./quorum/tombstones";
import { isFullyDeleted, join, none, type Versions, withoutTombstones } from "./quorum/version";
import { writeStatusOf } from "./quorum/write-status";
import { note, type Site, send, setTimer, whenDurable } from "./site";
import type { DiscardedWrite, JournalRecord } from "./types";

type QuorumParts = RequestCoordinator & {
  readonly site: Site;
  readonly antiEntropy: AntiEntropy;
  readonly tombstones: Tombstones;
  readonly bootstrap: Bootstrap;
};

/**
 * Leaderless (SPEC.md, "Quorum"; Dynamo, Cassandra, Riak): any site coordinates its clients' requests,
 * each key lives at `n` sites, a write is acknowledged by `w` of them and a read answered by `r`.
 */
export function createQuorum(site: Site): Mode {
  const state = createQuorumState(site);
  const [rpc, reach] = [createReplicaRpc(site), createReachability(site)];
  const hints = createHints(state, rpc, reach);
  const parts: QuorumParts = {
    site,
    state,
    rpc,
    reach,
    hints,
    waits: createWaits(site),
    antiEntropy: createAntiEntropy(state),
    tombstones: createTombstones(state, rpc, hints, reach),
    bootstrap: createBootstrap(state),
  };
  /** Buffered until the whole journal has been read. */
  const replayed: JournalRecord[] = [];
  let { lastStamp } = state;

  return {
    kind: "quorum",
    onRequest: (request) => coordinate(parts, request),
    onMessage: (from, message) => onMessage(parts, from, message),
    onLink(peer, up) {
      reach.onLink(peer, up);
      parts.bootstrap.onLink(peer);
    },
    onTimer: (id) => onTimer(parts, id),
    onView: () => onView(parts),
    onRecorded() {},
    replay: (record) => replayed.push(record),
    recovered: () => recover(parts, replayed.splice(0)),
    copy: () => copyOf(state),
    install: (copy) => install(state, copy),
    portable: () => ({ keys: keysOf(state), shadow: site.shadow, lost: lostSiblingsOf(state) }),
    adopt: (data) => adopt(state, data),
    journal: () => journalOf(parts),
    roleStatus: () => ({ role: "primary", reason: "Every site coordinates requests in this mode." }),
    beatFields: () => ({ position: positionOf(site), seenDigest: state.shown.digest(), syncSet: [] }),
    position: () => positionOf(site),
    end: () => null,
    lostTo: (copy) => lostTo(state, copy),
    snapshot: () => snapshotOf(parts),
    dataDigest: () => state.shown.digest(),
    checkInvariants() {
      assert(state.lastStamp >= lastStamp, siteRules.stamps);
      lastStamp = state.lastStamp;
    },
  };
}

function onMessage(parts: QuorumParts, from: SiteId, message: SiteMessage): void {
  const { site, reach, rpc, antiEntropy, tombstones } = parts;
  if (!("generation" in message) || message.generation !== site.generation) return;
  reach.onContact(from);
  if (site.joining !== null) {
    if (message.type === "copy") parts.bootstrap.onCopy(from, message.copy);
    return;
  }
  switch (message.type) {
    case "quorum-write":
      queueWrite(parts, from, message);
      return;
    case "quorum-written":
      rpc.onWritten(from, message);
      return;
    case "quorum-read":
      queueReplicaRead(site, () => onRead(parts, from, message));
      return;
    case "quorum-value":
      rpc.onValue(from, message);
      return;
    case "quorum-tree":
      antiEntropy.onTree(from, message);
      return;
    case "quorum-leaf":
      antiEntropy.onLeaf(from, message);
      return;
    case "quorum-want":
      antiEntropy.onWant(from, message);
      return;
    case "quorum-bury":
      tombstones.onTombstone(from, message);
      return;
    case "quorum-forget":
      tombstones.onPurge(message);
      return;
    default:
      // Pings need nothing more, and messages from other modes are ignored.
      return;
  }
}

/** Each new version takes a turn in the work queue, and the message is handled after the last. */
function queueWrite(parts: QuorumParts, from: SiteId, message: SiteMessageOf<"quorum-write">): void {
  const { site, state } = parts;
  const isNew = (version: Version) => {
    const held = versionsHere(state, version.key);
    if (message.request === null) return join(state.rule, held, [version]) !== held;
    return !held.some(({ opId }) => opId === version.opId);
  };
  const fresh = capacityOf(site) === undefined ? none : message.versions.filter(isNew);
  if (fresh.length === 0) onWrite(parts, from, message);
  for (const version of fresh)
    queueApply(site, version.opId, () => {
      if (version === fresh.at(-1)) onWrite(parts, from, message);
    });
}

/** Stores versions, as an owner or as a stand-in for the owner `owed`, and acknowledges them once durable. */
function onWrite(parts: QuorumParts, from: SiteId, message: SiteMessageOf<"quorum-write">): void {
  const { site, state, hints, tombstones } = parts;
  const { request, owed, versions, generation } = message;
  // A full store sends no acknowledgement, so the coordinator retains its hint.
  if (versions.some(({ key }) => isFull(state, key))) return;
  for (const version of versions) {
    if (isForged(state, version))
      note(site, `Rejected ${version.opId} from ${cityOf(from)}: it falsely claims to come from this site.`);
    else if (owed !== null && !isOwner(state, version.key)) hints.host(version, [owed], "apply");
    else if (!isOwner(state, version.key)) hints.host(version, ownersIn(state, version.key), "repair");
    // An expired tombstone of a key that is absent here changes nothing.
    else if (state.held.has(version.key) || !tombstones.isExpired(version))
      storeVersion(state, version, request === null ? "repair" : "apply");
  }
  if (request === null) return;
  whenDurable(site, () => send(site, from, { type: "quorum-written", generation, request }, "stream"));
}

/** True for a write that claims to be from this incarnation of this site, which has never made it. */
function isForged(state: Quorum, { stream, shadow }: Version): boolean {
  return stream === streamIn(state) && (shadow[stream] ?? 0) > (state.site.shadow[stream] ?? 0);
}

function onRead({ site, state }: QuorumParts, from: SiteId, message: SiteMessageOf<"quorum-read">): void {
  const { key, request, generation } = message;
  const versions = [...versionsHere(state, key)];
  // Reply only with durable versions.
  whenDurable(site, () =>
    send(site, from, { type: "quorum-value", generation, request, versions }, "stream"),
  );
}

function onTimer(parts: QuorumParts, id: ModeTimer): void {
  const { site, reach, rpc, hints, waits, antiEntropy, tombstones } = parts;
  // A joining site sends no pings, so the others count it as down and keep hints for it.
  if (id === "resend" && site.joining !== null) parts.bootstrap.tick();
  else if (id === "resend") {
    reach.tick();
    hints.tick();
    waits.tick();
    rpc.tick();
  }
  if (id !== "anti-entropy" || site.view === null) return;
  if (site.joining === null) {
    tombstones.sweep();
    antiEntropy.round();
  }
  setTimer(site, "anti-entropy", site.view.cluster.repair.antiEntropyMs);
}

/** Rebalances after a view change: hands off keys no longer owned and adopts newly owned ones. */
function onView(parts: QuorumParts): void {
  const { site, state, hints } = parts;
  if (site.view === null) return;
  state.rule = ruleOf(site.view);
  state.ring = createRing(site.view.members);
  state.merkle.reset();
  for (const [key, versions] of [...state.held]) {
    if (isOwner(state, key)) continue;
    setVersions(state, key, none);
    for (const version of versions) hints.host(version, ownersIn(state, key), "repair");
  }
  for (const [key, versions] of [...state.hinted]) {
    if (!isOwner(state, key)) continue;
    state.hinted.delete(key);
    for (const version of versions) storeVersion(state, version, "repair");
  }
  onTimer(parts, "anti-entropy");
}

/** Without a log, the number of writes seen stands for a position. */
function positionOf(site: Site) {
  const lsn = Object.values(site.shadow).reduce((sum, n) => sum + n, 0);
  return { epoch: site.leadership.epoch, lsn };
}

/** This site's own writes that the incoming snapshot lacks. */
function lostTo(state: Quorum, copy: FullSync): readonly DiscardedWrite[] {
  const { held, site } = state;
  const past = copy.kind === "merge" ? copy.past : copy.shadow;
  const isOwn = (version: Version) => version.site === site.identity.site;
  const unreceived = [...held.values()].flat().filter((each) => isOwn(each) && !covers(past, each.shadow));
  const shown = new Set<string>(versionsIn(copy));
  const beside = lostSiblingsOf(state, (version) => isOwn(version) && !shown.has(version.opId));
  const reported = new Set(unreceived.map(({ opId }) => opId));
  return [
    ...toDiscardedWrites(site, unreceived, notReceived),
    ...beside.filter(({ opId }) => !reported.has(opId)),
  ];
}

/** Siblings that are lost on switching to a single-value mode. */
function lostSiblingsOf(
  { site, held, rule }: Quorum,
  isLost: (version: Version) => boolean = () => true,
): readonly DiscardedWrite[] {
  if (rule === "lww") return [];
  const left = [...held.values()].flatMap((versions) => withoutTombstones(versions).slice(1));
  return toDiscardedWrites(site, left.filter(isLost), notSettled);
}

function toDiscardedWrites(site: Site, versions: Versions, why: string): readonly DiscardedWrite[] {
  const { epoch } = site.leadership;
  return versions.flatMap(({ op, opId, shadow, stream }) =>
    op === null ? [] : [{ opId, op, position: { epoch, lsn: shadow[stream] ?? 0 }, acknowledged: true, why }],
  );
}

function snapshotOf(parts: QuorumParts): ModeSnapshot {
  const { site, state } = parts;
  return {
    lagOps: null,
    syncSet: [],
    keys: state.shown.keys(),
    merges: {},
    receipts: [],
    seen: site.shadow,
    ...writeStatusOf(parts),
    tombstones: [...state.held.values()].filter(isFullyDeleted).length,
    owed: [...parts.hints.targetsByKey().values()].reduce((sum, sites) => sum + sites.length, 0),
  };
}
