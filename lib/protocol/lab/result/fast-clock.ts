import * as z from "zod/mini";
import { siteIdSchema } from "../../ids";

/** The site whose clock was furthest ahead. */
export const fastClockSchema = z.object({
  site: siteIdSchema,
  aheadMs: z.number(),
  /** An acknowledged write that lost to an older one from that site. */
  beat: z.nullable(z.object({ site: siteIdSchema, atMs: z.number(), byMs: z.number() })),
  /** With hybrid logical clocks: a write whose city had already seen a stamp ahead of its own clock. */
  learned: z.nullable(z.object({ site: siteIdSchema, atMs: z.number(), seenMs: z.number() })),
});
export type FastClock = z.infer<typeof fastClockSchema>;
