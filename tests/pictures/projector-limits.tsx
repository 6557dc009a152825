import type { ReactNode } from "react";
import { ReportSheet } from "@/app/(class)/_shared/report/report-sheet";
import { ScreenView } from "@/app/(class)/screen/_components/screen-view";
import type { ActSnapshot, LessonSnapshot } from "@/lib/protocol/lab/lesson";
import { aLab, aLesson, aPod, aResult, aSite, fourteenSites } from "./lab-builders";
import { choiceWith } from "./poll-states";
import { aReport } from "./report-states";
import { site } from "./seat-fixtures";
import { takeawayActs } from "./takeaway-states";

/** Everything that a teacher writes and the projector or the report shows. */
export type TeacherTexts = {
  readonly name: string;
  readonly title: string;
  readonly ask: string;
  readonly answers: string[];
  readonly whyNot: string;
  readonly task: string;
  readonly term: string;
  readonly definition: string;
};

const failover = aResult({
  outage: { downMs: 4200, phases: { noticedMs: 3100, decidedMs: 400, savedMs: 700 } },
  writes: {
    lost: 14,
    lostBy: fourteenSites.map((site) => ({ site, count: 1 })),
    cause: "Mumbai had not replicated them",
  },
  verdict: { truth: 1 },
});

/** Each page that shows a teacher's text, drawn with these texts. */
export function pagesWith(texts: TeacherTexts): Readonly<Record<string, ReactNode>> {
  const { name, title, ask, answers, whyNot } = texts;
  const question = { ask, answers, soon: "In a moment we crash the primary." };
  const written = {
    title,
    expected: [12, 14, 3, 11],
    whyNot: [whyNot, "", whyNot, whyNot],
    takeaway: { term: texts.term, text: texts.definition },
  };
  const pods = [aPod(fourteenSites.map((id, i) => aSite(id, { role: i === 0 ? "primary" : "replica" })))];
  const screen = (lesson: LessonSnapshot) => (
    <ScreenView
      lab={aLab({ title: name, lesson: { ...lesson, name }, pods })}
      server="connected"
      origin="http://192.168.100.200:3000"
    />
  );
  const task = { do: "vote", ask: texts.task, key: "votes", by: "route" } as const;
  const during = (now: Parameters<typeof aLesson>[1], act: Partial<ActSnapshot> = {}) =>
    screen(aLesson(0, { step: "explain", question, task, ...now }, [{ ...written, ...act }]));
  const takeaway = (kind: string) => during({ showsTakeaway: true }, { ...takeawayActs[kind], ...written });
  const acts = aReport.acts.map((act) => ({ ...act, ...written, question, system: "PostgreSQL" }));
  const thirtyActs = Array.from({ length: 6 }, () => acts)
    .flat()
    .map((act, i) => ({ ...act, id: `act-${i}` }));
  const choosing = choiceWith(ask, answers);
  const solution = { right: 1, why: answers.map(() => texts.definition), counts: written.expected };
  const check = { ask, answers, solution };
  return {
    choice: during({ step: "predict", poll: { id: "1", kind: "choice" } }, choosing),
    "second vote": during({ step: "predict", option: 0, poll: { id: "2", kind: "revote" } }, choosing),
    attempts: during(
      {},
      { ...choosing, result: { ...failover, verdict: { ...failover.verdict, requirements: [] } } },
    ),
    "check answer": screen({ ...aLesson(0, { step: "explain", check }, [written]), slide: "answer" }),
    lobby: screen(aLesson(null)),
    question: during({ step: "predict", answered: 12 }),
    map: during({ step: "see" }),
    result: during({}, { result: failover }),
    "result without losses": during(
      {},
      { result: { ...failover, writes: { ...failover.writes, lost: 0, lostBy: [] } } },
    ),
    "result without predictions": during({}, { result: failover, expected: [0, 0, 0, 0] }),
    "failover takeaway": takeaway("failover"),
    "partition takeaway": takeaway("partition"),
    "provisional takeaway": takeaway("still-down"),
    summary: screen({ ...aLesson(null), acts: thirtyActs, isOver: true, reportToken: "abcdefghijkl" }),
    report: (
      <ReportSheet
        report={{
          ...aReport,
          title: "",
          lesson: name,
          acts: acts.map((act, i) =>
            i === 0 ? { ...act, ...choosing, check: { ask, answers, ...solution } } : act,
          ),
        }}
        mine={site("tokyo")}
        onSelectCity={() => undefined}
        actions={null}
      />
    ),
  };
}
