import { measureTable } from "@/lib/analysis/results/measures";
import { measureNames } from "@/lib/protocol/lab/measures";
import { markedAnswerOf } from "@/lib/teaching/lesson/answers";
import { withOption } from "@/lib/teaching/lesson/choice";
import { boundsFor } from "@/lib/teaching/lesson/lesson-repair";
import type { Act, Prediction } from "@/lib/teaching/lesson/schema";
import type { ActTrial } from "@/lib/teaching/rehearsal/play";
import { questionControls, without } from "./answers";
import { defaultQuestionOf, inputUnitOf, round } from "./metrics";
import { type Control, customiseAct, maxTitleChars, type Phrase, type Sentence } from "./phrase";

/** An act's completed simulations. Each has every metric, so changing the question needs no rerun. */
export type Runs = readonly ActTrial[];

/** Counts the runs in which each answer would be marked, and those in which none would. */
export function countCorrectAnswers(act: Act, runs: Runs) {
  const { predict } = act;
  const marked = ({ measures, attempt }: ActTrial) =>
    markedAnswerOf(withOption(act, attempt?.option), measures);
  const truths = predict === null ? [] : runs.map(marked);
  const countOf = (truth: number | null) => truths.filter((each) => each === truth).length;
  return { answers: (predict?.answers ?? []).map((_, i) => countOf(i)), none: countOf(null) };
}

/** The prediction question as an editable sentence. The simulated runs show which answer is correct. */
export function questionSentence(act: Act, runs: Runs): Sentence {
  const { predict } = act;
  const phrase: Phrase =
    predict === null
      ? {
          title: "What do you ask?",
          text: "nothing",
          controls: [{ kind: "buttons", buttons: questionsAbout(act) }],
        }
      : {
          title: "What do you ask?",
          text: predict.ask,
          isAuthored: true,
          controls: controlsOf(act, predict, runs),
        };
  return ["You ask: ", phrase];
}

const maxPremises = 3;

export function premisesSentence(act: Act): Sentence {
  const { premises = [] } = act;
  const controls = [...premises, ""].slice(0, maxPremises).map(
    (value, i): Control => ({
      kind: "text",
      label: `Premise ${i + 1}`,
      value,
      maxLength: maxTitleChars,
      mayBeEmpty: true,
      change(text) {
        const kept = premises.toSpliced(i, 1, text.trimStart()).filter(Boolean);
        return { ...act, premises: kept.length > 0 ? kept : undefined };
      },
    }),
  );
  const text = premises.join(" ") || "add a premise";
  return [
    "They are told: ",
    { title: "What must they know to answer?", text, isAuthored: premises.length > 0, controls },
  ];
}

function controlsOf(act: Act, predict: Prediction, runs: Runs): readonly Control[] {
  const { answers, truth, whyNot = [] } = predict;
  const { unit, times } = inputUnitOf(truth.metric);
  const right = countCorrectAnswers(act, runs);
  const withPrediction = (change: Partial<Prediction>): Act => ({
    ...act,
    predict: { ...predict, ...change },
  });
  return [
    ...questionControls(predict, {
      apply: (question, removed) =>
        withPrediction({
          ...question,
          truth: { ...truth, upTo: [...boundsFor(question.answers, without(truth.upTo, removed))] },
          ...(predict.whyNot && { whyNot: without(whyNot, removed) }),
        }),
      noteOn(index) {
        if (runs.length === 0) return undefined;
        const count = right.answers[index] ?? 0;
        return count === 0 ? "not correct in any run" : `correct in ${count} of ${runs.length} runs`;
      },
    }),
    { kind: "buttons", buttons: [{ text: "Remove the question", act: { ...act, predict: null } }] },
    {
      kind: "more",
      label: "Why an answer is wrong",
      controls: answers.map((answer, i) => ({
        kind: "text",
        label: `Not “${answer}”, because`,
        value: whyNot[i] ?? "",
        maxLength: maxTitleChars,
        mayBeEmpty: true,
        change: (text) =>
          withPrediction({ whyNot: answers.map((_, n) => (n === i ? text : (whyNot[n] ?? ""))) }),
      })),
    },
    {
      kind: "more",
      label: "When each answer is correct",
      controls: truth.upTo.map((bound, i) => ({
        kind: "number",
        label: `${answers[i]}: up to`,
        unit,
        value: round(bound * times),
        range: [round((truth.upTo[i - 1] ?? 0) * times), 1e9],
        change: (value) => {
          const upTo = truth.upTo.map((each, n) => (n === i ? value / times : each));
          return withPrediction({ truth: { ...truth, upTo: [...boundsFor(answers, upTo)] } });
        },
      })),
    },
    {
      kind: "more",
      label: "Ask about something else",
      controls: [{ kind: "buttons", buttons: questionsAbout(act) }],
    },
  ];
}

function questionsAbout(act: Act) {
  return measureNames.map((name) => {
    const about = measureTable[name].label;
    const question = defaultQuestionOf(name);
    return { text: about, act: customiseAct(act, { predict: question, figures: undefined }) };
  });
}
