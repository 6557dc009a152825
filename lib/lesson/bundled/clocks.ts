import { type ActInput, type BundledLesson, onceBegun, type Question } from "./bundled-lesson";

const fast = { do: "clock", site: "$random", skewMs: 5000 } as const;

const oneFastClock: ActInput = {
  id: "one-fast-clock",
  title: "One clock is fast",
  minutes: 9,
  cluster: { mode: "active-active", merge: "lww" },
  task: { do: "vote", ask: "Pizza on Friday?", by: "site" },
  say: {
    predict: "Every city takes votes and stamps them with its own clock. The latest stamp wins.",
    break: "I have put one laptop’s clock five seconds ahead. Keep voting.",
    see: "Nothing is cut, nobody is down. Watch your votes anyway.",
    explain: "One city wrote in the future, and the present could not win against it.",
  },
  predict: {
    ask: "One clock is five seconds fast. Whose votes suffer?",
    answers: ["Nobody’s", "That city’s own", "Everybody else’s"],
    whyNot: [
      "Some newer votes had older stamps, and lost.",
      "Its votes carry the latest stamps, and the latest stamp wins.",
      "",
    ],
    // No share of lost votes shows that the fast city lost its own: that answer gets no room.
    truth: { metric: "lostShare", upTo: [0.12, 0.120001, 1] },
  },
  break: [{ ...onceBegun, ...fast }],
  seeMs: 15_000,
  result: "merge",
  expect: [{ metric: "lostShare", atLeast: 0.25 }],
};

const whichPrice: Question = {
  ask: "The first branch’s clock is five seconds fast. It saves a price, then the next one does. Which stands?",
  answers: ["The newer one", "The older one"],
  truth: { metric: "lostShare", upTo: [0, 1] },
};

const oldPrice: ActInput = {
  id: "old-price",
  title: "An old price beats a new one",
  minutes: 6,
  cluster: { mode: "active-active", merge: "lww" },
  task: { do: "none", ask: "What does it cost?" },
  say: {
    predict: "A shop changes its price. A moment later another branch changes it again.",
    break: "The first branch’s clock is fast. Both prices are saved.",
    see: "Look at the price in your city. Which one is it?",
    explain: "“The last write wins” means the last by the clock. Ask whose clock.",
  },
  predict: {
    ...whichPrice,
    whyNot: ["The older price has the later stamp, and the stamp decides.", ""],
  },
  break: [
    fast,
    {
      afterMs: 2000,
      do: "op",
      session: "first-branch",
      site: "$random",
      op: { f: "put", key: "price", value: "the older one" },
    },
    // Whoever writes the newer one has seen the older one by then: live, a city may take a second to save it.
    {
      ...{ afterMs: 3000, when: { saved: 1, byMs: 8000 } },
      do: "op",
      session: "next-branch",
      site: "$leader",
      op: { f: "put", key: "price", value: "the newer one" },
    },
  ],
  seeMs: 10_000,
  result: "merge",
  expect: [
    { metric: "lostShare", atLeast: 0.4, atMost: 0.6 },
    { key: "price", everywhere: "the older one" },
  ],
};

/** Prices again and no votes: two people who vote at the same instant overwrite each other under any clock. */
const clocksThatLearn: ActInput = {
  ...oldPrice,
  id: "clocks-that-learn",
  title: "Clocks that learn",
  minutes: 6,
  cluster: { mode: "active-active", merge: "lww-hlc" },
  predict: { ...whichPrice, whyNot: ["", "The next branch had seen that stamp, and chose a later one."] },
  say: {
    predict:
      "Now a clock that hears of a later time goes on from there. No stamp is older than what it replaces.",
    break: "The same trouble: the first branch’s clock is fast, and both prices are saved.",
    see: "Look at the price in your city. Which one is it now?",
    explain: "Nobody needs to know what time it is. It is enough to know what came after what.",
  },
  expect: [
    { metric: "lostShare", equals: 0 },
    { key: "price", everywhere: "the newer one" },
  ],
};

export const clocks: BundledLesson = {
  id: "clocks",
  group: "Many primaries",
  card: { title: "Whose clock is right?", line: "Clock skew, hybrid clocks, version vectors" },
  lesson: {
    name: "Whose clock is right?",
    minutes: 25,
    topics: ["Clock skew", "Last-write-wins", "Hybrid logical clock", "Version vector", "Siblings"],
    objectives: [
      "Explain how clock skew makes last-write-wins discard newer data.",
      "Describe how a hybrid logical clock preserves causal order.",
      "Compare two version vectors to tell whether two writes were concurrent.",
    ],
    acts: [oneFastClock, oldPrice, clocksThatLearn],
  },
};
