import type { Preset } from "./preset";
import type { Source } from "./source";

const mysqlFailures: readonly Source[] = [
  { of: "MySQL", version: "8.4", pages: "Group Replication, responses to failure detection" },
  { of: "MySQL worklog", version: "WL#9050", pages: "majority loss" },
];

/** Databases in which every site writes and a group orders all writes before any of them counts. */
export const certifying: readonly Preset[] = [
  {
    name: "galera",
    title: "Galera Cluster (MariaDB, Percona XtraDB)",
    plainly: "Galera, certification",
    paragraph:
      "Every site accepts writes and executes them at once upon its own data; at the commit the write set goes to all, in one order. There it is certified: if another write set has changed the row meanwhile, this one is rolled back and its client gets a deadlock error at COMMIT, so of two concurrent writes of one row the first wins. That covers what is written, and not what its client has read before: whoever reads, reckons and writes can still undo what came between. A site without a majority leaves the primary component and serves nobody. A read at another site may be a moment behind.",
    sites: 3,
    cluster: { mode: "active-active", merge: "certify", route: "local" },
    driver: { backAfterMs: 6_000 },
    clients: {
      real: [
        "MariaDB Connector/J knows several hosts, turns to the next when one fails, and makes up to 120 tries while all are down.",
      ],
      sources: [
        { of: "MariaDB Connector/J", version: "3.5.9", pages: "MultiPrimaryClient.java, Configuration.java" },
      ],
    },
    realParameters: [
      {
        name: "certification",
        real: "each node, by row keys and seqno",
        classroom: "by key, where the log is ordered",
      },
      { name: "evs.keepalive_period", real: "1 s", classroom: "detector.heartbeatMs 1 s" },
      { name: "evs.suspect_timeout", real: "5 s", classroom: "detector.timeoutMs 3 s" },
      { name: "evs.inactive_timeout", real: "15 s", classroom: "the same 3 s" },
      {
        name: "pc.weight, quorum",
        real: "more than half, weighted",
        classroom: "more than half of the members",
      },
      {
        name: "wsrep_retry_autocommit",
        real: "1: a single statement is tried again by the server",
        classroom: "increments, reservations and sets; the other writes are transactions",
      },
      { name: "wsrep_sync_wait", real: "0: reads do not wait", classroom: "reads are local" },
      { name: "deadlock at COMMIT", real: "error 1213, SQLSTATE 40001", classroom: "CERTIFICATION_FAILED" },
      {
        name: "gcs.fc_limit",
        real: "16 queued (older releases), then flow control",
        classroom: "no flow control",
      },
      { name: "state transfer", real: "IST from gcache, else SST", classroom: "the log, else a full copy" },
    ],
    leavesOut: [
      "MariaDB Galera Cluster 12.1.2 lost committed transactions when nodes crashed in quick succession, since its recommended settings do not flush before they answer, and a few by crashes and cuts; here a committed write is on a majority’s disks.",
      "Transactions of several rows are left out: one operation is one write set.",
      "Galera's group communication has no leader; here a site that a majority elects orders the writes, and its loss costs one election.",
      "Members that leave in good order shrink Galera's component; here a majority is of all members, always.",
      "Flow control, parallel apply and weights are left out.",
    ],
    sources: [
      {
        of: "Galera Cluster documentation",
        readIn: "December 2026",
        pages: "certification-based replication, weighted quorum, Galera parameters",
      },
      {
        of: "MariaDB documentation",
        readIn: "December 2026",
        pages: "wsrep_provider_options, wsrep_sync_wait; Galera Cluster, known limitations",
      },
      { of: "MariaDB Galera Cluster", version: "12.1.2", pages: "Jepsen’s report of March 2026" },
      { of: "Pedone", version: "1999", pages: "The Database State Machine and Group Communication Issues" },
    ],
  },
  {
    name: "mysql-group-replication-multi",
    title: "MySQL Group Replication, several primaries",
    plainly: "MySQL, multi-primary",
    paragraph:
      "Every member takes writes. At COMMIT the rows that a transaction has changed are sent to all, in one order, and of two that changed one row the first in that order wins; the other is rolled back at its client. So nobody overwrites what he has not seen, and nothing acknowledged is lost. A member without a majority refuses nobody: its writes wait until it hears the others.",
    sites: 3,
    cluster: {
      ...{ mode: "active-active", merge: "certify", route: "local" },
      detector: { heartbeatMs: 1000, timeoutMs: 5000 },
      raft: { preVote: true, checkQuorum: false, reads: "read-index" },
    },
    driver: { backAfterMs: 6_000 },
    clients: {
      real: [
        "MySQL Router shares writers out among all members that the group counts as online, and asks the group every 0.5 s.",
      ],
      sources: [{ of: "MySQL Router", version: "8.0.12", pages: "cache_api.cc, routing.cc" }],
    },
    realParameters: [
      {
        name: "group_replication_single_primary_mode",
        real: "ON; here OFF",
        classroom: "every site writes; the preset mysql-group-replication has one primary",
      },
      {
        name: "group_replication_unreachable_majority_timeout",
        real: "0: a minority keeps its writes waiting without end",
        classroom: "raft.checkQuorum false: the same; true refuses them, as Galera does",
      },
      {
        name: "group_replication_member_expel_timeout",
        real: "5 s, after 5 s of silence",
        classroom: "detector.timeoutMs 5000 for both",
      },
      {
        name: "group_replication_enforce_update_everywhere_checks",
        real: "refuses SERIALIZABLE and cascading foreign keys",
        classroom: "one operation is one transaction",
      },
      { name: "conflict at COMMIT", real: "error 3101, rolled back", classroom: "CERTIFICATION_FAILED" },
    ],
    leavesOut: [
      "An increment that meets another one is tried again by its site; MySQL rolls it back, and the application must repeat it.",
      "Group Replication orders by a variant of Paxos; here a site that a majority elects orders the writes, and its loss costs one election.",
      "An expelled member leaves the group and must rejoin; here it stays a member and is asked for again.",
    ],
    sources: [
      {
        of: "MySQL",
        version: "8.4",
        pages:
          "Group Replication, multi-primary mode, responses to failure detection, requirements and limitations",
      },
    ],
    documented: [
      {
        ...{ fault: "isolate", inside: "no answer", world: "saved" },
        text: "A minority keeps its writes waiting. Back in reach it is told that it was expelled, and rolls them back (3101).",
        sources: mysqlFailures,
      },
      {
        ...{ fault: "alone", inside: "no answer", world: "no answer" },
        text: "The group blocks, and stays blocked until an administrator names its members anew.",
        sources: mysqlFailures,
      },
    ],
  },
];
