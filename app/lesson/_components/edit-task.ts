import { must } from "@/lib/kernel/assert";
import { offlineText } from "@/lib/lesson/bundled/offline-text";
import { correctionOf } from "@/lib/lesson/edits";
import { type Act, lessonSchema } from "@/lib/lesson/schema";
import { taskOf } from "@/lib/lesson/submissions";
import { maxOfferedWords, maxWordLength, sentenceKey } from "@/lib/protocol/lab/sentence";
import { type Control, customiseAct, maxTextChars, maxTitleChars } from "./phrase";

const example = must(lessonSchema.parse(offlineText.lesson).acts[0], "the lesson's first act");

/** Editing needs a CRDT, a sentence and authors who go offline, so choosing it brings that experiment along. */
export function withTask(act: Act, kind: Act["task"]["do"]): Act {
  if (kind !== "edit" || act.task.do === "edit")
    return customiseAct(act, { task: { ...act.task, do: kind } });
  return customiseAct({ ...example, id: act.id, title: act.title, minutes: act.minutes }, {});
}

export function editControls(act: Act): readonly Control[] {
  const { sentence = "", words = [], typo } = taskOf(act);
  function withSentence(text: string): Act {
    const steps = act.break.map((step) =>
      step.do === "op" && step.op.f === "insert" && step.op.key === sentenceKey
        ? { ...step, op: { ...step.op, text } }
        : step,
    );
    return { ...act, break: steps };
  }
  function withWords(text: string): Act {
    const offered = text
      .split(/\s+/)
      .filter((word) => word !== "" && word.length <= maxWordLength)
      .slice(0, maxOfferedWords);
    const isCorrected = (word: string) =>
      offered.length > 0 && offered.every((each) => correctionOf(word, each) !== null);
    const misspelt = act.figures?.includes("merged-word")
      ? sentence.match(/[\p{L}\p{M}]{3,}/gu)?.find(isCorrected)
      : undefined;
    return { ...act, task: { ...act.task, words: offered, typo: misspelt } };
  }
  return [
    { kind: "text", label: "Sentence", value: sentence, maxLength: maxTitleChars, change: withSentence },
    {
      kind: "text",
      label: "Words to tap",
      note: typo && `corrects “${typo}”`,
      value: words.join(" "),
      maxLength: maxTextChars,
      change: withWords,
    },
  ];
}
