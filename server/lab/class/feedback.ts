import { noReceipts, type Receipts } from "../../../lib/history/act/receipts";
import { polledIn, votesOfSeat } from "../../../lib/lesson/polls";
import { shownRun } from "../../../lib/lesson/runs";
import type { Act } from "../../../lib/lesson/schema";
import type { PodId, SeatId } from "../../../lib/protocol/ids";
import { maxReportedLosses, type PrivateSeatState } from "../../../lib/protocol/lab/seat";
import { isBackground, seatNameOf } from "../../../lib/protocol/seat-name";
import type { ServerClock } from "../../clock";
import type { Pod } from "../../pod/pod";
import { actPod, type LabState, type SeatState, seatAt, seatsOf } from "../state";

/** Private feedback for each seat: its answer, and its acknowledged writes that were lost. */
type FeedbackTracker = {
  readonly of: (seat: SeatState) => PrivateSeatState;
  readonly close: () => void;
};

/** A seat's lost writes and counts, as they are sent to it. */
type Losses = Pick<PrivateSeatState, "lost" | "moreLost" | "causes" | "tally">;

const noLosses: Losses = { lost: [] };
const pollEveryMs = 1_000;

/** Polls for lost writes and calls `notify` for each seat whose feedback has changed. */
export function createFeedbackTracker(options: {
  readonly state: () => LabState;
  readonly pods: () => readonly Pod[];
  readonly clock: ServerClock;
  readonly isHere: (seat: SeatId) => boolean;
  readonly notify: (seat: SeatId) => void;
}): FeedbackTracker {
  const { state, clock } = options;
  /** By pod, so that a seat does not carry one act's losses into the next. */
  let lost: ReadonlyMap<PodId | undefined, ReadonlyMap<SeatId, Losses>> = new Map();
  /** The pods that had two primaries at the last poll. */
  const split = new Set<PodId>();
  let cancel = clock.after(pollEveryMs, poll);

  function poll(): void {
    cancel = clock.after(pollEveryMs, poll);
    const before = lost;
    lost = new Map(options.pods().map((pod) => [pod.id, lossesIn(pod)]));
    for (const [pod, seats] of lost)
      for (const [seatId, losses] of seats)
        if (lossesKey(before.get(pod)?.get(seatId)) !== lossesKey(losses)) options.notify(seatId);
  }

  function lossesIn(pod: Pod): ReadonlyMap<SeatId, Losses> {
    const seats = seatsOf(state(), pod.id);
    const isOver = state().class?.lessonState.run?.step === "explain";
    // Until one of two primaries steps down, their writes are only at risk. The winner's trace arrives a moment later.
    const wasSplit = split.delete(pod.id);
    if (pod.isSplitBrain()) split.add(pod.id);
    const isUndecided = !isOver && (wasSplit || split.has(pod.id));
    if (isUndecided || !seats.some(({ seatId }) => options.isHere(seatId)))
      return lost.get(pod.id) ?? new Map();
    const { bySeat, byCity, causesOf } = pod.receipts();
    const onlyWatches = currentAct()?.task.do === "none";
    const [saved, stale] = isOver ? [pod.savedBySeat(), pod.staleBySeat()] : [];
    return new Map(
      seats.map((seat) => {
        const name = seatNameOf(seat);
        // The lesson writes on the city's behalf, and its losses go to whoever runs the city's site.
        const standsForCity = onlyWatches && (seatAt(state(), pod.id, seat.site) ?? seat) === seat;
        const own = standsForCity ? withoutBackground(byCity.get(seat.site)) : bySeat.get(name);
        const losses = own === undefined ? noLosses : { ...latestOf(own), causes: causesOf(own.losses) };
        const tally = { saved: saved?.[name] ?? 0, staleReads: stale?.[name] ?? 0 };
        return [seat.seatId, isOver ? { ...losses, tally } : losses];
      }),
    );
  }

  function currentAct(): Act | undefined {
    const classState = state().class;
    return classState?.lesson.acts[shownRun(classState.lessonState)?.index ?? -1];
  }

  return {
    of({ seatId, pod }) {
      const classState = state().class;
      const polled = classState && polledIn(classState.lesson, classState.lessonState);
      const tried = polled?.state.written[polled.act.id]?.[seatId];
      return {
        ...votesOfSeat(polled, seatId),
        ...(tried && { tried }),
        ...(lost.get(pod ?? actPod(state())?.id)?.get(seatId) ?? noLosses),
      };
    },
    close: () => cancel(),
  };
}

function withoutBackground({ losses: all }: Receipts = noReceipts): Receipts {
  const losses = all.filter(({ op }) => !isBackground(op));
  return { count: losses.length, losses };
}

function latestOf({ count, losses }: Receipts): Losses {
  const lost = losses.slice(-maxReportedLosses).reverse();
  return { lost, ...(count > lost.length && { moreLost: count - lost.length }) };
}

/** A key for change detection. It includes the winning write, which may be known only after the loss is. */
function lossesKey({ lost, moreLost, tally, causes = [] }: Losses = noLosses): string {
  return [
    moreLost,
    tally?.saved,
    tally?.staleReads,
    ...causes.map(({ count }) => count),
    ...lost.map(({ op, why }) => `${op} ${why.kind} ${"by" in why ? why.by : ""}`),
  ].join(",");
}
