import * as z from "zod/mini";
import type { MeasuredFault } from "../../../cluster/presets/reference-faults";
import type { ClusterPatch } from "../../../protocol/cluster";

/** Outages shorter than this, in failure timeouts, count as unnoticed by external clients. */
export const negligibleOutage = 0.2;

const outcomeSchema = z.strictObject({
  /** Which site acknowledged the external client's writes at the end of the fault. */
  writer: z.enum(["first", "successor", "nobody"]),
  /** The external client's write outage, in failure timeouts; null if it lasted for the whole fault. */
  wait: z.nullable(z.number()),
  /** Acknowledged writes that were not in the surviving history. */
  lost: z.int(),
  /** The last response to the client at the initial primary's site before the fault ended. */
  told: z.enum(["saved", "refused", "no answer"]),
  /**
   * The initial primary's final role; `apart` means diverged. Null if it varies between runs or there is no primary.
   */
  after: z.nullable(z.enum(["primary", "replica", "apart"])),
  /** Whether a read at the second site sees a just-acknowledged write; null if too few reads qualified. */
  read: z.nullable(z.enum(["found", "missed"])),
});
/** The outcome of a run, limited to facts that are stable across repetitions and machine speeds. */
export type ConformanceOutcome = z.infer<typeof outcomeSchema>;

/** A known deviation of the lab's model from the real system: the lab's value and the reason. */
type Difference<Value> = { readonly inLab: Value; readonly why: string };
export type Differences = {
  readonly [Name in keyof ConformanceOutcome]?: Difference<ConformanceOutcome[Name]>;
};

/** A conformance run, with the known deviations of the lab's model. */
export type PlannedRun = {
  readonly fault: MeasuredFault;
  /** Fault duration, in failure timeouts. */
  readonly timeouts: number;
  /** A real parameter set for this run, and the equivalent cluster patch. */
  readonly setting?: { readonly name: string; readonly cluster: ClusterPatch };
  /** The final primary is non-deterministic, so `after` is not compared. */
  readonly finalRoleVaries?: true;
  readonly differs?: Differences;
};

/** A real system and the conformance runs to measure on it. */
export type PlannedSystem = {
  readonly preset: string;
  readonly sites: 2 | 3;
  /** The real parameter that acts as the failure timeout, and its configured value. */
  readonly timeout: { readonly name: string; readonly value: string; readonly ms: number };
  readonly runs: readonly PlannedRun[];
};

const resultSchema = z.strictObject({
  ...outcomeSchema.shape,
  /** The real system's error message, if any. */
  error: z.nullable(z.string()),
});
export type Result = z.infer<typeof resultSchema>;

/** Output of `npm run conformance`, keyed by preset and run title. */
export const resultsSchema = z.record(
  z.string(),
  z.strictObject({
    versions: z.string(),
    /** The day of the measurement, ISO 8601. */
    date: z.string(),
    runs: z.record(z.string(), resultSchema),
  }),
);

export type MeasuredRun = PlannedRun & { readonly real: ConformanceOutcome; readonly error: string | null };
export type MeasuredSystem = Omit<PlannedSystem, "runs"> & {
  readonly versions: string;
  readonly date: string;
  readonly runs: readonly MeasuredRun[];
};

/** A run's title, unique within its system. */
export function titleOf({ fault, timeouts, setting }: PlannedRun): string {
  return `${fault} for ${timeouts} timeouts${setting === undefined ? "" : `, ${setting.name}`}`;
}

/** The outcome expected of the lab's model: the real outcome with the known deviations applied. */
export function expectedLabOutcome({ real, differs = {} }: MeasuredRun): ConformanceOutcome {
  const inLab = Object.entries(differs).map(([name, difference]) => [name, difference.inLab]);
  return { ...real, ...Object.fromEntries(inLab) };
}
