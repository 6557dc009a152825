import * as z from "zod/mini";
import { tabMemory } from "./tab-memory";

const keptSchema = z.object({ act: z.string(), code: z.string() });
const slotOf = (seatId: string) => `function:${seatId}`;

/** Stores the student's draft merge function. Called on every keystroke, because the tab may reload at any time. */
export function keepFunction(seatId: string, act: string, code: string): void {
  tabMemory.keep(slotOf(seatId), JSON.stringify({ act, code }));
}

/** This tab's draft for the act, or null. */
export function keptFunction(seatId: string, act: string): string | null {
  const kept = keptSchema.safeParse(JSON.parse(tabMemory.find(slotOf(seatId)) ?? "null")).data;
  return kept?.act === act ? kept.code : null;
}

export function forgetFunction(seatId: string): void {
  tabMemory.forget(slotOf(seatId));
}
