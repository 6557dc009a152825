import { canonicalJson, type Json } from "../../../kernel/json";
import type { Write } from "./write";
import { fieldOf } from "./write-kind";

/** True when the final value shows what this write did, as far as the value itself can tell. */
export function isVisible(write: Write, version: string | null, value: Json): boolean {
  if (version === null) return false;
  const has = (element: Json) =>
    Array.isArray(value) && value.some((each) => canonicalJson(each) === canonicalJson(element));
  switch (write.f) {
    case "add":
      return has(write.arg);
    case "patch":
      return (
        canonicalJson(memberOf(value, fieldOf(write.arg))) === canonicalJson(memberOf(write.arg, "value"))
      );
    case "insert":
      return typeof value === "string" && isSubsequence(memberOf(write.arg, "text"), value);
    default:
      // An increment is in the sum, a removal or an erasure has removed what it saw.
      return true;
  }
}

/** Concurrent edits may split inserted text, but its characters must remain in order. */
function isSubsequence(text: Json, whole: string): boolean {
  let at = 0;
  for (const letter of String(text)) {
    const found = whole.indexOf(letter, at);
    if (found === -1) return false;
    at = found + 1;
  }
  return true;
}

export function memberOf(value: Json, name: string): Json {
  if (value === null || typeof value !== "object" || Array.isArray(value)) return null;
  return (value as { readonly [key: string]: Json })[name] ?? null;
}
