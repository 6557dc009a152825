import { ddmin } from "../../../kernel/ddmin";
import { type Plan, planOf } from "../../scenario/plan";
import type { ScenarioInput, TimedVerb } from "../../scenario/schema";
import { createSchedule } from "../../sim/schedule";
import { startTraffic } from "../../sim/workload";

type Site = ScenarioInput["sites"][number];

/** Makes a scenario smaller in one respect, as far as `fails` allows. */
type Pass = (scenario: ScenarioInput, fails: (candidate: ScenarioInput) => boolean) => ScenarioInput;

/** Ordered so that the passes which save the most simulation time run first. */
export const passes: readonly Pass[] = [
  shorten,
  (scenario, fails) => thinTimeline(scenario, fails, (verb) => verb.do !== "op"),
  dropTraffic,
  dropArrivals,
  dropSites,
  inlineTraffic,
  (scenario, fails) => thinTimeline(scenario, fails, (verb) => verb.do === "op"),
  simplifyNetwork,
  simplifyVerbs,
  roundTimes,
];

/** The schema's input type is `unknown`, but a scenario that has run has a valid timeline. */
function timelineOf({ timeline = [] }: ScenarioInput): readonly TimedVerb[] {
  return timeline as readonly TimedVerb[];
}

function tryChange(
  scenario: ScenarioInput,
  change: Partial<ScenarioInput>,
  fails: (c: ScenarioInput) => boolean,
) {
  const candidate = { ...scenario, ...change };
  return fails(candidate) ? candidate : scenario;
}

/** Shortens the run, since nothing after the failure is needed. */
function shorten(scenario: ScenarioInput, fails: (candidate: ScenarioInput) => boolean): ScenarioInput {
  let smallest = scenario;
  for (const share of [0.125, 0.25, 0.5, 0.75, 0.9]) {
    smallest = tryChange(smallest, truncateAt(smallest, Math.ceil(smallest.durationMs * share)), fails);
  }
  return smallest;
}

function truncateAt(scenario: ScenarioInput, durationMs: number): Partial<ScenarioInput> {
  const { traffic = [] } = scenario;
  return {
    durationMs,
    timeline: timelineOf(scenario).filter(({ atMs }) => atMs <= durationMs),
    traffic: traffic.filter(({ fromMs = 0 }) => fromMs < durationMs),
  };
}

function thinTimeline(
  scenario: ScenarioInput,
  fails: (candidate: ScenarioInput) => boolean,
  isRemovable: (verb: TimedVerb) => boolean,
): ScenarioInput {
  const timeline = timelineOf(scenario);
  const withOnly = (part: readonly TimedVerb[]): ScenarioInput => {
    const smallest = new Set(part);
    return { ...scenario, timeline: timeline.filter((verb) => !isRemovable(verb) || smallest.has(verb)) };
  };
  return withOnly(ddmin(timeline.filter(isRemovable), (part) => fails(withOnly(part))));
}

/** Removes sessions, then keys from the remaining sessions. */
function dropTraffic(scenario: ScenarioInput, fails: (candidate: ScenarioInput) => boolean): ScenarioInput {
  const rows = ddmin(scenario.traffic ?? [], (traffic) => fails({ ...scenario, traffic: [...traffic] }));
  let smallest: ScenarioInput = { ...scenario, traffic: [...rows] };
  for (const i of rows.keys()) {
    for (const key of rows[i]?.keys ?? []) {
      const traffic = (smallest.traffic ?? []).map((row, j) =>
        i === j && row.keys.length > 1 ? { ...row, keys: row.keys.filter((other) => other !== key) } : row,
      );
      smallest = tryChange(smallest, { traffic }, fails);
    }
  }
  return smallest;
}

/** Removes coordinator restarts, lets newcomers run from the start, and heals every site. */
function dropArrivals(scenario: ScenarioInput, fails: (candidate: ScenarioInput) => boolean): ScenarioInput {
  let smallest = scenario;
  for (const field of ["coordinatorRestartsMs", "newcomers", "healOnly"] as const) {
    const { [field]: value, ...rest } = smallest;
    if (value !== undefined && fails(rest)) smallest = rest;
  }
  return smallest;
}

/** Removes sites one at a time, with everything that refers to them. */
function dropSites(scenario: ScenarioInput, fails: (candidate: ScenarioInput) => boolean): ScenarioInput {
  let smallest = scenario;
  for (const site of [...scenario.sites].reverse()) {
    if (smallest.sites.length > 1) smallest = tryChange(smallest, withoutSite(smallest, idOf(site)), fails);
  }
  return smallest;
}

function idOf(site: Site): string {
  return typeof site === "string" ? site : site.id;
}

function withoutSite(scenario: ScenarioInput, id: string): Partial<ScenarioInput> {
  const { sites, traffic = [], healOnly } = scenario;
  const core = healOnly?.filter((site) => site !== id);
  const timeline = timelineOf(scenario).filter((verb) => !refersTo(verb, id));
  return {
    sites: sites.filter((site) => idOf(site) !== id),
    traffic: traffic.filter((row) => row.site !== id),
    timeline: timeline.map((verb) => removeFromGroups(verb, id)),
    ...(core === undefined ? {} : { healOnly: core }),
  };
}

function refersTo(verb: TimedVerb, id: string): boolean {
  if ("from" in verb) return verb.from === id || verb.to === id;
  return "site" in verb && verb.site === id;
}

function removeFromGroups(verb: TimedVerb, id: string): TimedVerb {
  if (verb.do !== "partition") return verb;
  const groups = verb.groups.map((group) => group.filter((node) => node !== id));
  return { ...verb, groups: groups.filter((group) => group.length > 0) };
}

function inlineTraffic(scenario: ScenarioInput, fails: (candidate: ScenarioInput) => boolean): ScenarioInput {
  return (scenario.traffic ?? []).length === 0
    ? scenario
    : tryChange(scenario, expandTraffic(scenario), fails);
}

/** Removes loss and jitter, and tries a uniform delay. */
function simplifyNetwork(
  scenario: ScenarioInput,
  fails: (candidate: ScenarioInput) => boolean,
): ScenarioInput {
  let smallest = scenario;
  for (const plain of [{ lossPct: 0 }, { jitterMs: 0 }, { delayMs: 1 }, { delayMs: 10 }, { delayMs: 50 }]) {
    if ("delayMs" in plain && [1, 10].includes(Number(smallest.network?.delayMs))) continue;
    smallest = tryChange(smallest, { network: { ...smallest.network, ...plain } }, fails);
  }
  return smallest;
}

/** Removes optional fields from verbs. */
function simplifyVerbs(scenario: ScenarioInput, fails: (candidate: ScenarioInput) => boolean): ScenarioInput {
  let smallest = scenario;
  const fields = ["jitterMs", "lossPct", "duplicatePct", "reorderPct", "bandwidthOps", "delayMs", "oneWay"];
  for (const [i, verb] of timelineOf(scenario).entries()) {
    for (const field of fields.filter((name) => name in verb && verb.do !== "disk")) {
      const timeline = timelineOf(smallest).map((each, j) => (i === j ? withoutField(each, field) : each));
      smallest = tryChange(smallest, { timeline }, fails);
    }
  }
  return smallest;
}

function withoutField(verb: TimedVerb, field: string): TimedVerb {
  return Object.fromEntries(Object.entries(verb).filter(([name]) => name !== field)) as TimedVerb;
}

/** Rounds times for readability. */
function roundTimes(scenario: ScenarioInput, fails: (candidate: ScenarioInput) => boolean): ScenarioInput {
  let smallest = scenario;
  for (const step of [1000, 500, 100, 10]) {
    const round = (atMs: number) => Math.min(smallest.durationMs, Math.round(atMs / step) * step);
    const all = timelineOf(smallest).map((verb) => ({ ...verb, atMs: round(verb.atMs) }));
    const next = tryChange(smallest, { timeline: all }, fails);
    if (next !== smallest) return next;
    for (const i of timelineOf(smallest).keys()) {
      const timeline = timelineOf(smallest).map((verb, j) =>
        i === j ? { ...verb, atMs: round(verb.atMs) } : verb,
      );
      smallest = tryChange(smallest, { timeline }, fails);
    }
  }
  return smallest;
}

/** Expands traffic streams into timeline operations so that each can be removed individually. */
function expandTraffic(scenario: ScenarioInput): ScenarioInput {
  const plan = planOf(scenario);
  if (!plan.ok) return scenario;
  const operations = operationsOf(plan.value);
  return { ...scenario, traffic: [], timeline: [...operations, ...(scenario.timeline ?? [])] };
}

function operationsOf(plan: Plan): NonNullable<ScenarioInput["timeline"]> {
  const schedule = createSchedule();
  const counts = new Map<string, number>();
  const verbs: TimedVerb[] = [];
  startTraffic(plan, schedule, {
    invoke(session, { site, home }, make) {
      const n = (counts.get(session) ?? 0) + 1;
      counts.set(session, n);
      const at = home === undefined ? { site } : { site, home };
      verbs.push({ atMs: schedule.nowMs(), do: "op", session, ...at, op: make(n) });
    },
  });
  schedule.runUntil(plan.durationMs);
  return verbs;
}
