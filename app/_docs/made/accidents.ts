import {
  type Accident,
  accidents,
  cities,
  type Expectation,
  type Kind,
  type Likely,
  type Range,
} from "@/lib/scenario/expected/expected";
import { unnoticed } from "@/lib/scenario/measured/course";
import {
  type Course,
  inLabOf,
  type MeasuredFault,
  type MeasuredRun,
  type MeasuredSystem,
} from "@/lib/scenario/measured/measured";
import type { DocumentedFault, DocumentedRun, Told } from "@/lib/scenario/presets/documented";
import { blocks, code, folded, plain, small, table, written } from "./markdown";

const sentences = (parts: readonly string[]) => parts.filter((words) => words !== "").join(" ");

/** What somebody who knows the system expects of six accidents, and why; a test holds the miniature to it. */
export function expectedSheet(expects: Kind["expects"]): string {
  const rows = accidents.map((accident) => [
    accidentWords[accident],
    outcomeWords(expects[accident]),
    plain(expects[accident].why),
  ]);
  return folded(
    "Expected behaviour under faults",
    blocks([
      small(
        "Clients in five cities vote by incrementing one counter. A 14 s fault affects the first city, which is the primary if the system has one.",
      ),
      table(["Fault", "Expected result", "Why"], rows),
    ]),
  );
}

const accidentWords: Readonly<Record<Accident, string>> = {
  calm: "None",
  crash: "The first site crashes",
  "cut off": "The first city is isolated",
  freeze: "The first site is paused",
  split: "The first two cities are partitioned from the other three",
  "lost link": "The link between the first two cities fails",
};

function outcomeWords({ served, downS, worstS, lost, stale }: Expectation): string {
  return sentences([
    `${amount(served)} of ${cities.length} cities are served.`,
    worstS[1] === 0
      ? ""
      : `Write downtime is ${amount(downS)} s cluster-wide and ${amount(worstS)} s in the worst-affected city.`,
    likely(lost, "Acknowledged votes are lost.", "Acknowledged votes may be lost."),
    likely(stale, "Some reads are stale.", "Some reads may be stale."),
  ]);
}

function amount([least, most]: Range): string {
  return least === most ? `${most}` : `${least} to ${most}`;
}

function likely(how: Likely, surely: string, perhaps: string): string {
  return { yes: surely, perhaps, no: "" }[how];
}

/** What is written of the real system under the lab's own schedule, beside what its miniature does. */
export function documentedSheet(runs: readonly DocumentedRun[]): string {
  const rows = runs.map((run) => [
    documentedFaultWords[run.fault],
    `${plain(run.text)} ${toldWords(run)}`,
    documentedInLab(run),
  ]);
  return blocks([
    "### Documented behaviour",
    table(["Fault", "Real system", "In this lab"], rows),
    written(runs.flatMap(({ sources }) => sources)),
  ]);
}

const documentedFaultWords: Readonly<Record<DocumentedFault, string>> = {
  crash: "One site crashes",
  isolate: "One site is isolated",
  freeze: "One site is paused",
  alone: "All other sites crash",
};

const told: Readonly<Record<Told, string>> = {
  saved: "succeed",
  refused: "are rejected",
  "no answer": "time out",
};

function toldWords({ inside, world }: Pick<DocumentedRun, "inside" | "world">): string {
  return inside === world
    ? `All writes ${told[inside]}.`
    : `Writes from local clients ${told[inside]}; writes from other clients ${told[world]}.`;
}

/** "The same", or what differs and why. */
function documentedInLab({ inside, world, inLab }: DocumentedRun): string {
  if (inLab === undefined) return "Same behaviour.";
  const { why, ...differs } = inLab;
  return `${toldWords({ inside, world, ...differs })} ${plain(why)}`;
}

/** What the real system did under the lab's own schedule, beside what its miniature does. */
export function measuredSheet({ versions, date, timeout, runs }: MeasuredSystem): string {
  const missed = runs.some(({ real }) => real.read === "missed") ? ` ${readWords.missed}` : "";
  const rows = runs.map((run) => [
    `${measuredFaultWords[run.fault]}, for ${timeoutWords(run.timeouts)}${run.setting === undefined ? "" : `<br>${code(run.setting.name)}`}`,
    `${realWords(run.real)}${run.error === null ? "" : `<br>${code(run.error)}`}`,
    measuredInLab(run),
  ]);
  return blocks([
    "### Measured behaviour",
    small(
      `${plain(versions)}, ${date}. Times are multiples of the timeout ${code(`${timeout.name} ${timeout.value}`)}.${missed}`,
    ),
    table(["Fault", "Real system", "In this lab"], rows),
  ]);
}

const measuredFaultWords: Readonly<Record<MeasuredFault, string>> = {
  crash: "The primary crashes",
  wipe: "The primary crashes and loses its data",
  isolate: "The primary is isolated",
  freeze: "The primary is paused",
  alone: "Both other sites crash",
  "cut, then crash": "The primary is isolated, then crashes",
};

/** Said once for a system: it is the same in every run, since nothing is broken yet. */
const readWords: Readonly<Record<"found" | "missed", string>> = {
  found: "An acknowledged write is immediately visible on another site.",
  missed: "A read on another site immediately after an acknowledged write was stale.",
};

function realWords(real: Course): string {
  const { writer, lost, told, after } = courseWords(real);
  return sentences([writer, lost, told, after]);
}

/** "The same", or the differences, each with its reason. */
function measuredInLab(run: MeasuredRun): string {
  const { differs = {} } = run;
  const names = Object.keys(differs) as (keyof Course)[];
  if (names.length === 0) return "Same behaviour.";
  const words = courseWords(inLabOf(run));
  const reasons = names.map((name) => plain(differs[name]?.why ?? ""));
  return [...new Set([...names.map((name) => words[name]), ...reasons])].join(" ");
}

function timeoutWords(count: number): string {
  return count === 1 ? "1 timeout" : `${count} timeouts`;
}

function courseWords({
  writer,
  wait,
  lost,
  told,
  after,
  read,
}: Course): Readonly<Record<keyof Course, string>> {
  const serving = {
    first:
      (wait ?? 0) <= unnoticed
        ? "The primary keeps accepting writes."
        : `The same primary accepts writes again after ${timeoutWords(wait ?? 0)}.`,
    successor: `A new primary accepts writes after ${timeoutWords(wait ?? 0)}.`,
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
    read: read === null ? "" : readWords[read],
  };
}
