import { namesOfClass } from "@/app/_shared/site/names";
import { CurrentScene } from "@/app/(class)/lab/_components/current-scene";
import type { ActSnapshot, ActTask, LessonSnapshot } from "@/lib/protocol/lab/lesson";
import type { RunningSeat } from "@/lib/tab/view-model";
import { aLesson, aResult } from "./lab-builders";
import type { PageState } from "./page-state";
import { choiceWith } from "./poll-states";
import {
  act,
  aVote,
  lab,
  lost,
  op,
  pod,
  showing,
  sides,
  siteSeat,
  stubSeat,
  vote,
  waitingSeat,
} from "./seat-fixtures";

const samples = {
  words: "Nobody takes over, because the other two cannot tell a dead primary from a slow one. ",
  unbroken: "Wiederherstellungszeitvorgabe",
  chinese: "主节点发生故障之后哪些写入会丢失",
};

const cluster = pod("postgres-async", "mumbai");
const healthy = lab([cluster]);
const partitioned = lab([pod("dynamodb-global-tables", null, { sides: sides() })]);
const lines = { pizza: [{ line: "Two big tents", by: "tokyo" }] };

function predicting(ask: string, answers: string[]): RunningSeat {
  const question = { ask, answers, soon: "In a moment we crash the primary." };
  return siteSeat("nairobi", healthy, { act: act({ step: "predict", question, answer: 1 }) });
}

function pollViews(ask: string, answers: string[]): Record<string, RunningSeat> {
  const choosing = choiceWith(ask, answers);
  const check = { ask, answers, solution: { right: 1, why: answers.map(() => ask), counts: [] } };
  const seatIn = (lesson: LessonSnapshot) =>
    siteSeat(
      "nairobi",
      { ...healthy, lesson },
      { act: act({ id: "one-server", step: lesson.act?.step ?? "see", votes: { check: 2 } }) },
    );
  return {
    choice: seatIn(aLesson(0, { step: "predict", poll: { id: "1", kind: "choice" } }, [choosing])),
    attempts: seatIn(
      aLesson(0, { step: "explain" }, [{ ...choosing, result: aResult({ verdict: { requirements: [] } }) }]),
    ),
    "check-answer": seatIn({ ...aLesson(0, { step: "explain", check }), slide: "answer" }),
  };
}

/** Every scene that shows a teacher's text, with that text as long as the lesson schema allows. */
function viewsAtLimit(sample: string): Record<string, RunningSeat> {
  // The test looks for the final § to see that the text was not shortened.
  const filled = (length: number) => `${"".padEnd(length - 1, sample)}§`;
  const [title, text] = [filled(100), filled(300)];
  const answers = [title, title, title, title];
  const doing = (task: ActTask["do"]) => ({
    act: act({ task: { ...vote, do: task, ask: text } }),
    ops: [op(1, aVote, "mumbai")],
  });
  const finished: ActSnapshot = {
    id: "a",
    title,
    minutes: 8,
    system: "PostgreSQL",
    asks: "lostShare",
    shows: "failover",
    expected: [8, 4, 2, 1],
    result: aResult({ writes: { lost: 3 }, verdict: { truth: 1 } }),
    whyNot: answers,
  };
  const explained = showing("result", finished);
  const wrong = act({
    ...doing("vote").act,
    step: "explain",
    question: { ask: text, answers, soon: "" },
    answer: 0,
  });
  return {
    ...pollViews(text, answers),
    lobby: waitingSeat("nairobi", { ...lab([]), title }),
    question: predicting(text, answers),
    "question-in-large-type": predicting(
      filled(90),
      answers.map(() => filled(40)),
    ),
    vote: siteSeat("nairobi", healthy, doing("vote")),
    watch: siteSeat("nairobi", healthy, { ...doing("none"), engine: { keys: {} } }),
    book: siteSeat("nairobi", healthy, doing("book")),
    cart: siteSeat("nairobi", healthy, doing("cart")),
    write: siteSeat("nairobi", healthy, {
      ...doing("write"),
      engine: { merges: { crdt: lines, lww: lines } },
    }),
    "book-as-primary": siteSeat("mumbai", healthy, doing("book")),
    "cart-partitioned": siteSeat("nairobi", partitioned, doing("cart")),
    wrong: siteSeat("nairobi", healthy, { snapshot: explained, act: wrong }),
    "wrong-as-primary": siteSeat("mumbai", healthy, { snapshot: explained, act: wrong }),
    takeaway: siteSeat("nairobi", healthy, {
      act: wrong,
      snapshot: showing("takeaway", { ...finished, takeaway: { term: title, text } }),
      lost: [lost(1, { kind: "stranded" })],
    }),
    missed: siteSeat("nairobi", healthy, {
      missedAct: {
        pod: cluster.id,
        title,
        does: "vote",
        saved: 3,
        lost: 1,
        causes: [{ ...lost(1, { kind: "stranded" }), count: 1 }],
      },
    }),
  };
}

function stateOf(name: string, view: RunningSeat): PageState {
  return {
    name: `long-seat-${name}`,
    on: ["phone", "laptop"],
    draw: () => (
      <CurrentScene
        seat={stubSeat}
        view={view}
        nameOf={namesOfClass(view.snapshot)}
        onDetails={() => undefined}
      />
    ),
  };
}

export const seatLimitStates: readonly PageState[] = [
  stateOf(
    "exam-question",
    predicting(
      "Three sites keep our votes, and only one of them takes new ones. That site loses power while everybody keeps voting. What happens in the next ten seconds?",
      [
        "Nobody takes over, because the other two cannot tell a dead leader from a slow one",
        "Exactly one of the other two takes over, as soon as the lease of the leader has run out",
        "Both of the others take over one after the other, since each misses some of the votes",
        "The lead goes back and forth between the two until somebody starts the old leader again",
      ],
    ),
  ),
  ...Object.entries(samples).flatMap(([kind, sample]) =>
    Object.entries(viewsAtLimit(sample)).map(([scene, view]) => stateOf(`limit-${scene}-${kind}`, view)),
  ),
];
