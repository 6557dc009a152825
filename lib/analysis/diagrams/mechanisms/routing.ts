/** Where the students' writes were going at one moment, and what sent them there. */

import { driverOf } from "../../../cluster/presets/drivers";
import { runningBalancers } from "../../../protocol/balancers";
import type { Cluster } from "../../../protocol/cluster";
import { everySiteWrites } from "../../../protocol/deciders";
import type { MechanismOf } from "../../../protocol/lab/mechanism";
import { cityOfSeat } from "../../../protocol/seat-name";
import { areSevered, type Condition, conditionAt, stalledMs, stopOf } from "../../history/cluster/conditions";
import { stillTryingMs } from "../../results/rerouting";
import type { RoutedWrite } from "../../results/routed-writes";
import type { Picture, RunRecord } from "./picture";

type Routing = MechanismOf<"routing">;
type Votes = NonNullable<Routing["counter"]>["votes"];
type Sources = Pick<RunRecord, "history" | "judge" | "routedWrites" | "cluster">;

const maxSites = 3;
const maxVotes = 8;

/** Null for a route that the picture cannot draw, or clients that are spread over too many sites. */
export function routingAt(sources: Sources, atMs: number, isLive: boolean): Routing | null {
  const views = sources.history.views().filter((each) => each.atMs <= atMs);
  const view = views.at(-1);
  const cluster = view?.cluster ?? sources.cluster;
  const condition = conditionAt(sources.history.conditions(), atMs);
  const router = routerOf(cluster, condition);
  if (view === undefined || router === null) return null;
  const bySeat = new Map<string, RoutedWrite[]>();
  for (const write of sources.routedWrites.until(atMs)) {
    const own = bySeat.get(write.seat) ?? [];
    own.push(write);
    bySeat.set(write.seat, own);
  }
  const trying = [...bySeat.values()].filter((own) => atMs - (own.at(-1)?.call.atMs ?? 0) <= stillTryingMs);
  const isMultiWriter = everySiteWrites(cluster.mode);
  function stateOf(site: string): Routing["sites"][number]["state"] {
    const stop = stopOf(condition, site);
    if (stop === "crashed" || stop === "closed" || stop === "fenced") return "down";
    if (stop !== null || areSevered(condition, site, "coordinator")) return "unreachable";
    return isMultiWriter ? "active" : site === view?.primary ? "primary" : "replica";
  }
  const isAway = (site: string) => ["down", "unreachable"].includes(stateOf(site));
  const isShut = router.is === "balancers" && router.down === router.all;
  // Under DNS a client is drawn at its site. One in a failed site's own city may be offline with it, as in `rerouting`.
  const isDrawn = ({ 0: first }: readonly RoutedWrite[]) =>
    router.is !== "dns" ||
    !view.members.some((site) => isAway(site) && site === cityOfSeat(first?.seat ?? ""));
  const clients = groupsOf(trying.filter(isDrawn), atMs, (site) => isShut || isAway(site)).filter(
    ({ site }) => site !== null || router.is !== "dns",
  );
  const primaries = isMultiWriter ? [] : [...new Set(views.map(({ primary }) => primary).reverse())];
  const involved = [...primaries.filter(Boolean).slice(0, 2), ...clients.map(({ site }) => site)];
  const isSmall = view.members.length <= (isMultiWriter ? maxSites : 2);
  // The first primary keeps the top row.
  const first = primaries.findLast(Boolean);
  const drawn = view.members
    .filter((site) => isSmall || involved.includes(site))
    .sort((a, b) => Number(b === first) - Number(a === first));
  if (drawn.length > maxSites) return null;
  const counter = router.is === "none" && counterOf(sources, [...bySeat.values()], trying, isLive);
  return {
    kind: "routing",
    atMs,
    router: router.is === "dns" ? { ...router, pointsTo: view.primary } : router,
    sites: drawn.map((site) => ({ site, state: stateOf(site) })),
    otherReplicas: view.members.filter((site) => !drawn.includes(site) && stateOf(site) === "replica").length,
    clients,
    moved: trying.filter((own) => new Set(own.flatMap((write) => savedAt(write) ?? [])).size > 1).length,
    ...(counter && { counter }),
  };
}

function routerOf(cluster: Cluster, { injected }: Condition): Routing["router"] | null {
  const route = driverOf(cluster).route ?? cluster.route;
  const all = runningBalancers({ route });
  if (all !== null) return { is: "balancers", all, down: Math.min(all, injected.crashedBalancers ?? 0) };
  if (everySiteWrites(cluster.mode)) return { is: "none" };
  if (route === "primary") return { is: "virtual-ip" };
  return typeof route === "object" && "dnsTtlMs" in route
    ? { is: "dns", ttlMs: route.dnsTtlMs, pointsTo: null }
    : null;
}

const savedAt = ({ end }: RoutedWrite) => (end?.kind === "ok" ? end.servedBy : null);

/** A write that gets no answer names no site, so its client counts at the one that last answered it. */
function groupsOf(
  trying: readonly (readonly RoutedWrite[])[],
  atMs: number,
  isAway: (site: string) => boolean,
): Routing["clients"] {
  const groups = new Map<string, Routing["clients"][number]>();
  const endOf = (write?: RoutedWrite) => (write?.end && write.end.atMs <= atMs ? write.end : undefined);
  for (const own of trying) {
    const latest = own.findLast((write) => endOf(write) || atMs - write.call.atMs > stalledMs);
    if (latest === undefined) continue;
    const site = endOf(own.findLast((write) => endOf(write)?.servedBy))?.servedBy ?? null;
    const isServed = endOf(latest)?.kind === "ok" && site !== null && !isAway(site);
    const name = `${site} ${isServed}`;
    groups.set(name, { site, isServed, count: (groups.get(name)?.count ?? 0) + 1 });
  }
  return [...groups.values()];
}

/** One client with a counter of its own: its latest votes while live, and afterwards those around its first move. */
function counterOf(
  { judge }: Sources,
  all: readonly (readonly RoutedWrite[])[],
  trying: readonly (readonly RoutedWrite[])[],
  isLive: boolean,
): Routing["counter"] {
  const keys = new Set(all.flat().map(({ call }) => call.f === "increment" && call.key));
  if (keys.has(false) || keys.size !== all.length) return undefined;
  const lost = new Set<string>(judge.lost().map(({ op }) => op));
  const votesOf = (own: readonly RoutedWrite[]) =>
    own.flatMap(({ end }) =>
      end?.kind === "ok" && typeof end.value === "number"
        ? { site: end.servedBy, total: end.value, isLost: lost.has(end.id) }
        : [],
    );
  const candidates = trying.map(votesOf).filter((each) => each.length > 0);
  const firstMoveIn = (votes: Votes) => votes.findIndex(({ site }) => site !== votes[0]?.site);
  const firstLossIn = (votes: Votes) => votes.findIndex(({ isLost }) => isLost);
  const losers = isLive ? [] : candidates.filter((each) => firstLossIn(each) >= 0);
  // A move can also overwrite earlier votes, which is harder to follow.
  const votes = losers.find((each) => firstLossIn(each) >= firstMoveIn(each)) ?? losers[0] ?? candidates[0];
  if (votes === undefined) return undefined;
  const firstMove = firstMoveIn(votes);
  const from = Math.max(0, isLive || firstMove < 0 ? votes.length - maxVotes : firstMove - maxVotes / 2);
  const missing = all.map(votesOf).map((each) => Math.max(0, each.length - (each.at(-1)?.total ?? 0)));
  return {
    votes: votes.slice(from, from + maxVotes),
    missingInClass: missing.reduce((sum, count) => sum + count, 0),
  };
}

/** The routes at the act's last write or, if a DNS cache held clients back after a failover, halfway through their wait. */
function routingOf(run: RunRecord): Routing | null {
  const endMs = run.routedWrites.until(run.endMs - 1).at(-1)?.call.atMs ?? 0;
  const last = routingAt(run, endMs, false);
  if (last === null || last.clients.length === 0) return null;
  if (last.router.is !== "dns") return last;
  const { pointsTo } = last.router;
  const backMs = run.rerouting.read(run.endMs, pointsTo)?.outage.firstOkMs;
  const promotedMs = run.history.promotions().findLast(({ site }) => site === pointsTo)?.atMs;
  return backMs && promotedMs ? routingAt(run, (promotedMs + backMs) / 2, false) : last;
}

export const routingPicture: Picture = { label: "How clients are routed", draw: routingOf };
