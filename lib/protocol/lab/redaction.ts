import { canonicalJson, type Json } from "../../kernel/json";
import { hash32 } from "../../kernel/random";

/** Identifies a text without repeating it, so that removing a line does not send it to every page. */
export function textId(text: string): string {
  return `${hash32(text, 1).toString(36)}-${hash32(text, 2).toString(36)}`;
}

/** Removing this id masks the `text` of every run whose `author` is the city, including what it types later. */
export function cityTextId(site: string): string {
  return `city:${site}`;
}

/** Returns the text itself if the reader may see it, and otherwise a mask that no other text has. */
type Mask = (text: string) => string;

/** Masks only what the teacher has removed. It needs no secret, so a phone can apply it to its own data. */
export function removalMask(removedIds: readonly string[]): Mask {
  const masks = new Map(removedIds.map((id, index) => [id, `[removed ${index + 1}]`]));
  return (text) => (masks.size === 0 ? text : (masks.get(textId(text)) ?? text));
}

/**
 * Applies a mask wherever data holds students' text. Replicas and stored traces keep the original, since deleting it
 * would be a write and change the measurements.
 */
export type Redactor = {
  readonly text: (text: string) => string;
  /** Masks strings and member names anywhere in a stored value. */
  readonly value: (value: Json) => Json;
  /** Masks the user data inside operations, outcomes, events or results. The same input gives the same object. */
  readonly within: <T>(data: T) => T;
};

/**
 * What a field holds: a stored value, a value or a caption such as "add Tent", a run of typed text, a message that may
 * quote a key, or our own data.
 */
type Content = "value" | "caption" | "typed" | "message" | "structure";
type Fields = Readonly<Record<string, Content>>;

/** These names mean the same in every record, except those below. Any other field is structure. */
const usualFields: Fields = {
  key: "value",
  field: "value",
  value: "value",
  arg: "value",
  takenOut: "value",
  code: "value",
  why: "message",
  text: "message",
};

/** The records that use a name differently. Stored formats give them no type tag, so each is known by a field. */
const specialRecords: readonly { readonly is: (record: object) => boolean; readonly fields: Fields }[] = [
  // A run of typed text.
  {
    is: (record) => "author" in record && typeof Reflect.get(record, "text") === "string",
    fields: { text: "typed" },
  },
  // An operation, or its trace event.
  { is: (record) => "f" in record, fields: { from: "value", to: "value", text: "value" } },
  // A write in a diagram of versions.
  { is: (record) => "outcome" in record && "site" in record, fields: { value: "caption" } },
  // An application's merge rule, whose key and field are settings.
  { is: (record) => "rule" in record, fields: { key: "structure", field: "structure" } },
  // A key's value under three merge rules.
  { is: (record) => "own" in record, fields: { own: "value", lww: "value", crdt: "value" } },
];

function contentOf(record: object, name: string): Content {
  const special = specialRecords.find(({ is, fields }) => Object.hasOwn(fields, name) && is(record));
  return (
    special?.fields[name] ?? (Object.hasOwn(usualFields, name) ? usualFields[name] : undefined) ?? "structure"
  );
}

function sorted(values: readonly Json[]): Json[] {
  const named = values.map((value) => ({ value, name: canonicalJson(value) }));
  return named.sort((a, b) => Number(a.name > b.name) - Number(a.name < b.name)).map(({ value }) => value);
}

const areSame = (a: readonly Json[], b: readonly Json[]) => a.every((member, i) => member === b[i]);

/** `removedIds` names the cities whose typed words are masked, whatever `text` allows. */
export function createRedactor(removedIds: readonly string[], text = removalMask(removedIds)): Redactor {
  const cache = new WeakMap<object, unknown>();

  function value(original: Json): Json {
    if (typeof original === "string") return text(original);
    if (typeof original !== "object" || original === null) return original;
    if (Array.isArray(original)) return list(original);
    const members = Object.entries(original);
    const masked = members.map(([name, member]) => [text(name), value(member)] as const);
    return areSame(members.flat(), masked.flat()) ? original : Object.fromEntries(masked);
  }

  /**
   * A set is stored as a sorted list, so a checker expects its masks to be sorted too. The one other order whose masks
   * are sorted swaps with it, which keeps different lists different.
   */
  function list(original: readonly Json[]): Json {
    const masked = original.map(value);
    if (areSame(original, masked)) return original;
    const [inOrder, masksInOrder] = [sorted(original), sorted(masked)];
    if (areSame(original, inOrder)) return masksInOrder;
    return areSame(masked, masksInOrder) ? inOrder.map(value) : masked;
  }

  /** Messages quote keys. The greedy pass finds a key that itself contains quotes. */
  function message(original: string): string {
    const mask = (_: string, quoted: string) => `"${text(quoted)}"`;
    const masked = original.replace(/"(.*)"/s, mask);
    return masked === original ? original.replace(/"([^"]*)"/g, mask) : masked;
  }

  function caption(original: string): string {
    if (/^(reserve |[+-])\d+$/.test(original)) return original;
    const [, verb, element] = /^(add|remove) (.*)$/s.exec(original) ?? [];
    if (element === undefined) return text(original);
    // A put's value can read like a caption.
    const isVisible = text(original) === original && !removedIds.includes(textId(element));
    return isVisible ? original : `${verb} ${text(element)}`;
  }

  /** Neither the original sentence nor the words that the lesson offers are a city's own text. */
  function typed(run: object, original: string): string {
    const author = Reflect.get(run, "author");
    if (author === null || "isOffered" in run) return original;
    const isMasked = removedIds.includes(cityTextId(String(author))) || text(original) !== original;
    return isMasked ? original.replace(/\S/gu, "•") : original;
  }

  function field(record: object, name: string, member: unknown): unknown {
    const content = contentOf(record, name);
    if (content === "caption" && typeof member === "string") return caption(member);
    if (content === "value" || content === "caption") return value(member as Json);
    if (content === "structure" || typeof member !== "string") return within(member);
    return content === "typed" ? typed(record, member) : message(member);
  }

  function within<T>(data: T): T {
    if (typeof data !== "object" || data === null) return data;
    if (Array.isArray(data)) return data.map(within) as T;
    if (!cache.has(data)) {
      const fields = Object.entries(data).map(([name, member]) => [name, field(data, name, member)]);
      cache.set(data, Object.fromEntries(fields));
    }
    return cache.get(data) as T;
  }

  return { text, value, within };
}
