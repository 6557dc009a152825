import { covers } from "../../../cluster/clock/vector";
import { isDisruptive } from "../../../cluster/faults/all";
import {
  type Arrival,
  type Completion,
  type EventOf,
  isArrival,
  isCompletion,
  isRead,
} from "../../../cluster/trace/outcomes";
import { addToGroup } from "../../../kernel/lists";
import { createRecent } from "../../../kernel/recent";
import { noteIn } from "../../../protocol/note";
import type { TraceEvent } from "../../../protocol/trace";
import { type Fault, faultIn, lostDiskOf } from "../cluster/faults";
import { recordDisplacement } from "./displacement";
import { createEras } from "./eras";
import { rejudge } from "./rule-switch";
import { createSurvivingLog } from "./surviving-log";
import { createUnconfirmedWrites } from "./unconfirmed-writes";
import {
  addHolder,
  recordCompletion,
  removeHolder,
  survivingAttemptOf,
  type Write,
  type Writes,
  writeIn,
} from "./write";
import { isFieldRegisterWrite, keepsUnread, slotOf } from "./write-kind";

/** Collects the writes of a whole trace. */
export function writesOf(events: readonly TraceEvent[]): Writes {
  const log = createWriteLog();
  for (const event of events) log.add(event);
  return log.all();
}

/** The writes of a trace, collected event by event. */
export type WriteLog = {
  readonly add: (event: TraceEvent) => void;
  /** Of a retried write, the attempt that `site` holds, or else the one that survives. */
  readonly get: (op: string, site?: string) => Write | undefined;
  /** True for a retried write whose acknowledgement has arrived before the trace of the attempt that earned it. */
  readonly awaitsRetry: (op: string) => boolean;
  /**
   * True if a site that still holds a lost write could bring it back: by being promoted or, if it is among the `unseen`,
   * by building on it before it merges.
   */
  readonly mayReturn: (op: string, unseen: readonly string[]) => boolean;
  readonly size: () => number;
  readonly all: () => Writes;
  /** Includes every epoch's attempt at a retried write. */
  readonly attempts: () => readonly Write[];
  /** The writes to one key, in the order in which they were accepted. */
  readonly on: (key: string) => readonly Write[];
  /** The keys changed since the last call. */
  readonly takeChanged: () => readonly string[];
  /** Evicts and returns the oldest writes beyond `keep`, except those in `pinned`. */
  readonly forget: (keep: number, pinned: ReadonlySet<string>) => readonly Write[];
};

/** In a live run, a completion may arrive before any site has reported the write. */
const maxCompletions = 2_000;
/** A full sync may arrive this long after its source lost its disk. */
const fullSyncGraceMs = 5_000;

/** Each site's events must arrive in order. Different sites may interleave freely. */
export function createWriteLog(): WriteLog {
  const eras = createEras();
  /**
   * One entry per epoch that accepted the operation, since it may be retried at several primaries. Active-active
   * writes have a single entry.
   */
  const attempts = new Map<string, Write[]>();
  const byKey = new Map<string, Write[]>();
  const ends = createRecent<string, Completion>(maxCompletions);
  /** When a site's disk was lost. */
  const diskLostMs = new Map<string, number>();
  /** The sites that are out of contact, perhaps for good. */
  const away = new Set<string>();
  /** By generation. */
  const logs = new WeakMap<object, ReturnType<typeof createSurvivingLog>>();
  /** The epoch of the last write that reached each site. */
  const lastEpochAt = new Map<string, number>();
  const unconfirmed = createUnconfirmedWrites();
  /** The disks that were given up by then can bring nothing back. */
  let recoveredEpoch = 0;
  let changed = new Set<string>();
  let accepted = 0;
  let view: EventOf<"view"> | undefined;
  /** Set if this generation has only ever had one member. Other sites' data is then obsolete. */
  let sole: string | undefined;

  function get(op: string, site?: string): Write | undefined {
    const each = attempts.get(op) ?? [];
    const held = site === undefined ? undefined : each.findLast(({ holders }) => holders.has(site));
    return held ?? survivingAttemptOf(each);
  }
  function allAttempts(): Write[] {
    // `flat` takes several times as long.
    const all: Write[] = [];
    for (const each of attempts.values()) for (const write of each) all.push(write);
    return all;
  }
  const latest = (op: string | null) => (op === null ? undefined : attempts.get(op)?.at(-1));
  const attemptOf = (op: string, of: number) =>
    attempts.get(op)?.find((write) => write.era !== null || write.epoch === of);

  const isVrrp = () => view?.cluster?.failover === "peer";

  /** A partitioned coordinator may report no view for the latest epoch. */
  const currentEpoch = () => Math.max(view?.epoch ?? 0, logOf().primaries()[0]?.epoch ?? 0);

  function changeAll(): void {
    changed = new Set(byKey.keys());
  }

  function logOf(epoch = Infinity) {
    const generation = eras.of(epoch);
    const writes = () =>
      allAttempts().filter((write) => write.era === null && eras.of(write.epoch) === generation);
    const log = logs.get(generation) ?? createSurvivingLog({ writes, away, isVrrp, onChange: changeAll });
    logs.set(generation, log);
    return log;
  }

  function addAttempt(event: Arrival): Write {
    accepted += 1;
    const write = writeIn(event, accepted, eras.of(event.position.epoch).era);
    const end = ends.get(write.op);
    if (end !== undefined && write.era?.mode === "quorum") recordCompletion(write, end);
    addToGroup(attempts, write.op, write);
    addToGroup(byKey, write.key, write);
    return write;
  }

  function onArrival(event: Arrival): void {
    const { op, kind, site, key, position } = event;
    changed.add(key);
    lastEpochAt.set(site, position.epoch);
    const known = attemptOf(op, position.epoch);
    const write = known ?? addAttempt(event);
    if (!isBeforeDiskLoss(event)) addHolder(event, write);
    // A late report from a finished era must not revive a write that the next one dropped.
    if (write.era?.isOver !== true) write.discarded = false;
    const shown = latest(event.over);
    if (shown?.era?.mode === "active-active" && !shown.era.isOver) shown.discarded = false;
    if (kind === "append" && eras.onAppend(event)) leaveOut();
    const leftOutAt = eras.leftOutAt(position.epoch, write.shadow);
    write.absent = leftOutAt !== null;
    write.leftOutAt = leftOutAt && (write.leftOutAt ?? leftOutAt);
    write.errMs = Math.max(write.errMs, event.errMs);
    if (kind !== "append") write.leftMs = Math.min(write.leftMs, event.atMs);
    if (kind === "append") {
      write.atMs = Math.min(write.atMs, event.atMs);
      write.author = site;
      write.f = event.f;
      write.arg = event.arg;
      if (write.era?.mode === "active-active") unconfirmed.onAppend(site, write, ends.get(op));
      if (write.era?.mode === "quorum" && !keepsUnread(write.era.rule)) supersedePrevious(write, site);
    }
    if (write.era === null && (known === undefined || kind === "append")) write.place = position;
    if (write.era === null) logOf(write.epoch).onArrival(write, site);
    markUndelivered(write);
    recordDisplacement(write, event, { latest, attempts, byKey });
  }

  function onNote(event: EventOf<"note">): void {
    const note = noteIn(event);
    if (note?.is === "stranded") strand(note);
    if (note?.is !== "full-copy") return;
    const { site } = event;
    if (note.seedsGeneration !== undefined) {
      eras.onBegun(note.seedsGeneration, note.holds);
      leaveOut();
    }
    if (isBeforeDiskLoss(event)) return;
    // Numbering restarts after a lost disk, so a vector may cover writes that were lost long ago.
    const wasJustThere = (former: string) => (diskLostMs.get(former) ?? 0) > event.atMs - fullSyncGraceMs;
    for (const write of allAttempts()) {
      const { holders, formerHolders, absent, discarded, shadow } = write;
      const isCopied = covers(note.holds, shadow);
      // A copy replaces a single log, and the site cannot name the writes that an earlier copy had brought.
      const isReplaced = !isCopied && write.era === null && eras.of(write.epoch) === eras.now();
      if (isReplaced && removeHolder(site, write)) changed.add(write.key);
      if (holders.has(site) || absent || discarded || !isCopied) continue;
      if (holders.size === 0 && !formerHolders.some(wasJustThere)) continue;
      addHolder(event, write);
      write.leftMs = Math.min(write.leftMs, event.atMs);
      changed.add(write.key);
    }
  }

  /** Marks writes of `site` as lost if only the unreachable sites in `missing` hold them. */
  function strand({ site, missing }: { readonly site: string; readonly missing: readonly string[] }): void {
    const epoch = currentEpoch();
    const isPrimary = logOf()
      .primaries()
      .some((each) => each.site === site && each.epoch === epoch);
    for (const write of allAttempts()) {
      const { author, era, holders } = write;
      // A primary that was never replaced, or was promoted again, still has the authoritative log.
      const isLeftBehind =
        era === null ? write.epoch < epoch && !isPrimary : holders.size < (view?.members.length ?? 0);
      if (author !== site || !isLeftBehind || holders.keys().some((holder) => !missing.includes(holder)))
        continue;
      write.absent = true;
      write.isStranded = era !== null;
      changed.add(write.key);
    }
  }

  /** A live site's last events may arrive after its disk loss is reported. Their writes are lost too. */
  function isBeforeDiskLoss({ site, atMs, errMs }: TraceEvent): boolean {
    return atMs - errMs < (diskLostMs.get(site) ?? Number.NEGATIVE_INFINITY);
  }

  /** Marks writes that a new generation omitted. Quorum sites report only their last discards, and spare sites report none. */
  function leaveOut(): void {
    for (const write of allAttempts()) {
      write.leftOutAt ??= eras.leftOutAt(write.epoch, write.shadow);
      write.absent ||= write.leftOutAt !== null;
    }
    changeAll();
  }

  /** A coordinator's timestamps increase, so its later write wins even if no conflict between the two is traced. */
  function supersedePrevious(write: Write, site: string): void {
    const fieldOf = (each: Write) =>
      isFieldRegisterWrite(each.era?.rule ?? "", each.f) ? slotOf(each) : null;
    const isRival = (other: Write) =>
      other !== write && other.author === site && fieldOf(other) === fieldOf(write);
    const before = byKey.get(write.key)?.findLast(isRival);
    if (before?.era === write.era && before.wallMs < write.wallMs) before.beatenAt.set(site, write.op);
  }

  /** The serving site and the client's node both trace the completion. The later one, the client's, counts. */
  function onEnd(end: Completion): void {
    const { era } = eras.now();
    if (isRead(end.f) || (end.kind !== "ok" && era?.mode !== "quorum")) return;
    ends.set(end.id, end);
    unconfirmed.onEnd(end);
    const write = get(end.id);
    if (write === undefined || era?.mode !== "quorum") return;
    recordCompletion(write, end);
    changed.add(write.key);
  }

  function onDiscard({ op, site, position, atMs }: EventOf<"discard">): void {
    const write = attemptOf(op, position.epoch);
    if (write === undefined) return;
    changed.add(write.key);
    // A Raft follower traces an uncommitted entry only as it discards it.
    if (write.era === null && !write.formerHolders.includes(site)) addHolder({ site, atMs }, write);
    removeHolder(site, write);
    // A diverged site may discard writes that the primary holds, then regain them in an untraced full sync.
    write.discarded = !logOf().isWithPrimary(write);
  }

  function onView(event: EventOf<"view">): void {
    const before = eras.now();
    eras.onView(event);
    view = event;
    if (event.recovery) recoveredEpoch = event.epoch;
    if (eras.now() !== before) beginWith(event.seed);
    if (event.members.some((member) => member !== sole)) sole = undefined;
    changeAll();
  }

  /**
   * A generation starts with all of its seed's writes, even those that a later epoch or abandoned generation lacked.
   */
  function beginWith(seed: string | undefined): void {
    sole = seed;
    const source = eras.source();
    for (const write of allAttempts()) {
      if (seed === undefined || eras.of(write.epoch) !== source || !write.holders.has(seed)) continue;
      write.absent = false;
      write.leftOutAt = null;
      write.discarded = false;
    }
  }

  function onRole(event: EventOf<"role">): void {
    logOf(event.epoch).onRole(event);
    // A restart takes an unflushed write without a trace. If it was flushed after all, some site will show it.
    for (const write of unconfirmed.take(event.site)) {
      write.discarded ||= write.holders.size === 1;
      changed.add(write.key);
    }
  }

  function onFault(fault: Fault): void {
    if (fault.do === "heal" && fault.only !== undefined)
      for (const site of view?.members ?? []) if (!fault.only.includes(site)) setAway(site, true, false);
    if (fault.site === null) return;
    if (lostDiskOf(fault) !== null) loseDisk(fault.site, fault.atMs);
    if (fault.cause === "accident") setAway(fault.site, isDisruptive(fault.do), fault.do === "restart");
    else if (fault.do === "crash") logOf().onPresence(fault.site, true);
  }

  function setAway(site: string, isAway: boolean, hasRestarted: boolean): void {
    away[isAway ? "add" : "delete"](site);
    logOf().onPresence(site, hasRestarted);
    for (const write of allAttempts()) markUndelivered(write);
  }

  function markUndelivered(write: Write): void {
    const { era, holders, key } = write;
    const isUndelivered =
      era !== null && holders.size <= away.size && holders.keys().every((site) => away.has(site));
    if (isUndelivered !== write.isUndelivered) changed.add(key);
    write.isUndelivered = isUndelivered;
  }

  function loseDisk(site: string, atMs: number): void {
    diskLostMs.set(site, atMs);
    for (const write of allAttempts()) {
      const isTouched = removeHolder(site, write) || site === sole;
      if (site === sole) write.holders.clear();
      if (isTouched) changed.add(write.key);
    }
  }

  function rejudgeChanged(): void {
    for (const key of changed) rejudge(byKey.get(key) ?? []);
  }

  const on = (key: string) => (byKey.get(key) ?? []).filter((write) => get(write.op) === write);
  return {
    add(event) {
      if (isArrival(event)) onArrival(event);
      else if (isCompletion(event)) onEnd(event);
      else if (event.kind === "discard") onDiscard(event);
      else if (event.kind === "view") onView(event);
      else if (event.kind === "role") onRole(event);
      else if (event.kind === "note") onNote(event);
      const fault = faultIn(event);
      if (fault !== null) onFault(fault);
    },
    get,
    awaitsRetry(op) {
      const end = ends.get(op);
      const isEarlier = ({ era, epoch, holders, formerHolders }: Write) =>
        era === null &&
        end?.kind === "ok" &&
        epoch < end.epoch &&
        ![...holders.keys(), ...formerHolders].includes(end.servedBy);
      return attempts.get(op)?.every(isEarlier) === true;
    },
    mayReturn(op, unseen) {
      const write = get(op);
      if (write === undefined || eras.of(write.epoch) !== eras.now()) return false;
      if (write.era !== null) return unseen.some((site) => write.holders.has(site));
      if (write.epoch < recoveredEpoch && (write.droppedBy?.epoch ?? 0) <= recoveredEpoch) return false;
      // A crash takes an unflushed write without a trace. A site that follows the current log no longer has it.
      return write.holders.keys().some((site) => lastEpochAt.get(site) !== currentEpoch());
    },
    size: () => attempts.size,
    attempts: allAttempts,
    all() {
      rejudgeChanged();
      const kept = [...attempts.values()].flatMap((each) => survivingAttemptOf(each) ?? []);
      return new Map(kept.sort((a, b) => a.n - b.n).map((write) => [write.op, write]));
    },
    on,
    takeChanged() {
      rejudgeChanged();
      const taken = [...changed];
      changed = new Set();
      return taken;
    },
    forget(keep, pinned) {
      const gone: Write[] = [];
      for (const [op, each] of attempts) {
        if (attempts.size <= keep) break;
        if (pinned.has(op)) continue;
        attempts.delete(op);
        gone.push(...each);
      }
      const forgotten = new Set(gone);
      for (const key of new Set(gone.map((write) => write.key))) {
        const rest = (byKey.get(key) ?? []).filter((write) => !forgotten.has(write));
        changed.add(key);
        if (rest.length === 0) byKey.delete(key);
        else byKey.set(key, rest);
      }
      return gone;
    },
  };
}
