import type { Choice } from "../coordinator/routes/surroundings";
import { completion, invocation } from "../engine/answer";
import type { Timing } from "../net/timing";
import { type ErrorCode, isPassing } from "../protocol/error-code";
import type { OpId, SessionId, SiteId } from "../protocol/ids";
import { type Operation, type Outcome, unserved } from "../protocol/operation";
import type { SessionToken, SessionTokens } from "../protocol/session-token";
import type { TraceBody } from "../protocol/trace";
import type { Driver } from "../scenario/presets/preset";

/** A client's request as it travels to a site. */
export type ClientRequest = {
  readonly opId: OpId;
  readonly session: SessionId;
  readonly op: Operation;
  readonly token: SessionToken;
};

/** An operation that a session wants; `context`: it settles whatever the site holds. */
export type WantedOperation = Omit<ClientRequest, "token"> & { readonly context?: "held" };

/** Sessions that ask sites for operations: they wait, give up and ask again. */
export type Clients = {
  /** `done` is told once what the client learns. */
  readonly run: (wish: WantedOperation, done?: (outcome: Outcome) => void) => void;
  /** A site's answer has arrived; one that comes too late, or twice, changes nothing. */
  readonly answer: (opId: OpId, outcome: Outcome) => void;
  /** The connection to a site is gone: what was asked there may have happened. */
  readonly lost: (site: SiteId) => void;
  readonly open: () => number;
  /** Nobody waits any longer: whatever is still open stays unknown. */
  readonly giveUp: () => void;
};

export type ClientsOptions = {
  readonly timing: Timing;
  readonly timeoutMs: number;
  /** A client that got no answer asks again, with the same operation id. */
  readonly retry: boolean;
  /** Whether a client follows a site's redirect, once an attempt. */
  readonly followsRedirects: boolean;
  /** What the sessions have seen; theirs wherever they ask. */
  readonly tokens: SessionTokens;
  readonly record: (body: TraceBody) => void;
  /** Which site a request goes to. */
  readonly route: (session: SessionId) => Choice;
  /** Takes it there; the answer comes by `answer`. */
  readonly carry: (site: SiteId, request: ClientRequest) => void;
  /** What the client is told of what an attempt came to. */
  readonly admit: (wish: WantedOperation, outcome: Outcome) => Outcome;
  /** How the clients' driver tries, from the first operation on; absent where they have none. */
  readonly driver?: () => Trying | null;
  /** What became of an attempt at a site. */
  readonly tried?: (site: SiteId, error: ErrorCode | null) => void;
};

/** How often and for how long somebody tries. */
export type Trying = Pick<Driver, "attemptMs" | "attempts" | "pauseMs" | "longestPauseMs"> & {
  /** Refused operations are retried, too, until the operation's deadline. */
  readonly untilServed: boolean;
  /** An operation whose outcome is unknown may be retried: the system recognises a repeat by its id. */
  readonly repeats: boolean;
};

/** An operation that its client still waits for. */
type Open = {
  readonly wish: WantedOperation;
  readonly done: (outcome: Outcome) => void;
  /** Who has been sent it; null between two attempts. */
  site: SiteId | null;
  attempt: number;
  /** When its client gives up, whatever is under way. */
  readonly untilMs: number;
  isRedirected: boolean;
  /**
   * An attempt ended without an answer, so the operation may have happened: a later refusal does not prove that it
   * did not.
   */
  isInDoubt: boolean;
  cancelTimer: () => void;
};

const nothing = () => undefined;

export function createClients(options: ClientsOptions): Clients {
  const { timing, tokens, timeoutMs } = options;
  const open = new Map<OpId, Open>();
  /** Clients without a driver do not retry, unless the scenario lets them, and then only after a timeout. */
  const plain: Trying = {
    attemptMs: timeoutMs,
    attempts: options.retry ? 3 : 1,
    pauseMs: 500,
    longestPauseMs: 500,
    untilServed: false,
    repeats: true,
  };
  const trying = () => options.driver?.() ?? plain;

  function attempt(entry: Open): void {
    const choice = options.route(entry.wish.session);
    if (choice.site === null) {
      end(entry, unserved("fail", choice.error, choice.why));
      return;
    }
    entry.isRedirected = false;
    const leftMs = Math.min(trying().attemptMs, entry.untilMs - timing.now());
    entry.cancelTimer = timing.after(leftMs, () => lose(entry, "TIMEOUT"));
    send(entry, choice.site);
  }

  function send(entry: Open, site: SiteId): void {
    entry.site = site;
    const { opId, session, op, context } = entry.wish;
    const seen = tokens.of(session, op.key);
    const token = context === undefined ? seen : { ...seen, context };
    options.carry(site, { opId, session, op, token });
  }

  /** What an attempt came to. */
  function end(entry: Open, outcome: Outcome): void {
    entry.cancelTimer();
    if (entry.site !== null) options.tried?.(entry.site, outcome.status === "ok" ? null : outcome.error);
    entry.site = null;
    entry.isInDoubt ||= outcome.status === "unknown";
    const pauseMs = outcome.status === "ok" ? null : pauseBefore(entry, outcome.error);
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

  /** How long the client waits before it asks again; null where it does not. */
  function pauseBefore({ attempt: made, isInDoubt, untilMs }: Open, error: ErrorCode): number | null {
    const { attempts, pauseMs, longestPauseMs, untilServed, repeats } = trying();
    const isWorthIt = isInDoubt ? repeats : untilServed && isPassing(error);
    const nextMs = Math.min(longestPauseMs, pauseMs * 2 ** (made - 1));
    return isWorthIt && made < attempts && timing.now() + nextMs < untilMs ? nextMs : null;
  }

  function finish({ wish, done }: Open, outcome: Outcome): void {
    open.delete(wish.opId);
    tokens.learn(wish.session, wish.op, outcome);
    options.record(completion(wish, outcome));
    done(outcome);
  }

  function lose(entry: Open, error: ErrorCode): void {
    end(entry, options.admit(entry.wish, unserved("unknown", error)));
  }

  return {
    run(wish, done = nothing) {
      options.record(invocation(wish));
      const entry: Open = {
        wish,
        done,
        site: null,
        attempt: 1,
        untilMs: trying().untilServed ? timing.now() + timeoutMs : Number.POSITIVE_INFINITY,
        isRedirected: false,
        isInDoubt: false,
        cancelTimer: nothing,
      };
      open.set(wish.opId, entry);
      attempt(entry);
    },
    answer(opId, outcome) {
      const entry = open.get(opId);
      if (entry === undefined) return;
      // A refusal that comes after its attempt was given up says nothing of the next one.
      if (entry.site === null && outcome.status !== "ok" && trying().untilServed) return;
      const next = outcome.status === "ok" || !options.followsRedirects ? undefined : outcome.redirectTo;
      if (next !== undefined && entry.site !== null && !entry.isRedirected) {
        entry.isRedirected = true;
        send(entry, next);
      } else end(entry, options.admit(entry.wish, outcome));
    },
    lost(site) {
      for (const entry of [...open.values()]) if (entry.site === site) lose(entry, "CONNECTION_LOST");
    },
    open: () => open.size,
    giveUp() {
      for (const entry of [...open.values()]) {
        entry.cancelTimer();
        finish(entry, options.admit(entry.wish, unserved("unknown", "TIMEOUT")));
      }
    },
  };
}
