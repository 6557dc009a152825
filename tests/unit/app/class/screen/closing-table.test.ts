import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { ScreenView } from "@/app/(class)/screen/_components/screen-view";
import { aLab, aLesson, aResult } from "../../../../pictures/lab-builders";

test("the closing table gives each played act its own number, question and answer", () => {
  const merges = { cast: 8, lww: 2, crdt: 8, siblings: [], bySide: [] };
  const lesson = aLesson(null, {}, [
    { result: aResult({ verdict: { inconclusive: "no-requests" } }) },
    { solution: { ask: "How long?", answer: "Seconds" }, result: aResult({ outage: { downMs: 4200 } }) },
    {},
    {
      solution: { ask: "All kept?", answer: "No" },
      result: aResult({ merge: { votes: merges, rule: "lww" } }),
    },
  ]);
  const lab = aLab({ lesson: { ...lesson, isOver: true } });
  const html = renderToStaticMarkup(createElement(ScreenView, { lab, server: "connected", origin: null }));
  const rows = html.match(/<tr.*?<\/tr>/gs)?.map((row) => row.replace(/(<[^>]+>|\s)+/g, " ").trim());
  expect(rows).toEqual([
    "Question Answer",
    "1 One server No result this time. (inconclusive)",
    "2 How long? Seconds Down for 4.2 s.",
    "4 All kept? No Last-write-wins kept 2 of 8 votes.",
  ]);
});
