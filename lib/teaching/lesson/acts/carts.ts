/** A shopping cart that both sides of a partition change. */

import { takeawayFor } from "../../glossary/glossary";
import { afterFirstWrites, changeCart, type LibraryAct, type Question } from "./parts";

export const oneCart: LibraryAct = {
  id: "one-cart-two-halves",
  title: "One cart, two versions",
  figures: ["values"],
  picture: "lww",
  cluster: { mode: "active-active", merge: "lww" },
  view: "board",
  task: { do: "cart", ask: "Pack for our trip.", by: "site" },
  say: {
    predict:
      "We all share one shopping cart for a trip. When two versions conflict, the shop keeps the later one.",
    break: "The network is partitioned. Keep adding items.",
    see: "There are now two versions of the cart. Remember what is in yours.",
    explain:
      "Those are lost updates. The cart is stored as one value, so the later version overwrote the other side’s changes.",
  },
  premises: [
    "The whole cart is stored as one value.",
    "When two versions meet, the one that was written last wins.",
  ],
  predict: {
    ask: "Both sides keep adding items, and the last write wins. What is in the cart after the partition heals?",
    answers: ["Both sides’ items", "Only one side’s items"],
    whyNot: ["The cart is one value: the later one replaced the other.", ""],
    truth: { metric: "lostBySide", upTo: [0, 3] },
  },
  break: [{ ...afterFirstWrites, do: "partition", groups: [["$few"]] }],
  seeMs: 15_000,
  result: "merge",
  takeaway: takeawayFor("lost-update"),
  row: { label: "Our own cart, with last-write-wins", figure: "values" },
  expect: [
    { metric: "lostBySide", atLeast: 1 },
    { check: "convergence", verdict: "holds" },
  ],
};

const whereIsTheTent: Question = {
  ask: "One side removes the tent. Later, the other side adds bread. What happens to the tent when they merge?",
  answers: ["It stays out", "It comes back"],
  truth: { metric: "lostShare", upTo: [0, 1] },
};

export const tentIsBack: LibraryAct = {
  id: "the-tent-is-back",
  title: "Deleting during a partition",
  figures: ["values"],
  picture: "lww",
  view: "board",
  cluster: { mode: "active-active", merge: "lww" },
  task: { do: "none", ask: "Watch your cart." },
  say: {
    predict: "The cart holds a tent and a rope. Conflicts are resolved by last-write-wins.",
    break: "The network is partitioned. One side removes the tent, and the other adds bread.",
    see: "There are two versions of the cart. Watch what happens when the partition heals.",
    explain: "The side that wrote last never saw the deletion. Its whole cart won, so the tent came back.",
  },
  premises: [
    "The whole cart is stored as one value.",
    "When two versions meet, the one that was written last wins.",
  ],
  predict: {
    ...whereIsTheTent,
    whyNot: ["The later cart still had the tent, and replaced the other.", ""],
  },
  break: [
    changeCart("$leader", "add", "Tent", 0),
    changeCart("$leader", "add", "Rope", 1000),
    { afterMs: 3000, do: "partition", groups: [["$few"]] },
    changeCart("$few", "remove", "Tent"),
    changeCart("$many", "add", "Bread"),
  ],
  seeMs: 5000,
  result: "merge",
  takeaway: takeawayFor("lww"),
  row: { label: "A removed item, with last-write-wins", figure: "values" },
  expect: [
    { metric: "lostShare", atLeast: 0.1 },
    { key: "cart", everywhere: ["Bread", "Rope", "Tent"] },
  ],
};

export const tentStaysOut: LibraryAct = {
  ...tentIsBack,
  id: "the-tent-stays-out",
  title: "A set that records removals",
  picture: "crdt",
  cluster: { mode: "active-active", merge: "crdt" },
  premises: [
    "The cart is now a set that records each addition and each removal.",
    "A removal cancels the additions that its site has seen.",
    "A merge combines the records of both sides.",
  ],
  predict: {
    ...whereIsTheTent,
    whyNot: ["", "The set records the removal, and merges that too."],
  },
  say: {
    predict: "Now the cart is a set that tags each addition, and records which additions have been removed.",
    break: "The same partition: one side removes the tent, and the other adds bread.",
    see: "There are two versions of the cart. Watch what happens when the partition heals.",
    explain:
      "This is an observed-remove set, a kind of CRDT. The other side’s tent was the one already removed, so both changes survived.",
  },
  harmless: true,
  takeaway: takeawayFor("crdt"),
  row: { label: "A removed item, with a CRDT set", figure: "values" },
  expect: [
    { metric: "lostShare", equals: 0 },
    { key: "cart", everywhere: ["Bread", "Rope"] },
  ],
};
