import type { SiteId } from "../../../lib/protocol/ids";
import {
  type Mutant,
  mutateConfig,
  mutateEngines,
  mutateInputs,
  mutateMessages,
  mutateOutputs,
} from "./plant";

/** In the row with learners, the swarm's first three sites are the voters. */
const voters = ["mumbai", "pune", "frankfurt"] as SiteId[];

export const consensusMutants: readonly Mutant[] = [
  {
    bug: "a voter grants every vote request",
    rule: "E111",
    row: "consensus",
    breaks: "election-safety",
    drags: [
      "one-acknowledging-primary",
      "log-matching",
      "settles",
      "convergence",
      "linearizable",
      "no-acked-loss",
      "loss-is-told",
    ],
    machines: mutateOutputs((output) =>
      output.type === "send" && output.message.type === "vote" && !output.message.trial
        ? { ...output, message: { ...output.message, granted: true } }
        : output,
    ),
  },
  {
    bug: "a voter ignores the length of the candidate's log",
    rule: "E111",
    row: "consensus",
    breaks: "no-acked-loss",
    drags: ["linearizable"],
    machines: mutateMessages("vote-request", (message) => ({
      ...message,
      end: { epoch: message.epoch, lsn: Number.MAX_SAFE_INTEGER },
    })),
  },
  {
    bug: "a restart forgets entries that it has acknowledged",
    rule: "E123",
    row: "consensus",
    breaks: "no-acked-loss",
    drags: ["linearizable", "log-matching", "settles", "convergence", "loss-is-told"],
    faults: ["crash", "slow-disk"],
    machines: mutateInputs((input) =>
      input.type === "start"
        ? { ...input, journal: input.journal.filter(({ type }) => type !== "consensus-entry") }
        : input,
    ),
  },
  {
    bug: "a leader serves reads without confirming its leadership",
    rule: "E116",
    row: "consensus",
    breaks: "linearizable",
    machines: mutateConfig((cluster) => ({
      ...cluster,
      raft: { ...cluster.raft, reads: "lease", checkQuorum: false },
    })),
  },
  {
    bug: "a learner's acknowledgement counts for the majority, as if a voter had sent it",
    rule: "E126",
    row: "consensus with learners",
    breaks: "no-acked-loss",
    drags: ["linearizable"],
    machines: mutateEngines((engine) => (input) => {
      const outputs = engine.step(input);
      if (input.type !== "message" || input.message.type !== "entries-reply") return outputs;
      const other = voters.find((site) => site !== engine.snapshot().site);
      if (voters.includes(input.from) || other === undefined) return outputs;
      return [...outputs, ...engine.step({ ...input, from: other })];
    }),
  },
];
