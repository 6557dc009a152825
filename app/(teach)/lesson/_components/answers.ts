import { displayedAnswers } from "@/lib/protocol/lab/answer-order";
import type { Prediction } from "@/lib/teaching/lesson/schema";
import { type Control, maxTextChars, maxTitleChars } from "./phrase";

type Question = Pick<Prediction, "ask" | "answers" | "order">;

const maxAnswers = 4;
const minAnswers = 2;

/** `apply` also updates whatever else the question keeps for each answer. `removed` is an index in the file. */
type QuestionEditor<Edited> = {
  readonly apply: (question: Question, removed?: number) => Edited;
  /** An answer that cannot be removed. */
  readonly required?: number | undefined;
  readonly noteOn?: (index: number) => string | undefined;
};

/** The fields that predictions and checks share. Moving an answer changes only `order`, so indexes keep their meaning. */
export function questionControls<Edited>(
  { ask, answers, order }: Question,
  { apply, required, noteOn }: QuestionEditor<Edited>,
): readonly Control<Edited>[] {
  const question = { ask, answers, ...(order && { order }) };
  const shown = displayedAnswers(question);
  const moves = shown.slice(1).map(({ index, letter }, above) => ({
    text: `Move ${letter} up`,
    act: apply({
      ...question,
      order: shown
        .map((each) => each.index)
        .toSpliced(above + 1, 1)
        .toSpliced(above, 0, index),
    }),
  }));
  const removals = shown
    .filter(({ index }) => index !== required)
    .map(({ index, letter }) => ({
      text: `Remove ${letter}`,
      act: apply(withoutAnswer(question, index), index),
    }));
  const addition = {
    text: "Add an answer",
    act: apply({
      ask,
      answers: [...answers, "Something else"],
      ...(order && { order: [...order, answers.length] }),
    }),
  };
  return [
    {
      kind: "text",
      label: "Question",
      value: ask,
      maxLength: maxTextChars,
      change: (text) => apply({ ...question, ask: text }),
    },
    ...shown.map(
      ({ index, letter, text }): Control<Edited> => ({
        kind: "text",
        label: `Answer ${letter}`,
        value: text,
        maxLength: maxTitleChars,
        note: duplicateNote(text, answers) ?? noteOn?.(index),
        change: (typed) => apply({ ...question, answers: answers.with(index, typed) }),
      }),
    ),
    {
      kind: "buttons",
      staysOpen: true,
      buttons: [
        ...(answers.length < maxAnswers ? [addition] : []),
        ...moves,
        ...(answers.length > minAnswers ? removals : []),
      ],
    },
  ];
}

/** Students cannot tell two equal answers apart. */
export function duplicateNote(text: string, all: readonly string[]): string | undefined {
  const plain = (each: string) => each.trim().toLowerCase();
  return all.filter((each) => plain(each) === plain(text)).length > 1 ? "Appears twice" : undefined;
}

function withoutAnswer({ ask, answers, order }: Question, removed: number): Question {
  return {
    ask,
    answers: without(answers, removed),
    ...(order && { order: order.filter((i) => i !== removed).map((i) => (i > removed ? i - 1 : i)) }),
  };
}

export const without = <Item>(items: readonly Item[], removed: number | undefined) =>
  items.filter((_, i) => i !== removed);
