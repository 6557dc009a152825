import { etcdDiskModel, noSwitchover, type Preset } from "./preset";
import type { Source } from "./source";

const zookeeperFailures: readonly Source[] = [
  { of: "Apache ZooKeeper wiki", readIn: "December 2026", pages: "failure scenarios" },
  { of: "Apache ZooKeeper", version: "3.9.5", pages: "Leader.java, QuorumPeer.java" },
];
const consulModes: readonly Source[] = [
  {
    of: "Consul documentation",
    readIn: "December 2026",
    pages: "consistency modes, agent configuration (rpc_hold_timeout)",
  },
];

/** Coordination services: consensus for writes, with local reads that may be stale. */
export const coordinationPresets: readonly Preset[] = [
  {
    name: "zookeeper",
    title: "Apache ZooKeeper",
    shortTitle: "ZooKeeper, local reads",
    paragraph:
      "A majority commits every write, and any server serves reads from its local data, which may be stale. ZooKeeper guarantees ordering: a session gets read-your-writes and monotonic reads, even if it moves to another server. A server that loses contact with the leader closes its connections, so clients on the minority side of a network partition cannot even read.",
    sites: 3,
    cluster: {
      mode: "consensus",
      detector: { heartbeatMs: 500, timeoutMs: 3000 },
      raft: { preVote: true, checkQuorum: true, closeAlone: true },
      readFrom: "token",
    },
    driver: { route: "sticky" },
    clients: {
      real: [
        "A client knows all the servers and connects to one. If it gets no response for two thirds of its session timeout (4 to 40 s), it tries the next.",
        "In-flight requests then fail with ConnectionLoss and may or may not have been applied. The library does not retry them.",
      ],
      sources: [
        { of: "Apache ZooKeeper", version: "3.9.5", pages: "ClientCnxn.java" },
        { of: "Apache ZooKeeper", version: "3.10", pages: "sessions" },
      ],
    },
    realParameters: [
      {
        name: "tickTime",
        real: "3000 ms; 2000 in the sample configuration",
        classroom: "detector.heartbeatMs 500",
      },
      {
        name: "syncLimit",
        real: "a server looks for a new leader after 5 ticks (10 s) without contact",
        classroom: "detector.timeoutMs 3000, randomised up to twice that",
      },
      {
        name: "reads",
        real: "served by the connected server; calling sync() first makes it catch up with the leader",
        classroom:
          "readFrom token: served locally once the site has caught up with the session, otherwise by the leader",
      },
      {
        name: "readonlymode.enabled",
        real: "false: a server without a majority also rejects reads",
        classroom: "raft.closeAlone true",
      },
      {
        name: "peerType=observer",
        real: "a full replica that does not vote",
        classroom: "raft.voters: that many sites are voters, starting from the first; the rest are learners",
      },
      { name: "forceSync", real: "yes: flushed to disk before it is acknowledged", classroom: "the same" },
    ],
    leavesOut: [
      "ZooKeeper uses Zab, which immediately elects the server with the latest write; the lab uses Raft.",
      "A clean shutdown closes a real leader's connections, which starts an election at once. Here the others wait for the election timeout.",
      "Session expiry, ephemeral nodes and the locks built on them are not modelled.",
      "Watches and multi-node updates are not modelled.",
      etcdDiskModel,
    ],
    sources: [
      {
        of: "Apache ZooKeeper",
        version: "3.10",
        pages: "consistency guarantees, sessions, configuration parameters",
      },
      { of: "Apache ZooKeeper wiki", readIn: "December 2026", pages: "failure scenarios" },
      { of: "apache/zookeeper", readIn: "January 2027", pages: "Follower.java" },
    ],
    documented: [
      {
        fault: "crash",
        inside: "refused",
        world: "saved",
        text: "The other servers elect a leader, and clients try the next server on their list.",
        sources: zookeeperFailures,
      },
      {
        fault: "isolate",
        inside: "refused",
        world: "saved",
        text: "Without a majority, the server closes all client connections, including those that only read.",
        sources: zookeeperFailures,
      },
      {
        fault: "alone",
        inside: "refused",
        world: "refused",
        text: "One server out of three is not a majority, so it serves no requests.",
        sources: zookeeperFailures,
      },
    ],
  },
  {
    name: "consul",
    title: "Consul, stale reads (the DNS default)",
    shortTitle: "Consul, stale reads",
    paragraph:
      "A majority commits every write, and every server serves reads from its local data, even with no leader. Reads are usually only a few milliseconds stale. During a network partition, the minority side cannot write but keeps serving increasingly stale data. Clients that need fresh reads must request a stronger consistency mode.",
    sites: 3,
    cluster: {
      mode: "consensus",
      detector: { heartbeatMs: 1000, timeoutMs: 5000 },
      raft: { preVote: true, checkQuorum: true, reads: "lease" },
      readFrom: "local",
    },
    driver: { route: "round-robin" },
    clients: {
      real: [
        "A client queries its local agent, which fails over to another server if one does not respond.",
        "By default, DNS responses are not cached (a TTL of 0 s).",
      ],
      sources: [{ of: "Consul documentation", readIn: "December 2026", pages: "architecture, DNS caching" }],
    },
    realParameters: [
      {
        name: "consistency mode",
        real: "stale for DNS (dns_config.allow_stale, since 0.7), default for HTTP",
        classroom:
          "readFrom local; default corresponds to readFrom primary, and consistent adds raft.reads read-index",
      },
      {
        name: "dns_config.max_stale",
        real: "87600h: ten years",
        classroom: "no limit",
      },
      {
        name: "X-Consul-LastContact",
        real: "time since the server last heard from the leader, sent with each HTTP response",
        classroom: "the lab counts stale reads directly",
      },
      {
        name: "raft_multiplier",
        real: "5: an election timeout of 5 s, randomised up to twice that; 1 in production",
        classroom: "detector.timeoutMs 5000",
      },
      {
        name: "rpc_hold_timeout",
        real: "7 s: how long a request waits for a leader",
        classroom: "writeAt forward: until the client times out",
      },
    ],
    leavesOut: [
      "Client agents, which run alongside each application to forward requests and cache responses, are not modelled.",
      noSwitchover("consul operator raft transfer-leader"),
      "On a clean shutdown with consul leave, a real leader first transfers its leadership. Here the others wait for the election timeout.",
      "Health checks, sessions and locks are not modelled.",
      "The lab models one Consul data centre. Each additional one has its own log.",
      etcdDiskModel,
    ],
    sources: [
      {
        of: "Consul documentation",
        readIn: "December 2026",
        pages: "consistency modes, agent configuration (DNS)",
      },
      { of: "hashicorp/consul", readIn: "January 2027", pages: "Server.Leave" },
      { of: "HashiCorp Learn", readIn: "December 2026", pages: "DNS caching" },
    ],
    documented: [
      {
        fault: "crash",
        inside: "refused",
        world: "saved",
        text: "The other servers elect a leader, and agents switch to another server.",
        sources: consulModes,
      },
      {
        fault: "isolate",
        inside: "refused",
        world: "saved",
        text: "A write waits 7 s for a leader and is then rejected (No cluster leader). Stale reads continue.",
        sources: consulModes,
        inLab: { inside: "no answer", why: "Here the write waits until the client times out." },
      },
      {
        fault: "alone",
        inside: "refused",
        world: "refused",
        text: "One server out of three cannot elect a leader, so it serves only stale reads.",
        sources: consulModes,
        inLab: { inside: "no answer", why: "Here the write waits until the client times out." },
      },
    ],
  },
];
