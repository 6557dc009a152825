import type { PodFigures } from "@/lib/protocol/lab/picture";
import type { Script } from "@/lib/tools/solo/scripts";
import { toFragment } from "../_kit/fragment";
import { pageAt } from "../_kit/pages";

/** The contents of a shared link: a scenario and a playback position. */
export type SharedMoment = {
  readonly scenario: Script;
  readonly atMs: number;
  /** The write counts that the link's author saw, used to detect a run that replays differently. */
  readonly seen?: Seen | null;
};
export type Seen = { readonly saved: number; readonly lost: number };

export const seenIn = ({ writesOk, lostWrites }: PodFigures): Seen => ({ saved: writesOk, lost: lostWrites });

/**
 * Describes a mismatch in write counts, or returns null. Runs are deterministic, so a mismatch means another version
 * of Faultline.
 */
export function differenceOf(seen: Seen, figures: PodFigures): string | null {
  const now = seenIn(figures);
  if (now.saved === seen.saved && now.lost === seen.lost) return null;
  const cost = ({ saved, lost }: Seen) => `${saved} writes acknowledged and ${lost} lost`;
  return `This link was made by another version of Faultline. At this point that version had ${cost(seen)}; this one has ${cost(now)}.`;
}

/** The first character of every fragment, so that later versions can still decode it. */
export const written = "1";

/** Encodes a run as a compressed URL fragment. */
export async function linkOf(place: SharedMoment): Promise<string> {
  return `${written}${await toFragment(place)}`;
}

/** The absolute URL of the sandbox, which opens these fragments. */
export const soloAddress = () => new URL(pageAt("solo"), location.href).href;
