/** Decides who may see a text. The projector, phones' snapshots, reports, replays and traces all ask `visibilityIn`. */

import { createHmac } from "node:crypto";
import type { CommandVerb } from "../../lib/protocol/lab/command";
import {
  cityTextId,
  createRedactor,
  type Redactor,
  removalMask,
  textId,
} from "../../lib/protocol/lab/redaction";
import { ownTextOf, ownWordsOf, stringsIn } from "./own-text";
import type { LabState, TextDecisions } from "./state";

/** `room` is whoever reads without the lab's key. */
export type Reader = "teacher" | "room";

/** Everybody sees `own` and `shown` text, only the teacher sees `waiting` text, and no page shows `removed` text. */
type Visibility = "own" | "shown" | "waiting" | "removed";

/** Caches a function of the lab until the teacher's next decision. It may read only what else never changes. */
function perDecision<Value>(make: (lab: LabState) => Value): (lab: LabState) => Value {
  const made = new WeakMap<TextDecisions, Value>();
  return (lab) => {
    const value = made.get(lab.text) ?? make(lab);
    made.set(lab.text, value);
    return value;
  };
}

/** An allow-list: a text of unknown origin waits for the teacher. */
export const visibilityIn = perDecision((lab) => {
  const isOwn = ownTextOf(lab);
  const shown = new Set(lab.text.shown);
  const removed = new Set(lab.text.removed);
  return (text: string): Visibility => {
    const id = textId(text);
    if (removed.has(id)) return "removed";
    if (isOwn(text)) return "own";
    return shown.has(id) ? "shown" : "waiting";
  };
});

export type LabRedactor = Redactor & {
  /**
   * Masks the words of a text value, and keeps its length so that edits still apply at the same positions. Without an
   * `author`, any city may have typed them.
   */
  readonly prose: (text: string, author?: string) => string;
};

export const redactorsOf = perDecision(
  (lab): Readonly<Record<Reader, LabRedactor>> => ({
    teacher: redactorFor(lab, "teacher"),
    room: redactorFor(lab, "room"),
  }),
);

const firstBraillePattern = 0x2801;

function redactorFor(lab: LabState, reader: Reader): LabRedactor {
  const visibilityOf = visibilityIn(lab);
  const isOwnWord = ownWordsOf(lab);
  const asRemoved = removalMask(lab.text.removed);
  // Keyed, so that nobody can find a short text by hashing guesses.
  const digestOf = (text: string) => createHmac("sha256", lab.keyHash).update(`mask of ${text}`).digest();

  function mask(text: string): string {
    const visibility = visibilityOf(text);
    if (visibility === "removed") return asRemoved(text);
    // The digest comes first, because the board truncates values.
    return visibility === "waiting" && reader === "room"
      ? `[${digestOf(text).toString("hex", 0, 5)} hidden]`
      : text;
  }

  /** Braille patterns look like dots, and there are enough of them for different words to get different masks. */
  function dotsFor(word: string): string {
    const digest = digestOf(word);
    const dotAt = (_: string, i: number) =>
      String.fromCharCode(firstBraillePattern + (digest.readUInt8(i % digest.length) % 255));
    return word.replace(/./gs, dotAt);
  }

  function prose(text: string, author?: string): string {
    const cities = author === undefined ? lab.sites : [author];
    const isCityMasked = cities.some((city) => lab.text.removed.includes(cityTextId(city)));
    const isVisible = (part: string) =>
      visibilityOf(part) === "own" || (!isCityMasked && mask(part) === part);
    if (isVisible(text)) return text;
    // The `edit` task inserts a word together with the space after it.
    const isWordVisible = (word: string) =>
      isOwnWord(word) ||
      [word, `${word} `].some((part) => visibilityOf(part) !== "waiting" && isVisible(part));
    return text.replace(/\S+/g, (word) => (isWordVisible(word) ? word : dotsFor(word)));
  }

  return { ...createRedactor(lab.text.removed, mask), prose };
}

/** Bounds what a script's commands add to the lab's log. Their later strings are masked like a student's. */
const maxShownByCommands = 20_000;

/** The strings that a teacher's command writes into the cluster. Sending them shows them. */
export function teachersTextIn(verb: CommandVerb, lab: LabState): readonly string[] {
  if (lab.text.shown.length >= maxShownByCommands) return [];
  const visibilityOf = visibilityIn(lab);
  return stringsIn(dataIn(verb, lab)).filter((text) => visibilityOf(text) === "waiting");
}

function dataIn(verb: CommandVerb, { sites }: LabState): unknown {
  switch (verb.do) {
    case "op":
      return Object.values(verb.op);
    case "resolve":
      return [verb.key, verb.value];
    case "traffic":
      return verb.keys?.map((key) => sites.map((_, i) => key.replace("$client", String(i + 1))));
    case "configure":
    case "reset":
      return verb.cluster?.app?.rules?.map(({ code }) => code);
    default:
      return null;
  }
}
