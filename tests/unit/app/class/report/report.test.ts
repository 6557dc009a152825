import Papa from "papaparse";
import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { accountOf, isPlayed } from "@/app/_shared/results/wording";
import { aResult } from "@/tests/pictures/lab-builders";
import { LessonLanguage } from "../../../../../app/_shared/ui/lesson-language";
import { citiesCsvOf, csvOf, topPredictionsOf } from "../../../../../app/(class)/_shared/report/report-csv";
import { ReportSheet } from "../../../../../app/(class)/_shared/report/report-sheet";
import { anExperiment } from "../../../../pictures/experiment-states";
import { aReport, reportWithPolls } from "../../../../pictures/report-states";
import { site } from "../../../../pictures/seat-fixtures";

const acts = aReport.acts.filter(isPlayed);

test("each act is summarised by the projector's headline", () => {
  expect(acts.map((act) => accountOf(act, String).headline.join(" "))).toEqual([
    "Down for 21.0 s. Every saved vote survived.",
    "Down for 4.2 s. 3 saved votes are gone.",
    "Down for 4.6 s. Every saved vote survived.",
    "23 votes during the partition. Last-write-wins kept 9. The CRDT would keep 23.",
    "23 votes during the partition. The CRDT kept 23. Last-write-wins would keep 9.",
  ]);
  expect(topPredictionsOf([0, 0], ["a", "b"])).toEqual([]);
  expect(topPredictionsOf([2, 5], ["a", "b"])).toEqual(["b"]);
});

test("an act keeps its number after a skip, and shows every prediction that ties", () => {
  const tied = acts.slice(1, 2).map((act) => ({ ...act, number: 4, expected: [3, 3, 1] }));
  const sheet = {
    report: { ...aReport, acts: tied },
    mine: null,
    onSelectCity: () => undefined,
    actions: null,
  };
  const text = renderToStaticMarkup(createElement(ReportSheet, sheet)).replace(/<[^>]+>/g, "");
  expect(text).toContain(`4${tied[0]?.title}`);
  expect(text).toContain("Takeaways4");
  expect(text).toContain("A tie: “all votes survive”, “the truth”");
});

test("the CSV export quotes fields and neutralises formulas", () => {
  const [first] = aReport.acts;
  if (first === undefined) throw new Error("no act");
  const csv = csvOf({ ...aReport, acts: [{ ...first, title: '=HYPERLINK("x")', system: "a, b" }] });
  expect(csv.split("\r\n")[1]).toMatch(/^"'=HYPERLINK\(""x""\)","a, b",/);
});

test.each([csvOf, citiesCsvOf])("%o is one table", (toCsv) => {
  const { data } = Papa.parse<string[]>(toCsv(reportWithPolls).trimEnd());
  expect(data.length).toBeGreaterThan(2);
  expect(new Set(data.map(({ length }) => length)).size).toBe(1);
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

test("a student's votes are reported separately from background traffic", () => {
  const deeds = [{ act: "leader-dies", saved: 10, lost: 3, own: { saved: 4, lost: 1 } }];
  const reportText = (does: "vote" | "none") => {
    const cities = aReport.cities.map((city) => ({ ...city, deeds }));
    const report = { ...aReport, cities, acts: acts.map((act) => ({ ...act, does })) };
    const sheet = { report, mine: site("tokyo"), onSelectCity: () => undefined, actions: null };
    return renderToStaticMarkup(createElement(ReportSheet, sheet)).replace(/<[^>]+>/g, "");
  };
  expect(reportText("vote")).toMatch(/ 4 of your votes were saved\.1 was later lost/);
  expect(reportText("none")).toContain(" None of your writes was saved.");
  expect(reportText("vote")).not.toMatch(/background/i);
  const csv = citiesCsvOf({ ...aReport, cities: aReport.cities.map((city) => ({ ...city, deeds })) });
  expect(csv).toMatch(/Tokyo,student,[^,]*,4,1,1,0\r\nTokyo,background,[^,]*,6,2,1,0/);
});

function textOf(report: typeof aReport): string {
  const sheet = createElement(ReportSheet, {
    report,
    mine: null,
    onSelectCity: () => undefined,
    actions: null,
  });
  return renderToStaticMarkup(sheet).replace(/<[^>]+>/g, "");
}

test.for([
  { act: "one-server", lostInWhatIf: 0, headline: "We lost no votes.We tried." },
  { act: "one-server", lostInWhatIf: 5, headline: "The acts showed no loss.“What if?” did." },
  { act: "leader-dies", lostInWhatIf: 0, headline: "We lost 3 votes.On purpose." },
  { act: "leader-dies", lostInWhatIf: 5, headline: "The acts lost 3 votes.On purpose." },
])(
  "after $act and a “What if?” that lost $lostInWhatIf, the headline is $headline",
  ({ act, lostInWhatIf, headline }) => {
    const whatIf = [{ afterAct: act, experiment: anExperiment({}, lostInWhatIf) }];
    expect(textOf({ ...aReport, acts: acts.filter(({ id }) => id === act), whatIf })).toContain(headline);
  },
);

test("the page and the CSV give each vote's share, the idea to repeat and every attempt", () => {
  const text = textOf(reportWithPolls);
  expect(text.match(/Worth repeating: [^.]+/g)).toEqual(["Worth repeating: Asynchronous replication"]);
  expect(text).toContain("Asynchronous replication14% of 1429% of 1450% of 12");
  expect(text).toMatch(/A\. About 3,000 \(chosen by 5\).*B\. About 200 \(right, chosen by 6\)/);
  expect(text).toContain(
    "Attempt 1: “Asynchronous”, picked by 9 of 14, failed.Attempt 2: “Synchronous”, passed.",
  );
  expect(text).toContain("✗ 3 lost");
  const [, , checked, chosen] = csvOf(reportWithPolls).split("\r\n");
  expect(checked).toMatch(/,14,29,50,How many saved writes are lost\?,12,Asynchronous replication,,/);
  expect(chosen).toMatch(/,43,,,,,,Asynchronous: failed \(Lose no saved vote\) \/ Synchronous: passed,/);
});

test("the CSV ends each act's row with the count for every answer and option", () => {
  const [header, , checked, chosen] = csvOf(reportWithPolls)
    .split("\r\n")
    .map((row) => row.match(/(?<=,)("[^"]*"|[^,]*)/g)?.slice(-4));
  expect(header).toEqual(["first answer counts", "second answer counts", "check counts", "option counts"]);
  expect(checked).toEqual([
    "all votes survive: 12 / the truth: 2 / something else: 0",
    "all votes survive: 10 / the truth: 4 / something else: 0",
    '"None: 1 / About 200: 6 / About 3,000: 5"',
    "",
  ]);
  expect(chosen?.slice(1)).toEqual(["", "", "Asynchronous: 0 / Raft: 0 / Synchronous: 0"]);
});

test("predictions decide what to repeat only if nobody answered a check", () => {
  const withCheck = (counts: number[]) =>
    textOf({
      ...aReport,
      acts: reportWithPolls.acts.map((act) => ({ ...act, check: act.check && { ...act.check, counts } })),
    });
  expect(withCheck([1, 7, 2])).toContain("Nothing to repeat");
  expect(withCheck([0, 0, 0])).toMatch(/Worth repeating: Last-write-wins[^.]*\. 21% predicted it/);
  expect(
    textOf({
      ...aReport,
      acts: acts.map((act) => ({ ...act, result: aResult({ ...act.result, verdict: { truth: null } }) })),
    }),
  ).not.toContain("What the class learnt");
});

test("the losses and predictions of a failed attempt still count after one that passed", () => {
  const report = { ...aReport, acts: acts.slice(2, 3), earlierAttempts: acts.slice(1, 2) };
  expect(textOf(report)).toMatch(
    /We lost 3 votes\..*3 saved votes are gone.*Whose votes were lost.*29% of 14/,
  );
  expect(csvOf(report).split("\r\n")[1]).toContain(acts[1]?.title);
});

test("a class that saved no vote is not said to have tried to lose one", () => {
  const idle = acts
    .slice(0, 1)
    .map((act) => ({ ...act, result: aResult({ ...act.result, writes: { saved: 0 } }) }));
  expect(textOf({ ...aReport, acts: idle })).toMatch(/We saved no votes\..*None to lose\./);
});
