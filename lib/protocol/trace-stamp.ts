import * as z from "zod/mini";
import type { Json } from "../kernel/json";
import { nodeIdSchema } from "./ids";

/** Where and when, on the observer's clock. */
export const stamp = {
  site: nodeIdSchema,
  /** The site's own counter: from 1, no gaps. */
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

/** The one kind of event that a seat is sent. It stands apart from the others, whose schemas no phone needs to load. */
export const faultEventSchema = z.object({
  ...stamp,
  kind: z.literal("fault"),
  verb: z.string(),
  fields: json,
  cause: z.enum(["planned", "accident", "reaction"]),
});
