import { must, unreachable } from "../../kernel/assert";
import type { Heartbeat, SiteToCoordinator } from "../../protocol/coordination/message";
import { hasNoLog, isDecidedBySites } from "../../protocol/deciders";
import { cityOf, seconds } from "../../protocol/format";
import { comparePositions, origin } from "../../protocol/position";
import { advanceChange, failback, promote, rejoin, reset, switchOver } from "./change";
import { configure } from "./configure";
import { decideFailover, waitingFor } from "./decider";
import {
  createArrivalWindow,
  type Diagnosis,
  discountLocalDelay,
  findSilence,
  isLateTick,
  latenessOf,
  recordArrival,
  restartSilenceTimers,
} from "./detector";
import { enrol, isReplaced, readmit, trackDisk } from "./disks";
import { whyIneligible } from "./eligible";
import { replaceSeed } from "./generation";
import { impasseOf } from "./impasse";
import { withInvariantChecks } from "./invariants";
import { answerBeat, endLease, onFenced } from "./lease";
import { epochStep, observe, waitingForClaim } from "./observe";
import { isCurrentPrimary, type Member, memberOf, type PodState, type Turn } from "./pod";
import { continueFromSurvivor, needsOperator, noteDiskLost, onForget, recover } from "./recovery";
import { addMember, startPod } from "./start";
import { reparent } from "./topology";
import {
  type Coordinator,
  type CoordinatorInput,
  type CoordinatorOutput,
  type CoordinatorSnapshot,
  tickMs,
} from "./types";
import { noteOnce, persistMemory, sendView } from "./view";
import { needsWitnesses, witnessVerdictOf } from "./witnesses";

/** A pod's coordinator (rules: SPEC.md). The first input must be `start`; `mono` never goes back. */
export function createCoordinator(): Coordinator {
  return withInvariantChecks(createMachine());
}

function createMachine(): Coordinator {
  let pod: PodState | null = null;
  return {
    step(input) {
      const outputs: CoordinatorOutput[] = [];
      if (input.type === "start") pod = startPod(input, outputs);
      const turn: Turn = { pod: must(pod, "the first input must be start"), now: input.mono, outputs };
      handle(turn, input);
      settle(turn);
      return outputs;
    },
    snapshot: (mono) => snapshotOf(must(pod, "the first input must be start"), mono),
  };
}

function handle(turn: Turn, input: CoordinatorInput): void {
  const { pod, outputs } = turn;
  switch (input.type) {
    case "start":
      return;
    case "message":
      onMessage(turn, memberOf(pod, input.from), input.message);
      return;
    case "connected":
      onConnected(turn, memberOf(pod, input.site), input.incarnation);
      return;
    case "disconnected":
      onDisconnected(turn, memberOf(pod, input.site));
      return;
    case "tick":
      onTick(turn, input.isBlackedOut);
      return;
    case "configure":
      outputs.push({ type: "answer", refused: configure(turn, input) });
      return;
    case "reset":
      outputs.push({ type: "answer", refused: reset(turn, input.cluster) });
      return;
    case "join":
      addMember(turn, input.site);
      return;
    case "forget":
      onForget(turn, memberOf(pod, input.site));
      return;
    case "promote":
      outputs.push({ type: "answer", refused: promote(turn, input.site) });
      return;
    case "failback":
      outputs.push({ type: "answer", refused: failback(turn, input.site) });
      return;
    case "rejoin":
      outputs.push({ type: "answer", refused: rejoin(turn, input.site) });
      return;
    case "recover":
      outputs.push({ type: "answer", refused: recover(turn) });
      return;
    case "fenced":
      onFenced(turn, { site: input.site, incarnation: input.incarnation });
      return;
    default:
      unreachable(input);
  }
}

/** Takes the decisions that are due. Runs after every input. */
function settle(turn: Turn): void {
  if (advanceChange(turn)) return;
  continueFromSurvivor(turn);
  if (turn.pod.change !== null) return;
  const { cluster } = turn.pod.view;
  if (hasNoLog(cluster)) replaceSeed(turn);
  else if (isDecidedBySites(cluster)) observe(turn);
  else {
    decideFailover(turn);
    reparent(turn);
    preempt(turn);
  }
}

function onMessage(turn: Turn, member: Member, message: SiteToCoordinator): void {
  // A release is sent as the tab closes, so it may arrive after the connection has closed.
  if (!member.connected && message.type === "heartbeat") return;
  if (message.incarnation !== member.incarnation || member.left) return;
  switch (message.type) {
    case "heartbeat":
      onHeartbeat(turn, member, message);
      return;
    case "release":
      if (message.epoch !== turn.pod.view.epoch) return;
      member.left = true;
      member.leftMono = turn.now;
      endLease(member);
      markSuspect(turn, member, "Its tab was closed.");
      return;
    default:
      unreachable(message);
  }
}

/** Enough to cover a failover in the trace. */
const maxBeatsKept = 32;

function onHeartbeat(turn: Turn, member: Member, beat: Heartbeat): void {
  const { pod, now } = turn;
  if (!isCredible(pod, beat) || beat.beat <= (member.report?.beat ?? 0)) return;
  recordArrival(member, pod.view.cluster.detector, now);
  if (member.status !== "alive") {
    const silence = `after ${seconds(now - (member.beatsMono.at(-1) ?? member.countedFrom))} of silence`;
    recordDiagnosis(turn, member, { state: "alive", evidence: `A heartbeat arrived ${silence}.` });
  }
  noteOnce(turn, `witnesses of ${member.site}`, null);
  member.report = beat;
  if (isReplaced(pod, member.site, beat)) noteDiskLost(turn, member, beat.disk - 1);
  if (trackDisk(pod, member.site, beat)) persistMemory(turn);
  if (member.beatsMono.push(now) > maxBeatsKept) member.beatsMono.shift();
  member.countedFrom = now;
  if (beat.viewNumber < pod.view.number) sendView(turn, member.site);
  answerBeat(turn, member, beat);
}

/**
 * A heartbeat that names a higher epoch, view or generation than was ever issued is forged. Where the sites number
 * the epochs themselves, only a jump of more than `epochStep` is.
 */
function isCredible({ view }: PodState, beat: Heartbeat): boolean {
  const highest = view.epoch + (isDecidedBySites(view.cluster) ? epochStep : 0);
  return (
    beat.epoch <= highest &&
    beat.position.epoch <= highest &&
    beat.viewNumber <= view.number &&
    beat.generation <= view.generation
  );
}

function onConnected(turn: Turn, member: Member, incarnation: number): void {
  const { pod, now } = turn;
  if (incarnation < member.incarnation) return;
  if (incarnation > member.incarnation) {
    member.incarnation = incarnation;
    member.left = false;
    member.report = null;
    member.countedFrom = now;
    member.arrivals = createArrivalWindow(pod.view.cluster.detector.heartbeatMs);
    if (member.status !== "alive") {
      recordDiagnosis(turn, member, {
        state: "alive",
        evidence: "It has connected.",
      });
    }
  }
  member.connected = true;
  pod.waitingSince ??= now;
  const isReadmitted = readmit(pod, member);
  if (enrol(pod, member) || isReadmitted) persistMemory(turn);
  sendView(turn, member.site);
}

function onDisconnected(turn: Turn, member: Member): void {
  member.connected = false;
  markSuspect(turn, member, "Its connection closed, but it may still be running.");
}

function markSuspect(turn: Turn, member: Member, evidence: string): void {
  if (member.status === "alive") recordDiagnosis(turn, member, { state: "suspect", evidence });
}

function recordDiagnosis({ outputs }: Turn, member: Member, { state, evidence }: Diagnosis): void {
  member.status = state;
  outputs.push({ type: "record", event: { kind: "detect", target: member.site, state, evidence } });
}

function onTick(turn: Turn, isBlackedOut = false): void {
  const { pod, now } = turn;
  const rule = pod.view.cluster.detector;
  const gapMs = now - pod.lastTick;
  pod.lastTick = now;
  const isLate = isLateTick(gapMs, tickMs, rule);
  if (isLate) {
    const text = `The coordinator was paused for ${seconds(gapMs)}, so failure timeouts were restarted.`;
    turn.outputs.push({ type: "record", event: { kind: "note", text, serverDownMs: gapMs } });
  }
  if (isLate || isBlackedOut) {
    restartSilenceTimers(pod.sites.values(), now);
    return;
  }
  allowForLateness(turn, latenessOf(gapMs, tickMs));
  for (const member of pod.sites.values()) {
    const diagnosis = diagnose(turn, member);
    if (diagnosis !== null) recordDiagnosis(turn, member, diagnosis);
    // A site that never received its first view sends no heartbeat, and so cannot ask for another.
    const timeoutsAt = (mono: number) => Math.floor((mono - member.countedFrom) / rule.timeoutMs);
    if (member.connected && member.report === null && timeoutsAt(now) > Math.max(0, timeoutsAt(now - gapMs)))
      sendView(turn, member.site);
  }
}

/** Lateness is noted again only after punctual ticks for this many times as long as it had lasted. */
const latenessDecayFactor = 10;

/** The server's own lateness does not count as silence of the sites: their heartbeats may be waiting in its inbox. */
function allowForLateness(turn: Turn, lateMs: number): void {
  const { pod, now } = turn;
  if (lateMs > 0) discountLocalDelay(pod.sites.values(), lateMs, now);
  pod.behindMs = Math.max(0, pod.behindMs + (lateMs > 0 ? lateMs : -tickMs / latenessDecayFactor));
  if (pod.behindMs === 0) noteOnce(turn, "lateness", null);
  else if (pod.behindMs > pod.view.cluster.detector.heartbeatMs / 2)
    noteOnce(turn, "lateness", "The lab server is running slowly, so failure timeouts are extended.");
}

/** The detector's diagnosis for a site. Where witnesses are required, silence alone does not make it dead. */
function diagnose(turn: Turn, member: Member): Diagnosis | null {
  const { pod, now } = turn;
  const { cluster } = pod.view;
  const found = findSilence(member, cluster.detector, now, member.report?.hidden ?? false);
  // After a release, the timeout decides nothing: the failover has not waited for it.
  const hasShutDown = member.left && found?.state === "dead";
  const silence = hasShutDown ? { ...found, evidence: "It shut down, and has not restarted." } : found;
  const isJudged = member.status === "alive" || member.status === "suspect";
  if (!isJudged || !needsWitnesses(cluster)) return silence;
  const witnesses = witnessVerdictOf(pod, member, now, silence);
  if (witnesses.verdict === "gone") return witnesses.diagnosis;
  if (witnesses.verdict === "none" || silence === null || silence.state === "suspect") return silence;
  const spared = `The coordinator cannot reach ${cityOf(member.site)}. ${witnesses.why}`;
  noteOnce(turn, `witnesses of ${member.site}`, spared);
  return member.status === "alive" ? { state: "suspect", evidence: spared } : null;
}

function snapshotOf(pod: PodState, mono: number): CoordinatorSnapshot {
  const impasse = impasseOf(pod);
  return {
    view: pod.view,
    syncSet: pod.syncSet.slice(),
    sites: [...pod.sites.values()].map(({ site, status, incarnation, report, beatsMono, left }) => ({
      site,
      status,
      role: report?.role ?? "replica",
      epoch: report?.epoch ?? 0,
      position: report?.position ?? origin,
      incarnation,
      silentMs: beatsMono.length === 0 ? null : mono - Math.max(...beatsMono),
      hidden: report?.hidden ?? false,
      hasLeft: left,
      upstream: report?.upstream?.site ?? null,
      configured: report?.configured ?? null,
    })),
    waitingFor: pod.change !== null ? pod.view.reason : waitingForIn(pod, mono),
    impasse:
      impasse !== null && needsOperator(pod, impasse)
        ? {
            survivor: impasse.survivor.site,
            awaited: impasse.awaited.map(({ site }) => site),
            ...(impasse.isEmpty && { isEmpty: true }),
          }
        : null,
    blockedChange: pod.blockedChange,
  };
}

function waitingForIn(pod: PodState, mono: number): string | null {
  const { cluster } = pod.view;
  if (hasNoLog(cluster)) return null;
  return isDecidedBySites(cluster) ? waitingForClaim(pod) : waitingFor(pod, mono);
}

/** How long the preferred primary must keep up before failback (30 s in production). */
const holdMs = 3000;
/** Minimum time between a failover and a failback, since the fault may not be over. */
const settleMs = 6000;

/** A replica keeps up if it reaches the primary's last reported position within this many heartbeats. */
const lateBeats = 2;

/** With `failback: preempt` the first site of the list becomes primary again once it keeps up. */
function preempt(turn: Turn): void {
  const { pod, now } = turn;
  const { view } = pod;
  const [first] = view.members;
  const isWanted = view.cluster.failback === "preempt" && view.phase === "serving" && pod.change === null;
  if (!isWanted || first === undefined || !couldTakeOver(pod, memberOf(pod, first))) {
    pod.catchUp = null;
    return;
  }
  const sinceMono = keptUpSince(turn, memberOf(pod, first));
  const isSettled = pod.recoveredMono === null || now - pod.recoveredMono >= settleMs;
  if (!isSettled || sinceMono === null || now - sinceMono < holdMs) return;
  pod.catchUp = null;
  switchOver(turn, first, {
    reason: `Failing back to ${cityOf(first)}, the preferred primary. It has kept up for ${seconds(holdMs)}.`,
    promotionReason: `Failback is complete. ${cityOf(first)} is the primary again.`,
  });
}

/** True for a replica that streams from a living primary and may be promoted as soon as its log has caught up. */
function couldTakeOver(pod: PodState, { site, report }: Member): boolean {
  const { primary } = pod.view;
  if (primary === null || primary === site) return false;
  const current = memberOf(pod, primary);
  if (current.status !== "alive" || !isCurrentPrimary(pod, current)) return false;
  return whyIneligible(pod, memberOf(pod, site)) === null && report?.upstream?.ok === true;
}

/**
 * Since when the replica keeps up; null while it does not. Under steady writes it never holds all that the primary
 * holds, so it has to reach the primary's last reported position, again and again, within `lateBeats` heartbeats.
 */
function keptUpSince({ pod, now }: Turn, { report }: Member): number | null {
  const end = pod.view.primary === null ? null : (memberOf(pod, pod.view.primary).report?.position ?? null);
  if (end === null || report === null) return null;
  const { catchUp } = pod;
  if (catchUp === null) {
    pod.catchUp = { end, setMono: now, keptUpSince: null };
  } else if (comparePositions(report.position, catchUp.end) >= 0) {
    pod.catchUp = { end, setMono: now, keptUpSince: catchUp.keptUpSince ?? now };
  } else if (now - catchUp.setMono > lateBeats * pod.view.cluster.detector.heartbeatMs) {
    pod.catchUp = { ...catchUp, keptUpSince: null };
  }
  return pod.catchUp?.keptUpSince ?? null;
}
