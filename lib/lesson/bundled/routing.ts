import { type ActInput, type BundledLesson, onceBegun } from "./bundled-lesson";

const leaderDies = { ...onceBegun, do: "crash", site: "$leader" } as const;

const byName: ActInput = {
  id: "by-name",
  title: "The name is old",
  minutes: 6,
  cluster: { preset: "postgres-async", route: { dnsTtlMs: 12_000 } },
  cities: 5,
  task: { do: "vote", ask: "Pizza on Friday?", by: "route" },
  traffic: { ratePerSec: 5 },
  say: {
    predict: "Your phone finds the leader by its name, and remembers the address for twelve seconds.",
    break: "The leader dies. Keep voting.",
    see: "Keep voting. Another city takes over within seconds. When does your phone find it?",
    explain: "The database was back in seconds. Its name was not.",
  },
  predict: {
    ask: "Another city leads after three seconds, and your phone has the old address. When can you vote again?",
    answers: ["At once", "When the old address has run out", "Not in this lesson"],
    whyNot: [
      "Your phone still asks at the dead leader’s address.",
      "",
      "After twelve seconds your phone looks the name up again.",
    ],
    truth: { metric: "customersWaitMs", upTo: [5500, 20_000, 3_600_000] },
  },
  // Soon, while most of the twelve seconds are left: after six, the name would cost no more than a proxy does.
  break: [{ ...leaderDies, afterMs: 3000 }],
  seeMs: 20_000,
  result: "failover",
  expect: [
    { metric: "customersWaitMs", atLeast: 8000, atMost: 16_000 },
    { metric: "failovers", equals: 1 },
  ],
};

const byAddress: ActInput = {
  ...byName,
  id: "by-address",
  title: "The address moves",
  minutes: 4,
  cluster: { preset: "postgres-async", route: "primary" },
  say: {
    predict: "Now there is one address, and it moves: whoever leads answers there.",
    break: "The leader dies again. Keep voting.",
    see: "Keep voting, and count the seconds.",
    explain: "Nobody had to learn anything new. It works as far as one network reaches.",
  },
  predict: {
    ask: "This time the address moves to the new leader. When can you vote again?",
    answers: ["As soon as somebody leads", "Ten seconds later"],
    whyNot: ["", "Your phone keeps the same address: nothing has to run out."],
    truth: { metric: "customersWaitMs", upTo: [9000, 3_600_000] },
  },
  break: [leaderDies],
  seeMs: 12_000,
  expect: [
    { metric: "customersWaitMs", atMost: 5000 },
    { metric: "failovers", equals: 1 },
  ],
};

const byProxy: ActInput = {
  ...byName,
  id: "by-proxy",
  title: "Somebody in between",
  minutes: 4,
  cluster: { preset: "postgres-async", route: { proxyCheckMs: 1000, fall: 3, rise: 2 } },
  say: {
    predict: "A proxy stands in front. It asks every second who leads, and believes it the second time.",
    break: "The leader dies again. Keep voting.",
    see: "Keep voting, and count the seconds.",
    explain: "A little later than the address, much sooner than the name. And who replaces the proxy?",
  },
  predict: {
    ask: "A proxy asks every second who leads. When can you vote again?",
    answers: ["Within seconds", "After more than ten seconds"],
    whyNot: ["", "The proxy asks every second, and believes the second answer."],
    truth: { metric: "customersWaitMs", upTo: [9000, 3_600_000] },
  },
  seeMs: 12_000,
  break: [leaderDies],
  expect: [{ metric: "customersWaitMs", atLeast: 2000, atMost: 8000 }],
};

const openConnection: ActInput = {
  ...byName,
  id: "open-connection",
  title: "The open connection",
  minutes: 5,
  cluster: { preset: "postgres-async", route: { dnsTtlMs: 8000 }, writeAt: "reject" },
  say: {
    predict: "The leader dies, and soon it is back: as a copy. Who hangs on to it never lets go of the line.",
    break: "It is gone, and it comes back.",
    see: "The line is open. Somebody answers. Can you vote?",
    explain: "An open line does not move. Who never hangs up never learns who leads.",
  },
  predict: {
    ask: "The old leader is back, as a copy, and you are on the line to it. When can you vote?",
    answers: ["At once", "When the old address has run out", "Not as long as I hold the line"],
    whyNot: [
      "On that line is a copy, and a copy takes no votes.",
      "An open line never looks the name up again.",
      "",
    ],
    truth: { metric: "customersWaitMs", upTo: [3000, 12_000, 3_600_000] },
  },
  break: [
    // By then everybody's first address has run out: all look the name up anew while the leader is down, and hold that.
    { ...leaderDies, afterMs: 9000 },
    { afterMs: 5000, do: "restart", site: "$leader" },
  ],
  seeMs: 16_000,
  expect: [{ metric: "customersWaitMs", atLeast: 13_000 }],
};

export const routing: BundledLesson = {
  id: "routing",
  group: "One primary",
  card: { title: "Where is the leader?", line: "DNS TTLs, virtual IPs, proxies, stale connections" },
  lesson: {
    name: "Where is the leader?",
    minutes: 20,
    topics: ["Failover", "DNS failover", "Virtual IP", "Load balancer", "Stale connection", "RTO"],
    objectives: [
      "Explain why clients can stay down after the database has failed over.",
      "Compare DNS, a virtual IP and a proxy as ways to find the primary.",
    ],
    acts: [byName, byAddress, byProxy, openConnection],
  },
};
