import { must } from "@/lib/kernel/assert";
import { maxOfferedWords, maxWordLength, sentenceKey } from "@/lib/protocol/lab/sentence";
import { offlineText } from "@/lib/teaching/lesson/bundled/introductions";
import { correctionOf } from "@/lib/teaching/lesson/edits";
import { type Act, lessonSchema } from "@/lib/teaching/lesson/schema";
import { taskOf } from "@/lib/teaching/lesson/submissions";
import { type Control, customiseAct, maxTextChars, maxTitleChars } from "./phrase";

const { acts } = lessonSchema.parse(offlineText.lesson);
const example = must(acts[0], "the act that adds words");
const typoExample = must(acts[1], "the act that fixes a typo");

/** Editing needs a CRDT, a sentence and authors who go offline, so choosing it brings that experiment along. */
export function withTask(act: Act, kind: Act["task"]["do"]): Act {
  if (kind !== "edit" || act.task.do === "edit")
    return customiseAct(act, { task: { ...act.task, do: kind } });
  return customiseAct({ ...example, id: act.id, title: act.title, minutes: act.minutes }, {});
}

/** The bundled act that fits the task, with a question about the task's own typo. */
function templateFor({ typo, words: [word = ""] = [] }: Act["task"]): Act {
  const fix = typo === undefined ? null : correctionOf(typo, word);
  if (fix === null) return example;
  const predict = {
    ...must(typoExample.predict, "a question"),
    ask: `Each author corrects “${typo}”, offline. What does the CRDT make of it?`,
    answers: [
      `${typo}: the edits cancel out`,
      word,
      `${word.slice(0, fix.at)}${fix.text}${word.slice(fix.at)}, or worse`,
    ],
    whyNot: [
      "One insertion never undoes another.",
      `Each “${fix.text}” has its own id, so none is a duplicate.`,
      "",
    ],
  };
  return { ...typoExample, predict };
}

const corrects = (words: readonly string[], typo: string) =>
  words.length > 0 && words.every((word) => correctionOf(typo, word) !== null);

function typosIn(sentence: string, words: readonly string[]): string[] {
  return [...new Set(sentence.match(/[\p{L}\p{M}]{3,}/gu))].filter((typo) => corrects(words, typo));
}

/** Texts that the teacher has not rewritten follow the task. */
function withTypo(act: Act, typo: string | undefined, words: string[]): Act {
  const task = { ...act.task, words, typo };
  const before = templateFor(act.task);
  const after = templateFor(task);
  const follow = <T>(read: (from: Act) => T) =>
    read(JSON.stringify(read(act)) === JSON.stringify(read(before)) ? after : act);
  return customiseAct(act, {
    task: { ...task, ask: follow((from) => from.task.ask) },
    predict: follow((from) => from.predict),
    premises: follow((from) => from.premises),
    say: follow((from) => from.say),
    figures: follow((from) => from.figures),
    takeaway: follow((from) => from.takeaway),
  });
}

export function editControls(act: Act): readonly Control[] {
  const { sentence = "", words = [], typo } = taskOf(act);
  function withSentence(text: string): Act {
    const steps = act.break.map((step) =>
      step.do === "op" && step.op.f === "insert" && step.op.key === sentenceKey
        ? { ...step, op: { ...step.op, text } }
        : step,
    );
    return withTypo({ ...act, break: steps }, typosIn(text, words)[0], words);
  }
  function withWords(text: string): Act {
    const offered = text
      .split(/\s+/)
      .filter((word) => word !== "" && word.length <= maxWordLength)
      .slice(0, maxOfferedWords);
    return withTypo(act, typosIn(sentence, offered)[0], offered);
  }
  return [
    { kind: "text", label: "Sentence", value: sentence, maxLength: maxTitleChars, change: withSentence },
    {
      kind: "text",
      label: "Words to tap",
      value: words.join(" "),
      maxLength: maxTextChars,
      change: withWords,
    },
    {
      kind: "one",
      label: "Typo (the words to tap must add its missing letters)",
      options: [undefined, ...typosIn(sentence, words)].map((each) => ({
        text: each ?? "None: everybody adds a word",
        isOn: each === typo,
        act: withTypo(act, each, words),
      })),
    },
  ];
}
