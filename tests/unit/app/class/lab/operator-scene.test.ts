import { Window } from "happy-dom";
import { act, createElement, type ReactNode } from "react";
import { createRoot, type Root } from "react-dom/client";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { AssistButton } from "@/app/_shared/phone/buttons";
import { feedbackLines } from "@/app/(class)/lab/_components/feedback-lines";
import { explainLostWrite } from "@/app/(class)/lab/_components/lost/loss-explanation";
import { OperatorScene } from "@/app/(class)/lab/_components/operator-scene";
import { must } from "@/lib/kernel/assert";
import { capitalise as nameOf } from "@/lib/protocol/format";
import type { SiteSeat } from "@/lib/tab/view-model";
import { aVote, lost, op, site, stubSeat } from "../../../../pictures/seat-fixtures";
import { operatorViews } from "../../../../pictures/seat-operators";

let root: Root;
beforeEach(() => {
  vi.useFakeTimers();
  const window = new Window();
  for (const name of ["window", "document", "Event", "FormData"] as const) vi.stubGlobal(name, window[name]);
  vi.stubGlobal("IS_REACT_ACT_ENVIRONMENT", true);
  root = createRoot(document.body.appendChild(document.createElement("div")));
});
afterEach(async () => {
  await act(async () => root.unmount());
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const show = (page: ReactNode) => act(async () => root.render(page));
const wait = (ms: number) => act(async () => vi.advanceTimersByTime(ms));
const fire = (selector: string, type: string) =>
  act(async () => document.querySelector(selector)?.dispatchEvent(new Event(type, { bubbles: true })));

function sceneOf(view: SiteSeat, seat = stubSeat) {
  const request = must(view.snapshot?.lesson?.act?.byHand?.request, "a request");
  return createElement(OperatorScene, { request, view, seat, nameOf, footer: null });
}

const assist = { children: "Crash it for me instead", onClick: stubSeat.assist };

test.each([
  ["the choice of replica", sceneOf(operatorViews.promote)],
  ["the offer of help", createElement(AssistButton, assist)],
])("%s is disabled until the tapping pauses", async (_, page) => {
  const isDisabled = () => document.querySelector("[disabled]") !== null;
  await show(page);
  for (let tap = 0; tap < 10; tap++) {
    await wait(400);
    expect(isDisabled()).toBe(true);
    await fire("div", "pointerdown");
  }
  await wait(1500);
  await fire("button", "pointerdown");
  expect(isDisabled()).toBe(false);
});

test("the choices show the class's writes", async () => {
  await show(sceneOf(operatorViews.promote));
  expect(document.querySelector("button")?.textContent).toBe("Frankfurt log ends at 38");
});

test("a student who enters their city's current price is asked for another", async () => {
  const decide = vi.fn(async () => true);
  const { price: view } = operatorViews;
  const keys = { price: { value: 50, type: "register", version: "a:1" } };
  await show(sceneOf({ ...view, engine: { ...view.engine, keys } }, { ...stubSeat, decide }));
  await wait(1500);
  const input = must(document.querySelector("input"), "the price field");
  input.value = "50.00";
  await fire("form", "submit");
  expect(document.querySelector("[role=alert]")?.textContent).toBe(
    "That is already the price. Choose another.",
  );
  input.value = "60";
  await fire("form", "submit");
  expect(decide.mock.calls).toEqual([[60]]);
});

test("a vote that another replica had is shown as lost to the promotion", () => {
  const loss = lost(1, { kind: "not-copied", leader: site("mumbai"), by: site("virginia"), copies: 1 });
  const { title } = explainLostWrite({ ...loss, count: 1 }, { me: null, leader: null, sides: [], nameOf });
  expect(title).toBe("Virginia never had it");
  const view = { ...operatorViews.price, ops: [op(1, aVote, "mumbai")], lost: [loss] };
  expect(feedbackLines(view, { nameOf, cut: null, cutSince: null })).toMatchObject([{ icon: "lost" }]);
});
