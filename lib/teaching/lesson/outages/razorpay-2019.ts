import { clientsIn, describeLostCount, type Outage, type Source } from "./outage";

const report: Source = {
  title: "The Day of the RDS Multi-AZ Failover",
  publisher: "Razorpay",
  date: "2020",
  url: "https://razorpay.com/blog/day-of-rds-multi-az-failover/",
};

const incident: Outage["incident"] = {
  name: "Razorpay 2019: acknowledged, but not yet on disk",
  durationMs: 18_000,
  sites: ["mumbai", "pune"],
  cluster: { preset: "rds-multi-az", ack: "off" },
  network: { delayMs: 20, jitterMs: 10 },
  traffic: clientsIn(["mumbai", "pune", "delhi"], { keys: ["payments"], everyMs: 150, toMs: 17_000 }),
  timeline: [{ atMs: 6000, do: "crash", site: "mumbai" }],
  expect: [
    { metric: "failovers", equals: 1 },
    { metric: "lostWrites", atLeast: 1 },
  ],
};

export const razorpay2019: Outage = {
  id: "razorpay-2019",
  who: "Razorpay",
  when: "December 2019",
  title: "Did every payment survive?",
  lasted: "2 minutes",
  facts: [
    { says: "A payment service runs a primary database with a standby.", source: report },
    { says: "The primary fails, which triggers an automatic failover.", source: report },
    { says: "After about 110 seconds the service is back.", source: report },
  ],
  question: {
    ask: "The standby has been promoted. Does it have every confirmed payment?",
    answers: [
      "Yes, that is what it is for",
      "No, the most recent are missing",
      "No, the whole day is missing",
    ],
    right: 1,
    byMs: 5900,
  },
  reportedImpact: {
    says: "Replication to five other replicas stopped with duplicate-key errors.",
    source: report,
  },
  measured: ({ metrics }) => `${describeLostCount(metrics.lostWrites, "confirmed payment")}.`,
  simplified:
    "The simulation omits those replicas, and shows one way to lose data: acknowledging a write before it is on disk.",
  incident,
  remedy: {
    says: "Flush the log before acknowledging. The standby mirrors only what reaches the disk.",
    scenario: {
      ...incident,
      name: "Razorpay 2019: acknowledged only when on both disks",
      cluster: { preset: "rds-multi-az", ack: "sync" },
      expect: [
        { metric: "failovers", equals: 1 },
        { metric: "lostWrites", equals: 0 },
      ],
    },
  },
};
