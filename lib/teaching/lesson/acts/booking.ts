/** Selling the same seats on both sides of a partition. */

import { takeawayFor } from "../../glossary/glossary";
import type { LibraryAct } from "./parts";

export const seats: LibraryAct = {
  id: "one-seat-two-owners",
  title: "Booking in a partition",
  figures: ["lost-writes", "writable-sides"],
  picture: "lww",
  cluster: { mode: "active-active", merge: "lww" },
  task: { do: "book", ask: "Book one of the last seats.", by: "site" },
  say: {
    predict: "Six seats are left, and we run active-active, so every site can sell them. Do not book yet.",
    break: "The network is partitioned. Book now!",
    see: "Your phone says the seat is yours. Ask somebody on the other side who has it.",
    explain:
      "That is a write conflict. Both bookings were confirmed, then last-write-wins silently dropped the earlier one.",
  },
  premises: [
    "Each side sells seats from its own copy, and confirms at once.",
    "For each seat, the later booking wins when the copies merge.",
  ],
  predict: {
    ask: "Both sides of a partition sell the same seats. Does everybody who booked get a seat?",
    answers: ["Yes", "No"],
    whyNot: ["Neither side could check what the other had sold.", ""],
    truth: { metric: "lostBySide", upTo: [0, 3] },
  },
  break: [{ do: "partition", groups: [["$few"]] }],
  seeMs: 15_000,
  result: "merge",
  takeaway: takeawayFor("write-conflict"),
  row: { label: "Bookings lost with last-write-wins", figure: "lost-writes" },
  expect: [{ metric: "lostBySide", atLeast: 1 }],
};

export const oneOwner: LibraryAct = {
  ...seats,
  id: "one-seat-one-owner",
  title: "Booking with consensus",
  figures: ["lost-writes"],
  picture: "raft",
  cluster: { preset: "etcd-raft" },
  cities: 5,
  task: { ...seats.task, by: "route" },
  premises: [
    "A sale is confirmed only once three of the five servers agree to it.",
    "The partition leaves three servers on one side, and two on the other.",
  ],
  predict: {
    ask: "During a partition, three of five servers must agree to each sale. Does everybody who booked get a seat?",
    answers: ["Yes", "No"],
    whyNot: ["", "Three of five agreed to each sale: no seat was sold twice."],
    truth: { metric: "lostBySide", upTo: [0, 3] },
  },
  say: {
    predict: "The same seats, now with consensus: three of five servers must agree before a seat is sold.",
    break: "The network is partitioned again. Book now!",
    see: "Some of you have to wait, and some are told that the seat is taken.",
    explain:
      "No seat was sold twice, but some of you could not book at all. We chose consistency over availability.",
  },
  harmless: true,
  takeaway: takeawayFor("consensus"),
  row: { label: "Bookings lost with consensus", figure: "lost-writes" },
  expect: [
    { metric: "lostBySide", equals: 0 },
    { metric: "lostWrites", equals: 0 },
  ],
};
