import * as z from "zod/mini";
import {
  type Operation,
  type Outcome,
  type SessionPast,
  type StampedVersion,
  sessionPastSchema,
} from "./operation";
import { comparePositions, positionSchema } from "./position";
import { type Vector, vectorSchema } from "./vector";

/**
 * Sent with each operation so that a session can move between sites. Holds the highest position written or read
 * (Cosmos DB's session token, MongoDB's `afterClusterTime`) and the time since the last write, measured by the client
 * so that sites need not compare clocks.
 */
export const sessionTokenSchema = z.object({
  position: z.nullable(positionSchema),
  sinceWriteMs: z.nullable(z.number().check(z.gte(0))),
  /**
   * Multi-writer modes: the causal context from reading the key, if any (as in Riak). `held` marks a manual
   * resolution, which replaces every version at the site.
   */
  context: z.optional(z.union([z.literal("held"), vectorSchema])),
  /** Multi-writer modes with session guarantees. Absent for a new session. */
  past: z.optional(sessionPastSchema),
});
export type SessionToken = z.infer<typeof sessionTokenSchema>;

/** The token of a session that has done nothing yet. */
export const newSession: SessionToken = { position: null, sinceWriteMs: null };

/** The tokens of the sessions that one client, seat or edge drives. */
export type SessionTokens = {
  /** The token to send with an operation. */
  readonly of: (session: string, op?: Operation) => SessionToken;
  /** Updates the session's token from an operation's outcome. */
  readonly learn: (session: string, op: Operation, outcome: Outcome) => void;
};

type SessionState = Pick<SessionToken, "position"> & {
  readonly wroteMs: number | null;
  /** Causal context per key, least recently used first. */
  readonly contexts: ReadonlyMap<string, Vector>;
  readonly past: Past | null;
};

/** The accumulated marks of the newest generation that the session has seen. */
type Past = Pick<SessionPast, "generation" | "wrote" | "read"> & {
  readonly stamps: ReadonlyMap<string, SessionPast["stamps"]>;
};

type OkOutcome = Extract<Outcome, { status: "ok" }>;

const emptyState: SessionState = { position: null, wroteMs: null, contexts: new Map(), past: null };
const unstamped: SessionPast["stamps"] = { wrote: null, read: null };

/** Quorum mode: timestamps retained per session. This bounds memory, and guarantees lapse for evicted keys. */
const maxStamps = 1000;

/** Causal contexts retained per session. A write to an evicted key is a blind write. */
const maxContexts = 100;

/** An evicted session starts again, like a client that has lost its token. */
const maxSessions = 1000;

/** An LRU store of session tokens. `nowMs` must be monotonic. */
export function createSessionTokens(nowMs: () => number): SessionTokens {
  const sessions = new Map<string, SessionState>();
  return {
    of(session, op) {
      const memory = sessions.get(session);
      if (memory === undefined) return newSession;
      const { position, wroteMs, past } = memory;
      // A context names every site, and only a write needs it.
      const context = op === undefined || op.f === "get" ? undefined : memory.contexts.get(op.key);
      const sinceWriteMs = wroteMs === null ? null : Math.max(0, nowMs() - wroteMs);
      const token: SessionToken = { position, sinceWriteMs };
      if (context !== undefined) token.context = context;
      if (past !== null) token.past = { ...past, stamps: past.stamps.get(op?.key ?? "") ?? unstamped };
      return token;
    },
    learn(session, op, outcome) {
      const before = sessions.get(session) ?? emptyState;
      sessions.delete(session);
      sessions.set(session, after(before, op, outcome, nowMs()));
      if (sessions.size <= maxSessions) return;
      for (const oldest of sessions.keys()) {
        if (sessions.size <= maxSessions) return;
        sessions.delete(oldest);
      }
    },
  };
}

function after(before: SessionState, op: Operation, outcome: Outcome, nowMs: number): SessionState {
  // A write with an unknown outcome may have been applied, so read-your-writes must cover it.
  const wroteMs = op.f !== "get" && outcome.status !== "fail" ? nowMs : before.wroteMs;
  const contexts = contextsAfter(before.contexts, op.key, outcome);
  if (outcome.status !== "ok" && outcome.error === "SESSION_LOST")
    return { ...emptyState, wroteMs, contexts };
  const past = outcome.status === "ok" ? pastAfter(before.past, op, outcome) : before.past;
  const { position = null } = outcome;
  const isFarther =
    position !== null && (before.position === null || comparePositions(position, before.position) > 0);
  return { position: isFarther ? position : before.position, wroteMs, contexts, past };
}

/** Merges a response's mark into the session's read and write history. */
function pastAfter(before: Past | null, { f, key }: Operation, { mark, version }: OkOutcome): Past | null {
  if (mark === undefined || mark.generation < (before?.generation ?? 0)) return before;
  const { generation, seen = {}, stamp } = mark;
  const isNew = before === null || generation > before.generation;
  const { wrote, read, stamps } = isNew ? { wrote: {}, read: {}, stamps: new Map() } : before;
  const kind = f === "get" ? "read" : "wrote";
  const vectors = { wrote, read, [kind]: joinVectors(kind === "read" ? read : wrote, seen) };
  const isStamped = stamp !== undefined && version !== null;
  const after = isStamped ? withStamp(stamps, key, kind, { stamp, version }) : stamps;
  return { generation, ...vectors, stamps: after };
}

function joinVectors(a: Vector, b: Vector): Vector {
  const higher = Object.entries(b).filter(([stream, n]) => n > (a[stream] ?? 0));
  return { ...a, ...Object.fromEntries(higher) };
}

function withStamp(
  before: Past["stamps"],
  key: string,
  kind: "wrote" | "read",
  now: StampedVersion,
): Past["stamps"] {
  const stamps = new Map(before);
  const known = stamps.get(key) ?? unstamped;
  stamps.delete(key);
  stamps.set(key, { ...known, [kind]: now.stamp >= (known[kind]?.stamp ?? now.stamp) ? now : known[kind] });
  const [oldest] = stamps.keys();
  if (stamps.size > maxStamps && oldest !== undefined) stamps.delete(oldest);
  return stamps;
}

function contextsAfter(
  before: SessionState["contexts"],
  key: string,
  outcome: Outcome,
): SessionState["contexts"] {
  if (outcome.status !== "ok" || outcome.context === undefined) return before;
  const contexts = new Map(before);
  contexts.delete(key);
  contexts.set(key, outcome.context);
  for (const oldest of contexts.keys()) {
    if (contexts.size <= maxContexts) break;
    contexts.delete(oldest);
  }
  return contexts;
}
