import type { SiteId } from "../../protocol/ids";
import { pendingIn } from "../../protocol/lab/lesson";
import type { RunningSeat, SeatAct } from "../view-model";
import type { ShownAssignment } from "./assigned-seat";
import type { SeatFeed } from "./feed";

const prompts = {
  crash: "close-tab",
  isolate: "go-offline",
  restart: "reconnect",
  heal: "reconnect",
} as const;

/** The manual step requested of this student. An offline phone gets no messages, so it times the prompt locally. */
export function promptOf(city: SiteId, feed: SeatFeed): SeatAct["prompt"] {
  const { byHand, offlineForMs } = feed.snapshot()?.lesson?.act ?? {};
  const { serverAwaySince } = feed.status();
  if (serverAwaySince !== null)
    return offlineForMs !== undefined && feed.now() - serverAwaySince > offlineForMs ? "reconnect" : null;
  return byHand !== undefined && pendingIn(byHand).includes(city) ? prompts[byHand.do] : null;
}

/**
 * A device is offline if it reaches neither the server nor a peer; with a peer, it is the server that is down. In an
 * act that sends students offline, a site that the lab has isolated for its student counts too.
 */
export function offlineOf(feed: SeatFeed, { site, operations }: ShownAssignment): RunningSeat["offline"] {
  const { serverAwaySince } = feed.status();
  const hasPeer = () => feed.isOnline() && site?.process()?.running()?.up().length;
  const isHandsOn = feed.snapshot()?.lesson?.act?.offlineForMs !== undefined;
  const sinceMs =
    (isHandsOn ? site?.isolatedSince() : null) ??
    (serverAwaySince === null || hasPeer() ? null : serverAwaySince);
  return sinceMs === null ? null : { sinceMs, saved: operations.savedSince(sinceMs) };
}
