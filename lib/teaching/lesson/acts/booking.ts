/** Selling the same seats on both sides of a partition. */

import { takeawayFor } from "../../glossary/glossary";
import type { LibraryAct } from "./parts";

export const seats: LibraryAct = {
  id: "one-seat-two-owners",
  title: "Booking in a partition",
  figures: ["values"],
  view: "board",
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
    ask: "Both sides of a partition sell the same seats. Does every confirmed booking get its seat?",
    answers: ["Yes", "No"],
    whyNot: ["Neither side could check what the other had sold.", ""],
    truth: { metric: "lostBySide", upTo: [0, 3] },
  },
  break: [{ do: "partition", groups: [["$few"]] }],
  seeMs: 15_000,
  result: "merge",
  takeaway: takeawayFor("write-conflict"),
  row: { label: "Six seats, with last-write-wins", figure: "values" },
  expect: [{ metric: "lostBySide", atLeast: 1 }],
};

export const oneOwner: LibraryAct = {
  ...seats,
  id: "booking-with-consensus",
  title: "Booking with consensus",
  picture: "versions",
  cluster: { preset: "etcd-raft" },
  cities: 5,
  // An election would distract from the seats.
  leader: "many",
  task: { ...seats.task, by: "route" },
  premises: [
    "One site, the leader, checks each booking in turn.",
    "It confirms a sale only once a majority of the sites have stored it.",
    "The partition leaves the leader with a majority.",
  ],
  predict: {
    ask: "Clients on both sides of a partition try to book the same seats. Is a seat sold twice?",
    answers: ["No", "Yes"],
    whyNot: ["", "The smaller side had no majority, so it could sell nothing."],
    truth: { metric: "lostBySide", upTo: [0, 3] },
  },
  say: {
    predict: "The same seats, but now a majority of the sites must agree before one is sold.",
    break: "The network is partitioned again. Book now!",
    see: "Some of you cannot book at all, and some are told that the seat is taken.",
    explain:
      "No seat was sold twice, but some of you could not book at all. We chose consistency over availability.",
  },
  harmless: true,
  takeaway: takeawayFor("consensus"),
  row: { label: "Six seats, with consensus", figure: "values" },
  expect: [
    { metric: "lostBySide", equals: 0 },
    { metric: "lostWrites", equals: 0 },
  ],
};
