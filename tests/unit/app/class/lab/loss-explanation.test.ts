import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { explainLostWrite } from "../../../../../app/(class)/lab/_components/lost/loss-explanation";
import type { SeatSide } from "../../../../../lib/protocol/lab/seat-snapshot";
import { lost, sides, site } from "../../../../pictures/seat-fixtures";

/** The colours of the losing side and the winning side in a receipt's diagram. */
function coloursOf(savedBy: string, winner: string, known: readonly SeatSide[]) {
  const loss = lost(1, { kind: "other-side", by: site(winner), side: "Their side", mineMs: 1, theirsMs: 2 });
  const context = { me: null, leader: null, sides: known, nameOf: String };
  const { diagram } = explainLostWrite({ ...loss, savedBy: site(savedBy), count: 1 }, context);
  return renderToStaticMarkup(diagram).match(/--[\w-]+/g);
}

test("a receipt draws each side in the colour that it had during the partition", () => {
  expect(coloursOf("tokyo", "lima", sides())).toEqual(["--ice-land", "--sand-land"]);
  expect(coloursOf("lima", "tokyo", sides())).toEqual(["--sand-land", "--ice-land"]);
});

test("a page that missed the partition draws neutral sides", () => {
  expect(coloursOf("lima", "tokyo", [])).toEqual(["--land", "--land"]);
});

test("a client in the city that won is told which side its writes were on", () => {
  const why = {
    kind: "other-side",
    by: site("lima"),
    side: "Lima",
    lostSide: "Online",
    mineMs: 1,
    theirsMs: 2,
  } as const;
  const context = { me: null, leader: null, sides: [], nameOf: String };
  const { diagram, text } = explainLostWrite({ why, savedBy: site("tokyo"), count: 2 }, context);
  expect(renderToStaticMarkup(diagram)).toMatch(/Online, lost.*Lima, kept/);
  expect(text).toMatch(/^tokyo saved your writes/);
});

test("a failover's receipt draws the lost writes and no other log entry", () => {
  const why = { kind: "not-copied", leader: site("tokyo"), by: site("lima") } as const;
  const context = { me: null, leader: null, sides: [], nameOf: String };
  const { diagram } = explainLostWrite({ why, savedBy: site("tokyo"), count: 2 }, context);
  expect(renderToStaticMarkup(diagram).match(/<rect/g)).toHaveLength(2);
});
