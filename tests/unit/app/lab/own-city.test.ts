import { createElement, Fragment } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { seatStates } from "../../../pictures/seat-states";

test.each([
  ["seat-down", "Your city is down."],
  ["seat-predict-as-leader", "You are the primary."],
  ["seat-customer", "You are a client."],
  ["seat-learner", "you replicate from the five voting members. Your city’s total"],
])("a seat refers to its own city in the second person: %s", (name, words) => {
  const state = seatStates.find((each) => each.name === name);
  expect(renderToStaticMarkup(createElement(Fragment, null, state?.draw()))).toContain(words);
});
