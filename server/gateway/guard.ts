import type { Socket } from "socket.io";
import type { z } from "zod";
import { err, ok, type Result } from "../../lib/kernel/result";
import type { LabCode } from "../../lib/protocol/ids";
import { type ApiError, socketAuthSchema } from "../../lib/protocol/lab/wire";
import { apiError } from "../api-error";
import type { Lab } from "../lab/lab";
import type { Labs } from "../lab/labs";
import type { SeatState } from "../lab/state";
import type { Metrics } from "../metrics";
import type { Plane } from "../pod/connections";
import { createTokenBucket } from "../rate-limits";
import { matchesHash } from "../secrets";

/** Who is at the other end of a socket, as far as it has been proved. */
export type Binding =
  | {
      readonly as: "seat";
      readonly lab: Lab;
      readonly seat: SeatState;
      /** The socket names the latest incarnation of its site; an older one may only use the control plane. */
      readonly isCurrent: boolean;
    }
  | { readonly as: "console" | "screen"; readonly lab: Lab };

/**
 * `isGuess`: a wrong code, key or secret, which counts against the address. `seatIn`: a tab says that it has a seat
 * in this lab, which the server does not know.
 */
type Refusal = ApiError & { readonly isGuess: boolean; readonly seatIn?: LabCode };

/** Checks what a socket presents as it connects. */
export function authenticate(labs: Labs, raw: unknown): Result<Binding, Refusal> {
  const parsed = socketAuthSchema.safeParse(raw);
  if (!parsed.success) return refuse(apiError("BAD_REQUEST"), false);
  const auth = parsed.data;
  const lab = labs.get(auth.code);
  if (lab === null) {
    const why = labs.whyClosed(auth.code);
    const refusal = { ...apiError("LAB_NOT_FOUND", why ?? undefined), isGuess: why === null };
    return err(auth.as === "seat" ? { ...refusal, seatIn: auth.code } : refusal);
  }
  if (auth.as === "screen") return ok({ as: auth.as, lab });
  if (auth.as === "console") {
    return matchesHash(auth.key, lab.state().keyHash)
      ? ok({ as: auth.as, lab })
      : refuse(apiError("FORBIDDEN"), true);
  }
  const seat = lab.state().seats.find(({ seatId }) => seatId === auth.seatId);
  if (seat === undefined) return refuse(apiError("SEAT_EXPIRED"), false);
  const byBot = seat.isBot && labs.isBot(auth.secret);
  if (!byBot && !matchesHash(auth.secret, seat.secretHash)) return refuse(apiError("SEAT_EXPIRED"), true);
  // Between two claims of a seat all incarnations belong to one tab. It may not have heard yet of the newest.
  const isOfTab = auth.incarnation >= seat.claimedAs && auth.incarnation <= seat.incarnation;
  if (!isOfTab) return refuse(apiError("SEAT_TAKEN"), false);
  return ok({ as: "seat", lab, seat, isCurrent: auth.incarnation === seat.incarnation });
}

function refuse(error: ApiError, isGuess: boolean) {
  return err({ ...error, isGuess });
}

/** Why a message was dropped; the names are those of the counter's `error` label. */
type DropName =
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

type Drop = (error: DropName) => void;

/** The door of one socket: everything a page sends comes through it, validated, or does not come in. */
export type Guard = {
  /** Hears an event. `answer` is the page's acknowledgement, or nothing where it asked for none. */
  readonly on: <Schema extends z.ZodType>(
    event: string,
    schema: Schema,
    handle: (payload: z.infer<Schema>, answer: (...reply: unknown[]) => void) => void | Promise<void>,
  ) => void;
  /** Hears that the connection is gone. */
  readonly closed: (handle: (reason: string) => void) => void;
  readonly drop: Drop;
  /** Counts one more message, where one holds many. False, and counted as dropped, above the pace. */
  readonly admits: () => boolean;
};

/** Bursts that may be dropped before a connection is one that floods. */
const patienceBursts = 10;

/**
 * Puts a guard on a socket. Messages faster than `perSec` (after a burst), unknown ones and
 * malformed ones are counted by name and dropped; a handler that fails is logged, never fatal.
 * `schema` is for the tuple of the event's arguments without the acknowledgement; it is made once, not once a
 * socket, and compiled where it checks what every tab sends every second.
 */
export function guardSocket(
  socket: Pick<Socket, "connected" | "on" | "onAny">,
  options: {
    readonly plane: Plane | "check";
    readonly perSec: number;
    readonly burst: number;
    readonly metrics: Metrics;
    readonly onError: (error: unknown) => void;
    /** So much was dropped that reading it costs the others: the connection should end. */
    readonly onFlood: () => void;
  },
): Guard {
  const { plane, metrics, perSec, burst, onError } = options;
  const now = () => performance.now();
  const bucket = createTokenBucket({ perSec, burst, now });
  const patience = createTokenBucket({ perSec: 2 * perSec, burst: patienceBursts * burst, now });
  const handlers = new Map<unknown, (args: readonly unknown[]) => void>();
  const drop: Drop = (error) => {
    metrics.count("faultline_messages_dropped_total", { plane, error });
    if (!patience.take()) options.onFlood();
  };

  function admits(): boolean {
    const isInPace = bucket.take();
    if (!isInPace) drop("RATE");
    return isInPace;
  }

  // `onAny` listeners run in packet order. `on` listeners run a tick later and are skipped if the disconnect packet
  // came in the same read, which would lose a closing primary's lease release.
  socket.onAny((event: unknown, ...args: unknown[]) => {
    if (!socket.connected) return;
    const handler = handlers.get(event);
    if (handler === undefined) drop("UNKNOWN_EVENT");
    else if (admits()) handler(args);
  });

  /** Synchronous or not, what fails in here ends with this one message. */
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
    on(event, schema, handle) {
      handlers.set(event, (args) => {
        const last = args.at(-1);
        const answer = typeof last === "function" ? (last as (...reply: unknown[]) => void) : () => {};
        attempt(() => {
          const parsed = schema.safeParse(typeof last === "function" ? args.slice(0, -1) : args);
          return parsed.success ? handle(parsed.data, answer) : drop("MALFORMED");
        });
      });
    },
    closed: (handle) =>
      void socket.on("disconnect", (reason: unknown) => attempt(() => handle(String(reason)))),
  };
}
