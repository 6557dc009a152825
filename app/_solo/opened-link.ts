import * as z from "zod/mini";
import { err, ok, type Result } from "@/lib/kernel/result";
import { readScript } from "@/lib/tools/solo/scripts";
import { fromFragment } from "../_kit/fragment";
import { type Seen, type SharedMoment, written } from "./link";

const seenSchema: z.ZodMiniType<Seen> = z.object({ saved: z.number(), lost: z.number() });
/** Limit on a decompressed fragment. A typical scenario is a few kilobytes. */
const longest = 2_000_000;

/** Decodes a shared link's fragment. Errors are user-facing messages. */
export async function placeIn(fragment: string): Promise<Result<SharedMoment, string>> {
  if (!fragment.startsWith(written)) return err("This link was made by a newer version of Faultline.");
  try {
    const { scenario, atMs, seen } = (await fromFragment(
      fragment.slice(1),
      longest,
    )) as Partial<SharedMoment>;
    const place = readPlace(scenario, atMs);
    return place.ok ? ok({ ...place.value, seen: seenSchema.safeParse(seen).data ?? null }) : place;
  } catch {
    return err("This link is incomplete. Ask for it again, and copy all of it.");
  }
}

/** Validates an untrusted scenario and clamps the playback position. */
export function readPlace(scenario: unknown, atMs: unknown): Result<SharedMoment, string> {
  const script = readScript(scenario);
  if (!script.ok) return err(`This scenario is not valid. ${script.error.path}: ${script.error.expected}.`);
  const at = typeof atMs === "number" && atMs >= 0 ? Math.min(atMs, script.value.durationMs) : 0;
  return ok({ scenario: script.value, atMs: at });
}
