import type { EngineSnapshot } from "../../cluster/engine/types";
import { haveSameKeys, isContainer } from "../../kernel/changes";
import { errorCodes } from "../../protocol/error-code";
import { votesKey } from "../../protocol/lab/holding";
import type { MissedAct } from "../../protocol/lab/seat";
import { assignedPod } from "../../protocol/lab/seat";
import type { SeatPod, SeatSnapshot } from "../../protocol/lab/seat-snapshot";
import type { ClaimReply } from "../../protocol/lab/wire";
import { seatNameOf } from "../../protocol/seat-name";
import { taskAt } from "../../teaching/lesson/task-actions";
import type { ClientSeat, RunningSeat, SeatAct, SeatView, SharedPageView, SiteSeat } from "../view-model";
import type { ShownAssignment, ShownSite } from "./assigned-seat";
import type { SeatFeed } from "./feed";
import { offlineOf, promptOf, seatVotingOf } from "./hands-on";

type CommonFields = Omit<ClientSeat, "part" | "pod" | "servedBy" | "cannotWrite">;
type SeatViewParts = {
  readonly claim: ClaimReply;
  readonly freshSeat: boolean;
  readonly feed: SeatFeed;
  readonly assigned: ShownAssignment;
  readonly missedAct: MissedAct | null;
  readonly clock: SiteSeat["clock"];
  /** The server's wall clock. */
  readonly serverMs: number;
};

const noPage: SharedPageView = {
  ready: false,
  text: "",
  lwwText: "",
  crdtRuns: [],
  lwwRuns: [],
  editors: [],
};

/** Builds the seat page's view model. Null until its site has started. */
export function seatViewOf(parts: SeatViewParts): RunningSeat | null {
  const { claim, feed, assigned, clock } = parts;
  const snapshot = feed.snapshot();
  const common = commonFieldsOf(parts);
  const serverProblem = common.server === "away" ? "The lab server is unreachable." : null;
  if (assigned.place.part === "waiting") {
    return { ...common, part: "waiting", pod: null, cannotWrite: "The first act has not started yet." };
  }
  if (assigned.site === null || assigned.place.part === "customer") {
    const city = cityIn(snapshot, claim);
    const servedBy = common.host ?? (city?.part === "site" ? city.site : (city?.servedBy ?? null));
    const cannotWrite = common.lab.frozen ? errorCodes.FROZEN : serverProblem;
    return { ...common, part: "customer", pod: assigned.place.pod, servedBy, cannotWrite };
  }
  const process = assigned.site.process();
  const engine = process?.snapshot() ?? null;
  if (process === null || engine === null) return null;
  const host = process.running();
  return {
    ...common,
    part: "site",
    pod: assigned.place.pod,
    engine,
    clock,
    state: stateOf(host),
    cannotWrite: whyNoWrite(feed, host, engine),
    dropped: { ...common.dropped, ...host?.dropped() },
    links: host?.links() ?? [],
    timeline: feed.timeline(),
    page: host?.page?.view() ?? noPage,
  };
}

/** The previous pod's view while the next site starts. It holds back the task, since no site could serve it. */
export function whileStarting(last: RunningSeat): RunningSeat {
  const act = last.act && { ...last.act, isForming: true };
  return { ...last, act, prompt: null, offline: null, cannotWrite: "This site is starting." };
}

function commonFieldsOf(parts: SeatViewParts): CommonFields {
  const { claim, freshSeat, feed, assigned, missedAct } = parts;
  const { code, title, site, city, seatId } = claim;
  const snapshot = feed.snapshot();
  const { frozen = false, locked = false } = snapshot ?? {};
  const pod = assignedPod(assigned.place);
  const podSnapshot = snapshot?.pods.find(({ id }) => id === pod) ?? null;
  const act = actOf(parts, podSnapshot);
  const { log } = assigned.operations;
  const isSinceReturn = claim.resumed && pod === assignedPod(claim.place);
  return {
    ...feed.status(),
    lab: { code, title, frozen, locked },
    site,
    city,
    seatId,
    seatName: seatNameOf(claim),
    freshSeat,
    recovery: feed.privateState().recovery,
    snapshot,
    podSnapshot,
    prompt: assigned.place.part === "site" ? promptOf(claim.site, feed, assigned) : null,
    act,
    offline: offlineOf(feed, assigned),
    missedAct,
    lostCount: feed.privateState().lost.length + (feed.privateState().moreLost ?? 0),
    tally: feed.privateState().tally,
    droppedVotes: feed.privateState().droppedVotes,
    predicted: feed.privateState().predicted,
    stopAnswers: feed.privateState().stopAnswers,
    roomSide: feed.privateState().roomSide,
    host: feed.privateState().host,
    predictions: feed.privateState().predictions,
    sideTotals: feed.privateState().sideTotals,
    serving: feed.privateState().serving,
    lossCauses: feed.privateState().causes ?? [],
    lost: feed.privateState().lost,
    ops: log.lines(),
    hasAllOps: log.isComplete() && !isSinceReturn,
    ownVotes: { saved: log.savedIncrementsOf(act?.task.key ?? votesKey), isSinceReturn },
  };
}

function cityIn(snapshot: SeatSnapshot | null, { site }: ClaimReply) {
  return snapshot?.cities.find((city) => city.site === site);
}

export function stateOf(host: ShownSite | null): SiteSeat["state"] {
  if (host === null) return "crashed";
  return host.isPaused() ? "paused" : "running";
}

/**
 * One sentence: why a write here would not be acknowledged now, nearest cause first; null when it
 * would be. While the server is away the engine may still write until its lease runs out.
 */
export function whyNoWrite(
  feed: SeatFeed,
  host: ShownSite | null,
  { cannotWrite: engine }: EngineSnapshot,
): string | null {
  const state = stateOf(host);
  if (state === "crashed") return "This site is down.";
  if (feed.isFrozen()) return errorCodes.FROZEN;
  if (state === "paused") return "This site is paused, so it cannot handle requests.";
  if (engine !== null && feed.status().server === "away") return `${engine} The lab server is unreachable.`;
  return engine;
}

/** The current act as it applies to this seat, or null. */
function actOf({ claim, feed, assigned, serverMs }: SeatViewParts, pod: SeatPod | null): SeatAct | null {
  const { answer, votes, tried, host } = feed.privateState();
  const act = feed.snapshot()?.lesson?.act ?? null;
  if (act === null) return null;
  const { id, step, question, poll, isForming } = act;
  const side = pod?.sides.find(({ cities }) => cities.includes(host ?? claim.site)) ?? null;
  return {
    id,
    step,
    task: taskAt(act.task, seatNameOf(claim)),
    isForming,
    question,
    poll,
    answer,
    votes,
    tried: tried ?? null,
    voting: seatVotingOf(claim.site, feed, assigned, serverMs),
    side: side === null ? null : { name: side.name, cities: side.cities },
  };
}

/** Comparison overrides by property name, at any depth. Other properties are compared deeply. */
const comparisonOverrides: ReadonlyMap<string, "never" | "by identity"> = new Map([
  // Gauges, which move with every heartbeat.
  ...["clock", "rttMs", "silentMs", "leaseUntilMono", "election"].map((name) => [name, "never"] as const),
  // Computed lazily. They change only with `seen` or `replication`.
  ...["merges", "receipts", "versions", "entries", "crdtEntries", "classWrites", "stamps"].map(
    (name) => [name, "never"] as const,
  ),
  // Large, and replaced whenever they change.
  ...["keys", "ops", "timeline"].map((name) => [name, "by identity"] as const),
]);

/** False if only gauges changed, since even an idle site handles ten or more heartbeats a second. */
export function isSignificantChange(shown: SeatView, built: SeatView): boolean {
  return differ(shown, built);
}

function differ(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return false;
  if (!isContainer(a) || !isContainer(b) || !haveSameKeys(a, b)) return true;
  return Object.keys(b).some((name) => {
    const how = comparisonOverrides.get(name);
    if (how === "never") return false;
    return how === "by identity" ? a[name] !== b[name] : differ(a[name], b[name]);
  });
}
