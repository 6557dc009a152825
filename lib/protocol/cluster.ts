import * as z from "zod/mini";
import { siteIdSchema } from "./ids";
import { limits } from "./limits";

const ms = z.int().check(z.gte(0), z.lte(3_600_000));
/** Real systems retain tombstones for months, so this may exceed the lifetime of a lab. */
const tombstoneMs = z.int().check(z.gte(0), z.lte(365 * 86_400_000));
const sites = z.int().check(z.gte(1), z.lte(limits.sitesPerPod));

/** An active-active site maintains its state under all of these rules in parallel. */
export const mergeRules = [
  "lww",
  "lww-hlc",
  "siblings",
  "siblings-vv",
  "crdt",
  "bounded",
  "app",
  "revision-tree",
] as const;
export type MergeRule = (typeof mergeRules)[number];

/** How last-write-wins orders two writes: by timestamp alone, or as a particular vendor does. */
export const lwwOrderNames = [
  "time",
  "cassandra",
  "cosmos",
  "redis",
  "couchbase",
  "active-directory",
  "pgactive",
] as const;
export type LwwOrder = (typeof lwwOrderNames)[number];

/** An application-defined rule for resolving concurrent values. */
export const appRuleSchema = z
  .strictObject({
    /** A key, or a key prefix followed by `*`. */
    key: z.string().check(z.minLength(1), z.maxLength(limits.keyChars)),
    /** A record field. If absent, the rule applies to the whole value. */
    field: z.optional(z.string().check(z.minLength(1), z.maxLength(limits.keyChars))),
    rule: z.enum(["latest", "first", "max", "min", "sum", "union", "code"]),
    /** For the `code` rule: JavaScript source that defines `merge(a, b, before)`. */
    code: z.optional(z.string().check(z.minLength(1), z.maxLength(limits.codeChars))),
  })
  .check(
    z.refine(
      ({ rule, code, field }) =>
        rule === "code" ? code !== undefined && field === undefined : code === undefined,
      "expected code if and only if the rule is code, which merges whole values and takes no field",
    ),
  );
export type AppRule = z.infer<typeof appRuleSchema>;

/** True for a user-written merge function. */
export function isCodeRule({ rule }: AppRule): boolean {
  return rule === "code";
}

export const minOpsPerSec = 0.1;
export const maxOpsPerSec = 100_000;
export const maxQueueMs = 60_000;

/** How much work each site can do (engine SPEC, "Capacity"). */
const capacitySchema = z.strictObject({
  /** A client's read or write occupies a site for `1 / opsPerSec` s. */
  opsPerSec: z.number().check(z.gte(minOpsPerSec), z.lte(maxOpsPerSec)),
  /** The cost of applying a replicated write, relative to executing it. */
  applyCost: z.number().check(z.gte(0), z.lte(1)),
  /** A client operation that would queue for longer fails with `OVERLOADED`. */
  queueMs: z.int().check(z.gte(0), z.lte(maxQueueMs)),
});
export type Capacity = z.infer<typeof capacitySchema>;
export const capacityDefaults = { applyCost: 0.25, queueMs: 2000 } as const;

/** A cluster's configuration axes. Modes and presets are combinations of these settings. */
export const clusterSchema = z.strictObject({
  mode: z.enum(["single", "active-passive", "active-active", "quorum", "consensus"]),
  /**
   * When a write is acknowledged:
   * - `off`: before it is on the primary's disk.
   * - `async`: once it is on the primary's disk.
   * - `semi`: once one replica has received it, falling back to `async` after a timeout.
   * - `remote-write`, `sync`, `remote-apply`: once the sync set has received, flushed or applied it, respectively.
   */
  ack: z.enum(["off", "async", "semi", "remote-write", "sync", "remote-apply"]),
  sync: z.strictObject({
    /**
     * Which eligible replicas must confirm: the `first` `count`, `any` `count`, or `all` (Kafka's in-sync replicas).
     */
    rule: z.enum(["first", "any", "all"]),
    count: z.int().check(z.gte(1), z.lt(limits.sitesPerPod)),
    strict: z.boolean(),
    /** Allows promoting an out-of-sync replica, with data loss, if no in-sync one is left. Default: false. */
    unclean: z.optional(z.boolean()),
  }),
  /** `hot` applies and serves reads, `warm` applies and serves nothing, `cold` restores shipped segments when promoted. */
  standby: z.enum(["hot", "warm", "cold"]),
  /** Each replica's replication source. Null or absent means the primary. */
  upstream: z.record(siteIdSchema, z.nullable(siteIdSchema)),
  readFrom: z.union([
    z.enum(["local", "primary", "token"]),
    z.strictObject({ maxLagOps: z.int().check(z.gte(0), z.lte(10_000)) }),
    z.strictObject({ pinMs: ms }),
  ]),
  writeAt: z.enum(["forward", "redirect", "reject"]),
  detector: z.strictObject({
    kind: z.enum(["fixed", "phi", "phi-exponential", "lease", "topology", "monitors"]),
    heartbeatMs: z.int().check(z.gte(100), z.lte(10_000)),
    timeoutMs: z.int().check(z.gte(800), z.lte(60_000)),
  }),
  failover: z.enum(["lease", "votes", "topology", "peer", "managed", "manual", "raft", "none"]),
  /** Only the first N sites can become primary. The rest are read replicas, which no write waits for. Default: all. */
  mayLead: z.optional(sites),
  /** `votes`: the first `count` sites run a monitor each; `quorum` of them must agree that the primary is down. */
  monitors: z.strictObject({
    count: sites,
    quorum: sites,
    /** A monitor needs a majority of all monitors to run a failover, as in Sentinel. Disable only to show why. */
    majority: z.boolean(),
  }),
  /** For `lease` failover: the sites that host the lease store. If empty, the coordinator hosts it. */
  store: z.strictObject({
    members: z.array(siteIdSchema).check(z.maxLength(7)),
    /** The primary keeps its role without the store while every member confirms it (Patroni's failsafe mode). */
    failsafe: z.boolean(),
  }),
  raft: z.strictObject({
    preVote: z.boolean(),
    checkQuorum: z.boolean(),
    /** How a leader confirms its leadership before a read: with a heartbeat round, or by its lease. */
    reads: z.enum(["read-index", "lease"]),
    /** The first N sites vote, and the rest are learners. Default: all vote. */
    voters: z.optional(sites),
    /** A site with no leader also rejects reads, as in ZooKeeper. By default, `readFrom` decides. */
    closeAlone: z.optional(z.boolean()),
  }),
  /** Writes need this many replicas heard from within `maxLagMs` (Redis `min-replicas-to-write`); 0 is off. */
  guard: z.strictObject({ replicas: z.int().check(z.gte(0), z.lt(limits.sitesPerPod)), maxLagMs: ms }),
  /** `majority`: a primary that reaches too few monitors fences itself (Redis Cluster). */
  fencing: z
    .array(z.enum(["lease-request", "epoch", "lease-tick", "router", "stonith", "token", "majority"]))
    .check(z.maxLength(7)),
  rejoin: z.enum(["rewind", "follow", "reinit", "discard"]),
  /** A site that lost its disk takes part at once, without first copying the data. Read it with `trustsEmptyDisk`. */
  trustEmptyDisk: z.optional(z.boolean()),
  failback: z.enum(["manual", "preempt"]),
  route: z.union([
    z.enum([
      "primary",
      "local",
      "round-robin",
      "sticky",
      "latency",
      "gslb",
      "ask-monitors",
      "ask-most-monitors",
    ]),
    z.strictObject({ dnsTtlMs: ms }),
    z.strictObject({
      proxyCheckMs: z.int().check(z.gte(100), z.lte(60_000)),
      fall: z.int().check(z.gte(1), z.lte(10)),
      rise: z.int().check(z.gte(1), z.lte(10)),
      /** Load balancers, all active. A client that is refused by one tries the next. Default: 1. */
      balancers: z.optional(z.int().check(z.gte(1), z.lte(5))),
      /** Reads go in turn to every site that responds, instead of following the writes to the primary. */
      spreadsReads: z.optional(z.boolean()),
    }),
  ]),
  /**
   * How concurrent writes to a key are resolved (see the merge SPEC). `certify` prevents conflicts instead: a
   * majority orders all writes, and the first committer wins.
   */
  merge: z.enum([...mergeRules, "certify"]),
  lww: z.strictObject({
    /** The write ordering used by `lww`. */
    order: z.enum(lwwOrderNames),
    /** For `lww` and `lww-hlc`: whether timestamps are per key or per record field. */
    unit: z.enum(["key", "field"]),
    /** For `lww-hlc`: writes further ahead than this are deferred, and their site is told to stop. Null: no limit. */
    maxOffsetMs: z.nullable(ms),
  }),
  /** Rules for the `app` merge. Conflicts that match none must be resolved manually. */
  app: z.strictObject({ rules: z.array(appRuleSchema).check(z.maxLength(50)) }),
  /** `quorum`: each key lives at `n` sites; a write waits for `w` of them and a read for `r`. */
  quorum: z.strictObject({
    n: sites,
    r: sites,
    w: sites,
    /** Fallback sites may stand in for unreachable replicas (Dynamo's hinted handoff). */
    sloppy: z.boolean(),
    /** Which responses count: any, those from the coordinating site's region, or a majority in each region. */
    scope: z.enum(["any", "local", "each"]),
  }),
  /** Session guarantees across replicas. */
  session: z
    .array(
      z.enum(["sticky", "read-your-writes", "monotonic-reads", "monotonic-writes", "writes-follow-reads"]),
    )
    .check(z.maxLength(5)),
  /** Causal delivery in active-active: a write is applied only after everything that its author had seen. */
  causal: z.boolean(),
  repair: z.strictObject({
    /** How long hints are retained for an unreachable site. 0 disables hinted handoff. */
    hintMs: ms,
    /** Whether a read repairs stale replicas after it returns (`async`) or before (`blocking`). */
    readRepair: z.enum(["none", "async", "blocking"]),
    antiEntropyMs: z.int().check(z.gte(200), z.lte(60_000)),
    /** Tombstone retention: a duration, until every member has seen it (`stable`), or for ever (`keep`). */
    tombstoneMs: z.union([z.enum(["stable", "keep"]), tombstoneMs]),
  }),
  /** Default: unlimited. */
  capacity: z.optional(capacitySchema),
});
export type Cluster = z.infer<typeof clusterSchema>;
export type ClusterMode = Cluster["mode"];

/** The merge rule's name in traces. Per-field LWW is marked, because writes to different fields do not conflict. */
export function mergeName({ merge, lww }: Pick<Cluster, "merge" | "lww">): string {
  const isByField = lww.unit === "field" && (merge === "lww" || merge === "lww-hlc");
  return isByField ? `${merge} by field` : merge;
}

/** True if the version with more updates wins, regardless of its timestamp. */
export function ordersByUpdateCount({ merge, lww }: Pick<Cluster, "merge" | "lww">): boolean {
  return merge === "lww" && (lww.order === "couchbase" || lww.order === "active-directory");
}

/** A lease holder treats its lease as this much shorter than `detector.timeoutMs`. */
export const leaseMarginMs = 500;

/** A preset plus overrides, as given by a scenario, the `configure` verb or a new lab. */
export const clusterPatchSchema = z.extend(z.partial(clusterSchema), {
  preset: z.optional(z.string().check(z.maxLength(64))),
  sync: z.optional(z.partial(clusterSchema.shape.sync)),
  detector: z.optional(z.partial(clusterSchema.shape.detector)),
  monitors: z.optional(z.partial(clusterSchema.shape.monitors)),
  store: z.optional(z.partial(clusterSchema.shape.store)),
  raft: z.optional(z.partial(clusterSchema.shape.raft)),
  guard: z.optional(z.partial(clusterSchema.shape.guard)),
  lww: z.optional(z.partial(clusterSchema.shape.lww)),
  quorum: z.optional(z.partial(clusterSchema.shape.quorum)),
  repair: z.optional(z.partial(clusterSchema.shape.repair)),
  /** Null removes the limit. */
  capacity: z.optional(z.nullable(z.partial(capacitySchema))),
});
export type ClusterPatch = z.infer<typeof clusterPatchSchema>;

/**
 * True if a user-written function merges. This forces causal delivery: a site that merged before the common ancestor
 * arrived would build later writes on a wrong result.
 */
export function isMergedByFunction({ merge, app }: Pick<Cluster, "merge" | "app">): boolean {
  return merge === "app" && app.rules.some(isCodeRule);
}
