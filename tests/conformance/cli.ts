import { parseArgs } from "node:util";
import { print } from "../../lib/cli/print";
import { must } from "../../lib/kernel/assert";
import { measuredOf } from "../../lib/simulator/scenario/measured/all";
import {
  type ConformanceOutcome,
  type MeasuredRun,
  type PlannedSystem,
  titleOf,
} from "../../lib/simulator/scenario/measured/measured";
import { plannedSystems } from "../../lib/simulator/scenario/measured/planned";
import { type Conformance, conformanceOf } from "./conformance";
import { missingPrerequisite, probeHost, saveResult } from "./databases/measure";
import { rerunInNamespaces } from "./databases/namespaces";
import { createTestNetwork } from "./databases/network";
import { runRealSystem } from "./databases/run";
import { versionOf } from "./databases/system";
import { realSystems } from "./databases/systems";

const usage = `npm run conformance -- [--recorded] [--fault WORD] [SYSTEM...]

Compares the lab's models with the real systems. Starts each system from its Debian packages in separate network
namespaces (requires root), injects the scheduled faults and saves the results in
lib/simulator/scenario/measured/results.json. Each run takes about a minute.

  --recorded    use the saved results instead of starting the real systems
  --fault WORD  include only runs whose title contains WORD: crash, wipe, isolate, freeze, alone ...

Systems (default: all): ${plannedSystems.map(({ preset }) => preset).join(", ")}
Exit status: 0 success, 1 a model differs unexpectedly from the recorded results, 2 a run could not be completed.
`;

async function main(args: readonly string[]): Promise<number> {
  const read = readArgs(args);
  if (typeof read === "string") {
    process.stderr.write(`${read}\n${usage}`);
    return 2;
  }
  const { systems, fault, isRecorded } = read;
  const results = isRecorded ? systems.flatMap(printRecorded) : await measure(systems, fault);
  if (typeof results === "number") return results;
  const count = (text: string, is: (one: Conformance) => boolean) => `${results.filter(is).length} ${text}`;
  const matching = count("matching the real system", ({ differs }) => differs.length === 0);
  const unexplained = count("with unexplained differences", (one) => one.unexplained.length > 0);
  print(`${results.length} runs: ${matching}, ${unexplained}.\n`);
  return results.some((one) => one.unexplained.length > 0) ? 1 : 0;
}

/** Returns the parsed arguments or an error message. */
function readArgs(args: readonly string[]) {
  try {
    const options = { recorded: { type: "boolean" }, fault: { type: "string" } } as const;
    const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
    const known = plannedSystems.map(({ preset }) => preset);
    const unknownSystem = positionals.find((name) => !known.includes(name));
    if (unknownSystem !== undefined)
      return `found ${unknownSystem}, expected one or more of ${known.join(", ")}`;
    const selected = plannedSystems.filter(
      ({ preset }) => positionals.length === 0 || positionals.includes(preset),
    );
    const { fault = "", recorded = false } = values;
    const systems = selected.map((system) => ({
      ...system,
      runs: system.runs.filter((run) => titleOf(run).includes(fault)),
    }));
    return { systems, fault, isRecorded: recorded };
  } catch (thrown) {
    return thrown instanceof Error ? thrown.message : String(thrown);
  }
}

/** Runs each real system in temporary network namespaces. Returns the results, or an exit status. */
async function measure(
  systems: readonly PlannedSystem[],
  fault: string,
): Promise<readonly Conformance[] | number> {
  const host = probeHost();
  const runnable = systems.filter(({ preset }) => {
    const why = missingPrerequisite(must(realSystems[preset], "every plan has its system"), host);
    if (why !== null) process.stderr.write(`Skipping ${preset}. ${why}\n`);
    return why === null;
  });
  if (runnable.length === 0) return 2;
  const status = await rerunInNamespaces([
    ...runnable.map(({ preset }) => preset),
    ...(fault === "" ? [] : ["--fault", fault]),
  ]);
  if (status !== null) return status === 0 && runnable.length < systems.length ? 2 : status;
  const results: Conformance[] = [];
  const network = await createTestNetwork(3, 40);
  for (const planned of runnable) {
    const system = must(realSystems[planned.preset], "it is able");
    print(`${planned.preset}: ${system.versions(versionOf)}\n`);
    for (const run of planned.runs) {
      const result = await runRealSystem(system, planned, run, network);
      saveResult(planned, system, run, result);
      const { error, ...real } = result;
      results.push(printRun(planned, { ...run, real, error }));
    }
  }
  return results;
}

function printRecorded(planned: PlannedSystem): readonly Conformance[] {
  const measured = measuredOf(planned.preset);
  if (measured === undefined) return [];
  const { preset, versions, date, timeout } = measured;
  print(`${preset}: ${versions}, ${date}, ${timeout.name} ${timeout.value}\n`);
  const titles = planned.runs.map(titleOf);
  return measured.runs.filter((run) => titles.includes(titleOf(run))).map((run) => printRun(planned, run));
}

/** Prints the real and simulated outcomes of one run. */
function printRun(system: PlannedSystem, run: MeasuredRun): Conformance {
  const result = conformanceOf(system, run);
  const { inLab, differs, unexplained } = result;
  const verdict =
    unexplained.length > 0 ? "UNEXPLAINED DIFFERENCE" : differs.length > 0 ? "known difference" : "matches";
  const reasons = differs.map(
    (name) => `    ${name}: ${run.differs?.[name]?.why ?? "no explanation recorded"}`,
  );
  const lines = [
    `  ${verdict}: ${titleOf(run)}`,
    `    real ${describeOutcome(run.real)}`,
    `    lab  ${describeOutcome(inLab)}`,
    ...reasons,
  ];
  print(`${lines.join("\n")}\n`);
  return result;
}

function describeOutcome({ writer, wait, lost, told, after, read }: ConformanceOutcome): string {
  const waited = wait === null ? "until the fault ends" : `${wait.toFixed(1)} timeouts`;
  const reader = read === null ? "" : `, remote read: ${read === "found" ? "fresh" : "stale"}`;
  return `writer: ${writer}, downtime: ${waited}, lost writes: ${lost}, local writes: ${told}, final role: ${after ?? "not compared"}${reader}`;
}

// Exit explicitly: open sockets and pending client requests would keep the process alive.
void main(process.argv.slice(2)).then(process.exit, (error: unknown) => {
  process.stderr.write(`${error instanceof Error ? error.stack : error}\n`);
  process.exit(2);
});
