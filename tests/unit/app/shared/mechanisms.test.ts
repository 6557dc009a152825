import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { MechanismDiagram } from "@/app/_shared/mechanisms/mechanism-diagram";
import { mechanismSchema } from "@/lib/protocol/lab/mechanism";

function textOf(fields: object): string {
  const data = mechanismSchema.parse({ atMs: 0, ...fields });
  const html = renderToStaticMarkup(createElement(MechanismDiagram, { data, nameOf: String }));
  return html.replace(/(<[^>]+>|\s)+/g, " ");
}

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

test("a site without a median since the fault may have written before it, or in vain", () => {
  const [lima, pune] = [
    { site: "lima", ms: 5 },
    { site: "pune", ms: 1200 },
  ];
  const earlier = { mode: "active-passive", primary: "lima", cities: [lima, pune] };
  expect(
    textOf({ kind: "latency", mode: "active-active", primary: null, cities: [lima], earlier }),
  ).toContain("pune 1.2 s not measured");
});
