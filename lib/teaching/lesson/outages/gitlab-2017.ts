import { clientsIn, describeLostCount, type Outage, type Source } from "./outage";

const report: Source = {
  title: "Postmortem of database outage of January 31",
  publisher: "GitLab",
  date: "10 February 2017",
  url: "https://about.gitlab.com/blog/postmortem-of-database-outage-of-january-31/",
};

const incident: Outage["incident"] = {
  name: "GitLab 2017: replication stops, then the primary is wiped",
  durationMs: 20_000,
  sites: ["virginia", "chicago"],
  cluster: { preset: "postgres-async" },
  network: { delayMs: 20, jitterMs: 10 },
  traffic: clientsIn(["montreal", "dallas", "los-angeles"], { keys: ["projects", "comments"], toMs: 19_000 }),
  timeline: [
    { atMs: 4000, do: "cut", from: "virginia", to: "chicago" },
    { atMs: 12_000, do: "crash", site: "virginia", disk: "lost" },
  ],
  expect: [{ metric: "lostWrites", atLeast: 20 }],
};

export const gitlab2017: Outage = {
  id: "gitlab-2017",
  who: "GitLab",
  when: "31 January 2017",
  title: "Wiping the wrong database",
  lasted: "many hours",
  facts: [
    { says: "The database has a primary and one replica, and replication has stopped.", source: report },
    { says: "To rebuild the replica, an engineer has to wipe its data.", source: report },
    { says: "The engineer wipes the primary by mistake.", source: report },
  ],
  question: {
    ask: "Both servers are now empty, and the last snapshot is six hours old. What can be restored?",
    answers: ["Everything", "The data up to six hours ago", "Nothing"],
    right: 1,
    byMs: 11_900,
  },
  reportedImpact: {
    says: "GitLab restored a six-hour-old snapshot, losing changes to about 5,000 projects and 700 new accounts.",
    source: report,
  },
  measured: ({ metrics }) => `${describeLostCount(metrics.lostWrites, "acknowledged write")}.`,
  simplified:
    "GitLab’s replica had been wiped too, so the simulated replica stands for the old snapshot that was restored.",
  clock: { atMs: 4000, utc: "2017-01-31T23:00:00Z", timesAsFast: 225 },
  incident,
  remedy: {
    says: "Archive the log and rehearse restores. A second replica helps here, but would copy a mistaken DELETE.",
    scenario: {
      ...incident,
      name: "GitLab 2017: a second replica is up to date",
      sites: ["virginia", "chicago", "dallas"],
      expect: [{ metric: "lostWrites", atMost: 2 }],
    },
  },
};
