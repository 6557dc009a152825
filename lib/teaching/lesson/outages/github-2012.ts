import { seconds } from "../../../protocol/format";
import { describeLostCount, type Outage, type Source } from "./outage";

const report: Source = {
  title: "Downtime last Saturday",
  publisher: "GitHub",
  date: "26 December 2012",
  url: "https://github.blog/2012-12-26-downtime-last-saturday/",
};
const survey: Source = {
  title: "The Network is Reliable",
  publisher: "ACM Queue",
  date: "July 2014",
  url: "https://queue.acm.org/detail.cfm?id=2655736",
};

const incident: Outage["incident"] = {
  name: "GitHub 2012: split brain in a file server pair",
  durationMs: 18_000,
  sites: ["chicago", "dallas"],
  cluster: { preset: "keepalived-pair" },
  network: { delayMs: 20, jitterMs: 10 },
  traffic: ["chicago", "dallas"].map((site) => ({
    session: `${site}.1`,
    site,
    everyMs: 250,
    fromMs: 1000,
    toMs: 17_000,
    mix: { put: 1 },
    keys: [`files-of-${site}`],
  })),
  timeline: [
    { atMs: 5000, do: "cut", from: "chicago", to: "dallas" },
    { atMs: 14_000, do: "heal" },
  ],
  expect: [
    { check: "split-brain", verdict: "violated" },
    { metric: "lostWrites", atLeast: 10 },
  ],
};

export const github2012: Outage = {
  id: "github-2012",
  who: "GitHub",
  when: "22 December 2012",
  title: "Who is the primary?",
  lasted: "over 5 hours",
  facts: [
    { says: "Files are stored on active-passive pairs of servers.", source: survey },
    { says: "Network maintenance goes wrong.", source: report },
    { says: "For 90 seconds, the servers in a pair miss each other’s heartbeats.", source: survey },
  ],
  question: {
    ask: "Both servers are healthy, but cannot reach each other. Which one acts as the primary?",
    answers: ["The original primary", "Neither, to be safe", "Both of them"],
    right: 2,
    byMs: 7500,
  },
  reportedImpact: {
    says: "Some pairs ended up in split brain, with both servers claiming to be active. Recovery took over five hours.",
    source: report,
  },
  measured: ({ metrics }) =>
    `${metrics.splitBrainMs === 0 ? "There was one primary at a time" : `Split brain lasted ${seconds(metrics.splitBrainMs)}`}. ${describeLostCount(metrics.lostWrites, "saved file")}.`,
  simplified:
    "The simulation has one pair where GitHub had several, and its lost files are not GitHub’s figures.",
  incident,
  remedy: {
    says: "Let a coordinator outside the pair choose the primary and grant it a lease.",
    scenario: {
      ...incident,
      name: "GitHub 2012: a coordinator chooses the primary",
      cluster: { preset: "postgres-async" },
      expect: [
        { check: "split-brain", verdict: "holds" },
        { metric: "lostWrites", equals: 0 },
      ],
    },
  },
};
