/** Real outages, in which the students’ cities are the sites. */

import type { SlideTerm } from "../../../protocol/lab/lesson";
import { takeawayFor } from "../../glossary/glossary";
import { github2018 as githubOutage } from "../outages/github-2018";
import { gitlab2017 as gitlabOutage } from "../outages/gitlab-2017";
import type { Outage } from "../outages/outage";
import { stripe2019 as stripeOutage } from "../outages/stripe-2019";
import { afterFirstWrites, type LibraryAct, vote } from "./parts";

/** `cause` must also say where the incident differs from the act. */
function whatHappened({ who, when, reportedImpact: { says, source } }: Outage, cause: string): SlideTerm {
  return {
    heading: `What really happened (${source.publisher}’s report, ${source.date})`,
    term: `${who}, ${when}`,
    text: `${cause} ${says}`,
  };
}

export const gitlab2017: LibraryAct = {
  id: "gitlab-2017",
  title: "GitLab wipes its primary",
  figures: ["lost-writes"],
  picture: "logs",
  cluster: { preset: "postgres-async" },
  cities: 2,
  view: "board",
  task: { ...vote, by: "route" },
  traffic: { ratePerSec: 2 },
  say: {
    predict:
      "GitLab, 2017. The primary has one replica. Replication stops altogether, and the service carries on.",
    break:
      "Replication has stopped. Keep voting: does any vote fail? Next, an engineer wipes the primary by mistake.",
    see: "The replica is promoted. Which of your votes does it have?",
    explain:
      "The primary went on saying “saved” while nothing was copied. No vote will warn you, so replication needs its own alarm.",
  },
  premises: [
    "Replication is asynchronous, and stops while you are voting.",
    "Then, as at GitLab in 2017, an engineer wipes the primary by mistake.",
  ],
  predict: {
    ask: "The only replica is promoted. Which saved votes survive?",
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
  remedy: whatHappened(
    gitlabOutage,
    "Replication had stopped. An engineer meant to wipe the replica and rebuild it, but wiped the primary. Unlike ours, their replica was empty too.",
  ),
  row: { label: "Saved votes lost after replication stopped", figure: "lost-writes" },
  expect: [
    { metric: "lostShare", atLeast: 0.05, atMost: 0.95 },
    { metric: "failovers", equals: 1 },
  ],
};

export const stripe2019: LibraryAct = {
  id: "stripe-2019",
  title: "Stripe’s stalled replicas",
  figures: ["downtime"],
  picture: "outage",
  cluster: { preset: "mongodb-replica-set" },
  cities: 5,
  leader: "many",
  view: "board",
  task: { ...vote, by: "route" },
  traffic: { ratePerSec: 2 },
  say: {
    predict: "Stripe, 2019. Five sites replicate your votes, and it takes three of them to elect a leader.",
    break:
      "Two replicas have stalled, but no vote fails: three of five are enough. Keep voting. Next, the leader crashes.",
    see: "The stalled replicas are back. Two others were healthy all along: why was neither elected?",
    explain:
      "The stalled replicas failed no vote, but they used up our fault tolerance. The next failure left no majority.",
  },
  premises: [
    "There are five servers. It takes three to elect a leader, or to save a vote.",
    "As at Stripe in 2019, two replicas stall. They do nothing until they resume.",
  ],
  predict: {
    ask: "Then the leader crashes, and stays down. When can you vote again?",
    answers: ["Soon: another server takes over", "When the stalled servers resume", "Never"],
    order: [0, 2, 1],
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
  takeaway: takeawayFor("fault-tolerance"),
  remedy: whatHappened(
    stripeOutage,
    "Two replicas had stalled for four days, yet passed their health checks: a grey failure. When the leader failed, a database bug blocked the election (ours lacked a majority).",
  ),
  row: { label: "Downtime with two stalled replicas", figure: "downtime" },
  expect: [
    { metric: "downMs", atLeast: 10_000, atMost: 30_000 },
    { metric: "lostWrites", equals: 0 },
  ],
};

export const github2018: LibraryAct = {
  id: "github-2018",
  title: "GitHub’s short partition",
  figures: ["lost-writes"],
  picture: "fork",
  cluster: { preset: "mysql-semisync", ack: "async", detector: { kind: "fixed" }, rejoin: "rewind" },
  cities: 3,
  view: "board",
  task: { ...vote, by: "route" },
  traffic: { ratePerSec: 4 },
  say: {
    predict:
      "GitHub, 2018. Network maintenance cuts off the primary data centre for 43 seconds. Ours will be cut off for eight.",
    break: "The primary is cut off from its replicas, but it still says “saved”. Keep voting.",
    see: "The partition has healed, and we have a different primary. Are your votes still there?",
    explain:
      "The partition was short, but it outlasted the timeout. Each primary then had votes that the other lacked.",
  },
  premises: [
    "As at GitHub in 2018, a short partition cuts the primary off from its replicas.",
    "Replication is asynchronous. Clients can still reach both sides.",
    "There is no lease. After 3 s a replica is promoted, and its data wins.",
  ],
  predict: {
    ask: "The partition heals after eight seconds. Does every saved vote survive?",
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
    { afterMs: 8000, do: "heal" },
  ],
  seeMs: 8000,
  result: "failover",
  takeaway: takeawayFor("split-brain"),
  remedy: whatHappened(
    githubOutage,
    "A partition cut off the East Coast primary for 43 seconds, and a West Coast replica was promoted. Unlike us, GitHub kept the unreplicated writes.",
  ),
  row: { label: "Saved votes lost to a short partition", figure: "lost-writes" },
  expect: [
    { metric: "lostShare", atLeast: 0.02, atMost: 0.9 },
    { metric: "failovers", equals: 1 },
  ],
};
