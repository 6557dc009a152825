import { covers } from "../../../cluster/clock/vector";
import type { Arrival, EventOf } from "../../../cluster/trace/outcomes";
import { hasNoLog } from "../../../protocol/deciders";
import type { Vector } from "../../../protocol/vector";

/** A period in which several sites accept writes to the same data, with a merge rule to resolve conflicts. */
export type Era = {
  readonly mode: string;
  /** The current rule or, once the era is over, the last one, which produced the data carried forward. */
  rule: string;
  /** The rule has changed, so some of its writes were traced under another one. */
  hasSwitched: boolean;
  isOver: boolean;
  /** Once the era is over, the site whose data seeded the next one. */
  seed?: string | undefined;
};

/** One generation of the data, starting at `fromEpoch`. `era` is null while there is a single log. */
type Generation = {
  readonly number: number;
  readonly fromEpoch: number;
  /** It started from one site's data rather than empty. */
  readonly isSeeded: boolean;
  /** Its seed lost the data before any full sync, so the next generation started from the previous one. */
  isAbandoned: boolean;
  era: Era | null;
  /** Its initial writes, as reported by the seed or else inferred from its first write's vector. */
  initialWrites: Vector | null;
};

/** Tracks generations and eras through the views of a trace. */
type Eras = {
  readonly onView: (view: EventOf<"view">) => void;
  readonly now: () => Generation;
  /** The generation that seeded the current one. */
  readonly source: () => Generation | undefined;
  /** The generation of an epoch. Writes of an old one may still come from a partitioned site or a late trace. */
  readonly of: (epoch: number) => Generation;
  /** Records a seed's report of a generation's initial contents. */
  readonly onBegun: (generation: number, shadow: Vector) => void;
  /** True if this write was used to infer its generation's initial contents. */
  readonly onAppend: (write: Arrival) => boolean;
  /** The first epoch of the later generation whose seed never received this write, or null. */
  readonly leftOutAt: (epoch: number, shadow: Vector) => number | null;
};

const maxGenerations = 100;

function generationOf(number: number, fromEpoch: number, isSeeded: boolean): Generation {
  return { number, fromEpoch, isSeeded, isAbandoned: false, era: null, initialWrites: null };
}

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
      const isReseeded = wasServing && now.isSeeded && view.seed !== undefined;
      wasServing = view.phase === "serving";
      // A new generation starts from the old rule's result. Within one, a new rule reinterprets the same writes.
      const isSameData = number === now.number;
      if (era?.mode === mode && hasNoLog(view) && isSameData) {
        era.hasSwitched ||= era.rule !== rule;
        era.rule = rule;
        return;
      }
      if (era !== null) Object.assign(era, { isOver: true, seed: view.seed });
      if (!isSameData) {
        now.isAbandoned = isReseeded;
        past = [...past, now].slice(-maxGenerations);
        now = generationOf(number, view.epoch, view.seed !== undefined);
        const taken = source()?.era;
        if (taken) taken.seed = view.seed;
      }
      now.era = hasNoLog(view) ? { mode, rule, hasSwitched: false, isOver: false } : null;
    },
    now: () => now,
    source,
    of,
    onBegun(generation, shadow) {
      const begun = [...past, now].find(({ number }) => number === generation);
      // The first report wins: a seed that loses its disk may start again empty, but the others have its data.
      if (begun?.isSeeded) begun.initialWrites ??= shadow;
    },
    onAppend({ position, shadow }) {
      const generation = of(position.epoch);
      if (!generation.isSeeded || generation.initialWrites !== null) return false;
      generation.initialWrites = shadow;
      return true;
    },
    leftOutAt(epoch, shadow) {
      if (epoch >= now.fromEpoch) return null;
      for (const { fromEpoch, isSeeded, isAbandoned, initialWrites } of [...past, now]) {
        if (fromEpoch <= epoch || isAbandoned) continue;
        if (!isSeeded) return null;
        if (initialWrites !== null && !covers(initialWrites, shadow)) return fromEpoch;
      }
      return null;
    },
  };
}
