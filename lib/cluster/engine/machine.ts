import { must, unreachable } from "../../kernel/assert";
import type { CoordinatorToSite } from "../../protocol/coordination/message";
import { everySiteWrites, isDecidedBySites } from "../../protocol/deciders";
import { cityOf } from "../../protocol/format";
import type { SiteId } from "../../protocol/ids";
import { limits } from "../../protocol/limits";
import { loadOf } from "../../protocol/load";
import { epochTerm, primaryTerm } from "../../protocol/primary-term";
import type { SiteMessage } from "../../protocol/site/message";
import type { View } from "../../protocol/view";
import { giveUp } from "./answer";
import { advanceWork, finishWork } from "./capacity";
import { createDecider, type Decider } from "./failover/decider";
import { beat, checkLeaseOnTick, heartbeatStatusOf, onBeatReply } from "./heartbeat";
import { createInvariantCheck } from "./invariants";
import { isJoining, joiningRefusal } from "./joining";
import { compact } from "./journal";
import { leadershipAfter, resumesAfterRestart } from "./leadership";
import type { Mode, ModeKind } from "./mode";
import { modeKindOfRecord, type Parts } from "./parts";
import { onDeadline, openClient, openForwarded, routeRequest } from "./requests";
import { recordRoleChange, roleStatusOf, type Shell } from "./shell";
import {
  createSite,
  isJournalFlushed,
  isMember,
  openGates,
  record,
  runDeferred,
  type Site,
  sendToCoordinator,
  setTimer,
} from "./site";
import type {
  Engine,
  EngineIdentity,
  EngineInput,
  EngineOutput,
  EngineSnapshot,
  JournalRecord,
  KeyState,
  Request,
  SiteMeta,
  TimerId,
} from "./types";
import {
  applyDeferredView,
  enterView,
  installCopy,
  onCopyRequest,
  receiveView,
  resendMs,
  retryCopy,
} from "./views";

/**
 * Creates one site's replication engine (rules: SPEC.md). The host gives it one input at a time,
 * carries out the outputs in order, and starts with `start`. `parts` may grow while it runs.
 */
export function createMachine(identity: EngineIdentity, parts: Parts): Engine {
  const site = createSite(identity);
  const createMode = (kind: ModeKind): Mode =>
    must(parts.modes[kind], `the ${kind} mode must be loaded before use`)(site);
  const shell: Shell = { site, createMode, mode: createMode("log"), rebuild: null };
  const decider = createDecider(shell, parts);
  const checkInvariants = createInvariantCheck(site);
  const route = (request: Request) => routeRequest(shell, request);

  function step(input: EngineInput): readonly EngineOutput[] {
    if (site.left) return [];
    site.now = input.now;
    site.outputs = [];
    const beats = site.beats.number;
    const { view } = site;
    advanceWork(site);
    handle(shell, input);
    decide(site, decider, input, view);
    finishWork(site, route);
    runDeferred(site);
    // Report a role change at once, unless this input already sent a heartbeat.
    if (recordRoleChange(shell) && site.beats.number === beats && !site.left) beat(site, shell.mode);
    if (site.journalRecords > limits.logEntries) compact(site, shell.mode);
    checkInvariants(input);
    shell.mode.checkInvariants();
    return site.outputs;
  }

  return {
    identity,
    step,
    view: () => site.view,
    snapshot: () => snapshotOf(shell, decider.show()),
    dataDigest: () => shell.mode.dataDigest(),
  };
}

function handle(shell: Shell, input: EngineInput): void {
  const { site } = shell;
  switch (input.type) {
    case "start":
      recover(shell, input.journal);
      if (site.view !== null) {
        setTimer(site, "resend", resendMs(site.view));
        enterView(shell, null);
      }
      return;
    case "message":
      site.waitedMs = input.waitedMs ?? site.waitedMs;
      onMessage(shell, input.from, input.message);
      return;
    case "coordination":
      onCoordination(shell, input.message);
      return;
    case "client":
      site.waitedMs = input.waitedMs ?? 0;
      openClient(shell, input);
      return;
    case "timer":
      onTimer(shell, input.id);
      return;
    case "persisted":
      onPersisted(shell, input.seq);
      return;
    case "disk-delayed":
      site.flushDelayMs = input.delayMs;
      return;
    case "link":
      site.linkUp.set(input.peer, input.up);
      if (shell.rebuild === null && site.view !== null) shell.mode.onLink(input.peer, input.up);
      return;
    case "leave":
      leave(shell);
      return;
    case "visibility":
      site.hidden = input.hidden;
      beat(site, shell.mode);
      return;
    case "condition":
      site.applyPerSec = input.applyPerSec;
      if (shell.rebuild === null && site.view !== null) shell.mode.onTimer("apply");
      return;
    case "dismiss-discarded":
      site.discarded = [];
      compact(site, shell.mode);
      return;
    default:
      unreachable(input);
      return;
  }
}

/** Drives elections and failure detection, which continue during a full sync. */
function decide(site: Site, decider: Decider, input: EngineInput, before: View | null): void {
  if (site.view !== before) decider.onView(before);
  if (input.type === "message") decider.onMessage(input.from, input.message);
  else if (input.type === "timer" && input.id === "watch") decider.onTick();
}

function onCoordination(shell: Shell, message: CoordinatorToSite): void {
  if (message.type === "view") receiveView(shell, message);
  else if (message.type === "beat-reply") onBeatReply(shell.site, shell.mode, message);
  else if (message.viewNumber === shell.site.view?.number) shell.mode.rejoin?.();
}

/** Accepts messages from members only, except that spares may forward requests. */
function onMessage(shell: Shell, from: SiteId, message: SiteMessage): void {
  const { site, mode, rebuild } = shell;
  if (message.type === "forward") {
    openForwarded(shell, from, message);
    return;
  }
  if (site.view?.members.includes(from) !== true) return;
  if (message.type === "copy-request") {
    onCopyRequest(shell, from, message.generation);
    return;
  }
  if (rebuild !== null) {
    if (message.type === "copy") installCopy(shell, from, message);
    return;
  }
  mode.onMessage(from, message);
}

function onTimer(shell: Shell, id: TimerId): void {
  const { site, mode } = shell;
  if (id === "work" && site.work !== null) site.work.timerMono = null;
  if (id === "watch" || id === "work") return;
  if (id === "heartbeat" || id === "resend") {
    checkLeaseOnTick(site);
    applyDeferredView(shell);
  }
  if (id === "heartbeat") {
    beat(site, mode);
    return;
  }
  if (id === "resend") {
    if (site.view !== null) setTimer(site, "resend", resendMs(site.view));
    if (shell.rebuild !== null) retryCopy(shell);
    else mode.onTimer(id);
    return;
  }
  if (id === "anti-entropy" || id === "apply" || id === "election" || id === "ship") {
    if (shell.rebuild === null) mode.onTimer(id);
    return;
  }
  onDeadline(shell, id.slice("deadline:".length));
}

function onPersisted({ site, mode }: Shell, seq: number): void {
  const before = site.persistedRecords;
  if (site.flushDelayMs > 0) mode.onDiskResumed?.();
  site.flushDelayMs = 0;
  openGates(site, seq);
  const records = site.persistedRecords - before;
  if (records > 0) record(site, { kind: "persist", position: mode.position(), records });
  // A drain is waiting to learn that all accepted writes are durable.
  if (site.view?.phase === "draining" && isJournalFlushed(site) && records > 0) beat(site, mode);
}

/** The page is closing: answer what is open, give the lease back, and do nothing more. */
function leave({ site, mode, rebuild }: Shell): void {
  const why = "This site's tab was closed.";
  for (const request of [...site.requests.values()]) {
    giveUp(site, request, { error: request.mayHaveHappened ? "CONNECTION_LOST" : "SITE_DOWN", why });
  }
  if (site.view !== null) {
    const { incarnation } = site.identity;
    if (rebuild === null) mode.onTimer("ship");
    sendToCoordinator(site, {
      type: "release",
      incarnation,
      epoch: site.leadership.epoch,
      position: mode.position(),
    });
  }
  site.left = true;
}

/** Rebuilds the site from its journal, without any grant to act as primary. */
function recover(shell: Shell, journal: readonly JournalRecord[]): void {
  const { site } = shell;
  for (const record of journal) {
    const kind = modeKindOfRecord(record);
    if (kind !== null && kind !== shell.mode.kind) shell.mode = shell.createMode(kind);
    if (record.type === "meta") {
      site.epochSeen = record.meta.epochSeen;
      site.generation = record.meta.generation;
      site.disk = record.meta.disk;
      site.diskEpoch = record.meta.diskEpoch ?? 0;
      site.joining = record.meta.joining;
      site.history = record.meta.history;
      site.view = record.meta.view;
      recoverLeadership(site, record.meta);
      continue;
    }
    if (record.type === "truncate") {
      site.discarded = [...site.discarded, ...record.discarded].slice(-limits.discardedShown);
    }
    shell.mode.replay(record);
  }
  // The previous incarnation may have confirmed a primary just before it stopped.
  if (site.view?.cluster.store.failsafe)
    site.pledge = { untilMono: site.now.mono + site.view.cluster.detector.timeoutMs };
  site.epochAtStart = site.epochSeen;
  // An earlier incarnation that reached a later epoch in this generation has already traced the change.
  const above = site.view?.change?.above ?? null;
  const hadReachedChange = site.generation === site.view?.generation && site.epochSeen > (above ?? 0);
  site.changeTraced = hadReachedChange ? above : null;
  site.journalRecords = journal.length;
  shell.mode.recovered();
}

/** Restores election state. The site's own primary role is restored only if `resumesAfterRestart`. */
function recoverLeadership(site: Site, { view, decided }: SiteMeta): void {
  if (view === null) return;
  if (decided === undefined || !isDecidedBySites(view.cluster)) {
    site.leadership = leadershipAfter(view, site.leadership, view);
    return;
  }
  const { epoch, primary } = decided.leadership;
  const me = site.identity.site;
  const reason = `${cityOf(me)} restarted and is no longer the ${primaryTerm(view.cluster.mode)} of ${epochTerm(view.cluster.mode)} ${epoch}.`;
  const isForgotten = primary === me && !resumesAfterRestart(view);
  site.leadership = isForgotten ? { epoch, primary: null, reason } : decided.leadership;
  site.vote = decided.vote;
  site.configuration = decided.configuration;
}

/**
 * Plain data for the interface and tests. The getters are expensive and rarely used, so they reflect the state when
 * read.
 */
function snapshotOf(shell: Shell, monitor: EngineSnapshot["monitor"]): EngineSnapshot {
  const { site, mode, rebuild } = shell;
  const { role } = roleStatusOf(shell);
  const modeSnapshot = mode.snapshot();
  return Object.freeze({
    site: site.identity.site,
    role,
    epoch: site.leadership.epoch,
    view: site.view,
    primary: site.leadership.primary,
    position: mode.position(),
    reigns: site.history,
    get entries() {
      return modeSnapshot.entries ?? [];
    },
    get crdtEntries() {
      return modeSnapshot.crdtEntries ?? [];
    },
    get classWrites() {
      return modeSnapshot.classWrites;
    },
    get stamps() {
      return modeSnapshot.stamps;
    },
    replication: modeSnapshot.replication,
    ballot: modeSnapshot.ballot,
    election: modeSnapshot.election,
    ...heartbeatStatusOf(site),
    lagOps: modeSnapshot.lagOps,
    leaseUntilMono: role === "primary" || role === "fenced" ? site.beats.leaseUntil : null,
    syncSet: modeSnapshot.syncSet,
    // The data on a spare or a rebuilding site is out of date.
    keys: rebuild === null && isMember(site) ? modeSnapshot.keys : noKeys,
    get merges() {
      return modeSnapshot.merges;
    },
    get receipts() {
      return modeSnapshot.receipts;
    },
    seen: modeSnapshot.seen,
    degraded: modeSnapshot.degraded ?? null,
    diverged: modeSnapshot.diverged ?? null,
    discarded: site.discarded,
    owed: modeSnapshot.owed ?? 0,
    sloppyQuorum: modeSnapshot.sloppyQuorum,
    tombstones: modeSnapshot.tombstones ?? 0,
    get versions() {
      return modeSnapshot.versions ?? null;
    },
    flushDelayMs: site.flushDelayMs || undefined,
    pendingOps: site.requests.size,
    ...(site.work !== null && { load: loadOf(site.work.recentSamples) }),
    cannotWrite: cannotWrite(shell) ?? modeSnapshot.cannotWrite,
    monitor,
  });
}

const noKeys: Readonly<Record<string, KeyState>> = {};

/** Mode-independent reasons for refusing writes. */
function cannotWrite({ site, rebuild }: Shell): string | null {
  const { site: self } = site.identity;
  if (site.left) return `${cityOf(self)} has shut down.`;
  if (site.view === null) return `${cityOf(self)} has not yet heard from the coordinator.`;
  if (rebuild !== null) return `${cityOf(self)} is still copying its data from ${cityOf(rebuild.source)}.`;
  if (isJoining(site) && everySiteWrites(site.view.cluster.mode)) return joiningRefusal(site).why;
  if (site.view.phase === "draining")
    return "The cluster is being reconfigured: writes are paused for a moment.";
  return null;
}
