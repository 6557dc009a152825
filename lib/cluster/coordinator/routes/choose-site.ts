import { unreachable } from "../../../kernel/assert";
import { runningBalancers } from "../../../protocol/balancers";
import { everySiteWrites, monitorsIn } from "../../../protocol/deciders";
import { errorCodes } from "../../../protocol/error-code";
import { cityOf } from "../../../protocol/format";
import type { SessionId, SiteId } from "../../../protocol/ids";
import type { View } from "../../../protocol/view";
import { type Choice, fromHome, noRoute, type RoutingEnvironment } from "./environment";
import { gslb } from "./health";
import type { Routing } from "./state";

type RouteRequest = { readonly session: SessionId; readonly nowMs: number; readonly isRead: boolean };

/** Picks the site for a request. A `sticky` session stays with its site until that becomes unreachable. */
export function choose(routing: Routing, view: View, request: RouteRequest): Choice {
  const { route, session: guarantees } = view.cluster;
  // Requests that a balancer forwarded before it crashed still complete.
  if (runningBalancers(view.cluster, routing.environment.crashedBalancers?.()) === 0)
    return noRoute("NO_BALANCER", errorCodes.NO_BALANCER);
  if (route === "sticky" || !guarantees.includes("sticky")) return byRoute(routing, view, request);
  return stick(routing, view, request.session, () => byRoute(routing, view, request));
}

function byRoute(routing: Routing, view: View, { session, nowMs, isRead }: RouteRequest): Choice {
  const { environment, checks, dns } = routing;
  const { route } = view.cluster;
  switch (route) {
    case "primary":
      return everySiteWrites(view.cluster.mode)
        ? firstOf(environment, fromHome(view, session, environment))
        : reach(environment, primaryOf(routing, view));
    case "local":
      return firstOf(environment, fromHome(view, session, environment));
    case "round-robin":
      return inTurn(routing, view.members);
    case "sticky":
      return stick(routing, view, session, () => inTurn(routing, view.members));
    case "latency":
      return firstOf(environment, byDelay(environment, view, session));
    case "gslb": {
      const answer = () => {
        const near = byDelay(environment, view, session);
        return near.find(checks.isUp) ?? near[0] ?? null;
      };
      return dns.choose(session, { answer, ttlMs: gslb.ttlMs, nowMs }, environment);
    }
    case "ask-monitors":
      return askMonitors(view, environment, "first");
    case "ask-most-monitors":
      return askMonitors(view, environment, "most");
    default:
      break;
  }
  if ("dnsTtlMs" in route) {
    // Round-robin DNS: if every site takes writes, the name resolves to each in turn, alive or not.
    const answer = () =>
      everySiteWrites(view.cluster.mode) ? (nextInTurn(routing, view.members)[0] ?? null) : view.primary;
    return dns.choose(session, { answer, ttlMs: route.dnsTtlMs, nowMs }, environment);
  }
  if ("proxyCheckMs" in route) {
    const up = view.members.filter((isRead && route.spreadsReads ? routing.readChecks : checks).isUp);
    return up.length > 0
      ? inTurn(routing, up)
      : noRoute("NO_PRIMARY", "No site passes the proxy's health checks.");
  }
  return unreachable(route);
}

/**
 * The site behind the virtual IP: the view's primary, or, where peers take the address from each other, the last
 * one that announced it.
 */
function primaryOf({ vip }: Routing, { cluster, primary }: View): SiteId | null {
  return cluster.mode === "active-passive" && cluster.failover === "peer" ? (vip ?? primary) : primary;
}

function reach({ isConnected }: RoutingEnvironment, site: SiteId | null): Choice {
  if (site === null) return noRoute("NO_PRIMARY", "No site is primary at the moment.");
  return isConnected(site) ? { site } : noRoute("SITE_DOWN", `The primary, ${cityOf(site)}, is unreachable.`);
}

/** Clients that learn only by trying (`isHealthy`) start again with the first site once all have failed. */
function firstOf({ isConnected, isHealthy }: RoutingEnvironment, sites: readonly SiteId[]): Choice {
  const site = isHealthy === undefined ? sites.find(isConnected) : (sites.find(isHealthy) ?? sites[0]);
  return site === undefined ? noRoute("SITE_DOWN", "No site can be reached.") : { site };
}

/** Rotates over the usable sites only. Skipping a dead one in its turn would double its successor's share. */
function inTurn(routing: Routing, sites: readonly SiteId[]): Choice {
  const { environment } = routing;
  const usable = sites.filter(environment.isHealthy ?? environment.isConnected);
  return firstOf(environment, nextInTurn(routing, usable.length > 0 ? usable : sites));
}

function nextInTurn(routing: Routing, sites: readonly SiteId[]): readonly SiteId[] {
  const start = routing.turn % Math.max(1, sites.length);
  routing.turn += 1;
  return [...sites.slice(start), ...sites.slice(0, start)];
}

function stick(
  { stickySites, environment }: Routing,
  view: View,
  session: SessionId,
  chooseNew: () => Choice,
): Choice {
  const pinned = stickySites.get(session);
  const isThere = environment.isHealthy ?? environment.isConnected;
  if (pinned !== undefined && view.members.includes(pinned) && isThere(pinned)) return { site: pinned };
  const choice = chooseNew();
  if (choice.site !== null) stickySites.set(session, choice.site);
  return choice;
}

function byDelay(environment: RoutingEnvironment, view: View, session: SessionId): readonly SiteId[] {
  const { home: city, delayMs } = environment;
  const near = fromHome(view, session, environment);
  const [home] = near;
  if (home === undefined || city !== undefined) return near;
  return view.members.toSorted((a, b) => delayMs(home, a) - delayMs(home, b));
}

/**
 * Asks the monitors for the primary. `first` trusts the first answer, like Redis Sentinel clients; `most` needs a
 * majority and takes the highest epoch.
 */
function askMonitors(
  { members, cluster }: View,
  { probe, isConnected }: RoutingEnvironment,
  policy: "first" | "most",
): Choice {
  const monitors = monitorsIn({ members, cluster });
  const all = monitors.flatMap((site) => probe(site)?.configured ?? []);
  const answers = policy === "first" ? all.slice(0, 1) : all;
  const needed = policy === "first" ? 1 : Math.floor(monitors.length / 2) + 1;
  if (answers.length < needed)
    return noRoute(
      "NO_PRIMARY",
      `Only ${answers.length} of ${monitors.length} monitors responded, and the client needs ${needed}.`,
    );
  const named = answers.filter(({ primary }) => primary !== null);
  const site = named.toSorted((a, b) => b.epoch - a.epoch)[0]?.primary ?? null;
  if (site === null) return noRoute("NO_PRIMARY", "No reachable monitor knows of a primary.");
  return isConnected(site)
    ? { site }
    : noRoute("SITE_DOWN", `The monitors still point to ${cityOf(site)}, which is unreachable.`);
}
