import * as z from "zod/mini";
import type { Stops } from "@/lib/history/space-time/losses";
import type { Json } from "@/lib/kernel/json";
import { primaryTerm } from "@/lib/protocol/primary-term";
import type { Report, ReportOp } from "@/lib/protocol/report";
import { capital } from "@/lib/protocol/words";
import type { Script } from "@/lib/tools/solo/scripts";
import { stopsBySort } from "../_diagram/stops";
import { shortValue } from "../_kit/format";
import { proofsOf } from "./checks";
import { deedWords } from "./deed-words";

export type Told = { readonly atMs: number; readonly text: string };

/** Describes the notable events of a completed run in time order, without repeated sentences. */
export function tellingOf(
  { timeline = [], expect = [], durationMs }: Script,
  stops: Stops,
  report: Report,
  cityOf: (site: string) => string,
): readonly Told[] {
  // Scripted operations are narrated. Background traffic is not.
  const people = new Set<string>(timeline.flatMap((deed) => (deed.do === "op" ? [deed.session] : [])));
  const clients = new Set(report.ops.map(({ session }) => session).filter((session) => !people.has(session)));
  // Scripted sessions have first names, which are lower case in scenario files.
  const nameOf = (id: string) => (clients.has(id) ? "A client" : capital(cityOf(id)));
  const done = timeline.flatMap((deed): readonly Told[] => {
    const words = deedWords(deed, nameOf);
    return words === null ? [] : [{ atMs: deed.atMs, text: `${capital(words)}.` }];
  });
  const asked = report.ops.flatMap((op): readonly Told[] =>
    people.has(op.session) ? [{ atMs: op.retMs ?? op.callMs, text: operationWords(op, nameOf) }] : [],
  );
  // Most runs violate several guarantees. Mention only those that the scenario expects to be violated.
  const about = new Set(
    expect.flatMap((each) => ("check" in each && each.verdict === "violated" ? [each.check] : [])),
  );
  const proofs = proofsOf(report).filter(({ check }) => about.has(check));
  const { losses, ...others } = stopsBySort(stops, proofs, nameOf, primaryTerm(report.config.mode));
  const lost = losses.map(({ atMs, say }, i) => {
    const count = stops.losses[i]?.count ?? 1;
    return {
      atMs,
      text: [`${count} acknowledged ${count === 1 ? "write" : "writes"} lost.`, ...say(null)].join(" "),
    };
  });
  const seen = Object.values(others).flatMap((each) =>
    each.map(({ atMs, say }) => ({ atMs, text: say(null).join(" ") })),
  );
  const end = expect.flatMap((each, i): readonly Told[] =>
    "everywhere" in each && report.expect[i]?.ok === true
      ? [{ atMs: durationMs, text: `Every site ends with ${each.key} = ${shown(each.everywhere)}.` }]
      : [],
  );
  const telling = [...done, ...asked, ...seen, ...lost, ...end].sort((a, b) => a.atMs - b.atMs);
  const first = new Map(telling.toReversed().map((told) => [told.text, told]));
  return telling.filter((told) => first.get(told.text) === told);
}

const answers = { ok: "acknowledged", fail: "rejected", unknown: "timed out" } as const;

function operationWords(
  { session, f, key, arg, value, status, servedBy }: ReportOp,
  nameOf: (site: string) => string,
): string {
  const where = servedBy === null ? "" : ` in ${nameOf(servedBy)}`;
  if (f === "get")
    return `${nameOf(session)} reads ${key}${where}: ${status === "ok" ? shown(value) : answers[status]}.`;
  const what =
    f === "put" ? `writes ${key} = ${shown(arg)}` : f === "delete" ? `deletes ${key}` : `changes ${key}`;
  return `${nameOf(session)} ${what}${where}: ${answers[status]}.`;
}

const siblingsSchema = z.object({ siblings: z.array(z.json()) });

/** Formats a value as prose, without JSON punctuation. */
function shown(value: Json | undefined): string {
  const several = siblingsSchema.safeParse(value);
  if (several.success) return several.data.siblings.map(shown).join(" alongside ");
  if (Array.isArray(value)) return value.map(shown).join(" and ") || "nothing";
  if (typeof value !== "object" || value === null) return shortValue(value, 40);
  return Object.entries(value)
    .map(([name, each]) => `${name} ${shown(each)}`)
    .join(", ");
}
