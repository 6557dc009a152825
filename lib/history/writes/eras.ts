import { hasNoLog } from "../../protocol/deciders";
import type { EventOf } from "../outcomes";

/** A time in which many sites take writes of the same data, so that a merge rule decides between them. */
export type Era = {
  readonly mode: string;
  /** The rule in force; of an era that is over, the last one: by that its data went on. */
  rule: string;
  isOver: boolean;
};

/** One generation of the data, which began with an epoch; `era` is null while there is one log. */
type Generation = { readonly number: number; readonly fromEpoch: number; era: Era | null };

/** Follows the views of a trace. */
type Eras = {
  readonly onView: (view: EventOf<"view">) => void;
  readonly now: () => Generation;
  /** That of a write: a site that is cut off goes on in the old one, and live any site may tell of it late. */
  readonly of: (epoch: number) => Generation;
};

const generationsKept = 100;

/** Starts before the first view. */
export function createEras(): Eras {
  let now: Generation = { number: 0, fromEpoch: 0, era: null };
  let past: readonly Generation[] = [];
  return {
    onView(view) {
      const { mode, merge: rule, generation: number = now.number } = view;
      const { era } = now;
      // A new generation begins with what the old rule showed; within one, another rule shows the same writes anew.
      const isSameData = number === now.number;
      if (era?.mode === mode && hasNoLog(view) && isSameData) {
        era.rule = rule;
        return;
      }
      if (era !== null) era.isOver = true;
      if (!isSameData) {
        past = [...past, now].slice(-generationsKept);
        now = { number, fromEpoch: view.epoch, era: null };
      }
      now.era = hasNoLog(view) ? { mode, rule, isOver: false } : null;
    },
    now: () => now,
    of: (epoch) => (epoch >= now.fromEpoch ? now : (past.findLast((one) => one.fromEpoch <= epoch) ?? now)),
  };
}
