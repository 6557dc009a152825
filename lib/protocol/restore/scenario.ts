import * as z from "zod/mini";
import { restoreSettings } from "./settings";

const endingSchema = z.looseObject({
  durationMs: z.number(),
  timeline: z.array(z.looseObject({ atMs: z.number() })),
});

/** Converts a saved or shared run. The sandbox used to keep actions beyond its end, so it lasts until the last one. */
export function restoreRun(stored: unknown): unknown {
  const scenario = restoreSettings(stored);
  const ending = endingSchema.safeParse(scenario).data;
  if (ending === undefined) return scenario;
  const durationMs = ending.timeline.reduce((latest, { atMs }) => Math.max(latest, atMs), ending.durationMs);
  return { ...ending, durationMs };
}
