import * as z from "zod/mini";

/** A tab's state of the shared pages, valid until the first reset after `generation`. */
export const storedPagesSchema = z.object({
  generation: z.int(),
  /** The Yjs state as a binary string, or null if nobody has opened the CRDT page. */
  merged: z.nullable(z.string()),
  lww: z.unknown(),
});
export type StoredPages = z.infer<typeof storedPagesSchema>;
