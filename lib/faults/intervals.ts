import { type FaultState, type LinkCondition, noFaults } from "../protocol/faults";
import type { SiteId } from "../protocol/ids";
import { type Verb, verbSchema } from "../protocol/verb";
import { isFaultVerb, reduceFaults } from "./reducer";

/** A verb as recorded in a trace. `reset` clears all faults. */
type RecordedVerb = { readonly verb: string; readonly fields: unknown };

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
type FaultInterval<Action> = {
  readonly action: Action;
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
  const found: { interval: FaultInterval<Action>; faultLabels: readonly string[] }[] = [];
  let state: State = { faults: noFaults, down: [] };
  let before = new Set<string>();
  for (const { atMs, recorded, action } of stepsOf(actions)) {
    state = applyVerb(state, recorded, sites);
    const broken = brokenIn(state);
    for (const each of found)
      if (each.interval.toMs === null && !each.faultLabels.some((name) => broken.has(name)))
        each.interval = { ...each.interval, toMs: atMs };
    const faultLabels = significantFaults([...broken].filter((name) => !before.has(name)));
    const isCut = faultLabels.some((name) => name.startsWith("cut"));
    if (action !== null && faultLabels.length > 0)
      found.push({ interval: { action, isCut, fromMs: atMs, toMs: null }, faultLabels });
    before = broken;
  }
  return found.map(({ interval }) => interval);
}

type Step<Action> = {
  readonly atMs: number;
  readonly recorded: RecordedVerb;
  readonly action: Action | null;
};

/** Adds the implicit `resume` at the end of each timed pause. */
function stepsOf<Action extends RecordedVerb & { readonly atMs: number }>(
  actions: readonly Action[],
): Step<Action>[] {
  const steps = actions.flatMap((action): Step<Action>[] => {
    const step = { atMs: action.atMs, recorded: action, action };
    const verb = action.verb === "pause" ? verbOf(action) : null;
    if (verb?.do !== "pause" || verb.forMs === undefined) return [step];
    const end = { verb: "resume", fields: { site: verb.site } };
    return [step, { atMs: action.atMs + verb.forMs, recorded: end, action: null }];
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

/** A unique label for each faulty link, site and load balancer. */
function brokenIn({ faults: { links, sites, crashedBalancers = 0 }, down }: State): Set<string> {
  const isCut = ({ cut, pulled }: LinkCondition) => cut || pulled;
  return new Set([
    ...links.map(({ from, to, condition }) => `${isCut(condition) ? "cut" : "poor"} ${from} ${to}`),
    ...sites.flatMap(({ site, condition }) => (condition.paused ? [`frozen ${site}`] : [])),
    ...down.map((site) => `down ${site}`),
    ...Array.from({ length: crashedBalancers }, (_, i) => `balancer ${i}`),
  ]);
}

/**
 * A partition lasts until the sites reach each other again. Links to the coordinator and the edge count only
 * where no others were cut.
 */
function significantFaults(faultLabels: readonly string[]): readonly string[] {
  const between = faultLabels.filter((name) => !/ (coordinator|edge)\b/.test(name));
  return between.length > 0 ? between : faultLabels;
}
