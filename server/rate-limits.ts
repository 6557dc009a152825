import { RateLimiterMemory } from "rate-limiter-flexible";
import { createRecent } from "../lib/history/recent";
import type { LabCode } from "../lib/protocol/ids";

/**
 * Limits per address. A whole school may share one, so joining is hardly limited, and of guesses only wrong codes,
 * keys and secrets count. An address that runs out of guesses still reaches every lab whose code it has named rightly
 * before, so that one student who guesses locks out nobody.
 */
export type RateLimits = {
  readonly mayCreate: (address: string) => Promise<boolean>;
  readonly mayClaim: (address: string) => Promise<boolean>;
  /** Whether this address may learn whether there is a lab of that code. */
  readonly mayAsk: (address: string, code: LabCode | null) => Promise<boolean>;
  /** This address has named the code of a lab: from now on it may ask for that one whatever else it guesses. */
  readonly right: (address: string, code: LabCode) => void;
  /** Counts a wrong code, secret or key. */
  readonly wrong: (address: string) => Promise<void>;
  /** This seat sent far more than any page does. */
  readonly flooded: (seat: string) => void;
  /** False for a while after a seat has flooded. */
  readonly mayConnect: (seat: string) => boolean;
};

const claimsPerMinute = 5_000;
const wrongPerMinute = 60;
const homesKept = 20_000;
const floodPauseMs = 15_000;

/** Limits kept in memory: they start afresh with the process. */
export function createRateLimits(labsPerHour: number): RateLimits {
  const creations = new RateLimiterMemory({ points: labsPerHour, duration: 3600 });
  const claims = new RateLimiterMemory({ points: claimsPerMinute, duration: 60 });
  const guesses = new RateLimiterMemory({ points: wrongPerMinute, duration: 60 });
  const homes = createRecent<string, true>(homesKept);
  const floods = createRecent<string, number>(homesKept);
  return {
    mayCreate: (address) => take(creations, address),
    mayClaim: (address) => take(claims, address),
    async mayAsk(address, code) {
      if (code !== null && homes.get(`${address} ${code}`) !== undefined) return true;
      const found = await guesses.get(address);
      return found === null || found.consumedPoints < wrongPerMinute;
    },
    right: (address, code) => homes.set(`${address} ${code}`, true),
    async wrong(address) {
      await take(guesses, address);
    },
    flooded: (seat) => floods.set(seat, performance.now()),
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
  /** Takes `tokens` if there are as many; false leaves the bucket as it is. */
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
