import type { ClusterMode } from "@/lib/protocol/cluster";
import { expectedOf } from "@/lib/scenario/expected/all";
import type { Accident, Expectation } from "@/lib/scenario/expected/expected";
import { presets } from "@/lib/scenario/presets/all";
import type { Preset } from "@/lib/scenario/presets/preset";

/** Something that people choose a system by, and which systems have which answer. */
export type Question = { readonly ask: string; readonly answerOf: (preset: Preset) => string };

export const writers: Readonly<Record<ClusterMode, string>> = {
  "active-passive": "Active-passive: one primary",
  consensus: "Consensus: a majority commits",
  "active-active": "Active-active: every city",
  quorum: "Quorum: leaderless replicas",
  single: "No replication",
};

/** Answers from what an expert expects of each system under six accidents, to which a test holds its miniature. */
function byExpectation(
  answer: (of: (accident: Accident) => Expectation, all: readonly Expectation[]) => string,
): Question["answerOf"] {
  return ({ name }) => {
    const expects = expectedOf(name);
    return expects === undefined ? "" : answer((accident) => expects[accident], Object.values(expects));
  };
}

/** By this one lists are ordered while nobody asks. */
export const whoWrites: Question = {
  ask: "Who accepts writes?",
  answerOf: ({ cluster: { mode } }) => writers[mode],
};

export const questions: readonly Question[] = [
  whoWrites,
  {
    ask: "Can acknowledged writes be lost?",
    answerOf: byExpectation((of, all) => {
      if (all.every(({ lost }) => lost === "no")) return "Not in a crash or partition";
      return of("calm").lost === "no" ? "Yes, in a crash or partition" : "Yes, even without a fault";
    }),
  },
  {
    ask: "Who can write during a partition?",
    answerOf: byExpectation((of) => {
      const [least, most] = of("split").served;
      if (least >= 4) return "Both sides";
      return least === 3 && most === 3 ? "The majority side" : "At most one side, not always the majority";
    }),
  },
];

export type Group = { readonly label: string; readonly presets: readonly Preset[] };

/** Every system under its answer to a question, the answers in the order in which menus show the systems. */
export function groupsBy({ answerOf }: Question): readonly Group[] {
  const groups = new Map<string, Preset[]>();
  for (const preset of presets) {
    const answer = answerOf(preset);
    const group = groups.get(answer);
    if (group === undefined) groups.set(answer, [preset]);
    else group.push(preset);
  }
  return [...groups].map(([label, members]) => ({ label, presets: members }));
}

/** The systems that let the same cities write as this one, and lose writes alike; none for what is no preset. */
export function systemsLike(name: string | null): readonly string[] {
  const own = presets.find((preset) => preset.name === name);
  if (own === undefined) return [];
  const isAlike = (preset: Preset) =>
    questions.slice(0, 2).every(({ answerOf }) => answerOf(preset) === answerOf(own));
  return presets.filter((preset) => preset !== own && isAlike(preset)).map((preset) => preset.name);
}

/** True where every word that somebody typed begins a word of what is known of a system: "post sync", "valkey". */
export function isMeant(typed: string, ...texts: readonly string[]): boolean {
  const words = texts
    .join(" ")
    .toLowerCase()
    .split(/[^\p{L}\p{N}]+/u);
  return typed
    .toLowerCase()
    .split(/[^\p{L}\p{N}]+/u)
    .every((part) => words.some((word) => word.startsWith(part)));
}
