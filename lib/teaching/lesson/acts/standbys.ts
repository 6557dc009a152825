/** Cold, warm and hot standbys. */

import { takeawayFor } from "../../glossary/glossary";
import { checks } from "./checks";
import { afterArchive, afterFirstWrites, byHand, type LibraryAct, vote } from "./parts";

export const coldStandby: LibraryAct = {
  id: "cold-standby",
  title: "Cold standby",
  figures: ["failover-time", "lost-writes"],
  picture: "restore",
  cluster: { mode: "active-passive", standby: "cold" },
  cities: 2,
  task: { ...vote, by: "route" },
  traffic: { ratePerSec: 2 },
  say: {
    predict:
      "Our standby is cold. It stores a backup, and a log archive every 20 seconds, but its database is not running.",
    break:
      "The primary is offline. The standby has to restore the backup and replay the log. Keep voting, and count the seconds.",
    see: "The standby started from the last archive. What has become of the votes since then?",
    explain:
      "A cold standby is cheap but slow, and it loses every write since the last archive. A real restore can take hours.",
  },
  premises: [
    "The standby is not running. It gets an archive of the log every 20 s.",
    "Detecting a failure takes up to 3 s, and restoring the backup takes 8 s.",
  ],
  predict: {
    ask: "The primary fails. When does the cold standby take over?",
    answers: ["After about 3 s", "After about 11 s", "After about 31 s"],
    whyNot: [
      "It must first restore its backup and replay the log.",
      "",
      "It does not wait for another archive: none will come.",
    ],
    truth: { metric: "failoverMs", upTo: [7000, 21_000, 3_600_000] },
  },
  break: [
    // The deadline comes before the next archive.
    { ...afterArchive, do: "isolate", site: "$leader", byHand: { withinMs: 12_000 } },
    // Long enough to replay the votes of a full hall.
    { afterMs: 22_000, do: "heal", byHand },
  ],
  seeMs: 4000,
  result: "failover",
  takeaway: takeawayFor("cold-standby"),
  check: checks.deletedTable,
  row: { label: "Failover to a cold standby", figure: "failover-time" },
  expect: [
    { metric: "failoverMs", atLeast: 9000, atMost: 20_000 },
    { metric: "failovers", equals: 1 },
  ],
};

export const warmStandby: LibraryAct = {
  ...coldStandby,
  id: "warm-standby",
  title: "Warm standby",
  figures: ["failover-time", "lost-writes"],
  picture: "restore",
  cluster: { mode: "active-passive", standby: "warm" },
  compareWith: coldStandby.id,
  // A closed tab may skip the failure timeout, which would skew the comparison.
  break: [{ ...afterFirstWrites, do: "crash", site: "$leader" }],
  say: {
    predict:
      "Now the standby is warm. Its database is running and applies every write, but it serves no clients.",
    break: "The primary has crashed.",
    see: "Keep voting, and count the seconds.",
    explain:
      "There was nothing to restore. The price is a second server that runs all day and serves nobody.",
  },
  premises: [
    "The standby is running, and applies every write as it arrives.",
    "Detecting a failure takes up to 3 s.",
  ],
  predict: {
    ask: "The primary crashes. When does a warm standby take over?",
    answers: ["As soon as we detect it", "Much later"],
    whyNot: ["", "It has already applied the log, so nothing needs restoring."],
    truth: { metric: "failoverMs", upTo: [7000, 3_600_000] },
  },
  seeMs: 10_000,
  takeaway: takeawayFor("warm-standby"),
  check: undefined,
  row: { label: "Failover to a warm standby", figure: "failover-time" },
  expect: [
    { metric: "failoverMs", atLeast: 1500, atMost: 5000 },
    { metric: "failovers", equals: 1 },
  ],
};

export const hotStandby: LibraryAct = {
  ...warmStandby,
  id: "hot-standby",
  title: "Hot standby",
  figures: ["failover-time", "lost-writes"],
  picture: "restore",
  cluster: { mode: "active-passive", standby: "hot" },
  compareWith: warmStandby.id,
  say: {
    ...warmStandby.say,
    predict:
      "Now the standby is hot. In PostgreSQL’s terms, it applies every write and can also serve reads.",
    explain:
      "Detecting the crash takes most of the time. A warm standby is slower only if it must first catch up or scale up.",
  },
  premises: [
    "The standby applies every write as it arrives, and also serves reads.",
    "Detecting a failure takes up to 3 s.",
  ],
  predict: {
    ask: "The same crash. When does a hot standby take over?",
    answers: ["Instantly", "About as fast as the warm one", "As slowly as the cold one"],
    whyNot: [
      "The crash still has to be detected first.",
      "",
      "It is already running, so nothing needs restoring.",
    ],
    truth: { metric: "failoverMs", upTo: [1000, 7000, 3_600_000] },
  },
  takeaway: takeawayFor("hot-standby"),
  row: { label: "Failover to a hot standby", figure: "failover-time" },
};
