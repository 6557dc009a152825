import * as z from "zod/mini";
import { clusterSchema, lwwOrderNames } from "./cluster";
import { errorCodeNames } from "./error-code";
import { nodeIdSchema, opIdSchema, siteIdSchema } from "./ids";
import { jointFaultSchema } from "./joint-fault";
import { cityLossSchema } from "./lab/seat";
import { outageSchema, podMetricsSchema } from "./lab/snapshot";
import { loadSampleSchema } from "./load";
import { podSitesSchema, quorumSchema } from "./operation";
import { positionSchema } from "./position";
import { faultEventSchema, json, stamp } from "./trace-stamp";
import { hlcSchema } from "./vector";
import { roleSchema } from "./view";

const byCity = z.record(z.string(), z.int());
/**
 * Running totals at an event, so that metrics (`figures`) survive the truncation of earlier events. `savedBy` counts
 * acknowledged writes per city.
 */
const traceTotalsSchema = z.object({
  figures: podMetricsSchema,
  /** The longest time without an acknowledged write. */
  outage: z.nullable(outageSchema),
  /** The longest such time for the clients of one city, if one was reported. */
  wait: z.nullable(z.object({ site: siteIdSchema, fromMs: z.number(), toMs: z.number() })),
  savedBy: byCity,
  /** Lost write counts per city, and the latest losses with their reasons. */
  lostBy: byCity,
  losses: z.array(cityLossSchema),
  /** Both counts without background traffic, by seat name. */
  students: z.object({ savedBy: byCity, lostBy: byCity }),
});
export type TraceTotals = z.infer<typeof traceTotalsSchema>;
/** A client operation. `f` is its type, such as `put`, and `arg` holds its arguments other than the key. */
const operationFields = {
  id: opIdSchema,
  session: z.string(),
  f: z.string(),
  key: z.string(),
  arg: json,
};

/** What the coordinator knew when it replaced the primary `from`. Times are in ms before the event. */
const handoverSchema = z.object({
  from: siteIdSchema,
  /** Absent if an operator, a restart or a lost disk ended its tenure. */
  cause: z.optional(z.enum(["released", "silent"])),
  removedMs: z.number(),
  /** When the last heartbeats of the old and the new primary arrived, oldest first. */
  oldBeatsMs: z.array(z.number()),
  newBeatsMs: z.array(z.number()),
  heartbeatMs: z.number(),
  /** Absent for a detector that has no fixed timeout. */
  timeoutMs: z.optional(z.number()),
  /** The end of each candidate's log, including the winner's. */
  logs: z.array(z.object({ site: siteIdSchema, lsn: z.int() })),
});
export type Handover = z.infer<typeof handoverSchema>;

/** The site from whose disk the coordinator continues after an impasse. */
const survivorSchema = z.object({ site: siteIdSchema, isEmpty: z.boolean() });
export type Survivor = z.infer<typeof survivorSchema>;

/** The sites that voted for a Raft leader, out of all `voters`, and the log index at which its term begins. */
const electionSchema = z.object({ votedBy: podSitesSchema, voters: podSitesSchema, index: z.int() });
export type Election = z.infer<typeof electionSchema>;

/** What a vendor's last-write-wins order compares, besides a write's time and site. */
const lwwStampSchema = z.object({
  order: z.enum(lwwOrderNames),
  edits: z.optional(z.int()),
  hlc: z.optional(hlcSchema),
  /** The whole value that the write stores, with its type. */
  value: z.optional(json),
});
export type LwwStamp = z.infer<typeof lwwStampSchema>;

/** A write entered this site's log or store (`append`: accepted here; `apply`: arrived from another site). */
export const arrivalSchema = z.object({
  ...stamp,
  kind: z.enum(["append", "apply"]),
  op: opIdSchema,
  key: z.string(),
  position: positionSchema,
  /** The write's causal context: its author had seen what this version vector covers. */
  shadow: z.record(z.string(), z.int()),
  /** In multi-writer modes, the stream in which `position.lsn` is the sequence number. */
  stream: z.optional(z.string()),
  /** The causal context that the session had read, possibly at another site. Only for rules that use it. */
  read: z.optional(z.record(z.string(), z.int())),
  /** The operation itself, so that a trace alone can be replayed. */
  f: z.string(),
  arg: json,
  wallMs: z.number(),
  /** For an active-active order other than `time`, or a quorum patch of a whole record. Absent if not reported. */
  lww: z.optional(lwwStampSchema),
  epoch: z.int(),
  /** The key's visible version at this site just before the write, or null. */
  over: z.nullable(z.string()),
  /** The visible version afterwards. It is another write's if this one lost the merge. */
  shows: z.nullable(z.string()),
  /** The key's unresolved siblings at this site, if any. */
  beside: z.optional(z.array(z.string())),
  /** The siblings that this `append` resolved. */
  settled: z.optional(z.array(z.string())),
});

/**
 * A trace event. The kinds are public, because recorded traces contain them. Each is a flat object schema rather than
 * an intersection, since the server validates thousands of events a second.
 */
export const traceEventSchema = z.discriminatedUnion("kind", [
  /** `home` is an external client's city. */
  z.object({ ...stamp, kind: z.literal("invoke"), ...operationFields, home: z.optional(siteIdSchema) }),
  z.object({
    ...stamp,
    kind: z.literal("ok"),
    ...operationFields,
    value: json,
    version: z.nullable(z.string()),
    servedBy: z.string(),
    epoch: z.int(),
    quorum: z.optional(quorumSchema),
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
  arrivalSchema,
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
    /** The end of a new primary's log. Later entries are not in its history. */
    end: z.optional(positionSchema),
    election: z.optional(electionSchema),
  }),
  z.object({
    ...stamp,
    kind: z.literal("view"),
    number: z.int(),
    epoch: z.int(),
    /** The data generation. Positions are comparable only within one. Absent in third-party traces. */
    generation: z.optional(z.int()),
    /** The site with whose data this generation began. Absent if none was reported, which counts as an empty start. */
    seed: z.optional(siteIdSchema),
    primary: z.nullable(siteIdSchema),
    members: z.array(siteIdSchema),
    /** The settings from this view on. Absent if not reported, as in the timeline that pages are sent. */
    cluster: z.optional(clusterSchema),
    mode: z.string(),
    /** The merge rule from this view on, in multi-writer modes. */
    merge: z.string(),
    /** Set if `lww` compares update counts before timestamps. */
    byUpdates: z.optional(z.literal(true)),
    phase: z.string(),
    reason: z.string(),
    handover: z.optional(handoverSchema),
    recovery: z.optional(survivorSchema),
    /** The member that this view adds. It took no part in the run before. */
    joined: z.optional(siteIdSchema),
  }),
  z.object({
    ...stamp,
    kind: z.literal("detect"),
    target: nodeIdSchema,
    state: z.enum(["alive", "suspect", "dead", "asleep"]),
    evidence: z.string(),
  }),
  z.object({ ...stamp, kind: z.literal("load"), ...loadSampleSchema.shape }),
  faultEventSchema,
  z.object({
    ...stamp,
    kind: z.literal("note"),
    text: z.string().check(z.maxLength(500)),
    /** From the coordinator: the cluster became writable or unwritable. */
    canWrite: z.optional(z.boolean()),
    /** With `canWrite: true`: only sites that have lost the lab server may be writing, so it is not known. */
    isInDoubt: z.optional(z.literal(true)),
    /** With `canWrite`: from a scenario, whose clients may be unable to reach the site that accepts writes. */
    isScenario: z.optional(z.literal(true)),
    /** From the coordinator: the lab server itself was down or stalled for this long, until now. */
    serverDownMs: z.optional(z.number()),
    /** With `serverDownMs`: it had stopped, and not merely stalled. */
    isRestart: z.optional(z.literal(true)),
    /** With `serverDownMs`: the coordinator was waiting for its store, as when the disk is full. */
    isStoreDown: z.optional(z.literal(true)),
    /** From the coordinator: the lab server had lost its class for this long, until now, and these sites are not back. */
    blackout: z.optional(z.object({ forMs: z.number(), away: podSitesSchema })),
    /** From the coordinator: this site's page is of another version than the lab server, and is about to reload. */
    outdated: z.optional(siteIdSchema),
    /** From the coordinator: the operator forced a recovery, and gave up the disks of these absent sites. */
    writtenOff: z.optional(podSitesSchema),
    /** From a simulation: the run is over, and what follows only lets the cluster settle. */
    endsRun: z.optional(z.literal(true)),
    /** From a primary: it archived a log segment of this many writes. */
    archived: z.optional(z.int()),
    /** With `canWrite: false`: until now, sites may have acknowledged writes that the server has not heard of. */
    wasUnseen: z.optional(z.literal(true)),
    /** From the coordinator, when earlier events have been dropped. */
    counted: z.optional(traceTotalsSchema),
    /** The version vector of a full sync, whose writes get no `apply` events. */
    holds: z.optional(z.record(z.string(), z.int())),
    /** From a site whose direct links have changed: the peers that it now hears without the server. */
    direct: z.optional(podSitesSchema),
    /** From a seed site: the generation that starts with exactly the writes in `holds`. */
    begins: z.optional(z.int()),
    /** From the coordinator: a student carried out this step of the lesson, so the fault was intended. */
    byHand: z.optional(z.object({ verb: z.string(), site: siteIdSchema })),
    /** From the coordinator: the teacher asked sites to fail together, asked them back, or stopped waiting for them. */
    joint: z.optional(z.union([jointFaultSchema, z.enum(["recalled", "ended"])])),
    /**
     * From the coordinator: `site` returned after its act had ended. Its writes that reached no site other than those
     * `missing` at the end can never replicate, and are lost.
     */
    stranded: z.optional(z.object({ site: siteIdSchema, missing: z.array(siteIdSchema) })),
  }),
]);
const stampSchema = z.object(stamp);
type TraceStamp = z.infer<typeof stampSchema>;
/** A write has its own `wallMs`, which replaces the observer's. */
type WithoutStamp<Event> = Event extends { readonly kind: "append" | "apply" }
  ? Omit<Event, Exclude<keyof TraceStamp, "wallMs">>
  : Omit<Event, keyof TraceStamp>;
/** A trace event without its site and clocks. */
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
