import { draftIds, draftKey, writeItem } from "@/app/_shared/drafts/storage";
import { currentActId } from "@/lib/teaching/lesson/acts/replacements";

/** The acts of the self-paced lectures that this browser has finished. */
export const finishedActs = () => [...new Set(draftIds("act").map(currentActId))];

export function saveFinishedAct(id: string): void {
  writeItem(draftKey("act", id), {});
}
