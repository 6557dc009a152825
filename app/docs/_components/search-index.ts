import MiniSearch from "minisearch";
import { stem } from "@/app/_shared/ui/word-search";
import { must } from "@/lib/kernel/assert";
import type { Section } from "./sections";
import { topicsByGroup } from "./topics";

/** The excerpt's odd-numbered parts are the words that matched. */
export type Hit = Section & { readonly excerpt: readonly string[] };
export type Search = (query: string) => { readonly hits: readonly Hit[]; readonly status: string };

const maxHits = 12;
const stopWords = new Set("a an and are can do does how i in is my of the to what why".split(" "));
/** The index has no stop words, so only the exact phrase tells "hand in" from "by hand". */
const phraseBoost = 20;

/** The reference and the systems' pages mention nearly every word, and would crowd out the guides. */
function weightOf(topic: string): number {
  const [page = ""] = topic.split("/");
  return page in topicsByGroup.Reference && page !== "glossary" ? 0.4 : 1;
}

/** Words have no punctuation, so a regular expression need not escape them. */
function wordsOf(text: string): string[] {
  const lowerCase = text.toLowerCase().replaceAll(/\w+n['’]t|cannot/g, "not");
  return lowerCase.match(/[\p{L}\p{N}_]+/gu) ?? [];
}

/** How `prose` most often divides these letters into words: "splitbrains" gives "split" and "brain". */
function usualSpelling(letters: string, prose: string): readonly string[] {
  const root = stem(letters);
  if (root.length < 4) return [];
  // Stemming can change the last letter.
  const pattern = new RegExp(`\\b${[...root].slice(0, -1).join(" ?")}\\w*`, "g");
  const uses = (prose.match(pattern) ?? []).map(wordsOf).filter((use) => stem(use.join("")) === root);
  return uses.sort((a, b) => a.length - b.length)[Math.floor(uses.length / 2)] ?? [];
}

/** Joins and splits the query's words as the manual does. */
function respell([word, ...rest]: readonly string[], prose: string): readonly string[] {
  if (word === undefined) return [];
  if (rest.length > 0 && usualSpelling(word + rest[0], prose).length === 1)
    return [word + rest[0], ...respell(rest.slice(1), prose)];
  const parts = usualSpelling(word, prose);
  // The joined form may also be the name of a field, such as `splitBrain`.
  const joined = parts.length < 2 || prose.includes(` ${word} `) ? [word] : [];
  return [...joined, ...(parts.length < 2 ? [] : parts), ...respell(rest, prose)];
}

export function createSearch(sections: readonly Section[]): Search {
  const sectionAt = (id: number) => must(sections[id], "an indexed section");
  const index = new MiniSearch({
    fields: ["page", "heading", "alias", "text"],
    tokenize: wordsOf,
    // The whole word is indexed too, because a half-typed one may be longer than the stem.
    processTerm: (word) => (stopWords.has(word) ? null : [...new Set([word, stem(word)])]),
  });
  // An explicit anchor is often another word for its section. A generated one only repeats the heading.
  index.addAll(
    sections.map((section, id) => ({ ...section, id, alias: section.anchor.replace(/^section-.*/, "") })),
  );
  const texts = sections.map(({ heading, text }) => ` ${wordsOf(`${heading} ${text}`).join(" ")} `);
  const prose = texts.join(".");
  const find = (words: readonly string[], allowsTypos = false, phrase: string | null = null) =>
    index.search(words.join(" "), {
      processTerm: stem,
      prefix: (term) => term.length > 2 || words.length === 1,
      // A short word is one letter away from many unrelated ones.
      fuzzy: (term) => allowsTypos && term.length > 4 && 0.25,
      boost: { heading: 4 },
      // Only what was typed may be completed: the stem of "cats" must not find "catch".
      boostDocument: (id: number, term) =>
        words.some((word) => term.startsWith(word) || term === stem(word) || (allowsTypos && word.length > 4))
          ? weightOf(sectionAt(id).topic) * (phrase && texts[id]?.includes(phrase) ? phraseBoost : 1)
          : 0,
    });
  return (query) => {
    const typed = respell(wordsOf(query), prose);
    const words = typed.filter((word) => !stopWords.has(word));
    const phrase = words.length < typed.length ? ` ${typed.join(" ")} ` : null;
    const missing = words.filter((word) => find([word]).length === 0);
    const hits = find(words, missing.length === words.length, phrase)
      .slice(0, maxHits)
      .map(({ id, terms }) => ({ ...sectionAt(id), excerpt: excerptOf(sectionAt(id).text, terms) }));
    if (hits.length === 0) return { hits, status: `No results for “${query}”. Try other words.` };
    if (missing.length > 0)
      return { hits, status: `No results for “${missing.join(" ")}”. Showing the closest matches.` };
    return { hits, status: hits.length === 1 ? "1 result" : `The best ${hits.length} results` };
  };
}

function excerptOf(text: string, terms: readonly string[]): readonly string[] {
  const forms = wordsOf(text).filter((word) => terms.includes(stem(word)));
  const pattern = new RegExp(`\\b(${[...terms, ...forms].join("|")})\\b`, "i");
  const start = text.lastIndexOf(" ", text.search(pattern) - 50) + 1;
  const end = text.indexOf(" ", start + 160);
  const excerpt = end === -1 ? text.slice(start) : `${text.slice(start, end)} …`;
  return (start === 0 ? excerpt : `… ${excerpt}`).split(pattern);
}
