/** Steps by hand in which one student decides: which replica to promote, or which value to write. */

import { must } from "../../kernel/assert";
import { canonicalJson } from "../../kernel/json";
import { cityOf, formatCount } from "../../protocol/format";
import type { SiteId } from "../../protocol/ids";
import {
  type Candidates,
  type Decision,
  isAmount,
  isOperatorVerb,
  type OperatorVerb,
  operatorVerbs,
  pendingIn,
} from "../../protocol/lab/hand-step";
import type { VerbOf } from "../../protocol/verb";
import { deadlineOf, returnedEarly } from "./by-hand";
import type { LessonEventOf, Progress } from "./events";
import { ifPlaying, withDeviation } from "./phases";
import { sitesAt } from "./placeholders";
import { plannedAbsences } from "./runs";
import type { Act, BreakVerb, Lesson } from "./schema";
import type { ActRun, LessonState, LessonTurn, PlayingRun, RunTurn } from "./state";
import { inTurnOrder } from "./turns";

type OperatorStep = Extract<BreakVerb, { do: OperatorVerb }> & { readonly byHand: object };

export function isOperatorStep(step: BreakVerb | undefined): step is OperatorStep {
  return step?.byHand !== undefined && isOperatorVerb(step.do);
}

export function asksToPromote(act: Act): boolean {
  return act.break.some((step) => step.do === "promote" && step.byHand !== undefined);
}

/** Asks the student whose turn it is. If there is none, the step is overdue from the start. */
export function askOperator(act: Act, step: OperatorStep, run: PlayingRun, progress: Progress): PlayingRun {
  const steps = run.steps.slice(0, -1);
  const operator = operatorFor(act, step, { ...run, steps }, progress);
  const sites = operator === undefined ? [] : [operator.site];
  const request = { id: `${run.round}/${run.done}`, ...writeOf(step) };
  return {
    ...run,
    steps: [...steps, { ...must(run.steps.at(-1), "the step has begun"), sites }],
    manualStep: { do: step.do, sites, done: [], request, isOverdue: operator?.isBot ?? true },
  };
}

/** A write is made at its author's own site. Anybody whose site is up can be on call, or send a routed request. */
function operatorFor(act: Act, step: OperatorStep, run: PlayingRun, progress: Progress) {
  const { awake = [], gone = [] } = progress.phones ?? {};
  const isOpenToAll = step.do === "promote" || step.site === "route";
  const order = inTurnOrder(run, progress);
  const planned = order.find(({ site }) =>
    isOpenToAll ? !plannedAbsences(run).includes(site) : namedSites(step, run).includes(site),
  );
  if (planned === undefined || !gone.includes(planned.site)) return planned;
  return order.find(({ site }) => awake.includes(site) && areAlike(act, run, site, planned.site)) ?? planned;
}

/** A site can stand in for another that the script has treated the same: on the same side, with the same clock. */
function areAlike(act: Act, { done, places }: PlayingRun, a: SiteId, b: SiteId): boolean {
  const targets = act.break.slice(0, done).flatMap((step): readonly string[] => {
    if (step.do === "partition") return step.groups.flat();
    if ("from" in step) return [step.from, step.to];
    return "site" in step ? [step.site] : [];
  });
  return targets
    .map((target) => sitesAt(target, must(places, "the step has begun")))
    .every((sites) => sites.includes(a) === sites.includes(b));
}

function namedSites({ site }: OperatorStep, { places }: PlayingRun): readonly string[] {
  return sitesAt(site, must(places, "the step has begun"));
}

function writeOf(step: OperatorStep): { readonly key?: string; readonly fallback?: number } {
  if (step.do === "promote") return {};
  if (step.do === "op" && step.op.f !== "put") return { key: step.op.key };
  const write = step.do === "op" ? step.op : step;
  return {
    key: write.key,
    ...("value" in write && typeof write.value === "number" && { fallback: write.value }),
  };
}

/** Updates the candidates, and replaces a student who has left. Clears `manualStep` once somebody has decided. */
export function pollOperator(
  act: Act,
  step: OperatorStep,
  run: PlayingRun,
  atMs: number,
  progress: Progress,
): RunTurn {
  const { manualStep } = run;
  if (manualStep?.request === undefined) return { run, commands: [] };
  const ended = { ...run, manualStep: null };
  if (manualStep.done.length > 0) return { run: ended, commands: [] };
  // The crashed primary is back in its role, so the request to promote is withdrawn.
  if (step.do === "promote" && returnedEarly(run, atMs, progress).some((site) => site === progress.leader))
    return { run: withDeviation(ended, "missed-target"), commands: [] };
  const { candidates = [] } = progress;
  if (manualStep.isOverdue || atMs >= (deadlineOf(step, run) ?? Infinity)) {
    const site = fallbackSite(act, step, run, progress);
    if (site === undefined) return { run: ended, commands: [] };
    const choice = step.do === "promote" ? site : manualStep.request.fallback;
    return carryOut(step, ended, { site, choice, by: "lab", candidates });
  }
  if (manualStep.sites.some((site) => progress.phones?.gone.includes(site))) {
    const passedOn = askOperator(
      act,
      step,
      { ...run, lastMs: atMs, passedOver: [...run.passedOver, ...manualStep.sites] },
      progress,
    );
    if (passedOn.manualStep?.sites.some((site) => progress.phones?.awake.includes(site)))
      return { run: passedOn, commands: [] };
  }
  if (
    step.do !== "promote" ||
    canonicalJson(candidates) === canonicalJson(manualStep.request.candidates ?? null)
  )
    return { run, commands: [] };
  const request = { ...manualStep.request, candidates };
  return { run: { ...run, manualStep: { ...manualStep, request } }, commands: [] };
}

/** The lab promotes the most advanced of the named replicas, and writes at the asked site unless that is away. */
function fallbackSite(act: Act, step: OperatorStep, run: PlayingRun, progress: Progress): string | undefined {
  const named = namedSites(step, run);
  if (step.do === "promote") {
    const ranked = (progress.candidates ?? []).toSorted((a, b) => b.lsn - a.lsn).map(({ site }) => site);
    return ranked.find((site) => named.includes(site)) ?? ranked[0] ?? named[0];
  }
  const asked = run.manualStep?.sites.find((site) => progress.phones?.awake.includes(site) ?? true);
  return asked ?? operatorFor(act, step, run, progress)?.site ?? named[0];
}

/** Carries out a student's decision. It changes nothing unless it is a valid answer to their own open request. */
export function applyDecision(
  lesson: Lesson,
  state: LessonState,
  event: LessonEventOf<"decide">,
): LessonTurn {
  const { site, choice } = event;
  const run = ifPlaying(state.run);
  const ignored = { state, commands: [] };
  if (run?.manualStep?.request?.id !== event.request) return ignored;
  const { manualStep } = run;
  const step = lesson.acts[run.index]?.break[run.done];
  if (!isOperatorStep(step) || manualStep.isOverdue || !pendingIn(manualStep).includes(site)) return ignored;
  const { candidates = [], fallback } = run.manualStep.request;
  const isValid = fallback === undefined ? candidates.some((each) => each.site === choice) : isAmount(choice);
  if (!isValid) return ignored;
  const answered = { ...run, manualStep: { ...manualStep, done: [site] } };
  const turn = carryOut(step, answered, { site, choice, by: "student", candidates });
  return { state: { ...state, run: turn.run }, commands: turn.commands };
}

type Order = {
  readonly site: string;
  readonly choice: Decision | undefined;
  readonly by: "student" | "lab";
  readonly candidates: Candidates;
};

function carryOut(step: OperatorStep, run: PlayingRun, order: Order): RunTurn {
  const { choice, by, candidates } = order;
  const behind = gapToBest(candidates, choice);
  const steps = run.steps.map((played, i) =>
    i === run.done && choice !== undefined
      ? { ...played, decision: { choice, by, ...(behind && { behind }) } }
      : played,
  );
  return { run: { ...run, steps }, commands: [{ do: "perform", verb: verbOf(step, order) }] };
}

function gapToBest(candidates: Candidates, choice: Decision | undefined) {
  const chosen = candidates.find(({ site }) => site === choice);
  const [best] = candidates.toSorted((a, b) => b.lsn - a.lsn);
  if (chosen === undefined || best === undefined) return null;
  const writes = (best.classWrites ?? best.lsn) - (chosen.classWrites ?? chosen.lsn);
  return writes > 0 ? { site: best.site, writes } : null;
}

function verbOf(step: OperatorStep, { site, choice }: Order): VerbOf<OperatorVerb> {
  if (step.do === "promote") return { do: "promote", site: choice as SiteId };
  if (step.do === "resolve")
    return { do: "resolve", site: site as SiteId, key: step.key, value: choice ?? step.value };
  const { session, home, op } = step;
  return {
    do: "op",
    session,
    site: step.site === "route" ? "route" : (site as SiteId),
    ...(home && { home }),
    op: op.f === "put" ? { ...op, value: choice ?? op.value } : op,
  };
}

/** True if writes by hand were meant to conflict, but all set one key to the same value. */
export function choseSameValue(act: Act, { steps }: ActRun): boolean {
  const writes = act.break.flatMap((step, i) => {
    const choice = steps[i]?.decision?.choice;
    return step.do === "op" && choice !== undefined ? `${step.op.key} ${choice}` : [];
  });
  return act.result === "merge" && writes.length > 1 && new Set(writes).size === 1;
}

/** In a class of bots, such as a rehearsal, the lab plays the operator and replaces nobody. */
export function labDecisionsIn({ steps, sites }: ActRun): OperatorVerb[] {
  if (sites.every(({ isBot }) => isBot)) return [];
  return operatorVerbs.filter((verb) =>
    steps.some((step) => step.do === verb && step.decision?.by === "lab"),
  );
}

/** The run's last promotion or resolution by hand, for the teacher to read out. */
export function describeDecision({ steps }: ActRun): string | null {
  const step = steps.findLast((each) => each.decision !== undefined && each.do !== "op");
  if (step?.decision === undefined) return null;
  const { choice, by, behind } = step.decision;
  const who = by === "lab" ? "The lab" : "Our operator";
  if (step.do === "resolve") return `${who} settled on ${choice}.`;
  const lag =
    behind === undefined ? "" : `, ${formatCount(behind.writes, "write")} behind ${cityOf(behind.site)}`;
  return `${who} promoted ${cityOf(choice as SiteId)}${lag}.`;
}
