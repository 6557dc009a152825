/** Real outages, in which the students’ cities are the sites. */

import { takeawayFor } from "../../glossary/glossary";
import { afterFirstWrites, type LibraryAct, vote } from "./parts";

export const gitlab2017: LibraryAct = {
  id: "gitlab-2017",
  title: "Wiping the wrong database",
  figures: ["lost-writes"],
  picture: "logs",
  cluster: { preset: "postgres-async" },
  cities: 2,
  task: { ...vote, by: "route" },
  traffic: { ratePerSec: 2 },
  say: {
    predict:
      "GitLab, 2017. We know what a little lag costs in a failover. Here replication stops altogether, and the service carries on.",
    break:
      "Replication has stopped. Keep voting: does any vote fail? Next, an engineer wipes the primary by mistake.",
    see: "The replica is promoted. Which of your votes does it have?",
    explain:
      "No error warned you, so replication needs its own alarm. GitLab’s replica was empty too: they restored a six-hour-old snapshot.",
  },
  premises: [
    "Replication is asynchronous, and stops while you are voting.",
    "Later the primary is wiped, and its only replica is promoted.",
  ],
  predict: {
    ask: "The primary is wiped after replication has stopped. Which votes survive?",
    answers: ["All of them", "The older ones", "None"],
    whyNot: [
      "The replica received nothing after replication stopped.",
      "",
      "The replica still has everything it received earlier.",
    ],
    truth: { metric: "lostShare", upTo: [0, 0.99, 1] },
  },
  break: [
    { ...afterFirstWrites, do: "cut", from: "$leader", to: "$replicas" },
    {
      afterMs: 5000,
      when: { saved: 10, fromCities: 3, byMs: 15_000 },
      do: "crash",
      site: "$leader",
      disk: "lost",
    },
  ],
  seeMs: 12_000,
  result: "failover",
  takeaway: takeawayFor("unmonitored-replication"),
  row: { label: "Saved votes lost after replication stopped", figure: "lost-writes" },
  expect: [
    { metric: "lostShare", atLeast: 0.05, atMost: 0.95 },
    { metric: "failovers", equals: 1 },
  ],
};

export const stripe2019: LibraryAct = {
  id: "stripe-2019",
  title: "Two stalled replicas",
  figures: ["downtime"],
  picture: "outage",
  cluster: { preset: "mongodb-replica-set" },
  cities: 5,
  leader: "many",
  task: { ...vote, by: "route" },
  traffic: { ratePerSec: 2 },
  say: {
    predict: "Stripe, 2019. Five sites replicate your votes, and it takes three of them to elect a leader.",
    break: "Two replicas have stalled, and nobody has noticed. Keep voting. Next, the leader crashes.",
    see: "The stalled replicas are back. Two others were healthy all along: why was neither elected?",
    explain:
      "Stripe’s stalled replicas still looked healthy: a grey failure. You only miss that redundancy when something else fails.",
  },
  premises: [
    "It takes three of the five servers to elect a leader.",
    "A stalled server looks healthy, but answers nothing until it resumes.",
  ],
  predict: {
    ask: "Two of five servers are stalled, and then the leader crashes. When can you vote again?",
    answers: ["Soon: another server takes over", "When the stalled servers resume", "Never"],
    whyNot: [
      "An election needs three of five, and two are running.",
      "",
      "Once they resume, there is a majority again.",
    ],
    truth: { metric: "downMs", upTo: [7500, 120_000, 3_600_000] },
  },
  break: [
    { ...afterFirstWrites, do: "pause", site: "$few" },
    { afterMs: 4000, do: "crash", site: "$leader" },
    { afterMs: 12_000, do: "resume", site: "$few" },
  ],
  seeMs: 10_000,
  result: "failover",
  takeaway: takeawayFor("grey-failure"),
  row: { label: "Downtime with two stalled replicas", figure: "downtime" },
  expect: [
    { metric: "downMs", atLeast: 10_000, atMost: 30_000 },
    { metric: "lostWrites", equals: 0 },
  ],
};

export const github2018: LibraryAct = {
  id: "github-2018",
  title: "A 43-second partition",
  figures: ["lost-writes"],
  picture: "logs",
  cluster: { preset: "mysql-semisync", ack: "async", detector: { kind: "fixed" } },
  cities: 3,
  task: { ...vote, by: "route" },
  traffic: { ratePerSec: 4 },
  say: {
    predict:
      "GitHub, 2018. Network maintenance cuts off the primary data centre for 43 seconds. Our partition will last 4.3.",
    break: "The primary is cut off from its replicas, but it still says “saved”. Keep voting.",
    see: "The partition has healed, and we have a different primary. Are your votes still there?",
    explain:
      "One GitHub cluster had 954 unreplicated writes like these. GitHub kept them, and service was degraded for a day.",
  },
  premises: [
    "Replication is asynchronous, and clients can still reach the primary.",
    "A replica is promoted after 3 s. The old primary then discards what only it had.",
  ],
  predict: {
    ask: "The primary is cut off for four seconds, and a replica is promoted. Does every saved vote survive?",
    answers: ["Yes, the partition healed", "No, some are gone", "No, all are gone"],
    whyNot: [
      "Only the old primary had them, and it rolled them back.",
      "",
      "Votes replicated before the partition survive.",
    ],
    truth: { metric: "lostShare", upTo: [0, 0.99, 1] },
  },
  break: [
    { ...afterFirstWrites, do: "partition", groups: [["$leader"], ["$replicas", "coordinator"]] },
    { afterMs: 4300, do: "heal" },
  ],
  seeMs: 12_000,
  result: "failover",
  takeaway: takeawayFor("async-replication"),
  row: { label: "Saved votes lost to a short partition", figure: "lost-writes" },
  expect: [
    { metric: "lostShare", atLeast: 0.02, atMost: 0.9 },
    { metric: "failovers", equals: 1 },
  ],
};
