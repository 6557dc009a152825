import { type Mutant, mutateConfig, mutateMessages } from "./plant";

export const quorumMutants: readonly Mutant[] = [
  {
    bug: "a read returns the first replica's response",
    rule: "E165",
    row: "quorum R+W>N",
    breaks: "regular",
    machines: mutateConfig((cluster) => ({ ...cluster, quorum: { ...cluster.quorum, r: 1 } })),
  },
  {
    bug: "an owner acknowledges a write without storing it",
    rule: "E162",
    row: "quorum R+W>N",
    breaks: "regular",
    machines: mutateMessages("quorum-write", (message) =>
      message.request === null ? message : { ...message, versions: [] },
    ),
  },
  {
    bug: "one site takes the earlier of two versions for the later",
    rule: "E166",
    row: "quorum R+W>N",
    breaks: "strong-convergence",
    drags: ["settles", "convergence", "regular", "none-erased", "accounted"],
    machines: mutateMessages("quorum-write", (message, { identity }) => ({
      ...message,
      versions: message.versions.map((version) =>
        identity.site === "pune" ? { ...version, stamp: 10 ** 13 - version.stamp } : version,
      ),
    })),
  },
];
