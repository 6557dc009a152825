import { useEffect, useRef, useState } from "react";
import { type NameOf, primaryTermOf } from "@/app/_shared/site/names";
import { describeHandStep } from "@/app/(class)/_shared/lab/hand-step";
import type { SeatSide } from "@/lib/protocol/lab/seat-snapshot";
import type { RunningSeat } from "@/lib/tab/view-model";
import { ownSiteOf } from "./situation";

/** What a seat remembers about the current act, because server snapshots describe only the present. */
export type SeatHistory = {
  /** The act, the pod, its mode and its generation. The history resets when they change. */
  readonly of: string;
  readonly leader: string | null;
  /** The previous primary, if known. */
  readonly before: string | null;
  /** The sides of the latest partition, retained after it heals. */
  readonly sides: readonly SeatSide[];

  /** False if this site has stayed a primary since another was promoted, as in a split brain. */
  readonly hasFollowed: boolean;
};

/** Returns the same object if nothing has changed. */
export function updateSeatHistory(past: SeatHistory | null, view: RunningSeat): SeatHistory {
  const { act, podSnapshot } = view;
  const of = `${act?.id} ${podSnapshot?.id} ${podSnapshot?.view.cluster.mode} ${podSnapshot?.view.generation}`;
  const fresh = { of, leader: null, before: null, sides: [], hasFollowed: false };
  const known = past?.of === of ? past : fresh;

  const leader = podSnapshot?.view.primary ?? known.leader;
  const sides = podSnapshot === null || podSnapshot.sides.length === 0 ? known.sides : podSnapshot.sides;
  const isJustReplaced = known.leader === view.site && leader !== view.site;
  const isPrimary = view.part === "site" && view.engine.role === "primary";
  const hasFollowed = !isPrimary || (known.hasFollowed && !isJustReplaced);

  if (hasFollowed === known.hasFollowed && leader === known.leader && sides === known.sides) return known;
  const before = leader === known.leader ? known.before : known.leader;
  return { of, leader, before, sides, hasFollowed };
}

/** Null for a deposed primary that has not yet stepped down. */
export function describeTakeover(
  { leader, before, hasFollowed }: SeatHistory,
  { site }: RunningSeat,
  nameOf: NameOf,
): string | null {
  return leader === site && before !== null && hasFollowed ? `You took over from ${nameOf(before)}.` : null;
}

/**
 * What the other cities are doing: who has taken over as primary, and whom the class is waiting for. The lab knows of
 * a takeover at once, but a phone reports it only when the network is whole and its own site has heard.
 */
export function describeOthers(
  { leader, before }: SeatHistory,
  view: RunningSeat,
  nameOf: NameOf,
): string | null {
  if (view.server !== "connected") return null;
  const step = view.snapshot?.lesson?.act?.byHand;
  const isPrimary = view.part === "site" && view.engine.role === "primary";
  const hasHeard = view.part !== "site" || (view.engine.primary === leader && !isPrimary);
  // A site knows of its own promotion before the lab ends the step.
  const isStepDone = step?.do === "promote" && isPrimary;
  const sentences = [
    leader !== null &&
      before !== null &&
      leader !== ownSiteOf(view) &&
      hasHeard &&
      view.podSnapshot?.sides.length === 0 &&
      `${nameOf(leader)} took over from ${nameOf(before)} as ${primaryTermOf(view.podSnapshot)}.`,
    step !== undefined && !isStepDone && !step.sites.includes(view.site) && describeHandStep(step, nameOf),
  ];
  return sentences.filter(Boolean).join(" ") || null;
}

/** Accumulates the act's history across scene changes. */
export function useSeatHistory(view: RunningSeat): SeatHistory {
  const [past, setPast] = useState<SeatHistory | null>(null);
  const now = updateSeatHistory(past, view);
  if (now !== past) setPast(now);
  return now;
}

/** The `performance.now()` at which the condition became true; null while it is false. */
export function useSince(condition: boolean): number | null {
  const [since, setSince] = useState<number | null>(null);
  useEffect(() => setSince(condition ? performance.now() : null), [condition]);
  return since;
}

/** Vibrates once when this site becomes primary, but not if it already is when the page opens. */
export function useVibrateOnPromotion(isPrimary: boolean): void {
  const wasPrimary = useRef(isPrimary);
  useEffect(() => {
    // Browsers block vibration and log a warning until the user has interacted with the page.
    if (isPrimary && !wasPrimary.current && navigator.userActivation?.hasBeenActive) navigator.vibrate?.(180);
    wasPrimary.current = isPrimary;
  }, [isPrimary]);
}
