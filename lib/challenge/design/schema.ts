import * as z from "zod/mini";
import { clusterPatchSchema, clusterSchema } from "../../protocol/cluster";
import { siteIdSchema } from "../../protocol/ids";
import { limits } from "../../protocol/limits";
import { scenarioSchema } from "../../scenario/schema";

const text = z.string().check(z.minLength(1));

/** A student's answer to a brief. Where there is a primary, the first site starts as it. */
export const designSchema = z.strictObject({
  sites: z.array(siteIdSchema).check(z.maxLength(limits.sitesPerPod)),
  cluster: z.omit(clusterPatchSchema, { capacity: true }),
});
export type Design = z.infer<typeof designSchema>;

/** A fault strikes each site in a separate run, so no choice of primary avoids it. One without steps runs once. */
const faultSchema = z.strictObject({
  id: text,
  /** Names the run. `{site}` stands for the affected city. */
  text,
  durationMs: scenarioSchema.shape.durationMs,
  /** `destroy` is a crash that loses the disk. The others are the commands of the same name. */
  steps: z.array(
    z.strictObject({ atMs: z.number(), do: z.enum(["crash", "destroy", "partition", "isolate"]) }),
  ),
});
export type BriefFault = z.infer<typeof faultSchema>;

const requirementSchema = z.strictObject({
  id: text,
  label: text,
  measure: z.enum([
    "lostWrites",
    "missingItems",
    "staleReads",
    "recoveryMs",
    "writeP95Ms",
    "readP95Ms",
    "failedWritesPct",
    "failedReadsPct",
  ]),
  atMost: z.number(),
  /** The worst run of these faults counts. */
  faults: z.array(text).check(z.minLength(1)),
  hint: text,
});
export type Requirement = z.infer<typeof requirementSchema>;

export const briefSchema = z
  .strictObject({
    id: text,
    title: text,
    summary: text,
    story: text,
    /** Shown once a design passes. */
    takeaway: text,
    cities: z.array(siteIdSchema),
    maxSites: z.int(),
    capacity: clusterSchema.shape.capacity.def.innerType,
    traffic: scenarioSchema.shape.traffic,
    faults: z.array(faultSchema),
    requirements: z.array(requirementSchema),
    start: designSchema,
    /** Replayed by the tests. The judge never reads them. */
    solutions: z.array(designSchema).check(z.minLength(2)),
  })
  .check(
    z.refine(
      ({ faults, requirements }) =>
        requirements.flatMap((each) => each.faults).every((id) => faults.some((fault) => fault.id === id)),
      "expected requirements to name only this brief's faults",
    ),
  );
export type Brief = z.infer<typeof briefSchema>;
