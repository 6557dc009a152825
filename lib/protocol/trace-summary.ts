import * as z from "zod/mini";
import { opIdSchema } from "./ids";
import { arrivalSchema, type TraceEvent, traceEventSchema } from "./trace";
import { stamp } from "./trace-stamp";
import { vectorSchema } from "./vector";

const version = z.optional(z.nullable(z.string()));

/**
 * An `apply` event as `[op, checksum, atMs, shows, over, beside]`. The first two identify an earlier `append` or
 * `apply` that has the write's other fields. `shows` defaults to `op`, `over` to the previous `shows` or null.
 */
const appliedWriteSchema = z.tuple([
  opIdSchema,
  z.int(),
  z.number(),
  version,
  version,
  z.optional(z.array(z.string())),
]);
export type AppliedWrite = z.infer<typeof appliedWriteSchema>;

/** Consecutive `apply` events of one site, under the stamp of the first. */
const applySummarySchema = z.object({
  ...stamp,
  kind: z.literal("applied"),
  writes: z.array(appliedWriteSchema).check(z.minLength(1), z.maxLength(500)),
});
export type ApplySummary = z.infer<typeof applySummarySchema>;

/** A line of a trace as it is uploaded, stored and downloaded. Readers expand summaries before any analysis. */
export const traceLineSchema = z.discriminatedUnion("kind", [
  applySummarySchema,
  ...traceEventSchema.def.options.filter((option) => option !== arrivalSchema),
  // A record schema would copy the vector into a hash table, which is several times larger for forty sites.
  z.extend(arrivalSchema, { shadow: vectorSchema }),
]);
export type TraceLine = TraceEvent | ApplySummary;

/** The number of the last event that a line stands for. */
export function lastNumberOf(line: TraceLine): number {
  return line.kind === "applied" ? line.e + line.writes.length - 1 : line.e;
}

/**
 * The server's reply to a batch: the highest event number stored or, if a summary names writes that nobody has
 * reported, the numbers of those events. The site resends from the first of them, with these in full.
 */
export type TraceReply = number | readonly number[];
