import { ReportSheet } from "@/app/(class)/_shared/report/report-sheet";
import { ScreenView } from "@/app/(class)/screen/_components/screen-view";
import { limits } from "@/lib/protocol/limits";
import { labsWith, reportWith } from "./class-size-labs";
import { Console } from "./console-states";
import type { PageState } from "./page-state";

function statesWith(students: number): PageState[] {
  const labs = labsWith(students);
  const report = reportWith(students);
  const screens = Object.entries(labs).map(
    ([name, lab]): PageState => ({
      name: `class-${students}-${name}`,
      on: ["wall"],
      draw: () => <ScreenView lab={lab} server="connected" origin="http://lab.example.edu" />,
    }),
  );
  const consoles = Object.entries({ lobby: labs.lobby, act: labs["map-calm"] }).map(
    ([name, lab]): PageState => {
      const isFull = students === limits.studentsPerLesson;
      const teacher = lab.teacher && { ...lab.teacher, ...(isFull && { refusedJoins: 12 }) };
      return {
        name: `class-${students}-console-${name}`,
        on: ["laptop", "phone"],
        draw: () => <Console lab={{ ...lab, teacher }} />,
      };
    },
  );
  const mine = report.cities.at(-1)?.site ?? null;
  return [
    ...screens,
    ...consoles,
    {
      name: `class-${students}-report`,
      on: ["laptop", "phone"],
      draw: () => <ReportSheet report={report} mine={mine} onSelectCity={() => undefined} actions={null} />,
    },
  ];
}

/** The projector, console and report for a seminar, a full classroom and a lecture hall. */
export const classSizeStates = [5, 40, 300].flatMap(statesWith);
