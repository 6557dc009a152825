import { type ActInput, type BundledLesson, onceBegun, type Question } from "./bundled-lesson";

const seats: ActInput = {
  id: "one-seat-two-owners",
  title: "One seat, two owners",
  minutes: 4,
  cluster: { mode: "active-active", merge: "lww" },
  task: { do: "book", ask: "Book one of the last seats.", by: "site" },
  say: {
    predict: "Six seats are left. Every city sells them. Do not book yet.",
    break: "The room is cut in two. Book now!",
    see: "“Yours”, says your phone. Ask somebody from the other half.",
    explain: "Both were told “yours”. The later one keeps it, and the other stands at the door.",
  },
  predict: {
    ask: "Both halves sell the same last seats. Does everybody who booked have one?",
    answers: ["Yes", "No"],
    whyNot: ["Neither half could ask the other whether a seat was taken.", ""],
    truth: { metric: "lostBySide", upTo: [0, 3] },
  },
  break: [{ do: "partition", groups: [["$few"]] }],
  seeMs: 15_000,
  result: "merge",
  expect: [{ metric: "lostBySide", atLeast: 1 }],
};

const oneOwner: ActInput = {
  ...seats,
  id: "one-seat-one-owner",
  title: "One seat, one owner",
  minutes: 3,
  cluster: { preset: "etcd-raft" },
  cities: 5,
  task: { ...seats.task, by: "route" },
  predict: {
    ask: "The room is cut, and three of five must agree to each sale. Does everybody who booked have a seat?",
    answers: ["Yes", "No"],
    whyNot: ["", "Three of five agreed to each sale: no seat was sold twice."],
    truth: { metric: "lostBySide", upTo: [0, 3] },
  },
  say: {
    predict: "The same seats. Now three of five cities must agree before a seat is sold.",
    break: "The room is cut again. Book now!",
    see: "Some of you wait, and some are told that it is taken.",
    explain: "Nobody stands at the door. Some never got as far as the door.",
  },
  expect: [
    { metric: "lostBySide", equals: 0 },
    { metric: "lostWrites", equals: 0 },
  ],
};

const oneCart: ActInput = {
  id: "one-cart-two-halves",
  title: "One cart, two halves",
  minutes: 4,
  cluster: { mode: "active-active", merge: "lww" },
  task: { do: "cart", ask: "Pack for our trip.", by: "site" },
  say: {
    predict: "We go on a trip, with one cart for all of us. Of two carts the shop keeps the later one.",
    break: "The room is cut in two. Keep packing.",
    see: "Two carts by now. Remember what is in yours.",
    explain: "One half packed for nothing. The shop kept the later cart, whole.",
  },
  predict: {
    ask: "Both halves go on packing, and the later cart is kept. What is in it when they meet again?",
    answers: ["What both have packed", "What one half has packed"],
    whyNot: ["The cart is one value: the later one replaced the other.", ""],
    truth: { metric: "lostBySide", upTo: [0, 3] },
  },
  break: [{ ...onceBegun, do: "partition", groups: [["$few"]] }],
  seeMs: 15_000,
  result: "merge",
  expect: [
    { metric: "lostBySide", atLeast: 1 },
    { check: "convergence", verdict: "holds" },
  ],
};

const whereIsTheTent: Question = {
  ask: "One half takes the tent out, and later the other puts bread in. What becomes of the tent?",
  answers: ["It stays out", "It is back"],
  truth: { metric: "lostShare", upTo: [0, 1] },
};

const tentIsBack: ActInput = {
  id: "the-tent-is-back",
  title: "The tent is back",
  minutes: 3,
  cluster: { mode: "active-active", merge: "lww" },
  task: { do: "none", ask: "Watch your cart." },
  say: {
    predict: "One cart for a trip: a tent and a rope. Of two carts the shop keeps the later one.",
    break: "The room is cut. One half takes the tent out, the other puts bread in.",
    see: "Two carts. Now they meet.",
    explain: "The later cart had never heard that the tent was out. It replaced the other one, whole.",
  },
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
  expect: [
    { metric: "lostShare", atLeast: 0.1 },
    { key: "cart", everywhere: ["Bread", "Rope", "Tent"] },
  ],
};

const tentStaysOut: ActInput = {
  ...tentIsBack,
  id: "the-tent-stays-out",
  title: "The tent stays out",
  minutes: 3,
  cluster: { mode: "active-active", merge: "crdt" },
  predict: {
    ...whereIsTheTent,
    whyNot: ["", "The cart remembers what was taken out, and merges that, too."],
  },
  say: {
    predict: "The same cart, but it remembers what was put in by whom, and what was taken out.",
    break: "The same cut, the same tent.",
    see: "Two carts. Now they meet.",
    explain: "The cart knew that the tent which was taken out is the tent that the others still had.",
  },
  expect: [
    { metric: "lostShare", equals: 0 },
    { key: "cart", everywhere: ["Bread", "Rope"] },
  ],
};

const sale = (amount: number) => ({ do: "op", op: { f: "reserve", key: "tickets", amount } }) as const;

const lastTickets: ActInput = {
  id: "the-last-tickets",
  title: "The last 24 tickets",
  minutes: 3,
  cluster: { mode: "active-active", merge: "bounded" },
  task: { do: "none", ask: "Watch the tickets." },
  say: {
    predict: "24 tickets, and every city holds its share of them. Each half wants to sell 20.",
    break: "The room is cut. Both halves sell. Compare your number with the other half’s.",
    see: "Each half has sold 6, and asks for 14 more. Does your number fall?",
    explain: "Whoever sells only its own share never sells too much, and sometimes refuses too early.",
  },
  predict: {
    ask: "Each half wants to sell 20 of the last 24 tickets. What happens?",
    answers: ["Both sell 20", "Somebody is refused"],
    whyNot: ["That makes 40 tickets, and there are 24.", ""],
    truth: { metric: "refusedShare", upTo: [0, 1] },
  },
  break: [
    { do: "op", session: "office", site: "$leader", op: { f: "increment", key: "tickets", by: 24 } },
    { afterMs: 3000, do: "partition", groups: [["$few"]] },
    // What a half has among its cities it can sell, and each sees its own number fall; the rest it cannot.
    ...[6, 14].flatMap((amount) => [
      { ...sale(amount), afterMs: 3000, session: "one", site: "$few" } as const,
      { ...sale(amount), session: "other", site: "$many" } as const,
    ]),
  ],
  seeMs: 8000,
  result: "merge",
  expect: [{ metric: "refusedShare", atLeast: 0.2 }],
};

export const carts: BundledLesson = {
  id: "carts",
  group: "Many primaries",
  card: { title: "The last seat, sold twice", line: "Carts, counters, overselling" },
  lesson: {
    name: "The last seat, sold twice",
    minutes: 20,
    topics: [
      "Write conflict",
      "Lost update",
      "Last-write-wins",
      "CRDT",
      "Tombstone",
      "Escrow",
      "Consensus",
      "Eventual consistency",
    ],
    objectives: [
      "Tell conflicts that can be merged from those that need coordination.",
      "Explain why a deleted item can reappear, and how a CRDT set prevents it.",
      "Describe how escrow prevents overselling during a partition.",
    ],
    acts: [seats, oneOwner, oneCart, tentIsBack, tentStaysOut, lastTickets],
  },
};
