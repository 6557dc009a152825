/** Earlier releases kept the shared pages in `sessionStorage` across a reload, and not in the journal. */

import * as z from "zod/mini";
import { type StoredPages, storedPagesSchema } from "../disk/page-storage";
import { tabMemory } from "../disk/tab-memory";

const slotSchema = z.object({ disk: z.string(), pages: storedPagesSchema });
const slotName = (seatId: string) => `pages:${seatId}`;

/** Empties the seat's slot, and returns its pages if they belong to `disk`. */
export function takeSessionPages(seatId: string, disk: string): StoredPages | null {
  const stored = slotSchema.safeParse(JSON.parse(tabMemory.find(slotName(seatId)) ?? "null")).data;
  tabMemory.forget(slotName(seatId));
  return stored?.disk === disk ? stored.pages : null;
}
