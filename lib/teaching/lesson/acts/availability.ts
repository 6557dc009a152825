/** What a failure costs of a yearly downtime budget. */

import { takeawayFor } from "../../glossary/glossary";
import { definitions } from "./definitions";
import { afterFirstWrites, type LibraryAct, vote } from "./parts";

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
      "We can afford about two failovers a week. By default, the failover tool Patroni can take 40 seconds: that allows seven a year.",
  },
  premises: [
    "Five nines (99.999% availability) allow 315 s of downtime a year.",
    "Each crash means about 3 s of downtime, until a replica is promoted.",
  ],
  predict: {
    ask: "Which is the highest rate of crashes that stays within five nines?",
    answers: ["Every day", "Every week", "About once a month", "Once a year"],
    whyNot: [
      "A year of them, at 3 s each, is over 1,000 s.",
      "",
      "That fits, but so do 52 outages of 3 s.",
      "That fits, but so do 52 outages of 3 s.",
    ],
    // Each bound is the yearly budget of 315 s divided by that answer's number of outages.
    truth: { metric: "downMs", upTo: [863, 6058, 26_250, 315_000] },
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
    see: "That site’s clients lose a moment, and then try another one. Did the whole service ever stop?",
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
