/** With the `u` flag a surrogate pair is one code point, so this matches only lone surrogates. */
const loneSurrogate = /[\ud800-\udfff]/u;

/**
 * True if no string in the value, keys included, contains a lone surrogate. UTF-8 cannot encode one, so the string
 * would change on its way to another site.
 */
export function isWellFormedText(value: unknown): boolean {
  if (typeof value === "string") return !loneSurrogate.test(value);
  if (value === null || typeof value !== "object") return true;
  if (Array.isArray(value)) return value.every(isWellFormedText);
  for (const name in value)
    if (!isWellFormedText(name) || !isWellFormedText(value[name as keyof typeof value])) return false;
  return true;
}

/** Replaces lone surrogates with U+FFFD, as a UTF-8 encoder does. */
export function toWellFormedText(text: string): string {
  return text.replace(/\p{Surrogate}/gu, "\ufffd");
}
