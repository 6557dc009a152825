import { ScreenView } from "@/app/(class)/screen/_components/screen-view";
import type { ActSnapshot } from "@/lib/protocol/lab/lesson";
import { takeawayFor } from "@/lib/teaching/glossary/glossary";
import { aLab, aLesson, aResult, fourteenSites } from "./lab-builders";
import type { PageState } from "./page-state";

const gone = fourteenSites.slice(0, 1);
const sides = (canSouthSave: boolean) => [
  { name: "North", sites: fourteenSites.slice(0, 3), canSave: true },
  { name: "South", sites: fourteenSites.slice(3, 5), canSave: canSouthSave },
];

/** One act for each layout of the takeaway screen. */
export const takeawayActs: Readonly<Record<string, Partial<ActSnapshot>>> = {
  failover: { result: aResult({ gone, leaderChanges: 1, downMs: 4200, lostWrites: 3 }) },
  "still-down": { result: aResult({ gone, missing: gone, downMs: 31_000, isStillDown: true }) },
  partition: {
    takeaway: takeawayFor("quorum"),
    asks: "sidesThatSaved",
    figures: ["writable-sides", "lost-writes"],
    result: aResult({ sides: sides(false), refused: 40, worstMs: 17_000 }),
  },
  merge: {
    takeaway: takeawayFor("lww"),
    result: aResult({ sides: sides(true), lostWrites: 14, staleReads: 11 }),
  },
  "stale-reads": {
    takeaway: takeawayFor("stale-read"),
    asks: "staleShare",
    figures: ["stale-reads", "write-latency"],
    result: aResult({ staleReads: 18, reads: 240 }),
  },
  exercise: { takeaway: takeawayFor("crdt"), does: "merge" },
  unusual: { result: aResult({ truth: null, inconclusive: "unexpected" }) },
  "no-result": {},
};

export const takeawayStates = Object.entries(takeawayActs).map(([name, act]): PageState => {
  const lesson = aLesson(1, { step: "explain", showsTakeaway: true, solved: 9 }, [
    {},
    { does: "vote", takeaway: takeawayFor("async-replication"), ...act },
  ]);
  return {
    name: `screen-takeaway-${name}`,
    on: ["wall", "phone"],
    draw: () => <ScreenView lab={aLab({ lesson })} server="connected" origin="http://lab.example.edu" />,
  };
});
