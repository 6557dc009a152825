import * as z from "zod/mini";
import { errorCodeNames } from "./error-code";
import { nodeIdSchema, opIdSchema, siteIdSchema } from "./ids";
import { outageSchema, podFiguresSchema } from "./lab/picture";
import { cityLossSchema } from "./lab/seat";
import { positionSchema } from "./position";
import { faultEventSchema, json, stamp } from "./trace-stamp";
import { roleSchema } from "./view";

const byCity = z.record(z.string(), z.int());
/** What everything up to an event had come to, so that figures need nothing that is older than it. */
const countedSchema = z.object({
  figures: podFiguresSchema,
  /** The longest time without a saved write. */
  outage: z.nullable(outageSchema),
  /** The longest time in which the people of one city had none saved. Absent in older traces. */
  wait: z.optional(z.nullable(z.object({ site: siteIdSchema, fromMs: z.number(), toMs: z.number() }))),
  savedBy: byCity,
  /** Whose saved writes are gone: how many of each city's, and the latest of them with their reasons. Absent in older traces. */
  lostBy: z.optional(byCity),
  losses: z.optional(z.array(cityLossSchema)),
  /** Both counts without the world's clients. Absent in older traces. */
  students: z.optional(z.object({ savedBy: byCity, lostBy: byCity })),
});
export type Counted = z.infer<typeof countedSchema>;
const operationFields = {
  id: opIdSchema,
  session: z.string(),
  f: z.string(),
  key: z.string(),
  arg: json,
};

/**
 * What happened, where and when. The kinds are public: recorded traces keep them. One object a kind, not two that
 * are put together: the server checks some thousand events a second.
 */
export const traceEventSchema = z.discriminatedUnion("kind", [
  /** `home`: the city in which a client of the world lives. */
  z.object({ ...stamp, kind: z.literal("invoke"), ...operationFields, home: z.optional(siteIdSchema) }),
  z.object({
    ...stamp,
    kind: z.literal("ok"),
    ...operationFields,
    value: json,
    version: z.nullable(z.string()),
    servedBy: z.string(),
    epoch: z.int(),
  }),
  z.object({
    ...stamp,
    kind: z.enum(["fail", "unknown"]),
    ...operationFields,
    error: z.enum(errorCodeNames),
    why: z.string(),
    value: json,
    servedBy: z.nullable(z.string()),
    epoch: z.int(),
  }),
  z.object({
    ...stamp,
    kind: z.enum(["send", "recv", "drop", "duplicate"]),
    from: nodeIdSchema,
    to: nodeIdSchema,
    msg: z.string(),
    size: z.int().check(z.gte(0)),
  }),
  /** A write entered this site's log or store (`append`: accepted here; `apply`: arrived from another site). */
  z.object({
    ...stamp,
    kind: z.enum(["append", "apply"]),
    op: opIdSchema,
    key: z.string(),
    position: positionSchema,
    /** The write's causal context: its author had seen what this version vector covers. */
    shadow: z.record(z.string(), z.int()),
    /** The stream whose `position.lsn`th write it is, where each site counts writes of its own. */
    stream: z.optional(z.string()),
    /**
     * What its session had read of the key, perhaps at another site. Only under rules by which a write replaces just
     * what its session had read.
     */
    read: z.optional(z.record(z.string(), z.int())),
    /** The operation itself, so that a trace alone can be replayed. */
    f: z.string(),
    arg: json,
    wallMs: z.number(),
    epoch: z.int(),
    /** The version this site showed for the key just before (null: none): what this write met here. */
    over: z.nullable(z.string()),
    /** The version it shows now; not this write's where the merge rule preferred the other. */
    shows: z.nullable(z.string()),
    /** The writes that now stand side by side at this site, with nobody having chosen; absent where one stands. */
    beside: z.optional(z.array(z.string())),
    /** An `append` that settled writes which stood side by side: those. */
    settled: z.optional(z.array(z.string())),
  }),
  z.object({ ...stamp, kind: z.literal("persist"), position: positionSchema, records: z.int() }),
  /** A write left this site's log: it is not in the surviving history. */
  z.object({
    ...stamp,
    kind: z.literal("discard"),
    op: opIdSchema,
    key: z.string(),
    position: positionSchema,
    why: z.string(),
  }),
  z.object({
    ...stamp,
    kind: z.literal("role"),
    role: roleSchema,
    epoch: z.int(),
    reason: z.string(),
    /** Where the log of a site that has just become primary ends: what lies beyond is not in its history. */
    end: z.optional(positionSchema),
  }),
  z.object({
    ...stamp,
    kind: z.literal("view"),
    number: z.int(),
    epoch: z.int(),
    /** Of the data: positions of two generations cannot be compared. Absent in traces of other makers. */
    generation: z.optional(z.int()),
    /** The site with whose data this generation began; absent where it began empty, and in older traces. */
    seed: z.optional(siteIdSchema),
    primary: z.nullable(siteIdSchema),
    members: z.array(siteIdSchema),
    mode: z.string(),
    /** The rule that decides between concurrent writes from now on, where there are several writers. */
    merge: z.string(),
    /** Only where `lww` asks first which version has had more updates, and then the clock. */
    byUpdates: z.optional(z.literal(true)),
    phase: z.string(),
    reason: z.string(),
  }),
  z.object({
    ...stamp,
    kind: z.literal("detect"),
    target: nodeIdSchema,
    state: z.enum(["alive", "suspect", "dead", "asleep"]),
    evidence: z.string(),
  }),
  faultEventSchema,
  z.object({
    ...stamp,
    kind: z.literal("note"),
    text: z.string().check(z.maxLength(500)),
    /** The coordinator's, where it says that from now on some site can save a write, or none. */
    canWrite: z.optional(z.boolean()),
    /** The coordinator's, where events before this one are no longer kept. */
    counted: z.optional(countedSchema),
    /** A site has taken data in as a whole, with no `apply` of each write: those that this version vector covers. */
    holds: z.optional(z.record(z.string(), z.int())),
    /** A seed's, beside `holds`: the generation that begins with just those writes. */
    begins: z.optional(z.int()),
    /** From the coordinator: a student carried out this step of the lesson, so the fault was intended. */
    byHand: z.optional(z.object({ verb: z.string(), site: siteIdSchema })),
    /**
     * From the coordinator: `site` returned after its act had ended. Its writes that reached no site other than those
     * `missing` at the end can never replicate, and are lost.
     */
    stranded: z.optional(z.object({ site: siteIdSchema, missing: z.array(siteIdSchema) })),
  }),
]);
const stampSchema = z.object(stamp);
export type TraceStamp = z.infer<typeof stampSchema>;
/** A write tells its own `wallMs`, which takes the place of the observer's. */
type WithoutStamp<Event> = Event extends { readonly kind: "append" | "apply" }
  ? Omit<Event, Exclude<keyof TraceStamp, "wallMs">>
  : Omit<Event, keyof TraceStamp>;
/** What happened, without who and when. */
export type TraceBody = WithoutStamp<z.infer<typeof traceEventSchema>>;
export type TraceKind = TraceBody["kind"];
export type TraceEvent = TraceStamp & TraceBody;

/** First line of a trace. */
export const traceHeaderSchema = z.object({
  v: z.literal("faultline-trace/1"),
  lab: z.nullable(z.string()),
  pod: z.string(),
  seed: z.nullable(z.int()),
  config: z.unknown(),
  sites: z.array(z.string()),
  startedAt: z.string(),
});
export type TraceHeader = z.infer<typeof traceHeaderSchema>;
