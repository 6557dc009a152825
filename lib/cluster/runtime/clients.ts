import { type ErrorCode, isTransientError } from "../../protocol/error-code";
import type { OpId, SessionId, SiteId } from "../../protocol/ids";
import { type Operation, type Outcome, unserved } from "../../protocol/operation";
import type { SessionToken, SessionTokens } from "../../protocol/session-token";
import type { TraceBody } from "../../protocol/trace";
import type { Choice } from "../coordinator/routes/environment";
import { completion, invocation } from "../engine/answer";
import type { Timing } from "../net/timing";
import type { Driver } from "../presets/preset";

/** A client's request as it travels to a site. */
export type ClientRequest = {
  readonly opId: OpId;
  readonly session: SessionId;
  readonly op: Operation;
  readonly token: SessionToken;
};

/** An operation to run. With `context: "held"` it replaces every sibling at the site. */
export type ClientOperation = Omit<ClientRequest, "token"> & { readonly context?: "held" };

/** Runs client operations against sites, with routing, timeouts and retries. */
export type Clients = {
  /** Calls `done` once with the final outcome. */
  readonly run: (operation: ClientOperation, done?: (outcome: Outcome) => void) => void;
  /** Handles a site's reply. Late and duplicate replies are ignored. */
  readonly answer: (opId: OpId, outcome: Outcome) => void;
  /** The connection to a site was lost, so attempts pending there have an unknown outcome. */
  readonly lost: (site: SiteId) => void;
  /** The number of pending operations. */
  readonly open: () => number;
  /** Ends all pending operations as unknown. */
  readonly giveUp: () => void;
};

export type ClientsOptions = {
  readonly timing: Timing;
  readonly timeoutMs: number;
  /** Whether to retry an unanswered operation with the same id. */
  readonly retry: boolean;
  /** Whether to follow a redirect, at most one per attempt. */
  readonly followsRedirects: boolean;
  /** Session tokens, shared across all sites that a session uses. */
  readonly tokens: SessionTokens;
  readonly record: (body: TraceBody) => void;
  /** Which site a request goes to. */
  readonly route: (session: SessionId, isRead: boolean) => Choice;
  /** Sends the request. The reply arrives through `Clients.answer`. */
  readonly carry: (site: SiteId, request: ClientRequest) => void;
  /** Maps an attempt's outcome to the one the client sees. */
  readonly admit: (operation: ClientOperation, outcome: Outcome) => Outcome;
  /** The retry policy of the client driver, if there is one. */
  readonly driver?: () => RetryPolicy | null;
  /** Reports the result of each attempt. */
  readonly recordAttempt?: (site: SiteId, error: ErrorCode | null) => void;
};

export type RetryPolicy = Pick<Driver, "attemptMs" | "attempts" | "pauseMs" | "longestPauseMs"> & {
  /** Refused operations are retried, too, until the operation's deadline. */
  readonly retriesRefusals: boolean;
  /** An operation whose outcome is unknown may be retried: the system recognises a repeat by its id. */
  readonly retriesUnknown: boolean;
};

type PendingOperation = {
  readonly operation: ClientOperation;
  readonly done: (outcome: Outcome) => void;
  /** Target of the current attempt, or null between attempts. */
  site: SiteId | null;
  attempt: number;
  /** Overall deadline. */
  readonly untilMs: number;
  isRedirected: boolean;
  /**
   * An attempt ended without an answer, so the operation may have happened: a later refusal does not prove that it
   * did not.
   */
  isInDoubt: boolean;
  cancelTimer: () => void;
};

const noop = () => undefined;

export function createClients(options: ClientsOptions): Clients {
  const { timing, tokens, timeoutMs } = options;
  const open = new Map<OpId, PendingOperation>();
  /** Clients without a driver do not retry, unless the scenario lets them, and then only after a timeout. */
  const defaultPolicy: RetryPolicy = {
    attemptMs: timeoutMs,
    attempts: options.retry ? 3 : 1,
    pauseMs: 500,
    longestPauseMs: 500,
    retriesRefusals: false,
    retriesUnknown: true,
  };
  const retryPolicy = () => options.driver?.() ?? defaultPolicy;

  function attempt(entry: PendingOperation): void {
    const choice = options.route(entry.operation.session, entry.operation.op.f === "get");
    if (choice.site === null) {
      endAttempt(entry, unserved("fail", choice.error, choice.why));
      return;
    }
    entry.isRedirected = false;
    const leftMs = Math.min(retryPolicy().attemptMs, entry.untilMs - timing.now());
    entry.cancelTimer = timing.after(leftMs, () => endAsUnknown(entry, "TIMEOUT"));
    send(entry, choice.site);
  }

  function send(entry: PendingOperation, site: SiteId): void {
    entry.site = site;
    const { opId, session, op, context } = entry.operation;
    const seen = tokens.of(session, op);
    const token = context === undefined ? seen : { ...seen, context };
    options.carry(site, { opId, session, op, token });
  }

  /** Ends an attempt, then retries or finishes the operation. */
  function endAttempt(entry: PendingOperation, outcome: Outcome): void {
    entry.cancelTimer();
    if (entry.site !== null)
      options.recordAttempt?.(entry.site, outcome.status === "ok" ? null : outcome.error);
    entry.site = null;
    entry.isInDoubt ||= outcome.status === "unknown";
    const pauseMs = outcome.status === "ok" ? null : retryDelayMs(entry, outcome.error);
    if (pauseMs === null) {
      finish(
        entry,
        entry.isInDoubt && outcome.status === "fail" ? { ...outcome, status: "unknown" } : outcome,
      );
      return;
    }
    entry.attempt += 1;
    entry.cancelTimer = timing.after(pauseMs, () => attempt(entry));
  }

  /** Backoff before the next attempt, or null for no retry. */
  function retryDelayMs(
    { attempt: attemptsMade, isInDoubt, untilMs, operation }: PendingOperation,
    error: ErrorCode,
  ): number | null {
    const { attempts, pauseMs, longestPauseMs, retriesRefusals, retriesUnknown } = retryPolicy();
    // Repeating a read does no harm.
    const isRetryable = isInDoubt
      ? retriesUnknown || operation.op.f === "get"
      : retriesRefusals && isTransientError(error);
    const nextMs = Math.min(longestPauseMs, pauseMs * 2 ** (attemptsMade - 1));
    return isRetryable && attemptsMade < attempts && timing.now() + nextMs < untilMs ? nextMs : null;
  }

  function finish({ operation, done }: PendingOperation, outcome: Outcome): void {
    open.delete(operation.opId);
    tokens.learn(operation.session, operation.op, outcome);
    options.record(completion(operation, outcome));
    done(outcome);
  }

  function endAsUnknown(entry: PendingOperation, error: ErrorCode): void {
    endAttempt(entry, options.admit(entry.operation, unserved("unknown", error)));
  }

  return {
    run(operation, done = noop) {
      options.record(invocation(operation));
      const entry: PendingOperation = {
        operation,
        done,
        site: null,
        attempt: 1,
        untilMs: retryPolicy().retriesRefusals ? timing.now() + timeoutMs : Number.POSITIVE_INFINITY,
        isRedirected: false,
        isInDoubt: false,
        cancelTimer: noop,
      };
      open.set(operation.opId, entry);
      attempt(entry);
    },
    answer(opId, outcome) {
      const entry = open.get(opId);
      if (entry === undefined) return;
      // Ignore a late refusal from an attempt that has already ended.
      if (entry.site === null && outcome.status !== "ok" && retryPolicy().retriesRefusals) return;
      const next = outcome.status === "ok" || !options.followsRedirects ? undefined : outcome.redirectTo;
      if (next !== undefined && entry.site !== null && !entry.isRedirected) {
        entry.isRedirected = true;
        send(entry, next);
      } else endAttempt(entry, options.admit(entry.operation, outcome));
    },
    lost(site) {
      for (const entry of [...open.values()]) if (entry.site === site) endAsUnknown(entry, "CONNECTION_LOST");
    },
    open: () => open.size,
    giveUp() {
      for (const entry of [...open.values()]) {
        entry.cancelTimer();
        finish(entry, options.admit(entry.operation, unserved("unknown", "TIMEOUT")));
      }
    },
  };
}
