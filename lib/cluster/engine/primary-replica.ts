import { isDecidedBySites } from "../../protocol/deciders";
import type { SiteId } from "../../protocol/ids";
import { origin, type Position } from "../../protocol/position";
import { stageOf } from "../../protocol/quorum";
import type { SiteMessage, SiteMessageOf } from "../../protocol/site/message";
import type { View } from "../../protocol/view";
import { beat, isNamedPrimary, isRecent, leads, voidGrants } from "./heartbeat";
import { finishJoining } from "./joining";
import { compact } from "./journal";
import {
  forwardAgain,
  forwardOrRefuse,
  onForwardReply,
  recordAttempt,
  resendForwarded,
  takeUnanswered,
} from "./log/forwarding";
import { memoizeVisibleKeys, storedKeys } from "./log/keys";
import {
  applyThrough,
  assertAppliedWithinLog,
  classWritesOf,
  endOf,
  flushTo,
  restartAt,
  tailOf,
} from "./log/log";
import type { Mode, ModeSnapshot } from "./mode";
import { cannotWrite, standing, whyDetached } from "./primary-replica/accepting";
import { applyFlushed, endPreparing, isDormant, prepareTenure, renewBase } from "./primary-replica/applying";
import { canShip, childrenOf, parentOf, upstreamOf } from "./primary-replica/cascade";
import { onFailsafe, tickFailsafe } from "./primary-replica/failsafe";
import {
  acknowledge,
  beginTenure,
  endTenure,
  tickLeading,
  write,
  writeTail,
} from "./primary-replica/primary";
import { routeRead, wakeReads } from "./primary-replica/reads";
import { onDiverged, rejoin } from "./primary-replica/rejoin";
import {
  acknowledgeUpstream,
  applyWhenDurable,
  askToFollow,
  beginFollowing,
  lostWrites,
  onAppend,
  onCopy,
  tickFollowing,
  upstreamHealth,
} from "./primary-replica/replica";
import { onAck, onFollow, resendEntries, resume, ship, shipBatch } from "./primary-replica/shipping";
import { entriesUnseen, installLog, journalOf, logCopy } from "./primary-replica/snapshot";
import { createState, type PrimaryReplica } from "./primary-replica/state";
import { beginSync, isSync, onRecorded, propose, whyDegraded } from "./primary-replica/sync-set";
import { archive } from "./primary-replica/tail";
import { appendWithHistory, rewindTo } from "./primary-replica/tenures";
import { type Site, send } from "./site";
import type { JournalRecord, Replication, Request } from "./types";

/** The mode of `single` and `active-passive`: one primary appends to a log, replicas follow it. */
export function createPrimaryReplica(site: Site): Mode {
  const writer: PrimaryReplica = createState(site, {
    beatNow: () => beat(site, mode),
    acknowledgeUpstream: () => acknowledgeUpstream(writer),
  });
  const { log } = writer;
  const shown = memoizeVisibleKeys(log);
  const mode: Mode = {
    kind: "log",
    onRequest: (request) => route(writer, request),
    onMessage: (from, message) => onMessage(writer, mode, from, message),
    onLink: (peer, up) => onLink(writer, peer, up),
    onTimer(id) {
      if (id === "ship") return shipBatch(writer);
      if (id === "apply") applyFlushed(writer);
      else tick(writer);
      selfConfirm(writer, mode);
    },
    onView: (before) => onView(writer, before),
    onRecorded(beatNumber, set) {
      endPreparing(writer);
      if (!leads(site)) return;
      // The coordinator promotes a joining site only if no disk has more.
      finishJoining(site);
      const begins = writer.tenureEpoch !== site.leadership.epoch;
      if (begins) beginTenure(writer, beatNumber);
      onRecorded(writer, beatNumber, set);
      if (begins) serveUnanswered(writer);
      tickLeading(writer);
    },
    rejoin: () => rejoin(writer),
    replay: (record) => replay(writer, record),
    recovered() {
      flushTo(log, endOf(log));
      if (!isDormant(writer)) applyThrough(log, endOf(log).lsn, () => {});
    },
    copy: () => logCopy(site, log),
    install: (copy) => installLog(site, log, copy),
    // `site.shadow` is the version vector of the writes made or seen here in this generation.
    portable: () => ({ keys: storedKeys(log.tip), shadow: site.shadow, lost: [] }),
    adopt({ keys, shadow }) {
      restartAt(log, origin, keys);
      site.shadow = shadow;
    },
    journal() {
      renewBase(writer);
      writer.tail.unwritten = [];
      return journalOf(site, log);
    },
    roleStatus: () => standing(writer),
    beatFields: (number) => ({
      position: reportedPosition(writer),
      seenDigest: "",
      syncSet: isNamedPrimary(site) ? [...propose(writer, number)] : [],
      appliedLsn: log.appliedLsn,
      upstream: upstreamHealth(writer),
    }),
    position: () => log.flushed,
    end: () => endOf(log),
    lostTo: (copy) => lostWrites(writer, entriesUnseen(log, copy)),
    snapshot: () => snapshotOf(writer, shown.keys()),
    dataDigest: shown.digest,
    checkInvariants: () => assertAppliedWithinLog(log),
  };
  return mode;
}

/** Where the sites elect the primary, epochs and sync sets take effect without the coordinator's reply. */
function selfConfirm(writer: PrimaryReplica, mode: Mode): void {
  const { site } = writer;
  if (site.view === null || !isDecidedBySites(site.view.cluster)) return;
  const { number } = site.beats;
  if (site.preparing !== null) mode.onRecorded(number, []);
  else if (leads(site) && isSync(writer)) mode.onRecorded(number, propose(writer, number));
}

function onMessage(writer: PrimaryReplica, mode: Mode, from: SiteId, message: SiteMessage): void {
  const { site } = writer;
  if (message.type === "forward-reply") onForwardReply(writer, from, message);
  else if (message.type === "failsafe") onFailsafe(writer, from, message);
  else if (message.type === "stale") {
    if (message.epoch > site.leadership.epoch) challenge(writer, message.epoch);
  } else if (isReplicationMessage(message)) onReplication(writer, mode, from, message);
}

type ReplicationMessage = SiteMessageOf<"append" | "diverged" | "copy" | "follow" | "ack">;

const replicationMessageTypes: ReadonlySet<SiteMessage["type"]> = new Set<ReplicationMessage["type"]>([
  "append",
  "diverged",
  "copy",
  "follow",
  "ack",
]);

function isReplicationMessage(message: SiteMessage): message is ReplicationMessage {
  return replicationMessageTypes.has(message.type);
}

/** Processes only messages of the current epoch and generation. */
function onReplication(writer: PrimaryReplica, mode: Mode, from: SiteId, message: ReplicationMessage): void {
  const { site } = writer;
  const { epoch } = site.leadership;
  if (message.epoch > epoch) challenge(writer, message.epoch);
  else if (message.epoch < epoch) answerStale(writer, from);
  else if (message.generation === site.generation) {
    if (message.type === "follow" || message.type === "ack") onDownstreamMessage(writer, from, message);
    else onUpstreamMessage(writer, mode, from, message);
  }
}

function onDownstreamMessage(
  writer: PrimaryReplica,
  from: SiteId,
  message: SiteMessageOf<"follow" | "ack">,
): void {
  const { site } = writer;
  if (!canShip(writer) || parentOf(site, from) !== site.identity.site) return;
  if (message.type === "follow") onFollow(writer, from, message);
  else {
    onAck(writer, from, message);
    if (leads(site)) tickLeading(writer);
  }
}

function onUpstreamMessage(
  writer: PrimaryReplica,
  mode: Mode,
  from: SiteId,
  message: SiteMessageOf<"append" | "diverged" | "copy">,
): void {
  if (message.type === "append") onAppend(writer, from, message);
  else if (message.type === "diverged") {
    if (onDiverged(writer, from, message)) compact(writer.site, mode);
  } else if (onCopy(writer, from, message)) {
    compact(writer.site, mode);
    applyWhenDurable(writer);
    askToFollow(writer);
  }
}

/**
 * Another site claims a newer epoch. Only the coordinator gives out epochs, so this primary stops and
 * asks it: if the claim is false, the next grant ends the pause.
 */
function challenge({ site, beatNow }: PrimaryReplica, epoch: number): void {
  const isFencedByEpoch = site.view?.cluster.fencing.includes("epoch") ?? false;
  if (!isFencedByEpoch || !isNamedPrimary(site) || site.beats.challengedBy !== null) return;
  voidGrants(site, epoch);
  beatNow();
}

function answerStale({ site }: PrimaryReplica, from: SiteId): void {
  if (site.view === null || !site.view.cluster.fencing.includes("epoch")) return;
  send(site, from, { type: "stale", epoch: site.leadership.epoch }, "replication");
}

function onLink(writer: PrimaryReplica, peer: SiteId, up: boolean): void {
  const { site } = writer;
  if (!up) return;
  if (peer === upstreamOf(writer)) askToFollow(writer);
  else if (canShip(writer) && parentOf(site, peer) === site.identity.site) resume(writer, peer);
}

function tick(writer: PrimaryReplica): void {
  tickFailsafe(writer);
  resendForwarded(writer);
  wakeReads(writer);
  if (leads(writer.site)) writeTail(writer);
  if (leads(writer.site) && archive(writer)) ship(writer);
  if (canShip(writer)) resendEntries(writer);
  if (leads(writer.site)) tickLeading(writer);
  else tickFollowing(writer);
}

function onView(writer: PrimaryReplica, before: View | null): void {
  const { site } = writer;
  const { view, beats, leadership } = site;
  if (view === null) return;
  writeTail(writer);
  const isSameTenure =
    writer.appliedLeadership?.epoch === leadership.epoch &&
    writer.appliedLeadership.primary === leadership.primary;
  writer.appliedLeadership = leadership;
  if (!isSameTenure) {
    endTenure(writer);
    prepareTenure(writer);
    // Entries inherited from earlier epochs need no replica's acknowledgement.
    applyWhenDurable(writer);
  }
  const children = childrenOf(site);
  for (const peer of writer.replicas.keys()) if (!children.includes(peer)) writer.replicas.delete(peer);
  if (!isNamedPrimary(site)) {
    if (!isSameTenure || upstreamOf(writer) !== writer.upstream.site) beginFollowing(writer);
    if (!isSameTenure && leadership.primary !== null) forwardAgain(writer, leadership.primary);
    wakeReads(writer);
    return;
  }
  writer.detachment = null;
  if (before === null || ackGuaranteeOf(before) !== ackGuaranteeOf(view)) beginSync(writer, beats.number + 1);
  acknowledge(writer);
}

/** A comparison key for the acknowledgement guarantee. A change invalidates the sync set. */
function ackGuaranteeOf({ cluster: { mode, ack, sync } }: View): string {
  return `${mode} ${ack} ${sync.rule} ${sync.count}`;
}

/** The flushed position, or the received one on a replica whose acknowledgements mean only receipt. */
function reportedPosition({ site, log }: PrimaryReplica): Position {
  return stageOf(site.view?.cluster) === "received" && !isNamedPrimary(site) ? endOf(log) : log.flushed;
}

function replay({ site, log }: PrimaryReplica, record: JournalRecord): void {
  const me = site.identity.site;
  switch (record.type) {
    case "copy":
      installLog(site, log, record.copy);
      return;
    case "entry": {
      const { entry } = record;
      if (entry.lsn !== endOf(log).lsn + 1) return;
      const isMine = (entry.shadow[me] ?? 0) > (site.shadow[me] ?? 0);
      appendWithHistory(site, log, entry);
      const logged = log.logged.get(entry.opId);
      // An asynchronous primary has acknowledged what it accepted as soon as it is on its disk.
      if (logged !== undefined) logged.acknowledged = isMine && isAcknowledgedAlone(site);
      return;
    }
    case "truncate":
      if (record.after.lsn >= log.base.lsn) rewindTo(site, log, record.after);
      return;
    case "meta":
    case "ballot":
    case "consensus-entry":
    case "op":
      return;
  }
}

function isAcknowledgedAlone({ view }: Site): boolean {
  return view?.cluster.ack === "async" || view?.cluster.ack === "off";
}

function snapshotOf(writer: PrimaryReplica, keys: ModeSnapshot["keys"]): ModeSnapshot {
  const { site, sync } = writer;
  const replication = replicationOf(writer);
  return {
    lagOps: lagOf(writer),
    replication,
    diverged: writer.detachment?.kind === "diverged" ? (whyDetached(writer)?.why ?? null) : null,
    syncSet: sync.recorded ?? [],
    keys,
    merges: {},
    receipts: [],
    seen: site.shadow,
    cannotWrite: cannotWrite(writer),
    degraded: whyDegraded(writer),
    get classWrites() {
      return classWritesOf(writer.log, replication.settledLsn);
    },
    get entries() {
      return tailOf(writer.log);
    },
  };
}

function replicationOf({ site, log, upstream, replicas, tenureEpoch }: PrimaryReplica): Replication {
  if (tenureEpoch === null) {
    const inContact = Number(isRecent(site, upstream.lastContactMono));
    return { settledLsn: log.appliedLsn, replicas: null, upstream: upstream.site, inContact };
  }
  const progress = [...replicas.values()];
  const inheritedLsn = (site.history.at(-1)?.beginLsn ?? 1) - 1;
  return {
    settledLsn: Math.max(inheritedLsn, ...progress.map(({ received }) => received.lsn)),
    replicas: childrenOf(site).length,
    upstream: null,
    inContact: progress.filter(({ lastContactMono }) => isRecent(site, lastContactMono)).length,
  };
}

function lagOf({ site, log, upstream }: PrimaryReplica): number | null {
  if (isNamedPrimary(site)) return 0;
  return upstream.end === null ? null : Math.max(0, upstream.end.lsn - log.appliedLsn);
}

/** Serves, forwards or refuses a request. */
function route(writer: PrimaryReplica, request: Request): void {
  const { site } = writer;
  const { op } = request;
  if (op.f === "get") routeRead(writer, request);
  else if (site.leadership.primary === site.identity.site) write(writer, request, op);
  else forwardOrRefuse(writer, request, null);
}

/** As the new primary, serves the requests this site had forwarded to earlier ones. */
function serveUnanswered(writer: PrimaryReplica): void {
  for (const { request } of takeUnanswered(writer)) {
    recordAttempt(writer, request);
    route(writer, request);
  }
}
