import { type ActInput, type BundledLesson, onceBegun } from "./bundled-lesson";

const cartCut: Pick<ActInput, "break" | "seeMs" | "result"> = {
  break: [{ ...onceBegun, do: "partition", groups: [["$few"]] }],
  seeMs: 15_000,
  result: "merge",
};

const shopsMerge: ActInput = {
  id: "the-shop-merges",
  title: "The shop merges",
  minutes: 4,
  cluster: { mode: "active-active", merge: "lww" },
  task: { do: "cart", ask: "Pack for our trip.", by: "site" },
  say: {
    predict: "We pack one cart for all of us. Of two carts the shop keeps the later one.",
    break: "The room is cut in two. Keep packing, and remember what is in your cart.",
    see: "Two carts by now. Which one will the shop keep?",
    explain: "One half packed for nothing. Would you have merged them like that?",
  },
  predict: {
    ask: "Both halves go on packing. What is in the cart when they meet again?",
    answers: ["What both have packed", "What one half has packed"],
    whyNot: ["The shop keeps the later cart, whole, and drops the other.", ""],
    truth: { metric: "lostBySide", upTo: [0, 3] },
  },
  ...cartCut,
  expect: [
    { metric: "lostBySide", atLeast: 1 },
    { check: "convergence", verdict: "holds" },
  ],
};

const yourMerge: ActInput = {
  id: "write-your-own-merge",
  title: "Write your own merge",
  minutes: 9,
  cluster: { mode: "active-active" },
  task: { do: "merge", exercise: "cart", ask: "" },
  say: {
    predict: "Now you are the shop. Write the function that makes one cart of two.",
    break: "200 accidents try it. A red mark is a story: open it.",
    see: "What does “before” know that a and b do not?",
    explain: "What is missing was never there, or taken out. Only the past can tell.",
  },
};

const itRuns: ActInput = {
  id: "your-merge-runs",
  title: "Your merge runs",
  minutes: 5,
  cluster: { mode: "active-active", merge: "app", causal: true },
  runs: yourMerge.id,
  task: shopsMerge.task,
  say: {
    predict: "One of your functions runs in every city now. The same trip, the same cart.",
    break: "The room is cut in two. Put things in, and take things out.",
    see: "Each half has found something of its own. Pack it: your function gets both carts.",
    explain: "Your function made this of the two carts. Beside it: the shop’s way, and a CRDT’s.",
  },
  ...cartCut,
  expect: [{ check: "convergence", verdict: "holds" }],
};

const oneSeat: ActInput = {
  ...yourMerge,
  id: "one-seat",
  title: "One seat, two tickets",
  minutes: 7,
  task: { do: "merge", exercise: "seat", ask: "" },
  say: {
    predict: "Another merge: two cities have sold the last seat. Who gets it?",
    break: "Try three ways. Then read what went wrong once more.",
    see: "Who was told “yours” before your function was called?",
    explain: "No merge takes a promise back. What only one may have must be agreed on first.",
  },
};

export const ownMerge: BundledLesson = {
  id: "write-your-own-merge",
  group: "Many primaries",
  card: {
    title: "Write your own merge",
    line: "Conflict resolution in JavaScript, run on every replica",
  },
  lesson: {
    name: "Write your own merge",
    minutes: 25,
    topics: [
      "Conflict resolution",
      "Three-way merge",
      "Last-write-wins",
      "Eventual consistency",
      "Invariant",
    ],
    objectives: [
      "Write a three-way merge that preserves additions and removals.",
      "Explain why no merge function can stop a seat from being sold twice.",
    ],
    acts: [shopsMerge, yourMerge, itRuns, oneSeat],
  },
};
