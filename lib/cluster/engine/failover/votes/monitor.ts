import { monitorsIn } from "../../../../protocol/deciders";
import type { SiteId } from "../../../../protocol/ids";
import { isNamedPrimary } from "../../heartbeat";
import type { Shell } from "../../shell";
import { record, send } from "../../site";
import type { PauseGuard } from "../pause-guard";
import { createWatch, type PingReport, pingReportOf, type Watch } from "./watch";

/** What a monitor is doing to replace a primary that is objectively down, or to give one a new epoch. */
type Attempt =
  | { readonly phase: "waiting"; readonly startMono: number }
  | {
      readonly phase: "election";
      readonly epoch: number;
      readonly sinceMono: number;
      readonly votes: Set<SiteId>;
      /** The healthy primary to re-elect in this epoch; null for a failover. */
      readonly renews: SiteId | null;
    }
  | {
      readonly phase: "promoting";
      readonly epoch: number;
      readonly sinceMono: number;
      readonly candidate: SiteId;
      readonly reason: string;
    };

/** Another monitor's latest reply on whether the primary `about` is down. */
type Answer = { readonly mono: number; readonly about: SiteId; readonly down: boolean };

/** A monitor's volatile state. Its vote and configuration live in `site`, which is journalled. */
export type Monitor = {
  readonly shell: Shell;
  readonly pauseGuard: PauseGuard;
  readonly watch: Watch;
  readonly startedMono: number;
  readonly answers: Map<SiteId, Answer>;
  /** The highest epoch in any message received. */
  maxEpochReceived: number;
  /** When it last pinged everybody. */
  roundMono: number;
  /** When the primary began reporting another role, as after a restart; otherwise null. */
  restartedMono: number | null;
  /** True while enough monitors agree that the primary is down. */
  isAgreed: boolean;
  attempt: Attempt | null;
  /** When it last started or abandoned an election, or voted for another monitor. Back-off counts from here. */
  triedMono: number;
};

export function createMonitor(shell: Shell, pauseGuard: PauseGuard): Monitor {
  return {
    shell,
    pauseGuard,
    watch: createWatch(shell, pauseGuard),
    startedMono: shell.site.now.mono,
    answers: new Map(),
    maxEpochReceived: 0,
    roundMono: Number.NEGATIVE_INFINITY,
    restartedMono: null,
    isAgreed: false,
    attempt: null,
    triedMono: Number.NEGATIVE_INFINITY,
  };
}

export function heartbeatMs({ shell }: Monitor): number {
  return shell.site.view?.cluster.detector.heartbeatMs ?? 1000;
}

/** The sites that run a monitor: the first of the list. */
export function monitorsOf({ site }: Shell): readonly SiteId[] {
  return site.view === null ? [] : monitorsIn(site.view);
}

export function isMonitor(shell: Shell): boolean {
  return monitorsOf(shell).includes(shell.site.identity.site);
}

/** The primary in this monitor's configuration. */
export function watchedPrimary({ shell }: Monitor): SiteId | null {
  return shell.site.configuration?.primary ?? null;
}

export function highestEpoch({ shell, maxEpochReceived }: Monitor): number {
  const { vote, configuration, leadership, epochSeen } = shell.site;
  return Math.max(maxEpochReceived, vote?.epoch ?? 0, configuration?.epoch ?? 0, leadership.epoch, epochSeen);
}

/** The epoch in which this monitor asks for votes now; null when it asks for none. */
function askingEpoch({ attempt }: Monitor): number | null {
  return attempt?.phase === "election" ? attempt.epoch : null;
}

/** Fraction of the timeout that an isolated Redis Cluster primary waits after regaining a majority. */
const pauseShare = 1 / 3;

/**
 * `fencing: majority`: a primary may act for one timeout after pings from most monitors. After a partition it pauses
 * first, so that it learns of any failover. Returns the ping handler.
 */
export function createMajorityLease(shell: Shell): (from: SiteId) => void {
  const { site } = shell;
  const lastContactMono = new Map<SiteId, number>();
  /** When the majority was regained; null unless waiting to resume. */
  let backMono: number | null = null;
  return (from) => {
    const { beats, now, view } = site;
    lastContactMono.set(from, now.mono);
    if (view?.cluster.fencing.includes("majority") !== true || !isNamedPrimary(site)) return;
    const monitors = monitorsOf(shell);
    const { timeoutMs } = view.cluster.detector;
    const latest = monitors
      .map((each) =>
        each === site.identity.site ? now.mono : (lastContactMono.get(each) ?? Number.NEGATIVE_INFINITY),
      )
      .sort((a, b) => b - a);
    const until = (latest[monitors.length >> 1] ?? Number.NEGATIVE_INFINITY) + timeoutMs;
    if (until <= now.mono) return;
    const isExpired = beats.leaseUntil === null || beats.leaseUntil <= now.mono;
    backMono = isExpired ? (backMono ?? now.mono) : null;
    if (backMono !== null && now.mono - backMono < timeoutMs * pauseShare) return;
    backMono = null;
    beats.leaseUntil = Math.max(until, beats.leaseUntil ?? until);
  };
}

/** Subjectively down: silent for too long, or it says itself that it is no primary, as after a restart. */
export function isDown(monitor: Monitor, primary: SiteId): boolean {
  const { site } = monitor.shell;
  if (primary !== site.identity.site && monitor.watch.of(primary).down) return true;
  if (monitor.restartedMono === null) return false;
  const { timeoutMs } = site.view?.cluster.detector ?? { timeoutMs: 0 };
  return site.now.mono - monitor.restartedMono >= timeoutMs + 2 * heartbeatMs(monitor);
}

/** The primary's latest self-report. */
export function primaryReportOf({ shell, watch }: Monitor, primary: SiteId): PingReport | null {
  return primary === shell.site.identity.site ? pingReportOf(shell) : watch.of(primary).report;
}

export function noticeRestart(monitor: Monitor, primary: SiteId): void {
  const { site } = monitor.shell;
  const report = primaryReportOf(monitor, primary);
  // A founder that never led is in the epoch in which its generation began, or in which the disks were lost.
  const epoch = Math.max(site.configuration?.epoch ?? 0, site.generationSince, site.epochAtStart);
  // In a later epoch it may follow a successor, or have restarted before this monitor heard of its re-election.
  const hasSuccessor = report !== null && report.epoch > epoch && (report.primary ?? primary) !== primary;
  const hasSteppedDown = report !== null && !report.leads && !hasSuccessor;
  monitor.restartedMono = hasSteppedDown ? (monitor.restartedMono ?? site.now.mono) : null;
}

/** Asks every other monitor whether the primary is down, and for its vote while this one wants votes. */
export function sendDownQueries(monitor: Monitor): void {
  const { site } = monitor.shell;
  const about = watchedPrimary(monitor);
  if (about === null) return;
  const asking = askingEpoch(monitor);
  const fields = { about, epoch: asking ?? highestEpoch(monitor), candidate: asking !== null };
  for (const peer of monitorsOf(monitor.shell)) {
    if (peer !== site.identity.site) send(site, peer, { type: "down-query", ...fields }, "replication");
  }
}

/** Objectively down: enough monitors say so, though not at the same instant. */
export function isAgreedDown(monitor: Monitor, primary: SiteId): boolean {
  const { site } = monitor.shell;
  const count = countDown(monitor, primary);
  const quorum = site.view?.cluster.monitors.quorum ?? Number.POSITIVE_INFINITY;
  const isAgreed = count > 0 && count >= quorum;
  if (isAgreed && !monitor.isAgreed) {
    const total = monitorsOf(monitor.shell).length;
    const evidence = `It is objectively down: ${count} of ${total} monitors cannot reach it, and the quorum is ${quorum}.`;
    record(site, { kind: "detect", target: primary, state: "dead", evidence });
  }
  monitor.isAgreed = isAgreed;
  return isAgreed;
}

function countDown(monitor: Monitor, primary: SiteId): number {
  if (!isDown(monitor, primary)) return 0;
  const { shell, answers } = monitor;
  const { mono } = shell.site.now;
  const fresh = [...answers].filter(
    ([from, answer]) =>
      answer.down &&
      answer.about === primary &&
      monitorsOf(shell).includes(from) &&
      mono - answer.mono <= 5 * heartbeatMs(monitor),
  );
  return 1 + fresh.length;
}
