import type { Flight } from "@/lib/cluster/runtime/flights";
import { seconds } from "@/lib/protocol/format";
import type { PodSiteSnapshot } from "@/lib/protocol/lab/snapshot";
import { roleTerm } from "@/lib/protocol/primary-term";

/** Messages, oldest first, and the clock against which they are drawn. */
export type MessageTraffic = {
  readonly flights: readonly Flight[];
  readonly nowMs: number;
  /** When a recording will next be rendered. Messages up to then are scheduled now. */
  readonly untilMs: number;
  /** 0 while paused. */
  readonly speed: number;
};

/** The eye cannot follow a message that takes under 100 ms, so it is drawn as if it took longer. */
export const travelMsOf = ({ tookMs }: Flight) => (tookMs < 100 ? 400 : tookMs);
/** How long a lost message rests at the cut, and a still picture prefers news to keep-alives. */
export const lingerMs = 1000;

export const shownMsOf = (flight: Flight) => (flight.isLost ? lingerMs : travelMsOf(flight));

export function movingFlights({ flights, nowMs, untilMs }: MessageTraffic): readonly Flight[] {
  return flights.filter((flight) => flight.sentMs <= untilMs && nowMs < flight.sentMs + shownMsOf(flight));
}

/** The last message on each wire. A recent write hides the chatter that follows it, or nobody could read it. */
export function lastFlights(
  { flights, nowMs }: MessageTraffic,
  wireOf: (flight: Flight) => string,
): readonly Flight[] {
  const rank = ({ sentMs, isRoutine, kind }: Flight) =>
    sentMs + (isRoutine ? 0 : kind === "write" ? 2 : 1) * lingerMs;
  const sent = flights.filter(({ sentMs }) => sentMs <= nowMs).sort((a, b) => rank(a) - rank(b));
  return [...new Map(sent.map((flight) => [wireOf(flight), flight])).values()];
}

/** `share` is how much of the timeout has passed. */
type Timer = { readonly share: number; readonly text: string };

/** The time since a site's last heartbeat arrived. Only the coordinator says whether that is too long. */
export function failureTimerOf(
  { id, isDeclaredDead }: Pick<PodSiteSnapshot, "id" | "isDeclaredDead">,
  { flights, nowMs }: MessageTraffic,
  timeoutMs: number,
): Timer {
  const heard = flights.findLast(
    ({ from, to, isLost, sentMs, tookMs }) =>
      from === id && to === "coordinator" && !isLost && sentMs + tookMs <= nowMs,
  );
  if (heard === undefined) return { share: 0, text: nowMs < timeoutMs ? "" : "no heartbeat" };
  if (heard.kind === "release") return { share: 0, text: "said goodbye" };
  const silentMs = nowMs - heard.sentMs - heard.tookMs;
  const share = Math.min(1, silentMs / timeoutMs);
  if (share <= 1 / 2) return { share, text: "" };
  return isDeclaredDead ? { share: 1, text: "timed out" } : { share, text: `${seconds(silentMs)} silent` };
}

/** A leader steps down without sending anything, so its role stands in for its timer until its next message. */
export function electionTimerOf(
  { id, role }: Pick<PodSiteSnapshot, "id" | "role">,
  { flights, nowMs }: MessageTraffic,
): Timer {
  const last = flights.findLast(
    ({ from, election, sentMs }) => from === id && election !== undefined && sentMs <= nowMs,
  );
  if (!last?.election) return { share: 0, text: last ? roleTerm(role, "consensus") : "" };
  const leftMs = Math.max(0, last.sentMs + last.election.leftMs - nowMs);
  const share = 1 - leftMs / last.election.fullMs;
  return { share, text: share > 1 / 2 ? `${seconds(leftMs)} left` : "" };
}
