/** Parses the fault events of a trace, whose `verb` and `fields` are untyped. */

import type { EventOf } from "../../../cluster/trace/outcomes";
import type { SiteId } from "../../../protocol/ids";
import { siteIdSchema } from "../../../protocol/ids";
import { noteIn } from "../../../protocol/note";
import type { TraceEvent } from "../../../protocol/trace";
import type { Verb, VerbOf } from "../../../protocol/verb";
import { parseRecordedVerb } from "../../../protocol/verb";

type Action =
  | Exclude<Verb, VerbOf<"op" | "heal">>
  /** A simulation may end by healing `only` some sites, and isolating the rest. */
  | { readonly do: "heal"; readonly only?: readonly SiteId[] }
  /** `other` is a command that neither breaks nor repairs anything. */
  | { readonly do: "reset" | "other" };

/** A fault, repair or operator command. An `accident` is physical, and a `reaction` is the system's own doing. */
export type Fault = Action & {
  /** When it took effect, which for a silent phone is seconds before it was recorded. */
  readonly atMs: number;
  readonly cause: EventOf<"fault">["cause"];
  readonly site: SiteId | null;
  /** The crash of a bot, whose disk went with the lab server. */
  readonly isServerRestart?: true;
  /** A crash that the teacher ordered. Students stop their own sites too, and a newcomer's empty disk is also a crash. */
  readonly isOrdered?: true;
};

export function parseFault(verb: string, fields: unknown, atMs: number, cause: Fault["cause"]): Fault {
  const given: Record<string, unknown> = Object(fields);
  const site = siteIdSchema.safeParse(given.site).data ?? null;
  const common = {
    atMs: typeof given.sinceMs === "number" ? given.sinceMs : atMs,
    cause,
    site,
    ...(given.isServerRestart === true && { isServerRestart: true as const }),
    ...(given.isOrdered === true && { isOrdered: true as const }),
  };
  if (verb === "heal" && Array.isArray(given.only)) return { ...common, do: verb, only: given.only };
  const action = parseRecordedVerb(verb, given);
  if (action !== undefined && action.do !== "op") return { ...common, ...action };
  return { ...common, do: verb === "reset" ? verb : "other" };
}

const parsed = new WeakMap<TraceEvent, Fault>();

/** Null for any other kind of event. */
export function faultIn(event: TraceEvent): Fault | null {
  if (event.kind !== "fault") return null;
  const fault = parsed.get(event) ?? parseFault(event.verb, event.fields, event.atMs, event.cause);
  parsed.set(event, fault);
  return fault;
}

/** The fault that a teacher or a lesson intended, whether the lab injected it or a student caused it on request. */
export function intendedFault(event: TraceEvent): Fault | null {
  if (event.kind === "fault") return event.cause === "planned" ? faultIn(event) : null;
  const note = noteIn(event);
  return note?.is === "by-hand" ? parseFault(note.verb, note, event.atMs, "planned") : null;
}

/** A phone that fell silent is known to have lost its process only when it restarts. */
export function endsProcess(fault: Fault | null): boolean {
  return fault?.do === "crash" || (fault?.do === "restart" && fault.cause === "accident");
}

/** The site whose disk the fault destroyed, or null. */
export function lostDiskOf(fault: Fault | null): SiteId | null {
  return fault?.do === "crash" && fault.disk === "lost" ? fault.site : null;
}

/** The fault as a scenario's timeline would have it. Null if a scenario cannot express it. */
export function verbOf(fault: Fault): Verb | null {
  return parseRecordedVerb(fault.do, fault) ?? null;
}
