import { expect, test } from "vitest";
import { blockerLine } from "../../../../../app/(class)/lab/_components/blocker-line";
import { describeMissedAct } from "../../../../../app/(class)/lab/_components/lost/missed-act-text";
import { offlineAdvice } from "../../../../../app/(class)/lab/_components/offline";
import { predictionFeedback } from "../../../../../app/(class)/lab/_components/prediction-feedback";
import { sceneOf } from "../../../../../app/(class)/lab/_components/scene";
import { isTooEarly } from "../../../../../app/(class)/lab/_components/tasks/too-early";
import { whileStarting } from "../../../../../lib/tab/seat/view";
import type { RunningSeat } from "../../../../../lib/tab/view-model";
import { act, pod, site } from "../../../../pictures/seat-fixtures";
import {
  askedToReconnect,
  handsOnSeat,
  localVote,
  missedAct,
  offlineWith,
} from "../../../../pictures/seat-habits";

const scene = (view: RunningSeat) => sceneOf(view, new Set());
const advice = (...seat: Parameters<typeof handsOnSeat>) => offlineAdvice(handsOnSeat(...seat), localVote);

test("a missed act takes the screen only when no act is under way", () => {
  const question = { ask: "Will it last?", answers: ["Yes", "No"], soon: null };
  const views = [
    handsOnSeat({ step: "predict", question }),
    handsOnSeat({}),
    handsOnSeat({}, { prompt: "go-offline", act: act() }),
    handsOnSeat({ step: "explain", showsTakeaway: true }),
    handsOnSeat({}, { act: null }),
  ];
  expect(views.map((view) => scene({ ...view, missedAct }))).toEqual([
    "question",
    "task",
    "go-offline",
    "takeaway",
    "missed-act",
  ]);
});

test("a review offers no task, whatever the state of the seat's pod", () => {
  const view = handsOnSeat({ step: "explain", isReview: true });
  expect(scene(view)).toBe("review");
  expect(scene({ ...view, state: "crashed" })).toBe("review");
  expect(scene({ ...view, part: "waiting", pod: null, podSnapshot: null })).toBe("review");
});

test("voting waits while the seat moves to another pod", () => {
  const view = handsOnSeat({});
  expect([view, whileStarting(view)].map(isTooEarly)).toEqual([false, true]);
});

test("a phone that the lab holds offline is told why, and is not asked to reconnect", () => {
  const held = { heldOffline: [site("nairobi")] };
  const seat = { ...offlineWith(3), ...askedToReconnect };
  expect(advice(held, seat)).toEqual({
    headline: "Still cut off.\nKeep voting.",
    text: expect.stringContaining("the lab still has your site cut off"),
  });
  expect(advice({ ...held, blockedBy: "needs-writes" }, offlineWith(0)).headline).toContain("Vote now.");
  expect(advice(held, { ...seat, server: "away" }).text).toContain("Rejoin the same network");
  expect(advice({}, seat).text).toBeNull();
});

test("an offline phone asks for a vote until it has one to merge", () => {
  const idle = { ...offlineWith(0), server: "away" } as const;
  expect(advice({}, idle).text).toContain("Vote at least once");
  const asked = { ...idle, ...askedToReconnect };
  expect(advice({}, asked).headline).toBe("Vote first.\nThen reconnect.");
  for (const change of [offlineWith(1), { podSnapshot: pod("postgres-async", "nairobi") }])
    expect(advice({}, { ...asked, ...change }).headline).toContain("Reconnect now.");
});

test("an offline phone keeps the check question, and is not told to vote once the task has closed", () => {
  const away = { ...offlineWith(1), server: "away" } as const;
  const check = { ask: "Which total wins?", answers: ["The latest", "The largest"] };
  expect.soft(scene(handsOnSeat({ step: "explain", check }, away))).toBe("question");
  expect(advice({ step: "explain" }, away).headline).toBe("You’re offline.\nReconnect now.");
});

test("a blocker is shown only while the snapshot is current", () => {
  const view = handsOnSeat({ blockedBy: "needs-writes" });
  expect(blockerLine(view)?.text).toBe("Vote now");
  expect(blockerLine({ ...view, server: "away" })).toBeNull();
});

test("an inconclusive act explains why the prediction is not marked", () => {
  expect(predictionFeedback(handsOnSeat({ step: "explain" }))).toMatch(
    /^No answer is marked. There was nothing to merge/,
  );
  expect(predictionFeedback(handsOnSeat({ step: "see" }))).toBeNull();
});

test("undelivered writes are reported apart from lost ones", () => {
  expect(describeMissedAct(missedAct).headline).toBe("6 of 7 saved votes were not delivered.");
  expect(describeMissedAct({ ...missedAct, lost: 2, undelivered: 1 })).toEqual({
    headline: "You lost 2 of 7 saved votes.",
    detail: "1 other vote had not left this device by then, so no other site received it.",
  });
  expect(describeMissedAct({ ...missedAct, undelivered: 0 }).headline).toBe("Your 7 saved votes survived.");
});

test("a phone that is still cut off is not told to wait for voting that has closed", () => {
  const closed = act({ task: localVote, voting: { is: "closed", secondsLeft: null } });
  expect(advice({}, { ...offlineWith(3), act: closed }).text).toBe(
    "The lab will reconnect your site automatically.",
  );
});
