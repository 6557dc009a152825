import { clientsIn, describeLostCount, type Outage, type Source } from "./outage";

const report: Source = {
  title: "Billing Incident Post-Mortem: Breakdown, Analysis and Root Cause",
  publisher: "Twilio",
  date: "23 July 2013",
  url: "https://www.twilio.com/blog/2013/07/billing-incident-post-mortem-breakdown-analysis-and-root-cause.html",
};

const balances = ["ana", "ben", "cho"] as const;

const restartEmpty: NonNullable<Outage["incident"]["timeline"]> = [
  { atMs: 6000, do: "crash", site: "oregon", disk: "lost" },
  { atMs: 7000, do: "restart", site: "oregon" },
];

const incident: Outage["incident"] = {
  name: "Twilio 2013: the primary restarts with no data",
  durationMs: 18_000,
  sites: ["oregon", "virginia", "dublin"],
  cluster: { mode: "active-passive", failover: "manual", trustEmptyDisk: true },
  network: { delayMs: 20, jitterMs: 10 },
  traffic: [
    ...clientsIn(["oregon", "virginia", "dublin"], {
      keys: [...balances],
      mix: { increment: 1 },
      toMs: 17_000,
    }),
  ],
  // The operator makes the restarted server primary again.
  timeline: [...restartEmpty, { atMs: 8000, do: "promote", site: "oregon" }],
  expect: [{ metric: "lostWrites", atLeast: 15 }, { final: { site: "oregon", role: "primary" } }],
};

export const twilio2013: Outage = {
  id: "twilio-2013",
  who: "Twilio",
  when: "18 July 2013",
  title: "Charged again and again",
  facts: [
    {
      says: "The replicas of a database of account balances lose contact with the primary.",
      source: report,
    },
    { says: "They all request a full resynchronisation, which overloads it.", source: report },
    { says: "An engineer restarts the primary.", source: report },
  ],
  question: {
    ask: "Suppose it restarts empty, while the replicas still have the balances. What do customers see?",
    answers: ["Their balance, from a replica", "Nothing: the empty server is still the primary", "An error"],
    right: 1,
    byMs: 6200,
  },
  reportedImpact: {
    says: "Payments did not update the balances, so cards were charged repeatedly. This affected 1.4% of customers.",
    source: report,
  },
  measured: ({ metrics }) => `${describeLostCount(metrics.lostWrites, "balance update")}.`,
  simplified:
    "The simulation restarts the primary with an empty disk, and omits the billing system that charged the cards.",
  clock: { atMs: 6000, utc: "2013-07-18T09:42:00Z", timesAsFast: 230 },
  incident,
  remedy: {
    says: "Promote a replica that has the data, and let the restarted server catch up from it.",
    scenario: {
      ...incident,
      name: "Twilio 2013: a replica with the data is promoted",
      cluster: { preset: "postgres-async" },
      timeline: restartEmpty,
      expect: [{ metric: "lostWrites", atMost: 1 }, { final: { site: "oregon", role: "replica" } }],
    },
  },
};
