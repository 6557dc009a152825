import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { LessonLanguage } from "../../../../app/_shared/ui/lesson-language";
import { ReportSheet } from "../../../../app/report/_components/report-sheet";
import {
  csvOf,
  describeActOutcome,
  isPlayed,
  type PlayedAct,
  topPredictionOf,
} from "../../../../app/report/_components/report-text";
import { measuredClaims } from "../../../../lib/lesson/claims";
import type { ActResult } from "../../../../lib/protocol/lab/lesson";
import { aResult } from "../../../pictures/lab-builders";
import { aReport } from "../../../pictures/report-states";
import { site } from "../../../pictures/seat-fixtures";

const acts = aReport.acts.filter(isPlayed);
const north = { name: "North", sites: [], canSave: true };
const south = { name: "South", sites: [], canSave: false };

test("each act is summarised by its lost writes, or otherwise by its cost", () => {
  expect(acts.map((act) => describeActOutcome(act, String))).toEqual([
    "Down for 21 s, until it was repaired.",
    "3 saved votes were lost.",
    "Nothing was lost. Down for 4.6 s.",
    "South’s 9 overwrote North’s 14.",
    "14 and 9 merged into 23 votes.",
  ]);
  const [, , synchronous, splits] = acts;
  if (synchronous === undefined || splits === undefined) throw new Error("no such acts");
  const summaryOf = (act: PlayedAct, result: Partial<ActResult>) =>
    describeActOutcome({ ...act, result: { ...act.result, ...result } }, () => "Mumbai");
  expect(summaryOf(synchronous, { customersWaitMs: 12_000 })).toBe(
    "Back after 4.6 s. Most clients waited 12 s.",
  );
  expect(summaryOf(synchronous, { lostWrites: 52, gone: [site("mumbai")] })).toBe(
    "52 saved votes were lost when Mumbai failed.",
  );
  expect(summaryOf(synchronous, { downMs: 0, worstMs: 0 })).toBe("Nobody had to wait.");
  expect(summaryOf({ ...synchronous, asks: "sidesThatSaved" }, { sides: [north, south] })).toBe(
    "Only North could write.",
  );
  const bySide = [
    { name: "North", cast: 48, kept: 12 },
    { name: "South", cast: 49, kept: 10 },
  ];
  expect(summaryOf(splits, { merges: { cast: 97, lww: 22, crdt: 97, siblings: [48, 49], bySide } })).toBe(
    "Of 97 votes cast during the partition, 22 counted.",
  );
  expect(topPredictionOf([0, 0], ["a", "b"])).toBeNull();
  expect(topPredictionOf([2, 5], ["a", "b"])).toBe("b");
});

test("textbook claims are paired with the class's measurements, and omitted without any", () => {
  expect(measuredClaims(acts).map(({ measured }) => measured)).toEqual([
    "Yes. Everybody waited 21 s for it.",
    "4.2 s, with timers ten times shorter.",
    "21 s, with an operator standing by.",
    "Until it crashes: the failover lost 3 saved writes.",
    "41 ms per write, and nothing lost.",
    "True. It cost 14 saved writes.",
    "It kept 23 of 23.",
    "But we saw 11 stale reads.",
  ]);
  expect(measuredClaims([])).toEqual([]);
  const measuredIn = (id: string, result: Partial<ActResult>) =>
    measuredClaims([{ id, result: aResult(result) }]).map(({ measured }) => measured);
  expect(measuredIn("by-itself", { nearMs: 4, farMs: 61 })).toEqual(["61 ms there, 4 ms at the primary."]);
  expect(measuredIn("by-itself", { nearMs: 55, farMs: 41 })).toEqual([]);
  const phases = { noticedMs: 3100, decidedMs: 100, savedMs: 1200 };
  expect(measuredIn("by-name", { downMs: 4400, phases, customersWaitMs: 9500 })).toContain(
    "It was promoted after 3.2 s, but clients found it after 9.5 s: DNS records are cached.",
  );
  expect(measuredIn("nobody-takes-over", { writers: 5, saved: 80 })).toContain(
    "5 cities accepted writes, and each has to store all 80.",
  );
});

test("the CSV export quotes fields and neutralises formulas", () => {
  const [first] = aReport.acts;
  if (first === undefined) throw new Error("no act");
  const csv = csvOf({ ...aReport, acts: [{ ...first, title: '=HYPERLINK("x")', system: "a, b" }] });
  expect(csv.split("\r\n")[1]).toMatch(/^"'=HYPERLINK\(""x""\)","a, b",/);
  expect(csv).toContain("Tokyo,student,");
});

test("act titles inside English sentences are tagged with the lesson’s language", () => {
  const sheet = createElement(ReportSheet, {
    report: aReport,
    mine: site("tokyo"),
    onSelectCity: () => undefined,
    actions: null,
  });
  const page = renderToStaticMarkup(LessonLanguage({ lang: "hi", children: sheet }));
  const died = page.slice(page.indexOf("later lost"));
  expect(died.replace(/^[^<]*(<!-- -->[^<]*)*/, "")).toMatch(/^<bdi lang="hi">“/);
});

test("a student's votes are reported separately from background traffic, unless the class only watched", () => {
  const deeds = [{ act: "leader-dies", saved: 10, lost: 3, own: { saved: 4, lost: 1 } }];
  const reportText = (does: PlayedAct["does"]) => {
    const cities = aReport.cities.map((city) => ({ ...city, deeds }));
    const report = { ...aReport, cities, acts: acts.map((act) => ({ ...act, does })) };
    const sheet = { report, mine: site("tokyo"), onSelectCity: () => undefined, actions: null };
    return renderToStaticMarkup(createElement(ReportSheet, sheet)).replace(/<[^>]+>/g, "");
  };
  expect(reportText("vote")).toMatch(
    / 4 of your votes were saved\.1 was later lost.*Background traffic in your city lost 2\./,
  );
  expect(reportText("none")).toContain(" 10 of your writes were saved.3 were later lost");
  expect(reportText("none")).not.toContain("Background traffic in your city");
});
