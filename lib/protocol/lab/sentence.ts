/** The sentence of an `edit` task: how a site's Yjs document stores it, and how a result describes it. */

import * as z from "zod/mini";
import { runSchema, textMergeSchema } from "./text-merge";

export const sentenceKey = "sentence";
/** In UTF-16 code units. A family emoji takes 11. */
export const maxWordLength = 24;
export const maxOfferedWords = 40;

/** The Yjs id of one character. */
const idSchema = z.object({ client: z.int(), clock: z.int() });
export type CharacterId = z.infer<typeof idSchema>;

/** A Yjs item. `id` is that of its first character, and `left` and `right` are its origins. */
export const textItemSchema = z.object({
  id: idSchema,
  text: z.string(),
  left: z.nullable(idSchema),
  right: z.nullable(idSchema),
});
export type TextItem = z.infer<typeof textItemSchema>;

const pieceSchema = z.extend(runSchema, { id: idSchema });

/** A neighbour's `id` is that of the character next to the insertion, and its `text` includes the rest of the word. */
export const insertionSchema = z.extend(pieceSchema, {
  left: z.nullable(pieceSchema),
  right: z.nullable(pieceSchema),
});
export type Insertion = z.infer<typeof insertionSchema>;

export const mergedSentenceSchema = z.extend(textMergeSchema, {
  insertions: z.array(insertionSchema),
  /** Some typed words are masked, because the teacher has not approved them. */
  awaitsApproval: z.optional(z.literal(true)),
});
export type MergedSentence = z.infer<typeof mergedSentenceSchema>;
