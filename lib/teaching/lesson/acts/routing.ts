/** How clients find the primary, and what happens when that goes wrong. */

import { takeawayFor } from "../../glossary/glossary";
import { afterFirstWrites, byHand, type LibraryAct, type Question, vote } from "./parts";

const crashPrimary = { ...afterFirstWrites, do: "crash", site: "$leader" } as const;

const common = {
  cities: 5,
  task: { ...vote, by: "route" },
  traffic: { ratePerSec: 5 },
  result: "failover",
  picture: "routing",
} as const;

export const dnsFailover: LibraryAct = {
  ...common,
  id: "by-name",
  title: "DNS failover",
  figures: ["last-client", "failover-time"],
  // The TTL runs from a client's first request, so it has to outlast the student's deadline and the failover.
  cluster: { preset: "postgres-async", route: { dnsTtlMs: 30_000 } },
  say: {
    predict:
      "Your phone finds the primary through DNS. The record has a TTL, or time to live, of 30 seconds.",
    break:
      "The primary is offline, and a replica is promoted within seconds. Keep voting: when does your phone find it?",
    see: "How much longer than the failover did you wait?",
    explain:
      "The database recovered in seconds, but clients had cached the old address, and used it until the TTL expired.",
  },
  premises: [
    "DNS points to the new primary within 3 s of the failure.",
    "Clients cache an address for 30 s (the TTL).",
  ],
  predict: {
    ask: "The primary fails. How long until everybody can vote?",
    answers: ["About 3 seconds", "Up to about half a minute", "A minute or more"],
    whyNot: [
      "Clients still use the old primary’s address.",
      "",
      "After 30 seconds every client looks the name up again.",
    ],
    truth: { metric: "lastClientMs", upTo: [8000, 40_000, 3_600_000] },
  },
  break: [
    { afterMs: 4000, do: "isolate", site: "$leader", byHand: { withinMs: 15_000 } },
    { afterMs: 32_000, do: "heal", byHand },
  ],
  seeMs: 3000,
  takeaway: takeawayFor("dns-failover"),
  row: { label: "Longest wait with DNS", figure: "last-client" },
  expect: [
    { metric: "lastClientMs", atLeast: 9000, atMost: 40_000 },
    { metric: "failovers", equals: 1 },
  ],
};

export const virtualIp: LibraryAct = {
  ...common,
  id: "by-address",
  title: "A virtual IP",
  figures: ["clients-wait", "failover-time"],
  cluster: { preset: "postgres-async", route: "primary" },
  say: {
    predict:
      "Now clients connect to a virtual IP: a single address that moves to whichever server is the primary.",
    break: "The primary has crashed. Keep voting.",
    see: "Count the seconds.",
    explain:
      "The address stayed the same, so clients had nothing to look up. But a virtual IP can move only within one subnet.",
  },
  premises: [
    "Suppose that all the servers share one subnet, which a virtual IP cannot leave.",
    "A replica is promoted within 3 s of the crash, and takes over the address.",
    "Clients keep using that address, and look nothing up.",
  ],
  predict: {
    ask: "The primary crashes behind a virtual IP. When can you vote again?",
    answers: ["Right after the failover", "Ten seconds later"],
    whyNot: ["", "The address stays the same, so no cache has to expire."],
    truth: { metric: "customersWaitMs", upTo: [9000, 3_600_000] },
  },
  break: [crashPrimary],
  seeMs: 12_000,
  harmless: true,
  takeaway: takeawayFor("virtual-ip"),
  row: { label: "Wait with a virtual IP", figure: "clients-wait" },
  expect: [
    { metric: "customersWaitMs", atMost: 5000 },
    { metric: "failovers", equals: 1 },
  ],
};

const proxy = { proxyCheckMs: 1000, fall: 3, rise: 2 } as const;

export const byProxy: LibraryAct = {
  ...common,
  id: "by-proxy",
  title: "A load balancer",
  figures: ["clients-wait", "failover-time"],
  cluster: { preset: "postgres-async", route: proxy },
  say: {
    predict:
      "Now clients connect through a load balancer. It checks each server every second, and trusts a new primary after two checks.",
    break: "The primary has crashed. Keep voting.",
    see: "Count the seconds.",
    explain:
      "Clients waited for the failover, and then for the health checks. They had no cached address to wait out.",
  },
  premises: [
    "A replica is promoted within 3 s of the crash.",
    "The load balancer checks each server every second.",
    "It sends clients to a new primary after two good checks.",
  ],
  predict: {
    ask: "The primary crashes behind a load balancer. When can you vote again?",
    answers: ["Within seconds", "After more than ten seconds"],
    whyNot: ["", "The load balancer needs only two checks, one second apart."],
    truth: { metric: "customersWaitMs", upTo: [9000, 3_600_000] },
  },
  seeMs: 12_000,
  break: [crashPrimary],
  harmless: true,
  takeaway: takeawayFor("load-balancer"),
  row: { label: "Wait behind a load balancer", figure: "clients-wait" },
  expect: [{ metric: "customersWaitMs", atLeast: 2000, atMost: 8000 }],
};

export const openConnection: LibraryAct = {
  ...common,
  id: "open-connection",
  title: "A stale connection",
  // In a hall, some students first vote after the switchover, and so connect to the new primary.
  figures: ["last-client"],
  cluster: { preset: "postgres-async", route: { dnsTtlMs: 5000 }, writeAt: "reject" },
  headlines: [{ text: "It is still waiting." }],
  say: {
    predict:
      "Nothing crashes this time. An operator promotes a replica, and the old primary keeps running as a replica.",
    break: "The primary has been demoted, and DNS points to its successor. Keep voting.",
    see: "Your connection is open and the server responds. Can you vote?",
    explain:
      "An open connection does not follow a DNS change. Clients have to reconnect to find the new primary.",
  },
  premises: [
    "The primary is demoted to a replica, which rejects writes. Nothing crashes.",
    "DNS points to the new primary at once, with a TTL of 5 s.",
    "A client looks up the name again only when its connection breaks.",
  ],
  predict: {
    ask: "You are connected to the old primary. When can you vote again?",
    answers: ["At once", "When the DNS cache expires", "Not until I reconnect"],
    whyNot: [
      "You are connected to a replica, which rejects writes.",
      "An open connection never repeats the DNS lookup.",
      "",
    ],
    truth: { metric: "lastClientMs", upTo: [3000, 12_000, 3_600_000] },
  },
  break: [{ ...afterFirstWrites, do: "promote", site: "$random" }],
  seeMs: 16_000,
  takeaway: takeawayFor("stale-connection"),
  row: { label: "Wait on a stale connection, until we stopped", figure: "last-client" },
  expect: [{ metric: "lastClientMs", atLeast: 13_000 }],
};

const canYouVote: Omit<Question, "ask"> = {
  answers: ["Yes, without a break", "After a short failover", "Not until it is repaired"],
  truth: { metric: "downMs", upTo: [1500, 9000, 3_600_000] },
};

export const oneBalancer: LibraryAct = {
  ...byProxy,
  id: "one-balancer",
  title: "One load balancer",
  figures: ["downtime"],
  headlines: [{ when: { downtime: true, crash: false }, text: "No database server failed." }],
  say: {
    predict: "The database has replicas, but every request goes through one load balancer.",
    break: "The load balancer has crashed. Keep voting.",
    see: "Every database server is healthy. Can anybody reach one?",
    explain:
      "Replicas did not help, because every request passes through the load balancer. It was a single point of failure.",
  },
  premises: [
    "Every request goes through one load balancer.",
    "The database has a primary and replicas, with automatic failover.",
  ],
  predict: {
    ...canYouVote,
    ask: "Every database server is healthy, but the only load balancer crashes. Can you still vote?",
    whyNot: [
      "A client knows only the load balancer’s address.",
      "Failover replaces a primary, not a load balancer.",
      "",
    ],
  },
  break: [{ ...afterFirstWrites, do: "crashBalancer" }],
  harmless: false,
  seeMs: 15_000,
  takeaway: takeawayFor("single-point-of-failure"),
  row: { label: "Downtime with one balancer, until we stopped", figure: "downtime" },
  expect: [
    { metric: "downMs", atLeast: 14_000 },
    { metric: "failovers", equals: 0 },
  ],
};

export const twoBalancers: LibraryAct = {
  ...oneBalancer,
  id: "two-balancers",
  title: "Two load balancers",
  figures: ["downtime"],
  headlines: [{ when: { failedWrites: false }, text: "The second balancer carried on." }],
  cluster: { preset: "postgres-async", route: { ...proxy, balancers: 2 } },
  say: {
    predict: "Now two load balancers are active, and your phone knows both addresses.",
    break: "One load balancer has crashed. Keep voting.",
    see: "Has anybody had a vote rejected?",
    explain:
      "Clients that were refused tried the other address at once. A balancer that hung instead would cost them a timeout.",
  },
  premises: [
    "Two load balancers are active, and either can forward any request.",
    "A client that is refused by one tries the other at once.",
  ],
  predict: {
    ...canYouVote,
    ask: "Your phone knows two load balancers, and one of them crashes. Can you still vote?",
    whyNot: [
      "",
      "The second was already active, so nothing needed promoting.",
      "Either load balancer can forward any request.",
    ],
  },
  seeMs: 10_000,
  harmless: true,
  takeaway: takeawayFor("redundancy"),
  row: { label: "Downtime with two balancers", figure: "downtime" },
  expect: [
    { metric: "downMs", equals: 0 },
    { metric: "refusedShare", equals: 0 },
  ],
};

/** Longer than the pause between one student's votes, even in a full hall. */
const slowReplication = {
  ...afterFirstWrites,
  do: "link",
  from: "$leader",
  to: "$replicas",
  delayMs: 5000,
} as const;

export const clientsMove: LibraryAct = {
  id: "clients-move",
  title: "Sticky sessions",
  figures: ["lost-writes"],
  picture: "routing",
  headlines: [{ when: { lostWrites: true }, text: "Clients overwrote their own votes." }],
  cluster: { mode: "active-active", merge: "lww", route: "local" },
  cities: 2,
  task: { do: "vote", ask: "Vote, and see which site saves it.", by: "route", ownCounter: true },
  writesPerSec: 150,
  say: {
    predict:
      "Two sites accept writes. At first each client sticks to one of them, and then either may get its vote.",
    break: "Replication now takes five seconds. In a moment, clients start to move.",
    see: "Keep voting. If you are a client, which site saves your vote now?",
    explain:
      "The other site had not seen your latest votes, and overwrote them. Any move risks this, including one after a crash.",
  },
  premises: [
    "Each of you has your own counter: one value, and the last write wins.",
    "Replication between the two sites takes 5 s.",
    "At first a client stays with one site. Then either site may get its next vote.",
  ],
  predict: {
    answers: ["No", "Yes"],
    truth: { metric: "lostShare", upTo: [0, 1] },
    ask: "Each counter has only one writer. Once clients move between sites, are any votes lost?",
    whyNot: ["The other site added to an old value of your counter.", ""],
  },
  break: [slowReplication, { afterMs: 8000, do: "configure", cluster: { route: "round-robin" } }],
  seeMs: 15_000,
  result: "failover",
  takeaway: takeawayFor("lost-update"),
  remedy: takeawayFor("sticky-session"),
  row: { label: "Saved votes lost once clients moved", figure: "lost-writes" },
  expect: [{ metric: "lostShare", atLeast: 0.02 }],
};
