import { useEffect } from "react";
import type { PageState } from "./page-state";
import {
  aClientSeat,
  act,
  aVote,
  lab,
  lost,
  op,
  pod,
  sides,
  site,
  siteSeat,
  waitingSeat,
} from "./seat-fixtures";
import { seatState } from "./seat-state";

const healthy = lab([pod("postgres-async", "mumbai")]);
const partitioned = lab([pod("postgres-async", "mumbai", { sides: sides() })]);

/** Taps Vote faster than a class of 300 allows. */
function Frantic() {
  useEffect(() => {
    for (let n = 0; n < 5; n += 1) document.querySelector<HTMLElement>("fieldset button")?.click();
  }, []);
  const clients = 300 - healthy.cities.length;
  const cities = healthy.cities.map((city, n) => (n === 0 ? { ...city, clients } : city));
  const view = siteSeat("nairobi", { ...healthy, cities }, { act: act(), ops: [op(1, aVote, "mumbai")] });
  return seatState("", view).draw();
}

/** A student's page in a class so large that students share cities. */
export const seatHallStates: readonly PageState[] = [
  seatState("side-lobby", { ...waitingSeat("nairobi", lab([])), roomSide: "asked" }),
  seatState("side-chosen", { ...waitingSeat("nairobi", lab([])), roomSide: "left" }),
  seatState(
    "side-voting",
    siteSeat("nairobi", healthy, { roomSide: "asked", ops: [op(1, aVote, "mumbai")] }),
  ),
  seatState(
    "side-primary",
    siteSeat("mumbai", healthy, { roomSide: "asked", ops: [op(1, aVote, "mumbai")] }),
  ),
  seatState(
    "side-latecomer",
    aClientSeat("mumbai", healthy, {
      roomSide: "asked",
      act: act({
        step: "predict",
        question: { ask: "Will every vote count?", answers: ["Yes", "No"], soon: null },
      }),
    }),
  ),
  seatState(
    "shared-city-lobby",
    waitingSeat("mumbai", { ...healthy, cities: healthy.cities.map((city) => ({ ...city, clients: 7 })) }),
  ),
  seatState(
    "shared-city-predict",
    aClientSeat("mumbai", healthy, {
      act: act({
        step: "predict",
        question: { ask: "Will every vote count?", answers: ["Yes", "No"], soon: null },
      }),
    }),
  ),
  seatState(
    "shared-city-vote",
    aClientSeat("mumbai", healthy, { act: act(), ops: [op(1, aVote, "mumbai")] }),
  ),
  seatState(
    "shared-city-book",
    aClientSeat("singapore", partitioned, {
      seatName: "singapore.2",
      act: act({ task: { do: "book", ask: "Book a seat.", key: "seat", by: "site" } }),
      ops: [
        {
          ...op(1, { f: "cas", key: "seat-12", from: null, to: "singapore.2" }, "refused"),
          outcome: {
            status: "fail",
            error: "CAS_MISMATCH",
            why: "",
            value: "singapore.3",
            servedBy: "singapore",
            epoch: 3,
          },
        },
      ],
    }),
  ),
  seatState(
    "shared-city-lost",
    aClientSeat("mumbai", healthy, {
      act: act(),
      lost: [lost(1, { kind: "not-copied", leader: site("mumbai"), by: site("tokyo") })],
    }),
  ),
  { name: "seat-slowed", on: ["phone"], draw: () => <Frantic /> },
];
