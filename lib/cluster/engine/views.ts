import { must } from "../../kernel/assert";
import type { CoordinatorToSite } from "../../protocol/coordination/message";
import { cityOf } from "../../protocol/format";
import type { SiteId } from "../../protocol/ids";
import type { SiteMessageOf } from "../../protocol/site/message";
import type { Vector } from "../../protocol/vector";
import type { View } from "../../protocol/view";
import { giveUp } from "./answer";
import { beat, mayAct, voidGrants } from "./heartbeat";
import { admitIfTrusted, beginJoining } from "./joining";
import { compact, noteCopied, noteDiscarded, persistMeta } from "./journal";
import { leadershipAfter } from "./leadership";
import { modeKindOf } from "./parts";
import { recordRoleChange, type Shell } from "./shell";
import {
  atEnd,
  fullSyncTimeoutMs,
  isFirstIncarnation,
  isMember,
  peersOf,
  record,
  send,
  setTimer,
} from "./site";

type ViewMessage = Extract<CoordinatorToSite, { type: "view" }>;

/** Interval of the retransmission timer. */
export function resendMs(view: View): number {
  return Math.min(250, Math.max(50, view.cluster.detector.heartbeatMs / 4));
}

/**
 * Receives a view. Under `lease-tick` a primary defers its own demotion until a timer finds the lease expired,
 * modelling a supervisor that gets the news before its database stops.
 */
export function receiveView(shell: Shell, { view, joinsFrom = Infinity }: ViewMessage): void {
  const { site } = shell;
  if (view.number > (site.view?.number ?? -1)) beginJoining(site, view, joinsFrom);
  const isPlanned = site.view?.phase !== "serving" || view.generation !== site.generation;
  const keepsActing = site.view?.cluster.fencing.includes("lease-tick") === true && mayAct(site);
  if (keepsActing && !isPlanned && view.primary !== site.identity.site) site.deferredView = view;
  else applyView(shell, view);
}

/** Applies a deferred view once the lease has expired. */
export function applyDeferredView(shell: Shell): void {
  const { site } = shell;
  const { deferredView } = site;
  if (deferredView === null || mayAct(site)) return;
  site.deferredView = null;
  applyView(shell, deferredView);
}

/** Ignores views no newer than the current one. */
function applyView(shell: Shell, view: View): void {
  const { site } = shell;
  const before = site.view;
  if (before !== null && view.number <= before.number) return;
  // After a lost disk, the first view bounds the epochs that earlier incarnations may have used.
  if (before === null && !isFirstIncarnation(site)) {
    site.epochAtStart = view.epoch;
    site.diskEpoch = view.epoch;
  }
  site.view = view;
  const previous = site.leadership;
  site.leadership = leadershipAfter(view, previous, before);
  const { epoch, primary } = site.leadership;
  site.epochSeen = Math.max(site.epochSeen, epoch);
  if (before === null || previous.epoch !== epoch || previous.primary !== primary) voidGrants(site, null);
  enterView(shell, before);
  if (before === null) setTimer(site, "resend", resendMs(view));
}

/** Brings the data to the current view's generation, then notifies the mode. */
export function enterView(shell: Shell, before: View | null): void {
  const { site } = shell;
  const view = site.view;
  if (view === null) return;
  if (site.generation < view.generation) changeGeneration(shell, view);
  else if (shell.mode.kind !== modeKindOf(view.cluster)) convert(shell, view);
  admitIfTrusted(site);
  if (shell.rebuild === null) shell.mode.onView(before);
  persistMeta(site);
  recordRoleChange(shell);
  beat(site, shell.mode);
}

function changeGeneration(shell: Shell, view: View): void {
  const { site } = shell;
  const me = site.identity.site;
  closeRequests(shell, "The cluster has been reconfigured.");
  site.work = null;
  site.generationSince = view.epoch;
  shell.rebuild = null;
  const alone = peersOf(site).length === 0;
  if (!isMember(site)) becomeSpare(shell, view);
  else if (view.seed === null) startEmpty(shell, view);
  else if (view.seed === me && (alone || site.joining !== view.generation)) startAsSeed(shell, view);
  // A seed that lost its disk must sync from a peer that already has the snapshot.
  else
    requestSnapshot(
      shell,
      view.seed === me ? must(peersOf(site)[0], "a seed without data must have a peer") : view.seed,
    );
}

/** A spare outside the members holds nothing of the new generation; its disk is left as it is. */
function becomeSpare(shell: Shell, view: View): void {
  shell.site.gates = [];
  shell.mode = shell.createMode(modeKindOf(view.cluster));
}

/** The seed keeps its data and traces which writes it holds. All others are lost. */
function startAsSeed(shell: Shell, view: View): void {
  const { site } = shell;
  // It missed a reset, and was chosen only because every other disk is empty too.
  if (site.generation < view.lastReset) clear(shell, view);
  const holds = convert(shell, view);
  const text = `The new configuration starts with ${cityOf(site.identity.site)}'s data.`;
  record(site, { kind: "note", text, holds, begins: view.generation });
}

/** Converts the data to the new mode and returns its shadow vector. */
function convert(shell: Shell, view: View): Vector {
  const { site } = shell;
  const data = shell.mode.portable();
  noteDiscarded(site, data.lost);
  site.gates = [];
  shell.mode = shell.createMode(modeKindOf(view.cluster));
  site.history = [];
  shell.mode.adopt(data);
  beginGeneration(shell, view);
  return data.shadow;
}

function startEmpty(shell: Shell, view: View): void {
  clear(shell, view);
  beginGeneration(shell, view);
}

function clear(shell: Shell, view: View): void {
  const { site } = shell;
  site.gates = [];
  shell.mode = shell.createMode(modeKindOf(view.cluster));
  site.history = [];
  site.shadow = {};
  site.discarded = [];
}

function beginGeneration(shell: Shell, view: View): void {
  const { site } = shell;
  site.generation = view.generation;
  // No earlier disk of this site took part in a generation that began after this one was new.
  if (site.joining !== view.generation) site.joining = null;
  shell.rebuild = null;
  compact(site, shell.mode);
  atEnd(site, () => {
    const requesters = [...site.snapshotRequesters];
    site.snapshotRequesters.clear();
    for (const requester of requesters) sendSnapshot(shell, requester);
  });
}

/** Serves a full sync, or defers it until this site reaches the requested generation. */
export function onCopyRequest(shell: Shell, from: SiteId, generation: number): void {
  if (generation === shell.site.generation) sendSnapshot(shell, from);
  else if (generation > shell.site.generation) shell.site.snapshotRequesters.add(from);
}

function sendSnapshot({ site, mode }: Shell, to: SiteId): void {
  const { generation } = site;
  const { epoch } = site.leadership;
  send(site, to, { type: "copy", epoch, generation, copy: mode.copy(), isReply: true }, "stream");
}

function requestSnapshot(shell: Shell, from: SiteId): void {
  const { site } = shell;
  const generation = site.view?.generation ?? 0;
  const requestedFrom = [...new Set([...(shell.rebuild?.requestedFrom ?? []), from])];
  shell.rebuild = { requestedFrom, source: from, requestedMono: site.now.mono };
  send(site, from, { type: "copy-request", generation }, "stream");
}

/** Retries a timed-out full sync with a random peer. */
export function retryCopy(shell: Shell): void {
  const { site, rebuild } = shell;
  const peers = peersOf(site);
  if (rebuild === null || site.view === null || peers.length === 0) return;
  if (site.now.mono - rebuild.requestedMono < fullSyncTimeoutMs(site)) return;
  const next = peers[site.random.below(peers.length)];
  if (next !== undefined) requestSnapshot(shell, next);
}

/** Completes a full sync. */
export function installCopy(shell: Shell, from: SiteId, message: SiteMessageOf<"copy">): void {
  const { site, rebuild } = shell;
  const { view } = site;
  if (view === null || !rebuild?.requestedFrom.includes(from) || message.generation !== view.generation)
    return;
  if (message.copy.kind !== modeKindOf(view.cluster)) return;
  const lost = shell.mode.lostTo(message.copy);
  site.work = null;
  site.gates = [];
  shell.mode = shell.createMode(message.copy.kind);
  site.shadow = {};
  shell.mode.install(message.copy);
  noteDiscarded(site, lost);
  noteCopied(site, from, message.copy);
  beginGeneration(shell, view);
  admitIfTrusted(site);
  shell.mode.onView(null);
  recordRoleChange(shell);
  beat(site, shell.mode);
}

/** Ends every open request: as unknown where it may have happened, else as failed. */
function closeRequests({ site }: Shell, why: string): void {
  for (const request of [...site.requests.values()]) giveUp(site, request, { error: "REBUILDING", why });
}
