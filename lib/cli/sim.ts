import { writeFileSync } from "node:fs";
import * as z from "zod/mini";
import { replayOf } from "../analysis/history/writes/replay";
import { presets } from "../cluster/presets/all";
import { loadSandboxIfNeeded, openMergeCalls } from "../cluster/quickjs/for-rules";
import { err, ok, type Result } from "../kernel/result";
import type { AppRule } from "../protocol/cluster";
import { publishResult } from "../protocol/lab/result/published";
import { type FullReport, reportSchema } from "../protocol/report";
import { traceEventSchema } from "../protocol/trace";
import { jsonLinesOf } from "../simulator/formats/export/formats";
import { type Script, underPreset } from "../simulator/playback/scripts";
import { whatIf } from "../simulator/playback/what-if";
import { withoutFaults } from "../simulator/playback/workload";
import { bundledScenarios, findBundledScenario } from "../simulator/scenario/bundled/all";
import { scenarioTitle } from "../simulator/scenario/bundled/titles";
import { type Plan, planOf } from "../simulator/scenario/plan";
import { scenarioSchema } from "../simulator/scenario/schema";
import type { SimOptions } from "../simulator/sim/pod";
import { brokenExpectation, shrink } from "../simulator/verify/shrink";
import { verifyPlan } from "../simulator/verify/verify-plan";
import type { Attempt } from "../teaching/challenge/attempt";
import { challenges } from "../teaching/challenge/bundled/all";
import { briefs } from "../teaching/challenge/design/briefs/all";
import { readDesign } from "../teaching/challenge/design/design";
import { judgeDesign } from "../teaching/challenge/design/judge";
import { judgeFix } from "../teaching/challenge/fix";
import { judgeAttempt } from "../teaching/challenge/verdict";
import { bundledLessons } from "../teaching/lesson/bundled/all";
import { hasPassed } from "../teaching/lesson/choice";
import { describeInconclusive } from "../teaching/lesson/inconclusive";
import { describeRefusal } from "../teaching/lesson/labels";
import { lessonSchema } from "../teaching/lesson/schema";
import { type SimulatedRun, warningsOf } from "../teaching/lesson/warnings";
import { playAct, tryAct } from "../teaching/rehearsal/play";
import { parseFile, problemLine, readLesson, readScenario, readScenarioInput } from "./command-line";
import { checkOutputs } from "./output-files";
import { print, printable, reportInputError, warn } from "./print";
import { type CliArgs, readArgs, usage } from "./sim-args";
import { pathOf } from "./typed-values";

type RunArgs = Extract<CliArgs, { action: "run" }>;

/** Reports a failed expectation or determinism check, and returns the exit status. */
function fail(line: string): number {
  process.stderr.write(`${printable(line)}\n`);
  return 1;
}

/** Each line reported so far. A site that halts again after every restart is named once. */
const halts = new Set<string>();

function reportHalts(where: string): SimOptions["onHalt"] {
  return (node, reason) => {
    const line = `${where}: ${node} halted: ${reason}`;
    if (!halts.has(line)) fail(line);
    halts.add(line);
  };
}

function reportTrouble(where: string): SimOptions {
  return {
    onHalt: reportHalts(where),
    onRefused: (verb, reason, atMs) => warn(`${where}: at ${atMs} ms: ${describeRefusal(verb, reason)}`),
  };
}

function main(argv: readonly string[]): number | Promise<number> {
  const args = readArgs(argv);
  if (!args.ok) return reportInputError(args.error);
  switch (args.value.action) {
    case "help":
      print(usage);
      return 0;
    case "list":
      print(listing());
      return 0;
    case "schema":
      print(`${JSON.stringify(schemas())}\n`);
      return 0;
    case "shrink":
      return shrinkFile(args.value);
    case "lesson":
      return playLesson(args.value);
    case "challenge":
      print(`${JSON.stringify(challengeReport(args.value.attempt))}\n`);
      return 0;
    case "design":
      return judgeFile(args.value);
    case "compare":
      return compare(args.value);
    case "run":
      return runAll(args.value);
  }
}

/** Validates every scenario before running any, so that invalid input leaves stdout empty. */
async function runAll(args: RunArgs): Promise<number> {
  const plans = plansOf(args);
  if (!plans.ok) return reportInputError(plans.error);
  const problem = checkOutputs({ report: args.reportFile, trace: args.traceFile });
  if (problem !== null) return reportInputError(problem);
  await loadSandboxIfNeeded(plans.value.flatMap(appRulesOf));
  let status = 0;
  for (const plan of plans.value) {
    for (const seed of args.seeds ?? [plan.seed]) {
      status = Math.max(status, runOne({ ...plan, seed }, args));
    }
  }
  return status;
}

/** The application rules that a run starts with or configures later. */
function appRulesOf({ cluster, timeline }: Plan): readonly AppRule[] {
  const patches = timeline.flatMap((verb) => (verb.do === "configure" ? [verb.cluster] : []));
  return [cluster, ...patches].flatMap(({ app }) => app?.rules ?? []);
}

/** Prints one row of metrics per scenario and preset. Incompatible presets are reported on stderr and skipped. */
function compare({ files, bundled, presets: names }: Extract<CliArgs, { action: "compare" }>): number {
  const scripts: Script[] = [];
  for (const read of [...files.map(readScenarioInput), ...bundled.map(bundledInput)]) {
    if (!read.ok) return reportInputError(read.error);
    scripts.push(read.value as Script);
  }
  for (const script of scripts) {
    for (const name of names) {
      const variant = underPreset(script, name);
      const row = whatIf(variant, name, reportTrouble(`${script.name}, ${name}`));
      if (row.ok) {
        const { served: _, ...metrics } = row.value;
        const control = whatIf(withoutFaults(variant), name);
        const lostWithoutFaults = control.ok ? control.value.lostWrites : null;
        print(`${JSON.stringify({ scenario: script.name, ...metrics, lostWithoutFaults })}\n`);
      } else process.stderr.write(`${name}: ${row.error}\n`);
    }
  }
  return 0;
}

function bundledInput(name: string): Result<unknown, string> {
  const plan = bundledPlan(name);
  return plan.ok ? ok(findBundledScenario(name)?.scenario) : plan;
}

/** Prints the smallest scenario found that fails the same expectation in the same way. */
async function shrinkFile({ file, seed }: Extract<CliArgs, { action: "shrink" }>): Promise<number> {
  const read = readScenarioInput(file);
  if (!read.ok) return reportInputError(read.error);
  const scenario = seed === null ? read.value : { ...read.value, seed };
  await openMergeCalls();
  const shrunk = shrink(scenario, brokenExpectation);
  if (shrunk === null) return reportInputError(`${file}: $.expect: expected a failing expectation to shrink`);
  print(`${JSON.stringify(shrunk.scenario, null, 2)}\n`);
  return 0;
}

/**
 * Plays each act with bots, which get only the instructions a real class would, and prints a report per act and seed.
 */
async function playLesson(args: Extract<CliArgs, { action: "lesson" }>): Promise<number> {
  const { lesson: name, students, seeds } = args;
  const read = readLesson(name, warn);
  if (!read.ok) return reportInputError(read.error);
  await openMergeCalls();
  for (const [i, { title }] of read.value.stops?.entries() ?? [])
    warn(`${name}: $.stops[${i}]: "${title}" has no experiment, so it gets no report.`);
  let status = 0;
  for (const [index, { choice }] of read.value.acts.entries()) {
    const runs: SimulatedRun[] = [];
    for (const seed of seeds) {
      const where = `${name}, seed ${seed}: $.acts[${index}]`;
      // The first option of a choice runs again below.
      const onRefused = (text: string) => choice ?? warn(`${where}: ${text}`);
      const played = playAct(read.value, index, { seed, students, onRefused, onHalt: reportHalts(where) });
      if (!played.ok) return reportInputError(`${name}: $.acts[${index}]: ${played.error}`);
      const { report, events } = played.value;
      runs.push({ measures: report.measures, hasPicture: report.result.notes.mechanism !== null });
      if (report.result.verdict.inconclusive === "unexpected")
        warn(`${where}: ${describeInconclusive("unexpected")} No answer is marked.`);
      const options = [];
      for (const [option, { label, passes }] of choice?.options.entries() ?? []) {
        const tried = tryAct(read.value, index, {
          seed,
          students,
          option,
          isBrief: false,
          onHalt: reportHalts(`${where}.choice.options[${option}]`),
          onRefused: (text) => warn(`${where}.choice.options[${option}]: ${text}`),
        });
        if (!tried.ok)
          return reportInputError(`${name}: $.acts[${index}].choice.options[${option}]: ${tried.error}`);
        runs.push(tried.value);
        const requirements = tried.value.attempt?.requirements;
        const passed = requirements ? hasPassed(requirements) : null;
        options.push({ option, label, passed, requirements });
        if (passed !== null && passes === !passed)
          status = fail(
            `${where}.choice.options[${option}]: expected "${label}" to ${passes ? "pass" : "fail"}`,
          );
      }
      const result = publishResult(report.result);
      const line = { ...report, result, ...replayOf(events, report.config), ...(choice && { options }) };
      print(`${JSON.stringify(line)}\n`);
      status = Math.max(status, checkExpectations(where, report));
    }
    for (const warning of warningsOf(read.value, index, runs)) warn(problemLine(name, warning));
  }
  return status;
}

function judgeFile({ brief, file, seed }: Extract<CliArgs, { action: "design" }>): number {
  const parsed = parseFile(file);
  if (!parsed.ok) return reportInputError(parsed.error);
  const design = readDesign(brief, parsed.value);
  if (!design.ok) return reportInputError(`${file}: ${design.error}`);
  const { counterexample, ...verdict } = judgeDesign(brief, design.value, { seed });
  const { scenario = null, ...story } = counterexample ?? {};
  print(`${JSON.stringify({ brief: brief.id, ...verdict, ...story, counterexample: scenario })}\n`);
  return 0;
}

function challengeReport(attempt: Attempt) {
  const { challenge, moves, fix } = attempt;
  const played = { challenge: challenge.id, moves: moves.map(({ id }) => id), par: challenge.par };
  if (fix === null) return { ...played, ...judgeAttempt(attempt) };
  const { verdict, costs, counterexample } = judgeFix(attempt);
  return {
    ...played,
    ...verdict,
    fix: fix.id,
    fixResult: fix.result,
    costs,
    counterexample: counterexample?.moves ?? null,
  };
}

function plansOf({ files, bundled }: RunArgs): Result<readonly Plan[], string> {
  const plans: Plan[] = [];
  for (const read of [...files.map(readScenario), ...bundled.map(bundledPlan)]) {
    if (!read.ok) return read;
    plans.push(read.value);
  }
  return ok(plans);
}

function bundledPlan(name: string): Result<Plan, string> {
  const scenario = findBundledScenario(name);
  if (scenario === undefined) {
    const known = bundledScenarios.map((each) => each.id).join(", ");
    return err(`--scenario ${name}: expected one of ${known}`);
  }
  const plan = planOf(scenario.scenario);
  return plan.ok ? plan : err(`${name}: ${plan.error.path}: ${plan.error.expected}`);
}

function runOne(plan: Plan, args: RunArgs): number {
  const where = `${plan.name}, seed ${plan.seed}`;
  const play = (options: SimOptions = {}) =>
    verifyPlan(plan, args.invariants, { ...options, detail: "whole", checks: undefined });
  const { run, violations } = play(reportTrouble(where));
  const report: FullReport = { ...run.report, ...replayOf(run.events, run.report.config) };
  print(`${JSON.stringify(report)}\n`);
  if (args.reportFile !== null) writeFileSync(pathOf(args.reportFile), `${JSON.stringify(report)}\n`);
  if (args.traceFile !== null) writeFileSync(pathOf(args.traceFile), jsonLinesOf(run));
  let status = checkExpectations(`${where}: $`, report);
  // Halts have been reported as they happened.
  for (const { property, what } of violations)
    if (property !== "rules") status = fail(`${where}: ${property}: ${what}`);
  const again = args.checkDeterminism ? play().run.report.digest : report.digest;
  if (again === report.digest) return status;
  return fail(`${where}: determinism check failed: two runs produced digests ${report.digest} and ${again}`);
}

function checkExpectations(where: string, { expect }: Pick<FullReport, "expect">): number {
  const json = JSON.stringify;
  let status = 0;
  for (const [i, { ok: isMet, expectation, actual }] of expect.entries())
    if (!isMet) status = fail(`${where}.expect[${i}]: found ${json(actual)}, expected ${json(expectation)}`);
  return status;
}

function listing(): string {
  const rows = [
    ...presets.map(({ name, title }) => `preset    ${name.padEnd(28)} ${title}`),
    ...bundledLessons.map(({ id, lesson }) => `lesson    ${id.padEnd(28)} ${lesson.name}`),
    ...bundledScenarios.map(
      ({ id, scenario }) => `scenario  ${id.padEnd(28)} ${scenarioTitle(scenario.name)}`,
    ),
    ...challenges.map(({ id, title }) => `challenge ${id.padEnd(28)} ${title}`),
    ...briefs.map(({ id, title }) => `brief     ${id.padEnd(28)} ${title}`),
  ];
  return `${rows.join("\n")}\n`;
}

/** The input side of each schema: what a file, a report or a line of a trace must look like. */
function schemas() {
  const options = { io: "input", unrepresentable: "any" } as const;
  return {
    scenario: z.toJSONSchema(scenarioSchema, options),
    lesson: z.toJSONSchema(lessonSchema, options),
    report: z.toJSONSchema(reportSchema, options),
    trace: z.toJSONSchema(traceEventSchema, options),
  };
}

void Promise.resolve(main(process.argv.slice(2))).then((status) => {
  process.exitCode = Math.max(status, halts.size > 0 ? 1 : 0);
});
