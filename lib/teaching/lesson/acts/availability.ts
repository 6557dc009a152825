/** What a failure costs of a yearly downtime budget. */

import { takeawayFor } from "../../glossary/glossary";
import { definitions } from "./definitions";
import { afterFirstWrites, type LibraryAct, type Question, vote } from "./parts";

/** Each bound is the yearly budget of 315 s divided by that answer's number of outages. */
const howOften: Omit<Question, "ask"> = {
  answers: ["Every day", "Every week", "About once a month", "Once a year"],
  whyNot: [
    "Each outage would have to be under a second.",
    "That rate allows six seconds per outage.",
    "That rate allows 26 seconds per outage.",
    "That rate allows a full five minutes per outage.",
  ],
  truth: { metric: "downMs", upTo: [863, 6058, 26_250, 315_000] },
};

const common = {
  task: { ...vote, by: "route" },
  traffic: { ratePerSec: 5 },
  result: "failover",
} as const;

export const automatic: LibraryAct = {
  ...common,
  id: "by-itself",
  title: "Automatic failover",
  figures: ["downtime"],
  picture: "outage",
  headlines: [{ when: { downtime: true }, text: "Five nines allow {outagesPerYear} of those a year." }],
  cluster: { preset: "postgres-async" },
  cities: 5,
  say: {
    predict: "Now failover is automatic: after three seconds without a heartbeat, a replica is promoted.",
    break: "The primary has crashed.",
    see: "Keep voting, and count the seconds. No operator is involved this time.",
    explain:
      "At a few seconds each, we can afford about two failovers a week. Patroni’s defaults can take up to 40 seconds: seven a year.",
  },
  premises: [
    "Five nines, or 99.999%, allow 315 s of downtime a year.",
    "Each crash means about 3 s of downtime, until a replica is promoted.",
  ],
  predict: {
    ...howOften,
    ask: "Failover takes about three seconds. How often can the primary crash within five nines?",
  },
  break: [{ ...afterFirstWrites, do: "crash", site: "$leader" }],
  seeMs: 10_000,
  takeaway: takeawayFor("high-availability"),
  row: { label: "Downtime with automatic failover", figure: "downtime" },
  expect: [
    { metric: "downMs", atLeast: 1000, atMost: 5500 },
    { metric: "failovers", equals: 1 },
  ],
};

export const activeSiteCrashes: LibraryAct = {
  ...common,
  id: "nobody-takes-over",
  title: "An active site crashes",
  terms: [definitions.activeActive],
  figures: ["downtime"],
  picture: "outage",
  cluster: { mode: "active-active", merge: "crdt" },
  cities: 5,
  say: {
    predict: "Now we run active-active: every site accepts votes. One of them will crash.",
    break: "One site has crashed. Keep voting.",
    see: "Who had to wait?",
    explain:
      "No failover was needed, so the service stayed up. The price of active-active is having to resolve write conflicts.",
  },
  premises: [
    "Five sites accept votes, and none waits for another.",
    "A client whose site fails tries another one.",
  ],
  predict: {
    ask: "Every site accepts votes, and one of them crashes. How long is the whole service down?",
    answers: ["Not at all", "A few seconds", "Until that site restarts"],
    whyNot: ["", "No failover is needed: every site accepts votes.", "The other sites carry on without it."],
    truth: { metric: "downMs", upTo: [1000, 9000, 3_600_000] },
  },
  break: [{ ...afterFirstWrites, do: "crash", site: "$random" }],
  seeMs: 10_000,
  harmless: true,
  takeaway: takeawayFor("redundancy"),
  row: { label: "Downtime with active-active", figure: "downtime" },
  expect: [{ metric: "downMs", atMost: 1000 }],
};
