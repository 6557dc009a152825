import * as z from "zod/mini";
import { podIdSchema } from "../ids";

/** What the projector shows without a lesson. Without a `group`, several groups appear side by side. */
export const projectorSchema = z.object({ view: z.enum(["board", "map"]), group: z.optional(podIdSchema) });
export type Projector = z.infer<typeof projectorSchema>;

/** A `merge` is a partition in which several sides wrote. A `fault` is any that led to none of the others. */
export const experimentKindSchema = z.enum(["failover", "merge", "partition", "fault"]);

/** The experiment whose result every screen shows. */
export const shownResultSchema = z.object({
  id: z.int(),
  kind: experimentKindSchema,
  /** For a merge, `why` shows last-write-wins and `why-crdt` the CRDT. `page` shows the shared page. */
  slide: z.enum(["result", "why", "why-crdt", "page"]),
  headline: z.array(z.string()),
  detail: z.string(),
});
export type ShownResult = z.infer<typeof shownResultSchema>;
