import * as z from "zod/mini";

import { roomSideSchema } from "./lab/room";
import { podSitesSchema } from "./operation";

/** Several students were asked to close their tabs (`crash`) or to go offline (`isolate`), as one failure. */
export const jointFaultSchema = z.object({
  how: z.enum(["crash", "isolate"]),
  sites: podSitesSchema,
  /** Absent unless they were chosen by where they sit. */
  side: z.optional(roomSideSchema),
});
export type JointFault = z.infer<typeof jointFaultSchema>;
