import * as z from "zod/mini";
import { figureNames } from "./figures";

const text = z.string().check(z.minLength(1), z.maxLength(60));

const actId = z.string().check(z.maxLength(64));

/** Plain text, text with a verdict, or a figure that the class measured. */
const cellSchema = z.union([
  text,
  z.strictObject({ text, passed: z.boolean() }),
  z.strictObject({ act: actId, figure: z.enum(figureNames) }),
]);
export type SummaryCell = z.infer<typeof cellSchema>;

/** `act` ties a row of plain text to the act that it sums up. */
const rowSchema = z.strictObject({
  label: text,
  cells: z.array(cellSchema).check(z.maxLength(3)),
  act: z.optional(actId),
});
export type SummaryRow = z.infer<typeof rowSchema>;

/** The small table under a lesson's conclusion. `source` says where its figures come from. */
export const summarySchema = z.strictObject({
  columns: z.array(text).check(z.minLength(1), z.maxLength(3)),
  rows: z.array(rowSchema).check(z.minLength(1), z.maxLength(5)),
  source: z.optional(text),
});
export type Summary = z.infer<typeof summarySchema>;

/** A table as the class sees it, with any number of rows from the acts. */
export const conclusionTableSchema = z.extend(summarySchema, { rows: z.array(rowSchema) });

/** A label, and the figure of its act that stands beside it. */
export const actRowSchema = z.strictObject({ label: text, figure: z.enum(figureNames) });

/** The ids of the acts whose figures the table shows. */
export function citedActsOf(summary: Pick<Summary, "rows"> | undefined): readonly string[] {
  const cells = summary?.rows.flatMap((row) => row.cells) ?? [];
  return [...new Set(cells.flatMap((cell) => (typeof cell === "object" && "act" in cell ? cell.act : [])))];
}
