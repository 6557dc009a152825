import { text } from "node:stream/consumers";
import { createElement, Fragment } from "react";
import { prerenderToNodeStream } from "react-dom/static";
import { expect, test } from "vitest";
import { pollStates } from "../../pictures/poll-states";
import { reportStates } from "../../pictures/report-states";
import { screenStates } from "../../pictures/screen-states";
import { seatStates } from "../../pictures/seat-states";

/** The text of the named page state, once lazy components have loaded. */
async function textOf(name: string): Promise<string> {
  const state = [...seatStates, ...screenStates, ...reportStates, ...pollStates].find(
    (each) => each.name === name,
  );
  if (state === undefined) throw new Error(name);
  const { prelude } = await prerenderToNodeStream(createElement(Fragment, null, state.draw()));
  const page = await text(prelude);
  return page.replace(/<[^>]+>/g, "");
}

const why = "The latest votes were only on the primary’s disk.";

test("a seat explains the student's wrong answer only once the result is shown", async () => {
  expect(await textOf("seat-was-wrong")).toContain(`“Yes, all of them” was wrong. ${why}`);
  expect(await textOf("seat-was-wrong-and-leads")).toContain(why);
  expect(await textOf("seat-was-right")).toContain("Your prediction was right.");
  expect(await textOf("seat-predict")).not.toMatch(/was wrong|Your prediction was right/);
});

test("the projector explains the most popular wrong answer, and the report explains each", async () => {
  const projector = await textOf("screen-failover-result");
  expect(projector).toContain(`“Yes, all of them”? ${why}`);
  expect(projector).not.toContain("Votes replicated before");
  expect(await textOf("report")).toContain(`“all votes survive”? ${why}`);
  expect(await textOf("report")).toContain("“something else”? The other sites go on without it.");
});

test("when one total overwrites another, the receipt explains how to keep every vote", async () => {
  expect(await textOf("seat-lost-to-the-other-side")).toContain("each vote in its own row");
  expect(await textOf("seat-lost-with-the-leader")).not.toContain("its own row");
});

test("a receipt does not give away a later act about CRDTs", async () => {
  expect(await textOf("seat-lost-to-the-other-side")).toContain("Compare the merge rules");
  const receipt = await textOf("seat-lost-before-the-crdt-act");
  expect(receipt).toContain("8 votes");
  expect(receipt).not.toContain("CRDT");
});

test("with no predictions, the projector shows the answer without a count", async () => {
  const projector = await textOf("screen-failover-unanswered");
  expect(projector).toContain("The answerNo, a few are lost");
  expect(projector).not.toContain("were right");
});

test("a phone names the options that have been tried", async () => {
  expect(await textOf("seat-poll-choice")).toContain("Already tried: A and C.");
});

test("a receipt does not suggest that a CRDT would survive a lost disk", async () => {
  expect(await textOf("seat-lost-with-the-disk")).toMatch(/lost its disk.*Continue/);
});
