import type { MeasureName } from "@/lib/protocol/lab/measures";
import type { Act } from "@/lib/teaching/lesson/schema";

/** Hides the floating-point noise of converting to seconds and percentages. */
export const round = (value: number) => Number(value.toFixed(3));

type PredictionMetric = {
  /** The metric's label in the menu. */
  readonly about: string;
  /** Display unit of the bounds. `times` is the conversion factor: fraction to per cent, or ms to seconds. */
  readonly unit: string;
  readonly times: number;
  /** Whether a run shows the effect. `seen` and `unseen` describe runs that do and do not. */
  readonly isSeen: (measured: number) => boolean;
  readonly seen: string;
  readonly unseen: string;
  /** Lost or stale data is drawn with a dedicated mark. */
  readonly isLoss: boolean;
  readonly question: NonNullable<Act["predict"]>;
};

const percent = { unit: "%", times: 100 } as const;
const time = { unit: "s", times: 0.001 } as const;
const plain = { unit: "", times: 1 } as const;
const isPositive = (measured: number) => measured > 0;
const isAtLeastOneSecond = (measured: number) => measured >= 1000;

/** The metrics that a prediction can be about, each with a default question. */
export const predictionMetrics: Readonly<Record<MeasureName, PredictionMetric>> = {
  lostShare: {
    ...percent,
    about: "Whether saved votes are lost",
    isSeen: isPositive,
    isLoss: true,
    seen: "votes are lost",
    unseen: "no vote is lost",
    question: {
      ask: "Will every saved vote still be there?",
      answers: ["Yes, all of them", "No, a few are lost", "No, all are lost"],
      truth: { metric: "lostShare", upTo: [0, 0.99, 1] },
    },
  },
  lostBySide: {
    ...plain,
    about: "Which side of a partition loses votes",
    isSeen: isPositive,
    isLoss: true,
    seen: "one side loses its votes",
    unseen: "neither side loses a vote",
    question: {
      ask: "Both sides keep voting. Which votes count after the partition heals?",
      answers: ["All of them", "Only one side’s", "None of them"],
      truth: { metric: "lostBySide", upTo: [0, 2, 3] },
    },
  },
  downMs: {
    ...time,
    about: "How long the downtime lasts",
    isSeen: isAtLeastOneSecond,
    isLoss: false,
    seen: "writes are unavailable for a while",
    unseen: "downtime stays under a second",
    question: {
      ask: "How long will writes be unavailable?",
      answers: ["Not at all", "A few seconds", "Until an operator steps in"],
      truth: { metric: "downMs", upTo: [1000, 12_000, 3_600_000] },
    },
  },
  failoverMs: {
    ...time,
    about: "How long a failover takes",
    isSeen: (measured) => measured > 0,
    isLoss: false,
    seen: "a replica is promoted",
    unseen: "no replica is promoted",
    question: {
      ask: "How long until a replica is promoted?",
      answers: ["Almost at once", "A few seconds", "Much longer"],
      truth: { metric: "failoverMs", upTo: [1500, 12_000, 3_600_000] },
    },
  },
  failbackMs: {
    ...time,
    about: "How long a failback takes",
    isSeen: (measured) => measured > 0,
    isLoss: false,
    seen: "the cluster fails back",
    unseen: "there is no failback",
    question: {
      ask: "How long does the failback take?",
      answers: ["A moment", "Several seconds"],
      truth: { metric: "failbackMs", upTo: [4000, 3_600_000] },
    },
  },
  customersWaitMs: {
    ...time,
    about: "How long clients wait",
    isSeen: isAtLeastOneSecond,
    isLoss: false,
    seen: "clients wait",
    unseen: "no client waits",
    question: {
      ask: "How long does a client wait for a response?",
      answers: ["Not at all", "A few seconds", "Much longer"],
      truth: { metric: "customersWaitMs", upTo: [1000, 12_000, 3_600_000] },
    },
  },
  lastClientMs: {
    ...time,
    about: "When the last client is back",
    isSeen: isAtLeastOneSecond,
    isLoss: false,
    seen: "a client waits for the new primary",
    unseen: "no client waits for the new primary",
    question: {
      ask: "When is the last client served again?",
      answers: ["Within a few seconds", "Much later"],
      truth: { metric: "lastClientMs", upTo: [8000, 3_600_000] },
    },
  },
  sidesThatSaved: {
    ...plain,
    about: "Which side of a partition stays available",
    isSeen: (sides) => sides > 1,
    isLoss: false,
    seen: "both sides accept writes",
    unseen: "at most one side accepts writes",
    question: {
      ask: "Which side can still save votes?",
      answers: ["Neither", "Only one", "Both"],
      truth: { metric: "sidesThatSaved", upTo: [0, 1, 2] },
    },
  },
  staleShare: {
    ...percent,
    about: "Whether there are stale reads",
    isSeen: isPositive,
    isLoss: true,
    seen: "some reads are stale",
    unseen: "no read is stale",
    question: {
      ask: "Will every read return the latest write?",
      answers: ["Yes, always", "No, some reads are stale"],
      truth: { metric: "staleShare", upTo: [0, 1] },
    },
  },
  refusedShare: {
    ...percent,
    about: "Whether requests are rejected",
    isSeen: isPositive,
    isLoss: false,
    seen: "some requests are rejected",
    unseen: "no request is rejected",
    question: {
      ask: "Will any request be rejected?",
      answers: ["No, all are served", "Yes, some are rejected"],
      truth: { metric: "refusedShare", upTo: [0, 1] },
    },
  },
  failovers: {
    ...plain,
    about: "How many failovers happen",
    isSeen: isPositive,
    isLoss: false,
    seen: "a failover happens",
    unseen: "no failover happens",
    question: {
      ask: "How often will the cluster fail over?",
      answers: ["Never", "Once", "Again and again"],
      truth: { metric: "failovers", upTo: [0, 1, 1000] },
    },
  },
  answeredWithin1sShare: {
    ...percent,
    about: "Who gets a response within a second",
    isLoss: false,
    isSeen: (share) => share < 0.95,
    seen: "some clients wait over a second",
    unseen: "responses arrive within a second",
    question: {
      ask: "Who still gets “saved” within a second?",
      answers: ["Nobody", "Some", "Everybody"],
      truth: { metric: "answeredWithin1sShare", upTo: [0.1, 0.95, 1] },
    },
  },
  fastBySite: {
    ...plain,
    about: "Which sites respond within a second",
    isLoss: false,
    isSeen: (pattern) => pattern === 1,
    seen: "only one site is fast",
    unseen: "no site is the only fast one",
    question: {
      ask: "Which sites say “saved” within a second?",
      answers: ["Only one", "All of them"],
      truth: { metric: "fastBySite", upTo: [1, 2] },
    },
  },
  writeP50Ms: {
    ...time,
    about: "How long a write takes",
    isLoss: false,
    isSeen: (ms) => ms > 300,
    seen: "writes take over 0.3 seconds",
    unseen: "writes take at most 0.3 seconds",
    question: {
      ask: "How long does a write take?",
      answers: ["Up to 0.3 seconds", "Up to a second", "Longer"],
      truth: { metric: "writeP50Ms", upTo: [300, 1000, 3_600_000] },
    },
  },
  readsWhileDown: {
    ...plain,
    about: "Whether reads work while writes are down",
    isSeen: isPositive,
    isLoss: false,
    seen: "reads continue during the outage",
    unseen: "no read is served during an outage",
    question: {
      ask: "While nobody can write, can anybody read?",
      answers: ["No", "Yes"],
      truth: { metric: "readsWhileDown", upTo: [0, 1_000_000] },
    },
  },
  rejectedShare: {
    ...percent,
    about: "How much an overloaded site rejects",
    isSeen: isPositive,
    isLoss: false,
    seen: "an overloaded site rejects requests",
    unseen: "no site’s queue overflows",
    question: {
      ask: "How many requests will be rejected because a site is overloaded?",
      answers: ["None", "Some", "More than half"],
      truth: { metric: "rejectedShare", upTo: [0, 0.5, 1] },
    },
  },
  peakLoad: {
    ...percent,
    about: "The load on the busiest site",
    isSeen: (load) => load > 1,
    isLoss: false,
    seen: "a site is over capacity",
    unseen: "no site is over capacity",
    question: {
      ask: "Can the busiest site keep up?",
      answers: ["Yes", "No, it is over capacity"],
      truth: { metric: "peakLoad", upTo: [1, 1000] },
    },
  },
  falseFailovers: {
    ...plain,
    about: "Whether a healthy primary is replaced",
    isSeen: isPositive,
    isLoss: false,
    seen: "a false failover happens",
    unseen: "no false failover happens",
    question: {
      ask: "Will a healthy primary be replaced?",
      answers: ["No", "Yes"],
      truth: { metric: "falseFailovers", upTo: [0, 1000] },
    },
  },
  servedShare: {
    ...percent,
    about: "Whether both reads and writes keep working",
    isSeen: (share) => share <= 0.5,
    isLoss: false,
    seen: "most reads or most writes fail",
    unseen: "most reads and writes succeed",
    question: {
      ask: "Will both reads and writes keep working?",
      answers: ["No", "Yes"],
      truth: { metric: "servedShare", upTo: [0.5, 1] },
    },
  },
  refusedWrites: {
    ...plain,
    about: "Whether a site refuses writes",
    isSeen: isPositive,
    isLoss: false,
    seen: "a site refuses writes",
    unseen: "no site refuses a write",
    question: {
      ask: "Will any site refuse a write?",
      answers: ["No", "Yes"],
      truth: { metric: "refusedWrites", upTo: [0, 1_000_000] },
    },
  },
  editsKept: {
    ...plain,
    about: "How many edits of a sentence are kept",
    isSeen: (kept) => kept > 1,
    isLoss: false,
    seen: "several edits are kept",
    unseen: "at most one edit is kept",
    question: {
      ask: "How many of the edits survive the merge?",
      answers: ["One at most", "More than one"],
      truth: { metric: "editsKept", upTo: [1, 1000] },
    },
  },
  replicaLagMs: {
    ...time,
    about: "How far replicas lag under load",
    isSeen: isAtLeastOneSecond,
    isLoss: false,
    seen: "a replica lags by a second or more",
    unseen: "replication lag stays under a second",
    question: {
      ask: "How far will the replicas fall behind?",
      answers: ["A second at most", "More than a second"],
      truth: { metric: "replicaLagMs", upTo: [1000, 3_600_000] },
    },
  },
};
