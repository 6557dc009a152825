/** Students write the function that merges two carts, and the cluster runs it. */

import { takeawayFor } from "../../glossary/glossary";
import { afterFirstWrites, type LibraryAct } from "./parts";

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
      "Was a missing item removed, or never added? The two carts cannot say. You need their ancestor, or a record of removals.",
  },
  takeaway: takeawayFor("three-way-merge"),
};

export const runYourMerge: LibraryAct = {
  id: "your-merge-runs",
  title: "Run your merge",
  figures: ["merged-own", "merged-lww", "merged-crdt"],
  picture: null,
  cluster: { mode: "active-active", merge: "app", causal: true },
  runs: yourMerge.id,
  task: { do: "cart", ask: "Pack for our trip.", by: "site" },
  say: {
    predict: "Every site now resolves conflicts with one of your functions. We share one cart again.",
    break: "The network is partitioned. Add some items and remove others.",
    see: "Each side has an item that the other lacks. Add it: your function will receive both carts.",
    explain: "Here is the cart that your function produced. Compare it with last-write-wins and a CRDT.",
  },
  break: [{ ...afterFirstWrites, do: "partition", groups: [["$few"]] }],
  seeMs: 15_000,
  result: "merge",
  takeaway: takeawayFor("merge-function"),
  expect: [{ check: "convergence", verdict: "holds" }],
};
