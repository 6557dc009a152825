import { every, type Timing } from "../../lib/cluster/net/timing";
import { cityOf, listOf, seconds } from "../../lib/protocol/format";
import type { SiteId } from "../../lib/protocol/ids";
import type { TraceBody } from "../../lib/protocol/trace";
import type { SeatState } from "../lab/state";

/**
 * In a blackout the lab server has lost every student's site at once, as it does when it sleeps, restarts or drops off
 * the network. That says nothing about the sites, so failure detection and the lesson wait until they are back.
 */
export type Blackout = {
  readonly recordContact: (site: SiteId) => void;
  readonly isOn: () => boolean;
  /** How long it has lasted so far; 0 if there is none. */
  readonly forMs: () => number;
  /** The sites that have yet to reconnect. Empty unless there is a blackout. */
  readonly awaited: () => readonly SiteId[];
  readonly close: () => void;
};

type BlackoutOptions = {
  readonly timing: Timing;
  /** The seats that run this pod's sites. */
  readonly seats: () => readonly SeatState[];
  readonly isRestart: boolean;
  /** A site that is unheard for this long has missed a heartbeat. */
  readonly silenceMs: () => number;
  readonly isConnected: (site: SiteId) => boolean;
  /** A student who runs no site is connected. */
  readonly hasClients: () => boolean;
  /** Its silence is explained: it has been stopped, or asked to go offline. */
  readonly isExcused: (site: SiteId) => boolean;
  /** Its page was last in the background, as it is when a phone locks. */
  readonly isHidden: (site: SiteId) => boolean;
  /** It was already absent when the server stopped. */
  readonly wasAbsent: (site: SiteId) => boolean;
  readonly record: (body: TraceBody) => void;
  readonly onChange: () => void;
};

/** `aloneMs` is the last time at which no client was connected, or else when the wait was noticed. */
type Wait = { readonly fromMs: number; readonly sites: readonly SiteId[]; untilMs: number; aloneMs: number };

const tickMs = 100;
/** How long the others get once one student is back: a failed attempt to connect takes 5 s, and a slow phone needs more. */
const graceMs = 10_000;
/** How long bots wait for a class of which nobody returns. Without bots, nobody is kept waiting. */
const botsWaitMs = 60_000;
/** Heartbeats that were queued during the blackout arrive together, on a connection that the tab may have given up. */
const steadyMs = 500;

export function createBlackout(options: BlackoutOptions): Blackout {
  const { timing, seats, silenceMs, isExcused } = options;
  /** Each site's latest unbroken run of messages. */
  const contacts = new Map<SiteId, { readonly firstMs: number; readonly lastMs: number }>();
  const lastMsOf = (site: SiteId) => contacts.get(site)?.lastMs ?? -Infinity;
  const isHeard = (site: SiteId) => options.isConnected(site) && timing.now() - lastMsOf(site) <= silenceMs();
  const isBack = (site: SiteId) =>
    isHeard(site) && lastMsOf(site) - (contacts.get(site)?.firstMs ?? 0) >= steadyMs;
  const students = () => seats().flatMap(({ site, isBot }) => (isBot ? [] : site));
  let tickedMs = timing.now();
  let wait: Wait | null = null;
  /** When the latest silence that `noticeSilence` has judged began. */
  let judgedMs = -Infinity;
  if (options.isRestart) begin(tickedMs, students());

  function begin(fromMs: number, sites: readonly SiteId[]): void {
    if (sites.length > 0) wait = { fromMs, sites, untilMs: Infinity, aloneMs: timing.now() };
  }

  function awaited(): readonly SiteId[] {
    const isExpected = (site: SiteId) => contacts.has(site) || !options.wasAbsent(site);
    return (wait?.sites ?? []).filter(
      (site) => students().includes(site) && isExpected(site) && !isExcused(site) && !isBack(site),
    );
  }

  /** The students whose heartbeats were on time until `atMs`. */
  const presentAt = (atMs: number) =>
    students().filter(
      (site) => contacts.has(site) && atMs - lastMsOf(site) <= silenceMs() && !isExcused(site),
    );

  /** A student who goes silent alone has failed, even if the other sites are all bots. */
  function noticeSilence(): void {
    if (students().some(isHeard)) return;
    const lastMs = Math.max(...students().map(lastMsOf));
    // Each silence is judged once, or paused sites would look lost between being resumed and their next heartbeat.
    if (lastMs <= judgedMs) return;
    judgedMs = lastMs;
    const lost = presentAt(lastMs);
    if (lost.length > 1 && !lost.every(options.isHidden)) begin(lastMs, lost);
  }

  function end({ fromMs, sites }: Wait): void {
    const [forMs, late] = [timing.now() - fromMs, awaited()];
    const away = seats().flatMap(({ site, isBot }) =>
      late.includes(site) || (isBot && !isHeard(site)) ? site : [],
    );
    wait = null;
    for (const site of sites) if (!isHeard(site)) contacts.delete(site);
    const rest = late.length === 0 ? "" : ` It no longer waits for ${listOf(late.map(cityOf))}.`;
    const text = `The lab server waited ${seconds(forMs)} for its sites to reconnect.${rest}`.slice(0, 500);
    options.record({ kind: "note", text, blackout: { forMs, away } });
  }

  function endIfDue(open: Wait): void {
    const hasBots = seats().some(({ site, isBot }) => isBot && isHeard(site));
    const leftMs = students().some(isBack) ? graceMs : hasBots ? botsWaitMs : Infinity;
    open.untilMs = Math.min(open.untilMs, timing.now() + leftMs);
    // A lost client looks connected until its ping times out, which is sooner than the grace period ends.
    if (!options.hasClients()) open.aloneMs = timing.now();
    const dueMs = Math.min(open.untilMs, open.aloneMs + graceMs);
    if (awaited().length === 0 || timing.now() >= dueMs) end(open);
  }

  function tick(): void {
    const [before, lastTickMs] = [wait, tickedMs];
    tickedMs = timing.now();
    if (tickedMs - lastTickMs > silenceMs())
      begin(wait?.fromMs ?? lastTickMs, [...new Set([...(wait?.sites ?? []), ...presentAt(lastTickMs)])]);
    else if (wait === null) noticeSilence();
    else endIfDue(wait);
    if (wait !== before) options.onChange();
  }

  return {
    recordContact(site) {
      const lastMs = timing.now();
      const firstMs = isHeard(site) ? contacts.get(site)?.firstMs : undefined;
      contacts.set(site, { firstMs: firstMs ?? lastMs, lastMs });
    },
    isOn: () => wait !== null,
    forMs: () => (wait === null ? 0 : timing.now() - wait.fromMs),
    awaited,
    close: every(timing, tickMs, tick),
  };
}
