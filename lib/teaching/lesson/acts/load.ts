/** What standbys and active sites do for capacity. */

import { takeawayFor } from "../../glossary/glossary";
import { checks } from "./checks";
import { type LibraryAct, vote } from "./parts";

export const busyPrimary: LibraryAct = {
  id: "busy-primary",
  title: "Overload the primary",
  figures: ["rejected-requests", "peak-load"],
  picture: "load",
  cluster: { mode: "active-passive", standby: "warm", capacity: { opsPerSec: 5 } },
  capacityPerStudent: 0.2,
  cities: 2,
  task: { ...vote, by: "route" },
  // An overload by itself, however little the class taps.
  traffic: { load: 1.5, readShare: 0 },
  say: {
    predict:
      "Here are a primary and its standby, and each has a capacity. We made it tiny: real servers handle far more.",
    break: "The simulated clients are starting. Add your own votes.",
    see: "Do your votes get through? Compare the load on the primary with the load on the standby.",
    explain:
      "The primary’s queue filled up and it rejected writes, while the mostly idle standby only applied its log.",
  },
  premises: [
    "We run active-passive: a primary, and a standby that applies its log.",
    "Simulated clients alone send 1.5 times the primary’s capacity.",
    "A site rejects whatever exceeds its capacity.",
  ],
  predict: {
    ask: "The primary is full, but healthy. What happens to the extra writes?",
    answers: ["The standby handles them", "They are rejected"],
    whyNot: ["Only the primary accepts writes, however busy it is.", ""],
    truth: { metric: "rejectedShare", upTo: [0, 1] },
  },
  result: "load",
  takeaway: takeawayFor("bottleneck"),
  row: { label: "Writes rejected despite a standby", figure: "rejected-requests" },
  expect: [
    { metric: "rejectedShare", atLeast: 0.1 },
    { metric: "failovers", equals: 0 },
    { metric: "lostWrites", equals: 0 },
  ],
};

/** Where a question names a load, background traffic supplies all of it, because taps would change the answer. */
const knownLoad = {
  capacityPerStudent: 0.1,
  task: { do: "none", ask: "Watch the load on the projector.", by: "route" },
  result: "load",
} as const;

const capacity = { opsPerSec: 10 };

export const readReplicas: LibraryAct = {
  ...knownLoad,
  id: "read-replicas",
  title: "Read replicas",
  figures: ["rejected-requests", "peak-load"],
  picture: "load",
  cluster: { mode: "active-passive", readFrom: "local", route: "local", capacity },
  cities: 3,
  traffic: { load: 2.85, readShare: 1 },
  say: {
    predict:
      "Let’s put the standbys to work. We have a primary and two replicas, and simulated clients read from the nearest.",
    break: "The reads are starting.",
    see: "Watch the reads spread over the three sites. Ours are evenly spaced; real bursts would queue long before 95%.",
    explain:
      "A read needs only one site, so three sites serve three times as many. Does that work for writes too?",
  },
  premises: [
    "The primary and both replicas answer reads, each for its nearest clients.",
    "The clients are spread evenly over the three sites.",
  ],
  predict: {
    ask: "Clients send nearly three times the reads that one site can serve. How many fail with two read replicas?",
    answers: ["None", "About a third", "About two thirds"],
    whyNot: [
      "",
      "The primary serves reads too, so three sites share them.",
      "A replica answers reads without asking the primary.",
    ],
    truth: { metric: "rejectedShare", upTo: [0.05, 0.5, 1] },
  },
  seeMs: 15_000,
  takeaway: takeawayFor("read-replica"),
  row: { label: "Reads rejected with two read replicas", figure: "rejected-requests" },
  expect: [
    { metric: "rejectedShare", equals: 0 },
    { metric: "peakLoad", atLeast: 0.85, atMost: 1 },
  ],
};

export const writeScaling: LibraryAct = {
  ...knownLoad,
  id: "write-scaling",
  title: "Does active-active scale?",
  figures: ["rejected-requests", "peak-load"],
  picture: "load",
  // A short queue fills quickly, so the result is close to the steady state.
  cluster: { mode: "active-active", capacity: { ...capacity, queueMs: 500 } },
  cities: 3,
  traffic: { load: 3, readShare: 0 },
  say: {
    predict:
      "Do three active sites handle three times the writes? Here, applying another site’s write costs a quarter as much as your own.",
    break: "The writes are starting.",
    see: "Each site handles its own clients’ writes, and must also apply those of the other two.",
    explain:
      "Each write costs 1 at its own site and ¼ at both others: 1½ in all. So three sites do the work of two. Sharding goes further.",
  },
  premises: [
    "Every site must apply every write.",
    "Applying another site’s write costs a quarter as much as its own.",
  ],
  predict: {
    ask: "Three active sites get three times the writes that one can handle. How many writes fail?",
    answers: ["None", "About a third", "About two thirds"],
    whyNot: [
      "Each site must also apply the other sites’ writes.",
      "",
      "Applying a replicated write costs less than executing it.",
    ],
    truth: { metric: "rejectedShare", upTo: [0.05, 0.5, 1] },
  },
  takeaway: takeawayFor("write-scaling"),
  row: { label: "Writes rejected by three active sites", figure: "rejected-requests" },
  expect: [{ metric: "rejectedShare", atLeast: 0.25, atMost: 0.37 }],
};

const survivorAnswers = {
  answers: ["None", "About 2 in 7", "Half or more"],
  truth: { metric: "rejectedShare" as const, upTo: [0.05, 0.42, 1] },
};

export const survivor: LibraryAct = {
  ...knownLoad,
  id: "survivor",
  title: "The survivor takes the load",
  figures: ["rejected-requests", "peak-load"],
  picture: "load",
  cluster: { mode: "active-active", capacity },
  cities: 2,
  traffic: { load: 1.4, readShare: 1 },
  say: {
    predict:
      "Two active sites serve reads, and each is 70% busy. In a moment, one of their owners will close the tab.",
    break: "One site is down, and its clients are moving to the other.",
    see: "All the clients now use the surviving site. Watch its load.",
    explain:
      "The survivor was asked for 140% of its capacity. Once its queue was full, it had to reject 2 requests in 7.",
  },
  premises: [
    "The failed site’s clients move to the other one.",
    "A site rejects whatever exceeds its capacity.",
  ],
  predict: {
    ...survivorAnswers,
    ask: "Two active sites are each 70% busy, and one goes down. How many requests fail?",
    whyNot: [
      "Twice 70% is more than one site can serve.",
      "",
      "The survivor still serves 100 of every 140 requests.",
    ],
  },
  break: [{ afterMs: 8000, do: "crash", site: "$random", byHand: { withinMs: 20_000 } }],
  seeMs: 25_000,
  takeaway: takeawayFor("headroom"),
  check: checks.survivorsLoad,
  row: { label: "Requests rejected by a survivor that was 70% busy", figure: "rejected-requests" },
  expect: [
    { metric: "rejectedShare", atLeast: 0.2, atMost: 0.32 },
    { metric: "peakLoad", atLeast: 1.33, atMost: 1.47 },
  ],
};

export const headroom: LibraryAct = {
  ...survivor,
  id: "headroom",
  title: "The same, with headroom",
  figures: ["rejected-requests", "peak-load"],
  picture: "load",
  traffic: { load: 0.8, readShare: 1 },
  say: {
    ...survivor.say,
    predict: "Two active sites again, but this time we keep each only 40% busy. One of them will go down.",
    explain:
      "Each of two sites needs room for all the clients, and more: real requests come in bursts, so waiting grows well before 100%.",
  },
  predict: {
    ...survivorAnswers,
    ask: "Now each site is 40% busy, and one goes down. How many requests fail?",
    whyNot: [
      "",
      "Twice 40% still fits within one site’s capacity.",
      "The failed site’s clients move to the survivor.",
    ],
  },
  seeMs: 15_000,
  harmless: true,
  takeaway: takeawayFor("redundancy"),
  check: undefined,
  row: { label: "Requests rejected by a survivor that was 40% busy", figure: "rejected-requests" },
  expect: [
    { metric: "rejectedShare", equals: 0 },
    { metric: "peakLoad", atLeast: 0.75, atMost: 0.85 },
  ],
};
