import type { Preset } from "./preset";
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

/** Small stores that other systems ask who leads, and whose readers may be shown the past. */
export const registries: readonly Preset[] = [
  {
    name: "zookeeper",
    title: "Apache ZooKeeper",
    plainly: "ZooKeeper, local reads",
    paragraph:
      "A majority agrees on every write, and any server answers reads from its own data, which may be old. What it promises is order: a session never goes back in time, on another server neither, and sees its own writes. A server that hears no leader closes its connections and serves nobody, so whoever is on the smaller side can not even read.",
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
        "A client knows all servers and is connected to one. After two thirds of its session time-out (4 to 40 s) in silence it tries the next.",
        "What was under way then ends as ConnectionLoss: perhaps done, perhaps not. The library does not ask again.",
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
        real: "5 ticks of silence, 10 s, and a server looks for a new leader",
        classroom: "detector.timeoutMs 3000, then as much again at random",
      },
      {
        name: "reads",
        real: "at the server that the client is connected to; sync() first brings that up to the leader",
        classroom: "readFrom token: here, once it shows what the session has seen, else at the leader",
      },
      {
        name: "readonlymode.enabled",
        real: "false: a server without a majority refuses reads too",
        classroom: "raft.closeAlone true",
      },
      {
        name: "peerType=observer",
        real: "a server that has everything and no vote",
        classroom: "raft.voters: the first so many cities vote, the others learn",
      },
      { name: "forceSync", real: "yes: on the disk before it counts", classroom: "the same" },
    ],
    leavesOut: [
      "ZooKeeper's protocol is Zab, which elects whoever has the latest write at once; here Raft does. What clients can observe is the same.",
      "Sessions that run out, and with them the ephemeral nodes and the locks that are made of them.",
      "Watches, and changes of several nodes at once.",
    ],
    sources: [
      {
        of: "Apache ZooKeeper",
        version: "3.10",
        pages: "consistency guarantees, sessions, configuration parameters",
      },
      { of: "Apache ZooKeeper wiki", readIn: "December 2026", pages: "failure scenarios" },
    ],
    documented: [
      {
        ...{ fault: "crash", inside: "refused", world: "saved" },
        text: "The others elect a leader, and clients try the next server of their list.",
        sources: zookeeperFailures,
      },
      {
        ...{ fault: "isolate", inside: "refused", world: "saved" },
        text: "Without a majority it closes its clients' connections, readers' too.",
        sources: zookeeperFailures,
      },
      {
        ...{ fault: "alone", inside: "refused", world: "refused" },
        text: "One of three serves nobody.",
        sources: zookeeperFailures,
      },
    ],
  },
  {
    name: "consul",
    title: "Consul, stale reads (as its DNS answers)",
    plainly: "Consul, stale reads",
    paragraph:
      "A majority agrees on every write, and every server answers reads from its own data, with a leader or without one. Mostly that is a few milliseconds old. In a cut the smaller side goes on showing what it last heard, older and older, while it can change nothing. Whoever must not read the past asks for another mode.",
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
        "A client asks the agent on its own machine, which turns to another server when one does not answer.",
        "DNS answers are not to be cached (a time to live of 0 s), unless somebody says so.",
      ],
      sources: [{ of: "Consul documentation", readIn: "December 2026", pages: "architecture, DNS caching" }],
    },
    realParameters: [
      {
        name: "consistency mode",
        real: "stale for DNS (dns_config.allow_stale, since 0.7), default for HTTP",
        classroom: "readFrom local; default is readFrom primary, and consistent adds raft.reads read-index",
      },
      {
        name: "dns_config.max_stale",
        real: "87600h: ten years",
        classroom: "no limit",
      },
      {
        name: "X-Consul-LastContact",
        real: "how long ago this server heard the leader, with each HTTP answer",
        classroom: "the lab counts old reads itself",
      },
      {
        name: "raft_multiplier",
        real: "5: a leader is missed after 5 s, then as much again at random; 1 in production",
        classroom: "detector.timeoutMs 5000",
      },
      {
        name: "rpc_hold_timeout",
        real: "7 s: so long a request waits for a leader",
        classroom: "writeAt forward: until the client gives up",
      },
    ],
    leavesOut: [
      "Agents beside each application, which pass requests on and remember answers.",
      "Health checks, sessions and locks.",
      "One data centre of Consul is shown; each further one has a log of its own.",
    ],
    sources: [
      {
        of: "Consul documentation",
        readIn: "December 2026",
        pages: "consistency modes, agent configuration (DNS)",
      },
      { of: "HashiCorp Learn", readIn: "December 2026", pages: "DNS caching" },
    ],
    documented: [
      {
        ...{ fault: "crash", inside: "refused", world: "saved" },
        text: "The others elect a leader; agents turn to another server.",
        sources: consulModes,
      },
      {
        ...{ fault: "isolate", inside: "refused", world: "saved" },
        text: "A write waits 7 s for a leader and is then refused (No cluster leader). Stale reads go on.",
        sources: consulModes,
        inLab: { inside: "no answer", why: "Here it waits until its client gives up." },
      },
      {
        ...{ fault: "alone", inside: "refused", world: "refused" },
        text: "One of three has no leader, and answers stale reads only.",
        sources: consulModes,
        inLab: { inside: "no answer", why: "Here it waits until its client gives up." },
      },
    ],
  },
];
