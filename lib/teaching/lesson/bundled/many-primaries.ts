import { takeawayFor } from "../../glossary/glossary";
import { oneOwner, seats } from "../acts/booking";
import { oneCart, tentIsBack, tentStaysOut } from "../acts/carts";
import { definitions } from "../acts/definitions";
import { runYourMerge, yourMerge } from "../acts/own-merge";
import { hybridClocks, oldPrice, versionVectors } from "../acts/prices";
import { bundle, measured } from "./bundled-lesson";

const group = "Many primaries";

const clocks = bundle({
  id: "clocks",
  group,
  title: "Clocks and last-write-wins",
  line: "Clock skew, hybrid clocks, version vectors",
  opening: "Two sites change the same price. Which write was the last?",
  conclusion: "Clocks cannot tell. Record what each write had seen, and keep both if neither saw the other.",
  topics: ["Clock skew", "Last-write-wins", "Hybrid logical clock", "Version vector", "Siblings"],
  objectives: [
    "Explain how clock skew makes last-write-wins discard newer data.",
    "Describe how a hybrid logical clock preserves causal order.",
    "Compare two version vectors to tell whether two writes were concurrent.",
  ],
  acts: [
    { act: oldPrice, terms: [definitions.activeActive, takeawayFor("lww")] },
    { act: hybridClocks },
    { act: versionVectors, terms: [takeawayFor("network-partition")] },
  ],
});

const carts = bundle({
  id: "carts",
  group,
  title: "Conflicts and CRDTs",
  line: "Double booking, carts, deleted items that return",
  opening: "Both sides of a partition keep writing. Can we always merge their writes?",
  conclusion: "A cart can be merged. A seat cannot: the sites must agree before they sell it.",
  topics: [
    "Write conflict",
    "Lost update",
    "Last-write-wins",
    "CRDT",
    "Tombstone",
    "Consensus",
    "Eventual consistency",
  ],
  objectives: [
    "Tell conflicts that can be merged from those that need coordination.",
    "Explain why a deleted item can reappear, and how a CRDT set prevents it.",
  ],
  acts: [
    { act: seats, terms: [definitions.activeActive, takeawayFor("network-partition")] },
    { act: oneOwner },
    { act: oneCart },
    { act: tentIsBack },
    { act: tentStaysOut },
  ],
});

const ownMerge = bundle({
  id: "write-your-own-merge",
  group,
  title: "Write your own merge",
  line: "Conflict resolution in JavaScript, run on every replica",
  opening: "Two versions of a cart conflict. Can you merge them better than a timestamp does?",
  conclusion: "Yes, if you compare both with the cart that they started from.",
  summary: {
    columns: ["The same two carts"],
    rows: [
      { label: "Last-write-wins", cells: measured(runYourMerge, "merged-lww") },
      { label: "A merge function", cells: measured(runYourMerge, "merged-own") },
    ],
  },
  topics: ["Conflict resolution", "Three-way merge", "Last-write-wins", "Eventual consistency"],
  objectives: [
    "Write a three-way merge that preserves additions and removals.",
    "Explain why every replica must get the same result from a merge.",
  ],
  acts: [
    { act: oneCart, terms: [definitions.activeActive, takeawayFor("network-partition")] },
    { act: yourMerge },
    { act: runYourMerge, terms: [takeawayFor("crdt")] },
  ],
});

export const manyPrimaries = [clocks, carts, ownMerge];
