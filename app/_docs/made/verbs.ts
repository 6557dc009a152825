import * as z from "zod/mini";
import { faultOf } from "@/lib/faults/all";
import type { FaultName } from "@/lib/faults/fault";
import { type CommandVerb, commandVerbSchema } from "@/lib/protocol/lab/command";
import { code, table } from "./markdown";

/** What verbs do that break and mend nothing; a fault says so itself. Their fields are read from the schema. */
const others: Readonly<Record<Exclude<CommandVerb["do"], FaultName>, string>> = {
  op: 'One operation, answered with its result. `site` is whose client asks; "route" is a client of the world, who lives in the city `home`.',
  promote: "An operator makes this site the primary.",
  failback: "An operator gives the lead back to this site.",
  rejoin: "An operator lets this site take its place as a replica again.",
  resolve: "Somebody settles a key: `value` replaces all that the site holds of it.",
  configure: "Changes the cluster while it runs: single axes, or a whole preset.",
  traffic: "So many operations a second of the world's clients, as shares of writes and reads. 0 is none.",
  phase: "A name for what the class is doing, for whoever reads the state of the lab.",
  freeze: "Every site refuses operations, and the world's clients rest.",
  unfreeze: "The class can go on.",
  reset: "Data and faults are gone. The class stays.",
  lock: "Nobody new can join.",
  unlock: "Whoever comes can join again.",
  kick: "The seat of this city is free for somebody else.",
  repair: "Everything that was broken is whole: links, clocks, disks and pauses, and crashed sites start.",
  addBots: "So many more cities, run by the server.",
  next: "A lesson's next step, whatever it is.",
  back: "The lesson's step before this one.",
  takeaway: "Shows the act's takeaway in place of its result, or the result again.",
  skip: "Past the rest of a lesson's act.",
  act: "To a step of any act of the lesson, its first where none is named.",
  choose: "The merge function that the class runs, where it has written one: `code` is its text.",
  stop: "The lesson's clock stands still: nothing breaks or heals by itself.",
  go: "The lesson's clock goes on.",
};

function meaningOf(verb: CommandVerb["do"]): string {
  return verb in others ? others[verb as keyof typeof others] : faultOf(verb as FaultName).means;
}

/** What of JSON Schema is read here. */
type Field = {
  readonly default?: unknown;
  readonly enum?: readonly string[];
  readonly minimum?: number;
  readonly maximum?: number;
};
type Fields = {
  readonly properties: Readonly<Record<string, Field>> & {
    readonly do: { readonly const: CommandVerb["do"] };
  };
  readonly required: readonly string[];
};

/** Every verb that a console, a script or a scenario may use. */
export function verbTable(): string {
  const verbs = commandVerbSchema.def.options.map(
    (option) => z.toJSONSchema(option, { io: "input", unrepresentable: "any" }) as unknown as Fields,
  );
  const rows = verbs.map(({ properties: { do: verb, ...fields }, required }) => [
    code(verb.const),
    meaningOf(verb.const),
    Object.entries(fields)
      .map(([name, field]) => `${code(required.includes(name) ? name : `${name}?`)}${valuesOf(field)}`)
      .join(", "),
  ]);
  return table(["Verb", "What it does", "Fields"], rows);
}

/** The choices that there are, the one that is meant first where nobody says. */
function valuesOf({ enum: names, minimum, maximum }: Field): string {
  if (names !== undefined) return ` (${names.map((name) => `"${name}"`).join(", ")})`;
  return minimum === undefined || maximum === undefined ? "" : ` (${minimum} to ${maximum})`;
}
