import * as z from "zod/mini";
import { siteIdSchema } from "../ids";

const entrySchema = z.object({
  /** For the commands `approveText`, `removeText` and `restoreText`. */
  id: z.string(),
  /** Truncated if it is very long. */
  text: z.string(),
  /** The names of the cities that typed it. */
  authors: z.array(z.string()),
  /** For the command `kick`. Present in a lesson if the text has one author, who still has a seat. */
  soleAuthor: z.optional(z.object({ site: siteIdSchema, seat: z.int() })),
  /** The room sees it. */
  isShown: z.boolean(),
  /** It is masked on phones and on the console too. */
  isRemoved: z.boolean(),
});
export type StudentTextEntry = z.infer<typeof entrySchema>;

/** `GET /api/labs/CODE/student-text?q=`: the newest matching entries, and how many match in all. */
export const studentTextSchema = z.object({ entries: z.array(entrySchema), total: z.int() });
export type StudentText = z.infer<typeof studentTextSchema>;
