import type { Act, Prediction } from "@/lib/teaching/lesson/schema";
import { canVoteApart } from "@/lib/teaching/lesson/voting";

/** The schema's length limits, enforced by the text fields. */
export const maxTextChars = 300;
export const maxTitleChars = 100;

/**
 * Applies a change that makes the act a different experiment. It gets a custom id, since textbook claims refer to
 * acts by id, and loses its expectations. Changing the cluster also drops the explanations of wrong answers.
 */
export function customiseAct(act: Act, change: Partial<Act>): Act {
  const id = act.id.startsWith(customIdPrefix) ? act.id : `${customIdPrefix}${act.id}`.slice(0, maxIdChars);
  const predict =
    change.cluster === undefined || act.predict === null ? act.predict : withoutWhy(act.predict);
  const changed = { ...act, predict, ...change, id, expect: [] };
  if (changed.choice)
    changed.choice = {
      ...changed.choice,
      options: changed.choice.options.map(({ passes: _, why: __, ...option }) => option),
    };
  const { apartMs, ...task } = changed.task;
  return apartMs !== undefined && canVoteApart(changed) ? changed : { ...changed, task };
}

const withoutWhy = ({ whyNot: _, ...question }: Prediction): Prediction => question;

const customIdPrefix = "own-";
const maxIdChars = 60;

/**
 * A menu option and the act that results from it. If the option is disabled, `act` is null and `why` gives the
 * reason.
 */
export type Option<Edited = Act> = { readonly text: string; readonly isOn: boolean } & (
  | { readonly act: Edited }
  | { readonly act: null; readonly why: string }
);

/** An input in a phrase's menu. `one` is a radio group. It edits an act, or else a stop. */
export type Control<Edited = Act> =
  | { readonly kind: "one"; readonly label: string; readonly options: readonly Option<Edited>[] }
  | {
      readonly kind: "text";
      readonly label: string;
      readonly value: string;
      readonly maxLength: number;
      readonly mayBeEmpty?: boolean;
      /** Simulation result shown beside the label. */
      readonly note?: string | undefined;
      readonly change: (text: string) => Edited;
    }
  | {
      readonly kind: "number";
      readonly label: string;
      readonly unit: string;
      readonly value: number;
      readonly range: readonly [min: number, max: number];
      readonly change: (value: number) => Edited;
    }
  /** Buttons that apply a change and, unless it `staysOpen`, close the menu. */
  | {
      readonly kind: "buttons";
      readonly label?: string;
      readonly staysOpen?: boolean;
      readonly buttons: readonly { readonly text: string; readonly act: Edited }[];
    }
  /** A collapsed group of rarely used controls. */
  | { readonly kind: "more"; readonly label: string; readonly controls: readonly Control<Edited>[] };

/** An editable part of a sentence. */
export type Phrase = {
  /** The menu's title. Unique within the act, so it also identifies the phrase. */
  readonly title: string;
  readonly text: string;
  /** The text is written by the author, in the lesson's language. */
  readonly isAuthored?: boolean;
  readonly controls: readonly Control[];
};

export type Sentence = readonly (string | Phrase)[];
