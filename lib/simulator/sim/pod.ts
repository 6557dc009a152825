import { createCoordinator } from "../../cluster/coordinator/coordinator";
import type { RoutingEnvironment, SelfReport } from "../../cluster/coordinator/routes/environment";
import type { Coordinator } from "../../cluster/coordinator/types";
import { createEngine } from "../../cluster/engine/all-parts";
import type { Engine, EngineIdentity } from "../../cluster/engine/types";
import type { City } from "../../cluster/presets/cities";
import { createSiteClock, type SiteClock } from "../../cluster/runtime/site-clock";
import type { SitePorts } from "../../cluster/runtime/site-host";
import { must } from "../../kernel/assert";
import type { Heartbeat, SiteToCoordinator } from "../../protocol/coordination/message";
import type { NodeId, SiteId } from "../../protocol/ids";
import type { CheckName } from "../../protocol/report";
import type { TraceBody, TraceHeader } from "../../protocol/trace";
import type { Verb } from "../../protocol/verb";
import type { Plan } from "../scenario/plan";
import { createSessions, type Sessions } from "./clients";
import { type Connections, createConnections } from "./connections";
import { createSimCoordinator, type SimCoordinator } from "./coordinator";
import { clientEndpointOf, createConditions, distanceMs, type Endpoint } from "./endpoints";
import type { Network } from "./network";
import { createSchedule, type Schedule } from "./schedule";
import { createSite, type SimSite } from "./site";
import { createTrace, type Detail, type Trace } from "./trace";
import {
  codecs,
  createSimTransport,
  type Frames,
  type Inspect,
  type Recipients,
  tracedMessageOf,
} from "./transport";

/** Wall time at which every run starts; the digest of a run must not depend on the day. */
const startedAt = "2026-01-01T00:00:00.000Z";
const epochMs = Date.parse(startedAt);

/** The machines of one pod in virtual time: sites, coordinator, edge, clients and the network between them. */
export type SimPod = {
  readonly schedule: Schedule;
  readonly trace: Trace;
  readonly header: TraceHeader;
  readonly network: Network;
  readonly connections: Connections;
  readonly hosts: readonly SimSite[];
  readonly host: (node: NodeId) => SimSite | undefined;
  readonly clock: (site: SiteId) => SiteClock;
  readonly coordinator: SimCoordinator;
  readonly clients: Sessions;
  /** Sends the current view to the edge if it missed it, for example during a partition. */
  readonly sendViewToEdge: () => void;
  /** Nodes that halted on a failed assertion, with the reason. */
  readonly stops: readonly string[];
};

/** Options for tracing and instrumenting a run. */
export type SimOptions = {
  /** The coordinator has refused a verb that was performed at `atMs`. */
  readonly onRefused?: ((verb: Verb, reason: string, atMs: number) => void) | undefined;
  /** A site or the coordinator has halted on a failed assertion. */
  readonly onHalt?: ((node: NodeId, reason: string) => void) | undefined;
  readonly detail?: Detail;
  readonly inspect?: Inspect;
  /** Defaults to "shared". */
  readonly frames?: Frames | undefined;
  /** The history checks to run. Defaults to all. */
  readonly checks?: readonly CheckName[] | undefined;
  /** Defaults to `productionMachines`. */
  readonly machines?: Machines | undefined;
  /** Inbox capacity per site. Defaults to that of a tab. */
  readonly inboxItems?: number | undefined;
  /** One-way delay for the clients of a city without a site. Defaults to that of the distance. */
  readonly clientDelayMs?: number;
  /** Whether to check strong convergence after every step. */
  readonly digests?: boolean;
};

/** Factories for a pod's state machines. Tests of the checkers inject faulty ones. */
export type Machines = {
  readonly createEngine: (identity: EngineIdentity) => Engine;
  readonly createCoordinator: () => Coordinator;
};

export const productionMachines: Machines = { createEngine, createCoordinator };

/**
 * Builds a plan's pod with all nodes stopped. `commitMs` returns the current disk latency. `onHalted` is called when
 * a node halts itself, so that connections can be refreshed.
 */
export function createPod(
  plan: Plan,
  commitMs: () => number,
  onHalted: () => void,
  {
    inspect = () => {},
    detail = "whole",
    machines = productionMachines,
    frames = "shared",
    inboxItems,
    clientDelayMs,
    onHalt,
  }: SimOptions,
): SimPod {
  const { seed, timeoutMs } = plan;
  const sites = plan.sites.map((city) => city.id);
  const schedule = createSchedule();
  const clocks = new Map(sites.map((site) => [site, createSiteClock(epochMs)]));
  const clock = (site: SiteId) => must(clocks.get(site), "every site has a clock");
  const header = headerOf(plan, sites);
  const wallMs = (node: NodeId) => {
    const nowMs = schedule.nowMs();
    return clocks.get(node as SiteId)?.read(nowMs).wall ?? epochMs + nowMs;
  };
  const trace = createTrace(header, { nowMs: schedule.nowMs, wallMs }, detail);
  const stops: string[] = [];
  function noteHalt(node: NodeId, reason: string): void {
    stops.push(`${node}: ${reason}`);
    onHalt?.(node, reason);
  }
  const hosts = sites.map((site, index) =>
    createSite({
      site,
      index,
      seed,
      schedule,
      commitMs,
      clock: clock(site),
      createEngine: machines.createEngine,
      codec: codecs[frames],
      inboxItems,
      send: (to, lane, frame, message) => transport.carry(site, to, lane, frame, message),
      coordinate(message) {
        observer.recordHeartbeat(site, message);
        transport.coordinate(site, message);
      },
      trace: traceOf(site, trace, (body) => {
        if (body.kind === "role" && body.role === "primary") announce(site);
      }),
      onStopped(why) {
        if (why.type === "assertion") noteHalt(site, why.message);
        schedule.after(0, onHalted);
      },
    }),
  );
  const byId = new Map<NodeId, SimSite>(hosts.map((each) => [each.site, each]));
  function host(node: NodeId): SimSite | undefined {
    return byId.get(node);
  }
  const conditions = createConditions(plan.sites, clientDelayMs);
  const connections = createConnections(
    sites,
    (node) => (node === "coordinator" ? () => coordinator.life() : incarnationOf(host(node))),
    conditions,
  );
  const transport = createSimTransport({
    seed,
    timeoutMs,
    schedule,
    trace,
    connections,
    conditions,
    frames,
    inspect,
    recipients: (): Recipients => recipients,
  });
  const observer = createEdgeObserver({
    cities: plan.sites,
    connections,
    host,
    network: () => transport.network,
  });
  const coordinator: SimCoordinator = createSimCoordinator({
    schedule,
    commitMs,
    create: machines.createCoordinator,
    send: transport.command,
    onView: sendViewToEdge,
    record: (body) => trace.record("coordinator", body),
    onFailed(error) {
      noteHalt("coordinator", error instanceof Error ? error.message : String(error));
      schedule.after(0, onHalted);
    },
  });
  /** A new primary announces the floating address to the clients that can reach it. */
  function announce(site: SiteId): void {
    if (observer.reaches(site, null)) clients.world.of(null).announce(site);
    for (const [home, group] of clients.world.cities())
      if (observer.reaches(site, home)) group.announce(site);
  }
  /** Whether the coordinator can reach a city, through its site if it has one and otherwise through the edge. */
  function canReachCity(home: SiteId): boolean {
    const node = host(home)?.site ?? "edge";
    const { cut, pulled } = transport.network.condition("coordinator", node);
    return !cut && !pulled;
  }
  function sendViewToEdge(): void {
    const view = coordinator.view();
    clients.world.publishView(view);
    if (connections.between("coordinator", "edge").number() === null) return;
    if (transport.edgeView()?.number !== view.number) transport.sendViewToEdge(view);
  }
  const clients = createSessions({
    hosts,
    schedule,
    trace,
    timeoutMs,
    retry: plan.retry,
    carry: transport.request,
    around: observer.from,
    canReachCity,
  });
  const recipients: Recipients = { host, coordinator, clients };
  return {
    schedule,
    trace,
    header,
    network: transport.network,
    connections,
    hosts,
    host,
    clock,
    coordinator,
    clients,
    sendViewToEdge,
    stops,
  };
}

function headerOf(plan: Plan, sites: readonly SiteId[]): TraceHeader {
  const v = "faultline-trace/1";
  return { v, lab: null, pod: "pod-1", seed: plan.seed, config: plan.cluster, sites: [...sites], startedAt };
}

/** Returns a getter for a node's incarnation, null while it is down. The edge never fails. */
function incarnationOf(host: SimSite | undefined): () => number | null {
  return () => (host === undefined ? 0 : host.isUp() ? host.incarnation() : null);
}

function isClientEvent({ kind }: TraceBody): boolean {
  return kind === "invoke" || kind === "ok" || kind === "fail" || kind === "unknown";
}

/**
 * A site's trace port. Client events are left to `clients`, which records them even while the site is paused or down.
 */
function traceOf(
  site: SiteId,
  trace: Trace,
  onRecord: (body: TraceBody) => void,
): SitePorts<unknown>["trace"] {
  return {
    record(body) {
      if (!isClientEvent(body)) trace.record(site, body);
      onRecord(body);
    },
    sent(to, message) {
      trace.recordMessage(site, "send", tracedMessageOf(site, to, message));
    },
    received(from, message, stamp) {
      trace.witness(site, stamp);
      trace.recordMessage(site, "recv", tracedMessageOf(from, site, message));
    },
    dropped: (from, to, why, size) => trace.record(site, { kind: "drop", from, to, msg: why, size }),
    stamp: () => trace.stamp(site),
  };
}

/** What edge clients can observe of the sites. */
type EdgeObserver = {
  /** From a city, or with null from the edge itself. */
  readonly from: (home: SiteId | null) => RoutingEnvironment;
  /** Caches a site's heartbeat as its reply to health checks. */
  readonly recordHeartbeat: (site: SiteId, message: SiteToCoordinator) => void;
  /** True if the site is running, not paused, and reachable in both directions. */
  readonly reaches: (site: SiteId, home: SiteId | null) => boolean;
};

function createEdgeObserver(options: {
  readonly cities: readonly City[];
  readonly connections: Connections;
  readonly network: () => Network;
  readonly host: (site: SiteId) => SimSite | undefined;
}): EdgeObserver {
  const { cities, connections, network, host } = options;
  const lastHeartbeats = new Map<SiteId, Heartbeat>();
  const endOf = (home: SiteId | null): Endpoint => (home === null ? "edge" : clientEndpointOf(home));
  const isConnected = (site: SiteId, end: Endpoint) => connections.between(end, site).number() !== null;

  function reaches(site: SiteId, home: SiteId | null): boolean {
    const end = endOf(home);
    const directions = [network().condition(end, site), network().condition(site, end)];
    const isOpen = isConnected(site, end) && directions.every(({ cut, pulled }) => !cut && !pulled);
    return isOpen && host(site)?.isUp() === true && host(site)?.isPaused() === false;
  }

  return {
    reaches,
    from: (home) => ({
      ...(home !== null && { home }),
      isConnected: (site) => isConnected(site, endOf(home)),
      probe(site) {
        const last = lastHeartbeats.get(site);
        return last === undefined || !reaches(site, home) ? null : reportOf(last);
      },
      delayMs: (from, to) => distanceMs(cities, from, to),
      crashedBalancers: () => network().faults().crashedBalancers ?? 0,
    }),
    recordHeartbeat(site, message) {
      if (message.type === "heartbeat") lastHeartbeats.set(site, message);
    },
  };
}

function reportOf({ role, epoch, configured, position }: Heartbeat): SelfReport {
  return { role, epoch, configured: configured ?? null, writes: position.lsn };
}
