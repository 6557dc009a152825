import { ScreenView } from "@/app/(class)/screen/_components/screen-view";
import type { SiteId } from "@/lib/protocol/ids";
import type { ActSnapshot, LessonSnapshot } from "@/lib/protocol/lab/lesson";
import type { Attempt } from "@/lib/protocol/lab/poll";
import type { TeacherSnapshot } from "@/lib/protocol/lab/teacher";
import { takeawayFor } from "@/lib/teaching/glossary/glossary";
import { checks } from "@/lib/teaching/lesson/acts/checks";
import { Console } from "./console-states";
import { aLab, aLesson, aResult, fourteenSites } from "./lab-builders";
import type { PageState } from "./page-state";
import { act, pod, siteSeat } from "./seat-fixtures";
import { seatState } from "./seat-state";

const attempt = (option: number, lostShare: number, downMs: number): Attempt => ({
  option,
  passed: lostShare === 0,
  votes: [5, 3, 5, 1],
  requirements: [
    { value: lostShare, count: Math.round(100 * lostShare), passed: lostShare === 0 },
    { value: downMs, passed: true },
  ],
});
const failures = [attempt(0, 0.09, 2800), attempt(2, 0.31, 0)];
const success = attempt(1, 0, 4700);

const election = {
  title: "Choose an architecture",
  attempts: failures,
  choice: {
    ask: "You run a referendum. One of three data centres is cut off, then burns down. Which system do you choose?",
    requirements: [
      { text: "Lose no saved vote", metric: "lostShare" },
      { text: "Back within 15 s", metric: "downMs" },
    ],
    options: ["Asynchronous replicas", "Raft", "Active-active with a CRDT", "Synchronous replicas"],
  },
} satisfies Partial<ActSnapshot>;

/** A choice with the most requirements, worded like its options, each of which has failed. */
export function choiceWith(ask: string, options: string[]): Pick<ActSnapshot, "choice" | "attempts"> {
  const metrics = ["lostShare", "staleShare", "refusedShare"] as const;
  const requirements = metrics.map(() => ({ value: 0.25, passed: false }));
  return {
    choice: { ask, options, requirements: metrics.map((metric, i) => ({ metric, text: options[i] ?? "" })) },
    attempts: options.map((_, option) => ({ option, passed: false, votes: [], requirements })),
  };
}

const question = { ask: "Will every saved vote survive?", answers: ["Yes", "No"], order: [1, 0], soon: null };
const discussed = {
  firstVote: [6, 8],
  expected: [11, 3],
  result: aResult({ verdict: { truth: 0 }, outage: { downMs: 4700 } }),
};
const { right, why, ...check } = checks.lostWrites;

const lessons = {
  terms: {
    ...aLesson(0, { step: "predict", terms: [takeawayFor("coordinator"), takeawayFor("lease")] }),
    slide: "terms",
  },
  choice: aLesson(0, { step: "predict", answered: 12, poll: { id: "1", kind: "choice" } }, [election]),
  attempts: aLesson(0, { step: "explain", question }, [
    {
      ...election,
      ...discussed,
      attempts: [...failures, success],
      result: {
        ...discussed.result,
        verdict: { ...discussed.result.verdict, requirements: success.requirements },
      },
    },
  ]),
  revote: aLesson(0, { step: "predict", question, answered: 5, poll: { id: "2", kind: "revote" } }),
  moved: aLesson(0, { step: "explain", question }, [discussed]),
  answer: {
    ...aLesson(0, { step: "explain", check: { ...check, solution: { right, why, counts: [1, 9, 4] } } }),
    slide: "answer",
  },
} satisfies Record<string, LessonSnapshot>;

const labOf = (lesson: LessonSnapshot) => aLab({ lesson, pods: [pod("postgres-async", "mumbai")] });

function consoleState(name: string, lesson: LessonSnapshot, extra: Partial<TeacherSnapshot>): PageState {
  const teacher: TeacherSnapshot = {
    say: "Decide in pairs.",
    next: "Close the vote",
    forward: { do: "next", position: "" },
    counts: [6, 8],
    quiet: [],
    isStopped: false,
    ...extra,
  };
  return {
    name: `console-poll-${name}`,
    on: ["window"],
    draw: () => <Console lab={{ ...labOf(lesson), teacher }} />,
  };
}

const typed = (kept: number) => ({
  kept,
  runs: fourteenSites.slice(0, kept).map((site) => ({ text: "enormous ", author: site as SiteId })),
});

export const pollStates: readonly PageState[] = [
  ...Object.entries(lessons).flatMap(([name, lesson]): PageState[] => [
    {
      name: `screen-poll-${name}`,
      on: ["wall"],
      draw: () => <ScreenView lab={labOf(lesson)} server="connected" origin="http://lab.example.edu" />,
    },
    seatState(
      `poll-${name}`,
      siteSeat("tokyo", labOf(lesson), {
        act: act({
          id: "one-server",
          step: lesson.act?.step ?? "see",
          question,
          votes: { first: 0, check: 2 },
        }),
      }),
    ),
  ]),
  consoleState("typed-words", aLesson(3, { step: "explain" }), {
    preview: { merge: { lww: typed(1), crdt: typed(14), winner: null }, unapproved: ["word"] },
  }),
  consoleState("tie", lessons.choice, { picks: { counts: [1, 5, 1, 5], winner: 1, tied: [1, 3] } }),
  consoleState("divided", aLesson(0, { step: "predict", question, poll: { id: "3", kind: "prediction" } }), {
    discussion: "suggested",
  }),
];
