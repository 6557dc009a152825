import { seconds } from "../../../protocol/format";
import { clientsIn, type Outage, type Source } from "./outage";

const report: Source = {
  title: "A Byzantine failure in the real world",
  publisher: "Cloudflare",
  date: "27 November 2020",
  url: "https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/",
};

const sites = ["virginia", "chicago", "dallas"] as const;

const incident: Outage["incident"] = {
  name: "Cloudflare 2020: a partial partition disrupts Raft",
  durationMs: 24_000,
  sites: [...sites],
  cluster: { preset: "etcd-raft", raft: { preVote: false, checkQuorum: false } },
  network: { delayMs: 50, jitterMs: 10 },
  traffic: clientsIn(sites, { keys: ["settings"], everyMs: 500, fromMs: 2000, toMs: 23_000 }),
  timeline: [
    { atMs: 5000, do: "cut", from: "virginia", to: "dallas" },
    { atMs: 22_000, do: "heal" },
  ],
  expect: [{ metric: "downMs", atLeast: 2000 }],
};

export const cloudflare2020: Outage = {
  id: "cloudflare-2020",
  who: "Cloudflare",
  when: "2 November 2020",
  title: "A half-broken switch",
  lasted: "6.5 hours",
  facts: [
    {
      says: "Three servers use Raft to elect a leader, and a write needs a majority of two.",
      source: report,
    },
    {
      says: "A faulty switch causes a partial partition: one server cannot reach the leader.",
      source: report,
    },
    { says: "The third can still reach both.", source: report },
  ],
  question: {
    ask: "One of the three links is down. Can the cluster still accept writes?",
    answers: [
      "Yes, two of three still agree",
      "Not while it is holding elections",
      "No, and it loses saved data",
    ],
    right: 1,
    byMs: 8500,
  },
  reportedImpact: {
    says: "Elections repeated until the switch recovered six minutes later. The knock-on effects lasted over six hours.",
    source: report,
  },
  measured: ({ metrics }) =>
    metrics.downMs < 1000
      ? "Writes succeeded throughout."
      : `Nobody could write for ${seconds(metrics.downMs)}, with just one of three links down.`,
  simplified: "The simulation shows the elections, but not the database failovers that they triggered.",
  clock: { atMs: 5000, utc: "2020-11-02T14:43:00Z", timesAsFast: 20 },
  incident,
  remedy: {
    says: "Turn on pre-vote. Servers that still hear from the leader refuse to back an election.",
    scenario: {
      ...incident,
      name: "Cloudflare 2020: pre-vote keeps the leader in place",
      cluster: { preset: "etcd-raft", raft: { preVote: true, checkQuorum: false } },
      expect: [{ metric: "downMs", atMost: 1000 }],
    },
  },
};
