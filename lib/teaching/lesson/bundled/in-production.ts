import { takeawayFor } from "../../glossary/glossary";
import { activeSiteCrashes, automatic } from "../acts/availability";
import { diskLoss } from "../acts/data-loss";
import { definitions } from "../acts/definitions";
import { manualFailover, oneServer } from "../acts/failover";
import { busyPrimary, headroom, readReplicas, survivor, writeScaling } from "../acts/load";
import { github2018, gitlab2017, stripe2019 } from "../acts/outages";
import { coldStandby, hotStandby, warmStandby } from "../acts/standbys";
import { github2018 as githubOutage } from "../outages/github-2018";
import { gitlab2017 as gitlabOutage } from "../outages/gitlab-2017";
import { stripe2019 as stripeOutage } from "../outages/stripe-2019";
import { bundle, measured } from "./bundled-lesson";

const group = "In production";

const realOutages = bundle({
  id: "they-made-the-news",
  group,
  title: "Real outages",
  line: "Incidents at GitLab, Stripe and GitHub",
  opening: "GitLab, Stripe and GitHub all had replicas. Why did they still go down?",
  conclusion: "When they were needed, the replicas were empty, stalled or behind.",
  topics: ["Post-mortems", "Backup", "Majority", "Network partition", "Grey failure"],
  objectives: [
    "Trace a real outage back to the mechanism that failed.",
    "Propose a change that would have prevented it.",
  ],
  acts: [
    { act: gitlab2017, terms: [definitions.asyncPrimary, definitions.failover] },
    {
      act: stripe2019,
      terms: [
        {
          term: "Leader election",
          text: "Some databases call the primary the leader, and its replicas followers. If it fails, a majority of all the servers elects another.",
        },
      ],
    },
    { act: github2018, terms: [takeawayFor("network-partition")], order: [1, 2, 0] },
  ],
  facts: [gitlabOutage, stripeOutage, githubOutage].map(({ reportedImpact: { says, source } }) => ({
    says,
    source: `${source.publisher}’s report “${source.title}”, ${source.date}`,
  })),
});

const fiveNines = bundle({
  id: "five-nines",
  group,
  title: "Five nines",
  line: "Downtime budgets, RTO, availability and durability",
  opening: "What does it take to be up 99.999% of the time?",
  conclusion: "Recovery that waits for no person, since a whole year allows five minutes.",
  summary: {
    columns: ["Downtime per crash"],
    rows: [
      { label: "One server, restarted by hand", cells: measured(oneServer, "downtime") },
      { label: "A replica, promoted by hand", cells: measured(manualFailover, "downtime") },
      { label: "Automatic failover", cells: measured(automatic, "downtime") },
      { label: "Active-active", cells: measured(activeSiteCrashes, "downtime") },
    ],
    source: "Our operators were watching. A person on call needs minutes",
  },
  topics: ["Availability", "High availability", "RTO", "Failover", "Active-active", "Durability"],
  objectives: [
    "Turn an availability target into a yearly downtime budget.",
    "Compare the downtime of manual failover, automatic failover and active-active.",
    "Distinguish availability from durability.",
  ],
  acts: [
    { act: oneServer },
    { act: manualFailover, reversed: true },
    { act: automatic, terms: [takeawayFor("failover"), takeawayFor("heartbeat")], reversed: true },
    { act: activeSiteCrashes },
    { act: diskLoss },
  ],
  facts: [
    {
      says: "Patroni’s leader key expires after 30 s and is checked every 10 s, so a crashed primary is replaced within about 40 s.",
      source: "Patroni 4.1.4 documentation: dynamic configuration (ttl, loop_wait)",
    },
  ],
});

const standbys = bundle({
  id: "standbys",
  group,
  title: "Standbys and load",
  line: "Cold, warm and hot standbys, overload, headroom",
  opening: "What do you gain from more sites?",
  conclusion: "If they are running, a short failover and more capacity: far more for reads than for writes.",
  summary: {
    columns: ["In this class"],
    rows: [
      { label: "Failover to a cold standby", cells: measured(coldStandby, "failover-time") },
      { label: "Failover to a warm standby", cells: measured(warmStandby, "failover-time") },
      {
        label: "Three sites, nearly triple the reads: rejected",
        cells: measured(readReplicas, "rejected-requests"),
      },
      {
        label: "Three active sites, triple the writes: rejected",
        cells: measured(writeScaling, "rejected-requests"),
      },
    ],
  },
  topics: [
    "Cold standby",
    "Warm standby",
    "Hot standby",
    "Capacity",
    "Read replica",
    "Active-active",
    "Write scaling",
    "Headroom",
  ],
  objectives: [
    "Compare the recovery times of cold, warm and hot standbys.",
    "Explain why replicas scale reads, and why active-active only partly scales writes.",
    "Work out how much headroom a site needs to survive the loss of another.",
  ],
  acts: [
    // Its check is about synchronous replicas, which this class has not met.
    { act: coldStandby, terms: [definitions.activePassiveInFull, takeawayFor("log")], check: undefined },
    { act: warmStandby },
    { act: hotStandby },
    { act: busyPrimary, reversed: true },
    { act: readReplicas, reversed: true },
    { act: writeScaling, terms: [definitions.activeActive] },
    { act: survivor },
    { act: headroom, optional: true },
  ],
  facts: [
    {
      says: "PostgreSQL calls a standby hot if clients can connect to it and run read-only queries.",
      source: "PostgreSQL 13 documentation: hot standby",
    },
    {
      says: "Cassandra partitions its data by key, and stores each partition on only some of its nodes.",
      source: "Apache Cassandra documentation: Dynamo",
    },
  ],
});

export const inProduction = [realOutages, fiveNines, standbys];
