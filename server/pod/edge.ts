import type { RoutingEnvironment, SelfReport } from "../../lib/cluster/coordinator/routes/environment";
import { createFaultPipe, type FaultPipe } from "../../lib/cluster/net/fault";
import type { Timing } from "../../lib/cluster/net/timing";
import type { ClientOperation, ClientRequest } from "../../lib/cluster/runtime/clients";
import { createEdgeClients } from "../../lib/cluster/runtime/edge-clients";
import {
  type FaultState,
  isSevered,
  type LinkCondition,
  linkCondition,
  noFaults,
} from "../../lib/protocol/faults";
import { cityOf } from "../../lib/protocol/format";
import type { OpId, SessionId, SiteId } from "../../lib/protocol/ids";
import { clientTimeoutMs } from "../../lib/protocol/limits";
import { type Outcome, outcomeSchema, unserved } from "../../lib/protocol/operation";
import { authorOf, cityOfSeat } from "../../lib/protocol/seat-name";
import { createSessionTokens, type SessionTokens } from "../../lib/protocol/session-token";
import type { View } from "../../lib/protocol/view";
import { clientPathOf } from "../../lib/simulator/scenario/client-path";
import { delayMs } from "../catalogue";
import type { ServerClock } from "../clock";
import type { PlaneSocket } from "./connections";
import type { PodTrace } from "./pod-trace";
import { createRequestWindow } from "./request-window";

/** Routes requests from external clients to the pod's sites, over links with injected faults. */
export type Edge = {
  /**
   * Routes one operation from a client in `home` (null: no location). Resolves to its outcome within the client
   * timeout.
   */
  readonly run: (operation: ClientOperation, home: SiteId | null) => Promise<Outcome>;
  /** Consistency tokens of server-driven sessions, whether routed or run directly at a site. */
  readonly sessions: SessionTokens;
  /** Where a city's students last sent a write, which that site may have forwarded. */
  readonly entryOf: (city: string) => SiteId | undefined;
  readonly setFaults: (faults: FaultState) => void;
  /** Announces a new primary to the clients that can reach it. */
  readonly announce: (site: SiteId) => void;
  /** Supplies a new view. Clients adopt it only once they can reach the coordinator. */
  readonly setView: (view: View) => void;
  /** The site's edge socket has closed. Its in-flight operations end as `unknown`. */
  readonly disconnected: (site: SiteId) => void;
  readonly close: () => void;
};

type EdgeOptions = {
  readonly sites: readonly SiteId[];
  readonly clock: ServerClock;
  readonly trace: PodTrace;
  readonly socketAt: (site: SiteId) => PlaneSocket<"edge"> | null;
  /** Health check: the site's self-reported role, while its heartbeats reach the coordinator. */
  readonly ask: (site: SiteId) => SelfReport | null;
  /** The same for clients who can reach the site, even where the coordinator cannot. */
  readonly checkHealthNearby: (site: SiteId) => SelfReport | null;
  /** Whether the act has students write at their own city's site. */
  readonly isTaskLocal: () => boolean;
  /** The city itself or, under local routing, the site that the map joins it to. */
  readonly siteServing: (city: SiteId) => SiteId | null;
};

export function createEdge(options: EdgeOptions): Edge {
  const { sites, clock, trace, socketAt } = options;
  const tokens = createSessionTokens(() => clock.now());
  let faults = noFaults;
  const links = createEdgeLinks({
    sites,
    timing: clock,
    socketAt,
    onAnswer: (home, opId, outcome) => clientPools.of(home).answer(opId, outcome),
  });
  const clientPools = createEdgeClients({
    portsOf: (home) => ({
      timing: clock,
      timeoutMs: clientTimeoutMs,
      retry: false,
      tokens,
      record: (body) => trace.record("edge", body),
      around: surroundingsOf(home),
      directSiteOf: (session) => home && ownSiteOf(home, session),
      carry(site, request) {
        noteRouted(site, request);
        links.carry(home, site, request);
      },
    }),
    // Clients in a site's city share its link to the coordinator. All others use the edge's.
    canReachCity: (home) => !isSevered(faults, "coordinator", sites.includes(home) ? home : "edge"),
  });

  /** A student gets the same answers as the classmate who runs their site, and is routed only while it is out of reach. */
  function ownSiteOf(home: SiteId, session: SessionId): SiteId | null {
    const site = options.isTaskLocal() && authorOf(session) !== null ? options.siteServing(home) : null;
    if (site === null || (site !== home && !isOpen(home, site))) return null;
    return socketAt(site) !== null && options.checkHealthNearby(site) !== null ? site : null;
  }

  function surroundingsOf(home: SiteId | null): RoutingEnvironment {
    const ask = (site: SiteId) => (home === null ? options.ask(site) : options.checkHealthNearby(site));
    return {
      ...(home !== null && { home }),
      isConnected: (site) => socketAt(site) !== null && (home === null || !isPulled(home, site)),
      probe: (site) => (isOpen(home, site) && socketAt(site) !== null ? ask(site) : null),
      delayMs,
      crashedBalancers: () => faults.crashedBalancers ?? 0,
    };
  }

  const conditionsOf = (home: SiteId | null, site: SiteId) =>
    (["there", "back"] as const).map((heading) => links.condition(home, site, heading));
  const isPulled = (home: SiteId, site: SiteId) => conditionsOf(home, site).some(({ pulled }) => pulled);
  /** True if no injected fault keeps a health check from the site. */
  const isOpen = (home: SiteId | null, site: SiteId) =>
    conditionsOf(home, site).every(({ cut, pulled }) => !cut && !pulled);

  /** The sites that have had a request since the view last changed. */
  let reached = new Set<SiteId>();
  const entries = new Map<string, SiteId>();
  let newestView: View | null = null;

  function propagateView(): void {
    if (newestView === null) return;
    clientPools.publishView(newestView);
    if (isSevered(faults, "coordinator", "edge")) return;
    reached = new Set();
    clientPools.of(null).setView(newestView);
  }

  /** Records the first request to each site under a view: the moment at which traffic has moved there. */
  function noteRouted(site: SiteId, request: ClientRequest): void {
    const seat = authorOf(request.session);
    if (seat !== null && request.op.f !== "get") entries.set(cityOfSeat(seat), site);
    if (reached.has(site)) return;
    reached.add(site);
    const size = JSON.stringify(request).length;
    trace.record("edge", { kind: "recv", from: "edge", to: site, msg: `client ${request.opId}`, size });
  }

  return {
    run: (operation, home) => new Promise((resolve) => clientPools.of(home).run(operation, resolve)),
    sessions: tokens,
    entryOf: (city) => entries.get(city),
    announce(site) {
      if (isOpen(null, site)) clientPools.of(null).announce(site);
      for (const [home, cityClients] of clientPools.cities())
        if (isOpen(home, site)) cityClients.announce(site);
    },
    setFaults(next) {
      faults = next;
      links.setFaults(next);
      propagateView();
    },
    setView(next) {
      newestView = next;
      propagateView();
    },
    disconnected(site) {
      clientPools.of(null).lost(site);
      for (const [, cityClients] of clientPools.cities()) cityClients.lost(site);
    },
    close() {
      links.close();
      clientPools.close();
    },
  };
}

/** The client-to-site links, with injected faults. */
type EdgeLinks = {
  /** Sends a request from the client's city, or from the edge itself if `home` is null. */
  readonly carry: (home: SiteId | null, site: SiteId, request: ClientRequest) => void;
  /** The current condition of the link between a city and a site. */
  readonly condition: (home: SiteId | null, site: SiteId, heading: "there" | "back") => LinkCondition;
  readonly setFaults: (faults: FaultState) => void;
  readonly close: () => void;
};

type Answer = { readonly opId: OpId; readonly outcome: Outcome };
/** One client-to-site link: `there` carries requests and `back` carries responses. */
type Link = { readonly there: FaultPipe<ClientRequest>; readonly back: FaultPipe<Answer> };

function createEdgeLinks(options: {
  readonly sites: readonly SiteId[];
  readonly timing: Timing;
  readonly socketAt: (site: SiteId) => PlaneSocket<"edge"> | null;
  readonly onAnswer: (home: SiteId | null, opId: OpId, outcome: Outcome) => void;
}): EdgeLinks {
  const { sites, socketAt, onAnswer } = options;
  /** Keyed by origin city, then by destination site. */
  const links = new Map<SiteId | null, Map<SiteId, Link>>();
  let faults = noFaults;

  const windows = new WeakMap<object, ReturnType<typeof createRequestWindow>>();

  function deliver(site: SiteId, request: ClientRequest, answer: (outcome: Outcome) => void): void {
    const socket = socketAt(site);
    if (socket === null) {
      answer(connectionRefused(site));
      return;
    }
    const offer =
      windows.get(socket) ??
      createRequestWindow({
        now: options.timing.now,
        requestCredit: (...args) => socket.emit("credit", ...args),
      });
    windows.set(socket, offer);
    offer({
      send: () =>
        socket.emit("request", request, (raw) => {
          const outcome = outcomeSchema.safeParse(raw);
          if (outcome.success) answer(outcome.data);
        }),
      reject: () => answer(unserved("fail", "TOO_BUSY")),
    });
  }

  function condition(home: SiteId | null, site: SiteId, heading: "there" | "back"): LinkCondition {
    if (home === null)
      return heading === "there" ? linkCondition(faults, "edge", site) : linkCondition(faults, site, "edge");
    // A lab's sites do not pay for the distance between their cities, so neither do its clients.
    const cityClients = { id: home, isSite: sites.includes(home), delayMs: () => 1 };
    return clientPathOf(faults, cityClients, site, heading);
  }

  function applyConditions(link: Link, home: SiteId | null, site: SiteId): void {
    link.there.set(condition(home, site, "there"));
    link.back.set(condition(home, site, "back"));
  }

  function linkOf(home: SiteId | null, site: SiteId): Link {
    const outgoing = links.get(home) ?? new Map<SiteId, Link>();
    links.set(home, outgoing);
    const known = outgoing.get(site);
    if (known !== undefined) return known;
    const link = createLink(home, site);
    outgoing.set(site, link);
    applyConditions(link, home, site);
    return link;
  }

  /** The two directions of a link. A request goes over the socket that the site has when it arrives. */
  function createLink(home: SiteId | null, site: SiteId): Link {
    const common = { seed: 2, timing: options.timing };
    const here = home === null ? "edge" : `edge@${home}`;
    const back = createFaultPipe<Answer>({
      ...common,
      name: `${site}>${here}`,
      deliver: ({ opId, outcome }) => onAnswer(home, opId, outcome),
    });
    const there = createFaultPipe<ClientRequest>({
      ...common,
      name: `${here}>${site}`,
      deliver: (request) =>
        deliver(site, request, (outcome) => back.offer("stream", 0, { opId: request.opId, outcome })),
    });
    return { there, back };
  }

  return {
    condition,
    carry(home, site, request) {
      if (!sites.includes(site)) onAnswer(home, request.opId, connectionRefused(site));
      else linkOf(home, site).there.offer("stream", 0, request);
    },
    setFaults(next) {
      faults = next;
      for (const [home, outgoing] of links)
        for (const [site, link] of outgoing) applyConditions(link, home, site);
    },
    close() {
      for (const { there, back } of [...links.values()].flatMap((outgoing) => [...outgoing.values()])) {
        there.clear();
        back.clear();
      }
    },
  };
}

function connectionRefused(site: SiteId): Outcome {
  return unserved("fail", "SITE_DOWN", `${cityOf(site)} is unreachable: connection refused.`);
}
