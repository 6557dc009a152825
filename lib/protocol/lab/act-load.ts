import * as z from "zod/mini";
import { siteIdSchema } from "../ids";
import { siteLoadSchema } from "../load";

const actSiteLoadSchema = z.extend(siteLoadSchema, {
  site: siteIdSchema,
  /** The figures of a `dead` site are from before the fault. */
  state: z.enum(["primary", "active", "replica", "dead"]),
  /** Of the requests that it served, the share from clients of the sites that were down. */
  inheritedShare: z.optional(z.number()),
  /** This site's offered load before another site failed. */
  offeredBefore: z.optional(z.number()),
  /** The longest time from another site accepting a write until this one applied it. */
  lagMs: z.optional(z.number()),
});
export type ActSiteLoad = z.infer<typeof actSiteLoadSchema>;

/** Each site's load over the `forMs` in which an act was measured. */
export const actLoadSchema = z.object({ forMs: z.number(), sites: z.array(actSiteLoadSchema) });
export type ActLoad = z.infer<typeof actLoadSchema>;
