import { causesOf, noReceipts, type Receipts } from "../../../lib/analysis/results/receipts";
import type { PodId, SeatId, SiteId } from "../../../lib/protocol/ids";
import type { ActResult } from "../../../lib/protocol/lab/lesson";
import { type LostWrite, maxReportedLosses, type PrivateSeatState } from "../../../lib/protocol/lab/seat";
import { isBackground, seatNameOf } from "../../../lib/protocol/seat-name";
import { polledIn, votesOfSeat } from "../../../lib/teaching/lesson/polls";
import { standingResultOf } from "../../../lib/teaching/lesson/result";
import { heldRunOf } from "../../../lib/teaching/lesson/runs";
import type { ActRun } from "../../../lib/teaching/lesson/state";
import { stopAnswersOf } from "../../../lib/teaching/lesson/stops";
import type { ServerClock } from "../../clock";
import type { Pod } from "../../pod/pod";
import { actIn } from "../pod-act";
import { hostOf } from "../room";
import { runsSite, seatsInCity } from "../seats";
import {
  activeLesson,
  classPod,
  hasOneCluster,
  type LabPod,
  type LabState,
  placeOf,
  podOf,
  type SeatState,
  seatsOf,
} from "../state";
import { isRebuilding, servingSiteOf } from "./client-home";
import { ownPredictionsOf } from "./own-predictions";
import type { PastActs } from "./past-acts";
import { sideTotalsIn } from "./side-totals";

/** Private feedback for each seat: its answer, and its acknowledged writes that were lost. */
type FeedbackTracker = {
  readonly of: (seat: SeatState) => PrivateSeatState;
  readonly close: () => void;
};

/** A seat's lost writes and counts, as they are sent to it. */
type Losses = Pick<
  PrivateSeatState,
  "lost" | "moreLost" | "causes" | "tally" | "droppedVotes" | "serving" | "host" | "sideTotals"
>;

/** A pod's losses by operation: those that have a receipt, and those that have looked lost ever since `sinceMs`. */
type Review = {
  readonly issued: ReadonlyMap<string, LostWrite>;
  readonly suspected: ReadonlySet<string>;
  readonly sinceMs: number;
};

type AllReceipts = ReturnType<Pod["receipts"]>;

const noReview: Review = { issued: new Map(), suspected: new Set(), sinceMs: 0 };
const noLosses: Losses = { lost: [] };
const pollEveryMs = 1_000;

/** Polls for lost writes and calls `notify` for each seat whose feedback has changed. */
export function createFeedbackTracker(options: {
  readonly state: () => LabState;
  readonly pods: () => readonly Pod[];
  readonly clock: ServerClock;
  readonly pastActs: Pick<PastActs, "evidenceOf">;
  readonly onError: (error: unknown) => void;
  readonly isHere: (seat: SeatId) => boolean;
  readonly notify: (seat: SeatId) => void;
}): FeedbackTracker {
  const { state, clock } = options;
  /** By pod, so that a seat does not carry one act's losses into the next. */
  let lost: ReadonlyMap<PodId | undefined, ReadonlyMap<SeatId, Losses>> = new Map();
  const reviews = new WeakMap<Pod, Review>();
  /** The act whose result stays on screen after its pod has closed. */
  let held: { readonly run: ActRun; readonly losses: Map<SeatId, Losses> } | null = null;
  let cancel = clock.after(pollEveryMs, poll);

  function poll(): void {
    cancel = clock.after(pollEveryMs, poll);
    readHeldRun().catch(options.onError);
    const before = lost;
    lost = new Map(options.pods().map((pod) => [pod.id, lossesIn(pod)]));
    for (const [pod, seats] of lost)
      for (const [seatId, losses] of seats)
        if (lossesKey(before.get(pod)?.get(seatId)) !== lossesKey(losses)) options.notify(seatId);
  }

  /** Reads the stored trace, and again when a late one has changed the result. */
  async function readHeldRun(): Promise<void> {
    const { class: classState } = state();
    const run = classState && heldRunOf(classState.lessonState);
    if (run === held?.run) return;
    const losses = new Map(run?.pod === held?.run.pod ? held?.losses : []);
    held = run ? { run, losses } : null;
    if (!run?.result) return;
    const pod = podOf(state(), run.pod);
    const evidence = await options.pastActs.evidenceOf(pod);
    const receipts = evidence.receipts();
    const issued = new Map(confirmedBy(run.result, receipts).map((loss) => [loss.op, loss]));
    const tallyOf = talliesIn(evidence);
    for (const seat of state().seats) {
      losses.set(seat.seatId, { ...ownLosses(seat, pod, receipts, issued), tally: tallyOf(seat) });
      options.notify(seat.seatId);
    }
  }

  function ownLosses(seat: SeatState, pod: LabPod, all: AllReceipts, issued: Review["issued"]): Losses {
    const onlyWatches = actIn(state(), pod)?.task.do === "none";
    // The lesson writes on the city's behalf, and its losses go to whoever runs the city's site.
    const standsForCity =
      onlyWatches && (seatsInCity(state(), seat.site).find((each) => runsSite(pod, each)) ?? seat) === seat;
    const own = standsForCity
      ? withoutBackground(all.byCity.get(seat.site))
      : savedSince(joinedMsOf(seat, pod), all.bySeat.get(seatNameOf(seat)));
    const receipts = issuedOf(issued, own);
    return receipts.count === 0 ? noLosses : { ...latestOf(receipts), causes: causesOf(receipts.losses) };
  }

  /** A loss is certain once the act's result counts it, or once it outlasts every write that was in flight when it appeared. */
  function review(pod: Pod, receipts: AllReceipts, unseen: readonly SiteId[]): Review {
    const before = reviews.get(pod) ?? noReview;
    const { byCity, mayReturn } = receipts;
    const run = activeLesson(state())?.lessonState.run;
    const result = run && standingResultOf(run);
    const losses = result
      ? confirmedBy(result, receipts)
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
    const unseen = pod.reachability.unseen();
    const reviewed = review(pod, receipts, unseen);
    reviews.set(pod, reviewed);
    const classState = activeLesson(state());
    const run = classState?.lessonState.run;
    const result = run && standingResultOf(run);
    // The tally comes with the losses that the result confirms, or it would first say that none was lost.
    const tallyOf = result && talliesIn(pod);
    const dropped = classState === null && pod.holdings.droppedBySeat();
    const stored = podOf(state(), pod.id);
    const sideTotalsFor = sideTotalsIn(state(), pod);
    return new Map(
      seats.map((seat) => {
        const host = hostOf(state(), seat);
        // Its return will revise the result, and may bring its own writes back.
        const isAwaited = result?.missing.includes(seat.site) && runsSite(stored, seat);
        const losses = {
          ...(isAwaited ? noLosses : ownLosses(seat, stored, receipts, reviewed.issued)),
          ...(host && { host }),
          ...sideTotalsFor(seat),
        };
        if (!dropped) return [seat.seatId, tallyOf ? { ...losses, tally: tallyOf(seat) } : losses];
        const joinedMs = joinedMsOf(seat, stored);
        const droppedVotes = dropped.get(seatNameOf(seat))?.filter((atMs) => atMs >= joinedMs).length;
        return [
          seat.seatId,
          { ...losses, ...(droppedVotes ? { droppedVotes } : {}), ...servingOf(state(), seat, pod) },
        ];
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
      const isHeld = classState !== null && heldRunOf(classState.lessonState) !== undefined;
      const losses = isHeld ? held?.losses : lost.get(pod ?? classPod(state())?.id);
      return {
        ...votesOfSeat(polled, seatId),
        ...(classState && stopAnswersOf(classState.lesson, classState.lessonState, seatId)),
        ...ownPredictionsOf(state(), seatId),
        ...(tried && { tried }),
        ...(predicted.length > 0 && { predicted: Object.fromEntries(predicted) }),
        ...(losses?.get(seatId) ?? noLosses),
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

/** Without a lesson, a newcomer takes the name of the student who ran its site before. */
const joinedMsOf = (seat: SeatState, pod: LabPod) =>
  pod.act === null ? seat.joinedAtMs - pod.openedAtMs : -Infinity;

function talliesIn({ counts }: Pick<Pod, "counts">): (seat: SeatState) => Losses["tally"] {
  const saved = counts().savedBySeat();
  const stale = counts().staleBySeat();
  return (seat) => ({ saved: saved[seatNameOf(seat)] ?? 0, staleReads: stale[seatNameOf(seat)] ?? 0 });
}

function confirmedBy({ writes }: ActResult, { byCity }: AllReceipts): readonly LostWrite[] {
  return writes.lostBy.flatMap(({ site, count }) => firstDetected(count, byCity.get(site)));
}

function firstDetected(count: number, { losses }: Receipts = noReceipts): readonly LostWrite[] {
  return losses.toSorted((a, b) => a.lostAtMs - b.lostAtMs).slice(0, count);
}

function issuedOf(issued: Review["issued"], { count, losses: all }: Receipts = noReceipts): Receipts {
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
