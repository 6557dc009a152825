/** A sentence that several authors edit offline. */

import { sentenceKey } from "../../../protocol/lab/sentence";
import { takeawayFor } from "../../glossary/glossary";
import type { LibraryAct } from "./parts";

/** The lab's own client writes the sentence, so that it does not count as a student's edit. */
const editOffline = (text: string): LibraryAct["break"] => [
  { do: "op", site: "$many", session: "edge-0", op: { f: "insert", key: sentenceKey, at: 0, text } },
  { afterMs: 3000, do: "isolate", site: "$all", byHand: { withinMs: 30_000 } },
  { do: "heal", byHand: { withinMs: 45_000 } },
];

const adjectives =
  "nervous giant polite frozen stolen square haunted secret floating sleepy rusty famous spicy tiny burnt noisy royal purple";

const characterIds = "This CRDT gives every typed character an id of its own.";

export const manyAuthors: LibraryAct = {
  id: "offline-text",
  title: "One sentence, many authors",
  terms: [takeawayFor("crdt"), takeawayFor("lww")],
  figures: ["edits-kept"],
  picture: "text",
  cluster: { mode: "active-active", merge: "crdt" },
  cities: 6,
  task: { do: "edit", ask: "Add one word.", words: adjectives.split(" "), apartMs: 30_000 },
  say: {
    predict:
      "Up to six of you will edit one sentence offline. It is stored in Yjs, a CRDT: a data type that merges concurrent edits.",
    break:
      "Each author has a copy of the sentence. Once you are offline, add one word. Nobody else can see it yet.",
    see: "The phones are exchanging their edits. Each merges them twice: with last-write-wins, and with Yjs.",
    explain:
      "Last-write-wins keeps the newest copy of the whole sentence. Yjs merges the edits, and each word stays where it was put.",
  },
  premises: ["Every author edits a copy of the same sentence.", characterIds],
  predict: {
    ask: "Each author adds a word, offline. How many words does the CRDT keep?",
    answers: ["All of them", "Only the newest", "None: it reports a conflict"],
    truth: { metric: "lostShare", upTo: [0, 0.999, 1] },
    whyNot: ["", "That is what last-write-wins does.", "A CRDT merges without asking anybody."],
  },
  break: editOffline("The robot ate a pizza in the library."),
  harmless: true,
  seeMs: 3000,
  result: "merge",
  takeaway: takeawayFor("sequence-crdt"),
  row: { label: "Words that the CRDT kept", figure: "edits-kept" },
  expect: [
    { metric: "lostShare", equals: 0 },
    { check: "convergence", verdict: "holds" },
  ],
};

export const sameTypo: LibraryAct = {
  ...manyAuthors,
  id: "same-typo",
  title: "Everybody fixes one typo",
  terms: undefined,
  figures: ["merged-word"],
  cities: 3,
  task: { do: "edit", ask: "Fix the typo.", typo: "libary", words: ["library"], apartMs: 15_000 },
  say: {
    ...manyAuthors.say,
    predict:
      "This sentence has a typo. Two or three of you will go offline, and each will make the same correction.",
    break: "Once you are offline, add the missing letter. You cannot see whether anybody else has fixed it.",
    explain:
      "Yjs kept every correction. All replicas agree, and all are wrong. Here last-write-wins gives the better result.",
  },
  premises: ["Every author inserts the same fix into their own copy.", characterIds],
  predict: {
    ask: "Each author corrects “libary”, offline. What does the CRDT make of it?",
    answers: ["libary: the edits cancel out", "library", "librrary, or worse"],
    truth: { metric: "editsKept", upTo: [0, 1, 1000] },
    whyNot: ["One insertion never undoes another.", "Each “r” has its own id, so none is a duplicate.", ""],
  },
  break: editOffline("Meet me in the libary."),
  harmless: false,
  takeaway: takeawayFor("semantic-conflict"),
  row: { label: "“libary”, once every author had fixed it", figure: "merged-word" },
  expect: [
    { metric: "editsKept", atLeast: 2 },
    { check: "convergence", verdict: "holds" },
  ],
};
