import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { accountOf } from "@/app/_shared/results/wording";
import { citiesCsvOf, csvOf } from "../../../../../app/(class)/_shared/report/report-csv";
import { ReportSheet } from "../../../../../app/(class)/_shared/report/report-sheet";
import { ScreenView } from "../../../../../app/(class)/screen/_components/screen-view";
import { must } from "../../../../../lib/kernel/assert";
import type { LabSnapshot } from "../../../../../lib/protocol/lab/snapshot";
import { aLab, aLesson, aPod, aResult, aSite, type ResultOverrides } from "../../../../pictures/lab-builders";
import { aReport } from "../../../../pictures/report-states";
import { site } from "../../../../pictures/seat-fixtures";

const [tokyo, lima] = [site("tokyo"), site("lima")];
const crdtAct = must(aReport.acts[4], "the CRDT act");

const projectorOf = (lab: Partial<LabSnapshot>) =>
  renderToStaticMarkup(
    createElement(ScreenView, { lab: aLab(lab), server: "connected", origin: "http://lab.test" }),
  );

function pagesOf(changes: ResultOverrides) {
  const acts = [{ ...crdtAct, result: aResult({ ...crdtAct.result, ...changes }) }];
  const cities = aReport.cities.map((city) => ({
    ...city,
    deeds: [{ act: crdtAct.id, saved: 30, lost: 0 }],
  }));
  const report = { ...aReport, acts, cities };
  const sheet = createElement(ReportSheet, {
    report,
    mine: tokyo,
    onSelectCity: () => undefined,
    actions: null,
  });
  return {
    pages: [renderToStaticMarkup(sheet), projectorOf({ lesson: aLesson(0, { step: "explain" }, acts) })],
    csv: csvOf(report),
    citiesCsv: citiesCsvOf(report),
  };
}

test("undelivered votes are reported as undelivered", () => {
  const { pages, csv, citiesCsv } = pagesOf({
    writes: { undelivered: [{ site: tokyo, count: 26, own: 24 }] },
  });
  for (const page of pages) {
    expect(page).toContain("24 votes from Tokyo had not been delivered when the act ended.");
    expect(page).not.toMatch(/overwr/);
  }
  expect(csv.split("\r\n")[1]).toMatch(/,,0,24(,("[^"]*"|[^,]*)){11}$/);
  expect(citiesCsv).toMatch(/^Tokyo,.*,30,0,1,24\r?$/m);
});

test("a loss under a CRDT is not blamed on last-write-wins", () => {
  for (const page of pagesOf({ writes: { lost: 14, lostBy: [{ site: tokyo, count: 14 }] } }).pages)
    expect(page).not.toMatch(/overwr|its own row|Last-write-wins kept/);
});

test("an act without its experiment says why and claims no outcome", () => {
  for (const page of pagesOf({ verdict: { truth: null, inconclusive: "nothing-to-merge" } }).pages) {
    expect(page).toContain("There was nothing to merge");
    expect(page).not.toMatch(/merged into|survived|CRDT kept|were right/);
  }
});

test("unplanned failovers are all counted, and the first three are named", () => {
  const nap = { from: tokyo, to: lima };
  const textOf = (count: number) =>
    accountOf(
      { ...crdtAct, result: aResult({ primaryChanges: { unplanned: Array(count).fill(nap) } }) },
      String,
    ).notes;
  expect(textOf(0)).toBe("");
  expect(textOf(1)).toBe("There was 1 unplanned failover, from tokyo to lima.");
  expect(textOf(5)).toMatch(
    /^There were 5 unplanned failovers, including (from tokyo to lima(, | and |\.)){3}$/,
  );
});

test("a review looks the same whichever pod is running", () => {
  const lesson = aLesson(0, { step: "explain", isReview: true }, [
    { result: aResult({ outage: { downMs: 4200 } }) },
  ]);
  const pod = aPod([aSite(tokyo, { role: "primary" }), aSite(lima, { presence: "unreachable" })]);
  expect(projectorOf({ lesson, pods: [pod] })).toBe(projectorOf({ lesson, pods: [] }));
});

test("an unplanned failover does not take over the headline", () => {
  const unplannedFailovers = [{ from: tokyo, to: lima }];
  const result = aResult({
    outage: { downMs: 4200 },
    primaryChanges: { count: 2, unplanned: unplannedFailovers },
  });
  expect(projectorOf({ lesson: aLesson(0, { step: "explain" }, [{ result }]) })).toContain("Down for 4.2 s.");
});

test("an act that was stopped before anybody voted does not say that votes survived", () => {
  for (const page of pagesOf({
    verdict: { truth: null, inconclusive: "cut-short" },
    writes: { saved: 0 },
    merge: { votes: null },
  }).pages)
    expect(page).toContain("No result this time.");
});
