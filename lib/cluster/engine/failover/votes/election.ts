import { unreachable } from "../../../../kernel/assert";
import type { Cluster } from "../../../../protocol/cluster";
import { cityOf, describeLogPosition, seconds } from "../../../../protocol/format";
import type { SiteId } from "../../../../protocol/ids";
import { comparePositions } from "../../../../protocol/position";
import { persistMeta } from "../../journal";
import type { Shell } from "../../shell";
import { note, send, whenDurable } from "../../site";
import { adoptLeadership } from "../adopt-leadership";
import { highestEpoch, type Monitor, monitorsOf, sendDownQueries } from "./monitor";
import { pingReportOf, reportedPositionOf, type Watched } from "./watch";

/** Failover timings, scaled to the classroom (1 s heartbeat, 3 s timeout). */
export function failoverTimingsOf({ detector }: Cluster) {
  const { heartbeatMs, timeoutMs } = detector;
  return {
    /**
     * SENTINEL_MAX_DESYNC: the random start delay. Not scaled down, since latency is not either, and a split vote
     * causes a long outage.
     */
    desyncMs: heartbeatMs,
    /** An election that takes longer is given up. */
    electionMs: 2 * heartbeatMs,
    /** failover-timeout; the next attempt comes after twice as long. */
    failoverMs: 6 * timeoutMs,
  };
}

/** How many votes make a leader of `count` monitors: more than half, and at least the quorum (Sentinel). */
export function votesNeeded({ monitors }: Cluster, count: number): number {
  return monitors.majority ? Math.max(Math.floor(count / 2) + 1, monitors.quorum) : monitors.quorum;
}

/**
 * Advances the failover state machine. `isAgreed`: the primary is objectively down. `renews`: a healthy primary that
 * needs a new epoch.
 */
export function stepElection(monitor: Monitor, isAgreed: boolean, renews: SiteId | null): void {
  const { attempt, shell } = monitor;
  const { view, now, configuration, identity } = shell.site;
  if (view === null) return;
  if (attempt === null) {
    if (isAgreed || renews !== null) plan(monitor, view.cluster, isAgreed, renews);
    return;
  }
  const me = cityOf(identity.site);
  switch (attempt.phase) {
    case "waiting":
      if (!isAgreed && renews === null) monitor.attempt = null;
      else if (now.mono >= attempt.startMono) begin(monitor, isAgreed ? null : renews);
      return;
    case "election":
      if (isLate(view.cluster, attempt.sinceMono, now.mono)) {
        const got = `${attempt.votes.size} of ${monitorsOf(shell).length} votes`;
        const why = `${me}'s monitor lost the election in epoch ${attempt.epoch} with ${got}.`;
        giveUp(monitor, view.cluster, why);
      }
      return;
    case "promoting":
      if (now.mono - attempt.sinceMono > failoverTimingsOf(view.cluster).failoverMs) {
        giveUp(monitor, view.cluster, `${cityOf(attempt.candidate)} did not become primary in time.`);
      } else if (configuration?.epoch !== attempt.epoch) sendPromotion(shell, attempt);
      else monitor.attempt = null;
      return;
    default:
      unreachable(attempt);
  }
}

/** Schedules an election. A failed failover backs off for long; an epoch renewal is harmless and retries sooner. */
function plan(monitor: Monitor, cluster: Cluster, isAgreed: boolean, renews: SiteId | null): void {
  const { site } = monitor.shell;
  const { desyncMs, electionMs, failoverMs } = failoverTimingsOf(cluster);
  const { mono } = site.now;
  if (mono - monitor.triedMono <= (isAgreed ? 2 * failoverMs : electionMs)) return;
  // The monitor beside the primary asks at once, so that the others need not.
  const waitMs = isAgreed || renews !== site.identity.site ? site.random.below(desyncMs) : 0;
  monitor.attempt = { phase: "waiting", startMono: mono + waitMs };
}

function begin(monitor: Monitor, renews: SiteId | null): void {
  const { site } = monitor.shell;
  const me = site.identity.site;
  const epoch = highestEpoch(monitor) + 1;
  const { mono } = site.now;
  monitor.triedMono = mono;
  monitor.attempt = { phase: "election", epoch, sinceMono: mono, votes: new Set(), renews };
  site.vote = { epoch, leader: me };
  persistMeta(site);
  const aim = renews === null ? "to lead the failover" : `to keep ${cityOf(renews)} as primary`;
  note(site, `${cityOf(me)}'s monitor requested votes ${aim} in epoch ${epoch}.`);
  whenDurable(site, () => {
    onVote(monitor, me, epoch);
    sendDownQueries(monitor);
  });
}

/** Counts a vote for this monitor, including its own. */
export function onVote(monitor: Monitor, from: SiteId, epoch: number): void {
  const { attempt, shell } = monitor;
  const { view, now } = shell.site;
  if (attempt?.phase !== "election" || attempt.epoch !== epoch || view === null) return;
  // Check the deadline here too: the tab may have been frozen.
  if (isLate(view.cluster, attempt.sinceMono, now.mono)) return;
  const { renews, votes } = attempt;
  votes.add(from);
  const count = monitorsOf(shell).length;
  if (votes.size < votesNeeded(view.cluster, count)) return;
  if (renews === null) lead(monitor, view.cluster, epoch, `${votes.size} of ${count} monitors`);
  else {
    const reason = `${cityOf(renews)} stays primary in epoch ${epoch}, confirmed by ${votes.size} of ${count} monitors.`;
    promote(monitor, renews, epoch, reason);
  }
}

/** This monitor votes for another: its own attempt has to wait. */
export function yieldTo(monitor: Monitor, epoch: number): void {
  const { attempt } = monitor;
  if (attempt?.phase === "waiting") monitor.attempt = null;
  else if (attempt !== null && attempt.epoch < epoch) monitor.attempt = null;
  monitor.triedMono = Math.max(monitor.triedMono, monitor.shell.site.now.mono);
}

function lead(monitor: Monitor, cluster: Cluster, epoch: number, voters: string): void {
  const { site } = monitor.shell;
  const me = cityOf(site.identity.site);
  const winner = chooseReplica(monitor);
  const won = `${me}'s monitor was elected by ${voters} in epoch ${epoch}.`;
  if (winner === null) {
    giveUp(monitor, cluster, `${won} It found no replica to promote.`);
    return;
  }
  const city = cityOf(winner.site);
  note(site, `${won} It is promoting ${city}.`);
  const reach = describeLogPosition(reportedPositionOf(winner));
  const reason = `${city} was elected by ${voters} in epoch ${epoch}. It had the newest reachable log (${reach}).`;
  promote(monitor, winner.site, epoch, reason);
}

function promote(monitor: Monitor, candidate: SiteId, epoch: number, reason: string): void {
  const sinceMono = monitor.shell.site.now.mono;
  const promoting = { phase: "promoting", epoch, sinceMono, candidate, reason } as const;
  monitor.attempt = promoting;
  sendPromotion(monitor.shell, promoting);
}

/** Picks among ready, recently seen replicas: longest log, then lowest id (Sentinel's order). */
function chooseReplica({ shell, watch }: Monitor): Watched | null {
  const { site } = shell;
  const freshMs = 5 * (site.view?.cluster.detector.heartbeatMs ?? 0);
  const own = { ...watch.of(site.identity.site), report: pingReportOf(shell) };
  const fresh = watch.all().filter((one) => !one.down && site.now.mono - one.lastContactMono <= freshMs);
  const candidates = [...fresh, own].filter(({ report }) => report?.ready === true && !report.leads);
  const sorted = candidates.sort(
    (a, b) => comparePositions(reportedPositionOf(b), reportedPositionOf(a)) || (a.site < b.site ? -1 : 1),
  );
  return sorted[0] ?? null;
}

type Order = { readonly candidate: SiteId; readonly epoch: number; readonly reason: string };

function sendPromotion(shell: Shell, { candidate, epoch, reason }: Order): void {
  const { site } = shell;
  if (candidate === site.identity.site) acceptPromotion(shell, epoch, reason);
  else send(site, candidate, { type: "promote", epoch, reason }, "replication");
}

function isLate(cluster: Cluster, sinceMono: number, mono: number): boolean {
  return mono - sinceMono > failoverTimingsOf(cluster).electionMs;
}

function giveUp(monitor: Monitor, cluster: Cluster, why: string): void {
  const { site } = monitor.shell;
  const { electionMs, failoverMs } = failoverTimingsOf(cluster);
  const isRenewal = monitor.attempt?.phase === "election" && monitor.attempt.renews !== null;
  const waitMs = isRenewal ? electionMs : 2 * failoverMs;
  note(site, `${why} The next attempt is in ${seconds(waitMs)}.`);
  monitor.attempt = null;
  monitor.triedMono = site.now.mono;
}

/** What this monitor is doing about the primary, in one sentence; null while there is nothing to do. */
export function describeAttempt({ attempt }: Monitor): string | null {
  if (attempt === null) return null;
  if (attempt.phase === "waiting") return "It is about to ask the other monitors for their votes.";
  if (attempt.phase === "promoting") return `It is promoting ${cityOf(attempt.candidate)}.`;
  return `It is requesting votes in epoch ${attempt.epoch} and has ${attempt.votes.size}.`;
}

/** A monitor that says it was elected makes this site primary. No proof is asked for, as in Redis. */
export function acceptPromotion(shell: Shell, epoch: number, reason: string): void {
  const { site } = shell;
  if (epoch <= Math.max(site.leadership.epoch, site.epochAtStart)) return;
  if (shell.rebuild !== null || site.joining !== null) return;
  adoptLeadership(shell, { epoch, primary: site.identity.site, reason });
}
