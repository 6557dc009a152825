import type { EngineSnapshot } from "../../engine/types";
import { haveSameKeys, isContainer } from "../../kernel/changes";
import { taskAt } from "../../lesson/task-actions";
import { errorCodes } from "../../protocol/error-code";
import type { SiteId } from "../../protocol/ids";
import type { MissedAct } from "../../protocol/lab/seat";
import type { SeatPod, SeatSnapshot } from "../../protocol/lab/seat-snapshot";
import type { ClaimReply } from "../../protocol/lab/wire";
import type { ClientSeat, RunningSeat, SeatAct, SeatView, SharedPageView, SiteSeat } from "../view-model";
import type { AssignedSeat } from "./assigned-seat";
import type { SeatFeed } from "./feed";
import { offlineOf, promptOf } from "./hands-on";
import type { TabSite } from "./tab-site";

type CommonFields = Omit<ClientSeat, "part" | "pod" | "servedBy" | "cannotWrite">;
type SeatViewParts = {
  readonly claim: ClaimReply;
  readonly freshSeat: boolean;
  readonly news: SeatFeed;
  readonly here: AssignedSeat;
  readonly missedAct: MissedAct | null;
  readonly clock: SiteSeat["clock"];
};

const noPage: SharedPageView = { ready: false, text: "", lwwText: "", editors: [] };

/** Builds the seat page's view model. Null until its site has started. */
export function seatViewOf(parts: SeatViewParts): RunningSeat | null {
  const { claim, news, here, clock } = parts;
  const picture = news.picture();
  const common = commonFieldsOf(parts);
  const cannotAsk = common.server === "away" ? "The lab server is unreachable." : null;
  if (here.place.part === "waiting") {
    return { ...common, part: "waiting", pod: null, cannotWrite: "The first act has not started yet." };
  }
  if (here.site === null || here.place.part === "customer") {
    const servedBy = cityIn(picture, claim)?.servedBy ?? null;
    const cannotWrite = common.lab.frozen ? errorCodes.FROZEN : cannotAsk;
    return { ...common, part: "customer", pod: here.place.pod, servedBy, cannotWrite };
  }
  const process = here.site.process();
  const engine = process?.snapshot() ?? null;
  if (process === null || engine === null) return null;
  const host = process.running();
  return {
    ...common,
    part: "site",
    pod: here.place.pod,
    engine,
    clock,
    state: stateOf(host),
    cannotWrite: whyNoWrite(news, host, engine),
    dropped: { ...common.dropped, ...host?.dropped() },
    links: host?.links() ?? [],
    story: news.story(),
    page: host?.page.view() ?? noPage,
  };
}

function commonFieldsOf({ claim, freshSeat, news, here, missedAct }: SeatViewParts): CommonFields {
  const { code, title, site, city, seatId } = claim;
  const picture = news.picture();
  const { frozen = false, locked = false } = picture ?? {};
  const pod = here.place.part === "waiting" ? null : here.place.pod;
  const podPicture = picture?.pods.find(({ id }) => id === pod) ?? null;
  return {
    ...news.shown(),
    lab: { code, title, frozen, locked },
    site,
    city,
    seatId,
    freshSeat,
    picture,
    podPicture,
    act: actOf(site, podPicture, news),
    offline: offlineOf(news, here),
    missedAct,
    lostCount: news.word().lost.length + (news.word().moreLost ?? 0),
    lost: news.word().lost,
    ops: here.operations.lines(),
    hasAllOps: here.operations.hasAllLines() && !(claim.resumed && here.place === claim.place),
  };
}

function cityIn(picture: SeatSnapshot | null, { site }: ClaimReply) {
  return picture?.cities.find((city) => city.site === site);
}

export function stateOf(host: TabSite | null): SiteSeat["state"] {
  if (host === null) return "crashed";
  return host.isPaused() ? "paused" : "running";
}

/**
 * One sentence: why a write here would not be acknowledged now, nearest cause first; null when it
 * would be. While the server is away the engine may still write until its lease runs out.
 */
export function whyNoWrite(
  news: SeatFeed,
  host: TabSite | null,
  { cannotWrite: engine }: EngineSnapshot,
): string | null {
  const state = stateOf(host);
  if (state === "crashed") return "This site is down.";
  if (news.isFrozen()) return errorCodes.FROZEN;
  if (state === "paused") return "This site is paused, so it cannot handle requests.";
  if (engine !== null && news.shown().server === "away") return `${engine} The lab server is unreachable.`;
  return engine;
}

/** The current act as it applies to this city, or null. */
function actOf(city: SiteId, pod: SeatPod | null, news: SeatFeed): SeatAct | null {
  const { answer, tried } = news.word();
  const act = news.picture()?.lesson?.act ?? null;
  if (act === null) return null;
  const { id, step, question, isForming } = act;
  const side = pod?.sides.find(({ cities }) => cities.includes(city)) ?? null;
  return {
    id,
    step,
    task: taskAt(act.task, city),
    isForming,
    question,
    answer,
    tried: tried ?? null,
    prompt: promptOf(city, news),
    side: side === null ? null : { name: side.name, cities: side.cities },
  };
}

/** Comparison overrides by property name, at any depth. Other properties are compared deeply. */
const comparisonOverrides: ReadonlyMap<string, "never" | "by identity"> = new Map([
  // Gauges, which move with every heartbeat.
  ...["clock", "rttMs", "silentMs", "leaseUntilMono"].map((name) => [name, "never"] as const),
  // Computed lazily. They change only when `seen` does.
  ...["merges", "receipts", "versions"].map((name) => [name, "never"] as const),
  // Large, and replaced whenever they change.
  ...["keys", "ops", "story"].map((name) => [name, "by identity"] as const),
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
