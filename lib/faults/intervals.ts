import { type FaultState, type LinkCondition, noFaults } from "../protocol/faults";
import type { SiteId } from "../protocol/ids";
import { type Verb, verbSchema } from "../protocol/verb";
import { isFaultVerb, reduceFaults } from "./reducer";

/** A verb as recorded in a trace. `reset` clears all faults. */
export type RecordedVerb = { readonly verb: string; readonly fields: unknown };

/** The active faults after a recorded verb. */
export function faultsAfter(
  before: FaultState,
  recorded: RecordedVerb,
  sites: readonly SiteId[],
): FaultState {
  if (recorded.verb === "reset") return noFaults;
  const verb = verbOf(recorded);
  return verb !== null && isFaultVerb(verb) ? reduceFaults(before, verb, sites) : before;
}

function verbOf({ verb, fields }: RecordedVerb): Verb | null {
  const parsed = verbSchema.safeParse({ do: verb, ...(fields as object) });
  return parsed.success ? parsed.data : null;
}

/** The interval from an action until everything it broke was repaired. `toMs` is null while the fault is active. */
export type FaultInterval<Action> = {
  readonly deed: Action;
  /** True if the action severed any link. */
  readonly isCut: boolean;
  readonly fromMs: number;
  readonly toMs: number | null;
};

/**
 * Computes when each fault (severed or degraded link, paused or crashed site) was active, in order of injection,
 * whichever verb repaired it. Something broken twice is attributed to the first action.
 */
export function faultIntervalsOf<Action extends RecordedVerb & { readonly atMs: number }>(
  actions: readonly Action[],
  sites: readonly SiteId[],
): readonly FaultInterval<Action>[] {
  const found: { lasting: FaultInterval<Action>; broke: readonly string[] }[] = [];
  let state: State = { faults: noFaults, down: [] };
  let before = new Set<string>();
  for (const { atMs, told: recorded, deed } of stepsOf(actions)) {
    state = applyVerb(state, recorded, sites);
    const broken = brokenIn(state);
    for (const each of found)
      if (each.lasting.toMs === null && !each.broke.some((name) => broken.has(name)))
        each.lasting = { ...each.lasting, toMs: atMs };
    const broke = significantFaults([...broken].filter((name) => !before.has(name)));
    const isCut = broke.some((name) => name.startsWith("cut"));
    if (deed !== null && broke.length > 0)
      found.push({ lasting: { deed, isCut, fromMs: atMs, toMs: null }, broke });
    before = broken;
  }
  return found.map(({ lasting }) => lasting);
}

type Step<Deed> = { readonly atMs: number; readonly told: RecordedVerb; readonly deed: Deed | null };

/** Adds the implicit `resume` at the end of each timed pause. */
function stepsOf<Action extends RecordedVerb & { readonly atMs: number }>(
  actions: readonly Action[],
): Step<Action>[] {
  const steps = actions.flatMap((deed): Step<Action>[] => {
    const step = { atMs: deed.atMs, told: deed, deed };
    const verb = deed.verb === "pause" ? verbOf(deed) : null;
    if (verb?.do !== "pause" || verb.forMs === undefined) return [step];
    const end = { verb: "resume", fields: { site: verb.site } };
    return [step, { atMs: deed.atMs + verb.forMs, told: end, deed: null }];
  });
  return steps.sort((a, b) => a.atMs - b.atMs);
}

type State = { readonly faults: FaultState; readonly down: readonly SiteId[] };

function applyVerb({ faults, down }: State, recorded: RecordedVerb, sites: readonly SiteId[]): State {
  const verb = verbOf(recorded);
  if (verb?.do !== "crash" && verb?.do !== "restart")
    return { faults: faultsAfter(faults, recorded, sites), down };
  const others = down.filter((site) => site !== verb.site);
  // A crash or restart ends a pause.
  const resumed = reduceFaults(faults, { do: "resume", site: verb.site }, sites);
  return { faults: resumed, down: verb.do === "crash" ? [...others, verb.site] : others };
}

/** A unique label for each faulty link and site. */
function brokenIn({ faults: { links, sites }, down }: State): Set<string> {
  const isCut = ({ cut, pulled }: LinkCondition) => cut || pulled;
  return new Set([
    ...links.map(({ from, to, condition }) => `${isCut(condition) ? "cut" : "poor"} ${from} ${to}`),
    ...sites.flatMap(({ site, condition }) => (condition.paused ? [`frozen ${site}`] : [])),
    ...down.map((site) => `down ${site}`),
  ]);
}

/**
 * A partition lasts until the sites reach each other again. Links to the coordinator and the edge count only
 * where no others were cut.
 */
function significantFaults(broke: readonly string[]): readonly string[] {
  const between = broke.filter((name) => !/ (coordinator|edge)\b/.test(name));
  return between.length > 0 ? between : broke;
}
