import * as z from "zod/mini";
import { siteIdSchema } from "../ids";

const count = z.int().check(z.gte(0));

/** Writes that have the same origin and, at one site, the same outcome. */
const partSchema = z.object({
  /**
   * A saved write that the cluster's data lacks is `only-here` while it may return, and `lost` afterwards. One that
   * was never confirmed is `pending` until its site has `discarded` it, or `unconfirmed` if it is in the site's total.
   */
  state: z.enum(["kept", "only-here", "lost", "unconfirmed", "pending", "discarded"]),
  count,
  /** The index of the side that accepted them. Absent with a single log, and for writes outside the partition. */
  side: z.optional(count),
});
export type Part = z.infer<typeof partSchema>;

/** What each site has added to the writes that they had in common at a fault. */
export const sinceFaultSchema = z.object({
  /** Null until an act's first fault. `site` is null if it was not about one site. */
  fault: z.nullable(
    z.object({ kind: z.enum(["cut", "link", "crash", "pause", "absence"]), site: z.nullable(siteIdSchema) }),
  ),
  /** The rows still show a moment before the fault, because not every site has reported since. */
  isCounting: z.optional(z.boolean()),
  /** Writes that are too recent for the rows are lost as well. */
  hasMoreLost: z.optional(z.boolean()),
  unit: z.enum(["vote", "write"]),
  /** A row's `before` and the parts that it still has add up to its site's vote total. */
  isTotal: z.boolean(),
  sides: z.array(z.string()),
  /** The saved writes among them that the cluster's data lacks. */
  lost: count,
  /**
   * The primary that was chosen since, `after` its predecessors, latest first. `votedBy` is empty if the coordinator
   * chose it.
   */
  promoted: z.optional(
    z.object({ site: z.string(), after: z.array(z.string()), votedBy: z.array(z.string()) }),
  ),
  /** A site that is out of contact may have more than it has reported, so its row `isUnknown`. */
  rows: z.array(
    z.object({
      site: siteIdSchema,
      before: count,
      parts: z.array(partSchema),
      isUnknown: z.boolean(),
      /** The saved writes that it has, and that are too recent for the parts. */
      recent: z.optional(count),
    }),
  ),
});
export type SinceFault = z.infer<typeof sinceFaultSchema>;
export type SinceRow = SinceFault["rows"][number];

export function countIn(parts: readonly Part[], ...states: readonly Part["state"][]): number {
  return parts.reduce((sum, { state, count }) => (states.includes(state) ? sum + count : sum), 0);
}

export function totalIn({ before, parts }: Pick<SinceRow, "before" | "parts">): number {
  return before + countIn(parts, "kept", "only-here", "unconfirmed");
}
