import type { Socket } from "socket.io";
import type { z } from "zod";
import { err, ok, type Result } from "../../lib/kernel/result";
import type { LabCode } from "../../lib/protocol/ids";
import type { ApiError } from "../../lib/protocol/lab/api-error";
import { socketAuthSchema } from "../../lib/protocol/lab/wire";
import { unserved } from "../../lib/protocol/operation";
import { apiError } from "../api-error";
import type { Lab } from "../lab/lab";
import type { Labs } from "../lab/labs";
import { type SeatState, seatById } from "../lab/seats";
import type { Metrics } from "../metrics";
import type { Plane } from "../pod/connections";
import { createTokenBucket } from "../rate-limits";
import { matchesHash } from "../secrets";
import type { VisitorBudget } from "../visitor-budget";

/** A socket's authenticated identity. */
export type SocketIdentity =
  | {
      readonly as: "seat";
      readonly lab: Lab;
      readonly seat: SeatState;
      /** The socket names the latest incarnation of its site; an older one may only use the control plane. */
      readonly isCurrent: boolean;
      readonly isPhone: boolean;
    }
  | { readonly as: "console" | "screen"; readonly lab: Lab };

/** `isGuess`: a wrong code, key or secret, which counts towards the address's rate limit. */
type Refusal = ApiError & {
  readonly isGuess: boolean;
  readonly missing?: { readonly code: LabCode; readonly hasSeat: boolean };
};

/** Validates a socket's handshake credentials. */
export function authenticate(labs: Labs, raw: unknown): Result<SocketIdentity, Refusal> {
  const parsed = socketAuthSchema.safeParse(raw);
  if (!parsed.success) return refuse(apiError("BAD_REQUEST"), false);
  const auth = parsed.data;
  const lab = labs.get(auth.code);
  if (lab === null) {
    const missing = { code: auth.code, hasSeat: auth.as === "seat" };
    return err({ ...apiError("LAB_NOT_FOUND"), isGuess: labs.whyClosed(auth.code) === null, missing });
  }
  if (auth.as === "screen") return ok({ as: auth.as, lab });
  if (auth.as === "console") {
    return matchesHash(auth.key, lab.state().keyHash)
      ? ok({ as: auth.as, lab })
      : refuse(apiError("FORBIDDEN"), true);
  }
  const seat = seatById(lab.state(), auth.seatId);
  if (seat === null) return refuse(apiError("SEAT_EXPIRED"), false);
  const byBot = seat.isBot && labs.isBot(auth.secret);
  if (!byBot && !matchesHash(auth.secret, seat.secretHash)) return refuse(apiError("SEAT_EXPIRED"), true);
  // All incarnations since the last claim belong to one tab, which may not know the newest yet.
  const isOfTab = auth.incarnation >= seat.claimedAs && auth.incarnation <= seat.incarnation;
  if (!isOfTab) return refuse(apiError("SEAT_TAKEN"), false);
  return ok({
    as: "seat",
    lab,
    seat,
    isCurrent: auth.incarnation === seat.incarnation,
    isPhone: auth.isPhone === true,
  });
}

function refuse(error: ApiError, isGuess: boolean) {
  return err({ ...error, isGuess });
}

/** Why a message was dropped; the names are those of the counter's `error` label. */
type DropReason =
  | "UNKNOWN_EVENT"
  | "MALFORMED"
  | "RATE"
  | "NOT_ALLOWED"
  | "WRONG_PEER"
  | "LINK_PULLED"
  | "RELAY_CUT"
  | "RELAY_BACKLOG"
  | "TRACE_SITE"
  | "TRACE_TIME"
  | "TRACE_NUMBER";

type Drop = (error: DropReason) => void;

/** Validates and rate-limits every incoming message on one socket. */
export type Guard = {
  /** Registers an event handler. `answer` is the acknowledgement callback, or a no-op if the sender passed none. */
  readonly on: <Schema extends z.ZodType>(
    event: string,
    schema: Schema,
    handle: (payload: z.infer<Schema>, answer: (...reply: unknown[]) => void) => void | Promise<void>,
  ) => void;
  /** Registers a disconnect handler. */
  readonly onClose: (handle: (reason: string) => void) => void;
  readonly drop: Drop;
  /** The clock for any further rate limits on this socket. */
  readonly now: () => number;
  /** Charges the equivalent of `messages` to the rate limit. Returns false, and counts a drop, if over the limit. */
  readonly admits: (messages: number) => boolean;
};

/** How many bursts' worth of drops are tolerated before a connection counts as flooding. */
const toleratedBursts = 10;

/**
 * Guards a socket. Unknown, malformed and over-limit messages are counted and dropped. Handler errors are logged,
 * never fatal. A `schema` describes the event's argument tuple without the acknowledgement; define it once, not per
 * socket, and compile it for frequent messages.
 */
export function guardSocket(
  socket: Pick<Socket, "connected" | "on" | "onAny">,
  options: {
    readonly plane: Plane | "check";
    readonly perSec: number;
    readonly burst: number;
    readonly budget?: VisitorBudget | null;
    readonly metrics: Metrics;
    readonly onError: (error: unknown) => void;
    /** Called when so many messages are dropped that the connection should be closed. */
    readonly onFlood: () => void;
  },
): Guard {
  const { plane, metrics, perSec, burst, budget, onError } = options;
  const now = () => performance.now();
  const bucket = createTokenBucket({ perSec, burst, now });
  const dropBudget = createTokenBucket({ perSec: 2 * perSec, burst: toleratedBursts * burst, now });
  const handlers = new Map<unknown, (args: readonly unknown[]) => void>();

  function drop(error: DropReason, args?: unknown): void {
    metrics.count("faultline_messages_dropped_total", { plane, error });
    if (!dropBudget.take() || budget?.tolerates(args) === false) options.onFlood();
  }

  function admits(messages: number, args?: unknown): boolean {
    const isWithinLimit = bucket.take(messages);
    if (!isWithinLimit) drop("RATE", args);
    return isWithinLimit;
  }

  // `onAny` listeners run in packet order. `on` listeners run a tick later and are skipped if the disconnect packet
  // came in the same read, which would lose a closing primary's lease release.
  socket.onAny((event: unknown, ...args: unknown[]) => {
    if (!socket.connected) return;
    const handler = handlers.get(event);
    if (handler === undefined) drop("UNKNOWN_EVENT", args);
    else if (admits(1, args)) handler(args);
  });

  /** Sends both exceptions and rejections to `onError`. */
  function attempt(work: () => unknown): void {
    try {
      const result = work();
      if (result instanceof Promise) result.catch(onError);
    } catch (error) {
      onError(error);
    }
  }

  return {
    drop,
    admits,
    now,
    on(event, schema, handle) {
      handlers.set(event, (args) => {
        const last = args.at(-1);
        const answer = typeof last === "function" ? (last as (...reply: unknown[]) => void) : () => {};
        attempt(() => {
          const refusal = budget?.message(event, args);
          if (refusal) {
            // Somebody is waiting for these two. A tab repeats the others by itself.
            if (event === "command") answer(err(refusal));
            if (event === "run") answer(unserved("fail", "THROTTLED", refusal.message));
            return drop("RATE", args);
          }
          const parsed = schema.safeParse(typeof last === "function" ? args.slice(0, -1) : args);
          budget?.parsed(event, parsed.data);
          return parsed.success ? handle(parsed.data, answer) : drop("MALFORMED");
        });
      });
    },
    onClose: (handle) =>
      void socket.on("disconnect", (reason: unknown) => attempt(() => handle(String(reason)))),
  };
}
