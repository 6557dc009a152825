import * as z from "zod/mini";
import { clusterSchema } from "./cluster";
import { errorCodeNames } from "./error-code";
import { finalStateSchema } from "./final-state";
import { roleSchema } from "./view";

const count = z.int().check(z.gte(0));
const share = z.nullable(z.number().check(z.gte(0), z.lte(1)));
/** A time since the start of the run, or null where there is none. */
const timeMs = z.nullable(z.number().check(z.gte(0)));

/** Order statistics of a sample; the numbers are null when it is empty. */
const quantilesSchema = z.object({
  p50: z.nullable(z.number()),
  p95: z.nullable(z.number()),
  max: z.nullable(z.number()),
  n: count,
});
export type Quantiles = z.infer<typeof quantilesSchema>;

/** One operation as its client saw it. `f` is its type, such as `put`, and `callMs` is when it was invoked. */
const reportOpSchema = z.object({
  id: z.string(),
  session: z.string(),
  /** The client's site, or `route` for an external client. */
  site: z.string(),
  /** An external client's home city, if specified. */
  home: z.optional(z.string()),
  f: z.string(),
  key: z.string(),
  arg: z.json(),
  value: z.json(),
  /** Id of the write made or read. Null for the initial state, or if there was no response. */
  version: z.nullable(z.string()),
  status: z.enum(["ok", "fail", "unknown"]),
  callMs: z.number(),
  /** When the response arrived or the client timed out. Null while pending. */
  retMs: z.nullable(z.number()),
  error: z.nullable(z.enum(errorCodeNames)),
  servedBy: z.nullable(z.string()),
  epoch: z.int(),
});
export type ReportOp = z.infer<typeof reportOpSchema>;

const roleChangeSchema = z.object({
  atMs: z.number(),
  site: z.string(),
  role: roleSchema,
  epoch: z.int(),
});
export type RoleChange = z.infer<typeof roleChangeSchema>;

/**
 * A fault that interrupted writes, and the phases of recovery. A phase is null if it was not reached or observed.
 * `rtoMs` is null while the incident is open.
 */
const incidentSchema = z.object({
  fault: z.string(),
  site: z.nullable(z.string()),
  atMs: z.number(),
  detectedMs: timeMs,
  decidedMs: timeMs,
  promotedMs: timeMs,
  routedMs: timeMs,
  firstSuccessMs: timeMs,
  rtoMs: z.nullable(z.number()),
  /** Acknowledged writes that are not in the surviving history; those acknowledged after the fault are zombies. */
  lostOps: z.array(z.string()),
  rpoOps: count,
  rpoMs: z.number().check(z.gte(0)),
  zombieOps: count,
  /** True while later events could still change this. */
  provisional: z.boolean(),
});
export type Incident = z.infer<typeof incidentSchema>;

const metricsSchema = z.object({
  availabilityWrites: share,
  availabilityReads: share,
  nines: z.nullable(z.number().check(z.gte(0))),
  lostWrites: count,
  /**
   * Concurrent writes that were silently dropped, merged automatically, or retained as siblings or hidden conflicts.
   */
  silentConflicts: count,
  autoMerges: count,
  siblings: count,
  /** Writes that resolved siblings. */
  settlements: count,
  staleReads: count,
  /** The longest time with write attempts but no acknowledgement: overall, and for the worst-affected city. */
  downMs: z.number().check(z.gte(0)),
  worstMs: z.number().check(z.gte(0)),
  unknownOps: count,
  splitBrainMs: z.number().check(z.gte(0)),
  failovers: count,
  falseFailovers: count,
  convergeMs: z.nullable(z.number().check(z.gte(0))),
  messages: count,
  bytes: count,
  writeLatencyMs: quantilesSchema,
  readLatencyMs: quantilesSchema,
  replicationLagMs: quantilesSchema,
});
export type Metrics = z.infer<typeof metricsSchema>;

/** The scalar metrics, which expectations can refer to. */
export const metricNames = [
  "availabilityWrites",
  "availabilityReads",
  "nines",
  "lostWrites",
  "silentConflicts",
  "autoMerges",
  "siblings",
  "settlements",
  "staleReads",
  "downMs",
  "worstMs",
  "unknownOps",
  "splitBrainMs",
  "failovers",
  "falseFailovers",
  "convergeMs",
  "messages",
  "bytes",
] as const satisfies readonly (keyof Metrics)[];

/** The outcome of every acknowledged write. The parts add up to `ackedWrites`. */
const ledgerSchema = z.object({
  ackedWrites: count,
  surviving: count,
  overwrittenKnowingly: count,
  merged: count,
  silentlyLost: count,
  erased: count,
  unaccounted: count,
});
export type Ledger = z.infer<typeof ledgerSchema>;

/** What one merge rule did to one write: only conflicts and refusals get a receipt. */
const receiptSchema = z.object({
  op: z.string(),
  key: z.string(),
  merge: z.string(),
  outcome: z.enum(["kept", "overwritten", "merged", "sibling", "refused"]),
  /** The winning or sibling write, if any. */
  by: z.nullable(z.string()),
  why: z.string(),
});

/** The consistency checks that are run on a history. */
export const checkNames = [
  "linearizable",
  "sequential",
  "causal",
  "causal-convergence",
  "read-your-writes",
  "monotonic-reads",
  "monotonic-writes",
  "writes-follow-reads",
  "convergence",
  "split-brain",
  "lost-update",
] as const;
export type CheckName = (typeof checkNames)[number];
export const verdictNames = ["holds", "violated", "unknown", "no-evidence", "not-promised"] as const;
export type VerdictName = (typeof verdictNames)[number];

/** What one check found. `witness` names the operations that show a violation; null for other verdicts. */
const checkResultSchema = z.object({
  check: z.enum(checkNames),
  verdict: z.enum(verdictNames),
  /** What the verdict is about: `key x`, `session alice`, or `all`. */
  scope: z.string(),
  witness: z.nullable(z.object({ ops: z.array(z.string()) })),
  text: z.string(),
});
export type CheckResult = z.infer<typeof checkResultSchema>;

const baseReportSchema = z.object({
  scenario: z.string(),
  seed: z.int(),
  config: clusterSchema,
  digest: z.string(),
  virtualMs: z.number(),
  ops: z.array(reportOpSchema),
  roles: z.array(roleChangeSchema),
  final: z.record(z.string(), finalStateSchema),
  incidents: z.array(incidentSchema),
  metrics: metricsSchema,
  /** Each site's busy share of the run and its `OVERLOADED` operations. Only if a capacity was set. */
  load: z.optional(z.record(z.string(), z.object({ utilization: z.number(), rejected: count }))),
  ledger: ledgerSchema,
  /** The absent sites that may have saved more writes. The ledger and `lostWrites` are then lower bounds. */
  mayHaveSaved: z.optional(z.array(z.string())),
  checks: z.array(checkResultSchema),
  expect: z.array(
    z.object({ expectation: z.record(z.string(), z.unknown()), ok: z.boolean(), actual: z.unknown() }),
  ),
});
/** The analysis of one run. */
export type Report = z.infer<typeof baseReportSchema>;

/** A report plus a replay of the run's writes under every merge rule. */
export const reportSchema = z.extend(baseReportSchema, {
  /** The final keys and values under each rule. */
  merges: z.record(z.string(), z.record(z.string(), z.json())),
  receipts: z.array(receiptSchema),
});
export type FullReport = z.infer<typeof reportSchema>;
