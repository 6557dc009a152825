import type { PodId } from "../../lib/protocol/ids";
import type { ActSnapshot } from "../../lib/protocol/lab/lesson";
import type { MissedAct } from "../../lib/protocol/lab/seat";
import type { SeatSnapshot } from "../../lib/protocol/lab/seat-snapshot";
import type { SiteSeat } from "../../lib/tab/view-model";
import { takeawayFor } from "../../lib/teaching/glossary/glossary";
import { aResult } from "./lab-builders";
import { act, lab, pod, siteSeat, vote } from "./seat-fixtures";

type Current = NonNullable<NonNullable<SeatSnapshot["lesson"]>["act"]>;

const title = "Half the class goes offline";
export const localVote = { ...vote, by: "site" } as const;
export const missedAct: MissedAct = {
  pod: "pod-3" as PodId,
  title,
  does: "vote",
  saved: 7,
  lost: 0,
  undelivered: 6,
};

const inconclusiveAct: ActSnapshot = {
  id: "a",
  title,
  minutes: 6,
  system: "Last-write-wins",
  does: "vote",
  asks: "lostShare",
  shows: "merge",
  expected: [3, 1],
  whyNot: ["The newest total replaced all the others.", ""],
  takeaway: takeawayFor("lww"),
  result: aResult({ verdict: { truth: null, inconclusive: "nothing-to-merge" }, writes: { lost: 0 } }),
};

/** Nairobi's seat in an active-active act that sends students offline, and that ends inconclusively. */
export function handsOnSeat(now: Partial<Current>, seat: Partial<SiteSeat> = {}): SiteSeat {
  const base = lab([pod("dynamodb-global-tables", null)]);
  const current = {
    ...act({ step: "break", task: localVote, answer: 0 }),
    offlineForMs: 45_000,
    ...now,
    voting: undefined,
  };
  const lesson = { name: "Failover", minutes: 20, acts: [inconclusiveAct], act: current, isOver: false };
  return siteSeat("nairobi", base, { snapshot: { ...base, lesson }, act: current, ...seat });
}

export const offlineWith = (saved: number) => ({ offline: { sinceMs: 0, saved } });
export const askedToReconnect = { prompt: "reconnect" as const, act: act({ task: localVote }) };
