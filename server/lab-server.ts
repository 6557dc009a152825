import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import type { LabCode } from "../lib/protocol/ids";
import { planes } from "../lib/protocol/lab/wire";
import { lessonNamed } from "../lib/teaching/lesson/bundled/all";
import { originsOf } from "./addresses";
import { createBots } from "./bots/bots";
import type { LessonLookup } from "./catalogue";
import { createServerClock, type ServerClock } from "./clock";
import type { Config } from "./config";
import { servePlanes } from "./gateway/planes";
import { serveRoomCheck } from "./gateway/room-check";
import { countConnections, createSocketServer, endConnections } from "./gateway/socket-server";
import { createHostPolicy } from "./host-policy";
import { labRoutes } from "./http/api";
import { createKeyRoute } from "./http/create-access";
import { createRequestDispatcher, type PageHandler } from "./http/dispatcher";
import { createStoreProbe, healthRoutes } from "./http/health";
import { singleFileRoutes } from "./http/one-file";
import { previewImageRoute } from "./http/preview-images";
import { createRouter } from "./http/router";
import { visitorOf } from "./http/visitor";
import { WebServer } from "./http/web-server";
import { type Labs, type LabsOptions, openLabs } from "./lab/labs";
import { createMetrics, type Metrics } from "./metrics";
import type { Peers } from "./peers/peers";
import { createRateLimits } from "./rate-limits";
import { newSecret } from "./secrets";
import type { LabStore } from "./store/lab-store";
import { iceServersOf } from "./stun";
import { createVisitorBudgets } from "./visitor-budget";

export type LabServer = {
  readonly port: number;
  /** `CREATE_KEY`, or else the key in the store. */
  readonly createKey: string;
  readonly labs: Labs;
  readonly metrics: Metrics;
  /** Installs the page handler. Until then, pages and `/readyz` respond 503. */
  readonly setPages: (handler: PageHandler) => void;
  /** Stops listening and flushes pending writes. Labs resume at the next start. */
  readonly close: () => Promise<void>;
};

export type LabServerOptions = {
  readonly config: Config;
  readonly store: LabStore;
  /** Set when several servers share the store. */
  readonly join?: Peers["join"];
  readonly dev: boolean;
  readonly version: string;
  /** `lab` is set if the error belongs to one. */
  readonly onError: (error: unknown, place: string, lab?: LabCode) => void;
  readonly onWarning?: (message: string) => void;
  readonly onLifecycle?: LabsOptions["onLifecycle"];
  /** Lets tests supply their own lessons. */
  readonly lessonNamed?: LessonLookup;
  /** Lets tests control time. Sockets keep their own, real timers. */
  readonly clock?: ServerClock;
};

/**
 * Keep-alive towards proxies and our other servers. A request that they send just as this end closes the connection
 * is lost, so this end must wait longer than they do: Caddy closes after two minutes, nginx after one.
 */
const proxyIdleMs = 150_000;

/** Wires up the server and starts listening. Rejects if the port cannot be bound. */
export async function startLabServer(options: LabServerOptions): Promise<LabServer> {
  const { config, store, dev, version } = options;
  const metrics = createMetrics();
  const hosts = createHostPolicy(config, options.onWarning);
  const rateLimits = createRateLimits(config.labsPerHour);
  const onError = (place: string) => (error: unknown, lab?: LabCode) => {
    metrics.count("faultline_errors_total", { place });
    options.onError(error, place, lab);
  };
  const clock = options.clock ?? createServerClock(onError("timer"));
  const dispatcher = createRequestDispatcher({ hosts, dev, metrics, onError: onError("http") });
  const probeStore = createStoreProbe(store, clock.now);
  const notReady = async () => dispatcher.notReady() ?? (await probeStore());
  const http = new WebServer(dispatcher.listener, dev);
  if (config.trustProxy > 0 || options.join !== undefined) http.keepAliveTimeout = proxyIdleMs;
  let hasStarted = false;
  const isOpen = () => hasStarted && member?.isLeased() !== false;
  const botHttp = createServer((_, response) => response.writeHead(404).end());
  const isMultiServer = options.join !== undefined;
  const io = createSocketServer(http, botHttp, { hosts, metrics, isOpen, isMultiServer });
  const tunnelHost = config.isTunnelDown && config.publicUrl?.host;
  const tunnelConnections = tunnelHost ? countConnections(io, tunnelHost) : null;
  // Bind first, so that a second server started by mistake fails before it touches the labs.
  const port = await listen(http, config);
  const createKey = config.createKey ?? (await store.createKey(newSecret()));
  const member = await options.join?.({
    config,
    port,
    onError: onError("peers"),
    onLapsed() {
      // Drop the labs first, or they would record each closing socket as a fault and promote another site.
      for (const { code } of labs.all()) void labs.drop(code).catch(onError("lab"));
      endConnections(io);
      // Requests that wait for Redis would hang: the client repeats them, and another server answers.
      http.closeAllConnections();
    },
    onLost: (lab) => void labs.drop(lab).catch(onError("lab")),
  });
  const control = io.of(planes.control);
  const botPort = await listen(botHttp, { port: 0, host: "127.0.0.1" });
  const bots = createBots({ origin: `http://127.0.0.1:${botPort}`, clock, onError: onError("bots") });
  const labs: Labs = await openLabs({
    version,
    bots,
    config,
    store,
    clock,
    control,
    metrics,
    ownership: member ?? null,
    onError: onError("lab"),
    onLifecycle: options.onLifecycle ?? (() => {}),
  });
  const budgets = createVisitorBudgets(labs, clock.now);
  servePlanes(io, {
    config,
    labs,
    budgets,
    rateLimits,
    metrics,
    version,
    wallMs: clock.wall,
    onError: onError("socket"),
  });
  serveRoomCheck(io, {
    iceServers: iceServersOf(config, port),
    visitorOf: ({ handshake, conn }) => visitorOf(config, handshake.headers, conn.remoteAddress),
    originsOf: (by) => originsOf(config, by),
    isTunnelDown: config.isTunnelDown,
    wallMs: clock.wall,
    metrics,
    onError: onError("check"),
  });
  dispatcher.setApi(
    createRouter(config, [
      ...labRoutes({
        config,
        createKey,
        labs,
        store,
        rateLimits,
        budgets,
        metrics,
        port,
        tunnelConnections,
        lessonNamed: options.lessonNamed ?? lessonNamed,
      }),
      ...healthRoutes({ version, config, hosts, metrics, store, rateLimits, notReady }),
      createKeyRoute({ config, createKey, rateLimits }),
      ...singleFileRoutes,
      previewImageRoute,
    ]),
  );
  member?.forward(http, { open: labs.open, metrics });
  hasStarted = true;
  return {
    port,
    createKey,
    labs,
    metrics,
    setPages: dispatcher.setPages,
    async close() {
      await labs.close();
      await member?.leave();
      await bots.close();
      botHttp.close();
      // `close` waits for all connections to end, and an idle one that a browser keeps open never does.
      const closed = io.close();
      http.closeAllConnections();
      await closed;
      await store.close();
    },
  };
}

function listen(http: Server, { port, host }: Pick<Config, "port" | "host">): Promise<number> {
  return new Promise((resolve, reject) => {
    http.once("error", reject);
    http.listen(port, host, () => resolve((http.address() as AddressInfo).port));
  });
}
