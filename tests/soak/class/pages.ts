/** Renders the real pages from what each of them is sent, and compares what they say about a result. */

import { createElement, type ReactElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { ActNotices } from "@/app/_shared/lesson-controls/act-notices";
import { isPlayed } from "@/app/_shared/results/wording";
import { namesOfClass } from "@/app/_shared/site/names";
import { citiesCsvOf, csvOf } from "@/app/(class)/_shared/report/report-csv";
import { ActsTable } from "@/app/(class)/_shared/report/tables";
import { ConsoleFooter } from "@/app/(class)/console/_components/console-footer";
import { ClassFigures, ClassHeadline } from "@/app/(class)/lab/_components/class-figures";
import { ScreenView } from "@/app/(class)/screen/_components/screen-view";
import type { ClassReport } from "@/lib/protocol/lab/class-report";
import { seatSnapshotOf } from "@/lib/protocol/lab/seat-snapshot";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";

const plain = (html: string) =>
  html
    .replace(/<[^>]+>/g, " ")
    .replace(/\s+/g, " ")
    .trim();
export const textOf = (page: ReactElement) => plain(renderToStaticMarkup(page));

/** Returns a disagreement, or null if there is none or no result is on screen. */
export function checkPages(lab: LabSnapshot, report: ClassReport): string | null {
  const { lesson, teacher } = lab;
  const act = report.acts.find(({ id }) => id === lesson?.act?.id);
  if (lesson?.act?.step !== "explain" || lesson.act.showsTakeaway || !isPlayed(act)) return null;
  if (act.does === "merge" || lesson.slide !== undefined) return null;
  // Until a rerun has been measured, the report has the attempt before it.
  if (lesson.acts.find(({ id }) => id === act.id)?.result === null) return null;
  const projector = renderToStaticMarkup(
    createElement(ScreenView, { lab, server: "connected", origin: "http://lab.test" }),
  );
  const headline = plain(/<h1.*?<\/h1>/s.exec(projector)?.[0] ?? "no headline");
  const [nameOf, view, run] = [namesOfClass(lab), { snapshot: seatSnapshotOf(lab) }, async () => true];
  const pages = {
    phone: createElement(ClassHeadline, { view }),
    console: createElement(ActNotices, { lesson, teacher, nameOf, here: 0, run, runLessonCommand: run }),
    report: createElement(ActsTable, { acts: [act], nameOf }),
  };
  for (const [name, page] of Object.entries(pages))
    if (!textOf(page).includes(headline))
      return `the projector says "${headline}", but the ${name} "${textOf(page)}"`;

  const figures = renderToStaticMarkup(createElement(ClassFigures, { view }));
  const takeaway = plain(figures.replace(/<figure.*<\/figure>/s, ""));
  if (/background/i.test(plain(projector + figures))) return `${act.id}: a page mentions background traffic`;
  const time = /^(?:Failover took|Down for|Clients waited) ([\d.]+ m?s)/.exec(headline)?.[1];
  if (time !== undefined && !figures.includes("<figure") && !takeaway.includes(time))
    return `the result says "${headline}", but the takeaway "${takeaway}"`;
  const [, cast, kept] =
    /(\d+) votes? during the partition\. Last-write-wins kept (\d+)/.exec(headline) ?? [];
  const drawn = lossesInDiagram(figures);
  if (drawn !== undefined && cast !== undefined && drawn !== Number(cast) - Number(kept))
    return `the result says "${headline}", but the diagram loses ${drawn}`;
  const footer = ConsoleFooter({ lab, pod: lab.pods[0] ?? null, run, onDetails: run, children: null });
  const losses = [
    /(\d+) writes? lost in this act/.exec(textOf(footer))?.[1],
    /Every \w+ \w+ survived/.test(headline) ? "0" : /(\d+) saved [\w ]+ (?:is|are) gone/.exec(headline)?.[1],
    /(\d+) (?:vote|write|booking)s? lost/.exec(takeaway)?.[1],
    /(\d+) saved writes? lost/.exec(plain(figures))?.[1],
    ...lossesInCsv({ ...report, acts: [act], earlierAttempts: [] }),
  ].filter((count) => count !== undefined);
  return new Set(losses).size === 1 ? null : `${act.id}: the pages count ${losses.join(", ")} lost writes`;
}

/** The sum of the losses in a last-write-wins diagram. */
function lossesInDiagram(html: string): number | undefined {
  const diagram = /<figure data-mechanism="lww".*<\/figure>/s.exec(html)?.[0] ?? "";
  const counts = [...diagram.matchAll(/data-part="lost" data-count="(\d+)"/g)];
  if (counts.length === 0) return undefined;
  return counts.reduce((sum, [, count]) => sum + Number(count), 0);
}

/** The act's row, and the sum of its cities' rows. */
function lossesInCsv(report: ClassReport): readonly (string | undefined)[] {
  const cellsOf = (csv: string) =>
    csv
      .trim()
      .replace(/"[^"]*"/g, "")
      .split("\r\n")
      .map((line) => line.split(","));
  const [header = [], act = []] = cellsOf(csvOf(report));
  const [, ...cities] = cellsOf(citiesCsvOf(report));
  const students = cities.filter(([, who]) => who !== "background");
  const lost = (students.length > 0 ? students : cities).reduce((sum, row) => sum + Number(row[4]), 0);
  return [act[header.indexOf("writes lost")], String(lost)];
}
