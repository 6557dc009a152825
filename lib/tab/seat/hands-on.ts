import type { SiteId } from "../../protocol/ids";
import { type HandStep, pendingIn } from "../../protocol/lab/hand-step";
import { assignedPod } from "../../protocol/lab/seat";
import { isVotingOpen, type Voting, votingDelayMs } from "../../protocol/lab/voting";
import type { RunningSeat, SeatVoting } from "../view-model";
import type { ShownAssignment } from "./assigned-seat";
import type { SeatFeed } from "./feed";

const prompts = {
  crash: "close-tab",
  isolate: "go-offline",
  restart: "reconnect",
  heal: "reconnect",
  promote: "promote",
  op: "op",
  resolve: "resolve",
} as const;

/** The step that the lesson, or else the teacher, is waiting for. */
export function handStepOf(feed: SeatFeed, { place }: Pick<ShownAssignment, "place">): HandStep | undefined {
  const { lesson, pods } = feed.snapshot() ?? {};
  return (lesson?.act ?? pods?.find(({ id }) => id === assignedPod(place)))?.byHand;
}

/** The manual step requested of this student. An offline phone gets no messages, so it times the prompt locally. */
export function promptOf(city: SiteId, feed: SeatFeed, assigned: ShownAssignment): RunningSeat["prompt"] {
  const { offlineForMs, voting, heldOffline } = feed.snapshot()?.lesson?.act ?? {};
  const { serverAwaySince } = feed.status();
  const offline = offlineOf(feed, assigned);
  if (offline !== null && voting !== undefined) {
    if (serverAwaySince === null && heldOffline?.includes(city)) return null;
    if (!voting.offline.includes(city)) return serverAwaySince === null ? null : "reconnect";
    return offlineWindowOf(voting, feed.now() - offline.sinceMs).is === "closed" ? "reconnect" : null;
  }
  if (serverAwaySince !== null)
    return offlineForMs !== undefined && feed.now() - serverAwaySince > offlineForMs ? "reconnect" : null;
  const byHand = handStepOf(feed, assigned);
  return byHand !== undefined && pendingIn(byHand).includes(city) ? prompts[byHand.do] : null;
}

/**
 * A device is offline if it reaches neither the server nor a peer; with a peer, it is the server that is down. While
 * students are being sent offline, a site that the lab has isolated for its student counts too.
 */
export function offlineOf(feed: SeatFeed, assigned: ShownAssignment): RunningSeat["offline"] {
  const { site, operations } = assigned;
  const { serverAwaySince } = feed.status();
  const hasPeer = () => feed.isOnline() && site?.process()?.running()?.up().length;
  const act = feed.snapshot()?.lesson?.act;
  const isHandsOn = act?.offlineForMs !== undefined || handStepOf(feed, assigned)?.do === "isolate";
  const sinceMs =
    (isHandsOn ? site?.isolatedSince() : null) ??
    (serverAwaySince === null || hasPeer() ? null : serverAwaySince);
  if (sinceMs === null) return null;
  // A site that votes alone adds only its own votes to the script's, and its total survives a reload.
  const engine = act?.voting === undefined ? undefined : site?.process()?.snapshot();
  const isAlone =
    engine != null && act?.voting?.offline.includes(engine.site) && site?.isolatedSince() != null;
  const total = isAlone ? engine.keys[act?.task.key ?? ""]?.value : undefined;
  return {
    sinceMs,
    saved:
      typeof total === "number"
        ? Math.max(0, total - (act?.voting?.before ?? 0))
        : operations.savedSince(sinceMs),
  };
}

/** This seat's voting window, if the act has one. `serverMs` is the server's wall clock. */
export function seatVotingOf(
  city: SiteId,
  feed: SeatFeed,
  assigned: ShownAssignment,
  serverMs: number,
): SeatVoting | undefined {
  const voting = feed.snapshot()?.lesson?.act?.voting;
  const { place } = assigned;
  if (voting === undefined || place.part === "waiting") return undefined;
  const { is, untilMs } = voting;
  const isConnected = feed.status().server === "connected";
  const shut = {
    is: is === "closed" || is === "last-call" ? "closed" : "waiting",
    secondsLeft: null,
  } as const;
  const isAsked = place.part === "site" && voting.offline.includes(city);
  const extraMs = isAsked && is === "open" ? voting.lastCallMs : 0;
  const secondsLeft =
    untilMs === undefined ? null : secondsIn(place.openedAtMs + untilMs + extraMs - serverMs);
  if (!isAsked) return isConnected && is !== "last-call" ? { is, secondsLeft } : shut;
  const offline = offlineOf(feed, assigned);
  if (offline === null) return shut;
  if (is === "extended" && isConnected) return { is, secondsLeft: null };
  const own = offlineWindowOf(voting, feed.now() - offline.sinceMs);
  // A reloaded page starts its window again, but cannot vote for longer than the others.
  const outlastsOthers = own.is === "opening" || (own.secondsLeft ?? 0) > (secondsLeft ?? Infinity);
  return isConnected && isVotingOpen(voting) && outlastsOthers ? { is: "open", secondsLeft } : own;
}

function offlineWindowOf({ is, forMs }: Voting, awayMs: number): SeatVoting {
  const leftMs = votingDelayMs + forMs - awayMs;
  if (leftMs <= 0 || is === "closed" || is === "extended") return { is: "closed", secondsLeft: null };
  return leftMs > forMs
    ? { is: "opening", secondsLeft: secondsIn(leftMs - forMs) }
    : { is: "open", secondsLeft: secondsIn(leftMs) };
}

const secondsIn = (ms: number) => Math.max(1, Math.ceil(ms / 1000));
