import * as z from "zod/mini";
import type { Json } from "../kernel/json";
import { nodeIdSchema } from "./ids";

/**
 * The fields common to all trace events. `atMs` is on the observer's clock, accurate to ±`errMs`. `vc` is the vector
 * clock, and `hlc` is the hybrid logical clock as [ms, counter].
 */
export const stamp = {
  site: nodeIdSchema,
  /** Per-site event number, starting at 1 with no gaps. */
  e: z.int().check(z.gte(1)),
  vc: z.record(z.string(), z.int()),
  atMs: z.number(),
  errMs: z.number().check(z.gte(0)),
  wallMs: z.number(),
  hlc: z.tuple([z.number(), z.int()]),
};

export const json = z.pipe(
  z.unknown(),
  z.transform((value) => (value ?? null) as Json),
);

/** The only event kind sent to seats. Defined separately so that phones need not load the other schemas. */
export const faultEventSchema = z.object({
  ...stamp,
  kind: z.literal("fault"),
  verb: z.string(),
  fields: json,
  cause: z.enum(["planned", "accident", "reaction"]),
});
