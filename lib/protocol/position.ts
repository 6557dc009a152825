import * as z from "zod/mini";
import { siteIdSchema } from "./ids";

/** A log position. It includes the epoch, because an LSN alone cannot distinguish divergent histories. */
export const positionSchema = z.object({ epoch: z.int().check(z.gte(0)), lsn: z.int().check(z.gte(0)) });
export type Position = z.infer<typeof positionSchema>;

/** Before the first entry. */
export const origin: Position = { epoch: 0, lsn: 0 };

export const formatPosition = ({ epoch, lsn }: Position, term: string) => `${term} ${epoch}, entry ${lsn}`;

/** Orders positions as a promotion does: the later epoch first, then the longer log. */
export function comparePositions(a: Position, b: Position): number {
  return a.epoch - b.epoch || a.lsn - b.lsn;
}

/**
 * One site's tenure as primary: its epoch, the site (`by`) and the first LSN it could write. The epoch alone is not
 * unique, because when sites elect the primary, two can hold the role in the same epoch.
 */
export const tenureSchema = z.object({
  epoch: z.int().check(z.gte(0)),
  by: siteIdSchema,
  beginLsn: z.int().check(z.gte(0)),
});
export type Tenure = z.infer<typeof tenureSchema>;
