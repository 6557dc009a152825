import type { Act, Prediction } from "@/lib/lesson/schema";

/** Bounds of the schema, kept where something is typed. */
export const textChars = 300;
export const titleChars = 100;

/**
 * The act after a change that makes it another experiment. It gets an id of its own, since textbook claims name acts
 * by id, and it loses its expectations. Another cluster also voids the reasons why answers are wrong.
 */
export function changed(act: Act, change: Partial<Act>): Act {
  const id = act.id.startsWith(own) ? act.id : `${own}${act.id}`.slice(0, idChars);
  const predict =
    change.cluster === undefined || act.predict === null ? act.predict : withoutWhy(act.predict);
  return { ...act, predict, ...change, id, expect: [] };
}

const withoutWhy = ({ whyNot: _, ...question }: Prediction): Prediction => question;

const own = "own-";
const idChars = 60;

/** One answer of a menu, and the act after it; `act` is null where it cannot be, with the reason. */
export type Option = { readonly text: string; readonly isOn: boolean } & (
  | { readonly act: Act }
  | { readonly act: null; readonly why: string }
);

/** One thing that can be changed in the menu of a phrase. */
export type Control =
  | { readonly kind: "one"; readonly label: string; readonly options: readonly Option[] }
  | {
      readonly kind: "text";
      readonly label: string;
      readonly value: string;
      readonly most: number;
      readonly mayBeEmpty?: boolean;
      /** What the runs say of it. */
      readonly note?: string | undefined;
      readonly change: (text: string) => Act;
    }
  | {
      readonly kind: "number";
      readonly label: string;
      readonly unit: string;
      readonly value: number;
      readonly range: readonly [least: number, most: number];
      readonly change: (value: number) => Act;
    }
  /** Things that are done at once, and close the menu. */
  | {
      readonly kind: "deeds";
      readonly label?: string;
      readonly deeds: readonly { readonly text: string; readonly act: Act }[];
    }
  /** What is rarely needed, one tap away. */
  | { readonly kind: "more"; readonly label: string; readonly controls: readonly Control[] };

/** Words of a sentence that can be changed. */
export type Phrase = {
  /** The question that its menu answers; no other phrase of the act has it. */
  readonly ask: string;
  readonly words: string;
  /** The teacher's own words, in the lesson's language. */
  readonly isOwn?: boolean;
  readonly controls: readonly Control[];
};

export type Sentence = readonly (string | Phrase)[];
