import { Agent, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { Duplex } from "node:stream";
import { createProxyServer } from "httpxy";
import { Redis } from "ioredis";
import { type LabCode, labCodeSchema } from "../../lib/protocol/ids";
import { roomCheckLab } from "../../lib/protocol/lab/room-check";
import { socketPath } from "../../lib/protocol/lab/wire";
import { ownOrigin } from "../addresses";
import { apiError } from "../api-error";
import type { Config } from "../config";
import { sendError } from "../http/respond";
import { isFromThisComputer, thisComputerHeader } from "../http/this-computer";
import { trustForwarded, type Visitor, visitorOf } from "../http/visitor";
import type { Labs } from "../lab/labs";
import type { Metrics } from "../metrics";
import { newSecret } from "../secrets";
import { codeOf } from "../start-error";
import { isClustered, keys, probeWritable } from "../store/redis";
import { createRedisStore, type RedisStore, withRedisTimeout } from "../store/redis-store";
import { checkVersion, storeVersion } from "../store/version";
import { leaseMs } from "./lease";
import { createOwnership, type LabLocation, type Ownership, type OwnershipOptions } from "./ownership";

/** Multi-server support: the shared Redis store and lab ownership. */
export type Peers = {
  readonly store: RedisStore;
  readonly join: (options: JoinOptions) => Promise<Membership>;
};
type Membership = Ownership & {
  /** Starts proxying requests and sockets to the server that owns their lab. */
  readonly forward: (
    http: Server,
    options: { readonly open: Labs["open"]; readonly metrics: Metrics },
  ) => void;
};
type JoinOptions = Pick<OwnershipOptions, "onLapsed" | "onError"> & {
  readonly config: Config;
  readonly port: number;
  readonly onLost: (lab: LabCode) => void;
};

const connectTimeoutMs = 5_000;

/** What `reconnectOnError` returns to reconnect and send the refused command again. */
const reconnectAndResend = 2;

/** A demoted Redis primary keeps its connections but rejects writes. Only reconnecting reaches its successor. */
function isDemoted({ message }: Error): boolean {
  return message.includes("READONLY");
}

/** Connects to Redis. Rejects if it is unreachable, not writable or in cluster mode. */
export async function openPeers(redisUrl: string): Promise<Peers> {
  let ownership: Ownership | null = null;
  let lastError: Error = new Error("Redis is not responding");
  const redis = new Redis(redisUrl, {
    // Commands are repeated until they are answered. That is safe: every write is idempotent.
    maxRetriesPerRequest: null,
    retryStrategy: () => 100,
    connectTimeout: 1_000,
    // Close a connection that is silent for a lease period: a partition raises no error.
    socketTimeout: leaseMs,
    reconnectOnError(error) {
      if (!isDemoted(error)) return false;
      lastError = error;
      return reconnectAndResend;
    },
  });
  redis.on("error", (error: Error) => {
    lastError = error;
  });
  await withRedisTimeout(connectTimeoutMs, ensureUsable(redis)).catch((error: unknown) => {
    redis.disconnect();
    if (codeOf(error) === "REDIS_CLUSTER") throw error;
    throw Object.assign(new Error(lastError.message), { code: "REDIS_GONE" });
  });
  await ensureStoreVersion(redis).catch((error: unknown) => {
    redis.disconnect();
    throw error;
  });
  const store = createRedisStore(redis, (lab) => ownership?.fenceOf(lab) ?? 0);

  async function join({ config, port, onLost, ...options }: JoinOptions): Promise<Membership> {
    /** Authenticates proxied requests. Peers read it from Redis, along with this server's URL. */
    const peerSecret = newSecret();
    const member = await createOwnership({
      ...options,
      redis,
      url: `${ownOrigin(config, port)}#${peerSecret}`,
      resume: store.restore,
      onLost(lab) {
        store.forget(lab);
        const code = labCodeSchema.safeParse(lab);
        if (code.success) onLost(code.data);
      },
    });
    ownership = member;
    return {
      ...member,
      release(lab) {
        store.forget(lab);
        return member.release(lab);
      },
      forward(http, { open, metrics }) {
        forwardToOwners(http, {
          async find(lab) {
            const where = await member.find(lab);
            const code = labCodeSchema.safeParse(lab);
            if (where.at === "here" && code.success) await open(code.data);
            return where;
          },
          peerSecret,
          visitorOf: ({ headers, socket }) => visitorOf(config, headers, socket.remoteAddress),
          isFromThisComputer: (request) => isFromThisComputer(config, request),
          onForwarded: (kind) => metrics.count("faultline_forwarded_total", { kind }),
        });
      },
    };
  }

  return { store, join };
}

async function ensureUsable(redis: Redis): Promise<void> {
  if (await isClustered(redis))
    throw Object.assign(new Error("Redis is in cluster mode"), { code: "REDIS_CLUSTER" });
  await probeWritable(redis);
}

/** Checks the store's format version. In a rolling upgrade, the first newer server raises it. */
async function ensureStoreVersion(redis: Redis): Promise<void> {
  const present = Number((await withRedisTimeout(connectTimeoutMs, redis.get(keys.version))) ?? 0);
  checkVersion(present, "REDIS_NEWER");
  if (present < storeVersion) await redis.set(keys.version, storeVersion);
}

type ForwardingOptions = {
  /** Finds the server that owns a lab. If it is this one, the lab is loaded before the promise resolves. */
  readonly find: (lab: string) => Promise<LabLocation>;
  /** A request with this secret comes from a peer server, so its forwarding headers are trusted. */
  readonly peerSecret: string;
  readonly visitorOf: (request: IncomingMessage) => Visitor;
  readonly isFromThisComputer: (request: IncomingMessage) => boolean;
  readonly onForwarded: (kind: "request" | "socket") => void;
};

const peerSecretHeader = "x-faultline-pass";
/** A frozen server accepts connections but never responds. */
const handshakeMs = 1_500;
/** Longer than a command may take. */
const proxyTimeoutMs = 30_000;
/** The proxying side closes idle connections first. A request that raced the peer's close would be lost. */
const idleMs = 60_000;

/** Extracts the lab code from an API or socket URL. */
function labCodeInUrl(url = "/"): string | null {
  const lab = new RegExp(`^(?:/api/labs/|${socketPath}/?\\?(?:.*&)?lab=)([^/?&]+)`).exec(url)?.[1];
  if (lab === undefined) return null;
  return lab === roomCheckLab ? lab : (labCodeSchema.safeParse(lab.toUpperCase()).data ?? null);
}

/**
 * Wraps the HTTP server's listeners to proxy requests and sockets to the server that owns the lab, so a load balancer
 * may pick any server.
 */
function forwardToOwners(http: Server, options: ForwardingOptions): void {
  const proxy = createProxyServer();
  const agent = new Agent({ keepAlive: true, maxSockets: 256, maxFreeSockets: 64, timeout: idleMs });
  const listeners = { request: http.listeners("request"), upgrade: http.listeners("upgrade") };
  http.removeAllListeners("request").removeAllListeners("upgrade");

  /** Finds who should handle a request. It is proxied at most once. */
  async function whereIs(request: IncomingMessage): Promise<LabLocation> {
    const isForwarded = request.headers[peerSecretHeader] === options.peerSecret;
    if (isForwarded) trustForwarded(request.headers);
    const lab = labCodeInUrl(request.url);
    if (lab === null) return { at: "here" };
    const where = await options.find(lab).catch(() => ({ at: "unknown" }) as const);
    return where.at === "peer" && isForwarded ? { at: "unknown" } : where;
  }

  /** Proxy options, including the client's address, which the peer cannot otherwise see. */
  function proxyOptionsFor(url: string, request: IncomingMessage) {
    const { address, isSecure } = options.visitorOf(request);
    const { origin, hash } = new URL(url);
    const headers = {
      [peerSecretHeader]: hash.slice(1),
      [thisComputerHeader]: String(options.isFromThisComputer(request)),
      "x-forwarded-for": address,
      "x-forwarded-proto": isSecure ? "https" : "http",
    };
    return { target: origin, headers };
  }

  http.on("request", async (request: IncomingMessage, response: ServerResponse) => {
    const where = await whereIs(request);
    if (where.at === "unknown") return sendError(response, apiError("UNAVAILABLE"));
    if (where.at !== "peer") {
      for (const listen of listeners.request) listen.call(http, request, response);
      return;
    }
    options.onForwarded("request");
    await proxy
      .web(request, response, { ...proxyOptionsFor(where.url, request), agent, proxyTimeout: proxyTimeoutMs })
      .catch(() => {
        if (response.headersSent) response.destroy();
        else sendError(response, apiError("UNAVAILABLE"));
      });
  });

  http.on("upgrade", async (request: IncomingMessage, socket: Duplex, head: Buffer) => {
    // The client may hang up while the lab's server is looked for.
    socket.on("error", () => socket.destroy());
    const where = await whereIs(request);
    if (where.at === "unknown") {
      socket.end("HTTP/1.1 503 Service Unavailable\r\nConnection: close\r\nContent-Length: 0\r\n\r\n");
      return;
    }
    if (where.at !== "peer") {
      for (const listen of listeners.upgrade) listen.call(http, request, socket, head);
      return;
    }
    options.onForwarded("socket");
    const onward = { ...proxyOptionsFor(where.url, request), upgradeTimeout: handshakeMs };
    await proxy.ws(request, socket as never, onward, head).catch(() => socket.destroy());
  });
}
