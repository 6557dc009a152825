/** Two branches set one price, and each system settles it in its own way. */

import { takeawayFor } from "../../glossary/glossary";
import { byHand, type LibraryAct, setPrice } from "./parts";

const watchPrice = { do: "none", ask: "What does it cost?" } as const;

export const oldPrice: LibraryAct = {
  id: "old-price",
  title: "Two prices",
  figures: ["values", "clock-skew"],
  picture: "lww",
  cluster: { mode: "active-active", merge: "lww" },
  cities: 3,
  task: watchPrice,
  say: {
    predict:
      "Two of you run branches of a shop, under last-write-wins. One sets a price, and then the other changes it.",
    break: "The first branch’s clock is 45 seconds fast. Watch the price at your site.",
    see: "Look at the price at your site. Which one is it?",
    explain:
      "“Last” means the highest timestamp. The remedy is to stamp each write later than every write that its site has seen.",
  },
  premises: [
    "Last-write-wins compares timestamps from each site’s own clock.",
    "The first branch’s clock is 45 s fast.",
    "The second branch changes the price less than 45 s later.",
  ],
  view: "board",
  predict: {
    ask: "One branch sets a price, and then another changes it. Which price wins?",
    answers: ["The newer one", "The older one"],
    whyNot: ["The older price has the later timestamp, so it wins.", ""],
    truth: { metric: "lostShare", upTo: [0, 1] },
  },
  break: [
    // The skew exceeds the time that the second student is given.
    { do: "clock", site: "$random", skewMs: 45_000 },
    { afterMs: 2000, ...setPrice("first-branch", "$random", 80), byHand },
    // The second writer must have seen the first write, which can take a second to commit in a live class.
    { afterMs: 3000, when: { saved: 1, byMs: 8000 }, ...setPrice("next-branch", "$leader", 95), byHand },
  ],
  seeMs: 10_000,
  result: "merge",
  takeaway: takeawayFor("clock-skew"),
  row: { label: "The newer price, by each site’s own clock", figure: "values" },
  expect: [
    { metric: "lostShare", atLeast: 0.4, atMost: 0.6 },
    { key: "price", everywhere: 80 },
  ],
};

/** Uses prices rather than votes, because concurrent votes overwrite each other under any clock. */
export const hybridClocks: LibraryAct = {
  ...oldPrice,
  id: "clocks-that-learn",
  title: "Hybrid logical clocks",
  figures: ["values", "clock-skew"],
  picture: "lww",
  cluster: { mode: "active-active", merge: "lww-hlc" },
  premises: [
    "The later timestamp wins, and the first clock is still 45 s fast.",
    "The second branch has seen the first price before it changes it.",
    "A site stamps each write later than every write that it has seen.",
  ],
  predict: {
    ask: "One branch sets a price, and then another changes it. Which price wins?",
    answers: ["The newer one", "The older one"],
    whyNot: ["", "The second branch saw that timestamp and chose a later one."],
    truth: { metric: "lostShare", upTo: [0, 1] },
  },
  say: {
    predict:
      "Now we use hybrid logical clocks. A site that sees a timestamp ahead of its own clock counts on from there.",
    break: "The same fault: the first branch’s clock is fast, and both writes are acknowledged.",
    see: "Look at the price at your site. Which one is it now?",
    explain:
      "The clock is still wrong, but causal order is preserved: a write gets a later timestamp than every write it has seen.",
  },
  harmless: true,
  takeaway: takeawayFor("hybrid-logical-clock"),
  row: { label: "The newer price, by hybrid logical clocks", figure: "values" },
  expect: [
    { metric: "lostShare", equals: 0 },
    { key: "price", everywhere: 95 },
  ],
};

/** A write replaces only the versions that its client has read, so each branch reads the price first. */
function changePrice(session: string, site: "$few" | "$many", value: number) {
  return [
    { afterMs: 2000, do: "op", session, site, op: { f: "get", key: "price" } },
    { afterMs: 1500, do: "op", session, site, op: { f: "put", key: "price", value } },
  ] as const;
}

export const versionVectors: LibraryAct = {
  id: "version-vectors",
  title: "Version vectors",
  figures: ["values"],
  picture: "versions",
  cluster: { mode: "active-active", merge: "siblings" },
  view: "board",
  task: watchPrice,
  say: {
    predict:
      "Timestamps cannot show that two writes were concurrent. So now each write carries a version vector: one counter per site.",
    break:
      "The price starts at 10. During a partition, one branch changes it to 12, and then another changes it to 15.",
    see: "Compare prices with somebody on the other side. Then watch your phone as the partition heals.",
    explain:
      "Both vectors include the old price’s, so 10 is replaced. Neither includes the other, so the application must choose 12 or 15.",
  },
  premises: [
    "A write’s vector counts the writes that it knows of from each site.",
    "It replaces only those writes. Clocks play no part.",
    "Neither side sees the other’s price during the partition.",
  ],
  predict: {
    ask: "During a partition, one side sets the price to 12. Later, the other sets it to 15. Which price is kept?",
    answers: ["Both 12 and 15", "Only 15, the later one"],
    whyNot: ["", "Its writer had not seen 12, so it cannot replace it."],
    truth: { metric: "lostShare", upTo: [0, 1] },
  },
  break: [
    { do: "op", session: "first-branch", site: "$few", op: { f: "put", key: "price", value: 10 } },
    { afterMs: 4000, when: { saved: 1, byMs: 8000 }, do: "partition", groups: [["$few"]] },
    ...changePrice("first-branch", "$few", 12),
    ...changePrice("next-branch", "$many", 15),
  ],
  seeMs: 8000,
  result: "merge",
  harmless: true,
  takeaway: takeawayFor("version-vector"),
  row: { label: "Two concurrent prices, by version vectors", figure: "values" },
  expect: [
    { metric: "lostShare", equals: 0 },
    { check: "convergence", verdict: "holds" },
  ],
};

export const keptConflict: LibraryAct = {
  id: "kept-conflict",
  title: "A conflict in CouchDB",
  figures: ["values"],
  picture: "versions",
  cluster: { preset: "couchdb" },
  view: "board",
  cities: 5,
  task: watchPrice,
  say: {
    predict: "Now we run CouchDB. During a partition, two of you will each set a different price.",
    break:
      "Compare prices with the other side. After the heal, every read returns the same one. Where is the other?",
    see: "The shop’s manager has decided. Look at your price.",
    explain:
      "CouchDB shows one version and keeps the other as a conflict. It stays hidden until a person or a program resolves it.",
  },
  premises: [
    "Each side of a partition sets a different price.",
    "In CouchDB, a write replaces only the version that its site had seen.",
  ],
  predict: {
    ask: "After the partition, every read returns the same one of two prices. What happened to the other?",
    answers: ["It is kept until somebody decides", "It is gone"],
    whyNot: ["", "CouchDB stores the losing version as a conflict."],
    truth: { metric: "lostShare", upTo: [0, 1] },
  },
  break: [
    { afterMs: 2000, do: "partition", groups: [["$few"]] },
    { afterMs: 2000, ...setPrice("first-branch", "$few", 12), byHand },
    { afterMs: 2000, ...setPrice("next-branch", "$many", 15), byHand },
    { afterMs: 6000, do: "heal" },
    { afterMs: 10_000, do: "resolve", site: "$all", key: "price", value: 14, byHand },
  ],
  harmless: true,
  seeMs: 6000,
  result: "merge",
  takeaway: takeawayFor("siblings"),
  row: { label: "Two concurrent prices in CouchDB", figure: "values" },
  expect: [
    { metric: "lostShare", equals: 0 },
    { key: "price", everywhere: 14 },
  ],
};

export const rejectedConflict: LibraryAct = {
  id: "rejected-conflict",
  title: "A conflict in Galera",
  figures: ["values"],
  picture: "versions",
  cluster: { preset: "galera" },
  view: "board",
  cities: 5,
  task: watchPrice,
  say: {
    predict:
      "Galera accepts writes at every site too, but it is synchronous: all sites agree on the order of writes first.",
    break:
      "Sites are 0.6 seconds apart. Two branches change the price, each before it can hear of the other.",
    see: "Every site shows the same price. Look at the projector: were both changes saved?",
    explain:
      "The first write in the agreed order wins, and the other gets an error. Nothing is merged, but every write pays a round trip.",
  },
  premises: [
    "All sites agree on the order of writes before any is acknowledged.",
    "A write is valid only if its row has not changed since it was read.",
  ],
  predict: {
    ask: "Two sites change the same price at almost the same moment. What does Galera do?",
    answers: ["It saves both, and merges later", "It rejects one of them"],
    whyNot: ["Galera checks for conflicts before it acknowledges a write.", ""],
    truth: { metric: "refusedShare", upTo: [0, 1] },
  },
  break: [
    { afterMs: 2000, do: "link", from: "$leader", to: "$replicas", delayMs: 600 },
    { do: "link", from: "$replicas", to: "$replicas", delayMs: 600 },
    { afterMs: 4000, ...setPrice("first-branch", "$random", 12) },
    { afterMs: 200, ...setPrice("next-branch", "$leader", 15) },
  ],
  seeMs: 8000,
  result: "failover",
  takeaway: takeawayFor("certification"),
  row: { label: "Two concurrent prices in Galera", figure: "values" },
  expect: [
    { metric: "refusedShare", equals: 0.5 },
    { metric: "lostWrites", equals: 0 },
  ],
};
