import * as z from "zod/mini";
import { siteIdSchema } from "../ids";

/** `vector` has one counter for each of `sites`: the two writers' counters are enough to show concurrency. */
const versionSchema = z.object({ value: z.number(), vector: z.array(z.int()) });

/** Two writes to one key that were kept as siblings, and the latest write that both had seen. */
export const concurrentWritesSchema = z.object({
  sites: z.array(siteIdSchema),
  ancestor: z.nullable(versionSchema),
  siblings: z.array(versionSchema),
});
export type ConcurrentWrites = z.infer<typeof concurrentWritesSchema>;
