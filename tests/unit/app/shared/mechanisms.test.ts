import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { MechanismDiagram } from "@/app/_shared/mechanisms/mechanism-diagram";
import { mechanismSchema } from "@/lib/protocol/lab/mechanism";

function textOf(fields: object): string {
  const data = mechanismSchema.parse({ atMs: 0, key: "votes", didRun: true, ...fields });
  const html = renderToStaticMarkup(createElement(MechanismDiagram, { data, nameOf: String }));
  return html.replace(/(<[^>]+>|\s)+/g, " ");
}

const several = { name: null, sites: ["lima", "pune"], sides: 2 };
const one = { name: null, sites: ["tokyo"] };

test("a CRDT row for several sides says that it is their copies merged", () => {
  const counts = [
    { ...several, byCopy: [9, 0], merged: 9 },
    { ...one, byCopy: [0, 4], merged: 4 },
  ];
  expect(textOf({ kind: "crdt", copies: [several, one], counts, elements: [], moreElements: 0 })).toContain(
    "Copy at 2 other sides tokyo Total 2 other sides (merged) 9 0 9 tokyo 0 4 4",
  );
});

test("a last-write-wins row for several sides shows no one side's value or clock", () => {
  const copies = [
    { ...several, value: 9, stampMs: 1000, skewMs: -5000 },
    { ...one, value: 4, stampMs: 9000 },
  ];
  expect(textOf({ kind: "lww", copies })).toContain("2 other sides … not the latest discarded");
});

const original = (text: string, clock: number) => ({ text, author: null, id: { client: 1, clock } });
const beforeRobot = { left: original("The ", 3), right: original("robot", 4) };
const beforePizza = { left: original("a ", 15), right: original("pizza", 16) };
const giant = { ...beforeRobot, text: "giant ", author: "lima", id: { client: 7, clock: 0 } };
const spicy = { ...beforePizza, text: "spicy ", author: "pune", id: { client: 8, clock: 0 } };
const stolen = { ...beforePizza, text: "stolen ", author: "tokyo", id: { client: 9, clock: 0 } };

test("of all insertions, those that claim the same gap are drawn, and then merged", () => {
  const text = textOf({ kind: "text", insertions: [giant, spicy, stolen] });
  expect(text).toContain("pune a spicy pizza tokyo a stolen pizza Merged a spicy stolen pizza");
  expect(text).toContain("pune’s has the lower id");
  expect(text).not.toContain("giant");
});

test("insertions in different gaps are not drawn as a tie", () => {
  expect(textOf({ kind: "text", insertions: [giant, spicy] })).toContain(
    "lima The giant robot pune a spicy pizza No two authors chose the same gap",
  );
});
