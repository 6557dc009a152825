import { RateLimiterMemory, type RateLimiterRes } from "rate-limiter-flexible";
import { createRecent } from "../lib/kernel/recent";
import type { LabCode } from "../lib/protocol/ids";
import type { ApiError } from "../lib/protocol/lab/api-error";
import { tooMany } from "./api-error";

/**
 * Per-address rate limits. A whole school may share an address, so the join limit is high and only wrong codes, keys
 * and secrets count as guesses. An address that is out of guesses keeps access to labs it has already reached, so one
 * student cannot lock out the class.
 */
export type RateLimits = {
  readonly newLabs: Allowance;
  readonly tryLabs: Allowance;
  readonly claims: Allowance;
  /** Counted apart from guesses, so that a class's mistyped codes cannot lock out its lecturer. */
  readonly wrongServerKeys: Allowance;
  /** By seat, not by address. A seat that has flooded the server cannot connect for a while. */
  readonly floods: Allowance;
  /** Null if this address may look up the code. */
  readonly checkLookUp: (address: string, code: LabCode | null) => Promise<ApiError | null>;
  /** Records a correct code, which exempts that lab from the address's guess limit. */
  readonly recordSuccess: (address: string, code: LabCode) => void;
  /** Counts a wrong code, secret or key. */
  readonly recordFailure: Allowance["take"];
};

/** A fixed-window limit. Both functions resolve to the refusal if it is used up, and otherwise to null. */
export type Allowance = {
  readonly take: (name: string) => Promise<ApiError | null>;
  readonly check: (name: string) => Promise<ApiError | null>;
};

const claimsPerMinute = 5_000;
const wrongPerMinute = 60;
const maxEntries = 20_000;
const floodPauseSeconds = 15;

/** Creates in-memory limits, which reset on restart. */
export function createRateLimits(labsPerHour: number): RateLimits {
  const guesses = createAllowance("wrong codes", wrongPerMinute, 60);
  const knownLabs = createRecent<string, true>(maxEntries);
  return {
    newLabs: createAllowance("new labs", labsPerHour, 3600),
    tryLabs: createAllowance("new labs", labsPerHour, 3600),
    claims: createAllowance("attempts to join", claimsPerMinute, 60),
    wrongServerKeys: createAllowance("wrong keys", wrongPerMinute, 60),
    floods: createAllowance("messages", 1, floodPauseSeconds),
    checkLookUp: async (address, code) =>
      knownLabs.get(`${address} ${code}`) ? null : guesses.check(address),
    recordSuccess: (address, code) => knownLabs.set(`${address} ${code}`, true),
    recordFailure: guesses.take,
  };
}

function createAllowance(what: string, points: number, seconds: number): Allowance {
  const limiter = new RateLimiterMemory({ points, duration: seconds });
  // After a laptop's sleep, a window can be over before the timer that clears it has fired.
  const refuse = ({ msBeforeNext }: RateLimiterRes) =>
    msBeforeNext > 0 ? tooMany(what, msBeforeNext) : null;
  return {
    take: (name) => limiter.consume(name).then(() => null, refuse),
    check: (name) => limiter.get(name).then((used) => (used?.remainingPoints === 0 ? refuse(used) : null)),
  };
}

/** A rate limit that allows bursts. */
export type TokenBucket = {
  /** Takes `tokens` if available. Otherwise takes none and returns false. */
  readonly take: (tokens?: number) => boolean;
  /** Takes `tokens` even if that leaves a debt. */
  readonly borrow: (tokens: number) => void;
  /** The time until it holds a whole token. */
  readonly waitMs: () => number;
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

  function refill(): number {
    const at = now();
    tokens = Math.min(burst, tokens + ((at - filledAt) * perSec) / 1000);
    filledAt = at;
    return tokens;
  }

  return {
    take(wanted = 1) {
      if (refill() < wanted) return false;
      tokens -= wanted;
      return true;
    },
    borrow(wanted) {
      tokens = refill() - wanted;
    },
    waitMs: () => Math.max(0, (1000 * (1 - refill())) / perSec),
  };
}
