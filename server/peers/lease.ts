import type { Redis } from "ioredis";
import { keys } from "../store/redis";
import { withRedisTimeout } from "../store/redis-store";

/** A server's time-limited right to serve its labs. Once it expires, other servers may take them over. */
type Lease = {
  /** Timed locally from when the renewal was sent, so the lease expires here before it does in Redis. */
  readonly isRunning: () => boolean;
  /**
   * False for one lease period after connecting to Redis, which may have lost ownership records. Existing owners get
   * to rewrite them first.
   */
  readonly mayTake: () => boolean;
  readonly end: () => Promise<void>;
};

export type LeaseOptions = {
  readonly redis: Redis;
  readonly server: string;
  /** Where the other servers reach this one. */
  readonly url: string;
  readonly onLapsed: () => void;
  /** Runs before the lease resumes after an interruption, during which labs may have moved or Redis lost writes. */
  readonly afterGap: () => Promise<void>;
  readonly onError: (error: unknown) => void;
};

/**
 * Long enough to survive a Redis restart. Short enough that a frozen server's labs are free by the time its tabs
 * reconnect.
 */
export const leaseMs = 2_000;
const renewEveryMs = 500;
const releaseTimeoutMs = 1_000;

/** Takes a lease and renews it until `end`. */
export async function createLease(options: LeaseOptions): Promise<Lease> {
  const { redis, server, onError } = options;
  const now = () => performance.now();
  const isRunning = () => now() < endsAt;
  let endsAt = Number.NEGATIVE_INFINITY;
  let expiryTimer: NodeJS.Timeout | undefined;
  let hasGap = true;
  let connectedAt = now();
  let isRenewing = false;
  const onReady = (): void => {
    connectedAt = now();
    hasGap = true;
  };
  redis.on("ready", onReady);

  function lapse(): void {
    if (isRunning() || endsAt === Number.NEGATIVE_INFINITY) return;
    endsAt = Number.NEGATIVE_INFINITY;
    hasGap = true;
    options.onLapsed();
  }

  async function renew(): Promise<void> {
    let sentAt: number;
    do {
      sentAt = now();
      await redis.set(keys.server(server), options.url, "PX", leaseMs);
      // A slow reply leaves too little of the lease, so renew again.
    } while (now() - sentAt > leaseMs / 2);
    // The process may have been frozen while the old lease ran out.
    lapse();
    if (hasGap) {
      hasGap = false;
      await options.afterGap();
    }
    endsAt = sentAt + leaseMs;
    clearTimeout(expiryTimer);
    // Timers can fire slightly early.
    expiryTimer = setTimeout(lapse, endsAt - now() + 2);
  }

  async function renewOnce(): Promise<void> {
    lapse();
    if (isRenewing) return;
    isRenewing = true;
    await renew().catch(onError);
    isRenewing = false;
  }

  await renew();
  const timer = setInterval(() => void renewOnce(), renewEveryMs);
  return {
    isRunning,
    mayTake: () => now() - connectedAt >= leaseMs,
    async end() {
      clearInterval(timer);
      clearTimeout(expiryTimer);
      redis.off("ready", onReady);
      endsAt = Number.NEGATIVE_INFINITY;
      await withRedisTimeout(releaseTimeoutMs, redis.del(keys.server(server))).catch(onError);
    },
  };
}
