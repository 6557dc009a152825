import { cityOf, seconds } from "../../../protocol/format";
import type { SiteId } from "../../../protocol/ids";
import { founderTerm } from "../../../protocol/primary-term";
import type { SiteMessage, SiteMessageOf } from "../../../protocol/site/message";
import type { View } from "../../../protocol/view";
import { isNamedPrimary, leads } from "../heartbeat";
import { persistMeta } from "../journal";
import { isInitialView, type Leadership, needsNewEpoch, outranks, resumesAfterRestart } from "../leadership";
import type { Shell } from "../shell";
import { isFirstIncarnation, note, peersOf, send, whenDurable } from "../site";
import type { DeciderPart, MonitorView, SiteOpinion } from "../types";
import {
  adoptLeadership,
  assumePrimary,
  bootstrapPrimary,
  founderOf,
  hasLostEpochLog,
  keepActing,
  resumeAsPrimary,
} from "./adopt-leadership";
import type { PauseGuard } from "./pause-guard";
import {
  acceptPromotion,
  describeAttempt,
  failoverTimingsOf,
  onVote,
  stepElection,
  yieldTo,
} from "./votes/election";
import {
  createMajorityLease,
  createMonitor,
  heartbeatMs,
  isAgreedDown,
  isDown,
  isMonitor,
  type Monitor,
  monitorsOf,
  noticeRestart,
  primaryReportOf,
  sendDownQueries,
  watchedPrimary,
} from "./votes/monitor";
import { type PingReport, pingReportOf, type Watched } from "./votes/watch";

/**
 * Sentinel-style failover. The first sites each run a monitor; all sites answer pings and adopt the configuration
 * with the highest epoch. A replaced primary is only demoted some seconds after it becomes reachable again.
 */
export function createVotes(shell: Shell, pauseGuard: PauseGuard): DeciderPart {
  const { site } = shell;
  const monitor = createMonitor(shell, pauseGuard);
  const onMonitorPing = createMajorityLease(shell);
  return {
    show: () => (isMonitor(shell) ? show(monitor) : null),
    onView(before) {
      bootstrapPrimary(shell, before);
      if (before === null) resumeAsPrimary(shell);
      if (!isMonitor(shell)) return;
      initialConfiguration(monitor, before);
      publish(monitor);
    },
    onMessage(from, message) {
      if (message.type === "ping") {
        onMonitorPing(from);
        send(site, from, { type: "pong", ...pingReportOf(shell) }, "replication");
        return;
      }
      if (message.type === "pong" && isMonitor(shell)) onPong(monitor, from, message);
      if (monitorsOf(shell).includes(from)) onMonitor(monitor, from, message);
    },
    onTick() {
      if (isMonitor(shell) && site.view?.phase === "serving" && !pauseGuard.isTilted()) tick(monitor);
    },
  };
}

/** Handles messages that only monitors may send. */
function onMonitor(monitor: Monitor, from: SiteId, message: SiteMessage): void {
  const { shell } = monitor;
  if (message.type === "promote") acceptPromotion(shell, message.epoch, message.reason);
  else if (message.type === "configuration") onConfiguration(monitor, message);
  else if (message.type === "down-query" && isMonitor(shell)) onDownQuery(monitor, from, message);
  else if (message.type === "down-answer" && isMonitor(shell)) onDownAnswer(monitor, from, message);
}

function onPong(monitor: Monitor, from: SiteId, report: PingReport): void {
  monitor.watch.onPong(from, report);
  monitor.maxEpochReceived = Math.max(monitor.maxEpochReceived, report.epoch);
  adopt(monitor, from, report);
  demoteStrayPrimary(monitor, monitor.watch.of(from), report);
}

function tick(monitor: Monitor): void {
  const { shell, watch } = monitor;
  const { site } = shell;
  watch.checkTimeouts();
  if (site.now.mono - monitor.roundMono >= heartbeatMs(monitor)) round(monitor);
  const primary = watchedPrimary(monitor);
  if (primary === null || site.view === null) return;
  noticeRestart(monitor, primary);
  const isAgreed = isAgreedDown(monitor, primary);
  stepElection(monitor, isAgreed, isRenewable(monitor, primary) ? primary : null);
  if (site.view.cluster.detector.kind !== "monitors") return;
  site.peers = watch.all().map(({ site: name, down }) => ({ site: name, state: down ? "dead" : "alive" }));
}

/** Once per heartbeat: pings all sites, publishes the configuration and queries peers if the primary is down. */
function round(monitor: Monitor): void {
  const { shell, watch } = monitor;
  const { now, identity } = shell.site;
  monitor.roundMono = now.mono;
  keepActing(shell);
  watch.ping();
  const own = pingReportOf(shell);
  adopt(monitor, identity.site, own);
  demoteStrayPrimary(monitor, watch.of(identity.site), own);
  publish(monitor);
  const primary = watchedPrimary(monitor);
  if (primary !== null && isDown(monitor, primary)) sendDownQueries(monitor);
}

/**
 * True if a healthy primary needs a new epoch, after a configuration change or a lost disk. Its own monitor cannot
 * act on a lost disk, having lost its votes too.
 */
function isRenewable(monitor: Monitor, primary: SiteId): boolean {
  const { view, configuration, identity } = monitor.shell.site;
  const report = primaryReportOf(monitor, primary);
  if (configuration === null || report?.epoch !== configuration.epoch || isDown(monitor, primary))
    return false;
  // After an unfinished failover, a site can be in a later epoch with no primary. It rejects the current epoch as stale.
  const isAheadWithoutPrimary = ({ site, report: own }: Watched) =>
    own !== null && own.epoch > configuration.epoch && !own.leads && (own.primary ?? site) === site;
  if (report.leads)
    return needsNewEpoch(view, configuration) || monitor.watch.all().some(isAheadWithoutPrimary);
  const isNamed = report.primary === primary && primary !== identity.site;
  return isNamed && report.ready && resumesAfterRestart(view);
}

function show(monitor: Monitor): MonitorView {
  const { shell, pauseGuard, watch } = monitor;
  const opinions = watch.all().map((one) => {
    return { site: one.site, state: opinionOf(monitor, one), silentMs: watch.silentMs(one) };
  });
  return { vote: shell.site.vote, tilted: pauseGuard.isTilted(), opinions, doing: describeAttempt(monitor) };
}

function opinionOf(monitor: Monitor, { site, down }: Watched): SiteOpinion["state"] {
  if (!down) return "up";
  return monitor.isAgreed && site === watchedPrimary(monitor) ? "agreed-down" : "down";
}

/**
 * Heartbeats for which a stray primary is left alone, and writes are still lost: four publish periods of two
 * each (Redis Sentinel, with a heartbeat of 1 s).
 */
const strayBeats = 4 * 2;

/** Demotes a replaced primary once it has been reachable for `strayBeats` heartbeats. */
function demoteStrayPrimary(monitor: Monitor, watched: Watched, report: PingReport): void {
  const { shell, pauseGuard } = monitor;
  const { site } = shell;
  const { configuration } = site;
  const isStray = report.leads && configuration !== null && watched.site !== configuration.primary;
  watched.strayMono = isStray ? (watched.strayMono ?? site.now.mono) : null;
  if (watched.strayMono === null || configuration?.primary == null) return;
  const sinceMs = site.now.mono - watched.strayMono;
  if (sinceMs < strayBeats * heartbeatMs(monitor) || pauseGuard.isTilted()) return;
  const { epoch, primary } = configuration;
  const reason = `${cityOf(primary)} is the primary in epoch ${epoch}. ${cityOf(watched.site)} still acted as the primary of epoch ${report.epoch} for ${seconds(sinceMs)} after reconnecting.`;
  if (watched.site === site.identity.site) applyToSite(shell, { epoch, primary, reason }, true);
  else {
    const order = { type: "configuration", epoch, primary, reason, converts: true } as const;
    send(site, watched.site, order, "replication");
  }
}

/** Grants one vote per epoch, to the first requester, and persists it before replying. */
function onDownQuery(
  monitor: Monitor,
  from: SiteId,
  { about, epoch, candidate }: SiteMessageOf<"down-query">,
): void {
  const { shell, pauseGuard } = monitor;
  const { site } = shell;
  const me = site.identity.site;
  monitor.maxEpochReceived = Math.max(monitor.maxEpochReceived, epoch);
  const mayVote = candidate && !pauseGuard.isTilted() && !mayHaveLostVote(monitor);
  if (mayVote && epoch > Math.max(site.vote?.epoch ?? 0, site.configuration?.epoch ?? 0)) {
    site.vote = { epoch, leader: from };
    yieldTo(monitor, epoch);
    persistMeta(site);
    note(site, `${cityOf(me)}'s monitor voted for ${cityOf(from)}'s in epoch ${epoch}.`);
  }
  const down = pauseGuard.isTilted() ? null : isDown(monitor, about) && about === watchedPrimary(monitor);
  const { vote } = site;
  whenDurable(site, () => send(site, from, { type: "down-answer", about, down, vote }, "replication"));
}

/** A monitor that lost its disk may already have voted, so it abstains until earlier elections have expired. */
function mayHaveLostVote({ shell: { site }, startedMono }: Monitor): boolean {
  if (site.view === null || isFirstIncarnation(site) || site.vote !== null) return false;
  return site.now.mono - startedMono < 2 * failoverTimingsOf(site.view.cluster).electionMs;
}

function onDownAnswer(
  monitor: Monitor,
  from: SiteId,
  { about, down, vote }: SiteMessageOf<"down-answer">,
): void {
  const { site } = monitor.shell;
  if (down === null) monitor.answers.delete(from);
  else monitor.answers.set(from, { mono: site.now.mono, about, down });
  monitor.maxEpochReceived = Math.max(monitor.maxEpochReceived, vote?.epoch ?? 0);
  if (vote?.leader === site.identity.site) onVote(monitor, from, vote.epoch);
}

/** Before anything was decided the primary is the one that was configured, as in a Sentinel's own file. */
function initialConfiguration(monitor: Monitor, before: View | null): void {
  const { site } = monitor.shell;
  const { view, leadership } = site;
  const isNew = before !== null && view !== null && isInitialView(view, before);
  if (view === null || (site.configuration !== null && !isNew)) return;
  const founder = founderOf(view);
  const reason =
    founder === null ? "" : `${cityOf(founder)} was configured as ${founderTerm(view.generation)}.`;
  if (leadership.primary !== null) site.configuration = leadership;
  else if (view.primary !== null) {
    site.configuration = { epoch: view.epoch, primary: view.primary, reason: view.reason };
  } else site.configuration = { epoch: 0, primary: founder, reason };
  beginWatching(monitor);
  // A reset restarts a crashed founder. Clear its silence, or it would be replaced at once and leave two primaries.
  if (founder !== null) monitor.watch.forget(founder);
}

function onConfiguration(
  monitor: Monitor,
  { epoch, primary, reason, converts }: SiteMessageOf<"configuration">,
): void {
  const { shell } = monitor;
  const claim = { epoch, primary, reason };
  if (isMonitor(shell)) configure(monitor, claim);
  applyToSite(shell, claim, converts);
}

/** Updates the configuration when a site reports being primary in a later epoch, or wins a tie. */
function adopt(monitor: Monitor, from: SiteId, { leads: isLeading, epoch }: PingReport): void {
  const { site } = monitor.shell;
  if (!isLeading) return;
  const isOwn = from === site.identity.site;
  const reason = isOwn ? site.leadership.reason : `${cityOf(from)} has become primary in epoch ${epoch}.`;
  if (configure(monitor, { epoch, primary: from, reason })) publish(monitor);
}

/** Broadcasts this monitor's configuration. */
function publish({ shell }: Monitor): void {
  const { site } = shell;
  const { configuration } = site;
  if (configuration === null || configuration.primary === null || configuration.epoch === 0) return;
  const { epoch, primary, reason } = configuration;
  const message = { type: "configuration", epoch, primary, reason, converts: false } as const;
  for (const peer of peersOf(site)) send(site, peer, message, "replication");
  applyToSite(shell, configuration, false);
}

/** Applies a configuration to the monitor if it outranks the current one, and returns whether it did. */
function configure(monitor: Monitor, next: Leadership): boolean {
  const { site } = monitor.shell;
  const { configuration } = site;
  // Ignore an older generation's configuration: it would outrank the founder's epoch 0.
  if (next.epoch < site.generationSince) return false;
  if (configuration !== null && !outranks(next, configuration, site.view?.members ?? [])) return false;
  site.configuration = next;
  beginWatching(monitor);
  persistMeta(site);
  return true;
}

/** Resets the failover state for a newly configured primary. */
function beginWatching(monitor: Monitor): void {
  monitor.answers.clear();
  monitor.restartedMono = null;
  monitor.isAgreed = false;
  monitor.attempt = null;
  monitor.triedMono = Number.NEGATIVE_INFINITY;
}

/** Applies a configuration to the site. A primary yields only if `converts` is set or fencing is on. */
function applyToSite(shell: Shell, claim: Leadership, converts: boolean): void {
  const { site } = shell;
  const { leadership, view } = site;
  const me = site.identity.site;
  if (claim.epoch === leadership.epoch && claim.primary === me && isNamedPrimary(site)) {
    if (!leads(site) && !hasLostEpochLog(site)) assumePrimary(shell);
    return;
  }
  if (!outranks(claim, leadership, view?.members ?? [])) return;
  const isFenced = view?.cluster.fencing.some((level) => level === "epoch" || level === "majority") ?? false;
  if (leads(site) && !converts && !isFenced) return;
  const forgotten = `${cityOf(me)} restarted after being the primary in epoch ${claim.epoch}. It is waiting for the monitors.`;
  adoptLeadership(shell, claim.primary === me ? { ...claim, primary: null, reason: forgotten } : claim);
}
