const nonLatinLetter = /(?!\p{Script=Latin})[\p{L}\p{M}]/u;

/**
 * The character that a key press means as a shortcut, in lower case. Latin layouts such as Dvorak and AZERTY move the
 * letters, so what they type counts. A layout in another script cannot type them, so the key's position counts.
 */
export function shortcutOf({ key, code }: Pick<KeyboardEvent, "key" | "code">): string {
  if (!nonLatinLetter.test(key)) return key.toLowerCase();
  return code === "Period" ? "." : code.replace(/^Key/, "").toLowerCase();
}
