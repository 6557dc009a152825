import { matchesSearch } from "@/app/_shared/ui/word-search";

/** Best match first: the whole query in one field counts for more than in all later ones. */
export function search<Entry extends { readonly fields: readonly string[] }>(
  entries: readonly Entry[],
  query: string,
): readonly Entry[] {
  const phrase = query.replaceAll(/[^\p{L}\p{N}]/gu, "");
  const scoreOf = ({ fields }: Entry) =>
    fields.reduce((score, field) => 2 * score + Number(matchesSearch(phrase, field)), 0);
  return entries
    .flatMap((entry) => (matchesSearch(query, ...entry.fields) ? { entry, score: scoreOf(entry) } : []))
    .sort((a, b) => b.score - a.score)
    .map(({ entry }) => entry);
}
