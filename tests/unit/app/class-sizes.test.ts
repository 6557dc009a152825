import { createElement, type ReactNode } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { clientsIn } from "../../../app/(class)/_shared/lab/attendance";
import { citiesCsvOf } from "../../../app/(class)/_shared/report/report-csv";
import { ReportSheet } from "../../../app/(class)/_shared/report/report-sheet";
import { ConsoleFooter } from "../../../app/(class)/console/_components/console-footer";
import { LabFullNotice } from "../../../app/(class)/console/_components/lab-full-notice";
import { SlowPhoneNotice } from "../../../app/(class)/console/_components/slow-phone-notice";
import { requestLines } from "../../../app/(class)/screen/_components/manual-step";
import type { HandStep } from "../../../lib/protocol/lab/hand-step";
import type { TeacherSnapshot } from "../../../lib/protocol/lab/teacher";
import { labsWith, reportWith } from "../../pictures/class-size-labs";
import { site } from "../../pictures/seat-fixtures";

const textOf = (node: ReactNode) => renderToStaticMarkup(node).replace(/<[^>]+>/g, "");

test.each([5, 40, 300])("with one server, all but one of %i students are clients", (students) => {
  const { cities } = labsWith(students)["map-one-server"];
  expect(cities.reduce((sum, city) => sum + clientsIn(city), 0)).toBe(students - 1);
});

test("a hands-on step in a shared city addresses only the student who runs its site", () => {
  const step: HandStep = { do: "crash", sites: [site("mumbai")], done: [] };
  expect(requestLines(step, labsWith(40).lobby)[0]).toBe("Are you Mumbai?");
  expect(requestLines(step, labsWith(300).lobby)[0]).toBe("Do you run the Mumbai site?");
});

test("the console counts students and groups those who have not answered by city", () => {
  const lab = labsWith(300).predict;
  const footer = textOf(
    ConsoleFooter({ lab, pod: null, run: async () => true, onDetails: () => undefined, children: null }),
  );
  expect(footer).toMatch(/^300students here240have answered60not yet: Mumbai \(8\), \D+\(8\) and 44 more/);
});

function noticeFor(students: number, changes: Partial<TeacherSnapshot> = {}): string {
  const { lobby } = labsWith(students);
  const teacher = lobby.teacher && { ...lobby.teacher, ...changes };
  return textOf(createElement(LabFullNotice, { lab: { ...lobby, teacher } })).trim();
}

test("the console says when the lab is full and how many joins it refused", () => {
  expect(noticeFor(295)).toBe("");
  expect(noticeFor(300)).toBe("The lab is full: all 300 places are taken.");
  expect(noticeFor(300, { refusedJoins: 1 })).toContain("1 attempt to join was refused.");
});

test("the console names a slow phone, and says nothing if there is none", () => {
  const lab = labsWith(5)["map-one-server"];
  expect(textOf(SlowPhoneNotice({ lab }))).toBe("");
  const pods = lab.pods.map((pod) => ({
    ...pod,
    sites: pod.sites.map((each, i) => (i === 0 ? { ...each, isSlow: true as const } : each)),
  }));
  expect(textOf(SlowPhoneNotice({ lab: { ...lab, pods } }))).toMatch(/^Slow phone: Mumbai\. /);
});

test("the report attributes a shared city's votes to the city, and sums the cities that it omits", () => {
  const report = reportWith(300);
  const own = report.cities.at(-1);
  const props = { report, mine: own?.site ?? null, onSelectCity: () => undefined, actions: null };
  const text = textOf(createElement(ReportSheet, props));
  expect(text).toContain("with 6 others. 2240 of your site’s votes were saved.");
  expect(text).toContain(`${own?.city} 252and ${10_800 - 12 * 288 - 252} in 27 other cities`);
  expect(citiesCsvOf(report)).toContain(`${own?.city},student,The primary crashes,1120,252,7`);
});

test("the projector stops asking once everybody has reconnected", () => {
  const lab = labsWith(40).lobby;
  const sites = lab.cities.slice(0, 2).map(({ site }) => site);
  expect(requestLines({ do: "heal", sites, done: sites.slice(1) }, lab)).toContain("Reconnect now.");
  expect(requestLines({ do: "heal", sites, done: sites }, lab)[0]).toBe("Everybody is back.");
});
