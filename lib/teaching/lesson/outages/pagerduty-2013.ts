import { seconds } from "../../../protocol/format";
import { clientsIn, type Outage, type Source } from "./outage";

const report: Source = {
  title: "Outage Post-Mortem – April 13, 2013",
  publisher: "PagerDuty",
  date: "24 April 2013",
  url: "https://www.pagerduty.com/blog/outage-post-mortem-april-13-2013/",
};

const incident: Outage["incident"] = {
  name: "PagerDuty 2013: two of three sites share a network path",
  durationMs: 20_000,
  sites: ["dallas", "los-angeles", "oregon"],
  cluster: { preset: "etcd-raft" },
  network: { delayMs: 20, jitterMs: 10 },
  traffic: clientsIn(["dallas", "virginia", "chicago"], { keys: ["alarms"], fromMs: 2000, toMs: 19_000 }),
  timeline: [
    { atMs: 5000, do: "isolate", site: "oregon" },
    { atMs: 5000, do: "isolate", site: "los-angeles" },
    { atMs: 15_000, do: "heal" },
  ],
  expect: [
    { metric: "downMs", atLeast: 8000 },
    { metric: "lostWrites", equals: 0 },
  ],
};

export const pagerduty2013: Outage = {
  id: "pagerduty-2013",
  who: "PagerDuty",
  when: "13 April 2013",
  title: "Are three data centres enough?",
  facts: [
    {
      says: "Alerts are sent from three data centres, so that the service can survive losing one.",
      source: report,
    },
    { says: "Two of them share a failure domain: the same network peering point.", source: report },
    { says: "The peering point fails. The third data centre is healthy.", source: report },
  ],
  question: {
    ask: "Two of three data centres are cut off. What does the third one do?",
    answers: [
      "It carries on alone",
      "It waits, because it has no majority",
      "It carries on, but more slowly",
    ],
    right: 1,
    byMs: 5300,
  },
  reportedImpact: {
    says: "One data centre was not enough for a quorum: alerts were delayed, and requests failed.",
    source: report,
  },
  measured: ({ metrics }) =>
    metrics.downMs < 1000
      ? "Alerts were accepted throughout."
      : `No alerts were accepted for ${seconds(metrics.downMs)}.`,
  simplified:
    "The simulation isolates both sites at once, whereas the real outage began with a degraded peering point.",
  incident,
  remedy: {
    says: "Put each data centre in its own failure domain, so that one fault still leaves a majority.",
    scenario: {
      ...incident,
      name: "PagerDuty 2013: three independent network paths",
      sites: ["dallas", "chicago", "oregon"],
      timeline: [
        { atMs: 5000, do: "isolate", site: "oregon" },
        { atMs: 15_000, do: "heal" },
      ],
      expect: [
        { metric: "downMs", atMost: 5000 },
        { metric: "lostWrites", equals: 0 },
      ],
    },
  },
};
