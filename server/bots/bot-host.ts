import type { Socket } from "socket.io-client";
import { allParts } from "../../lib/cluster/engine/all-parts";
import type { Peer } from "../../lib/cluster/net/link";
import { whileConnected } from "../../lib/cluster/net/manager";
import { type OpenRelay, type Relay, type RelayEvents, relayOverSocket } from "../../lib/cluster/net/relay";
import { byteCodec, type Codec } from "../../lib/cluster/runtime/codec";
import { createMemoryDisk } from "../../lib/cluster/runtime/disk";
import { createRecorder, type Recorder } from "../../lib/cluster/runtime/recorder";
import { requestWithTimeout } from "../../lib/cluster/runtime/requests";
import { inspectionOf } from "../../lib/cluster/runtime/site-inspection";
import { createLinkedSite, type LinkedSite } from "../../lib/cluster/site/linked-site";
import { createReporter, dataReportOf, onReportTicks } from "../../lib/cluster/site/report";
import { createSiteProcess } from "../../lib/cluster/site/site-process";
import type { CoordinatorToSite } from "../../lib/protocol/coordination/message";
import { type FaultState, noFaults } from "../../lib/protocol/faults";
import type { OpId, PodId, SessionId, SiteId } from "../../lib/protocol/ids";
import type { ActTask } from "../../lib/protocol/lab/lesson";
import { turnsVotesAway } from "../../lib/protocol/lab/votes";
import type {
  EdgeRequest,
  SeatClientRequest,
  SeatCommand,
  SiteInspection,
  SocketAuth,
} from "../../lib/protocol/lab/wire";
import { clientTimeoutMs } from "../../lib/protocol/limits";
import type { Outcome } from "../../lib/protocol/operation";
import { createSessionTokens, type SessionToken } from "../../lib/protocol/session-token";
import { type BotTime, createBotClock } from "./bot-clock";
import { withSharedWrites } from "./shared-writes";

/** Without a token the operation belongs to a session of the bot itself. */
type BotRequest = SeatClientRequest & { readonly token?: SessionToken };

/** Runs a bot's site in one pod. It can be crashed and restarted, as in a tab. */
export type BotHost = {
  readonly setFaults: (faults: FaultState) => void;
  readonly setPeers: (peers: readonly Peer[]) => void;
  readonly run: (request: BotRequest) => Promise<Outcome | null>;
  readonly operate: (command: Exclude<SeatCommand, { do: "op" }>) => Promise<void>;
  readonly inspect: () => SiteInspection;
  readonly turnsVotesAway: () => boolean;
  readonly flushTrace: () => void;
  readonly leave: () => void;
};

/** `index` is the site's position in its pod, and `firstLife` is its first incarnation there. */
type BotHostOptions = {
  readonly site: SiteId;
  readonly index: number;
  readonly seed: number;
  readonly incarnation: number;
  readonly firstLife: number;
  /** The lab lost this disk, and not the class, so it must copy the data even where an empty disk is trusted. */
  readonly mustJoin: boolean;
  readonly task: () => ActTask | undefined;
  readonly origin: string;
  readonly auth: () => SocketAuth;
  readonly time: BotTime;
  readonly hub: BotHub;
  readonly pod: PodId;
  readonly openedAtMs: number;
  readonly control: Socket;
  readonly coordination: Socket;
  readonly edge: Socket;
  readonly onError: (error: unknown) => void;
};

type BotSite = Omit<LinkedSite, "start"> & { readonly start: () => void };

const ackTimeoutMs = 3_000;

export function createBotHost(options: BotHostOptions): BotHost {
  const { control, coordination, edge, time, site: city, pod, onError } = options;
  const disk = createMemoryDisk(time.after);
  const tokens = createSessionTokens(time.now);
  let recorder: Recorder | null = null;
  let faults: FaultState | null = null;
  let peers: readonly Peer[] = [];
  let { mustJoin } = options;
  const sendReport = createReporter((payload) => control.emit("report", { ...payload, pod }));
  const stopReports = onReportTicks(time, time.wallMs, report);
  const process = createSiteProcess<BotSite>({
    async prepare(incarnation, isSuperseded) {
      while (recorder === null) {
        const stored = await storedEvents();
        if (isSuperseded()) return null;
        if (stored !== null) recorder ??= createTrace(stored);
      }
      const trace = recorder;
      return { create: () => createSite(incarnation, trace), abandon: () => {} };
    },
    faults: () => faults ?? noFaults,
    peers: () => peers,
    wipe() {
      mustJoin = false;
      disk.wipe();
    },
    onChange: () => {},
  });

  /** Creates the same site as a tab does, minus the shared page. Its sockets are connected only while it runs. */
  function createSite(incarnation: number, trace: Recorder): BotSite {
    const { index, seed, firstLife } = options;
    const clock = createBotClock(time);
    const linked = createLinkedSite({
      identity: { site: city, index, seed, incarnation, firstLife, receipts: "none" },
      parts: allParts,
      codec: options.hub.codec,
      recorder: trace,
      disk,
      now: clock.now,
      after: time.after,
      setClock: clock.set,
      coordinate: (message) => void (coordination.connected && coordination.emit("message", message)),
      onChange: () => {},
      onReportDue: report,
      onDropped: () => {},
      onStopped: () => void process.crash("kept"),
      network: {
        // Bots have no WebRTC. They send no signals, and are reached over the relay.
        sendSignal: () => {},
        makePeerConnection: null,
        timing: time,
        openRelay: relayForBot({ ...options, self: { site: city, incarnation } }),
      },
    });
    return {
      ...linked,
      start() {
        linked.start(disk.read());
        coordination.connect();
        edge.connect();
      },
      stop(how) {
        linked.stop(how);
        coordination.disconnect();
        edge.disconnect();
      },
    };
  }

  /** Asks how many of this site's trace events the server has stored. Null on disconnect or timeout. */
  async function storedEvents(): Promise<number | null> {
    const answer: Promise<unknown> = control.timeout(ackTimeoutMs).emitWithAck("trace", pod, []);
    return answer.then(Number, () => null);
  }

  function createTrace(stored: number): Recorder {
    const created: Recorder = createRecorder({
      site: city,
      index: options.index,
      firstE: stored + 1,
      timing: time,
      time: () => {
        const wallMs = time.wallMs();
        return { atMs: wallMs - options.openedAtMs, errMs: 1, wallMs };
      },
      ship: (...batch) => void (control.connected && control.emit("trace", pod, ...batch, created.stored)),
      mark: (...mark) => void (control.connected && control.emit("traced", pod, ...mark)),
      // Without a connection id, outcomes wait for the next batch. Nobody is watching for a bot's vote.
      connectionId: () => null,
      onEvent: () => {},
      onSkipped: () => {},
    });
    return created;
  }

  function report(): void {
    const site = process.running();
    if (site === null || !control.connected) return;
    const engine = site.snapshot();
    sendReport(`${control.id} ${pod} ${site.incarnation}`, {
      engine,
      cannotWrite: engine.cannotWrite,
      data: dataReportOf(engine, options.task()),
      links: site.links().map((link) => ({ ...link, relayReason: null })),
      rates: new Map(),
    });
  }

  const onMessage = (message: CoordinatorToSite) =>
    process.running()?.runtime.coordination(mustJoin ? withoutTrust(message) : message);
  const onRequest = (request: EdgeRequest, answer: (outcome: Outcome | null) => void) =>
    void run(request).then(whileConnected(edge, answer), onError);
  coordination.on("message", onMessage);
  edge.on("request", onRequest);

  async function run({ opId, session, op, token }: BotRequest): Promise<Outcome | null> {
    const site = process.running();
    if (site === null) return null;
    const sessionToken = token ?? tokens.of(session, op);
    const request = {
      opId: opId as OpId,
      session: session as SessionId,
      op,
      deadlineMs: clientTimeoutMs,
      token: sessionToken,
    };
    const answer = await new Promise<Outcome>((resolve) =>
      requestWithTimeout(site.runtime, time.after, request, resolve),
    );
    if (token === undefined) tokens.learn(session, op, answer);
    return answer;
  }

  return {
    setFaults(next) {
      const isFirst = faults === null;
      faults = next;
      // Start only once the faults are known, so that the site never serves without them.
      if (isFirst) void process.start(options.incarnation).catch(onError);
      else process.running()?.setFaults(next);
    },
    setPeers(next) {
      peers = next;
      process.running()?.setPeers(next);
    },
    run,
    async operate(command) {
      if (command.do === "restart") await process.start(command.incarnation);
      else {
        if (command.graceful === true) process.running()?.runtime.leave();
        await process.crash(command.disk);
      }
    },
    inspect: () => inspectionOf(process.running()?.snapshot() ?? null, recorder?.lastChangeE()),
    turnsVotesAway() {
      const { view, primary = null } = process.running()?.snapshot() ?? {};
      return view != null && turnsVotesAway({ cluster: view.cluster, primary }, options.site);
    },
    flushTrace: () => recorder?.flush(),
    leave() {
      process.leave();
      stopReports();
      recorder?.close();
      coordination.off("message", onMessage);
      edge.off("request", onRequest);
    },
  };
}

function withoutTrust(message: CoordinatorToSite): CoordinatorToSite {
  if (message.type !== "view") return message;
  const { view } = message;
  return { ...message, view: { ...view, cluster: { ...view.cluster, trustEmptyDisk: false } } };
}

/** What the bots of a lab share. */
export type BotHub = {
  /** Frame handlers by peer, for in-thread delivery. */
  readonly peers: Map<string, RelayEvents["onFrame"]>;
  readonly codec: Codec<Uint8Array>;
};

export function createBotHub(): BotHub {
  return { peers: new Map(), codec: withSharedWrites(byteCodec) };
}

/** Reaches students through the server's relay and other bots in-thread. The fault layer above sees no difference. */
function relayForBot(options: {
  readonly origin: string;
  readonly auth: () => SocketAuth;
  readonly self: Peer;
  readonly hub: BotHub;
}): OpenRelay {
  const { self } = options;
  const { peers } = options.hub;
  const name = nameOf(self);
  return (events, timing): Relay => {
    const relay = relayOverSocket(options.origin, options.auth)(events, timing);
    peers.set(name, events.onFrame);
    return {
      isReachable: relay.isReachable,
      isIdle: relay.isIdle,
      send(to, lane, frame) {
        if (!peers.has(nameOf(to))) return relay.send(to, lane, frame);
        // Look the peer up again: it may have left in the meantime.
        setImmediate(() => peers.get(nameOf(to))?.(self, frame));
        return true;
      },
      close() {
        peers.delete(name);
        relay.close();
      },
    };
  };
}

function nameOf({ site, incarnation }: Peer): string {
  return `${site}#${incarnation}`;
}
