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
import { believeForwarded, type Visitor, visitorOf } from "../http/visitor";
import type { Labs } from "../lab/labs";
import type { Metrics } from "../metrics";
import { newSecret } from "../secrets";
import { keys, writeNothing } from "../store/redis";
import { createRedisStore, type RedisStore, within } from "../store/redis-store";
import { checkVersion, storeVersion } from "../store/version";
import { leaseMs } from "./lease";
import { createOwnership, type Ownership, type OwnershipOptions, type Where } from "./ownership";

/** What makes a server one of several: the store that they share, and its part in who has which lab. */
export type Peers = {
  readonly store: RedisStore;
  readonly join: (options: JoinOptions) => Promise<Membership>;
};
type Membership = Ownership & {
  /** From now on requests and sockets for another server's lab are forwarded to it. */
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

const reachMs = 5_000;

/** What `reconnectOnError` returns to reconnect and send the refused command again. */
const askAgain = 2;

/**
 * A primary that has become a replica still answers, and refuses every write. The address leads to its successor by
 * now, but an open connection stays where it is until somebody closes it.
 */
function isDemoted({ message }: Error): boolean {
  return message.includes("READONLY");
}

/** Connects to Redis; rejects where it cannot be reached, or nothing can be written. */
export async function openPeers(redisUrl: string): Promise<Peers> {
  let ownership: Ownership | null = null;
  let trouble: Error = new Error("Redis is not responding");
  const redis = new Redis(redisUrl, {
    // Commands are repeated until they are answered. That is safe: every write is idempotent.
    maxRetriesPerRequest: null,
    retryStrategy: () => 100,
    connectTimeout: 1_000,
    // A connection that has been silent for a lease is closed: a network may be cut without any error.
    socketTimeout: leaseMs,
    reconnectOnError(error) {
      if (!isDemoted(error)) return false;
      trouble = error;
      return askAgain;
    },
  });
  redis.on("error", (error: Error) => {
    trouble = error;
  });
  await within(reachMs, writeNothing(redis)).catch(() => {
    redis.disconnect();
    throw Object.assign(new Error(trouble.message), { code: "REDIS_GONE" });
  });
  await takeVersion(redis).catch((error: unknown) => {
    redis.disconnect();
    throw error;
  });
  const store = createRedisStore(redis, (lab) => ownership?.fenceOf(lab) ?? 0);

  async function join({ config, port, onLost, ...options }: JoinOptions): Promise<Membership> {
    /** A secret that proves a forwarded request. The other servers read it in Redis, beside this one's address. */
    const pass = newSecret();
    const member = await createOwnership({
      ...{ ...options, redis, url: `${ownOrigin(config, port)}#${pass}` },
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
          pass,
          visitorOf: ({ headers, socket }) => visitorOf(config, headers, socket.remoteAddress),
          onForwarded: (kind) => metrics.count("faultline_forwarded_total", { kind }),
        });
      },
    };
  }

  return { store, join };
}

/** The servers of a Redis are replaced one after the other: the first of a later version marks it. */
async function takeVersion(redis: Redis): Promise<void> {
  const present = Number((await within(reachMs, redis.get(keys.version))) ?? 0);
  checkVersion(present, "REDIS_NEWER");
  if (present < storeVersion) await redis.set(keys.version, storeVersion);
}

type ForwardingOptions = {
  /** Finds who serves a lab. Where that is this server, the lab is open when this resolves. */
  readonly find: (lab: string) => Promise<Where>;
  /**
   * A secret among the servers. A request that carries it comes from one of them, and its forwarding headers are
   * believed.
   */
  readonly pass: string;
  readonly visitorOf: (request: IncomingMessage) => Visitor;
  readonly onForwarded: (kind: "request" | "socket") => void;
};

const passHeader = "x-faultline-pass";
/** A frozen server still accepts connections, and never answers: given up after this. */
const handshakeMs = 1_500;
/** Longer than a command may take. */
const answerMs = 30_000;
/** Idle connections are closed at this end first: a request that met the other end's closing would be lost. */
const idleMs = 60_000;

/** Of which lab a request speaks: its API, and every socket, name it in their address. */
function labNamed(url = "/"): string | null {
  const lab = new RegExp(`^(?:/api/labs/|${socketPath}/?\\?(?:.*&)?lab=)([^/?&]+)`).exec(url)?.[1];
  if (lab === undefined) return null;
  return lab === roomCheckLab ? lab : (labCodeSchema.safeParse(lab.toUpperCase()).data ?? null);
}

/**
 * Stands in front of everything that listens on the web server: what speaks of another server's lab goes on to that
 * server, requests and sockets alike, so that it does not matter whom a balancer asks.
 */
function forwardToOwners(http: Server, options: ForwardingOptions): void {
  const proxy = createProxyServer();
  const agent = new Agent({ keepAlive: true, maxSockets: 256, maxFreeSockets: 64, timeout: idleMs });
  const listeners = { request: http.listeners("request"), upgrade: http.listeners("upgrade") };
  http.removeAllListeners("request").removeAllListeners("upgrade");

  /** Where a request is to be answered; what has been passed on once is not passed on again. */
  async function whereIs(request: IncomingMessage): Promise<Where> {
    const isForwarded = request.headers[passHeader] === options.pass;
    if (isForwarded) believeForwarded(request.headers);
    const lab = labNamed(request.url);
    if (lab === null) return { at: "here" };
    const where = await options.find(lab).catch(() => ({ at: "unknown" }) as const);
    return where.at === "peer" && isForwarded ? { at: "unknown" } : where;
  }

  /** Tells the other server the visitor's address, for it sees only this server's. */
  function onwards(url: string, request: IncomingMessage) {
    const { address, isSecure } = options.visitorOf(request);
    const { origin, hash } = new URL(url);
    const headers = {
      [passHeader]: hash.slice(1),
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
      .web(request, response, { ...onwards(where.url, request), agent, proxyTimeout: answerMs })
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
    const onward = { ...onwards(where.url, request), upgradeTimeout: handshakeMs };
    await proxy.ws(request, socket as never, onward, head).catch(() => socket.destroy());
  });
}
