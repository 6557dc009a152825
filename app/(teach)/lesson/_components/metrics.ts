import { type Measure, measureTable } from "@/lib/analysis/results/measures";
import type { MeasureName } from "@/lib/protocol/lab/measures";
import type { Prediction } from "@/lib/teaching/lesson/schema";

/** Hides the floating-point noise of converting to seconds and percentages. */
export const round = (value: number) => Number(value.toFixed(3));

const percent = { unit: "%", times: 100 };
const inputUnits: Readonly<Record<Measure["unit"], typeof percent>> = {
  share: percent,
  multiple: percent,
  ms: { unit: "s", times: 0.001 },
  number: { unit: "", times: 1 },
};

/** The unit in which a metric's bounds are typed, and the factor that converts to it. */
export const inputUnitOf = (metric: MeasureName) => inputUnits[measureTable[metric].unit];

export function defaultQuestionOf(metric: MeasureName): Prediction {
  const [ask, bounds] = questions[metric];
  return { ask, answers: Object.keys(bounds), truth: { metric, upTo: Object.values(bounds) } };
}

/** Each answer has the largest value that makes it right. */
const questions: Readonly<Record<MeasureName, [ask: string, bounds: Record<string, number>]>> = {
  lostShare: [
    "Will every saved vote still be there?",
    { "Yes, all of them": 0, "No, a few are lost": 0.99, "No, all are lost": 1 },
  ],
  lostBySide: [
    "Both sides keep voting. Which votes count after the partition heals?",
    { "All of them": 0, "Only one side’s": 2, "None of them": 3 },
  ],
  downMs: [
    "How long will writes be unavailable?",
    { "Not at all": 1000, "A few seconds": 12_000, "Until an operator steps in": 3_600_000 },
  ],
  failoverMs: [
    "How long until a replica is promoted?",
    { "Almost at once": 1500, "A few seconds": 12_000, "Much longer": 3_600_000 },
  ],
  failbackMs: ["How long does the failback take?", { "A moment": 4000, "Several seconds": 3_600_000 }],
  customersWaitMs: [
    "How long does a client wait for a response?",
    { "Not at all": 1000, "A few seconds": 12_000, "Much longer": 3_600_000 },
  ],
  lastClientMs: [
    "When is the last client served again?",
    { "Within a few seconds": 8000, "Much later": 3_600_000 },
  ],
  sidesThatSaved: ["Which side can still save votes?", { Neither: 0, "Only one": 1, Both: 2 }],
  staleShare: [
    "Will every read return the latest write?",
    { "Yes, always": 0, "No, some reads are stale": 1 },
  ],
  refusedShare: ["Will any request be rejected?", { "No, all are served": 0, "Yes, some are rejected": 1 }],
  failovers: ["How often will the cluster fail over?", { Never: 0, Once: 1, "Again and again": 1000 }],
  answeredWithin1sShare: [
    "Who still gets “saved” within a second?",
    { Nobody: 0.1, Some: 0.95, Everybody: 1 },
  ],
  fastBySite: ["Which sites say “saved” within a second?", { "Only one": 1, "All of them": 2 }],
  writeP50Ms: [
    "How long does a write take?",
    { "Up to 0.3 seconds": 300, "Up to a second": 1000, Longer: 3_600_000 },
  ],
  readsWhileDown: ["While nobody can write, can anybody read?", { No: 0, Yes: 1_000_000 }],
  rejectedShare: [
    "How many requests will be rejected because a site is overloaded?",
    { None: 0, Some: 0.5, "More than half": 1 },
  ],
  peakLoad: ["Can the busiest site keep up?", { Yes: 1, "No, it is over capacity": 1000 }],
  falseFailovers: ["Will a healthy primary be replaced?", { No: 0, Yes: 1000 }],
  servedShare: ["Will both reads and writes keep working?", { No: 0.5, Yes: 1 }],
  refusedWrites: ["Will any site refuse a write?", { No: 0, Yes: 1_000_000 }],
  editsKept: ["How many of the edits survive the merge?", { "One at most": 1, "More than one": 1000 }],
  replicaLagMs: [
    "How far will the replicas fall behind?",
    { "A second at most": 1000, "More than a second": 3_600_000 },
  ],
};
