import { seconds } from "../../../protocol/format";
import { clientsIn, type Outage, type Source } from "./outage";

const report: Source = {
  title: "Root cause analysis: significantly elevated error rates on 2019‑07‑10",
  publisher: "Stripe",
  date: "12 July 2019",
  url: "https://stripe.com/rcas/2019-07-10",
};

const sites = ["virginia", "oregon", "chicago", "dallas", "dublin"] as const;
const stalledSites = ["chicago", "dallas"] as const;
const resumeStalled = (atMs: number) => stalledSites.map((site) => ({ atMs, do: "resume", site }) as const);
const faults: NonNullable<Outage["incident"]["timeline"]> = [
  ...stalledSites.map((site) => ({ atMs: 3000, do: "pause", site }) as const),
  { atMs: 8000, do: "crash", site: "virginia" },
];

const incident: Outage["incident"] = {
  name: "Stripe 2019: two stalled replicas, and no new leader",
  durationMs: 24_000,
  sites: [...sites],
  cluster: { preset: "mongodb-replica-set" },
  network: { delayMs: 20, jitterMs: 10 },
  traffic: clientsIn(["virginia", "oregon", "dublin"], { keys: ["payments"], toMs: 23_000 }),
  timeline: [...faults, ...resumeStalled(13_500)],
  expect: [
    { metric: "downMs", atLeast: 7000 },
    { metric: "lostWrites", equals: 0 },
  ],
};

export const stripe2019: Outage = {
  id: "stripe-2019",
  who: "Stripe",
  when: "10 July 2019",
  title: "Two stalled replicas",
  lasted: "2 hours",
  facts: [
    { says: "A database cluster chooses its leader by election.", source: report },
    { says: "Two replicas stalled four days ago, but still pass their health checks.", source: report },
    { says: "Now the leader fails.", source: report },
  ],
  question: {
    ask: "Two of five servers are stalled, and the leader has crashed. Who takes over?",
    answers: [
      "One of the two healthy replicas",
      "Nobody: two of five is not a majority",
      "One of the stalled replicas",
    ],
    right: 1,
    byMs: 7900,
  },
  reportedImpact: {
    says: "Most requests failed for 27 minutes, until the cluster was restarted, and for another 93 minutes that evening.",
    source: report,
  },
  measured: ({ metrics }) => `Nobody could pay for ${seconds(metrics.downMs)}.`,
  simplified:
    "At Stripe a database bug blocked the election, whereas in the simulation the cause is a missing majority.",
  clock: { atMs: 8000, utc: "2019-07-10T16:35:00Z", timesAsFast: 150 },
  incident,
  remedy: {
    says: "Check that each replica makes progress, not just that it responds, and fix stalled ones early.",
    scenario: {
      ...incident,
      name: "Stripe 2019: the stalled replicas are found in time",
      timeline: [...faults, ...resumeStalled(7000)],
      expect: [
        { metric: "downMs", atMost: 7000 },
        { metric: "lostWrites", equals: 0 },
      ],
    },
  },
};
