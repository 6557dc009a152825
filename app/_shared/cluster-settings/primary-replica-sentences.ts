import type { City } from "@/lib/cluster/presets/cities";
import type { Cluster, ClusterPatch } from "@/lib/protocol/cluster";
import { primaryTerm } from "@/lib/protocol/primary-term";
import {
  type ClusterContext,
  choicePhrase,
  count,
  durationPhrase,
  type Phrase,
  type Sentence,
} from "./phrase";
import { route } from "./shared-phrases";

const synchronousAcks: readonly Cluster["ack"][] = ["remote-write", "sync", "remote-apply"];

/** The acknowledgement policy. Synchronous options cover one replica, a majority, all, and the current count. */
function ack({ cluster, sites }: ClusterContext): Phrase {
  const replicaCount = Math.max(1, sites.length - 1);
  const majority = Math.floor(replicaCount / 2) + 1;
  const isSynchronous = synchronousAcks.includes(cluster.ack);
  const { rule, count } = cluster.sync;
  const isAll = isSynchronous && rule === "all";
  const numbers = [...new Set([1, majority, replicaCount, ...(isSynchronous && !isAll ? [count] : [])])].sort(
    (a, b) => a - b,
  );
  const labelOf = (number: number) => {
    if (number === 1) return replicaCount === 1 ? "the replica has it (sync)" : "one replica has it (sync)";
    if (number === replicaCount) return "every replica has it";
    return number === majority ? "a majority of replicas have it" : `${number} replicas have it`;
  };
  return choicePhrase("When is a write acknowledged?", [
    ["the primary has it in memory", { ack: "off" }],
    ["the primary has it (async)", { ack: "async" }],
    ["one replica has it or times out (semi-sync)", { ack: "semi" }],
    ...numbers.map((number): [string, ClusterPatch] => [
      labelOf(number),
      {
        ack: isSynchronous ? cluster.ack : "sync",
        sync: isAll
          ? number === replicaCount
            ? { rule }
            : { rule: "first", count: number }
          : { count: number },
      },
    ]),
  ]);
}

export function readFrom({ mode, readFrom }: Cluster): Phrase {
  const lag = typeof readFrom === "object" && "maxLagOps" in readFrom ? readFrom.maxLagOps : 20;
  const pin = typeof readFrom === "object" && "pinMs" in readFrom ? readFrom.pinMs : 2000;
  return choicePhrase("Where are reads served?", [
    ["serve reads", { readFrom: "local" }],
    [`leave reads to the ${primaryTerm(mode)}`, { readFrom: "primary" }],
    ["serve reads after catching up with the session", { readFrom: "token" }],
    [`serve reads if at most ${lag} writes behind`, { readFrom: { maxLagOps: lag } }],
    [`serve reads except for ${pin / 1000} s after a client writes`, { readFrom: { pinMs: pin } }],
  ]);
}

/** The numeric parameter of the `readFrom` policy, if it has one. */
export function readFromAmount({ mode, readFrom }: Cluster): Sentence {
  if (typeof readFrom !== "object") return [];
  return "maxLagOps" in readFrom
    ? [
        "The maximum replication lag for reads is ",
        count(
          "What is the maximum replication lag?",
          readFrom.maxLagOps,
          [0, 10_000],
          "writes",
          (maxLagOps) => ({
            readFrom: { maxLagOps },
          }),
        ),
        " writes.",
      ]
    : [
        `After writing, a client reads from the ${primaryTerm(mode)} for `,
        durationPhrase(
          "How long are reads pinned?",
          readFrom.pinMs,
          [0, 60_000],
          [1000, 2000, 5000],
          (pinMs) => ({
            readFrom: { pinMs },
          }),
        ),
        ".",
      ];
}

export const writeAt = choicePhrase("How do replicas handle writes?", [
  ["forward writes", { writeAt: "forward" }],
  ["redirect writes", { writeAt: "redirect" }],
  ["reject writes", { writeAt: "reject" }],
]);

const failover = choicePhrase("Who decides on failover?", [
  ["the coordinator", { failover: "lease" }],
  ["the monitors", { failover: "votes" }],
  ["an orchestrator", { failover: "topology" }],
  ["each replica", { failover: "peer" }],
  ["the cloud provider", { failover: "managed" }],
  ["an operator", { failover: "manual" }],
  ["nobody", { failover: "none" }],
]);

/** The rest of the failover sentence, by who decides. */
const failoverEndings: Readonly<Record<Cluster["failover"], string>> = {
  lease: " promotes the most up-to-date replica.",
  votes: " vote to promote the most up-to-date replica.",
  topology: " promotes the most up-to-date replica.",
  peer: " can promote itself, in priority order.",
  managed: " promotes the most up-to-date replica.",
  manual: " promotes a replica manually.",
  none: " takes over.",
  raft: " promotes the most up-to-date replica.",
};

function fencing({ fencing }: Cluster): Phrase {
  return {
    kind: "several",
    title: "How is the old primary fenced?",
    none: "no fencing",
    separator: " and ",
    chosen: fencing,
    options: [
      { value: "lease-request", text: "its lease" },
      { value: "lease-tick", text: "a periodic lease check" },
      { value: "epoch", text: "epoch numbers" },
      { value: "token", text: "a fencing token on shared storage" },
      { value: "router", text: "the router" },
      { value: "stonith", text: "powering it off (STONITH)" },
      { value: "majority", text: "losing the monitor majority" },
    ],
    patch: (values) => ({ fencing: values as Cluster["fencing"] }),
  };
}

const rejoin = choicePhrase("How does the old primary rejoin?", [
  ["rewinds its log", { rejoin: "rewind" }],
  ["waits for an operator", { rejoin: "follow" }],
  ["rebuilds from a snapshot", { rejoin: "reinit" }],
  ["discards all its data", { rejoin: "discard" }],
]);

const failback = choicePhrase("Is failback automatic?", [
  ["stays a replica", { failback: "manual" }],
  ["becomes primary again (failback)", { failback: "preempt" }],
]);

/** A cascading topology: each replica streams from the previous one, so the primary feeds only the first. */
function chainOf(sites: readonly City[]): Record<string, string | null> {
  return Object.fromEntries(sites.slice(1).map(({ id }, i) => [id, i === 0 ? null : (sites[i]?.id ?? null)]));
}

function topologyPhrase({ sites }: ClusterContext): Phrase {
  const star = Object.fromEntries(sites.slice(1).map(({ id }) => [id, null]));
  return choicePhrase("What is the replication topology?", [
    ["the primary", { upstream: star }],
    ["each other, in a chain", { upstream: chainOf(sites) as ClusterPatch["upstream"] }],
  ]);
}

export const detectorPhrases = ({ detector: { heartbeatMs, timeoutMs } }: Cluster) =>
  [
    durationPhrase(
      "What is the heartbeat interval?",
      heartbeatMs,
      [100, 10_000],
      [200, 500, 1000, 2000],
      (ms) => ({
        detector: { heartbeatMs: ms },
      }),
    ),
    durationPhrase(
      "What is the failure timeout?",
      timeoutMs,
      [800, 60_000],
      [1000, 3000, 10_000, 30_000],
      (ms) => ({
        detector: { timeoutMs: ms },
      }),
    ),
  ] as const;

/** Editable sentences for a primary-replica cluster. */
export function activePassive(context: ClusterContext): readonly Sentence[] {
  const { cluster } = context;
  const [heartbeat, timeout] = detectorPhrases(cluster);
  const aftermath: Sentence =
    cluster.failover === "none"
      ? []
      : [
          cluster.fencing.length === 0 ? " The old primary has " : " The old primary is fenced by ",
          fencing(cluster),
          ". When it rejoins, it ",
          rejoin,
          " and ",
          failback,
          ".",
        ];
  return [
    ["A write is acknowledged once ", ack(context), "."],
    ["Replicas ", readFrom(cluster), " and ", writeAt, "."],
    [
      "The heartbeat interval is ",
      heartbeat,
      " and the failure timeout is ",
      timeout,
      ". If the primary fails, ",
      failover,
      failoverEndings[cluster.failover],
      ...aftermath,
    ],
    ["Replicas stream from ", topologyPhrase(context), ". Clients connect to ", route(cluster), "."],
  ];
}

/** Advanced primary-replica settings. */
export function activePassiveAdvanced(context: ClusterContext): readonly Sentence[] {
  const { cluster, sites } = context;
  const replicaCount = Math.max(1, sites.length - 1);
  return [
    ...(synchronousAcks.includes(cluster.ack) ? syncSentences : []),
    readFromAmount(cluster),
    ["Replicas are ", standby, ". Failures are detected by ", detectorKind, "."],
    guardSentence(cluster, replicaCount),
    ...(sites.length > 2 ? [readOnlySentence(context)] : []),
    cluster.failover === "votes" ? monitorSentence(cluster, sites.length) : [],
    cluster.failover === "lease" ? storeSentence(context) : [],
    ...(sites.length > 2 ? upstreamSentences(context) : []),
  ];
}

const syncSentences: readonly Sentence[] = [
  [
    "A replica confirms a write once it is ",
    choicePhrase("When does a replica confirm a write?", [
      ["received", { ack: "remote-write" }],
      ["flushed to disk", { ack: "sync" }],
      ["applied and visible to readers", { ack: "remote-apply" }],
    ]),
    ". The primary waits for ",
    choicePhrase("Which replicas are synchronous?", [
      ["the first healthy replicas", { sync: { rule: "first" } }],
      ["whichever replicas respond first", { sync: { rule: "any" } }],
      ["all in-sync replicas", { sync: { rule: "all" } }],
    ]),
    ". If too few are available, a write ",
    choicePhrase("What if too few replicas are available?", [
      // The client sees a timeout, and the write may still be committed later.
      ["blocks and may time out", { sync: { strict: true } }],
      ["is acknowledged by the primary alone", { sync: { strict: false } }],
    ]),
    ".",
  ],
  [
    "If no surviving replica has every acknowledged write, ",
    choicePhrase("Is unclean failover allowed?", [
      ["failover waits for one to return", { sync: { unclean: false } }],
      ["a stale replica is promoted and writes are lost", { sync: { unclean: true } }],
    ]),
    ".",
  ],
];

const standby = choicePhrase("Are standbys hot, warm or cold?", [
  ["hot standbys (ready immediately)", { standby: "hot" }],
  ["warm standbys (up to date, but serving no reads)", { standby: "warm" }],
  ["cold standbys (restored from archives)", { standby: "cold" }],
]);

const detectorKind = choicePhrase("How are failures detected?", [
  ["a fixed timeout", { detector: { kind: "fixed" } }],
  ["a phi accrual detector (Akka)", { detector: { kind: "phi" } }],
  ["a phi accrual detector (Cassandra)", { detector: { kind: "phi-exponential" } }],
  ["lease expiry", { detector: { kind: "lease" } }],
  ["polling the replicas", { detector: { kind: "topology" } }],
  ["the monitors", { detector: { kind: "monitors" } }],
]);

function guardSentence({ guard }: Cluster, replicaCount: number): Sentence {
  const replicas = count(
    "How many replicas must be connected?",
    guard.replicas,
    [0, Math.min(11, replicaCount)],
    "replicas",
    (n) => ({ guard: { replicas: n } }),
  );
  const within = durationPhrase(
    "How recently must they have responded?",
    guard.maxLagMs,
    [0, 3_600_000],
    [1000, 3000, 10_000],
    (maxLagMs) => ({ guard: { maxLagMs } }),
  );
  return guard.replicas === 0
    ? ["To accept writes, the primary needs ", replicas, " connected replicas."]
    : [
        "To accept writes, the primary needs ",
        replicas,
        " of its replicas to have responded within ",
        within,
        ".",
      ];
}

function readOnlySentence({ cluster, sites }: ClusterContext): Sentence {
  const promotable = Math.min(cluster.mayLead ?? sites.length, sites.length);
  return [
    "The first ",
    count("How many sites can be promoted?", promotable, [1, sites.length], "sites", (mayLead) => ({
      mayLead,
    })),
    promotable < sites.length
      ? " of the sites can become primary. The rest are asynchronous read replicas."
      : " sites (all of them) can become primary.",
  ];
}

function monitorSentence({ monitors }: Cluster, sites: number): Sentence {
  const maxMonitors = Math.min(12, sites);
  return [
    "The first ",
    count("How many sites run a monitor?", monitors.count, [1, maxMonitors], "monitors", (n) => ({
      monitors: { count: n },
    })),
    " of the sites run monitors. It takes ",
    count("What is the monitor quorum?", monitors.quorum, [1, maxMonitors], "monitors", (n) => ({
      monitors: { quorum: n },
    })),
    " of them to declare the primary dead, and ",
    choicePhrase("Who authorises a failover?", [
      ["a majority of all monitors", { monitors: { majority: true } }],
      ["the same quorum", { monitors: { majority: false } }],
    ]),
    " to authorise a failover.",
  ];
}

function storeSentence({ cluster, sites }: ClusterContext): Sentence {
  const members = (n: number) => sites.slice(0, n).map(({ id }) => id);
  const sizes = [3, 5, 7].filter((n) => n <= sites.length);
  const present = cluster.store.members.length;
  const isUsual = present === 0 || sizes.some((n) => members(n).join() === cluster.store.members.join());
  return [
    "Leases are stored on ",
    choicePhrase("Where are leases stored?", [
      ["the coordinator", { store: { members: [] } }],
      ...sizes.map((n): [string, ClusterPatch] => [
        `a majority of the first ${n} sites`,
        { store: { members: members(n) } },
      ]),
      ...(isUsual
        ? []
        : [[`a majority of ${present} sites`, { store: { members: cluster.store.members } }] as const]),
    ]),
    ". A primary that cannot reach the lease store ",
    choicePhrase("What if the lease store is unreachable?", [
      ["steps down", { store: { failsafe: false } }],
      ["continues while every site confirms it (failsafe)", { store: { failsafe: true } }],
    ]),
    ".",
  ];
}

/** One sentence per replica for choosing its upstream. */
function upstreamSentences({ cluster, sites }: ClusterContext): readonly Sentence[] {
  return sites
    .slice(1)
    .map(({ id, city }) => [
      `${city} replicates from `,
      choicePhrase(`Where does ${city} replicate from?`, [
        ["the primary", { upstream: { ...cluster.upstream, [id]: null } }],
        ...sites
          .filter((other) => other.id !== id)
          .map((other): [string, ClusterPatch] => [
            other.city,
            { upstream: { ...cluster.upstream, [id]: other.id } },
          ]),
      ]),
      ".",
    ]);
}
