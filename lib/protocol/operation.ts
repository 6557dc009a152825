import * as z from "zod/mini";
import { unreachable } from "../kernel/assert";
import { type Json, jsonBytes } from "../kernel/json";
import { isWellFormedText } from "../kernel/well-formed-text";
import { type ErrorCode, errorCodeNames, errorCodes } from "./error-code";
import { siteIdSchema } from "./ids";
import { limits } from "./limits";
import { positionSchema } from "./position";
import { vectorSchema } from "./vector";

const stamp = z.number().check(z.gte(-(2 ** 52)), z.lte(2 ** 52));

/**
 * The state that a response depends on, for session guarantees. Active-active sets `seen` to the site's version
 * vector (read) or the new write. Quorum sets `stamp` to the version's timestamp. Valid only within its generation.
 */
const sessionMarkSchema = z.object({
  generation: z.int().check(z.gte(0)),
  seen: z.optional(vectorSchema),
  stamp: z.optional(stamp),
});
export type SessionMark = z.infer<typeof sessionMarkSchema>;

/** A version and its timestamp. Only a site that holds both versions can break a timestamp tie. */
const stampedVersion = z.object({ stamp, version: z.string() });
export type StampedVersion = z.infer<typeof stampedVersion>;

/**
 * A session's write and read vectors (Bayou, Terry et al. 1994). In quorum mode, `stamps` covers only the operation's
 * key.
 */
export const sessionPastSchema = z.object({
  generation: z.int().check(z.gte(0)),
  wrote: vectorSchema,
  read: vectorSchema,
  stamps: z.object({ wrote: z.nullable(stampedVersion), read: z.nullable(stampedVersion) }),
});
export type SessionPast = z.infer<typeof sessionPastSchema>;

export const operationKeySchema = z
  .string()
  .check(z.minLength(1), z.maxLength(limits.keyChars, "keys are at most 128 characters"));
const key = operationKeySchema;
const integer = z.int();

/** Any JSON value up to 16 KB encoded, nested at most 32 deep. */
export const valueSchema = z
  .pipe(
    z.unknown().check(
      // Aborts, because the checks of enclosing schemas recurse without a limit.
      z.refine((value) => isJson(value, 32), {
        error: "expected a JSON value at most 32 levels deep",
        abort: true,
      }),
    ),
    z.transform((value) => value as Json),
  )
  .check(
    z.refine((value) => jsonBytes(value) <= limits.valueBytes, {
      error: "values are at most 16 KB",
      params: { isTooLarge: true },
    }),
  );

const operations = z.discriminatedUnion("f", [
  z.strictObject({ f: z.literal("put"), key, value: valueSchema }),
  z.strictObject({ f: z.literal("get"), key }),
  z.strictObject({ f: z.literal("delete"), key }),
  z.strictObject({ f: z.literal("cas"), key, from: valueSchema, to: valueSchema }),
  z.strictObject({ f: z.literal("increment"), key, by: z._default(integer, 1) }),
  z.strictObject({ f: z.literal("add"), key, value: valueSchema }),
  z.strictObject({ f: z.literal("remove"), key, value: valueSchema }),
  z.strictObject({
    f: z.literal("patch"),
    key,
    field: z.string().check(z.minLength(1), z.maxLength(limits.keyChars)),
    value: valueSchema,
  }),
  // Text positions and lengths count UTF-16 code units, as in JavaScript.
  z.strictObject({
    f: z.literal("insert"),
    key,
    at: integer.check(z.gte(0)),
    text: z.string().check(z.maxLength(limits.valueBytes)),
  }),
  z.strictObject({
    f: z.literal("erase"),
    key,
    at: integer.check(z.gte(0)),
    length: integer.check(z.gte(0)),
  }),
  /** Takes `amount` from a counter that must not fall below zero. */
  z.strictObject({ f: z.literal("reserve"), key, amount: integer.check(z.gte(1)) }),
]);

/** A client operation on one key, with `f` as its type. The names are public: scripts and scenario files use them. */
export const operationSchema = operations.check(
  z.refine(isWellFormedText, "expected valid Unicode, without lone surrogates"),
);
export type Operation = z.infer<typeof operationSchema>;
export type WriteOperation = Exclude<Operation, { f: "get" }>;

/** True for the writes that return the counter's new value. Every other write returns null. */
export function returnsCount({ f }: Operation): boolean {
  return f === "increment" || f === "reserve";
}

/** The operation without `f` and `key`, as traces and reports print it: a lone argument is bare. */
export function argOf(op: Operation): Json {
  switch (op.f) {
    case "get":
    case "delete":
      return null;
    case "put":
    case "add":
    case "remove":
      return op.value;
    case "increment":
      return op.by;
    case "reserve":
      return op.amount;
    case "cas":
      return { from: op.from, to: op.to };
    case "patch":
      return { field: op.field, value: op.value };
    case "insert":
      return { at: op.at, text: op.text };
    case "erase":
      return { at: op.at, length: op.length };
    default:
      return unreachable(op);
  }
}

/** Primary-replica: the log position that the response reflects. It becomes the session token. */
const position = z.optional(positionSchema);

export const podSitesSchema = z.array(siteIdSchema).check(z.maxLength(limits.sitesPerPod));
/** The sites whose answers made a quorum for a key with this many `replicas`, and the stand-ins among them. */
export const quorumSchema = z.object({
  sites: podSitesSchema,
  replicas: z.int(),
  standIns: z.optional(podSitesSchema),
});
export type AnsweringQuorum = z.infer<typeof quorumSchema>;

/** An operation's result. `version` is the id of the write made or read, or null for the initial state. */
export const outcomeSchema = z.discriminatedUnion("status", [
  z.object({
    status: z.literal("ok"),
    value: z.pipe(
      z.unknown(),
      z.transform((value) => (value ?? null) as Json),
    ),
    version: z.nullable(z.string()),
    servedBy: z.string(),
    epoch: z.int(),
    position,
    /** Multi-writer modes: the key's causal context, to be sent with the session's next write. */
    context: z.optional(vectorSchema),
    /** Multi-writer modes with session guarantees: merged into the session token. */
    mark: z.optional(sessionMarkSchema),
    /** Leaderless mode only. */
    quorum: z.optional(quorumSchema),
  }),
  z.object({
    status: z.enum(["fail", "unknown"]),
    error: z.enum(errorCodeNames),
    /** A user-facing explanation. */
    why: z.string(),
    value: z.pipe(
      z.unknown(),
      z.transform((value) => (value ?? null) as Json),
    ),
    servedBy: z.nullable(z.string()),
    epoch: z.int(),
    position,
    /** The site to ask instead, where writes are redirected: the primary as this site knows it. */
    redirectTo: z.optional(siteIdSchema),
  }),
]);
export type Outcome = z.infer<typeof outcomeSchema>;

/** The outcome of an operation that no site answered. */
export function unserved(
  status: "fail" | "unknown",
  error: ErrorCode,
  why: string = errorCodes[error],
): Exclude<Outcome, { status: "ok" }> {
  return { status, error, why, value: null, servedBy: null, epoch: 0 };
}

/** True for what JSON can carry, nested at most `depth` deep: checks that recurse over it are then safe. */
export function isJson(value: unknown, depth: number): boolean {
  if (value === null || typeof value === "boolean" || typeof value === "string") return true;
  if (typeof value === "number") return Number.isFinite(value);
  if (typeof value !== "object" || depth === 0) return false;
  return Object.values(value).every((member) => isJson(member, depth - 1));
}
