import type { DocumentedRun } from "./documented";
import type { ClientSide, Preset } from "./preset";
import type { Source } from "./source";

const dnsClients: ClientSide = {
  real: [
    "A DNS name points to the primary. A failover breaks connections, and the application must reconnect.",
    "A JVM should cache the DNS record for at most 60 s; some cache it until they restart.",
  ],
  sources: [
    {
      of: "Amazon RDS user guide",
      readIn: "December 2026",
      pages: "failing over a Multi-AZ DB instance, a Multi-AZ DB cluster",
    },
  ],
};

const rdsFailover: readonly Source[] = [
  { of: "Amazon RDS user guide", readIn: "December 2026", pages: "failing over a Multi-AZ DB instance" },
  { of: "AWS knowledge center", readIn: "December 2026", pages: "why an instance failed over" },
];
/** Shared by both Multi-AZ deployment types. */
const rdsRuns: readonly DocumentedRun[] = [
  {
    fault: "crash",
    inside: "refused",
    world: "saved",
    text: "AWS promotes a standby and points the database's DNS record at it.",
    sources: rdsFailover,
  },
  {
    fault: "isolate",
    inside: "refused",
    world: "saved",
    text: "If AWS cannot reach the primary's host over the network, it fails over as it would after a crash.",
    sources: rdsFailover,
  },
];

/** Amazon RDS's two Multi-AZ deployment types, with provider-managed failover. */
export const rds: readonly Preset[] = [
  {
    name: "rds-multi-az",
    title: "Amazon RDS Multi-AZ, instance",
    shortTitle: "Amazon RDS, one standby",
    paragraph:
      "One synchronous standby in another data centre exists only for failover and serves no reads. AWS detects the failure, fences the old primary, promotes the standby and updates the database's DNS record. As long as the standby is in sync, a failover loses no acknowledged writes. Downtime covers detection, promotion and the expiry of clients' DNS caches.",
    sites: 2,
    cluster: {
      mode: "active-passive",
      ack: "sync",
      sync: { rule: "first", count: 1, strict: false },
      standby: "warm",
      readFrom: "primary",
      failover: "managed",
      fencing: ["stonith", "epoch"],
      rejoin: "reinit",
      route: { dnsTtlMs: 5000 },
      detector: { heartbeatMs: 1000, timeoutMs: 5000 },
    },
    clients: dnsClients,
    realParameters: [
      {
        name: "typical failover time",
        real: "60 to 120 s",
        classroom: "5 to 10 s: detection and promotion (detector.timeoutMs 5000), then DNS expiry",
      },
      { name: "standby", real: "cannot serve read traffic", classroom: "standby: warm" },
      { name: "DNS time to live", real: "5 s", classroom: "route.dnsTtlMs 5000" },
      { name: "replication", real: "synchronous, at the storage layer", classroom: "ack: sync, one standby" },
    ],
    leavesOut: [
      "The user guide does not say what a primary does when its standby fails. Here it continues alone, so new writes exist on only one site.",
      "AWS does not publish how detection and fencing work. The lab's coordinator powers off the old primary out of band, even across a partition, and waits for confirmation. A tab that has vanished is fenced by its standby instead.",
      "AWS turns the fenced machine into a new standby; here it must be restarted manually.",
      "Storage-level replication is not modelled: the lab ships a log instead of blocks.",
      "Connections to a failed instance break or hang until the DNS record changes (error 2013); here requests are rejected immediately.",
    ],
    sources: [
      {
        of: "Amazon RDS user guide",
        readIn: "December 2026",
        pages: "Multi-AZ DB instance deployments, failover",
      },
    ],
    documented: rdsRuns,
  },
  {
    name: "rds-multi-az-cluster",
    title: "Amazon RDS Multi-AZ, cluster",
    shortTitle: "Amazon RDS, two standbys",
    paragraph:
      "One writer and two readable standbys run in three data centres. A write is acknowledged once either standby has it, and a failover completes when the standbys have applied all outstanding changes. Reads are spread across all three and may be slightly stale.",
    sites: 3,
    cluster: {
      mode: "active-passive",
      ack: "sync",
      sync: { rule: "any", count: 1, strict: true },
      readFrom: "local",
      failover: "managed",
      fencing: ["stonith", "epoch"],
      rejoin: "reinit",
      route: { dnsTtlMs: 1000 },
      detector: { heartbeatMs: 1000, timeoutMs: 3000 },
    },
    clients: dnsClients,
    realParameters: [
      { name: "typical failover time", real: "under 35 s", classroom: "4 to 6 s" },
      {
        name: "write acknowledgement",
        real: "at least one of two readers",
        classroom: "sync.rule any, count 1",
      },
      { name: "standbys", real: "two, readable", classroom: "standby: hot, readFrom: local" },
    ],
    leavesOut: [
      "The reader endpoint and its load balancing are not modelled: each client reads from its local site.",
      "RDS rejects a write sent to a reader. Here it is forwarded to the writer, as if the client had used the cluster endpoint.",
    ],
    sources: [
      {
        of: "Amazon RDS user guide",
        readIn: "December 2026",
        pages: "Multi-AZ DB cluster deployments, failover",
      },
    ],
    documented: [
      ...rdsRuns,
      {
        fault: "alone",
        inside: "no answer",
        world: "no answer",
        text: "A commit needs an acknowledgement from one of the two readers.",
        sources: [
          { of: "Amazon RDS user guide", readIn: "December 2026", pages: "Multi-AZ DB cluster deployments" },
        ],
      },
    ],
  },
];
