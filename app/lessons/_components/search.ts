/** Lower-case words without punctuation, and with one spelling for -ise and -ize. */
export function wordsOf(text: string): readonly string[] {
  return (
    text
      .toLowerCase()
      .replaceAll("iz", "is")
      .match(/[\p{L}\p{N}]+/gu) ?? []
  );
}

/** True if every word of the query is the beginning or the plural of a keyword. */
export function matchesQuery(keywords: readonly string[], query: string): boolean {
  return wordsOf(query).every((word) =>
    keywords.some((keyword) => keyword.startsWith(word) || `${keyword}s` === word),
  );
}
