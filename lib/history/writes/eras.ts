import { covers } from "../../clock/vector";
import { hasNoLog } from "../../protocol/deciders";
import type { Vector } from "../../protocol/vector";
import type { Arrival, EventOf } from "../outcomes";

/** A time in which many sites take writes of the same data, so that a merge rule decides between them. */
export type Era = {
  readonly mode: string;
  /** The rule in force; of an era that is over, the last one: by that its data went on. */
  rule: string;
  isOver: boolean;
  /** Of an era that is over, the site with whose data the next one began. */
  seed?: string | undefined;
};

/** One generation of the data, which began with an epoch; `era` is null while there is one log. */
type Generation = {
  readonly number: number;
  readonly fromEpoch: number;
  /** It began with the data of one site, and not empty. */
  readonly isSeeded: boolean;
  /** Its seed lost it before anybody had a copy, and the next one began with what was before it (C69). */
  isAbandoned: boolean;
  era: Era | null;
  /** The writes that it began with: as its seed tells, or else what the author of its first write had seen. */
  takenOver: Vector | null;
};

/** Follows the views of a trace. */
type Eras = {
  readonly onView: (view: EventOf<"view">) => void;
  readonly now: () => Generation;
  /** The one with whose data the present one began. */
  readonly source: () => Generation | undefined;
  /** That of a write: a site that is cut off goes on in the old one, and live any site may tell of it late. */
  readonly of: (epoch: number) => Generation;
  /** A seed tells what it has begun a generation with. */
  readonly onBegun: (generation: number, shadow: Vector) => void;
  /** True where this is the first write of a generation, which shows what it began with. */
  readonly onAppend: (write: Arrival) => boolean;
  /** True for a write that the site with whose data a later generation began had never received. */
  readonly isLeftOut: (epoch: number, shadow: Vector) => boolean;
};

const generationsKept = 100;

function generationOf(number: number, fromEpoch: number, isSeeded: boolean): Generation {
  return { number, fromEpoch, isSeeded, isAbandoned: false, era: null, takenOver: null };
}

/** Starts before the first view. */
export function createEras(): Eras {
  let now = generationOf(0, 0, false);
  let past: readonly Generation[] = [];
  let wasServing = false;
  const source = () => past.findLast(({ isAbandoned }) => !isAbandoned);
  const of = (epoch: number) =>
    epoch >= now.fromEpoch ? now : (past.findLast(({ fromEpoch }) => fromEpoch <= epoch) ?? now);
  return {
    onView(view) {
      const { mode, merge: rule, generation: number = now.number } = view;
      const { era } = now;
      // An orderly change drains first.
      const isSownAgain = wasServing && now.isSeeded && view.seed !== undefined;
      wasServing = view.phase === "serving";
      // A new generation begins with what the old rule showed; within one, another rule shows the same writes anew.
      const isSameData = number === now.number;
      if (era?.mode === mode && hasNoLog(view) && isSameData) {
        era.rule = rule;
        return;
      }
      if (era !== null) Object.assign(era, { isOver: true, seed: view.seed });
      if (!isSameData) {
        now.isAbandoned = isSownAgain;
        past = [...past, now].slice(-generationsKept);
        now = generationOf(number, view.epoch, view.seed !== undefined);
        const taken = source()?.era;
        if (taken) taken.seed = view.seed;
      }
      now.era = hasNoLog(view) ? { mode, rule, isOver: false } : null;
    },
    now: () => now,
    source,
    of,
    onBegun(generation, shadow) {
      const begun = [...past, now].find(({ number }) => number === generation);
      // A seed that has lost its disk since may begin once more, with nothing; the others have what it had.
      if (begun?.isSeeded) begun.takenOver ??= shadow;
    },
    onAppend({ position, shadow }) {
      const generation = of(position.epoch);
      if (!generation.isSeeded || generation.takenOver !== null) return false;
      generation.takenOver = shadow;
      return true;
    },
    isLeftOut(epoch, shadow) {
      if (epoch >= now.fromEpoch) return false;
      for (const { fromEpoch, isSeeded, isAbandoned, takenOver } of [...past, now]) {
        if (fromEpoch <= epoch || isAbandoned) continue;
        if (!isSeeded) return false;
        if (takenOver !== null && !covers(takenOver, shadow)) return true;
      }
      return false;
    },
  };
}
