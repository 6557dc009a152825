import type { ClusterHistory } from "../../lib/analysis/history/cluster/history";
import { every, type Timing } from "../../lib/cluster/net/timing";
import type { Json } from "../../lib/kernel/json";
import type { SiteId } from "../../lib/protocol/ids";
import type { SeatState } from "../lab/state";
import { type Blackout, createBlackout } from "./blackout";
import type { Connections } from "./connections";
import type { PodTrace } from "./pod-trace";

/** Tracks which tabs the server can really reach, regardless of injected faults, and traces each absence. */
export type Reachability = {
  /** A heartbeat or a trace batch arrived from the site. */
  readonly recordContact: (site: SiteId) => void;
  readonly recordPause: (site: SiteId, isConfirmed: boolean) => void;
  readonly connected: (site: SiteId) => void;
  /** `reason` is Socket.IO's. */
  readonly disconnected: (site: SiteId, reason: string) => void;
  /** A heartbeat is overdue, so what the site last reported may no longer hold. */
  readonly isOverdue: (site: SiteId) => boolean;
  /** The last contact with an overdue site, from which its absence will be dated. */
  readonly silentSinceMs: (site: SiteId) => number | undefined;
  /** Sites that may be running unheard: they fell silent, dropped out without a goodbye, or have only just reconnected. */
  readonly unseen: () => readonly SiteId[];
  readonly unreachable: () => readonly SiteId[];
  /** The site has only just come back, so its first heartbeat may still be on its way. */
  readonly isReturning: (site: SiteId) => boolean;
  readonly blackout: Pick<Blackout, "isOn" | "forMs" | "awaited">;
  readonly close: () => void;
};

type ReachabilityOptions = {
  readonly connections: Connections;
  readonly timing: Timing;
  readonly trace: Pick<PodTrace, "record" | "nowMs">;
  /** The seats that run this pod's sites. */
  readonly seats: () => readonly SeatState[];
  readonly hasClients: () => boolean;
  readonly heartbeatMs: () => number;
  readonly isPaused: (site: SiteId) => boolean;
  /** Null until the trace from before a server restart has been read. */
  readonly recorded: () => ClusterHistory | null;
  /** The act has asked this site's student to close the tab or go offline. */
  readonly isAskedAway: (site: SiteId) => boolean;
  readonly isHidden: (site: SiteId) => boolean;
  readonly onChange: () => void;
};

/** Silence is counted in ticks rather than by the clock, so that a stalled server blames no tab. */
const tickMs = 250;
const overdueHeartbeats = 1.5;
const unreachableHeartbeats = 3;
/** Hidden tabs cannot keep a shorter interval. */
const minHeartbeatMs = 1_000;

export function createReachability(options: ReachabilityOptions): Reachability {
  const { connections, trace } = options;
  const lastContact = new Map<SiteId, { readonly atMs: number; ticks: number }>();
  /** The incarnation that each site last connected with: returning with the same one means that it kept running. */
  const incarnations = new Map(options.seats().map(({ site, incarnation }) => [site, incarnation]));
  const away = new Map<SiteId, "stopped" | "lost">();
  const returns = new Map<SiteId, { readonly untilMs: number; readonly keptRunning: boolean }>();
  const isReturning = (site: SiteId) => trace.nowMs() < (returns.get(site)?.untilMs ?? 0);
  const isReconnecting = (site: SiteId) => isReturning(site) && returns.get(site)?.keptRunning === true;
  /** A pause explains a tab's silence only if the tab received it. */
  const unconfirmedPauses = new Set<SiteId>();
  const isPaused = (site: SiteId) => options.isPaused(site) && !unconfirmedPauses.has(site);
  /** The seats as they were when this server process opened the pod; null once they have been accounted for. */
  let inherited: readonly SeatState[] | null = options.seats();
  const isRestart = options.recorded() === null;
  const openedMs = trace.nowMs();
  const stopTicking = every(options.timing, tickMs, tick);
  const heartbeatMs = () => Math.max(minHeartbeatMs, options.heartbeatMs());
  const wasAbsent = (site: SiteId) =>
    options
      .recorded()
      ?.absences()
      .some((absence) => absence.site === site && absence.toMs === null) === true;
  const blackout = createBlackout({
    ...options,
    isRestart,
    wasAbsent,
    silenceMs: () => overdueHeartbeats * heartbeatMs(),
    isConnected: (site) => connections.at(site)?.sockets.coordination !== undefined,
    isExcused: (site) =>
      away.get(site) === "stopped" ||
      isPaused(site) ||
      options.isAskedAway(site) ||
      options.recorded()?.knownCondition().crashed.has(site) === true,
    record: (body) => trace.record("coordinator", body),
  });

  function record(verb: string, fields: Json): void {
    trace.record("coordinator", { kind: "fault", verb, fields, cause: "accident" });
    options.onChange();
  }

  function markUnreachable(site: SiteId, reason: string, silentSinceMs: number | null): void {
    if (away.has(site)) return;
    // A closing page disconnects its namespace. A transport also closes when a proxy or the network fails.
    away.set(site, reason.endsWith("namespace disconnect") || isPaused(site) ? "stopped" : "lost");
    if (silentSinceMs === null) record("crash", { site, reason });
    else record("isolate", { site, reason, sinceMs: silentSinceMs });
  }

  function markReachable(site: SiteId, before = incarnations.get(site)): void {
    unconfirmedPauses.delete(site);
    const tab = connections.at(site);
    if (tab?.sockets.control === undefined) return;
    incarnations.set(site, tab.incarnation);
    if (!away.delete(site)) return;
    const keptRunning = tab.incarnation === before;
    returns.set(site, {
      untilMs: trace.nowMs() + unreachableHeartbeats * options.heartbeatMs(),
      keptRunning,
    });
    if (keptRunning) record("reconnect", { site, reason: "contact restored" });
    else record("restart", { site });
  }

  function missedHeartbeats(site: SiteId): number {
    const ticks = lastContact.get(site)?.ticks ?? 0;
    return ticks === 0 ? 0 : ((ticks - 1) * tickMs) / heartbeatMs();
  }

  const isOverdue = (site: SiteId) => missedHeartbeats(site) >= overdueHeartbeats;

  /** A bot runs inside the lab server, so its silence means that the server is busy, and not that it has left. */
  const isBot = (site: SiteId) => options.seats().some((seat) => seat.site === site && seat.isBot);

  function tick(): void {
    for (const [site, contact] of lastContact) {
      const sendsHeartbeats = connections.at(site)?.sockets.coordination !== undefined && !isPaused(site);
      contact.ticks = sendsHeartbeats ? contact.ticks + 1 : 0;
      if (missedHeartbeats(site) >= unreachableHeartbeats && !isBot(site))
        markUnreachable(site, "no heartbeat", contact.atMs);
    }
    if (inherited !== null && !blackout.isOn()) accountFor(inherited);
  }

  /** Begins the absences of students who have not connected and, after a server restart, ends those of the others. */
  function accountFor(seats: readonly SeatState[]): void {
    const recorded = options.recorded();
    if (recorded === null) return;
    inherited = null;
    for (const { site, incarnation } of seats) {
      if (away.has(site)) continue;
      if (wasAbsent(site)) {
        away.set(site, "lost");
        markReachable(site, incarnation);
      } else if (!isBot(site) && connections.at(site) === null)
        markUnreachable(
          site,
          isRestart ? "did not reconnect after a server restart" : "away since the act started",
          recorded.reports.serverOutages.at(-1)?.fromMs ?? openedMs,
        );
    }
  }

  return {
    recordContact(site) {
      lastContact.set(site, { atMs: trace.nowMs(), ticks: 0 });
      blackout.recordContact(site);
      markReachable(site);
    },
    recordPause(site, isConfirmed) {
      if (isConfirmed) unconfirmedPauses.delete(site);
      else unconfirmedPauses.add(site);
    },
    connected(site) {
      const contact = lastContact.get(site);
      // The tab gave up its old connection before the server had noticed anything.
      if (contact !== undefined && isOverdue(site)) markUnreachable(site, "no heartbeat", contact.atMs);
      lastContact.delete(site);
      markReachable(site);
    },
    disconnected(site, reason) {
      markUnreachable(
        site,
        reason,
        reason === "ping timeout" ? (lastContact.get(site)?.atMs ?? trace.nowMs()) : null,
      );
      lastContact.delete(site);
    },
    isOverdue,
    silentSinceMs: (site) => (isOverdue(site) ? lastContact.get(site)?.atMs : undefined),
    unseen: () =>
      options
        .seats()
        .flatMap(({ site }) =>
          isOverdue(site) || away.get(site) === "lost" || isReconnecting(site) ? [site] : [],
        ),
    unreachable: () =>
      away.size === 0 ? [] : options.seats().flatMap(({ site }) => (away.has(site) ? [site] : [])),
    isReturning,
    blackout,
    close() {
      stopTicking();
      blackout.close();
    },
  };
}
