import { takeawayFor } from "../../glossary/glossary";
import { type ActInput, afterFirstWrites, type BundledLesson, type Question } from "./bundled-lesson";

const crashPrimary = { ...afterFirstWrites, do: "crash", site: "$leader" } as const;

const dnsFailover: ActInput = {
  id: "by-name",
  title: "DNS failover",
  figures: ["last-client", "failover-time"],
  picture: "last-client",
  minutes: 6,
  cluster: { preset: "postgres-async", route: { dnsTtlMs: 12_000 } },
  cities: 5,
  task: { do: "vote", ask: "Pizza on Friday?", by: "route" },
  traffic: { ratePerSec: 5 },
  say: {
    predict:
      "Your phone finds the primary through DNS. The record has a TTL, or time to live, of twelve seconds.",
    break: "The primary has crashed. Keep voting.",
    see: "A replica is promoted within seconds. Keep voting: when does your phone find it?",
    explain:
      "The database recovered in seconds, but clients had cached the old address, and used it until the TTL expired.",
  },
  premises: [
    "DNS points to the new primary within 3 s of the failure.",
    "Clients cache an address for 12 s (the TTL), and have just looked it up.",
  ],
  predict: {
    ask: "The primary fails. How long until everybody can vote?",
    answers: ["Under 5 seconds", "5 to 20 seconds", "More than 20 seconds"],
    whyNot: [
      "Your phone still uses the crashed primary’s address.",
      "",
      "After twelve seconds every client looks the name up again.",
    ],
    truth: { metric: "lastClientMs", upTo: [5500, 20_000, 3_600_000] },
  },
  // Crash early, while most of the TTL remains. After six seconds, DNS would look no slower than a proxy.
  break: [{ ...crashPrimary, afterMs: 3000 }],
  seeMs: 20_000,
  result: "failover",
  takeaway: takeawayFor("dns-failover"),
  expect: [
    { metric: "lastClientMs", atLeast: 8000, atMost: 16_000 },
    { metric: "failovers", equals: 1 },
  ],
};

const virtualIp: ActInput = {
  ...dnsFailover,
  id: "by-address",
  title: "A virtual IP",
  figures: ["clients-wait", "failover-time"],
  picture: "rerouting",
  minutes: 4,
  cluster: { preset: "postgres-async", route: "primary" },
  say: {
    predict:
      "Now clients connect to a virtual IP: a single address that moves to whichever server is the primary.",
    break: "The primary has crashed again. Keep voting.",
    see: "Keep voting, and count the seconds.",
    explain:
      "The address stayed the same, so clients had nothing to look up. But a virtual IP can only move within one network.",
  },
  premises: [
    "A replica is promoted 3 s after the crash.",
    "Clients keep using one address, and look nothing up.",
  ],
  predict: {
    ask: "This time the IP address moves to the new primary. When can you vote again?",
    answers: ["Right after the failover", "Ten seconds later"],
    whyNot: ["", "The address stays the same, so no cache has to expire."],
    truth: { metric: "customersWaitMs", upTo: [9000, 3_600_000] },
  },
  break: [crashPrimary],
  seeMs: 12_000,
  harmless: true,
  takeaway: takeawayFor("virtual-ip"),
  expect: [
    { metric: "customersWaitMs", atMost: 5000 },
    { metric: "failovers", equals: 1 },
  ],
};

const proxy = { proxyCheckMs: 1000, fall: 3, rise: 2 } as const;

const byProxy: ActInput = {
  ...dnsFailover,
  id: "by-proxy",
  title: "A proxy with health checks",
  figures: ["clients-wait", "failover-time"],
  picture: "rerouting",
  minutes: 4,
  cluster: { preset: "postgres-async", route: proxy },
  say: {
    predict:
      "Now clients connect through a proxy. It checks each server every second, and trusts a new primary after two checks.",
    break: "The primary has crashed again. Keep voting.",
    see: "Keep voting, and count the seconds.",
    explain:
      "That was a little slower than a virtual IP, and much faster than DNS. But what happens if the proxy itself fails?",
  },
  premises: [
    "A replica is promoted 3 s after the crash.",
    "The proxy trusts a new primary after two checks.",
  ],
  predict: {
    ask: "The primary crashes behind a proxy that runs a health check every second. When can you vote again?",
    answers: ["Within seconds", "After more than ten seconds"],
    whyNot: ["", "The proxy needs only two checks, one second apart."],
    truth: { metric: "customersWaitMs", upTo: [9000, 3_600_000] },
  },
  seeMs: 12_000,
  break: [crashPrimary],
  harmless: true,
  takeaway: takeawayFor("load-balancer"),
  expect: [{ metric: "customersWaitMs", atLeast: 2000, atMost: 8000 }],
};

const openConnection: ActInput = {
  ...dnsFailover,
  id: "open-connection",
  title: "A stale connection",
  figures: ["clients-wait", "failover-time"],
  picture: "rerouting",
  minutes: 5,
  cluster: { preset: "postgres-async", route: { dnsTtlMs: 8000 }, writeAt: "reject" },
  // Most students must connect during the few seconds in which DNS names the old primary.
  writesPerSec: 150,
  say: {
    predict:
      "The primary will crash and return as a read-only replica. Clients that connect to it keep their connection open.",
    break: "The primary has crashed. In a moment it restarts as a replica.",
    see: "Your connection is open and the server responds. Can you vote?",
    explain:
      "An open connection does not follow a DNS change. Clients have to reconnect to find the new primary.",
  },
  premises: [
    "A replica rejects writes.",
    "A client looks up the name again only when its connection breaks.",
  ],
  predict: {
    ask: "The old primary is back as a replica, and you are connected to it. When can you vote?",
    answers: ["At once", "When the DNS cache expires", "Not until I reconnect"],
    whyNot: [
      "You are connected to a replica, which rejects writes.",
      "An open connection never repeats the DNS lookup.",
      "",
    ],
    truth: { metric: "customersWaitMs", upTo: [3000, 12_000, 3_600_000] },
  },
  break: [
    // The first TTL has expired by now, so clients resolve the name again while the primary is down and cache that.
    { ...crashPrimary, afterMs: 9000 },
    { afterMs: 5000, do: "restart", site: "$leader" },
  ],
  seeMs: 16_000,
  takeaway: takeawayFor("stale-connection"),
  expect: [{ metric: "customersWaitMs", atLeast: 13_000 }],
};

const canYouVote: Omit<Question, "ask"> = {
  answers: ["Yes, without a break", "After a short failover", "Not until it is repaired"],
  truth: { metric: "downMs", upTo: [1500, 9000, 3_600_000] },
};

const oneBalancer: ActInput = {
  ...byProxy,
  id: "one-balancer",
  title: "One load balancer",
  figures: ["downtime"],
  picture: "outage",
  headlines: [{ when: { downtime: true, crash: false }, text: "No database server failed." }],
  say: {
    predict:
      "Back to the proxy, which is our load balancer. The database has replicas, but there is only one load balancer.",
    break: "The load balancer has crashed. Keep voting.",
    see: "Every database server is healthy. Can anybody reach one?",
    explain:
      "Replicas did not help, because every request passes through the load balancer. It was a single point of failure.",
  },
  predict: {
    ...canYouVote,
    ask: "Every database server is healthy, but the only load balancer crashes. Can you still vote?",
    whyNot: [
      "Your phone knows only the load balancer’s address.",
      "Failover replaces a primary, not a load balancer.",
      "",
    ],
  },
  break: [{ ...afterFirstWrites, do: "crashBalancer" }],
  harmless: false,
  seeMs: 15_000,
  takeaway: takeawayFor("single-point-of-failure"),
  expect: [
    { metric: "downMs", atLeast: 14_000 },
    { metric: "failovers", equals: 0 },
  ],
};

const twoBalancers: ActInput = {
  ...oneBalancer,
  id: "two-balancers",
  title: "Two load balancers",
  figures: ["downtime"],
  picture: "outage",
  headlines: [{ when: { failedWrites: false }, text: "The second balancer carried on." }],
  minutes: 3,
  cluster: { preset: "postgres-async", route: { ...proxy, balancers: 2 } },
  say: {
    predict: "Now two load balancers are active, and your phone knows both addresses.",
    break: "One load balancer has crashed. Keep voting.",
    see: "Has anybody had a vote rejected?",
    explain:
      "Clients that were refused tried the other address at once. A balancer that hung instead would cost them a timeout.",
  },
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

const areVotesLost: Omit<Question, "ask"> = {
  answers: ["No", "Yes"],
  truth: { metric: "lostShare", upTo: [0, 1] },
};

const stickySessions: ActInput = {
  id: "sticky-sessions",
  title: "Sticky sessions",
  figures: ["lost-writes"],
  picture: null,
  headlines: [
    { when: { lostWrites: true }, text: "Clients overwrote their own votes." },
    { text: "There were no conflicts." },
  ],
  minutes: 4,
  cluster: { mode: "active-active", merge: "lww", route: "local" },
  cities: 2,
  task: { do: "vote", ask: "Vote, and see which site saves it.", by: "route", ownCounter: true },
  writesPerSec: 150,
  say: {
    predict:
      "Two sites accept writes, under last-write-wins. Each of you has your own counter, and always uses the same site.",
    break: "Replication between the two sites now takes five seconds.",
    see: "Keep voting. Is it always the same site that saves your vote?",
    explain:
      "Each counter was written at only one site, so nothing conflicted. A counter that you all shared would still lose votes.",
  },
  predict: {
    ...areVotesLost,
    ask: "You have your own counter and stay with one site. Replication is slow. Are any votes lost?",
    whyNot: ["", "Your site always had your previous vote."],
  },
  break: [slowReplication],
  seeMs: 15_000,
  result: "failover",
  harmless: true,
  takeaway: takeawayFor("sticky-session"),
  expect: [{ metric: "lostShare", equals: 0 }],
};

const clientsMove: ActInput = {
  ...stickySessions,
  id: "clients-move",
  title: "Clients move",
  figures: ["lost-writes"],
  picture: "lww",
  say: {
    predict:
      "The same again, but partway through we turn sticky sessions off, and clients move between the two sites.",
    break: "Replication is slow again. In a moment, clients start to move.",
    see: "Keep voting. Which site saves your vote now?",
    explain:
      "The other site had not seen your latest votes, and overwrote them. Any move risks this, including one after a crash.",
  },
  predict: {
    ...areVotesLost,
    ask: "Only you write to your counter, but now you move between the sites. Are any votes lost?",
    whyNot: ["The other site added to an old value of your counter.", ""],
  },
  break: [slowReplication, { afterMs: 6000, do: "configure", cluster: { route: "round-robin" } }],
  harmless: false,
  takeaway: takeawayFor("lost-update"),
  expect: [{ metric: "lostShare", atLeast: 0.02 }],
};

export const routing: BundledLesson = {
  id: "routing",
  group: "One primary",
  card: { title: "Client routing", line: "DNS, virtual IPs, load balancers, sticky sessions" },
  lesson: {
    name: "Client routing",
    minutes: 35,
    topics: [
      "Failover",
      "DNS failover",
      "Virtual IP",
      "Load balancer",
      "Stale connection",
      "RTO",
      "Single point of failure",
      "Redundancy",
      "Sticky session",
      "Lost update",
    ],
    objectives: [
      "Explain why clients can stay down after the database has failed over.",
      "Compare DNS, a virtual IP and a proxy as ways to find the primary.",
      "Explain why a load balancer needs redundancy too.",
      "Explain why sticky sessions avoid conflicts only until a client moves.",
    ],
    acts: [
      dnsFailover,
      virtualIp,
      byProxy,
      openConnection,
      oneBalancer,
      twoBalancers,
      stickySessions,
      clientsMove,
    ],
  },
};
