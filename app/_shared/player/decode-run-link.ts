import * as z from "zod/mini";
import { err, ok, type Result } from "@/lib/kernel/result";
import { restoreRun } from "@/lib/protocol/restore/scenario";
import { readScript } from "@/lib/simulator/playback/scripts";
import { readFragment } from "../ui/unpack";
import { linkFormatVersion, type SharedMoment, type SharedWriteCounts } from "./run-link";

const seenSchema: z.ZodMiniType<SharedWriteCounts> = z.object({ saved: z.number(), lost: z.number() });
/** Limit on a decompressed fragment. A typical scenario is a few kilobytes. */
const maxFragmentBytes = 2_000 * 1024;

/** Decodes a shared link's fragment. Errors are user-facing messages. */
export async function decodeRunLink(fragment: string): Promise<Result<SharedMoment, string>> {
  if (!fragment.startsWith(linkFormatVersion))
    return err("This link was made by a newer version of Faultline.");
  return readFragment(fragment.slice(1), maxFragmentBytes, (data) => {
    const { scenario, atMs, seen } = data as Partial<SharedMoment>;
    const moment = parseSharedMoment(scenario, atMs);
    return moment.ok ? ok({ ...moment.value, seen: seenSchema.safeParse(seen).data ?? null }) : moment;
  });
}

/** Validates an untrusted scenario and clamps the playback position. */
export function parseSharedMoment(scenario: unknown, atMs: unknown): Result<SharedMoment, string> {
  const script = readScript(restoreRun(scenario));
  if (!script.ok) return err(`This scenario is not valid. ${script.error.path}: ${script.error.expected}.`);
  const at = typeof atMs === "number" && atMs >= 0 ? Math.min(atMs, script.value.durationMs) : 0;
  return ok({ scenario: script.value, atMs: at });
}
