export type Term = {
  /** Also the term's anchor on the glossary page. */
  readonly id: string;
  readonly name: string;
  /** One sentence, short enough for the projector. */
  readonly definition: string;
  /** Abbreviations, other names and close relatives under which students will meet the concept. */
  readonly synonyms: readonly string[];
  /** A bundled run that shows the concept. */
  readonly example: { readonly scenario: string } | { readonly lesson: string; readonly act: string };
};

/** The query string that opens a term's example in `/solo`. */
export function exampleQuery({ example }: Term): string {
  return "scenario" in example
    ? `?scenario=${example.scenario}`
    : `?lesson=${example.lesson}&act=${example.act}`;
}
