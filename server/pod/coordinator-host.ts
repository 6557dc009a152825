import { changedAxes } from "../../lib/cluster/coordinator/kind";
import type {
  Coordinator,
  CoordinatorMemory,
  CoordinatorSnapshot,
} from "../../lib/cluster/coordinator/types";
import { createFaultPipe, type FaultPipe } from "../../lib/cluster/net/fault";
import type { Timing } from "../../lib/cluster/net/timing";
import { findChangedPresets } from "../../lib/cluster/presets/preset-of";
import * as shared from "../../lib/cluster/runtime/coordinator-host";
import type { Cluster } from "../../lib/protocol/cluster";
import type { CoordinatorToSite, SiteToCoordinator } from "../../lib/protocol/coordination/message";
import { type FaultState, linkCondition, noFaults } from "../../lib/protocol/faults";
import { seconds } from "../../lib/protocol/format";
import type { SiteId } from "../../lib/protocol/ids";
import { isCutOffFromStore } from "../../lib/protocol/lease-store";
import type { TraceBody } from "../../lib/protocol/trace";
import type { View } from "../../lib/protocol/view";

/** One pod's coordinator with sockets, the real clock and the injected faults of its links. */
export type CoordinatorHost = {
  /** The site's coordination socket is open, or gone (`null`). */
  readonly setConnection: (site: SiteId, incarnation: number | null) => void;
  readonly receive: (site: SiteId, message: SiteToCoordinator) => void;
  readonly setFaults: (faults: FaultState) => void;
  /** Resolves to null once the change is made, or to the reason why it was refused or cancelled. */
  readonly configure: (cluster: Cluster, force?: boolean) => Promise<string | null>;
  /** The other operator actions resolve to null if accepted, or to the reason for refusal. */
  readonly recover: () => Promise<string | null>;
  readonly promote: (site: SiteId) => Promise<string | null>;
  readonly failback: (site: SiteId) => Promise<string | null>;
  readonly rejoin: (site: SiteId) => Promise<string | null>;
  readonly reset: (cluster?: Cluster) => Promise<string | null>;
  readonly join: (site: SiteId) => void;
  /** Records that the site has lost its disk. Resolves once that is durable. */
  readonly forget: (site: SiteId) => Promise<void>;
  readonly snapshot: () => CoordinatorSnapshot;
  readonly close: () => void;
};

export type CoordinatorHostOptions = {
  readonly sites: readonly SiteId[];
  readonly cluster: Cluster;
  readonly memory: CoordinatorMemory | null;
  readonly timing: Timing;
  /** Persists the coordinator's state. Messages that depend on it wait until this resolves. */
  readonly remember: (memory: CoordinatorMemory) => Promise<void>;
  readonly record: (body: TraceBody) => void;
  readonly send: (site: SiteId, message: CoordinatorToSite) => void;
  readonly onView: (view: View) => void;
  /** Fences a site's incarnation. Resolves to true once it is known to have stopped. */
  readonly fence: (site: SiteId, incarnation: number) => Promise<boolean>;
  readonly onError: (error: unknown) => void;
  readonly isBlackedOut?: () => boolean;
  /** Lets tests substitute the state machine. */
  readonly create?: () => Coordinator;
};

/** Starts the coordinator. After a server restart, `memory` is its persisted state. */
export function createCoordinatorHost(options: CoordinatorHostOptions): CoordinatorHost {
  const { timing, record, onError } = options;
  let faults = noFaults;
  /** Called when writes are next resumed. */
  const afterDrain: (() => void)[] = [];
  function endDrain(): void {
    for (const resolve of afterDrain.splice(0)) resolve();
  }
  /** Since when the store has refused the coordinator's state. It sends nothing meanwhile. */
  let stalledAtMs: number | null = null;
  /** This is traced at once, since an act may reach its result before the stall ends. */
  function beginStall(): void {
    if (stalledAtMs !== null) return;
    stalledAtMs = timing.now();
    const text = "The coordinator is waiting, because the lab server cannot store its state.";
    record({ kind: "note", text, serverDownMs: 0, isStoreDown: true });
  }
  function endStall(): void {
    if (stalledAtMs === null) return;
    const serverDownMs = timing.now() - stalledAtMs;
    stalledAtMs = null;
    const text = `The coordinator waited ${seconds(serverDownMs)}, because the lab server could not store its state.`;
    record({ kind: "note", text, serverDownMs, isStoreDown: true });
  }
  const paths = createCoordinatorPaths({
    sites: options.sites,
    timing,
    send: options.send,
    receive(from, message) {
      if (faults.version > 0 && isCutOffFromStore(from, host.snapshot().view, faults)) return;
      host.input((mono) => ({ type: "message", mono, from, message }));
    },
    onConnection: (site, incarnation) =>
      host.input((mono) =>
        incarnation === null
          ? { type: "disconnected", mono, site }
          : { type: "connected", mono, site, incarnation },
      ),
  });
  const host = shared.createCoordinatorHost(options, {
    timing,
    record,
    onView(view) {
      options.onView(view);
      if (view.phase === "serving") endDrain();
    },
    send: paths.down,
    remember: (memory, done) =>
      void options.remember(memory).then(
        () => {
          endStall();
          done(true);
        },
        () => {
          beginStall();
          done(false);
        },
      ),
    fence: (site, incarnation, done) =>
      void options.fence(site, incarnation).then((isStopped) => {
        if (isStopped) done();
      }, onError),
    onFailed(error) {
      onError(error);
      paths.reportAll();
    },
  });
  const submit = (make: Parameters<typeof host.input>[0]) =>
    new Promise<string | null>((answer) => host.input(make, answer));

  return {
    setConnection: paths.setConnection,
    receive: paths.up,
    setFaults(next) {
      faults = next;
      paths.setFaults(next);
    },
    async configure(cluster, force) {
      const presets = findChangedPresets(host.snapshot().view.cluster, cluster);
      const refused = await submit((mono) => ({ type: "configure", mono, cluster, presets, force }));
      if (refused !== null) return refused;
      if (host.snapshot().view.phase === "draining") await new Promise<void>((end) => afterDrain.push(end));
      const { view } = host.snapshot();
      return changedAxes(view.cluster, cluster).length === 0 ? null : view.reason;
    },
    recover: () => submit((mono) => ({ type: "recover", mono })),
    promote: (site) => submit((mono) => ({ type: "promote", mono, site })),
    failback: (site) => submit((mono) => ({ type: "failback", mono, site })),
    rejoin: (site) => submit((mono) => ({ type: "rejoin", mono, site })),
    reset: (cluster) => submit((mono) => ({ type: "reset", mono, cluster })),
    join(site) {
      paths.add(site);
      host.input((mono) => ({ type: "join", mono, site }));
    },
    forget(site) {
      host.input((mono) => ({ type: "forget", mono, site }));
      return new Promise((resolve) => host.whenDone(resolve));
    },
    snapshot: host.snapshot,
    close() {
      host.close();
      paths.close();
      endDrain();
    },
  };
}

/**
 * The links between a pod's coordinator and its sites, with injected faults. `up` sends from a site to the
 * coordinator, and `down` sends the other way.
 */
type CoordinatorPaths = {
  readonly add: (site: SiteId) => void;
  /** The site's coordination socket is open, or gone (`null`). */
  readonly setConnection: (site: SiteId, incarnation: number | null) => void;
  readonly setFaults: (faults: FaultState) => void;
  readonly up: (site: SiteId, message: SiteToCoordinator) => void;
  readonly down: (site: SiteId, message: CoordinatorToSite) => void;
  /** Reports all connections again after the coordinator has restarted. */
  readonly reportAll: () => void;
  readonly close: () => void;
};

type Path = {
  readonly up: FaultPipe<SiteToCoordinator>;
  readonly down: FaultPipe<CoordinatorToSite>;
  connected: number | null;
  /** The incarnation last reported to the coordinator. */
  reported: number | null;
};

function createCoordinatorPaths(options: {
  readonly sites: readonly SiteId[];
  readonly timing: Timing;
  readonly receive: (from: SiteId, message: SiteToCoordinator) => void;
  readonly send: (to: SiteId, message: CoordinatorToSite) => void;
  /** Reports a connection, or a disconnection (`null`), to the coordinator. */
  readonly onConnection: (site: SiteId, incarnation: number | null) => void;
}): CoordinatorPaths {
  const { timing } = options;
  const paths = new Map(options.sites.map((site) => [site, createPath(site)]));
  let faults: FaultState | null = null;

  function createPath(site: SiteId): Path {
    const common = { seed: 1, timing };
    const up = createFaultPipe<SiteToCoordinator>({
      ...common,
      name: `${site}>coordinator`,
      deliver: (message) => options.receive(site, message),
    });
    const down = createFaultPipe<CoordinatorToSite>({
      ...common,
      name: `coordinator>${site}`,
      deliver: (message) => options.send(site, message),
    });
    return { up, down, connected: null, reported: null };
  }

  /** A cut link hides connection changes from the coordinator. A pulled cable appears as an immediate disconnect. */
  function reportConnection(site: SiteId, path: Path): void {
    const conditions = faults === null ? [] : conditionsOf(faults, site);
    const isPulled = conditions.some(({ pulled }) => pulled);
    if (!isPulled && conditions.some(({ cut }) => cut)) return;
    const visible = isPulled ? null : path.connected;
    if (visible === path.reported) return;
    path.reported = visible;
    options.onConnection(site, visible);
  }

  return {
    add: (site) => void paths.set(site, paths.get(site) ?? createPath(site)),
    setConnection(site, incarnation) {
      const path = paths.get(site);
      if (path === undefined) return;
      path.connected = incarnation;
      reportConnection(site, path);
    },
    setFaults(next) {
      faults = next;
      for (const [site, path] of paths) {
        path.up.set(linkCondition(next, site, "coordinator"));
        path.down.set(linkCondition(next, "coordinator", site));
        reportConnection(site, path);
      }
    },
    up: (site, message) => void paths.get(site)?.up.offer("replication", 0, message),
    down: (site, message) => void paths.get(site)?.down.offer("replication", 0, message),
    reportAll() {
      for (const path of paths.values()) path.reported = null;
      for (const [site, path] of paths) reportConnection(site, path);
    },
    close() {
      for (const { up, down } of paths.values()) {
        up.clear();
        down.clear();
      }
    },
  };
}

function conditionsOf(faults: FaultState, site: SiteId) {
  return [linkCondition(faults, site, "coordinator"), linkCondition(faults, "coordinator", site)];
}
