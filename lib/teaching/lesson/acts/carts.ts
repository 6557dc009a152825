/** A shopping cart that both sides of a partition change. */

import { takeawayFor } from "../../glossary/glossary";
import { afterFirstWrites, type LibraryAct, type Question } from "./parts";

export const oneCart: LibraryAct = {
  id: "one-cart-two-halves",
  title: "One cart, two versions",
  figures: ["lost-writes"],
  picture: "lww",
  cluster: { mode: "active-active", merge: "lww" },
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
  row: { label: "Changes lost from a last-write-wins cart", figure: "lost-writes" },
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
  figures: ["lost-writes"],
  picture: "lww",
  headlines: [{ when: { lostWrites: true }, text: "The tent is back." }, { text: "The tent stays out." }],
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
    { do: "op", session: "first", site: "$leader", op: { f: "add", key: "cart", value: "Tent" } },
    {
      afterMs: 1000,
      do: "op",
      session: "first",
      site: "$leader",
      op: { f: "add", key: "cart", value: "Rope" },
    },
    { afterMs: 2000, do: "partition", groups: [["$few"]] },
    {
      afterMs: 2000,
      do: "op",
      session: "second",
      site: "$few",
      op: { f: "remove", key: "cart", value: "Tent" },
    },
    {
      afterMs: 2000,
      do: "op",
      session: "third",
      site: "$many",
      op: { f: "add", key: "cart", value: "Bread" },
    },
  ],
  seeMs: 5000,
  result: "merge",
  takeaway: takeawayFor("lww"),
  expect: [
    { metric: "lostShare", atLeast: 0.1 },
    { key: "cart", everywhere: ["Bread", "Rope", "Tent"] },
  ],
};

export const tentStaysOut: LibraryAct = {
  ...tentIsBack,
  id: "the-tent-stays-out",
  title: "Deleting from a CRDT set",
  figures: ["lost-writes"],
  picture: "crdt",
  cluster: { mode: "active-active", merge: "crdt" },
  premises: [
    "The cart is a CRDT set, which tags each addition.",
    "A removal records the tags that it removes, and a merge keeps that record.",
  ],
  predict: {
    ...whereIsTheTent,
    whyNot: ["", "The set records the removal, and merges that too."],
  },
  say: {
    predict:
      "Now the cart is a CRDT set. It tags each addition, and records which additions have been removed.",
    break: "The same partition: one side removes the tent, and the other adds bread.",
    see: "There are two versions of the cart. Watch what happens when the partition heals.",
    explain:
      "This is an observed-remove set. It knew that the other side’s tent was the one already removed, so both changes survived.",
  },
  harmless: true,
  takeaway: takeawayFor("crdt"),
  row: { label: "Changes lost from a CRDT set", figure: "lost-writes" },
  expect: [
    { metric: "lostShare", equals: 0 },
    { key: "cart", everywhere: ["Bread", "Rope"] },
  ],
};
