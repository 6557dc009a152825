import { settingsOf, systemOf } from "@/lib/cluster/presets/system-of";
import { vendorErrorsOf } from "@/lib/cluster/presets/vendor-errors";
import { unreachable } from "@/lib/kernel/assert";
import type { Cluster } from "@/lib/protocol/cluster";
import { capacityAdvanced, capacitySentence } from "./capacity-sentences";
import { activeActive, activeActiveAdvanced, quorum, quorumAdvanced } from "./leaderless-sentences";
import { type ClusterContext, choicePhrase, count, type Sentence } from "./phrase";
import {
  activePassive,
  activePassiveAdvanced,
  detectorPhrases,
  readFrom,
  readFromAmount,
  writeAt,
} from "./primary-replica-sentences";
import { route, routeAdvanced } from "./shared-phrases";

/** A configuration as sentences, split into main and advanced settings. */
type ClusterSentences = {
  readonly main: readonly Sentence[];
  readonly advanced: readonly Sentence[];
};

/** Describes a cluster as editable sentences. Every setting that applies to its mode appears as a phrase. */
export function clusterSentencesOf(
  context: ClusterContext,
  { isCapacityFixed = false } = {},
): ClusterSentences {
  const { main, advanced } = sentencesForMode(context);
  const nonEmpty = (sentences: readonly Sentence[]) => sentences.filter((sentence) => sentence.length > 0);
  return {
    main: nonEmpty([
      ...main,
      vendorSettingsSentence(context.cluster),
      isCapacityFixed ? [] : capacitySentence(context.cluster),
    ]),
    advanced: nonEmpty([
      ...advanced,
      context.cluster.mode === "single" ? [] : newDisk,
      routeAdvanced(context.cluster),
      isCapacityFixed ? [] : capacityAdvanced(context.cluster),
    ]),
  };
}

const newDisk: Sentence = [
  "A site with a new, empty disk ",
  choicePhrase("When does an empty site take part?", [
    ["first copies the data", { trustEmptyDisk: false }],
    ["takes part at once", { trustEmptyDisk: true }],
  ]),
  ".",
];

/** The vendor's names for the settings: "In PostgreSQL terms, synchronous_commit is on." */
function vendorSettingsSentence(cluster: Cluster): Sentence {
  const system = systemOf(cluster);
  const settings = settingsOf(system);
  const product = vendorErrorsOf(system)?.product;
  if (settings.length === 0 || product === undefined) return [];
  return settings.flatMap(({ name, values }, i): Sentence => {
    const separator = i === 0 ? `In ${product} terms, ` : i === settings.length - 1 ? " and " : ", ";
    const answers = values.map(({ value, patch }) => ({ text: value, patch }));
    const phrase = { kind: "one", title: `What is ${name} set to?`, answers, isVerbatim: true } as const;
    return [`${separator}${name} is `, phrase, ...(i === settings.length - 1 ? ["."] : [])];
  });
}

function sentencesForMode(context: ClusterContext): ClusterSentences {
  const { cluster } = context;
  switch (cluster.mode) {
    case "single":
      return { main: single(cluster), advanced: [] };
    case "active-passive":
      return { main: activePassive(context), advanced: activePassiveAdvanced(context) };
    case "consensus":
      return { main: consensus(context), advanced: consensusAdvanced(cluster) };
    case "active-active":
      return { main: activeActive(context), advanced: activeActiveAdvanced(context) };
    case "quorum":
      return { main: quorum(context), advanced: quorumAdvanced(context) };
    default:
      return unreachable(cluster.mode);
  }
}

function single(cluster: Cluster): readonly Sentence[] {
  const [heartbeat, timeout] = detectorPhrases(cluster);
  return [
    ["One site stores all the data. The others are its clients."],
    [
      "A write is acknowledged once it is ",
      choicePhrase("When is a write acknowledged?", [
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

function consensus({ cluster, sites }: ClusterContext): readonly Sentence[] {
  const [heartbeat, timeout] = detectorPhrases(cluster);
  const voters = Math.min(cluster.raft.voters ?? sites.length, sites.length);
  return [
    [
      "A write is acknowledged once a majority of the ",
      count("How many sites are voters?", voters, [1, sites.length], "voters", (voters) => ({
        raft: { voters },
      })),
      voters < sites.length
        ? " voting sites have it. The others are non-voting learners."
        : " sites have it.",
    ],
    ["Followers ", readFrom(cluster), " and ", writeAt, "."],
    [
      "The leader sends a heartbeat every ",
      heartbeat,
      ". Followers start an election after ",
      timeout,
      " without one. A leader that cannot reach a majority ",
      choicePhrase("What if the leader loses its majority?", [
        ["steps down", { raft: { checkQuorum: true } }],
        ["remains leader", { raft: { checkQuorum: false } }],
      ]),
      ".",
    ],
    ["Clients connect to ", route(cluster), "."],
  ];
}

function consensusAdvanced(cluster: Cluster): readonly Sentence[] {
  return [
    [
      "Before serving a read, the leader ",
      choicePhrase("How does the leader validate reads?", [
        ["checks with a majority (ReadIndex)", { raft: { reads: "read-index" } }],
        ["checks its lease", { raft: { reads: "lease" } }],
      ]),
      ". A candidate ",
      choicePhrase("How does an election begin?", [
        ["first checks that it could win (pre-vote)", { raft: { preVote: true } }],
        ["starts an election immediately", { raft: { preVote: false } }],
      ]),
      ".",
    ],
    [
      "A follower that cannot reach a leader ",
      choicePhrase("What if a follower has no leader?", [
        ["keeps serving local reads, if enabled", { raft: { closeAlone: false } }],
        ["rejects all requests", { raft: { closeAlone: true } }],
      ]),
      ".",
    ],
    readFromAmount(cluster),
  ];
}
