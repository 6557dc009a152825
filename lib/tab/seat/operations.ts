import type { KeyState } from "../../cluster/engine/types";
import type { Timing } from "../../cluster/net/timing";
import { admitOperation, requestWithTimeout } from "../../cluster/runtime/requests";
import type { SiteHost, SiteRequest } from "../../cluster/runtime/site-host";
import { isTransientError } from "../../protocol/error-code";
import { type OpId, opIdOf, opIdSchema, type SessionId, sessionIdSchema } from "../../protocol/ids";
import type { SeatPod } from "../../protocol/lab/seat-snapshot";
import { createVotesGuard } from "../../protocol/lab/votes";
import type { SeatClientRequest } from "../../protocol/lab/wire";
import { clientTimeoutMs } from "../../protocol/limits";
import { type Operation, type Outcome, unserved } from "../../protocol/operation";
import { createSessionTokens, sessionTokenSchema } from "../../protocol/session-token";
import type { OpLine, Seat } from "../view-model";

/** Runs the student's own operations, and those that the server delivers for other clients. */
export type SeatOperations = {
  /** Runs and logs a student's operation. Rejected while the class is frozen. */
  readonly run: Seat["run"];
  /** Validates and runs another client's operation. */
  readonly runFor: (session: string, opId: string, op: unknown, token: unknown) => Promise<Outcome>;
  readonly log: OpLog;
  /** How many acknowledged writes the student has made since this time on the page's clock. */
  readonly savedSince: (ms: number) => number;
};

/** Numbers a seat's operations. It outlives an act, because a client keeps its session from one act to the next. */
export function createOpIds(): (session: SessionId) => OpId {
  const counts = new Map<SessionId, number>();
  return (session) => {
    const count = (counts.get(session) ?? 0) + 1;
    counts.set(session, count);
    return opIdOf(session, count);
  };
}

/** `session` names the student's own stream of operations. */
export function createSeatOperations(options: {
  readonly session: SessionId;
  readonly nextOpId: (session: SessionId) => OpId;
  /** The running site, or null while it is down. */
  readonly runtime: () => Pick<SiteHost<never>, "ask"> | null;
  /** The key as this tab's site holds it. */
  readonly stateOf: (key: string) => KeyState | undefined;
  /** Called before the student's own operation runs at this tab's site. */
  readonly beforeLocalRun: () => void;
  readonly timing: Timing;
  /** The page's clock. */
  readonly now: () => number;
  readonly isFrozen: () => boolean;
  readonly pod: () => SeatPod | undefined;
  /** Returns a remote executor for the operation, or null if it runs at this tab's site. */
  readonly remoteRunnerFor: (
    op: Operation,
  ) => ((request: SeatClientRequest) => Promise<Outcome | null>) | null;
  /** A student who gets or gives up a site within one cluster keeps their log. */
  readonly log: OpLog | undefined;
  readonly onChange: () => void;
}): SeatOperations {
  const { session, now, onChange } = options;
  const log = options.log ?? createOpLog(options.pod, options.isFrozen);
  const tokens = createSessionTokens(now);
  const votes = createVotesGuard();
  let ackedWriteTimes: number[] = [];

  async function run(requested: Operation, context?: "held"): Promise<Outcome & { readonly tookMs: number }> {
    const startedAt = now();
    const admitted = admitOperation(requested);
    const opId = options.nextOpId(session);
    log.start(opId, admitted.ok ? admitted.value : requested, startedAt);
    onChange();
    const outcome = await outcomeOf();
    const tookMs = now() - startedAt;
    if (admitted.ok) votes.learn(admitted.value, outcome);
    log.finish(opId, outcome, tookMs);
    if (outcome.status === "ok" && requested.f !== "get") ackedWriteTimes.push(startedAt);
    if (ackedWriteTimes.length > 2 * maxAckedTimes) ackedWriteTimes = ackedWriteTimes.slice(-maxAckedTimes);
    onChange();
    return { ...outcome, tookMs };

    async function outcomeOf(): Promise<Outcome> {
      if (!admitted.ok) return admitted.error;
      if (options.isFrozen()) return unserved("fail", "FROZEN");
      const state = context && options.stateOf(admitted.value.key);
      const held = state?.beside && [state.value, ...(state.conflicts ?? [state.value])];
      const allowed = votes.admit(admitted.value, options.pod()?.view.cluster.mode, held);
      if (!allowed.ok) return allowed.error;
      const op = allowed.value;
      const runRemotely = options.remoteRunnerFor(op);
      if (runRemotely !== null) {
        const answer = await runRemotely({ opId, session, op });
        return answer ?? unserved("unknown", "TIMEOUT", "The lab server did not respond.");
      }
      options.beforeLocalRun();
      const token = { ...tokens.of(session, op), ...(context && { context }) };
      const answer = await runAtSite({
        opId,
        session,
        op,
        deadlineMs: clientTimeoutMs,
        token,
      });
      tokens.learn(session, op, answer);
      return answer;
    }
  }

  async function runFor(client: string, id: string, op: unknown, rawToken: unknown): Promise<Outcome> {
    const admitted = admitOperation(op);
    if (!admitted.ok) return admitted.error;
    const opId = opIdSchema.safeParse(id);
    const named = sessionIdSchema.safeParse(client);
    const token = sessionTokenSchema.safeParse(rawToken);
    if (!opId.success || !named.success || !token.success) return unserved("fail", "BAD_OPERATION");
    const request = { opId: opId.data, session: named.data, token: token.data };
    return runAtSite({ ...request, op: admitted.value, deadlineMs: clientTimeoutMs });
  }

  async function runAtSite(request: SiteRequest): Promise<Outcome> {
    const runtime = options.runtime();
    if (runtime === null) return unserved("fail", "SITE_DOWN");
    return new Promise<Outcome>((resolve) =>
      requestWithTimeout(runtime, options.timing.after, request, resolve),
    );
  }

  return {
    run,
    runFor,
    log,
    savedSince: (ms) => ackedWriteTimes.filter((atMs) => atMs >= ms).length,
  };
}

const maxAckedTimes = 10_000;
const maxLines = 100;

const isSavedIncrement = ({ op, outcome }: OpLine) => op.f === "increment" && outcome?.status === "ok";

export type OpLog = ReturnType<typeof createOpLog>;

/** The student's recent operations since the last reset, newest first. */
function createOpLog(pod: () => SeatPod | undefined, isFrozen: () => boolean) {
  const linesById = new Map<string, OpLine>();
  let cached: readonly OpLine[] | null = null;
  let count = 0;
  /** By key, the acknowledged increments whose lines have been dropped. */
  const olderIncrements = new Map<string, number>();
  let generation = 0;
  let wasBlocked = false;
  let lastPrimary: string | null | undefined;

  /** A rejection is out of date once a pause, outage or partition has ended, or a primary has taken over. */
  function outdateRejections(): void {
    const { is, primary } = pod()?.situation ?? {};
    const isBlocked = isFrozen() || is === "outage" || is === "partition";
    if ((wasBlocked && !isBlocked) || (primary && primary !== lastPrimary)) {
      for (const [id, line] of linesById)
        if (
          line.outcome?.status === "fail" &&
          (line.outcome.error === "FROZEN" || isTransientError(line.outcome.error))
        )
          linesById.set(id, { ...line, isOutdated: true });
      cached = null;
    }
    wasBlocked = isBlocked;
    lastPrimary = primary;
  }

  return {
    /** A new array after each change, built lazily since a script may run thousands of operations a second. */
    lines: () => {
      outdateRejections();
      const view = pod()?.view;
      if (view !== undefined && view.lastReset > generation) {
        generation = view.generation;
        olderIncrements.clear();
        for (const [id, { outcome }] of linesById)
          if (outcome && outcome.epoch < view.epoch) linesById.delete(id);
        cached = null;
      }
      cached ??= [...linesById.values()].reverse();
      return cached;
    },
    /** False once the oldest lines have been dropped. */
    isComplete: () => count <= maxLines,
    savedIncrementsOf: (key: string) =>
      [...linesById.values()].filter((line) => line.op.key === key && isSavedIncrement(line)).length +
      (olderIncrements.get(key) ?? 0),
    start: (id: string, op: Operation, startedAt: number) => {
      count += 1;
      outdateRejections();
      linesById.set(id, { id, op, outcome: null, startedAt, tookMs: null });
      const [oldest] = linesById.values();
      if (linesById.size > maxLines && oldest !== undefined) {
        const { key } = oldest.op;
        if (isSavedIncrement(oldest)) olderIncrements.set(key, (olderIncrements.get(key) ?? 0) + 1);
        linesById.delete(oldest.id);
      }
      cached = null;
    },
    finish: (id: string, outcome: Outcome, tookMs: number) => {
      const line = linesById.get(id);
      if (line !== undefined) linesById.set(id, { ...line, outcome, tookMs });
      cached = null;
    },
  };
}
