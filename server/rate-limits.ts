import { RateLimiterMemory } from "rate-limiter-flexible";
import { createRecent } from "../lib/history/recent";
import type { LabCode } from "../lib/protocol/ids";

/**
 * Per-address rate limits. A whole school may share an address, so the join limit is high and only wrong codes, keys
 * and secrets count as guesses. An address that is out of guesses keeps access to labs it has already reached, so one
 * student cannot lock out the class.
 */
export type RateLimits = {
  readonly mayCreate: (address: string) => Promise<boolean>;
  readonly mayClaim: (address: string) => Promise<boolean>;
  /** Whether this address may look up the code. */
  readonly mayLookUp: (address: string, code: LabCode | null) => Promise<boolean>;
  /** Records a correct code, which exempts that lab from the address's guess limit. */
  readonly recordSuccess: (address: string, code: LabCode) => void;
  /** Counts a wrong code, secret or key. */
  readonly recordFailure: (address: string) => Promise<void>;
  /** Records that a seat has flooded the server. */
  readonly recordFlood: (seat: string) => void;
  /** False for a while after a seat has flooded. */
  readonly mayConnect: (seat: string) => boolean;
};

const claimsPerMinute = 5_000;
const wrongPerMinute = 60;
const maxEntries = 20_000;
const floodPauseMs = 15_000;

/** Creates in-memory limits, which reset on restart. */
export function createRateLimits(labsPerHour: number): RateLimits {
  const creations = new RateLimiterMemory({ points: labsPerHour, duration: 3600 });
  const claims = new RateLimiterMemory({ points: claimsPerMinute, duration: 60 });
  const guesses = new RateLimiterMemory({ points: wrongPerMinute, duration: 60 });
  const knownLabs = createRecent<string, true>(maxEntries);
  const floods = createRecent<string, number>(maxEntries);
  return {
    mayCreate: (address) => take(creations, address),
    mayClaim: (address) => take(claims, address),
    async mayLookUp(address, code) {
      if (code !== null && knownLabs.get(`${address} ${code}`) !== undefined) return true;
      const found = await guesses.get(address);
      return found === null || found.consumedPoints < wrongPerMinute;
    },
    recordSuccess: (address, code) => knownLabs.set(`${address} ${code}`, true),
    async recordFailure(address) {
      await take(guesses, address);
    },
    recordFlood: (seat) => floods.set(seat, performance.now()),
    mayConnect: (seat) => performance.now() - (floods.get(seat) ?? Number.NEGATIVE_INFINITY) > floodPauseMs,
  };
}

function take(limiter: RateLimiterMemory, address: string): Promise<boolean> {
  return limiter.consume(address).then(
    () => true,
    () => false,
  );
}

/** A rate limit that allows bursts. */
export type TokenBucket = {
  /** Takes `tokens` if available. Otherwise takes none and returns false. */
  readonly take: (tokens?: number) => boolean;
};

/** A full bucket of `burst` tokens that refills at `perSec`. `now` gives monotonic ms. */
export function createTokenBucket(options: {
  readonly perSec: number;
  readonly burst: number;
  readonly now: () => number;
}): TokenBucket {
  const { perSec, burst, now } = options;
  let tokens = burst;
  let filledAt = now();
  return {
    take(wanted = 1) {
      const at = now();
      tokens = Math.min(burst, tokens + ((at - filledAt) * perSec) / 1000);
      filledAt = at;
      if (tokens < wanted) return false;
      tokens -= wanted;
      return true;
    },
  };
}
