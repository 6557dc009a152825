import * as z from "zod/mini";
import { positionSchema } from "./position";
import { roleSchema } from "./view";

/** A site's state for a report. Separate from the report schema, which phones do not need to load. */
export const finalStateSchema = z.object({
  role: roleSchema,
  epoch: z.int(),
  position: positionSchema,
  keys: z.record(z.string(), z.json()),
});
export type FinalState = z.infer<typeof finalStateSchema>;
