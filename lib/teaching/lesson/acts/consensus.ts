/** Majorities and elections under Raft. */

import { takeawayFor } from "../../glossary/glossary";
import { checks } from "./checks";
import { definitions } from "./definitions";
import { afterFirstWrites, byHand, type LibraryAct, vote } from "./parts";

const common = {
  cluster: { preset: "etcd-raft" },
  leader: "few",
  task: { ...vote, by: "site" },
  traffic: { ratePerSec: 4 },
  view: "board",
} as const;

const raftRules = [
  "A leader commits a write (says “saved”) once a majority of all servers has it.",
  "If it is silent for about 3 s, a majority of all servers can elect another.",
];

export const leaderInMinority: LibraryAct = {
  ...common,
  id: "leader-with-the-few",
  title: "The leader in the minority",
  terms: [definitions.raft, definitions.raftTerm],
  figures: ["writable-sides", "lost-writes"],
  picture: "raft",
  cities: 5,
  say: {
    predict:
      "A lone coordinator is a single point of failure, so real ones run Raft inside. Here five servers use it to count our votes.",
    break: "A partition separates the leader and one follower from the other three.",
    see: "Look at both sides. Which one has a working leader?",
    explain:
      "Without a majority, the old leader could not commit. The other three elected a new leader, and no saved vote was lost.",
  },
  premises: raftRules,
  predict: {
    ask: "Two of five servers, with the leader, are cut off. What happens to writes?",
    answers: [
      "All fail until the network heals",
      "Only a new leader commits them",
      "Rival leaders commit them",
    ],
    order: [2, 0, 1],
    whyNot: [
      "Three of five is a majority, which elects a new leader.",
      "",
      "Two of five is a minority, even with the leader.",
    ],
    truth: { metric: "sidesThatSaved", upTo: [0, 1, 2] },
  },
  break: [{ ...afterFirstWrites, do: "partition", groups: [["$few"]] }],
  seeMs: 15_000,
  result: "failover",
  takeaway: takeawayFor("consensus"),
  remedy: definitions.electionRestriction,
  check: checks.evenSplit,
  row: { label: "Sides that could write in a partition", figure: "writable-sides" },
  expect: [
    { metric: "sidesThatSaved", equals: 1 },
    { metric: "refusedShare", atLeast: 0.02 },
    { metric: "lostWrites", equals: 0 },
  ],
};

const followerFirst = {
  break: "A follower goes first, then the leader. Count the servers that are left: are they a majority?",
  see: "Did writes resume before the two came back?",
};

export const fourLoseTwo: LibraryAct = {
  ...common,
  id: "four-lose-two",
  title: "Two of four crash",
  figures: ["downtime"],
  picture: "raft",
  cities: 4,
  say: {
    predict: "Now four servers run Raft, and two of them will crash.",
    ...followerFirst,
    explain: "Two of four is not a majority. Four servers tolerate one failure, exactly as three do.",
  },
  premises: raftRules,
  predict: {
    ask: "Two of four servers crash, including the leader. How long is the outage?",
    answers: ["Until they restart", "A few seconds"],
    whyNot: ["", "An election needs three of four, and two are left."],
    truth: { metric: "sidesThatSaved", upTo: [0, 1] },
  },
  break: [
    // The follower goes first. Otherwise it could be elected while its student is still reading the request.
    { ...afterFirstWrites, do: "crash", site: "$random", byHand },
    { afterMs: 4000, do: "crash", site: "$leader", byHand },
    // Until the tabs are back with their traces, the result would be provisional.
    { afterMs: 14_000, do: "restart", site: "$leader", byHand },
    { do: "restart", site: "$random", byHand },
  ],
  seeMs: 6000,
  result: "failover",
  takeaway: takeawayFor("fault-tolerance"),
  row: { label: "Two of four crashed: down until we restarted them", figure: "downtime" },
  expect: [
    { metric: "sidesThatSaved", equals: 0 },
    { metric: "downMs", atLeast: 11_000 },
  ],
};

export const fiveLoseTwo: LibraryAct = {
  ...fourLoseTwo,
  id: "five-lose-two",
  title: "Two of five crash",
  figures: ["downtime"],
  picture: "raft",
  cities: 5,
  say: {
    predict: "Five servers run Raft. Two will crash, including the leader.",
    ...followerFirst,
    explain:
      "Three of five is a majority. Surviving f crashes takes 2f + 1 servers. A sixth would not help, so clusters have an odd size.",
  },
  predict: {
    ask: "Two of five servers crash, including the leader. How long is the outage?",
    answers: ["Until they restart", "A few seconds"],
    order: [1, 0],
    whyNot: ["Three of five are left, enough to elect a leader.", ""],
    truth: { metric: "sidesThatSaved", upTo: [0, 1] },
  },
  takeaway: takeawayFor("leader-election"),
  row: { label: "Two of five crashed: down until the election", figure: "downtime" },
  expect: [
    { metric: "sidesThatSaved", equals: 1 },
    { metric: "downMs", atLeast: 2000, atMost: 8000 },
    { metric: "lostWrites", equals: 0 },
  ],
};
