import { clientsIn, describeLostCount, type Outage, type Source } from "./outage";

const report: Source = {
  title: "October 21 post-incident analysis",
  publisher: "GitHub",
  date: "30 October 2018",
  url: "https://github.blog/2018-10-30-oct21-post-incident-analysis/",
};

const incident: Outage["incident"] = {
  name: "GitHub 2018: a 43-second partition",
  durationMs: 15_000,
  sites: ["virginia", "oregon"],
  cluster: { preset: "mysql-semisync", ack: "async", detector: { kind: "fixed" }, rejoin: "follow" },
  network: { delayMs: "geographic", jitterMs: 5 },
  traffic: clientsIn(["virginia", "oregon"], { keys: ["issues", "comments"], everyMs: 250, toMs: 14_000 }),
  timeline: [
    { atMs: 5000, do: "partition", groups: [["virginia"], ["oregon", "coordinator"]] },
    { atMs: 9300, do: "heal" },
  ],
  expect: [
    { metric: "failovers", equals: 1 },
    { metric: "lostWrites", atLeast: 5 },
  ],
};

export const github2018: Outage = {
  id: "github-2018",
  who: "GitHub",
  when: "21 October 2018",
  title: "A 43-second partition",
  lasted: "24 hours",
  facts: [
    {
      says: "Maintenance causes a network partition that cuts off the East Coast primary for 43 seconds.",
      source: report,
    },
    { says: "The failover tool declares it dead and promotes a West Coast replica.", source: report },
    { says: "Applications then send their writes to the new primary.", source: report },
  ],
  question: {
    ask: "The partition heals. What data do the two sides have?",
    answers: ["The same: they catch up", "Each has writes the other lacks", "Nothing was saved"],
    right: 1,
    byMs: 9200,
  },
  reportedImpact: {
    says: "One busy cluster had 954 writes that existed only on the East Coast. Service was degraded for a day.",
    source: report,
  },
  measured: ({ metrics }) =>
    `${describeLostCount(metrics.lostWrites, "acknowledged write")}${metrics.lostWrites > 0 ? ": the new primary never received them" : ""}.`,
  simplified:
    "The simulation has one cluster where GitHub had many, and counts as lost the unreplicated writes that GitHub kept.",
  clock: { atMs: 5000, utc: "2018-10-21T22:52:00Z", timesAsFast: 10 },
  incident,
  remedy: {
    says: "Make cross-region failover manual. Clients wait out the partition, and the data never diverges.",
    scenario: {
      ...incident,
      name: "GitHub 2018: no automatic cross-region failover",
      cluster: { preset: "mysql-semisync", ack: "async", detector: { kind: "fixed" }, failover: "manual" },
      expect: [
        { metric: "failovers", equals: 0 },
        { metric: "lostWrites", equals: 0 },
      ],
    },
  },
};
