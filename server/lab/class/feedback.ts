import { causesOf, noReceipts, type Receipts } from "../../../lib/analysis/results/receipts";
import type { PodId, SeatId, SiteId } from "../../../lib/protocol/ids";
import { type LostWrite, maxReportedLosses, type PrivateSeatState } from "../../../lib/protocol/lab/seat";
import { isBackground, seatNameOf } from "../../../lib/protocol/seat-name";
import { polledIn, votesOfSeat } from "../../../lib/teaching/lesson/polls";
import { standingResultOf } from "../../../lib/teaching/lesson/result";
import { actOf, shownRun } from "../../../lib/teaching/lesson/runs";
import type { ServerClock } from "../../clock";
import type { Pod } from "../../pod/pod";
import {
  activeLesson,
  classPod,
  hasOneCluster,
  type LabState,
  placeOf,
  podOf,
  type SeatState,
  seatAt,
  seatsOf,
} from "../state";
import { isRebuilding, servingSiteOf } from "./client-home";

/** Private feedback for each seat: its answer, and its acknowledged writes that were lost. */
type FeedbackTracker = {
  readonly of: (seat: SeatState) => PrivateSeatState;
  readonly close: () => void;
};

/** A seat's lost writes and counts, as they are sent to it. */
type Losses = Pick<PrivateSeatState, "lost" | "moreLost" | "causes" | "tally" | "droppedVotes" | "serving">;

/** A pod's losses by operation: those that have a receipt, and those that have looked lost ever since `sinceMs`. */
type Review = {
  readonly issued: ReadonlyMap<string, LostWrite>;
  readonly suspected: ReadonlySet<string>;
  readonly sinceMs: number;
};

const noReview: Review = { issued: new Map(), suspected: new Set(), sinceMs: 0 };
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
  const reviews = new WeakMap<Pod, Review>();
  let cancel = clock.after(pollEveryMs, poll);

  function poll(): void {
    cancel = clock.after(pollEveryMs, poll);
    const before = lost;
    lost = new Map(options.pods().map((pod) => [pod.id, lossesIn(pod)]));
    for (const [pod, seats] of lost)
      for (const [seatId, losses] of seats)
        if (lossesKey(before.get(pod)?.get(seatId)) !== lossesKey(losses)) options.notify(seatId);
  }

  /** A loss is certain once the act's result counts it, or once it outlasts every write that was in flight when it appeared. */
  function review(
    pod: Pod,
    { byCity, mayReturn }: ReturnType<Pod["receipts"]>,
    unseen: readonly SiteId[],
  ): Review {
    const before = reviews.get(pod) ?? noReview;
    const run = state().class?.lessonState.run;
    const result = run && standingResultOf(run);
    const losses = result
      ? result.writes.lostBy.flatMap(({ site, count }) => firstDetected(count, byCity.get(site)))
      : [...byCity.values()].flatMap((city) => city.losses);
    // An unseen site may hold more than it has reported. Only a lesson can wait for that, as its result ends the wait.
    const isContested = pod.isSplitBrain() || (run != null && unseen.length > 0);
    const isWaiting = before.suspected.size > 0 && !pod.hasCaughtUp(before.sinceMs);
    const issued = new Map<string, LostWrite>();
    const suspected = new Set<string>();
    for (const loss of losses) {
      const receipt = before.issued.get(loss.op);
      const isInDoubt = isContested || mayReturn(loss.op, unseen);
      const wasSuspected = before.suspected.has(loss.op);
      if (receipt) issued.set(loss.op, mayRevise(receipt, loss) ? loss : receipt);
      else if (result || (wasSuspected && !isWaiting && !isInDoubt)) issued.set(loss.op, loss);
      else if (!isInDoubt && (wasSuspected || !isWaiting)) suspected.add(loss.op);
    }
    return { issued, suspected, sinceMs: isWaiting ? before.sinceMs : clock.wall() };
  }

  function lossesIn(pod: Pod): ReadonlyMap<SeatId, Losses> {
    const seats = seatsOf(state(), pod.id);
    if (!pod.isComplete() || !seats.some(({ seatId }) => options.isHere(seatId)))
      return lost.get(pod.id) ?? new Map();
    const receipts = pod.receipts();
    const { bySeat, byCity } = receipts;
    const unseen = pod.reachability.unseen();
    const reviewed = review(pod, receipts, unseen);
    reviews.set(pod, reviewed);
    const classState = activeLesson(state());
    const run = classState?.lessonState.run;
    // The tally comes with the losses that the result confirms, or it would first say that none was lost.
    const isOver = run != null && standingResultOf(run) !== null;
    const onlyWatches =
      classState && actOf(classState.lesson, shownRun(classState.lessonState))?.task.do === "none";
    const [saved, stale] = isOver ? [pod.counts().savedBySeat(), pod.counts().staleBySeat()] : [];
    const dropped = classState === null && pod.holdings.droppedBySeat();
    return new Map(
      seats.map((seat) => {
        const name = seatNameOf(seat);
        // The lesson writes on the city's behalf, and its losses go to whoever runs the city's site.
        const standsForCity = onlyWatches && (seatAt(state(), pod.id, seat.site) ?? seat) === seat;
        // Without a lesson, a newcomer takes the name of the student who ran its site before.
        const joinedMs =
          classState === null ? seat.joinedAtMs - podOf(state(), pod.id).openedAtMs : -Infinity;
        const own = standsForCity
          ? withoutBackground(byCity.get(seat.site))
          : savedSince(joinedMs, bySeat.get(name));
        const droppedVotes = dropped ? dropped.get(name)?.filter((atMs) => atMs >= joinedMs).length : 0;
        const issued = issuedOf(reviewed, own);
        const losses =
          issued.count === 0 ? noLosses : { ...latestOf(issued), causes: causesOf(issued.losses) };
        if (dropped)
          return [
            seat.seatId,
            {
              ...losses,
              ...(droppedVotes ? { droppedVotes } : {}),
              ...servingOf(state(), seat, pod),
            },
          ];
        const tally = { saved: saved?.[name] ?? 0, staleReads: stale?.[name] ?? 0 };
        return [seat.seatId, isOver ? { ...losses, tally } : losses];
      }),
    );
  }

  return {
    of({ seatId, pod }) {
      const classState = activeLesson(state());
      const polled = classState && polledIn(classState.lesson, classState.lessonState);
      const tried = polled?.state.written[polled.act.id]?.[seatId];
      const predicted = state().predictions.flatMap(({ poll, answers }) =>
        answers[seatId] === undefined ? [] : [[poll, answers[seatId]] as const],
      );
      return {
        ...votesOfSeat(polled, seatId),
        ...(tried && { tried }),
        ...(predicted.length > 0 && { predicted: Object.fromEntries(predicted) }),
        ...(lost.get(pod ?? classPod(state())?.id)?.get(seatId) ?? noLosses),
      };
    },
    close: () => cancel(),
  };
}

/** A receipt keeps its cause, but may still learn who won, or that a site which returned late has won instead. */
const mayRevise = ({ why }: LostWrite, latest: LostWrite) =>
  why.kind === latest.why.kind || ("by" in why && why.by === null);

/** What a client's site holds. It is sent to that client alone, so that no phone gets the whole board. */
function servingOf(lab: LabState, seat: SeatState, pod: Pod): Pick<Losses, "serving"> {
  const site =
    hasOneCluster(lab) && placeOf(lab, seat).part === "customer" ? servingSiteOf(lab, seat, pod) : null;
  const holding = site && !isRebuilding(pod, site) && pod.holdings.of(site);
  return holding ? { serving: { site, key: holding.key, value: holding.value, totals: holding.totals } } : {};
}

function withoutBackground({ losses: all }: Receipts = noReceipts): Receipts {
  const losses = all.filter(({ op }) => !isBackground(op));
  return { count: losses.length, losses };
}

/** The losses that are counted but not listed are the oldest. */
function savedSince(sinceMs: number, all: Receipts = noReceipts): Receipts {
  const losses = all.losses.filter(({ savedAtMs }) => savedAtMs >= sinceMs);
  return losses.length === all.losses.length ? all : { count: losses.length, losses };
}

function firstDetected(count: number, { losses }: Receipts = noReceipts): readonly LostWrite[] {
  return losses.toSorted((a, b) => a.lostAtMs - b.lostAtMs).slice(0, count);
}

function issuedOf({ issued }: Review, { count, losses: all }: Receipts = noReceipts): Receipts {
  const losses = all.flatMap(({ op }) => issued.get(op) ?? []);
  return { count: count - (all.length - losses.length), losses };
}

function latestOf({ count, losses }: Receipts): Losses {
  const lost = losses.slice(-maxReportedLosses).reverse();
  return { lost, ...(count > lost.length && { moreLost: count - lost.length }) };
}

/** A key for change detection. It includes the winning write, which may be known only after the loss is. */
function lossesKey({ lost, causes = [], ...counts }: Losses = noLosses): string {
  return [
    JSON.stringify(counts),
    ...causes.map(({ count }) => count),
    ...lost.map(({ op, why }) => `${op} ${why.kind} ${"by" in why ? why.by : ""}`),
  ].join(",");
}
