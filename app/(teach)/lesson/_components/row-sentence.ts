import { figureTable } from "@/app/_shared/results/figures/all";
import { defaultRow, maxCellChars } from "@/app/(teach)/_shared/lesson-drafts/default-row";
import { capitalise, listOf } from "@/lib/protocol/format";
import { actsBehind } from "@/lib/teaching/lesson/conclusion";
import { figuresOf } from "@/lib/teaching/lesson/defaults";
import type { Act, Lesson } from "@/lib/teaching/lesson/schema";
import type { Control, Sentence } from "./phrase";

type Around = Pick<Lesson, "summary" | "acts">;

/** The act's place in its lesson: what its result is compared with, and what it adds to the conclusion. */
export function lessonSentences(act: Act, lesson: Around): readonly Sentence[] {
  return [comparisonSentence(act, lesson), rowSentence(act, lesson)].filter((each) => each.length > 0);
}

function comparisonSentence(act: Act, { acts }: Around): Sentence {
  const earlier = acts.slice(
    0,
    Math.max(
      0,
      acts.findIndex(({ id }) => id === act.id),
    ),
  );
  if (earlier.length === 0 && act.compareWith === undefined) return [];
  const options = [undefined, ...earlier].map((other, i) => ({
    text: other ? `${i}. ${other.title}` : "No other act",
    isOn: other?.id === act.compareWith,
    act: { ...act, compareWith: other?.id },
  }));
  const compared = earlier.find(({ id }) => id === act.compareWith);
  return [
    "The result is compared with ",
    {
      title: "Which earlier act is it compared with?",
      text: compared?.title ?? (act.compareWith === undefined ? "no other act" : "a missing act"),
      isAuthored: compared !== undefined,
      controls: [{ kind: "one", label: "The figures that they share stand side by side", options }],
    },
    ".",
  ];
}

function rowSentence(act: Act, { summary }: Around): Sentence {
  const { row } = act;
  const own = summary?.rows.filter((each) => actsBehind(each).includes(act.id)) ?? [];
  const already =
    own.length > 0 ? `The conclusion has ${listOf(own.map(({ label }) => `“${label}”`))}. ` : "";
  const figures = [...new Set([...figuresOf(act), ...(row ? [row.figure] : [])])];
  const options = figures.flatMap((figure) => {
    const plain = defaultRow(act, figure);
    const isOn = figure === row?.figure;
    return isOn || plain
      ? { text: capitalise(figureTable[figure].label), isOn, act: isOn ? act : { ...act, row: plain } }
      : [];
  });
  if (options.length === 0) return already ? [already] : [];
  const none = { text: "None", isOn: row === undefined, act: { ...act, row: undefined } };
  const controls: Control[] = [{ kind: "one", label: "The figure in its row", options: [none, ...options] }];
  if (row)
    controls.push({
      kind: "text",
      label: "Label of the row",
      value: row.label,
      maxLength: maxCellChars,
      change: (label) => ({ ...act, row: { ...row, label } }),
    });
  return [
    already ? `${already}A further row: ` : "Its row in the conclusion: ",
    {
      title: "What does it add to the conclusion?",
      text: row?.label ?? "add a row",
      isAuthored: row !== undefined,
      controls,
    },
  ];
}
