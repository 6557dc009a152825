import { expect, test } from "vitest";
import { receiptsOf } from "../../lib/analysis/results/receipts";
import type { SeatId, SiteId } from "../../lib/protocol/ids";
import { type CityLoss, type LossReason, maxReportedLosses } from "../../lib/protocol/lab/seat";
import type { ServerClock } from "../../server/clock";
import { createFeedbackTracker } from "../../server/lab/class/feedback";
import type { LabState } from "../../server/lab/state";
import type { Pod } from "../../server/pod/pod";

const city = "lima" as SiteId;

test("a seat is notified of a lost write once it is certain, again when the winner is known, and of the causes of any number", () => {
  let count = 1;
  let isComplete = false;
  let why: LossReason = { kind: "rule", by: null, rule: "lww" };
  const loss = () =>
    ({
      city,
      op: "lima.1:1",
      what: { f: "increment", key: "x", by: 1 },
      savedBy: city,
      savedAtMs: 0,
      why,
    }) as CityLoss;
  const pod = {
    id: "p",
    isSplitBrain: () => false,
    isComplete: () => isComplete,
    holdings: { droppedBySeat: () => new Map() },
    hasCaughtUp: () => true,
    trackers: () => ({ partitions: { now: () => null } }),
    receipts: () => ({
      ...receiptsOf(Array.from({ length: count }, loss), { lima: count }, { lima: count }),
      mayReturn: () => false,
    }),
    reachability: { unseen: () => [] },
  } as unknown as Pod;
  const seat = { seatId: "s" as SeatId, site: city, pod: "p", joinedAtMs: 0 };
  const state = {
    seats: [seat],
    pods: [{ id: "p", openedAtMs: 0 }],
    class: null,
    predictions: [],
  } as unknown as LabState;
  let poll = () => {};
  const clock = {
    wall: () => 0,
    after(_ms: number, run: () => void) {
      poll = run;
      return () => {};
    },
  } as unknown as ServerClock;
  const notified: SeatId[] = [];
  const feedback = createFeedbackTracker({
    state: () => state,
    pods: () => [pod],
    clock,
    pastActs: { evidenceOf: () => Promise.reject(new Error("No act has ended.")) },
    onError: (error) => expect.unreachable(String(error)),
    isHere: () => true,
    notify: (id) => notified.push(id),
  });
  // After a restart, a part of the stored trace would give wrong counts.
  poll();
  poll();
  isComplete = true;
  poll();
  expect(notified).toEqual([]);
  poll();
  poll();
  expect(notified).toHaveLength(1);
  why = { kind: "other-side", by: "tokyo" as SiteId, side: "North", mineMs: 1, theirsMs: 2 };
  poll();
  expect(notified).toHaveLength(2);
  expect(feedback.of(state.seats[0] as LabState["seats"][number]).lost).toMatchObject([{ why }]);
  count = maxReportedLosses + 50;
  poll();
  expect(feedback.of(state.seats[0] as LabState["seats"][number])).toMatchObject({
    moreLost: 50,
    causes: [{ count, why }],
  });
});
