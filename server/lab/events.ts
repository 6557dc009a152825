import { z } from "zod";
import { isFaultVerb } from "../../lib/cluster/faults/reducer";
import { clusterSchema } from "../../lib/protocol/cluster";
import { labCodeSchema, podIdSchema, seatIdSchema, siteIdSchema } from "../../lib/protocol/ids";
import { trafficMixSchema } from "../../lib/protocol/lab/command";
import { experimentSchema } from "../../lib/protocol/lab/experiment";
import { projectorSchema, shownResultSchema } from "../../lib/protocol/lab/projector";
import { sideAnswerSchema } from "../../lib/protocol/lab/room";
import { limits } from "../../lib/protocol/limits";
import { verbSchema } from "../../lib/protocol/verb";
import { viewSchema } from "../../lib/protocol/view";
import { lessonSchema } from "../../lib/teaching/lesson/schema";
import { editSchema } from "./edits";
import { predictionEventSchema } from "./prediction-log";

const pod = podIdSchema;
const seatId = seatIdSchema;
const hash = z.string().length(64);

const trafficSchema = z.object({
  ratePerSec: z.number().min(0),
  unattendedMinutes: z.int().optional(),
  mix: trafficMixSchema,
  keys: z.array(z.string()).min(1),
});
/** A pod's background traffic settings. */
export type Traffic = z.infer<typeof trafficSchema>;

const diskSchema = z.object({
  state: z.enum(["member", "joining", "lost"]),
  since: z.int().min(0),
  generation: z.int().min(0),
});

const memorySchema = z.object({
  view: viewSchema,
  syncSet: z.array(siteIdSchema).readonly(),
  /** The latest primary and its incarnation. */
  reign: z.object({ primary: siteIdSchema, incarnation: z.int().min(0), diskLost: z.boolean() }).nullable(),
  disks: z.array(z.tuple([siteIdSchema, diskSchema]).readonly()).readonly(),
  quietMs: z.number().min(0),
});

const actPodSchema = z.object({
  id: z.string(),
  cluster: clusterSchema,
  customers: z.array(z.object({ site: siteIdSchema, servedBy: siteIdSchema })),
  /** By site, the number of the seat that runs it. */
  runners: z.record(z.string(), z.int().min(1)),
});

/**
 * The lab's durable events. Its state is a pure fold of these. Secrets appear only as hashes. Stored as JSON, one
 * event per row.
 */
export const labEventSchema = z.discriminatedUnion("type", [
  z.object({
    type: z.literal("created"),
    kind: z.literal("try").optional(),
    /** It was created without the server's key, so it has a budget. */
    isVisitor: z.literal(true).optional(),
    code: labCodeSchema,
    title: z.string(),
    cluster: clusterSchema,
    /** The cities of each pod or, with a lesson, the cities available to students. */
    sites: z.array(siteIdSchema).min(1).max(limits.sitesPerPod),
    /** Stored in full, so that an upgrade cannot change a lesson in progress. */
    lesson: z.nullable(lessonSchema),
    /** Without a lesson: everybody joins one growing cluster, whose cities come from `sites`. */
    oneCluster: z.boolean().optional(),
    /** The normal one-way delay between sites. */
    latencyMs: z.number().optional(),
    keyHash: hash,
    replayTokenHash: hash,
    atMs: z.number(),
    expiresAtMs: z.number(),
    /** Whether use postpones `expiresAtMs`. */
    expiry: z.enum(["fixed", "after-use"]),
  }),
  /** The lab was used. From here on, its expiry is `after-use`. */
  z.object({ type: z.literal("renewed"), expiresAtMs: z.number() }),
  z.object({
    type: z.literal("pod-opened"),
    pod,
    sites: z.array(siteIdSchema).min(1).max(limits.sitesPerPod),
    atMs: z.number(),
    /** For an act's pod: its cluster, and the site that serves each client. */
    act: actPodSchema.nullable(),
    /** The same for a lab with one cluster. */
    formation: actPodSchema.pick({ cluster: true, runners: true }).optional(),
    /** The lesson is set aside while this pod is open. `afterAct` is the act on screen, or null at the conclusion. */
    whatIf: z.object({ afterAct: z.string().nullable() }).optional(),
  }),
  /** A growing cluster has admitted a city, whose seat with the number `runner` runs the site. */
  z.object({ type: z.literal("site-added"), pod, site: siteIdSchema, runner: z.int().min(1) }),
  /** The pod's act has ended, and its trace is retained. */
  z.object({
    type: z.literal("pod-closed"),
    pod,
    /** Sites that were unreachable when it ended. */
    missing: z.array(siteIdSchema),
  }),
  z.object({
    type: z.literal("seat-claimed"),
    /** Null unless the lab has separate groups. */
    pod: z.nullable(pod),
    site: siteIdSchema,
    /** The seat's number within its city. */
    number: z.int().min(1),
    seatId,
    secretHash: hash,
    isBot: z.boolean(),
    atMs: z.number(),
  }),
  /**
   * A new incarnation of the seat's site. They are numbered here, since a wiped disk forgets its last one. `isClaim`:
   * the seat was claimed, perhaps by another tab, so sockets with an older number are refused.
   */
  z.object({
    type: z.literal("incarnated"),
    seatId,
    incarnation: z.int().min(1),
    isClaim: z.boolean(),
    /** With a claim: the server's version, and so the page's. */
    version: z.string().optional(),
  }),
  z.object({ type: z.literal("seat-freed"), seatId }),
  z.object({
    type: z.literal("fault"),
    pod,
    verb: z.pipe(
      verbSchema,
      z.transform((verb, context) => {
        if (isFaultVerb(verb)) return verb;
        context.issues.push({ code: "custom", message: "expected a fault", input: verb });
        return z.NEVER;
      }),
    ),
    /** When a timed pause ends, on the server's wall clock, so that it survives a restart. */
    resumeAtMs: z.number().nullable(),
  }),
  z.object({ type: z.literal("faults-cleared"), pod }),
  /** The coordinator persisted its state. */
  z.object({ type: z.literal("remembered"), pod, memory: memorySchema }),
  z.object({ type: z.literal("traffic"), pod, traffic: trafficSchema }),
  z.object({ type: z.literal("locked"), locked: z.boolean() }),
  z.object({ type: z.literal("frozen"), frozen: z.boolean() }),
  z.object({ type: z.literal("projected"), projector: projectorSchema }),
  /** Adds or corrects a record. It `absorbs` those that have turned out to be part of the same experiment. */
  z.object({ type: z.literal("experiment"), experiment: experimentSchema, absorbs: z.array(z.int()) }),
  /** A null `id` returns the group, or the whole class, to the live view. */
  z.object({
    type: z.literal("result-shown"),
    group: z.string(),
    id: z.int().nullable(),
    slide: shownResultSchema.shape.slide,
    atMs: z.number(),
  }),
  ...predictionEventSchema.options,
  z.object({ type: z.literal("bots-vote") }),
  z.object({ type: z.literal("renamed"), title: z.string() }),
  z.object({ type: z.literal("phase"), name: z.string() }),
  z.object({ type: z.literal("text-moderated"), id: z.string(), isRemoved: z.boolean() }),
  z.object({ type: z.literal("text-shown"), ids: z.array(z.string()) }),
  /** The lesson's state is stored, and not its events, so that the conductor is free to change. */
  z.object({ type: z.literal("lesson-changed"), edits: z.array(editSchema) }),
  z.object({ type: z.literal("side-chosen"), seatId, side: sideAnswerSchema }),
  /** These seats' students were present in an act, for the first time. */
  z.object({ type: z.literal("attended"), seats: z.array(seatId) }),
]);
export type LabEvent = z.infer<typeof labEventSchema>;
export type LabEventOf<Type extends LabEvent["type"]> = Extract<LabEvent, { type: Type }>;
