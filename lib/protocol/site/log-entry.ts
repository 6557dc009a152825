import * as z from "zod/mini";
import { opIdSchema, sessionIdSchema, siteIdSchema } from "../ids";
import { limits } from "../limits";
import { operationSchema, type WriteOperation } from "../operation";
import { vectorSchema } from "../vector";
import { dataTypeSchema } from "./replicated-op";

/** One key in a full sync. A null type marks a tombstone, retained for its version. */
export const storedKeySchema = z.object({
  key: z.string().check(z.maxLength(limits.keyChars)),
  type: z.nullable(dataTypeSchema),
  value: z.unknown(),
  version: z.string(),
});
export type StoredKey = z.infer<typeof storedKeySchema>;

/** The write payload shared by primary-replica and consensus logs. */
export const loggedWriteSchema = z.object({
  opId: opIdSchema,
  session: sessionIdSchema,
  op: z.pipe(
    operationSchema.check(z.refine((op) => op.f !== "get", "a log holds writes only")),
    z.transform((op) => op as WriteOperation),
  ),
  /** The primary's wall clock. For display only, never for ordering. */
  wallMs: z.number(),
  /**
   * Observer-only version vector of the write's causal history, including itself. It affects no engine decision. The
   * name is part of the wire and disk formats.
   */
  shadow: vectorSchema,
});

/** One write in a primary's log. Two logs that agree on `(epoch, by, lsn)` agree on everything before it. */
export const logEntrySchema = z.object({
  epoch: z.int().check(z.gte(0)),
  /** The primary that accepted it. */
  by: siteIdSchema,
  lsn: z.int().check(z.gte(1)),
  ...loggedWriteSchema.shape,
});
export type LogEntry = z.infer<typeof logEntrySchema>;
