import * as Y from "yjs";
import { unreachable } from "../../../kernel/assert";
import { graphemeSpan } from "../../../kernel/characters";
import { canonicalJson, type Json } from "../../../kernel/json";
import { toWellFormedText } from "../../../kernel/well-formed-text";
import type { OpId } from "../../../protocol/ids";
import type { TextItem } from "../../../protocol/lab/sentence";
import type { WriteOperation } from "../../../protocol/operation";
import { type DataType, dataTypeSchema, type TypedValue } from "../../../protocol/site/replicated-op";
import { setOf } from "../typed-value";
import { createRows, elementName, elementOf, type Row } from "./crdt-guard";

/**
 * Layout of the data types in the Yjs document. Only root types are used, so two sites can create a key concurrently
 * (nested types would overwrite each other).
 * - `register`: one Y.Map, key → `[op id, value]`.
 * - `counter`: one Y.Map with a `Row` of PN-counter slots per key.
 * - `set`: likewise, with an entry per (element, adder), so a remove deletes only the adds it observed.
 * - `record`: likewise, field → `[op id, value]`.
 * - `text:<key>`: a Y.Text.
 * A delete removes only what its site had observed.
 */
export type Content = {
  readonly registers: Y.Map<unknown>;
  readonly counter: (key: string) => Row;
  readonly set: (key: string) => Row;
  readonly record: (key: string) => Row;
  readonly text: (key: string) => Y.Text;
  /** Reading must not create a text. */
  readonly hasText: (key: string) => boolean;
};

/** Accessors for a document's root types. */
export function openContent(doc: Y.Doc): Content {
  return {
    registers: doc.getMap("register"),
    counter: createRows(doc.getMap("counter")),
    set: createRows(doc.getMap("set")),
    record: createRows(doc.getMap("record")),
    text: (key) => doc.getText(`text:${key}`),
    hasText: (key) => doc.share.has(`text:${key}`),
  };
}

/** Precedence of types when a key was created concurrently with several. */
const types = dataTypeSchema.options;

/** The key's visible value, or null if it is absent. */
export function readTyped(content: Content, key: string): TypedValue | null {
  for (const type of types) {
    const value = readAs(content, type, key);
    if (value !== null) return value;
  }
  return null;
}

function readAs(content: Content, type: DataType, key: string): TypedValue | null {
  switch (type) {
    case "register": {
      const { registers } = content;
      return registers.has(key) ? { type, value: decodeEntry(registers.get(key)).value } : null;
    }
    case "counter": {
      const value = sumSlots(content.counter(key));
      return value === null ? null : { type, value };
    }
    case "set":
      return setOf(listElements(content.set(key)));
    case "record": {
      const row = content.record(key);
      const fields = row.keys().map((name) => [name, decodeEntry(row.get(name)).value]);
      return fields.length === 0 ? null : { type, value: Object.fromEntries(fields) };
    }
    case "text": {
      const value = content.hasText(key) ? content.text(key).toString() : "";
      return value === "" ? null : { type, value };
    }
    default:
      return unreachable(type);
  }
}

/** The key's visible type (`shows`) and text length in UTF-16 code units, enough to validate a text edit. */
export function textShape(
  content: Content,
  key: string,
): { readonly shows: DataType | null; readonly units: number } {
  const hiding = types.find((type) => type !== "text" && readAs(content, type, key) !== null);
  if (hiding !== undefined) return { shows: hiding, units: 0 };
  const units = content.hasText(key) ? content.text(key).length : 0;
  return { shows: units > 0 ? "text" : null, units };
}

/** Id of the write visible in a register or record field, or null. */
export function readAuthor({ registers, record }: Content, key: string, field: string | null): OpId | null {
  return decodeEntry(field === null ? registers.get(key) : record(key).get(field)).opId;
}

/** A counter's slot, with the sign and the part that no reset has cancelled, an element of a set, or an item of a text. */
export type StoredEntry = {
  readonly actor: number;
  readonly type: "counter" | "set" | "text";
  readonly value: Json;
  readonly item?: TextItem;
};

function listItems(text: Y.Text): readonly StoredEntry[] {
  const plain = ({ client, clock }: Y.ID) => ({ client, clock });
  return Y.getTypeChildren(text).flatMap(({ id, content, deleted, origin, rightOrigin }) => {
    if (deleted || !(content instanceof Y.ContentString)) return [];
    const item = {
      id: plain(id),
      text: content.str,
      left: origin && plain(origin),
      right: rightOrigin && plain(rightOrigin),
    };
    return { actor: id.client, type: "text", value: item.text, item };
  });
}

export function storedEntries({ counter, set, text, hasText }: Content, key: string): readonly StoredEntry[] {
  const slots = counter(key);
  const counts = slots
    .keys()
    .filter(isSlot)
    .map((name): StoredEntry => {
      const left = slotTotal(slots, name) - Math.max(0, highestResetTotal(slots, name));
      return { actor: Number(name.slice(1)), type: "counter", value: name.startsWith("-") ? -left : left };
    });
  const elements = set(key)
    .keys()
    .flatMap((name): StoredEntry | [] => {
      const value = elementOf(name);
      return value === undefined ? [] : { actor: Number(/\d+$/.exec(name)?.[0]), type: "set", value };
    });
  return [
    ...counts.filter(({ value }) => value !== 0),
    ...elements,
    ...(hasText(key) ? listItems(text(key)) : []),
  ];
}

/** Applies a write inside a transaction of `actor`. Text positions are clamped to the end. */
export function applyToDocument(content: Content, op: WriteOperation, opId: OpId, actor: number): void {
  switch (op.f) {
    case "put":
      content.registers.set(op.key, [opId, op.value]);
      return;
    case "cas":
      content.registers.set(op.key, [opId, op.to]);
      return;
    case "delete":
      clear(content, op.key, actor);
      return;
    case "increment":
      incrementSlot(content.counter(op.key), actor, op.by);
      return;
    case "reserve":
      reserve(content, op, opId, actor);
      return;
    case "add":
      content.set(op.key).set(elementName(canonicalJson(op.value), actor), true);
      return;
    case "remove":
      removeElement(content.set(op.key), canonicalJson(op.value));
      return;
    case "patch":
      content.record(op.key).set(op.field, [opId, op.value]);
      return;
    case "insert": {
      const text = content.text(op.key);
      // Yjs sends text as UTF-8, so a lone surrogate would differ between this site and the others.
      text.insert(expandToGraphemes(text, op.at, 0).from, toWellFormedText(op.text));
      return;
    }
    case "erase": {
      const text = content.text(op.key);
      const { from, to } = expandToGraphemes(text, op.at, op.length);
      text.delete(from, to - from);
      return;
    }
    default:
      unreachable(op);
  }
}

/** Expands a range to grapheme boundaries. Avoids reading the text for edits at its ends, the common case. */
function expandToGraphemes(text: Y.Text, at: number, length: number): ReturnType<typeof graphemeSpan> {
  const [from, to] = [Math.min(at, text.length), Math.min(at + length, text.length)];
  const isAtEdges = [from, to].every((place) => place === 0 || place === text.length);
  return isAtEdges ? { from, to } : graphemeSpan(text.toString(), at, length);
}

/** A decrement on a counter, or a read-modify-write on a register. */
function reserve(
  content: Content,
  { key, amount }: Extract<WriteOperation, { f: "reserve" }>,
  opId: OpId,
  actor: number,
): void {
  const shown = readTyped(content, key);
  if (shown?.type !== "register") incrementSlot(content.counter(key), actor, -amount);
  else content.registers.set(key, [opId, Number(shown.value) - amount]);
}

function clear(
  { registers, counter, set, record, text, hasText }: Content,
  key: string,
  actor: number,
): void {
  registers.delete(key);
  resetSlots(counter(key), actor);
  for (const row of [set(key), record(key)]) for (const name of row.keys()) row.delete(name);
  if (hasText(key)) text(key).delete(0, text(key).length);
}

function removeElement(set: Row, canonical: string): void {
  const start = elementName(canonical, "");
  for (const name of set.keys()) if (name.startsWith(start)) set.delete(name);
}

/** Decodes a stored register or field. */
function decodeEntry(entry: unknown): { readonly opId: OpId | null; readonly value: Json } {
  const [opId, value]: unknown[] = Array.isArray(entry) ? entry : [];
  if (typeof opId !== "string") return { opId: null, value: null };
  return { opId: opId as OpId, value: value as Json };
}

/** Includes an element once for each actor that added it. */
function listElements(set: Row): Json[] {
  const elements: Json[] = [];
  for (const name of set.keys()) {
    const element = elementOf(name);
    if (element !== undefined) elements.push(element);
  }
  return elements;
}

/** The writes that make an absent key hold this value. */
export function toWrites(key: string, typed: TypedValue): readonly WriteOperation[] {
  switch (typed.type) {
    case "register":
      return [{ f: "put", key, value: typed.value }];
    case "counter":
      return [{ f: "increment", key, by: typed.value }];
    case "set":
      return typed.value.map((value) => ({ f: "add", key, value }));
    case "record":
      return Object.entries(typed.value).map(([field, value]) => ({ f: "patch", key, field, value }));
    case "text":
      return [{ f: "insert", key, at: 0, text: typed.value }];
    default:
      return unreachable(typed);
  }
}

/** The part of a Y.Map that a counter needs. */
type Slots = {
  readonly get: (name: string) => unknown;
  readonly set: (name: string, total: number) => unknown;
  readonly keys: () => Iterable<string>;
};

/**
 * A PN-counter (Shapiro et al., 2011) with observed reset. Each actor owns two grow-only slots, `+actor` and
 * `-actor`, and the value is their signed sum. A reset stores the total it observed under `actor|slot`, so concurrent
 * increments survive exactly. Each slot has one writer and so never conflicts.
 */
function incrementSlot(slots: Slots, actor: number, by: number): void {
  if (by === 0 && sumSlots(slots) === null) {
    // A zero increment must still create the counter, even after a reset, so add and subtract one.
    incrementSlot(slots, actor, 1);
    incrementSlot(slots, actor, -1);
    return;
  }
  const name = by < 0 ? `-${actor}` : `+${actor}`;
  slots.set(name, slotTotal(slots, name) + (by < 0 ? -by : by));
}

/** Cancels every increment observed at this site. */
function resetSlots(slots: Slots, actor: number): void {
  for (const name of [...slots.keys()].filter(isSlot)) {
    const total = slotTotal(slots, name);
    if (total > highestResetTotal(slots, name)) slots.set(`${actor}|${name}`, total);
  }
}

/** The counter's value; null when it was never incremented, or not since it was reset. */
function sumSlots(slots: Slots): number | null {
  let sum: number | null = null;
  const names = [...slots.keys()];
  const hasResets = !names.every(isSlot);
  for (const name of names.filter(isSlot)) {
    const total = slotTotal(slots, name);
    const cleared = hasResets ? highestResetTotal(slots, name) : -1;
    if (total <= cleared) continue;
    const left = total - Math.max(0, cleared);
    sum = (sum ?? 0) + (name.startsWith("-") ? -left : left);
  }
  return sum;
}

function isSlot(name: string): boolean {
  return name.startsWith("+") || name.startsWith("-");
}

/** The highest total observed by any reset of the slot, or -1 if it was never reset. */
function highestResetTotal(slots: Slots, name: string): number {
  let cleared = -1;
  for (const reset of slots.keys()) {
    if (reset.endsWith(`|${name}`)) cleared = Math.max(cleared, slotTotal(slots, reset));
  }
  return cleared;
}

function slotTotal(slots: Slots, name: string): number {
  const total = slots.get(name);
  return Number.isSafeInteger(total) ? Math.max(0, total as number) : 0;
}
