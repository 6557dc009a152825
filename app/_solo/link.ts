import type { PodFigures } from "@/lib/protocol/lab/picture";
import type { Script } from "@/lib/tools/solo/scripts";
import { toFragment } from "../_kit/fragment";
import { pageAt } from "../_kit/pages";

/** A run and a place in its time. */
export type SharedMoment = {
  readonly scenario: Script;
  readonly atMs: number;
  /** The figures at that moment for the person who made the link, to notice a run that comes out differently here. */
  readonly seen?: Seen | null;
};
export type Seen = { readonly saved: number; readonly lost: number };

export const seenIn = ({ writesOk, lostWrites }: PodFigures): Seen => ({ saved: writesOk, lost: lostWrites });

/** Runs are deterministic, so different figures mean another version of Faultline: says how they differ, or null. */
export function differenceOf(seen: Seen, figures: PodFigures): string | null {
  const now = seenIn(figures);
  if (now.saved === seen.saved && now.lost === seen.lost) return null;
  const cost = ({ saved, lost }: Seen) => `${saved} writes acknowledged and ${lost} lost`;
  return `This link was made by another version of Faultline. At this point that version had ${cost(seen)}; this one has ${cost(now)}.`;
}

/** The first character says how the rest is written, so that a later version can still read it. */
export const written = "1";

/** A run as the fragment of an address: compressed, and never sent to any server. */
export async function linkOf(place: SharedMoment): Promise<string> {
  return `${written}${await toFragment(place)}`;
}

/** Where such a fragment is understood, whichever page shows the run now. */
export const soloAddress = () => new URL(pageAt("solo"), location.href).href;
