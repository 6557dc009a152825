/** The strings that the product or a lesson writes, which no student needs to type. */

import { typeOfWrite } from "../../lib/cluster/merge/typed-value";
import { exercises } from "../../lib/teaching/exercise/exercises";
import { offeredInsertions } from "../../lib/teaching/lesson/edits";
import { taskOf } from "../../lib/teaching/lesson/submissions";
import { tasks } from "../../lib/teaching/lesson/tasks";
import type { LabState } from "./state";

/** Every string and member name in a value. */
export function stringsIn(value: unknown): readonly string[] {
  if (typeof value === "string") return [value];
  if (typeof value !== "object" || value === null) return [];
  return (Array.isArray(value) ? value : Object.entries(value)).flatMap(stringsIn);
}

const memberNames = "line by siblings from to field value at text length type rights".split(" ");
/** The default keys of background traffic, and the board's count of written lines. */
const otherKeys = ["x", "y", "z", "lines"];

const productStrings = new Set([
  ...memberNames,
  ...otherKeys,
  ...stringsIn(typeOfWrite),
  ...Object.values(tasks).flatMap(({ key, builtIn = [] }) => [key, ...builtIn]),
  ...exercises.flatMap(({ start, answers }) => [start, ...answers.map(({ code }) => code)]),
]);

/** Blanks, a bot's lines, and the keys and values of background traffic. */
const generated = /^(\s*|Line \d+|(order|edge)-\d+(-\d+)?)$/;
/** Captures the city in a seat's name (`lima.3`), its own key (`page-lima.3`) or its stream (`lima#2`). */
const ofCity = /^(?:page-|votes-)?([a-z0-9-]+)(?:[.#]\d+)?$/;

export function ownTextOf({ sites, cluster, class: classState }: LabState): (text: string) => boolean {
  const actTasks = classState?.lesson.acts.map(taskOf) ?? [];
  const written = new Set([
    ...stringsIn([classState?.lesson, actTasks, cluster.app]),
    ...actTasks.flatMap(offeredInsertions),
  ]);
  const cities = new Set<string | undefined>(sites);
  return (text) =>
    productStrings.has(text) ||
    written.has(text) ||
    generated.test(text) ||
    cities.has(ofCity.exec(text)?.[1]);
}

/** Recognises the words of an `edit` task's sentence, including its typo after any number of corrections. */
export function ownWordsOf({ class: classState }: LabState): (word: string) => boolean {
  const edits = (classState?.lesson.acts.map(taskOf) ?? []).map((task) => {
    const { sentence = "", typo } = task;
    const words = sentence.split(/\s+/);
    const letters = new Set(typo === undefined ? [] : offeredInsertions(task).join(""));
    const stemOf = (word: string) => [...word].filter((letter) => !letters.has(letter)).join("");
    const stems = words.filter((word) => typo !== undefined && word.includes(typo)).map(stemOf);
    return (word: string) => words.includes(word) || stems.includes(stemOf(word));
  });
  return (word) => edits.some((has) => has(word));
}
