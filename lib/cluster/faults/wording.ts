import type { Verb, VerbOf } from "../../protocol/verb";

/** Everything that Faultline says about a verb. */
export type Wording<Name extends Verb["do"]> = {
  /** One or two sentences for the docs, in Markdown. */
  readonly description: string;
  /** Imperative label for a planned action, such as "Pause the primary". */
  readonly actionLabel: (verb: Planned<VerbOf<Name>>, name: PlaceNamer) => string;
  /** The action within a story, such as "the primary" and "pauses". */
  readonly clause: (verb: Planned<VerbOf<Name>>, name: PlaceNamer) => Clause;
  /** Says that it has happened, such as "Mumbai is paused". */
  readonly announcement: (verb: VerbOf<Name>, name: PlaceNamer) => string;
  /** Label for the timeline marker. Without it, the verb has no marker. */
  readonly timelineLabel?: (verb: VerbOf<Name>, name: PlaceNamer) => string;
};

/** The display name of a node or placeholder. */
export type PlaceNamer = (place: string) => string;
export type Clause = { readonly subject: string; readonly predicate: string };

/** A verb in a lesson, where placeholders such as `$leader` stand for cities. */
export type Planned<V> = V extends unknown
  ? {
      readonly [Field in keyof V]: Field extends "site" | "from" | "to"
        ? string
        : Field extends "groups"
          ? readonly (readonly string[])[]
          : V[Field];
    }
  : never;

export const isPlaceholder = (place: string) => place.startsWith("$");

/** A `clause` whose subject is the verb's site. `action` is a regular verb in the plural, such as "pause". */
export function siteClause(action: string, rest = "") {
  const singular = `${action}${/(sh|o)$/.test(action) ? "es" : "s"}`;
  return ({ site }: { readonly site: string }, name: PlaceNamer): Clause => ({
    subject: name(site),
    predicate: `${site === "$replicas" ? action : singular} ${rest}`.trim(),
  });
}
