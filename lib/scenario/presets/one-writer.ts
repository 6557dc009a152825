import type { Preset } from "./preset";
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
    pages: "failover and failover modes, mechanics of lease, cluster and health check time-outs",
  },
];

/** Systems with one primary and deciders of their own. */
export const oneWriter: readonly Preset[] = [
  {
    name: "mysql-semisync",
    title: "MySQL semi-synchronous, with orchestrator",
    plainly: "MySQL, semi-synchronous",
    paragraph:
      "The primary waits until one replica has received the write, but not for ever: after a timeout it silently goes on alone. An observer decides about failovers by asking the replicas as well: only when they too have lost the primary is it dead. Nothing fences it, and writes acknowledged after the silent fallback can be lost.",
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
        "A proxy looks for the writable server. HAProxy, if nobody says more: every 2 s, out after 3, in after 2.",
      ],
      sources: [{ of: "HAProxy", version: "3.4", pages: "inter, fall, rise" }],
    },
    realParameters: [
      { name: "rpl_semi_sync_source_timeout", real: "10 000 ms", classroom: "detector.timeoutMs 3000" },
      { name: "rpl_semi_sync_source_wait_for_replica_count", real: "1", classroom: "one replica" },
      {
        name: "rpl_semi_sync_source_wait_point",
        real: "AFTER_SYNC",
        classroom: "readers see a write after it is answered",
      },
      {
        name: "read_only on the replicas",
        real: "ON: a write there is refused, 1290",
        classroom: "writeAt forward: passed on, a convenience of the lab; reject refuses it",
      },
      { name: "InstancePollSeconds", real: "5", classroom: "detector.heartbeatMs 1000" },
      {
        name: "RecoveryPeriodBlockSeconds",
        real: "3600",
        classroom: "60 s without a second automatic failover",
      },
    ],
    leavesOut: [
      "openark/orchestrator is archived since February 2025; Percona carries it on.",
      "orchestrator's own Raft, its hooks and its promotion rules (versions, binlog formats, prefer and must_not).",
      "Errant transactions of a replica that was written to directly.",
    ],
    sources: [
      { of: "MySQL", version: "8.4", pages: "semisynchronous replication" },
      { of: "orchestrator", version: "3.2.6", pages: "failure detection, topology recovery" },
    ],
  },
  {
    name: "oracle-data-guard",
    title: "Oracle Data Guard, maximum availability",
    plainly: "Oracle Data Guard",
    paragraph:
      "The primary ships redo to one standby and waits for it, yet goes on alone when the standby is gone: availability comes before protection. An observer starts the failover after a threshold, and only to a standby that has everything. A primary that has heard from neither observer nor standby for that long shuts itself down, since it may have been replaced; afterwards it is reinstated as a standby.",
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
        "The connect string names both sites: 1 s to reach an address, 3 s between two rounds, 100 rounds.",
        "A standby that is up answers at once that the service is elsewhere.",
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
      { name: "FastStartFailoverThreshold", real: "30 s (at least 6)", classroom: "detector.timeoutMs 3000" },
      {
        name: "LogXptMode",
        real: "SYNC under maximum availability",
        classroom: "ack: sync, sync.strict false",
      },
      {
        name: "FastStartFailoverLagLimit",
        real: "0 s under maximum availability",
        classroom: "only a standby in step may be promoted",
      },
      {
        name: "FastStartFailoverAutoReinstate",
        real: "TRUE",
        classroom: "rejoin: rewind (flashback stands behind it)",
      },
      {
        name: "FastStartFailoverPmyShutdown",
        real: "TRUE",
        classroom: "the lease: an isolated primary stops",
      },
    ],
    leavesOut: [
      "Several observers, observe-only mode and health conditions that start a failover at once.",
      "A primary that still hears its standby stays up without the observer; here the coordinator's lease decides alone.",
      "A primary that hears neither keeps its commits waiting until the threshold and then shuts down (ORA-16830); here it refuses from then on and serves reads.",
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
        ...{ fault: "crash", inside: "refused", world: "saved" },
        text: "The observer fails over after FastStartFailoverThreshold.",
        sources: oracleFailover,
      },
      {
        ...{ fault: "isolate", inside: "refused", world: "saved" },
        text: "A primary that hears neither observer nor standby stalls its commits, and shuts down after the threshold.",
        sources: oracleFailover,
      },
      {
        ...{ fault: "alone", inside: "saved", world: "saved" },
        text: "With the observer in reach it goes on without its standby, which may then not be promoted.",
        sources: oracleFailover,
      },
    ],
  },
  {
    name: "sql-server-always-on",
    title: "SQL Server Always On, synchronous commit",
    plainly: "SQL Server, synchronous",
    paragraph:
      "The primary answers a commit once every synchronous secondary that it hears has the log on its disk. One that is silent for ten seconds is given up, and the primary goes on without it, so a saved row may be in one place. The cluster around the servers decides who leads: only a secondary that is in step takes over by itself, and a primary that the cluster has lost takes its database offline.",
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
        "A client connects to the listener, a name with one address for each subnet. With MultiSubnetFailover=True it tries all of them at once.",
        "A failover breaks the connection. The application opens a new one and repeats its transaction.",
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
        real: "SYNCHRONOUS_COMMIT at all three here",
        classroom: "ack sync, sync.rule all; ASYNCHRONOUS_COMMIT is ack async",
      },
      {
        name: "SESSION_TIMEOUT",
        real: "10 s: then the primary goes on without a silent secondary",
        classroom: "detector.timeoutMs 3000, sync.strict false",
      },
      {
        name: "REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT",
        real: "0",
        classroom: "sync.strict false; 1 is sync.strict true",
      },
      {
        name: "heartbeats of the cluster",
        real: "1 s; 10 missed on one subnet, 20 between subnets (Windows Server 2016)",
        classroom: "detector.heartbeatMs 1000, timeoutMs 3000",
      },
      {
        name: "LeaseTimeout",
        real: "20 s: without the cluster a primary stops after half of it",
        classroom: "the lease: 2.5 s",
      },
      {
        name: "FAILOVER_MODE",
        real: "AUTOMATIC here, which asks for a secondary that is SYNCHRONIZED",
        classroom: "only a site of the recorded set may be promoted",
      },
      {
        name: "readable secondaries",
        real: "off (error 976)",
        classroom: "readFrom primary; local is ALLOW_CONNECTIONS = ALL",
      },
    ],
    leavesOut: [
      "The Windows cluster votes by its servers and a witness; here the coordinator stands for it, and is on the larger side of a cut.",
      "A failover by force (FORCE_FAILOVER_ALLOW_DATA_LOSS), after which the other databases wait until somebody resumes them.",
      "DB_FAILOVER: a damaged database alone starts no failover where that is off.",
      "A client that knows one address only (no MultiSubnetFailover) may keep the old one for 20 minutes; route dnsTtlMs shows that.",
    ],
    sources: [
      {
        of: "Microsoft Learn, SQL Server",
        readIn: "December 2026",
        pages:
          "availability modes, failover modes, lease and health check time-outs, CREATE AVAILABILITY GROUP",
      },
    ],
    documented: [
      {
        ...{ fault: "crash", inside: "refused", world: "saved" },
        text: "The cluster misses its heartbeats, and a synchronised secondary takes over.",
        sources: sqlServerFailover,
      },
      {
        ...{ fault: "isolate", inside: "refused", world: "saved" },
        text: "Without the cluster its lease runs out: the database goes offline (983), and a secondary takes over.",
        sources: sqlServerFailover,
      },
      {
        ...{ fault: "alone", inside: "refused", world: "refused" },
        text: "One vote of three is no quorum, so the cluster takes the database offline.",
        sources: sqlServerFailover,
        inLab: {
          ...{ inside: "saved", world: "saved" },
          why: "Here the coordinator stands for the cluster, as a witness elsewhere would, and keeps the primary in office.",
        },
      },
    ],
  },
  {
    name: "keepalived-pair",
    title: "Two boxes and a virtual address (keepalived, VRRP)",
    plainly: "keepalived, virtual IP",
    paragraph:
      "Two sites and no third opinion. The primary advertises itself every second; when the other hears nothing for about three and a half it takes the address, whatever its data is like. Cut the cable between them and both are primary. The one with the higher priority takes over again as soon as it is back.",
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
      real: ["Clients know one address. Who takes it says so on the network (gratuitous ARP)."],
      sources: [{ of: "RFC", version: "9568", pages: "VRRP version 3" }],
    },
    realParameters: [
      { name: "advert_int", real: "1 s", classroom: "detector.heartbeatMs 1000" },
      { name: "priority", real: "100; here 150 and 100", classroom: "by the order of the sites" },
      { name: "master down interval", real: "3.414 s at 150, 3.609 s at 100", classroom: "the same" },
      { name: "nopreempt", real: "off", classroom: "failback: preempt; manual is nopreempt" },
      { name: "preempt_delay", real: "0 s", classroom: "0 s" },
    ],
    leavesOut: [
      "VRRP moves an address and knows nothing of data: what is replicated here, keepalived leaves to others.",
      "Track scripts, sync groups and unicast peers.",
    ],
    sources: [
      { of: "keepalived", version: "2.4.3", pages: "keepalived.conf(5)" },
      { of: "RFC", version: "9568", pages: "VRRP version 3" },
    ],
  },
];
