/** Students write the function that merges two carts, and the cluster runs it. */

import { takeawayFor } from "../../glossary/glossary";
import { changeCart, type LibraryAct } from "./parts";

export const yourMerge: LibraryAct = {
  id: "write-your-own-merge",
  title: "Write your own merge",
  minutes: 9,
  cluster: { mode: "active-active" },
  task: { do: "merge", exercise: "cart", ask: "" },
  say: {
    predict: "Now it is your turn. Write a function that merges two versions of the cart.",
    break: "Your function is tested on 200 random partitions. Open a red mark to see why that test failed.",
    see: "What does the common ancestor, “before”, tell you that a and b do not?",
    explain:
      "Was a missing item removed, or never added? The two carts cannot say. Compare each with their common ancestor.",
  },
  takeaway: takeawayFor("three-way-merge"),
};

export const runYourMerge: LibraryAct = {
  id: "your-merge-runs",
  title: "Run your merge",
  figures: ["merged-own"],
  picture: "versions",
  view: "board",
  cluster: { mode: "active-active", merge: "app", causal: true },
  runs: yourMerge.id,
  task: { do: "none", ask: "Watch your cart." },
  say: {
    predict:
      "Every site now resolves conflicts with one of your functions, or the model answer if there is none. We pack a tent.",
    break: "The network is partitioned. One side removes the tent and adds bread. The other adds a torch.",
    see: "Your function will receive both carts and their ancestor. What will it return?",
    explain: "The ancestor shows that the tent was removed, and that the bread and the torch were added.",
  },
  break: [
    changeCart("$leader", "add", "Tent", 0),
    { afterMs: 3000, do: "partition", groups: [["$few"]] },
    changeCart("$few", "remove", "Tent"),
    changeCart("$few", "add", "Bread", 1500),
    changeCart("$many", "add", "Torch"),
  ],
  seeMs: 10_000,
  result: "merge",
  takeaway: takeawayFor("merge-function"),
  row: { label: "Your merge function", figure: "merged-own" },
  expect: [{ check: "convergence", verdict: "holds" }],
};
