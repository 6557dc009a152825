import { assert } from "../../kernel/assert";
import { digestOf } from "../../kernel/digest";
import { canonicalJson, type Json } from "../../kernel/json";
import { mergeRules } from "../../protocol/cluster";
import type { SiteId } from "../../protocol/ids";
import { limits } from "../../protocol/limits";
import type { Outcome, WriteOperation } from "../../protocol/operation";
import { siblingValuesOf } from "../../protocol/siblings";
import type { FullSync, SiteMessage } from "../../protocol/site/message";
import type { Vector } from "../../protocol/vector";
import { compareHlc, zeroHlc } from "../clock/hlc";
import { covers } from "../clock/vector";
import { isSiblingRule } from "../merge/rules/siblings";
import { createMergeStore } from "../merge/store";
import { actorOf } from "../merge/write";
import { checkJoined, lostSiblingsOf, lostTo, mergeSnapshot } from "./active-active/catch-up";
import { createIntake, describeRefusal, type Intake } from "./active-active/intake";
import { type ClockOffsetGuard, createClockOffsetGuard } from "./active-active/offset";
import { createOutbox, type Outbox } from "./active-active/outbox";
import { createRepair, type Repair } from "./active-active/repair";
import { createRights, type Rights } from "./active-active/rights";
import { createSessions, type Sessions } from "./active-active/sessions";
import { type ReplicaState, ruleOf, streamsOf, withWriteTrace } from "./active-active/state";
import {
  createStamps,
  createTombstoneGc,
  dataDigestOf,
  expiresTombstonesByAge,
  type Stamps,
  type TombstoneGc,
} from "./active-active/tombstone-gc";
import { fail, finish } from "./answer";
import { takeTurn } from "./capacity";
import { siteRules } from "./invariants";
import type { Mode, ModeSnapshot } from "./mode";
import { note, persist, type Site, setTimer, whenDurable } from "./site";
import type { JournalRecord, Request } from "./types";

type ActiveActiveParts = {
  readonly site: Site;
  readonly replica: ReplicaState;
  readonly outbox: Outbox;
  readonly repair: Repair;
  readonly intake: Intake;
  readonly offset: ClockOffsetGuard;
  readonly rights: Rights;
  readonly sessions: Sessions;
  readonly stamps: Stamps;
  readonly tombstoneGc: TombstoneGc;
};

/**
 * Active-active replication (SPEC.md, rules M). Every site serves reads and writes locally, broadcasts its writes and
 * runs anti-entropy. It needs no lease or coordinator.
 */
export function createActiveActive(site: Site): Mode {
  const replica = emptyReplicaState(site, site.identity.incarnation);
  const offset = createClockOffsetGuard(site);
  const stamps = createStamps(site);
  const tombstoneGc = createTombstoneGc(site, replica, stamps);
  const outbox = createOutbox(site);
  const repair = createRepair(site, replica, outbox, offset, tombstoneGc);
  const parts: ActiveActiveParts = {
    site,
    replica,
    repair,
    outbox,
    offset,
    stamps,
    tombstoneGc,
    intake: createIntake(site, replica, repair, offset, () => onReplicated(parts)),
    rights: createRights(site, replica, outbox, (request, op) => write(parts, request, op)),
    sessions: createSessions(site, replica),
  };
  /** Buffered, because the disk's incarnation must be known before any record is applied. */
  const replayed: JournalRecord[] = [];

  return {
    kind: "merge",
    onRequest: (request) => onRequest(parts, request),
    onMessage: (from, message) => onMessage(parts, from, message),
    onLink: repair.onLink,
    onTimer(id) {
      if (id === "anti-entropy") antiEntropy(parts);
      if (id === "ship") repair.flush();
      if (id !== "resend") return;
      parts.rights.tick();
      parts.sessions.tick();
      parts.intake.tick();
      repair.fillGaps();
      if (parts.intake.hasGaps()) repair.round();
    },
    onView() {
      replica.rule = ruleOf(site.view);
      replica.store.setAppRules(site.view?.cluster.app.rules ?? []);
      antiEntropy(parts);
    },
    onRecorded: () => checkJoined(site, replica, stamps),
    replay: (record) => replayed.push(record),
    recovered() {
      recover(parts, replayed.splice(0));
      // Anything on disk may already have been advertised to peers.
      replica.store.markAnnounced();
    },
    copy: () => ({ ...replica.store.copy(), ...stampFloorField(stamps.bound()) }),
    install: (copy) => install(parts, copy),
    portable: () => ({
      keys: replica.store.portable(replica.rule),
      shadow: replica.store.seen(),
      lost: lostSiblingsOf(site, replica),
    }),
    adopt: ({ keys, shadow }) => replica.store.seed(keys, shadow),
    journal: () => [
      { type: "life", incarnation: replica.diskIncarnation },
      ...stamps.journal(),
      { type: "copy", copy: replica.store.copy(), generation: site.generation },
    ],
    roleStatus: () => ({ role: "primary", reason: "Every site accepts writes in this mode." }),
    beatFields: () => ({
      position: positionOf(parts),
      seenDigest: digestOf(canonicalJson(replica.store.seen())),
      syncSet: [],
    }),
    position: () => positionOf(parts),
    end: () => null,
    lostTo: (copy) => lostTo(site, replica, copy),
    snapshot: () => snapshotOf(parts),
    dataDigest: () => dataDigestOf(replica),
    checkInvariants: createMergeInvariants(replica),
  };
}

/** A site starting from this snapshot must not timestamp writes below purged tombstones. */
function stampFloorField(stampsFrom: number | null): { readonly stampsFrom?: number } {
  return stampsFrom === null ? {} : { stampsFrom };
}

function emptyReplicaState(at: Site, diskIncarnation: number): ReplicaState {
  const { view, identity } = at;
  const { site, index, receipts, only } = identity;
  const store = createMergeStore(site, actorOf(index, diskIncarnation), view?.cluster.lww, receipts, only);
  return {
    store,
    rule: ruleOf(view),
    diskIncarnation,
    purged: new Map(),
    peerDigests: new Map(),
  };
}

function onRequest(parts: ActiveActiveParts, request: Request): void {
  const { op } = request;
  if (takeTurn(parts.site, request))
    parts.sessions.admit(request, () => (op.f === "get" ? read(parts, request) : write(parts, request, op)));
}

/** Serves a read locally, once the local writes it saw are durable. */
function read({ site, replica, outbox, sessions }: ActiveActiveParts, request: Request): void {
  const { op } = request;
  const { value, version } = replica.store.read(replica.rule, op.key);
  const context = replica.store.context(op.key);
  const mark = sessions.mark(replica.store.seen);
  const answer = () => finish(site, request, okHere(site, value, version, { context, ...mark }));
  // A session mark may depend on any write held here.
  if (outbox.hasUnflushedWrite(op.key) || mark.mark !== undefined) whenDurable(site, answer);
  else answer();
}

/** Accepts a write, then acknowledges and broadcasts it once it is durable. */
function write(parts: ActiveActiveParts, request: Request, op: WriteOperation): void {
  const { site, replica, outbox, rights, sessions, offset, stamps } = parts;
  const { opId, session, token } = request;
  const tooFast = offset.refusal();
  if (tooFast !== null) {
    fail(site, request, tooFast);
    return;
  }
  const context = token.context ?? null;
  let value: Json = null;
  const accepted = withWriteTrace(site, replica, "append", op, () => {
    const holders = streamsOf(site, replica);
    const wall = stamps.wall();
    const proposal = { opId, session, op, wall, context, holders, deps: sessions.depsOf(request) };
    const result = replica.store.accept(proposal, replica.rule);
    if (!result.ok) {
      const { error } = result.error;
      const isShort = error === "RIGHTS_EXHAUSTED" && replica.rule === "bounded";
      if (!isShort || !rights.wait(request, op, result.error)) fail(site, request, result.error);
      return null;
    }
    value = result.value.value;
    return result.value;
  });
  if (accepted === null) return;
  const { [replica.store.stream]: seq = 0 } = replica.store.seen();
  const mark = sessions.mark(() => ({ [replica.store.stream]: seq }));
  request.mayHaveHappened = true;
  persist(site, [{ type: "op", op: accepted.op }]);
  outbox.add(accepted);
  whenDurable(site, () => {
    outbox.flush();
    const sessionFields = { ...contextAfter(parts, request, accepted.op.seq), ...mark };
    finish(site, request, okHere(site, value, opId, sessionFields));
  });
  warnOfSiblings(site, replica, op.key);
}

/** Under `revision-tree` the writer receives its new revision to build on, as in CouchDB. */
function contextAfter({ replica }: ActiveActiveParts, { token: { context } }: Request, seq: number) {
  if (replica.rule !== "revision-tree") return {};
  const known = context === undefined || context === "held" ? {} : context;
  return { context: { ...known, [replica.store.stream]: seq } };
}

function okHere(site: Site, value: Json, version: string | null, sessionFields: object): Outcome {
  const { epoch } = site.leadership;
  return { status: "ok", value, version, servedBy: site.identity.site, epoch, ...sessionFields };
}

function warnOfSiblings(site: Site, replica: ReplicaState, key: string): void {
  if (!isSiblingRule(replica.rule)) return;
  const { value, beside } = replica.store.read(replica.rule, key);
  const count = beside?.length ?? 1;
  if (siblingValuesOf(value) !== null && count === limits.siblingsWarn)
    note(site, `The key "${key}" now has ${count} unresolved siblings.`);
}

/** Ignores messages still in flight from another mode or generation. */
function onMessage(parts: ActiveActiveParts, from: SiteId, message: SiteMessage): void {
  const { site, replica, stamps, repair, intake, rights, offset } = parts;
  if (!("generation" in message) || message.generation !== site.generation) return;
  if (message.type === "ops") intake.receive(from, message.ops);
  if (message.type === "ops" && message.remaining !== undefined)
    repair.onAuthorBatch(from, message.remaining);
  if (message.type === "clock-ahead") offset.onWarning(from, message.byMs);
  if (message.type === "digest") repair.onDigest(from, message);
  if (message.type === "rights") rights.onRequest(message);
  if (message.type === "copy") mergeCopy(parts, from, message.copy);
  if (message.type === "ops" || message.type === "copy") onReplicated(parts);
  else checkJoined(site, replica, stamps);
}

/** Resumes whatever was waiting for other sites' writes. */
function onReplicated({ site, replica, stamps, rights, sessions }: ActiveActiveParts): void {
  checkJoined(site, replica, stamps);
  rights.retry();
  sessions.retry();
}

/** Merges a full snapshot, sent when the peer's log no longer covers the missing writes. */
function mergeCopy({ site, replica, offset }: ActiveActiveParts, from: SiteId, copy: FullSync): void {
  // A snapshot too far in the future is requested again until the local clock catches up.
  if (copy.kind !== "merge" || !offset.isNear(copy.hlc)) return;
  const refusal = mergeSnapshot(site, replica, from, copy);
  if (refusal !== null) note(site, `Rejected a snapshot from ${describeRefusal(from, refusal)}.`);
  else persist(site, [{ type: "copy", copy, generation: site.generation }]);
}

/** Runs one anti-entropy round and schedules the next. */
function antiEntropy({ site, repair, tombstoneGc }: ActiveActiveParts): void {
  if (site.view === null) return;
  tombstoneGc.round();
  repair.round();
  setTimer(site, "anti-entropy", site.view.cluster.repair.antiEntropyMs);
}

function recover({ site, replica, stamps }: ActiveActiveParts, records: readonly JournalRecord[]): void {
  const last = records.findLast((record) => record.type === "life");
  Object.assign(replica, emptyReplicaState(site, last?.incarnation ?? site.identity.incarnation));
  const tombstonesExpire = expiresTombstonesByAge(site);
  for (const record of records) {
    if (record.type === "stamps") stamps.restore(record.wallMs);
    if (record.type === "forget") for (const key of record.keys) replica.store.purge(key, tombstonesExpire);
    if (record.type === "op") replica.store.apply(record.op, site.now.wall);
    if (record.type === "copy" && record.copy.kind === "merge")
      replica.store.install(record.copy, site.now.wall, tombstonesExpire);
  }
}

function install({ site, replica, stamps }: ActiveActiveParts, copy: FullSync): void {
  if (copy.kind !== "merge") return;
  if (copy.stampsFrom !== undefined) stamps.restore(copy.stampsFrom);
  const refusal = replica.store.install(copy, site.now.wall, expiresTombstonesByAge(site));
  if (refusal !== null) note(site, `The snapshot could not be read (${refusal}).`);
}

/** With no single log, the number of writes seen stands in for a position. */
function positionOf({ site, replica }: ActiveActiveParts) {
  const lsn = Object.values(replica.store.seen()).reduce((sum, n) => sum + n, 0);
  return { epoch: site.leadership.epoch, lsn };
}

function snapshotOf({ replica: { store, rule }, tombstoneGc }: ActiveActiveParts): ModeSnapshot {
  return {
    lagOps: null,
    syncSet: [],
    keys: store.keys(rule),
    get merges() {
      return Object.fromEntries(mergeRules.map((rule) => [rule, store.values(rule)]));
    },
    get receipts() {
      return store.receipts();
    },
    get stamps() {
      return store.stamps();
    },
    get crdtEntries() {
      return rule === "crdt" ? store.crdtEntries() : [];
    },
    seen: store.seen(),
    cannotWrite: null,
    tombstones: tombstoneGc.retainedCount(),
    get versions() {
      return tombstoneGc.versions();
    },
  };
}

/** Asserts after each input that the version vector and the HLC never regress. */
function createMergeInvariants(replica: ReplicaState): () => void {
  let merged: Vector = {};
  let clock = zeroHlc;
  return () => {
    const seen = replica.store.seen();
    const hlc = replica.store.hlc();
    if (seen !== merged) assert(covers(seen, merged), siteRules.merged);
    if (hlc !== clock) assert(compareHlc(hlc, clock) >= 0, siteRules.stamps);
    merged = seen;
    clock = hlc;
  };
}
