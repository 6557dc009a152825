import { unreachable } from "@/lib/kernel/assert";
import type { Cluster } from "@/lib/protocol/cluster";
import { voiceOf } from "@/lib/scenario/presets/voices";
import { settingsOf, systemOf } from "@/lib/scenario/system-of";
import { activeActive, activeActiveFinePrint, quorum, quorumFinePrint } from "./many-writers";
import { activePassive, activePassiveFinePrint, pace, readFrom, readFromAmount, writeAt } from "./one-leader";
import { count, one, type Sentence, type Subject } from "./phrase";
import { route, routeFinePrint } from "./shared-phrases";

/** A configuration as sentences, split into main and advanced settings. */
export type Reading = { readonly main: readonly Sentence[]; readonly finePrint: readonly Sentence[] };

/** Describes a cluster as editable sentences. Every setting that applies to its mode appears as a phrase. */
export function readAloud(subject: Subject): Reading {
  const { main, finePrint } = ofMode(subject);
  const told = (sentences: readonly Sentence[]) => sentences.filter((sentence) => sentence.length > 0);
  return {
    main: told([...main, inItsWords(subject.cluster)]),
    finePrint: told([...finePrint, routeFinePrint(subject.cluster)]),
  };
}

/** The vendor's names for the settings: "In PostgreSQL terms, synchronous_commit is on." */
function inItsWords(cluster: Cluster): Sentence {
  const system = systemOf(cluster);
  const known = settingsOf(system);
  const speaker = voiceOf(system)?.speaker;
  if (known.length === 0 || speaker === undefined) return [];
  return known.flatMap(({ name, values }, i): Sentence => {
    const joint = i === 0 ? `In ${speaker} terms, ` : i === known.length - 1 ? " and " : ", ";
    const answers = values.map(({ value, patch }) => ({ text: value, patch }));
    const phrase = { kind: "one", ask: `What is ${name} set to?`, answers, isVerbatim: true } as const;
    return [`${joint}${name} is `, phrase, ...(i === known.length - 1 ? ["."] : [])];
  });
}

function ofMode(subject: Subject): Reading {
  const { cluster } = subject;
  switch (cluster.mode) {
    case "single":
      return { main: single(cluster), finePrint: [] };
    case "active-passive":
      return { main: activePassive(subject), finePrint: activePassiveFinePrint(subject) };
    case "consensus":
      return { main: consensus(subject), finePrint: consensusFinePrint(cluster) };
    case "active-active":
      return { main: activeActive(subject), finePrint: activeActiveFinePrint(subject) };
    case "quorum":
      return { main: quorum(subject), finePrint: quorumFinePrint(subject) };
    default:
      return unreachable(cluster.mode);
  }
}

function single(cluster: Cluster): readonly Sentence[] {
  const [heartbeat, timeout] = pace(cluster);
  return [
    ["One city stores all the data. The others are its clients."],
    [
      "A write is acknowledged once it is ",
      one("When is a write acknowledged?", [
        ["in memory", { ack: "off" }],
        ["flushed to disk", { ack: "async" }],
      ]),
      ".",
    ],
    [
      "The heartbeat interval is ",
      heartbeat,
      " and the failure timeout is ",
      timeout,
      ". If the server fails, nobody can write until it recovers.",
    ],
    ["Clients connect to ", route(cluster), "."],
  ];
}

function consensus({ cluster, sites }: Subject): readonly Sentence[] {
  const [heartbeat, timeout] = pace(cluster);
  const voters = Math.min(cluster.raft.voters ?? sites.length, sites.length);
  return [
    [
      "A write is acknowledged once a majority of the ",
      count("How many cities are voters?", voters, [1, sites.length], "voters", (voters) => ({
        raft: { voters },
      })),
      voters < sites.length
        ? " voting cities have it. The others are non-voting learners."
        : " cities have it.",
    ],
    ["Followers ", readFrom(cluster), " and ", writeAt, "."],
    [
      "The leader sends a heartbeat every ",
      heartbeat,
      ". Followers start an election after ",
      timeout,
      " without one. A leader that cannot reach a majority ",
      one("What if the leader loses its majority?", [
        ["steps down", { raft: { checkQuorum: true } }],
        ["remains leader", { raft: { checkQuorum: false } }],
      ]),
      ".",
    ],
    ["Clients connect to ", route(cluster), "."],
  ];
}

function consensusFinePrint(cluster: Cluster): readonly Sentence[] {
  return [
    [
      "Before serving a read, the leader ",
      one("How does the leader validate reads?", [
        ["checks with a majority (ReadIndex)", { raft: { reads: "read-index" } }],
        ["checks its lease", { raft: { reads: "lease" } }],
      ]),
      ". A candidate ",
      one("How does an election begin?", [
        ["first checks that it could win (pre-vote)", { raft: { preVote: true } }],
        ["starts an election immediately", { raft: { preVote: false } }],
      ]),
      ".",
    ],
    [
      "A follower that cannot reach a leader ",
      one("What if a follower has no leader?", [
        ["keeps serving local reads, if enabled", { raft: { closeAlone: false } }],
        ["rejects all requests", { raft: { closeAlone: true } }],
      ]),
      ".",
    ],
    readFromAmount(cluster),
  ];
}
