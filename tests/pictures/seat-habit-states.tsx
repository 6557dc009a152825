import { ShutDownScene } from "@/app/(class)/lab/_components/prompt-scene";
import type { PageState } from "./page-state";
import { act, aVote, lab, op, pod, site, siteSeat, stubSeat } from "./seat-fixtures";
import { askedToReconnect, handsOnSeat, missedAct, offlineWith } from "./seat-habits";
import { operatorViews } from "./seat-operators";
import { seatState } from "./seat-state";

const heldOffline = [site("nairobi")];
const ops = [op(1, aVote, "nairobi")];
const views = {
  "shut-down-first": siteSeat("mumbai", lab([pod("postgres-async", "mumbai")]), {
    prompt: "close-tab",
    act: act(),
  }),
  held: handsOnSeat({ heldOffline }, offlineWith(7)),
  "held-needs-writes": handsOnSeat({ heldOffline, blockedBy: "needs-writes" }, offlineWith(0)),
  "not-voted": handsOnSeat({}, { ...offlineWith(0), server: "away" }),
  "vote-first": handsOnSeat({}, { ...offlineWith(0), ...askedToReconnect, server: "away" }),
  "needs-writes": handsOnSeat({ blockedBy: "needs-writes" }, { ops }),
  "too-few-awake": handsOnSeat({ blockedBy: "too-few-awake" }, { ops, missedAct }),
  inconclusive: handsOnSeat({ step: "explain" }, { ops }),
  review: handsOnSeat({ step: "explain", isReview: true }),
  undelivered: handsOnSeat({}, { act: null, missedAct }),
};

/** Phones that sleep, return early or late, close without warning, or are asked to decide. */
export const seatHabitStates: readonly PageState[] = [
  ...Object.entries(views).map(([name, view]) =>
    seatState(`habit-${name}`, view, { ...stubSeat, device: "touch" }),
  ),
  ...Object.entries(operatorViews).map(([name, view]) => seatState(`operator-${name}`, view)),
  {
    name: "seat-habit-shut-down",
    on: ["phone"],
    draw: () => <ShutDownScene city="Mumbai" onComeBack={() => undefined} />,
  },
];
