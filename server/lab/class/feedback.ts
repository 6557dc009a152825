import { lossesFor } from "../../../lib/history/act/losses";
import type { Act } from "../../../lib/lesson/schema";
import { lobby } from "../../../lib/lesson/state";
import type { SeatId } from "../../../lib/protocol/ids";
import { type LostWrite, maxReportedLosses, type PrivateSeatState } from "../../../lib/protocol/lab/seat";
import type { ServerClock } from "../../clock";
import type { Pod } from "../../pod/pod";
import { type LabState, type SeatState, seatsOf } from "../state";

/** Private feedback for each seat: its answer, and its acknowledged writes that were lost. */
type FeedbackTracker = {
  readonly of: (seat: SeatState) => PrivateSeatState;
  readonly close: () => void;
};

const pollEveryMs = 1_000;

/** Polls for lost writes and calls `notify` for each seat whose feedback has changed. */
export function createFeedbackTracker(options: {
  readonly state: () => LabState;
  readonly pods: () => readonly Pod[];
  readonly clock: ServerClock;
  readonly notify: (seat: SeatId) => void;
}): FeedbackTracker {
  const { state, clock } = options;
  let lost: ReadonlyMap<SeatId, readonly LostWrite[]> = new Map();
  let cancel = clock.after(pollEveryMs, poll);

  function poll(): void {
    cancel = clock.after(pollEveryMs, poll);
    const before = lost;
    lost = new Map(options.pods().flatMap((pod) => lossesIn(pod)));
    for (const { seatId } of state().seats) {
      if (lossesKey(before.get(seatId)) !== lossesKey(lost.get(seatId))) options.notify(seatId);
    }
  }

  function lossesIn(pod: Pod): (readonly [SeatId, readonly LostWrite[]])[] {
    if (pod.connections.all().length === 0) return [];
    const losses = pod.losses();
    if (losses.length === 0) return [];
    const onlyWatches = currentAct()?.task.do === "none";
    return seatsOf(state(), pod.id).map(({ seatId, site }) => {
      const seatLosses = lossesFor(site, losses, onlyWatches);
      return [seatId, seatLosses.toReversed()];
    });
  }

  function currentAct(): Act | undefined {
    const classState = state().class;
    return classState?.lesson.acts[classState.lessonState.run?.index ?? -1];
  }

  return {
    of({ seatId }) {
      const { answers, written } = state().class?.lessonState ?? lobby;
      const act = currentAct()?.id ?? "";
      const tried = written[act]?.[seatId];
      const losses = lost.get(seatId) ?? [];
      return {
        answer: answers[act]?.[seatId] ?? null,
        ...(tried && { tried }),
        lost: losses.slice(0, maxReportedLosses),
        ...(losses.length > maxReportedLosses && { moreLost: losses.length - maxReportedLosses }),
      };
    },
    close: () => cancel(),
  };
}

/** A key for change detection. It includes the winning write, which may be known only after the loss is. */
function lossesKey(losses: readonly LostWrite[] = []): string {
  return losses.map(({ op, why }) => `${op} ${why.kind} ${"by" in why ? why.by : ""}`).join(",");
}
