import { truthOf } from "@/lib/lesson/answers";
import { boundsFor } from "@/lib/lesson/mended";
import type { Act, Prediction } from "@/lib/lesson/schema";
import { type MeasureName, measureNames } from "@/lib/protocol/lab/measures";
import type { Tried } from "@/lib/tools/lesson/play";
import { type Control, changed, type Phrase, type Sentence, textChars, titleChars } from "./phrase";

/** Every run of an act that is over: what was measured, whatever is asked about it. */
export type Runs = readonly Tried[];

/** In how many runs each answer was right, and in how many none was. */
export function rightIn({ predict }: Pick<Act, "predict">, runs: Runs) {
  const truths = predict === null ? [] : runs.map(({ measures }) => truthOf(predict, measures));
  const countOf = (truth: number | null) => truths.filter((each) => each === truth).length;
  return { answers: (predict?.answers ?? []).map((_, i) => countOf(i)), none: countOf(null) };
}

const answersMost = 4;
const answersLeast = 2;

/** What the class is asked before it breaks. Which answer is right the runs say. */
export function questionSentence(act: Act, runs: Runs): Sentence {
  const { predict } = act;
  const phrase: Phrase =
    predict === null
      ? {
          ask: "What do you ask?",
          words: "nothing",
          controls: [{ kind: "deeds", deeds: questionsAbout(act) }],
        }
      : {
          ask: "What do you ask?",
          words: predict.ask,
          isOwn: true,
          controls: controlsOf(act, predict, runs),
        };
  return ["You ask: ", phrase];
}

function controlsOf(act: Act, predict: Prediction, runs: Runs): readonly Control[] {
  const { answers, truth, whyNot = [] } = predict;
  const { unit, times } = askedMeasures[truth.metric];
  const right = rightIn(act, runs);
  const asking = (change: Partial<Prediction>): Act => ({ ...act, predict: { ...predict, ...change } });
  /** As many bounds as answers: what the others were right for stays. */
  const answering = (next: readonly string[]) =>
    asking({
      answers: [...next],
      truth: { ...truth, upTo: [...boundsFor(next, truth.upTo)] },
      whyNot: predict.whyNot?.slice(0, next.length),
    });
  return [
    {
      kind: "text",
      label: "Question",
      value: predict.ask,
      most: textChars,
      change: (ask) => asking({ ask }),
    },
    ...answers.map((answer, i): Control => {
      const count = right.answers[i] ?? 0;
      return {
        kind: "text",
        label: `Answer ${"ABCD"[i]}`,
        value: answer,
        most: titleChars,
        note:
          runs.length === 0
            ? undefined
            : count === 0
              ? "no run makes this true"
              : `true in ${count} of ${runs.length} runs`,
        change: (text) => asking({ answers: answers.map((each, n) => (n === i ? text : each)) }),
      };
    }),
    {
      kind: "deeds",
      deeds: [
        ...(answers.length < answersMost
          ? [{ text: "One more answer", act: answering([...answers, "Something else"]) }]
          : []),
        ...(answers.length > answersLeast
          ? [{ text: "One answer less", act: answering(answers.slice(0, -1)) }]
          : []),
        { text: "Ask nothing", act: { ...act, predict: null } },
      ],
    },
    {
      kind: "more",
      label: "Why an answer is wrong",
      controls: answers.map((answer, i) => ({
        kind: "text",
        label: `Not “${answer}”, because`,
        value: whyNot[i] ?? "",
        most: titleChars,
        mayBeEmpty: true,
        change: (text) => asking({ whyNot: answers.map((_, n) => (n === i ? text : (whyNot[n] ?? ""))) }),
      })),
    },
    {
      kind: "more",
      label: "What makes an answer true",
      controls: truth.upTo.map((bound, i) => ({
        kind: "number",
        label: `${answers[i]}: up to`,
        unit,
        value: round(bound * times),
        range: [round((truth.upTo[i - 1] ?? 0) * times), 1e9],
        change: (value) => {
          const upTo = truth.upTo.map((each, n) => (n === i ? value / times : each));
          return asking({ truth: { ...truth, upTo: [...boundsFor(answers, upTo)] } });
        },
      })),
    },
    {
      kind: "more",
      label: "Ask about something else",
      controls: [{ kind: "deeds", deeds: questionsAbout(act) }],
    },
  ];
}

function questionsAbout(act: Act) {
  return measureNames.map((name) => {
    const { about, question } = askedMeasures[name];
    return { text: about, act: changed(act, { predict: question }) };
  });
}

/** Hides the floating-point noise of converting to seconds and percentages. */
const round = (value: number) => Number(value.toFixed(3));

type Asked = {
  /** What a question can be about. */
  readonly about: string;
  /** How its bounds are written: `times` makes a share a percentage, and ms seconds. */
  readonly unit: string;
  readonly times: number;
  /** Whether a run has shown it, and what one says of runs that have, and have not. */
  readonly isSeen: (measured: number) => boolean;
  readonly seen: string;
  readonly unseen: string;
  /** Data that is wrong or lost has a mark that nothing else has. */
  readonly isLoss: boolean;
  readonly question: NonNullable<Act["predict"]>;
};

const percent = { unit: "%", times: 100 } as const;
const time = { unit: "s", times: 0.001 } as const;
const plain = { unit: "", times: 1 } as const;
const some = (measured: number) => measured > 0;
const aWhile = (measured: number) => measured >= 1000;

/** What an act can be asked for, with a question that works as it stands. */
export const askedMeasures: Readonly<Record<MeasureName, Asked>> = {
  lostShare: {
    ...{ ...percent, about: "Whether saved votes are lost", isSeen: some, isLoss: true },
    ...{ seen: "votes are lost", unseen: "no vote is lost" },
    question: {
      ask: "Will every saved vote still be there?",
      answers: ["Yes, all of them", "No, a few are lost", "No, all are lost"],
      truth: { metric: "lostShare", upTo: [0, 0.99, 1] },
    },
  },
  lostBySide: {
    ...{ ...plain, about: "Which half loses votes", isSeen: some, isLoss: true },
    ...{ seen: "one half loses its votes", unseen: "neither half loses a vote" },
    question: {
      ask: "Both halves go on voting. Which votes count when they meet again?",
      answers: ["All of them", "Those of one half", "None of them"],
      truth: { metric: "lostBySide", upTo: [0, 2, 3] },
    },
  },
  downMs: {
    ...{ ...time, about: "How long nobody can write", isSeen: aWhile, isLoss: false },
    ...{ seen: "nobody can write for a while", unseen: "somebody can always write" },
    question: {
      ask: "For how long can nobody write?",
      answers: ["Not at all", "A few seconds", "Until somebody comes"],
      truth: { metric: "downMs", upTo: [1000, 12_000, 3_600_000] },
    },
  },
  failoverMs: {
    ...time,
    about: "How long a failover takes",
    isSeen: (measured) => measured > 0,
    isLoss: false,
    seen: "a replica is promoted",
    unseen: "no replica is promoted",
    question: {
      ask: "How long until a replica takes over?",
      answers: ["Almost at once", "A few seconds", "Much longer"],
      truth: { metric: "failoverMs", upTo: [1500, 12_000, 3_600_000] },
    },
  },
  customersWaitMs: {
    ...{ ...time, about: "How long customers wait", isSeen: aWhile, isLoss: false },
    ...{ seen: "customers wait", unseen: "no customer waits" },
    question: {
      ask: "How long does a customer wait for the next answer?",
      answers: ["Not at all", "A few seconds", "Much longer"],
      truth: { metric: "customersWaitMs", upTo: [1000, 12_000, 3_600_000] },
    },
  },
  sidesThatSaved: {
    ...{ ...plain, about: "Which half can go on", isSeen: (sides) => sides > 1, isLoss: false },
    ...{ seen: "both halves can save", unseen: "not both halves can save" },
    question: {
      ask: "Which half can still save votes?",
      answers: ["Neither", "Only one", "Both"],
      truth: { metric: "sidesThatSaved", upTo: [0, 1, 2] },
    },
  },
  staleShare: {
    ...{ ...percent, about: "Whether somebody reads old data", isSeen: some, isLoss: true },
    ...{ seen: "somebody reads old data", unseen: "everybody reads the newest data" },
    question: {
      ask: "Does everybody see what was saved last?",
      answers: ["Yes, always", "No, some see old data"],
      truth: { metric: "staleShare", upTo: [0, 1] },
    },
  },
  refusedShare: {
    ...{ ...percent, about: "Whether anybody is refused", isSeen: some, isLoss: false },
    ...{ seen: "somebody is refused", unseen: "nobody is refused" },
    question: {
      ask: "Is anybody told no?",
      answers: ["No, all are served", "Yes, some are refused"],
      truth: { metric: "refusedShare", upTo: [0, 1] },
    },
  },
  failovers: {
    ...{ ...plain, about: "Whether another city takes over", isSeen: some, isLoss: false },
    ...{ seen: "another city takes over", unseen: "nobody takes over" },
    question: {
      ask: "How often does another city take over?",
      answers: ["Never", "Once", "Again and again"],
      truth: { metric: "failovers", upTo: [0, 1, 1000] },
    },
  },
  answeredWithin1sShare: {
    ...{ ...percent, about: "Who gets an answer within a second", isLoss: false },
    isSeen: (share) => share < 0.95,
    ...{ seen: "somebody waits for an answer", unseen: "everybody has an answer at once" },
    question: {
      ask: "Who still gets “saved” within a second?",
      answers: ["Nobody", "Some", "Everybody"],
      truth: { metric: "answeredWithin1sShare", upTo: [0.1, 0.95, 1] },
    },
  },
};
