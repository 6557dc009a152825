/** The acts in which the class chooses a configuration. Their lines must be true for whichever option runs. */

import { takeawayFor } from "../../glossary/glossary";
import { afterFirstWrites, type LibraryAct } from "./parts";

const timeoutOf = (seconds: number, passes: boolean, why: string) => ({
  label: `${seconds} seconds`,
  cluster: { detector: { heartbeatMs: 500, timeoutMs: 1000 * seconds } },
  passes,
  why,
});

export const chooseTimeout: LibraryAct = {
  id: "choose-a-timeout",
  title: "Choose a timeout",
  figures: ["false-failovers", "downtime"],
  picture: null,
  // After a false failover, failback makes the site that is about to crash the primary again.
  cluster: { mode: "active-passive", failback: "preempt" },
  cities: 3,
  task: { do: "vote", ask: "Pizza on Friday?", by: "route" },
  traffic: { ratePerSec: 4 },
  say: {
    predict:
      "Now you set the failure timeout. It has to cope with an unreliable link and with a real crash. Decide in pairs.",
    break:
      "The primary is healthy, but its heartbeats stop for about 5 seconds. If we fail over, it then takes its role back.",
    see: "This time the primary really has crashed. Count the seconds until you can vote again.",
    explain:
      "A timeout must be longer than any harmless gap, and shorter than the downtime that you can accept.",
  },
  premises: [
    "The primary’s heartbeats stop for about 5 s. Later, it crashes.",
    "Replacing it while it is healthy is a false failover.",
  ],
  choice: {
    ask: "Which failure timeout do you choose?",
    requirements: [
      { text: "No false failover", metric: "falseFailovers", atMost: 0 },
      { text: "Longest outage under 15 s", metric: "downMs", atMost: 15_000 },
    ],
    options: [
      timeoutOf(2, false, "The gap outlasts the timeout, so a healthy primary is replaced."),
      timeoutOf(8, true, "It rides out the gap, and still detects the crash in time."),
      timeoutOf(20, false, "No false failover, but detecting the crash alone takes over 15 s."),
    ],
  },
  break: [
    { ...afterFirstWrites, do: "cut", from: "$leader", to: "coordinator" },
    { afterMs: 4500, do: "heal" },
    { afterMs: 8500, do: "crash", site: "$leader" },
  ],
  seeMs: 24_000,
  result: "failover",
  takeaway: takeawayFor("failure-timeout"),
  expect: [{ metric: "falseFailovers", atLeast: 1 }],
};

export const chooseQuorums: LibraryAct = {
  id: "choose-quorums",
  title: "Choose R and W",
  figures: ["stale-reads"],
  picture: null,
  cluster: { preset: "cassandra-one", quorum: { n: "all" } },
  cities: 5,
  view: "board",
  task: { do: "write", ask: "Write a line.", by: "route" },
  // Enough for some read to follow a write closely, even if nobody types.
  traffic: { ratePerSec: 10 },
  say: {
    predict:
      "Now you set the quorums. Reads must be up to date, and we must survive a crash. Decide in pairs.",
    break: "Messages between replicas now take 0.3 seconds. Keep writing.",
    see: "One replica has crashed. Can you still write a line? Can you still read?",
    explain:
      "R + W > N prevents stale reads. To survive a crash as well, neither reads nor writes may need every replica.",
  },
  premises: ["A write waits for W replicas, and a read for R. They are 0.3 s apart."],
  choice: {
    ask: "One of five replicas will crash. Which quorums do you choose?",
    requirements: [
      { text: "No stale read", metric: "staleShare", atMost: 0 },
      { text: "Reads and writes keep working", metric: "servedShare", atLeast: 0.5 },
    ],
    options: [
      {
        label: "R = 1, W = 1",
        cluster: { quorum: { r: 1, w: 1 } },
        passes: false,
        why: "A read can ask a replica that the write has not reached.",
      },
      {
        label: "R = 1, W = 5",
        cluster: { quorum: { r: 1, w: "all" } },
        passes: false,
        why: "Reads are up to date, but one crash stops every write.",
      },
      {
        label: "R = 5, W = 1",
        cluster: { quorum: { r: "all", w: 1 } },
        passes: false,
        why: "Reads are up to date, but one crash stops them all.",
      },
      {
        label: "R = 3, W = 3",
        cluster: { quorum: { r: "majority", w: "majority" } },
        passes: true,
        why: "3 + 3 > 5, and the four survivors can form either quorum.",
      },
    ],
  },
  break: [
    { ...afterFirstWrites, do: "link", from: "$all", to: "$all", delayMs: 300 },
    { afterMs: 12_000, do: "crash", site: "$random" },
  ],
  seeMs: 15_000,
  result: "failover",
  takeaway: takeawayFor("tunable-consistency"),
  expect: [{ metric: "staleShare", atLeast: 0.01 }],
};

const asynchronous = {
  label: "Active-passive, asynchronous",
  cluster: { preset: "postgres-async" },
} as const;
const raft = { label: "Consensus with Raft", cluster: { preset: "etcd-raft" } } as const;
const crdt = {
  label: "Active-active with a CRDT",
  cluster: { mode: "active-active", merge: "crdt" },
} as const;
const synchronous = { label: "Active-passive, synchronous", cluster: { preset: "postgres-sync" } } as const;
const primaryIsHit = "If there is a single primary or leader, it is at that site.";

export const chooseArchitecture: LibraryAct = {
  id: "choose-an-architecture",
  title: "Choose an architecture",
  figures: ["lost-writes"],
  picture: null,
  cluster: asynchronous.cluster,
  cities: 3,
  view: "board",
  task: { do: "vote", ask: "Vote in the referendum.", by: "site" },
  traffic: { ratePerSec: 2 },
  say: {
    predict:
      "We count a referendum in three data centres. A short outage is acceptable, but a lost vote is not. Decide in pairs.",
    break: "One data centre is cut off from the other two, and the lab casts one vote there. Keep voting.",
    see: "A fire has destroyed that data centre. Is every saved vote still there? Can you vote?",
    explain:
      "A vote is safe only if a second site has it before we say “saved”. So a site that is cut off has to refuse votes.",
  },
  premises: ["One of three sites is cut off with its clients, and burns down 5 s later.", primaryIsHit],
  choice: {
    ask: "You count the votes of a referendum. Which system do you choose?",
    // Downtime would flatter the unsafe systems, whose doomed votes count as service.
    requirements: [{ text: "Lose no saved vote", metric: "lostShare", atMost: 0 }],
    options: [
      { ...asynchronous, passes: false, why: "The cut-off primary saves votes that burn with it." },
      {
        ...raft,
        passes: true,
        why: "A saved vote is at two of the three sites, and the survivors elect a leader.",
      },
      { ...crdt, passes: false, why: "A CRDT cannot merge votes whose only copy has burnt." },
      { ...synchronous, passes: true, why: "A replica has every saved vote, and is promoted." },
    ],
  },
  predict: {
    ask: "Will the chosen system keep every saved vote?",
    answers: ["Yes", "No"],
    whyNot: [
      "It acknowledged votes that only one data centre had.",
      "No saved vote depended on that one data centre.",
    ],
    truth: { metric: "lostShare", upTo: [0, 1] },
  },
  break: [
    { ...afterFirstWrites, do: "partition", groups: [["$leader"]] },
    { do: "cut", from: "$leader", to: "coordinator" },
    // Otherwise an unsafe system would pass whenever nobody voted at that site in time.
    {
      afterMs: 500,
      do: "op",
      session: "postal-vote",
      site: "$leader",
      op: { f: "increment", key: "votes", by: 1 },
    },
    { afterMs: 4500, do: "crash", site: "$leader", disk: "lost" },
  ],
  seeMs: 12_000,
  // A site that has burnt down does not come back.
  heal: false,
  result: "failover",
  takeaway: takeawayFor("durability"),
  expect: [{ metric: "lostShare", atLeast: 0.0001 }],
};

export const chooseForShop: LibraryAct = {
  id: "choose-for-a-shop",
  title: "Choose for a shop",
  figures: ["lost-writes"],
  picture: null,
  cluster: { ...asynchronous.cluster, route: "local" },
  cities: 3,
  view: "board",
  task: { do: "write", ask: "Type an order.", by: "site" },
  // Orders reach every site during a failover, even if nobody types.
  traffic: { ratePerSec: 4, readShare: 0 },
  say: {
    predict:
      "The same four systems, but now we run a shop, where every refused order is a lost sale. Decide in pairs.",
    break:
      "One of our three sites is cut off, together with its clients. Keep ordering. Is any order refused?",
    see: "The network has healed. Whose orders were refused? Is every saved order still there?",
    explain:
      "To take every order, a site must say “saved” on its own. A fire would destroy those: nothing suits both shop and referendum.",
  },
  premises: ["One of three sites is cut off with its clients, and returns after 15 s.", primaryIsHit],
  choice: {
    ask: "You take orders for a shop, one line each. Which system do you choose?",
    requirements: [
      { text: "No site refuses an order", metric: "refusedWrites", atMost: 0 },
      { text: "Lose no saved order", metric: "lostShare", atMost: 0 },
    ],
    options: [
      {
        ...asynchronous,
        passes: false,
        why: "Orders are refused during the failover, and the cut-off primary’s are discarded.",
      },
      { ...raft, passes: false, why: "The cut-off site has no majority, so it cannot take orders." },
      { ...crdt, passes: true, why: "Every site takes orders, and they merge when it returns." },
      {
        ...synchronous,
        passes: false,
        why: "The cut-off site cannot reach a replica, so it cannot take orders.",
      },
    ],
  },
  // An offline phone could refuse only its owner's orders, however large the class.
  break: [
    { ...afterFirstWrites, do: "partition", groups: [["$leader"]] },
    { do: "cut", from: "$leader", to: "coordinator" },
    { afterMs: 15_000, do: "heal" },
  ],
  seeMs: 8000,
  result: "failover",
  takeaway: takeawayFor("write-availability"),
  expect: [{ metric: "refusedWrites", atLeast: 1 }],
};
