import * as z from "zod/mini";
import type { Stops } from "@/lib/analysis/watch/stops";
import type { Json } from "@/lib/kernel/json";
import { capitalise } from "@/lib/protocol/format";
import { primaryTerm } from "@/lib/protocol/primary-term";
import type { Report, ReportOp } from "@/lib/protocol/report";
import type { Script } from "@/lib/simulator/playback/scripts";
import { groupStopsByKind } from "../space-time/stops";
import { shortValue } from "../ui/format";
import { proofsOf } from "./checks";
import { labelOnTimeline } from "./timeline-label";

export type NarrationLine = { readonly atMs: number; readonly text: string };

/** Describes the notable events of a completed run in time order, without repeated sentences. */
export function narrateRun(
  { timeline = [], expect = [], durationMs }: Script,
  stops: Stops,
  report: Report,
  cityOf: (site: string) => string,
): readonly NarrationLine[] {
  // Scripted operations are narrated. Background traffic is not.
  const scriptedSessions = new Set<string>(
    timeline.flatMap((action) => (action.do === "op" ? [action.session] : [])),
  );
  const backgroundSessions = new Set(
    // A session may be named after its site.
    report.ops
      .map(({ session }) => session)
      .filter((session) => !scriptedSessions.has(session) && !(session in report.final)),
  );
  // Scripted sessions have first names, which are lower case in scenario files.
  const nameOf = (id: string) => (backgroundSessions.has(id) ? "A client" : capitalise(cityOf(id)));
  const actionLines = timeline.flatMap((action): readonly NarrationLine[] => {
    const label = labelOnTimeline(action, nameOf);
    return label === null ? [] : [{ atMs: action.atMs, text: `${capitalise(label)}.` }];
  });
  const operationLines = report.ops.flatMap((op): readonly NarrationLine[] =>
    scriptedSessions.has(op.session)
      ? [{ atMs: op.retMs ?? op.callMs, text: describeOperation(op, nameOf) }]
      : [],
  );
  // Most runs violate several guarantees. Mention only those that the scenario expects to be violated.
  const expectedViolations = new Set(
    expect.flatMap((each) => ("check" in each && each.verdict === "violated" ? [each.check] : [])),
  );
  const proofs = proofsOf(report).filter(({ check }) => expectedViolations.has(check));
  const { losses, ...others } = groupStopsByKind(stops, proofs, nameOf, primaryTerm(report.config.mode));
  const lossLines = losses.map(({ atMs, caption }, i) => {
    const count = stops.losses[i]?.count ?? 1;
    return {
      atMs,
      text: [`${count} acknowledged ${count === 1 ? "write" : "writes"} lost.`, ...caption(null)].join(" "),
    };
  });
  const eventLines = Object.values(others).flatMap((each) =>
    each.map(({ atMs, caption }) => ({ atMs, text: caption(null).join(" ") })),
  );
  const end = expect.flatMap((each, i): readonly NarrationLine[] =>
    "everywhere" in each && report.expect[i]?.ok === true
      ? [{ atMs: durationMs, text: `Every site ends with ${each.key} = ${formatValue(each.everywhere)}.` }]
      : [],
  );
  const lines = [...actionLines, ...operationLines, ...eventLines, ...lossLines, ...end].sort(
    (a, b) => a.atMs - b.atMs,
  );
  const first = new Map(lines.toReversed().map((line) => [line.text, line]));
  return lines.filter((line) => first.get(line.text) === line);
}

const statusLabels = { ok: "acknowledged", fail: "rejected", unknown: "timed out" } as const;

function describeOperation(
  { session, f, key, arg, value, status, servedBy }: ReportOp,
  nameOf: (site: string) => string,
): string {
  const where = servedBy === null ? "" : ` in ${nameOf(servedBy)}`;
  if (f === "get")
    return `${nameOf(session)} reads ${key}${where}: ${status === "ok" ? formatValue(value) : statusLabels[status]}.`;
  const what =
    f === "put"
      ? `writes ${key} = ${formatValue(arg)}`
      : f === "delete"
        ? `deletes ${key}`
        : `changes ${key}`;
  return `${nameOf(session)} ${what}${where}: ${statusLabels[status]}.`;
}

const siblingsSchema = z.object({ siblings: z.array(z.json()) });

/** Formats a value as prose, without JSON punctuation. */
function formatValue(value: Json | undefined): string {
  const several = siblingsSchema.safeParse(value);
  if (several.success) return several.data.siblings.map(formatValue).join(" alongside ");
  if (Array.isArray(value)) return value.map(formatValue).join(" and ") || "nothing";
  if (typeof value !== "object" || value === null) return shortValue(value, 40);
  return Object.entries(value)
    .map(([name, each]) => `${name} ${formatValue(each)}`)
    .join(", ");
}
