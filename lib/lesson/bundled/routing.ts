import { takeawayFor } from "../../glossary/glossary";
import { type ActInput, afterFirstWrites, type BundledLesson } from "./bundled-lesson";

const crashPrimary = { ...afterFirstWrites, do: "crash", site: "$leader" } as const;

const dnsFailover: ActInput = {
  id: "by-name",
  title: "DNS failover",
  minutes: 6,
  cluster: { preset: "postgres-async", route: { dnsTtlMs: 12_000 } },
  cities: 5,
  task: { do: "vote", ask: "Pizza on Friday?", by: "route" },
  traffic: { ratePerSec: 5 },
  say: {
    predict:
      "Your phone finds the primary through DNS, and caches the address for twelve seconds. That is the TTL, or time to live.",
    break: "The primary has crashed. Keep voting.",
    see: "A replica is promoted within seconds. Keep voting: when does your phone find it?",
    explain:
      "The database recovered in seconds, but clients kept using the old address until the TTL expired.",
  },
  predict: {
    ask: "Failover takes three seconds, but your phone has cached the old address. When can you vote again?",
    answers: ["At once", "When the DNS cache expires", "Not in this lesson"],
    whyNot: [
      "Your phone still uses the crashed primary’s address.",
      "",
      "After twelve seconds your phone looks the name up again.",
    ],
    truth: { metric: "customersWaitMs", upTo: [5500, 20_000, 3_600_000] },
  },
  // Crash early, while most of the TTL remains. After six seconds, DNS would look no slower than a proxy.
  break: [{ ...crashPrimary, afterMs: 3000 }],
  seeMs: 20_000,
  result: "failover",
  takeaway: takeawayFor("dns-failover"),
  expect: [
    { metric: "customersWaitMs", atLeast: 8000, atMost: 16_000 },
    { metric: "failovers", equals: 1 },
  ],
};

const virtualIp: ActInput = {
  ...dnsFailover,
  id: "by-address",
  title: "A virtual IP",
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
  predict: {
    ask: "This time the IP address moves to the new primary. When can you vote again?",
    answers: ["Right after the failover", "Ten seconds later"],
    whyNot: ["", "The address stays the same, so no cache has to expire."],
    truth: { metric: "customersWaitMs", upTo: [9000, 3_600_000] },
  },
  break: [crashPrimary],
  seeMs: 12_000,
  takeaway: takeawayFor("virtual-ip"),
  expect: [
    { metric: "customersWaitMs", atMost: 5000 },
    { metric: "failovers", equals: 1 },
  ],
};

const byProxy: ActInput = {
  ...dnsFailover,
  id: "by-proxy",
  title: "A proxy with health checks",
  minutes: 4,
  cluster: { preset: "postgres-async", route: { proxyCheckMs: 1000, fall: 3, rise: 2 } },
  say: {
    predict:
      "Now clients connect through a proxy. It checks each server every second, and trusts a new primary after two checks.",
    break: "The primary has crashed again. Keep voting.",
    see: "Keep voting, and count the seconds.",
    explain:
      "That was a little slower than a virtual IP, and much faster than DNS. But what happens if the proxy itself fails?",
  },
  predict: {
    ask: "The primary crashes behind a proxy that runs a health check every second. When can you vote again?",
    answers: ["Within seconds", "After more than ten seconds"],
    whyNot: ["", "The proxy needs only two checks, one second apart."],
    truth: { metric: "customersWaitMs", upTo: [9000, 3_600_000] },
  },
  seeMs: 12_000,
  break: [crashPrimary],
  takeaway: takeawayFor("load-balancer"),
  expect: [{ metric: "customersWaitMs", atLeast: 2000, atMost: 8000 }],
};

const openConnection: ActInput = {
  ...dnsFailover,
  id: "open-connection",
  title: "A stale connection",
  minutes: 5,
  cluster: { preset: "postgres-async", route: { dnsTtlMs: 8000 }, writeAt: "reject" },
  say: {
    predict:
      "The primary will crash and return as a read-only replica. Clients that connect to it keep their connection open.",
    break: "The primary has crashed. In a moment it restarts as a replica.",
    see: "Your connection is open and the server responds. Can you vote?",
    explain:
      "An open connection does not follow a DNS change. Clients have to reconnect to find the new primary.",
  },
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

export const routing: BundledLesson = {
  id: "routing",
  group: "One primary",
  card: { title: "Client routing", line: "DNS TTLs, virtual IPs, proxies, stale connections" },
  lesson: {
    name: "Client routing",
    minutes: 20,
    topics: ["Failover", "DNS failover", "Virtual IP", "Load balancer", "Stale connection", "RTO"],
    objectives: [
      "Explain why clients can stay down after the database has failed over.",
      "Compare DNS, a virtual IP and a proxy as ways to find the primary.",
    ],
    acts: [dnsFailover, virtualIp, byProxy, openConnection],
  },
};
