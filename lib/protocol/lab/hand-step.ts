import * as z from "zod/mini";
import { siteIdSchema } from "../ids";

/** The steps in which one student decides something, rather than causing or repairing a fault. */
export const operatorVerbs = ["promote", "op", "resolve"] as const;
export type OperatorVerb = (typeof operatorVerbs)[number];

export function isOperatorVerb(verb: unknown): verb is OperatorVerb {
  return operatorVerbs.some((each) => each === verb);
}

export const handVerbs = ["crash", "restart", "isolate", "heal", ...operatorVerbs] as const;

/** The replicas that can be promoted, each with the end of its log. `classWrites` is set on all of them or on none. */
export const candidatesSchema = z.array(
  z.object({ site: siteIdSchema, lsn: z.int(), classWrites: z.optional(z.int()) }),
);
export type Candidates = z.infer<typeof candidatesSchema>;

export const operatorRequestSchema = z.object({
  /** Names the run and the step, so that a late or repeated decision cannot answer another request. */
  id: z.string(),
  candidates: z.optional(candidatesSchema),
  key: z.optional(z.string()),
  /** The number that the lab writes unless the student chooses another. Absent if the step writes no number. */
  fallback: z.optional(z.number()),
});
export type OperatorRequest = z.infer<typeof operatorRequestSchema>;

/** A step that waits for students. `done` lists those of `sites` for which it has happened. */
export const handStepSchema = z.object({
  do: z.enum(handVerbs),
  sites: z.array(siteIdSchema),
  done: z.array(siteIdSchema),
  request: z.optional(operatorRequestSchema),
});
export type HandStep = z.infer<typeof handStepSchema>;

export function pendingIn({ sites, done }: HandStep): HandStep["sites"] {
  return sites.filter((site) => !done.includes(site));
}

/** The site to promote, or the number to write. */
export const decisionSchema = z.union([z.string().check(z.maxLength(64)), z.number()]);
export type Decision = z.infer<typeof decisionSchema>;

export const maxAmount = 9999;

/** A student's value goes on the projector unmoderated, so it can only be a short number, such as a price. */
export function isAmount(value: unknown): value is number {
  return typeof value === "number" && value >= 0 && value <= maxAmount && Number(value.toFixed(2)) === value;
}
