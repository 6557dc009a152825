import { displayedAnswers } from "@/lib/protocol/lab/answer-order";
import type { Act, Stop } from "@/lib/teaching/lesson/schema";
import { questionControls, without } from "./answers";
import { type Control, maxTextChars, type Option, type Sentence } from "./phrase";

type Check = NonNullable<Act["check"]>;

const newCheck = { answers: ["Yes", "No"], right: 0, why: ["", ""] };

/** The question after the takeaway. */
export function checkSentence(act: Act): Sentence {
  const { check } = act;
  const start: Control = {
    kind: "text",
    label: "Question",
    value: "",
    maxLength: maxTextChars,
    change: (ask) => ({ ...act, check: { ...newCheck, ask } }),
  };
  return [
    "To check understanding, you ask: ",
    {
      title: "How do you check understanding?",
      text: check?.ask ?? "add a question",
      isAuthored: check !== undefined,
      controls: check ? controlsOf(act, check) : [start],
    },
  ];
}

function controlsOf({ check: _, ...act }: Act, check: Check): readonly Control[] {
  return [
    ...solvedQuestionControls(check, (changed): Act => ({ ...act, check: changed })),
    { kind: "buttons", buttons: [{ text: "Remove the question", act }] },
  ];
}

/** The fields of a question whose answer the teacher gives. `others` are further options for the right answer. */
export function solvedQuestionControls<Solved extends NonNullable<Stop["question"]>, Edited>(
  solved: Solved,
  apply: (changed: Solved) => Edited,
  others: readonly Option<Edited>[] = [],
): readonly Control<Edited>[] {
  const { right, answers, why = answers.map(() => "") } = solved;
  const shown = displayedAnswers(solved);
  const explanations = shown.map(
    ({ index, letter }): Control<Edited> => ({
      kind: "text",
      label: `Why ${letter} is ${index === right ? "right" : "wrong"}`,
      value: why[index] ?? "",
      maxLength: maxTextChars,
      mayBeEmpty: true,
      change: (text) => apply({ ...solved, why: why.with(index, text) }),
    }),
  );
  return [
    ...questionControls(solved, {
      required: right,
      apply: (question, removed) =>
        apply({
          ...solved,
          ...question,
          ...(right !== undefined && removed !== undefined && removed < right && { right: right - 1 }),
          ...(solved.why && { why: question.answers.map((_, i) => without(why, removed)[i] ?? "") }),
        }),
    }),
    {
      kind: "one",
      label: "The right answer",
      options: [
        ...others,
        ...shown.map(({ index, letter, text }) => ({
          text: `${letter}: ${text}`,
          isOn: index === right,
          act: apply({ ...solved, right: index }),
        })),
      ],
    },
    ...(right === undefined ? [] : explanations),
  ];
}
