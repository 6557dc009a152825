import { useEffect, useRef, useState } from "react";
import type { SeatPod, SeatSide } from "@/lib/protocol/lab/seat-picture";
import { isHere } from "@/lib/protocol/view";
import type { RunningSeat } from "@/lib/session/view-model";
import type { NameOf } from "../_site/names";

/** What a student's page remembers of an act, since the server's pictures show only the present. */
export type Past = {
  /** The act and the pod that it is about. */
  readonly of: string;
  readonly leader: string | null;
  /** Who led before; null where nobody is known to have. */
  readonly before: string | null;
  /** How the network was cut last, also after it has healed. */
  readonly sides: readonly SeatSide[];
  readonly wasOffline: boolean;
};

/** The same object again where nothing is new. */
export function pastOf(past: Past | null, { act, podPicture, offline }: RunningSeat): Past {
  const of = `${act?.id} ${podPicture?.id}`;
  const known = past?.of === of ? past : { of, leader: null, before: null, sides: [], wasOffline: false };
  const wasOffline = known.wasOffline || offline !== null;
  const leader = podPicture?.view.primary ?? known.leader;
  const sides = podPicture === null || podPicture.sides.length === 0 ? known.sides : podPicture.sides;
  if (leader === known.leader && sides === known.sides && wasOffline === known.wasOffline) return known;
  return { of, leader, before: leader === known.leader ? known.before : known.leader, sides, wasOffline };
}

/**
 * One sentence about the previous leader. It has not always died: with `failback: preempt` a city takes the lead back
 * from one that works.
 */
export function beforeWords(
  { before }: Pick<Past, "before">,
  pod: Pick<SeatPod, "sites"> | null,
  nameOf: NameOf,
): string | null {
  if (before === null) return null;
  const isThere = pod?.sites.some((site) => site.id === before && isHere(site)) === true;
  return isThere ? `You took over from ${nameOf(before)}.` : `${nameOf(before)} stopped responding.`;
}

/** What this page has seen of the act under way, whatever it shows now. */
export function usePast(view: RunningSeat): Past {
  const [past, setPast] = useState<Past | null>(null);
  const now = pastOf(past, view);
  if (now !== past) setPast(now);
  return now;
}

/** When something began to be so, on the page's clock; null while it is not. */
export function useSince(is: boolean): number | null {
  const [since, setSince] = useState<number | null>(null);
  useEffect(() => setSince(is ? performance.now() : null), [is]);
  return since;
}

/** One short vibration when this city begins to lead; not when the page opens on one that does. */
export function useBuzz(leads: boolean): void {
  const led = useRef(leads);
  useEffect(() => {
    // Browsers refuse, and complain, before the first tap.
    if (leads && !led.current && navigator.userActivation?.hasBeenActive) navigator.vibrate?.(180);
    led.current = leads;
  }, [leads]);
}
