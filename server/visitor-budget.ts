/** What a visitor may ask of the server. A visitor's lab is one that was created without the key that a class would have needed. */

import { createRecent } from "../lib/kernel/recent";
import type { LabCode } from "../lib/protocol/ids";
import type { ApiError } from "../lib/protocol/lab/api-error";
import type { CommandVerb } from "../lib/protocol/lab/command";
import { apiError, tooMany } from "./api-error";
import type { Lab } from "./lab/lab";
import type { Labs } from "./lab/labs";
import { createTokenBucket, type TokenBucket } from "./rate-limits";

/**
 * Each rate holds for one lab, and is what `/try` needs with eight seats and every link relayed. One address gets
 * `shares` times as much for all its labs, because a campus may have only one, and most labs need far less.
 */
export const visitorLimits = {
  /** Labs that one address keeps awake. */
  labs: 30,
  /** Consoles of one lab, and again projectors. */
  pages: 2,
  /** The least that an operation through the server counts as a trace upload, since the server traces it. */
  kilobytesPerWrite: 4,
  rates: {
    /** HTTP requests, connections, commands and the socket messages in `requestEvents`. */
    requests: { perSec: 2, burst: 200, shares: 5 },
    /** A large socket message counts once for each kilobyte. */
    messages: { perSec: 200, burst: 4_000, shares: 5 },
    /** Kilobytes, uncompressed. A tab keeps what is refused, and sends it again. */
    "trace uploads": { perSec: 48, burst: 6_000, shares: 5 },
    /** Whatever reads a whole trace. */
    "reports and replays": { perSec: 1 / 300, burst: 3, shares: 1 },
    /** Beyond this, the sender is disconnected. */
    "refused messages": { perSec: 20, burst: 1_000, shares: 5 },
  },
} as const;

/** The server would run bots and traffic for a visitor who sends nothing more, and `/try` uses neither. */
export function refusalOfCommand(lab: Lab, verb: CommandVerb): ApiError | null {
  const isCostly = verb.do === "addBots" || (verb.do === "traffic" && verb.ratePerSec > 0);
  return isCostly && lab.state().isVisitor
    ? apiError("FORBIDDEN", "Bots and background traffic need a lab that was created with the server's key.")
    : null;
}

/** Socket messages that write to the lab's log or read a stored trace. */
const requestEvents: readonly unknown[] = [
  "command",
  "answer",
  "incarnate",
  "disk-lost",
  "rejoin",
  "late-trace",
  "missed-act",
];
/** Socket messages whose contents end up in the trace. */
const tracedEvents: readonly unknown[] = ["trace", "late-trace", "run"];

/** One address's use of one visitor's lab. Each check returns the refusal, or else null and charges for the use. */
export type VisitorBudget = {
  readonly request: () => ApiError | null;
  readonly report: () => ApiError | null;
  readonly message: (event: unknown, args: unknown) => ApiError | null;
  /** Charges for an admitted message's contents, whose size is known only once they have been inflated. */
  readonly parsed: (event: unknown, payload: unknown) => void;
  /** False once so many messages have been dropped that the connection should be closed. */
  readonly tolerates: (args: unknown) => boolean;
};

export type VisitorBudgets = {
  /** Null unless it is a visitor's lab. */
  readonly of: (lab: Lab, address: string) => VisitorBudget | null;
  /** The refusal if this address may not use one more lab. */
  readonly checkRoom: (address: string) => ApiError | null;
};

type Rate = keyof typeof visitorLimits.rates;
type Buckets = Partial<Record<Rate, TokenBucket>>;
type Network = { readonly buckets: Buckets; readonly awake: Set<LabCode> };

const maxAddresses = 20_000;
const noRoom = apiError(
  "UNAVAILABLE",
  `This network already has ${visitorLimits.labs} clusters open. Try again in a few minutes.`,
);

/** Budgets are kept in memory, so no address is stored. `now` gives monotonic ms. */
export function createVisitorBudgets(labs: Pick<Labs, "get">, now: () => number): VisitorBudgets {
  const byLab = new WeakMap<Lab, Buckets>();
  const networks = createRecent<string, Network>(maxAddresses);

  function networkAt(address: string): Network {
    const network = networks.get(address) ?? { buckets: {}, awake: new Set() };
    networks.set(address, network);
    return network;
  }

  function checkRoom({ awake }: Network): ApiError | null {
    for (const code of awake) if (!labs.get(code)?.rest.isAwake()) awake.delete(code);
    return awake.size < visitorLimits.labs ? null : noRoom;
  }

  function budgetOf(lab: Lab, network: Network): VisitorBudget {
    const own = byLab.get(lab) ?? {};
    byLab.set(lab, own);

    function bucketsFor(rate: Rate): readonly TokenBucket[] {
      const { perSec, burst, shares } = visitorLimits.rates[rate];
      own[rate] ??= createTokenBucket({ perSec, burst, now });
      network.buckets[rate] ??= createTokenBucket({ perSec: shares * perSec, burst: shares * burst, now });
      return [own[rate], network.buckets[rate]];
    }

    function charge(rate: Rate, cost: number): void {
      for (const bucket of bucketsFor(rate)) bucket.borrow(cost);
    }

    function take(rate: Rate, cost = 1): ApiError | null {
      const waitMs = Math.max(...bucketsFor(rate).map((bucket) => bucket.waitMs()));
      if (waitMs > 0) return tooMany(rate, waitMs);
      charge(rate, cost);
      return null;
    }

    return {
      request() {
        const refusal = (network.awake.has(lab.code) ? null : checkRoom(network)) ?? take("requests");
        if (refusal === null) network.awake.add(lab.code);
        return refusal;
      },
      report: () => take("reports and replays"),
      // Refused uploads come first, so that they do not use up the heartbeats' budget.
      message: (event, args) =>
        (tracedEvents.includes(event) ? take("trace uploads", 0) : null) ??
        (requestEvents.includes(event) ? take("requests") : null) ??
        take("messages", Math.max(1, kilobytesOf(args))),
      parsed(event, payload) {
        const least = event === "run" ? visitorLimits.kilobytesPerWrite : 0;
        if (tracedEvents.includes(event)) charge("trace uploads", Math.max(least, kilobytesOf(payload)));
      },
      tolerates: (args) => take("refused messages", Math.max(1, kilobytesOf(args))) === null,
    };
  }

  return {
    of: (lab, address) => (lab.state().isVisitor ? budgetOf(lab, networkAt(address)) : null),
    checkRoom: (address) => checkRoom(networkAt(address)),
  };
}

const kilobytesOf = (value: unknown) => bytesOf(value) / 1024;

/** Roughly the size as JSON, without building it. */
function bytesOf(value: unknown): number {
  if (typeof value === "string" || value instanceof Uint8Array) return value.length + 3;
  if (typeof value !== "object" || value === null) return 6;
  return Object.entries(value).reduce((sum, [name, each]) => sum + name.length + 3 + bytesOf(each), 2);
}
