import { noSwitchover, type Preset } from "./preset";
import type { Source } from "./source";

const oracleFailover: readonly Source[] = [
  {
    of: "Oracle documentation",
    readIn: "December 2026",
    pages:
      "high availability overview, automatic failover in common scenarios; error help, ORA-16830 and ORA-16808",
  },
];
const sqlServerFailover: readonly Source[] = [
  {
    of: "Microsoft Learn, SQL Server",
    readIn: "December 2026",
    pages: "failover and failover modes, mechanics of lease, cluster and health check timeouts",
  },
];

/** Primary-replica systems, each with its own failover mechanism. */
export const primaryReplicaPresets: readonly Preset[] = [
  {
    name: "mysql-semisync",
    title: "MySQL semi-synchronous, with orchestrator",
    shortTitle: "MySQL, semi-synchronous",
    paragraph:
      "The primary waits for one replica to receive each write, but silently falls back to asynchronous replication after a timeout. The failover tool, orchestrator, declares the primary dead only if the replicas have lost contact with it too. There is no fencing, and writes acknowledged after the fallback can be lost.",
    sites: 3,
    cluster: {
      mode: "active-passive",
      ack: "semi",
      failover: "topology",
      detector: { kind: "topology", heartbeatMs: 1000, timeoutMs: 3000 },
      fencing: [],
      rejoin: "follow",
      route: { proxyCheckMs: 1000, fall: 3, rise: 2 },
    },
    clients: {
      real: [
        "A proxy locates the writable server. By default, HAProxy checks every 2 s, marking a server down after 3 failures and up after 2 successes.",
      ],
      sources: [{ of: "HAProxy", version: "3.4", pages: "inter, fall, rise" }],
    },
    realParameters: [
      { name: "rpl_semi_sync_source_timeout", real: "10 000 ms", classroom: "detector.timeoutMs 3000" },
      { name: "rpl_semi_sync_source_wait_for_replica_count", real: "1", classroom: "one replica" },
      {
        name: "rpl_semi_sync_source_wait_point",
        real: "AFTER_SYNC",
        classroom: "a write becomes visible after it is acknowledged",
      },
      {
        name: "read_only on the replicas",
        real: "ON: writes are rejected with error 1290",
        classroom:
          "writeAt forward: forwarded to the primary for convenience; writeAt reject returns an error",
      },
      { name: "InstancePollSeconds", real: "5", classroom: "detector.heartbeatMs 1000" },
      {
        name: "RecoveryPeriodBlockSeconds",
        real: "3600",
        classroom: "no second automatic failover for 60 s",
      },
    ],
    leavesOut: [
      "openark/orchestrator was archived in February 2025; Percona maintains a fork.",
      "orchestrator's own Raft cluster, hooks and promotion rules (versions, binlog formats, prefer and must_not) are not modelled.",
      "Errant transactions, caused by writing directly to a replica, are not modelled.",
    ],
    sources: [
      { of: "MySQL", version: "8.4", pages: "semisynchronous replication" },
      { of: "orchestrator", version: "3.2.6", pages: "failure detection, topology recovery" },
    ],
  },
  {
    name: "oracle-data-guard",
    title: "Oracle Data Guard, maximum availability",
    shortTitle: "Oracle Data Guard",
    paragraph:
      "The primary ships redo synchronously to one standby, but continues alone if the standby fails, favouring availability over protection. An observer starts a failover after a timeout, and only to a synchronised standby. A primary that cannot reach either the observer or the standby for that long shuts down, because it may have been replaced. It is later reinstated as a standby.",
    sites: 2,
    cluster: {
      mode: "active-passive",
      ack: "sync",
      sync: { rule: "first", count: 1, strict: false },
      readFrom: "primary",
      failover: "lease",
      fencing: ["lease-request", "epoch"],
      rejoin: "rewind",
      detector: { heartbeatMs: 1000, timeoutMs: 3000 },
    },
    driver: { pauseMs: 300, longestPauseMs: 300, attempts: 100 },
    clients: {
      real: [
        "The connect string lists both sites, with a 1 s connect timeout per address and 100 rounds of retries, 3 s apart.",
        "A running standby replies immediately that it does not host the service.",
      ],
      sources: [
        {
          of: "Oracle",
          version: "19c",
          pages: "continuous availability for applications, connection time estimates",
        },
      ],
    },
    realParameters: [
      { name: "FastStartFailoverThreshold", real: "30 s (minimum 6)", classroom: "detector.timeoutMs 3000" },
      {
        name: "LogXptMode",
        real: "SYNC under maximum availability",
        classroom: "ack: sync, sync.strict false",
      },
      {
        name: "FastStartFailoverLagLimit",
        real: "0 s under maximum availability",
        classroom: "only a synchronised standby can be promoted",
      },
      {
        name: "FastStartFailoverAutoReinstate",
        real: "TRUE",
        classroom: "rejoin: rewind (models flashback)",
      },
      {
        name: "FastStartFailoverPmyShutdown",
        real: "TRUE",
        classroom: "an isolated primary stops when its lease expires",
      },
    ],
    leavesOut: [
      "Multiple observers, observe-only mode and health conditions that trigger an immediate failover are not modelled.",
      "A real primary stays up without the observer as long as it can reach its standby; here only the coordinator's lease counts.",
      "A real primary that can reach neither stalls commits until the threshold, then shuts down (ORA-16830). Here it rejects writes from that point but still serves reads.",
    ],
    sources: [
      {
        of: "Oracle Data Guard Broker",
        version: "26ai",
        pages: "managing fast-start failover, FastStartFailoverThreshold, FastStartFailoverLagLimit",
      },
    ],
    documented: [
      {
        fault: "crash",
        inside: "refused",
        world: "saved",
        text: "The observer fails over after FastStartFailoverThreshold.",
        sources: oracleFailover,
      },
      {
        fault: "isolate",
        inside: "refused",
        world: "saved",
        text: "A primary that can reach neither the observer nor the standby stalls commits, and shuts down after the threshold.",
        sources: oracleFailover,
      },
      {
        fault: "alone",
        inside: "saved",
        world: "saved",
        text: "If the observer is reachable, the primary continues without its standby, which can then no longer be promoted.",
        sources: oracleFailover,
      },
    ],
  },
  {
    name: "sql-server-always-on",
    title: "SQL Server Always On, synchronous commit",
    shortTitle: "SQL Server, synchronous",
    paragraph:
      "The primary acknowledges a commit once every connected synchronous secondary has hardened the log to disk. It stops waiting for a secondary that has not responded for ten seconds, so an acknowledged row may exist on only one server. The Windows cluster manages failover: only a synchronised secondary is promoted automatically, and a primary that loses contact with the cluster takes its database offline.",
    sites: 3,
    cluster: {
      mode: "active-passive",
      ack: "sync",
      sync: { rule: "all", strict: false },
      readFrom: "primary",
      writeAt: "reject",
      rejoin: "rewind",
      detector: { heartbeatMs: 1000, timeoutMs: 3000 },
    },
    clients: {
      real: [
        "Clients connect to the listener, a DNS name with one address per subnet. With MultiSubnetFailover=True, they try all addresses in parallel.",
        "A failover breaks the connection. The application must reconnect and retry its transaction.",
      ],
      sources: [
        {
          of: "Microsoft Learn",
          readIn: "December 2026",
          pages: "SqlClient support for high availability, availability group listeners",
        },
      ],
    },
    realParameters: [
      {
        name: "AVAILABILITY_MODE",
        real: "SYNCHRONOUS_COMMIT on all three replicas for this preset",
        classroom: "ack sync, sync.rule all; ASYNCHRONOUS_COMMIT corresponds to ack async",
      },
      {
        name: "SESSION_TIMEOUT",
        real: "10 s, after which the primary stops waiting for an unresponsive secondary",
        classroom: "detector.timeoutMs 3000, sync.strict false",
      },
      {
        name: "REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT",
        real: "0",
        classroom: "sync.strict false; 1 corresponds to sync.strict true",
      },
      {
        name: "cluster heartbeats",
        real: "every 1 s; the threshold is 10 missed within a subnet, 20 across subnets (Windows Server 2016)",
        classroom: "detector.heartbeatMs 1000, timeoutMs 3000",
      },
      {
        name: "LeaseTimeout",
        real: "20 s: a primary that loses the cluster stops after half this time",
        classroom: "a 2.5 s lease",
      },
      {
        name: "FAILOVER_MODE",
        real: "AUTOMATIC for this preset, which requires a SYNCHRONIZED secondary",
        classroom: "only a site recorded as synchronous can be promoted",
      },
      {
        name: "readable secondaries",
        real: "off (error 976)",
        classroom: "readFrom primary; local corresponds to ALLOW_CONNECTIONS = ALL",
      },
    ],
    leavesOut: [
      "The Windows cluster forms a quorum from its servers and a witness. Here the coordinator plays that role and stays on the majority side of a partition.",
      "Forced failover (FORCE_FAILOVER_ALLOW_DATA_LOSS), which suspends the other databases until an operator resumes them, is not modelled.",
      "DB_FAILOVER is not modelled. When it is off, a damaged database does not by itself trigger a failover.",
      "A client that uses a single address (no MultiSubnetFailover) may cache the old one for 20 minutes. Use route dnsTtlMs to see this.",
    ],
    sources: [
      {
        of: "Microsoft Learn, SQL Server",
        readIn: "December 2026",
        pages:
          "availability modes, failover modes, lease and health check timeouts, CREATE AVAILABILITY GROUP",
      },
    ],
    documented: [
      {
        fault: "crash",
        inside: "refused",
        world: "saved",
        text: "The cluster detects the missed heartbeats and promotes a synchronised secondary.",
        sources: sqlServerFailover,
      },
      {
        fault: "isolate",
        inside: "refused",
        world: "saved",
        text: "The isolated primary's lease expires, its database goes offline (983), and a secondary is promoted.",
        sources: sqlServerFailover,
      },
      {
        fault: "alone",
        inside: "refused",
        world: "refused",
        text: "One vote out of three is not a quorum, so the cluster takes the database offline.",
        sources: sqlServerFailover,
        inLab: {
          inside: "saved",
          world: "saved",
          why: "Here the coordinator acts like an external witness and keeps the primary online.",
        },
      },
    ],
  },
  {
    name: "keepalived-pair",
    title: "keepalived pair with a virtual IP (VRRP)",
    shortTitle: "keepalived, virtual IP",
    paragraph:
      "Two servers share a virtual IP address, with no witness. The primary sends an advertisement every second. If the standby receives none for about three and a half seconds, it takes over the address, however stale its data is. Cutting the link between them causes split brain. The server with the higher priority takes the address back as soon as it recovers.",
    sites: 2,
    cluster: {
      mode: "active-passive",
      ack: "async",
      failover: "peer",
      failback: "preempt",
      fencing: [],
      rejoin: "discard",
      readFrom: "primary",
      detector: { heartbeatMs: 1000, timeoutMs: 3000 },
    },
    clients: {
      real: [
        "Clients use one virtual IP. The server that takes it over announces the change with gratuitous ARP.",
      ],
      sources: [{ of: "RFC", version: "9568", pages: "VRRP version 3" }],
    },
    realParameters: [
      { name: "advert_int", real: "1 s", classroom: "detector.heartbeatMs 1000" },
      {
        name: "priority",
        real: "100 by default; 150 and 100 for this preset",
        classroom: "follows the order of the sites",
      },
      { name: "master down interval", real: "3.414 s at 150, 3.609 s at 100", classroom: "the same" },
      { name: "nopreempt", real: "off", classroom: "failback: preempt; manual corresponds to nopreempt" },
      { name: "preempt_delay", real: "0 s", classroom: "0 s" },
    ],
    leavesOut: [
      "VRRP only moves an IP address. The lab also replicates data, which keepalived leaves to other software.",
      noSwitchover("changing a priority and reloading"),
      "Track scripts, sync groups and unicast peers are not modelled.",
    ],
    sources: [
      { of: "keepalived", version: "2.4.3", pages: "keepalived.conf(5)" },
      { of: "RFC", version: "9568", pages: "VRRP version 3" },
    ],
  },
];
