import * as z from "zod/mini";
import { positionSchema } from "./position";
import { roleSchema } from "./view";

/** What a site holds when it is asked for a report. It is all of a report that a phone has to load. */
export const finalStateSchema = z.object({
  role: roleSchema,
  epoch: z.int(),
  position: positionSchema,
  keys: z.record(z.string(), z.json()),
});
export type FinalState = z.infer<typeof finalStateSchema>;
