import type { DocumentedRun } from "./documented";
import type { ClientSide, Preset } from "./preset";
import type { Source } from "./source";

const byName: ClientSide = {
  real: [
    "A name stands for the primary. Connections break at a failover, and the application opens new ones.",
    "A JVM should cache the name for 60 s at most; some keep it until they are restarted.",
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
/** The provider does the same for both of its deployments. */
const rdsRuns: readonly DocumentedRun[] = [
  {
    ...{ fault: "crash", inside: "refused", world: "saved" },
    text: "The provider promotes a standby and points the database's name at it.",
    sources: rdsFailover,
  },
  {
    ...{ fault: "isolate", inside: "refused", world: "saved" },
    text: "A primary whose host the provider cannot reach over the network is replaced like a dead one.",
    sources: rdsFailover,
  },
];

/** Amazon's two deployments with a primary, which its provider replaces. */
export const rds: readonly Preset[] = [
  {
    name: "rds-multi-az",
    title: "Amazon RDS Multi-AZ, instance",
    plainly: "Amazon RDS, one standby",
    paragraph:
      "One synchronous standby in another data centre that serves nobody: it exists to take over. The provider detects the failure, makes sure that the old primary is off, promotes the standby and points the database's name at it. While both are in step a failover loses no acknowledged write; clients wait for detection, promotion and their cached name to expire.",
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
    clients: byName,
    realParameters: [
      {
        name: "typical failover time",
        real: "60 to 120 s",
        classroom: "5 to 10 s: detection and promotion (detector.timeoutMs 5000), then the name",
      },
      { name: "standby", real: "cannot serve read traffic", classroom: "standby: warm" },
      { name: "DNS time to live", real: "5 s", classroom: "route.dnsTtlMs 5000" },
      { name: "replication", real: "synchronous, by the storage", classroom: "ack: sync, one standby" },
    ],
    leavesOut: [
      "What a primary does whose standby is gone is not in the user guide; here it goes on alone, and what it saves then is in one place.",
      "Detection and fencing inside the provider are not published; the lab's coordinator switches the old site off, beside any cut, and waits for the proof.",
      "The provider makes a new standby of the machine that it switched off; here somebody starts it again.",
      "Storage-level replication: the lab ships a log instead of blocks.",
      "Connections to a failed instance break or hang until the name has changed (error 2013); here its clients are refused at once.",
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
    plainly: "Amazon RDS, two standbys",
    paragraph:
      "A writer and two readable standbys in three data centres. A write is answered once either standby has it, and a failover is complete when the standbys have applied everything outstanding. Reads are spread over all three and may be slightly old.",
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
    clients: byName,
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
      "The reader endpoint and its balancing: each client reads at the site it is in.",
      "A write sent to a reader is refused there; here it is passed on to the writer, as a client would that knows the cluster endpoint.",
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
        ...{ fault: "alone", inside: "no answer", world: "no answer" },
        text: "A commit needs the word of one of the two readers.",
        sources: [
          { of: "Amazon RDS user guide", readIn: "December 2026", pages: "Multi-AZ DB cluster deployments" },
        ],
      },
    ],
  },
];
