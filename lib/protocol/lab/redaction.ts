import type { Json } from "../../kernel/json";
import { hash32 } from "../../kernel/random";

/** Identifies a text without repeating it, so that removing a line does not send it to every page. */
export function textId(text: string): string {
  return `${hash32(text, 1).toString(36)}-${hash32(text, 2).toString(36)}`;
}

/** Removing this id masks the `text` of every run whose `author` is the city, including what it types later. */
export function cityTextId(site: string): string {
  return `city:${site}`;
}

/**
 * Masks text that the teacher has removed. Replicas and stored traces keep the original, since deleting it would be a
 * write and change the measurements. Each text has its own placeholder, so sets keep their size.
 */
export type Redactor = {
  readonly text: (text: string) => string;
  /** Masks strings and member names anywhere in a stored value. */
  readonly value: (value: Json) => Json;
  /** Masks the user data inside operations, outcomes, events or results. The same input gives the same object. */
  readonly within: <T>(data: T) => T;
};

const dataFields = new Set(["key", "field", "value", "arg", "own", "lww", "crdt", "takenOut"]);
/** Outside an operation these hold site ids or messages. */
const operationFields = new Set(["from", "to", "text"]);
const messageFields = new Set(["why", "text"]);

export function createRedactor(removedIds: readonly string[]): Redactor {
  const placeholders = new Map(removedIds.map((id, index) => [id, `[removed ${index + 1}]`]));
  const cache = new WeakMap<object, unknown>();
  const text = (original: string) => placeholders.get(textId(original)) ?? original;

  function value(original: Json): Json {
    if (typeof original === "string") return text(original);
    if (typeof original !== "object" || original === null) return original;
    if (Array.isArray(original)) return original.map(value);
    return Object.fromEntries(Object.entries(original).map(([name, member]) => [text(name), value(member)]));
  }

  /** Messages quote keys. The greedy pass finds a key that itself contains quotes. */
  function message(original: string): string {
    const mask = (_: string, quoted: string) => `"${text(quoted)}"`;
    return original.replace(/"(.*)"/s, mask).replace(/"([^"]*)"/g, mask);
  }

  function field(owner: object, name: string, member: unknown): unknown {
    if (name === "text" && "author" in owner && typeof member === "string") {
      const isCityMasked = !("isOffered" in owner) && placeholders.has(cityTextId(String(owner.author)));
      const isMasked = isCityMasked || placeholders.has(textId(member));
      return isMasked ? member.replace(/\S/gu, "•") : member;
    }
    // In a text merge, `lww` and `crdt` hold runs rather than stored values.
    if ("winner" in owner && member instanceof Object && "runs" in member) return within(member);
    // In a traced write, `lww` is a stamp, in which only `value` is user data.
    if (name === "lww" && "f" in owner) return within(member);
    if (dataFields.has(name) || ("f" in owner && operationFields.has(name))) return value(member as Json);
    return messageFields.has(name) && typeof member === "string" ? message(member) : within(member);
  }

  function within<T>(data: T): T {
    if (placeholders.size === 0 || typeof data !== "object" || data === null) return data;
    if (Array.isArray(data)) return data.map(within) as T;
    if (!cache.has(data)) {
      const fields = Object.entries(data).map(([name, member]) => [name, field(data, name, member)]);
      cache.set(data, Object.fromEntries(fields));
    }
    return cache.get(data) as T;
  }

  return { text, value, within };
}
