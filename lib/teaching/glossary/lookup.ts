import { glossary } from "./glossary";
import type { Term } from "./term";

const normalise = (name: string) => name.trim().toLowerCase().replaceAll("-", " ");
const namesOf = ({ name, synonyms }: Term) => [name, ...synonyms];

const byName = new Map(
  glossary.flatMap((term) => namesOf(term).map((name) => [normalise(name), term] as const)),
);

/** Looks up a name or synonym, ignoring case and hyphens. */
export function findTerm(name: string): Term | undefined {
  return byName.get(normalise(name));
}

/** Longest first, so that "replication lag" wins over "replication". */
const alternatives = [...byName.keys()]
  .sort((a, b) => b.length - a.length)
  .map((name) => name.replaceAll(/[^\w ]/g, "\\$&").replaceAll(" ", "[ -]"));
const mention = new RegExp(`\\b(${alternatives.join("|")})s?\\b`, "gi");

type TextPart = { readonly text: string; readonly term?: Term };

/** Splits a text at the first mention of each term. Joined together, the parts are the text. */
export function splitAtTerms(text: string): readonly TextPart[] {
  const parts: TextPart[] = [];
  let end = 0;
  for (const { 0: whole, 1: name = "", index } of text.matchAll(mention)) {
    const term = findTerm(name);
    if (term === undefined || parts.some((part) => part.term === term)) continue;
    // An abbreviation counts only in capitals: "CAP", but not "cap".
    if (name !== name.toUpperCase() && namesOf(term).includes(name.toUpperCase())) continue;
    parts.push({ text: text.slice(end, index) }, { text: whole, term });
    end = index + whole.length;
  }
  return [...parts, { text: text.slice(end) }].filter((part) => part.text !== "");
}

/** Every name of the glossary terms that a text mentions. */
export function synonymsIn(text: string): readonly string[] {
  return splitAtTerms(text).flatMap(({ term }) => (term === undefined ? [] : [term.name, ...term.synonyms]));
}
