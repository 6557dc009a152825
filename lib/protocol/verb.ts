import * as z from "zod/mini";
import { clusterPatchSchema } from "./cluster";
import { nodeIdSchema, type SessionId, sessionIdSchema, siteIdSchema } from "./ids";
import { limits } from "./limits";
import { operationKeySchema, operationSchema, valueSchema } from "./operation";

const pct = z.number().check(z.gte(0), z.lte(100));
const ms = z.number().check(z.gte(0), z.lte(60_000));

/** The actions on a running pod, shared by scenario timelines and the console. */
export const verbSchema = z.discriminatedUnion("do", [
  z.strictObject({
    do: z.literal("op"),
    session: sessionIdSchema,
    site: z.union([z.literal("route"), siteIdSchema]),
    /** An external client's home city. */
    home: z.optional(siteIdSchema),
    op: operationSchema,
  }),
  z.strictObject({
    do: z.literal("crash"),
    site: siteIdSchema,
    disk: z._default(z.enum(["kept", "lost"]), "kept"),
    /** A primary releases its lease first, as it does when its tab is closed. */
    graceful: z.optional(z.boolean()),
  }),
  z.strictObject({ do: z.literal("restart"), site: siteIdSchema }),
  z.strictObject({
    do: z.literal("pause"),
    site: siteIdSchema,
    forMs: z.optional(z.number().check(z.gte(1), z.lte(600_000))),
  }),
  z.strictObject({ do: z.literal("resume"), site: siteIdSchema }),
  z.strictObject({
    do: z.literal("partition"),
    groups: z.array(z.array(nodeIdSchema).check(z.minLength(1))).check(z.minLength(1), z.maxLength(14)),
    left: z.optional(z.array(siteIdSchema).check(z.maxLength(limits.sitesPerPod))),
  }),
  z.strictObject({
    do: z.literal("cut"),
    from: nodeIdSchema,
    to: nodeIdSchema,
    oneWay: z._default(z.boolean(), false),
  }),
  z.strictObject({
    do: z.literal("mend"),
    from: nodeIdSchema,
    to: nodeIdSchema,
    oneWay: z._default(z.boolean(), false),
  }),
  z.strictObject({ do: z.literal("pull"), from: nodeIdSchema, to: nodeIdSchema }),
  z.strictObject({ do: z.literal("plug"), from: nodeIdSchema, to: nodeIdSchema }),
  z.strictObject({ do: z.literal("isolate"), site: siteIdSchema }),
  z.strictObject({ do: z.literal("reconnect"), site: siteIdSchema }),
  z.strictObject({ do: z.literal("heal") }),
  z.strictObject({ do: z.literal("crashBalancer") }),
  z.strictObject({
    do: z.literal("link"),
    from: nodeIdSchema,
    to: nodeIdSchema,
    oneWay: z._default(z.boolean(), false),
    delayMs: z.optional(ms),
    jitterMs: z.optional(ms),
    lossPct: z.optional(pct),
    duplicatePct: z.optional(pct),
    reorderPct: z.optional(pct),
    bandwidthOps: z.optional(z.number().check(z.gte(0.1), z.lte(100_000))),
  }),
  z.strictObject({
    do: z.literal("clock"),
    site: siteIdSchema,
    skewMs: z.optional(z.number().check(z.gte(-86_400_000), z.lte(86_400_000))),
    jumpMs: z.optional(z.number().check(z.gte(-86_400_000), z.lte(86_400_000))),
    driftPpm: z.optional(z.number().check(z.gte(-200_000), z.lte(200_000))),
  }),
  /** A slow disk: every commit takes `delayMs`. 0 clears the fault. */
  z.strictObject({ do: z.literal("disk"), site: siteIdSchema, delayMs: ms }),
  /** A slow replica: it applies this many entries a second; null is without a limit. */
  z.strictObject({
    do: z.literal("apply"),
    site: siteIdSchema,
    opsPerSec: z.nullable(z.number().check(z.gte(0.1), z.lte(100_000))),
  }),
  z.strictObject({ do: z.literal("promote"), site: siteIdSchema }),
  /** Operator actions: make this site primary again; let it rejoin as a replica. */
  z.strictObject({ do: z.literal("failback"), site: siteIdSchema }),
  z.strictObject({ do: z.literal("rejoin"), site: siteIdSchema }),
  /** Manual conflict resolution: `value` replaces every version of the key at this site. */
  z.strictObject({
    do: z.literal("resolve"),
    site: siteIdSchema,
    key: operationKeySchema,
    value: valueSchema,
  }),
  /** `force` makes the change even if that drops saved writes which only an absent site holds. */
  z.strictObject({ do: z.literal("configure"), cluster: clusterPatchSchema, force: z.optional(z.boolean()) }),
  /** Stops waiting for absent disks, and continues from the best one present. */
  z.strictObject({ do: z.literal("recover") }),
]);
export type Verb = z.infer<typeof verbSchema>;
/** The session to which manual resolutions are attributed. */
export const manualResolutionSession = "settled-by-hand" as SessionId;
export type VerbOf<Name extends Verb["do"]> = Extract<Verb, { do: Name }>;

const shapes = new Map<string, object>(
  verbSchema.def.options.map(({ shape }) => [String(shape.do.def.values[0]), shape]),
);

/** The verb that a trace recorded, without remarks such as a `reason`. Undefined if it is not a valid one. */
export function parseRecordedVerb(name: string, fields: object): Verb | undefined {
  const known = Object.entries(fields).filter(([field]) => field in (shapes.get(name) ?? {}));
  return verbSchema.safeParse({ ...Object.fromEntries(known), do: name }).data;
}
