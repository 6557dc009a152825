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

/** What a field holds: a stored value, text that a student typed, a message that may quote a key, or our own data. */
type Content = "value" | "typed" | "message" | "structure";
type Fields = Readonly<Record<string, Content>>;

/** These names mean the same in every record, except those below. Any other field is structure. */
const usualFields: Fields = {
  key: "value",
  field: "value",
  value: "value",
  arg: "value",
  own: "value",
  lww: "value",
  crdt: "value",
  takenOut: "value",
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
  // An operation, or its trace event, whose `lww` is a stamp.
  { is: (record) => "f" in record, fields: { from: "value", to: "value", text: "value", lww: "structure" } },
  // A merged text: each rule's version is a list of runs.
  {
    is: (record) => "winner" in record && "runs" in Object(Reflect.get(record, "crdt")),
    fields: { lww: "structure", crdt: "structure" },
  },
];

function contentOf(record: object, name: string): Content {
  const special = specialRecords.find(({ is, fields }) => Object.hasOwn(fields, name) && is(record));
  return (
    special?.fields[name] ?? (Object.hasOwn(usualFields, name) ? usualFields[name] : undefined) ?? "structure"
  );
}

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

  /** The words that the lesson offers are not the city's own text. */
  function typed(run: object, original: string): string {
    const isCityMasked =
      !("isOffered" in run) && placeholders.has(cityTextId(String(Reflect.get(run, "author"))));
    return isCityMasked || placeholders.has(textId(original)) ? original.replace(/\S/gu, "•") : original;
  }

  function field(record: object, name: string, member: unknown): unknown {
    const content = contentOf(record, name);
    if (content === "value") return value(member as Json);
    if (content === "structure" || typeof member !== "string") return within(member);
    return content === "typed" ? typed(record, member) : message(member);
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
