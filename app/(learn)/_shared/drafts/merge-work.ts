import * as z from "zod/mini";
import { draftKey, readItem, writeItem } from "@/app/_shared/drafts/storage";
import { listDrafts } from "@/app/_shared/drafts/store";
import { limits } from "@/lib/protocol/limits";

const codeSchema = z.string().check(z.maxLength(limits.codeChars));

export const solutionSchema = z.object({ exercise: z.string(), code: codeSchema });
export type Solution = z.infer<typeof solutionSchema>;

/** Newest first. */
export const mergeDrafts = () => listDrafts("merge", solutionSchema);

/** Keeps the code that passed, because the student may go on editing the draft. */
export function saveSolved(exercise: string, code: string | undefined): void {
  writeItem(draftKey("solved", exercise), { savedAt: Date.now(), code });
}

export function solvedCode(exercise: string): string | undefined {
  return z.object({ code: codeSchema }).safeParse(readItem(draftKey("solved", exercise))).data?.code;
}
