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
  const { upTo, ...question } = questions[metric];
  return { ...question, truth: { metric, upTo } };
}

const questions: Readonly<Record<MeasureName, { ask: string; answers: string[]; upTo: number[] }>> = {
  lostShare: {
    ask: "Will every saved vote still be there?",
    answers: ["Yes, all of them", "No, a few are lost", "No, all are lost"],
    upTo: [0, 0.99, 1],
  },
  lostBySide: {
    ask: "Both sides keep voting. Which votes count after the partition heals?",
    answers: ["All of them", "Only one side’s", "None of them"],
    upTo: [0, 2, 3],
  },
  downMs: {
    ask: "How long will writes be unavailable?",
    answers: ["Not at all", "A few seconds", "Until an operator steps in"],
    upTo: [1000, 12_000, 3_600_000],
  },
  failoverMs: {
    ask: "How long until a replica is promoted?",
    answers: ["Almost at once", "A few seconds", "Much longer"],
    upTo: [1500, 12_000, 3_600_000],
  },
  failbackMs: {
    ask: "How long does the failback take?",
    answers: ["A moment", "Several seconds"],
    upTo: [4000, 3_600_000],
  },
  customersWaitMs: {
    ask: "How long does a client wait for a response?",
    answers: ["Not at all", "A few seconds", "Much longer"],
    upTo: [1000, 12_000, 3_600_000],
  },
  lastClientMs: {
    ask: "When is the last client served again?",
    answers: ["Within a few seconds", "Much later"],
    upTo: [8000, 3_600_000],
  },
  sidesThatSaved: {
    ask: "Which side can still save votes?",
    answers: ["Neither", "Only one", "Both"],
    upTo: [0, 1, 2],
  },
  staleShare: {
    ask: "Will every read return the latest write?",
    answers: ["Yes, always", "No, some reads are stale"],
    upTo: [0, 1],
  },
  refusedShare: {
    ask: "Will any request be rejected?",
    answers: ["No, all are served", "Yes, some are rejected"],
    upTo: [0, 1],
  },
  failovers: {
    ask: "How often will the cluster fail over?",
    answers: ["Never", "Once", "Again and again"],
    upTo: [0, 1, 1000],
  },
  answeredWithin1sShare: {
    ask: "Who still gets “saved” within a second?",
    answers: ["Nobody", "Some", "Everybody"],
    upTo: [0.1, 0.95, 1],
  },
  fastBySite: {
    ask: "Which sites say “saved” within a second?",
    answers: ["Only one", "All of them"],
    upTo: [1, 2],
  },
  writeP50Ms: {
    ask: "How long does a write take?",
    answers: ["Up to 0.3 seconds", "Up to a second", "Longer"],
    upTo: [300, 1000, 3_600_000],
  },
  readsWhileDown: {
    ask: "While nobody can write, can anybody read?",
    answers: ["No", "Yes"],
    upTo: [0, 1_000_000],
  },
  rejectedShare: {
    ask: "How many requests will be rejected because a site is overloaded?",
    answers: ["None", "Some", "More than half"],
    upTo: [0, 0.5, 1],
  },
  peakLoad: {
    ask: "Can the busiest site keep up?",
    answers: ["Yes", "No, it is over capacity"],
    upTo: [1, 1000],
  },
  falseFailovers: {
    ask: "Will a healthy primary be replaced?",
    answers: ["No", "Yes"],
    upTo: [0, 1000],
  },
  servedShare: {
    ask: "Will both reads and writes keep working?",
    answers: ["No", "Yes"],
    upTo: [0.5, 1],
  },
  refusedWrites: {
    ask: "Will any site refuse a write?",
    answers: ["No", "Yes"],
    upTo: [0, 1_000_000],
  },
  editsKept: {
    ask: "How many of the edits survive the merge?",
    answers: ["One at most", "More than one"],
    upTo: [1, 1000],
  },
  replicaLagMs: {
    ask: "How far will the replicas fall behind?",
    answers: ["A second at most", "More than a second"],
    upTo: [1000, 3_600_000],
  },
};
