import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { LostScene } from "@/app/(class)/lab/_components/lost/lost-scene";
import { causesOf } from "@/lib/analysis/results/receipts";
import { capitalise } from "@/lib/protocol/format";
import type { SiteId } from "@/lib/protocol/ids";
import type { LossReason, LostWrite } from "@/lib/protocol/lab/seat";
import type { RunningSeat } from "@/lib/tab/view-model";

const [lima, pune, tokyo] = ["lima", "pune", "tokyo"] as [SiteId, SiteId, SiteId];

function lose(count: number, why: LossReason): LostWrite[] {
  return Array(count).fill({ what: { f: "increment", key: "votes", by: 1 }, savedBy: lima, why });
}

function htmlFor(losses: LostWrite[], lostCount = losses.length) {
  const seat: Partial<RunningSeat> = {
    part: "customer",
    city: "Lima",
    act: null,
    lost: losses.toReversed(),
    lostCount,
    lossCauses: causesOf(losses),
  };
  return renderToStaticMarkup(
    createElement(LostScene, {
      view: seat as RunningSeat,
      sides: [],
      nameOf: capitalise,
      settled: true,
      footer: null,
      onContinue() {},
    }),
  );
}

/** The receipt's title and lines. */
function receiptFor(losses: LostWrite[], lostCount = losses.length) {
  return htmlFor(losses, lostCount)
    .match(/<(h2|li) .*?<\/\1>/g)
    ?.map((line) => line.replace(/<.*?>/g, ""));
}

test("a receipt leads with the largest cause, not the latest", () => {
  const times = { mineMs: 1_000, theirsMs: 1_010 };
  expect(
    receiptFor([
      ...lose(25, { kind: "other-side", by: pune, side: "Pune", ...times }),
      ...[pune, tokyo].flatMap((by) => lose(1, { kind: "overwritten", by, aheadMs: 0, ...times })),
      ...lose(3, { kind: "overwritten", by: tokyo, aheadMs: 9_000, ...times, theirsMs: 0 }),
    ]),
  ).toEqual([
    "Pune wrote later",
    "Partition: Pune wrote later 25",
    "Tokyo’s clock was ahead 3",
    "Concurrent writes 2",
  ]);
});

test("a receipt counts each failover separately, even between the same cities", () => {
  const successors = [pune, tokyo, pune];
  const losses = successors.flatMap((by, i) =>
    lose(i + 1, { kind: "not-copied", leader: lima, by, epoch: 2 * i + 2 }),
  );
  expect(receiptFor(losses)?.slice(1)).toEqual([
    "Failover from Lima to Pune 3",
    "Failover from Lima to Tokyo 2",
    "Failover from Lima to Pune 1",
  ]);
});

test("a receipt adds up when the trace no longer explains every loss", () => {
  expect(receiptFor(lose(4, { kind: "stranded" }), 7)?.slice(1)).toEqual([
    "Never replicated 4",
    "Earlier, cause no longer recorded 3",
  ]);
});

test.each<[LossReason, number, number, string]>([
  [{ kind: "not-copied", leader: lima, by: pune }, 1, 1, "your write before any replica had it"],
  [{ kind: "not-copied", leader: lima, by: pune }, 3, 3, "your writes before any replica had them"],
  [{ kind: "not-copied", leader: lima, by: pune }, 25, 1, "×25"],
  [{ kind: "disk-lost", site: lima }, 2, 2, "Your writes were saved by Lima"],
  [{ kind: "rule", by: pune, rule: "app" }, 3, 1, "×3"],
])("a receipt draws each lost write, or else their number: %j, %i times", (why, count, marks, text) => {
  const html = htmlFor(lose(count, why));
  expect(html.match(/<rect[^>]*stroke-diverged/g)).toHaveLength(marks);
  expect(html.replace(/<.*?>/g, "")).toContain(text);
});
