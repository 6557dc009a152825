import type { DocumentedFault, DocumentedRun, LastWriteOutcome } from "@/lib/cluster/presets/documented";
import type { Likelihood, MeasuredFault, StandardFault } from "@/lib/cluster/presets/reference-faults";
import { standardFaults } from "@/lib/cluster/presets/reference-faults";
import { formatCount } from "@/lib/protocol/format";
import {
  cities,
  type Expectation,
  type Range,
  type SystemFamily,
} from "@/lib/simulator/scenario/expected/expected";
import {
  type ConformanceOutcome,
  expectedLabOutcome,
  type MeasuredRun,
  type MeasuredSystem,
  negligibleOutage,
} from "@/lib/simulator/scenario/measured/measured";
import { blocks, code, escapeMarkdown, small, sourceList, table } from "./markdown";

const joinSentences = (parts: readonly string[]) => parts.filter((text) => text !== "").join(" ");

/** The expected result of each standard fault. Simulation tests check the model against the same data. */
export function expectedSection(expects: SystemFamily["expects"]): string {
  const rows = standardFaults.map((fault) => [
    faultLabels[fault],
    describeExpectation(expects[fault]),
    escapeMarkdown(expects[fault].why),
  ]);
  return blocks([
    "## Expected behaviour under faults",
    small(
      "Clients in five cities vote by incrementing one counter. A 14 s fault affects the first city, which is the primary if the system has one.",
    ),
    table(["Fault", "Expected result", "Why"], rows),
  ]);
}

const faultLabels: Readonly<Record<StandardFault, string>> = {
  calm: "None",
  crash: "The first site crashes",
  "cut off": "The first site is isolated",
  freeze: "The first site is paused",
  split: "The first two sites are partitioned from the other three",
  "lost link": "The link between the first two sites fails",
};

function describeExpectation({ served, downS, worstS, lost, stale }: Expectation): string {
  return joinSentences([
    `${formatRange(served)} of ${cities.length} cities are served.`,
    worstS[1] === 0
      ? ""
      : `Write downtime is ${formatRange(downS)} s cluster-wide and ${formatRange(worstS)} s in the worst-affected city.`,
    byLikelihood(lost, "Acknowledged votes are lost.", "Acknowledged votes may be lost."),
    byLikelihood(stale, "Some reads are stale.", "Some reads may be stale."),
  ]);
}

function formatRange([min, max]: Range): string {
  return min === max ? `${max}` : `${min} to ${max}`;
}

function byLikelihood(likelihood: Likelihood, certain: string, perhaps: string): string {
  return { yes: certain, perhaps, no: "" }[likelihood];
}

/** Compares the vendor's documentation with the lab's model. */
export function documentedSection(runs: readonly DocumentedRun[]): string {
  const rows = runs.map((run) => [
    documentedFaultLabels[run.fault],
    `${escapeMarkdown(run.text)} ${describeWrites(run)}`,
    documentedInLab(run),
  ]);
  return blocks([
    "## Documented behaviour",
    table(["Fault", "Real system", "In this lab"], rows),
    sourceList(runs.flatMap(({ sources }) => sources)),
  ]);
}

const documentedFaultLabels: Readonly<Record<DocumentedFault, string>> = {
  crash: "One site crashes",
  isolate: "One site is isolated",
  freeze: "One site is paused",
  alone: "All other sites crash",
};

const writeOutcomes: Readonly<Record<LastWriteOutcome, string>> = {
  saved: "succeed",
  refused: "are rejected",
  "no answer": "time out",
};

function describeWrites({ inside, world }: Pick<DocumentedRun, "inside" | "world">): string {
  return inside === world
    ? `All writes ${writeOutcomes[inside]}.`
    : `Writes from local clients ${writeOutcomes[inside]}; writes from other clients ${writeOutcomes[world]}.`;
}

function documentedInLab({ inside, world, inLab }: DocumentedRun): string {
  if (inLab === undefined) return "Same behaviour.";
  const { why, ...differs } = inLab;
  return `${describeWrites({ inside, world, ...differs })} ${escapeMarkdown(why)}`;
}

/** Compares measurements of the real system with the lab's model under the same fault schedule. */
export function measuredSection({ versions, date, timeout, runs }: MeasuredSystem): string {
  const missed = runs.some(({ real }) => real.read === "missed") ? ` ${readDescriptions.missed}` : "";
  const rows = runs.map((run) => [
    `${measuredFaultLabels[run.fault]}, for ${formatTimeouts(run.timeouts)}${run.setting === undefined ? "" : `<br>${code(run.setting.name)}`}`,
    `${describeRealRun(run.real)}${run.error === null ? "" : `<br>${code(run.error)}`}`,
    measuredInLab(run),
  ]);
  return blocks([
    "## Measured behaviour",
    small(
      `${escapeMarkdown(versions)}, ${date}. Times are multiples of the timeout ${code(`${timeout.name} ${timeout.value}`)}.${missed}`,
    ),
    table(["Fault", "Real system", "In this lab"], rows),
  ]);
}

const measuredFaultLabels: Readonly<Record<MeasuredFault, string>> = {
  crash: "The primary crashes",
  wipe: "The primary crashes and loses its data",
  isolate: "The primary is isolated",
  freeze: "The primary is paused",
  alone: "Both other sites crash",
  "cut, then crash": "The primary is isolated, then crashes",
};

/** Reported once per system: the read happens before the fault, so it is the same in every run. */
const readDescriptions: Readonly<Record<"found" | "missed", string>> = {
  found: "An acknowledged write is immediately visible on another site.",
  missed: "A read on another site immediately after an acknowledged write was stale.",
};

function describeRealRun(real: ConformanceOutcome): string {
  const { writer, lost, told, after } = describeRunFields(real);
  return joinSentences([writer, lost, told, after]);
}

/** Lists how the model differs from the measurement, and why. */
function measuredInLab(run: MeasuredRun): string {
  const { differs = {} } = run;
  const names = Object.keys(differs) as (keyof ConformanceOutcome)[];
  if (names.length === 0) return "Same behaviour.";
  const text = describeRunFields(expectedLabOutcome(run));
  const reasons = names.map((name) => escapeMarkdown(differs[name]?.why ?? ""));
  return [...new Set([...names.map((name) => text[name]), ...reasons])].join(" ");
}

function formatTimeouts(count: number): string {
  return formatCount(count, "timeout");
}

function describeRunFields({
  writer,
  wait,
  lost,
  told,
  after,
  read,
}: ConformanceOutcome): Readonly<Record<keyof ConformanceOutcome, string>> {
  const serving = {
    first:
      (wait ?? 0) <= negligibleOutage
        ? "The primary keeps accepting writes."
        : `The same primary accepts writes again after ${formatTimeouts(wait ?? 0)}.`,
    successor: `A new primary accepts writes after ${formatTimeouts(wait ?? 0)}.`,
    nobody: "Writes are unavailable until the fault ends.",
  }[writer];
  return {
    writer: serving,
    wait: serving,
    lost:
      lost === 0
        ? "No writes are lost."
        : `${lost} acknowledged ${lost === 1 ? "write is" : "writes are"} lost.`,
    told: {
      saved: "",
      refused: "Local writes on the original primary are rejected.",
      "no answer": "Local writes on the original primary time out.",
    }[told],
    after:
      after === null
        ? ""
        : {
            primary: "The original primary ends up as the primary.",
            replica: "The original primary rejoins as a replica.",
            apart: "The original primary does not rejoin.",
          }[after],
    read: read === null ? "" : readDescriptions[read],
  };
}
