import { ScreenView } from "@/app/(class)/screen/_components/screen-view";
import type { ActSnapshot } from "@/lib/protocol/lab/lesson";
import { takeawayFor } from "@/lib/teaching/glossary/glossary";
import { aLab, aLesson, aResult, aResultSide, fourteenSites } from "./lab-builders";
import type { PageState } from "./page-state";

const gone = fourteenSites.slice(0, 1);
const sides = (canSouthSave: boolean) => [
  aResultSide("North", fourteenSites.slice(0, 3), true),
  aResultSide("South", fourteenSites.slice(3, 5), canSouthSave),
];

/** One act for each layout of the takeaway screen. */
export const takeawayActs: Readonly<Record<string, Partial<ActSnapshot>>> = {
  failover: {
    result: aResult({
      crash: { sites: gone },
      primaryChanges: { count: 1 },
      outage: { downMs: 4200 },
      writes: { lost: 3 },
    }),
  },
  "still-down": {
    result: aResult({ crash: { sites: gone }, missing: gone, outage: { downMs: 31_000, isStillDown: true } }),
  },
  partition: {
    takeaway: takeawayFor("quorum"),
    asks: "sidesThatSaved",
    figures: ["writable-sides", "lost-writes"],
    result: aResult({
      partition: { sides: sides(false) },
      writes: { failed: 40 },
      waits: { worstMs: 17_000 },
    }),
  },
  merge: {
    takeaway: takeawayFor("lww"),
    result: aResult({
      partition: { sides: sides(true) },
      writes: { lost: 14 },
      requests: { reads: 90, staleReads: 11 },
    }),
  },
  "stale-reads": {
    takeaway: takeawayFor("stale-read"),
    asks: "staleShare",
    figures: ["stale-reads", "write-latency"],
    result: aResult({ requests: { staleReads: 18, reads: 240 } }),
  },
  exercise: { takeaway: takeawayFor("crdt"), does: "merge" },
  unusual: { result: aResult({ verdict: { truth: null, inconclusive: "unexpected" } }) },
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
