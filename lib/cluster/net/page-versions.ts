/**
 * Relates the page's last-write-wins value to its Yjs text. The value records the Yjs id of each character, so edits
 * are repeated at the right place and losses are found exactly, without a diff. Each pass is linear in the page.
 */
import * as Y from "yjs";
import { limits } from "../../protocol/limits";

/** `spans` lists the characters' ids as ranges. A value that would need too many has none. */
export type LwwValue = {
  readonly text: string;
  readonly spans?: readonly (readonly [firstId: number, length: number])[] | undefined;
};

/** Consecutive characters on one line, typed at the site with this index. */
export type PageRun = {
  readonly text: string;
  readonly siteIndex: number | null;
  readonly isDropped: boolean;
};

/** `lww` also has the runs that it dropped, where they would have been. */
export type PageVersions = { readonly crdt: readonly PageRun[]; readonly lww: readonly PageRun[] };

/** A UTF-16 unit. Its id packs the Yjs client and clock, and is negative if they are unknown. */
type Char = { readonly id: number; readonly unit: string };

/** The author of the text that a page starts with. No site has this id, since incarnations count from 1. */
export const openingClientId = 0;

const clocksPerClient = 2 ** 32;
const yjsClient = (id: number) => Math.floor(id / clocksPerClient);
const firstCharId = ({ id }: Y.Item) => id.client * clocksPerClient + id.clock;
const joinChars = (chars: readonly Char[]) => chars.map(({ unit }) => unit).join("");

/** In document order, with tombstones. */
function listItems(text: Y.Text): Y.Item[] {
  return Y.getTypeChildren(text);
}

function toChars(item: Y.Item): Char[] {
  if (!(item.content instanceof Y.ContentString)) return [];
  return item.content.str.split("").map((unit, i) => ({ id: firstCharId(item) + i, unit }));
}

const range = (first: number, length: number) => Array.from({ length }, (_, i) => first + i);

function decode({ text, spans }: LwwValue, page: readonly Char[]): Char[] {
  const ids = spans?.flatMap(([first, length]) => range(first, length)) ?? idsByLine(text, page);
  return text.split("").map((unit, i) => ({ unit, id: ids[i] ?? i - clocksPerClient }));
}

/** Recovers a value's ids by finding its lines on the page. */
function idsByLine(text: string, page: readonly Char[]): (number | undefined)[] {
  const pageText = joinChars(page);
  let from = 0;
  return (text.match(/[^\n]+|\n/g) ?? []).flatMap((line) => {
    const at = pageText.indexOf(line, from);
    if (at >= 0) from = at + line.length;
    return range(at, line.length).map((i) => (at < 0 ? undefined : page[i]?.id));
  });
}

function encode(chars: readonly Char[]): LwwValue {
  const spans: [number, number][] = [];
  for (const { id } of chars) {
    const last = spans.at(-1);
    if (last !== undefined && last[0] + last[1] === id) last[1] += 1;
    else spans.push([id, 1]);
  }
  return { text: joinChars(chars), spans: spans.length <= limits.pageSpans ? spans : undefined };
}

/** Puts each of the page's `added` characters after the nearest one on its left that `value` has. */
function weave(value: readonly Char[], page: readonly Char[], added: ReadonlySet<number>): Char[] {
  const start: Char[] = [];
  const followers = new Map(value.map(({ id }): [number, Char[]] => [id, []]));
  let current = start;
  for (const char of page) {
    if (added.has(char.id)) current.push(char);
    else current = followers.get(char.id) ?? current;
  }
  return [...start, ...value.flatMap((char) => [char, ...(followers.get(char.id) ?? [])])];
}

const toIdSet = (chars: readonly Char[]) => new Set(chars.map(({ id }) => id));

/** Repeats a local edit on the value. Call it from the text's observer, while deleted items still have content. */
export function mirrorEdit(event: Y.YTextEvent, value: LwwValue): LwwValue {
  const items = listItems(event.target).filter((item) => !item.deleted || event.deletes(item));
  const charsWhere = (test: (item: Y.Item) => boolean) => items.filter(test).flatMap(toChars);
  const before = charsWhere((item) => !event.adds(item));
  const added = toIdSet(charsWhere((item) => event.adds(item)));
  const removed = toIdSet(charsWhere((item) => item.deleted));
  // The value may hold text that the editor no longer shows. Replacing the whole page removes that too.
  const isReplaced = removed.size > 0 && before.every(({ id }) => removed.has(id));
  const woven = weave(isReplaced ? [] : decode(value, before), items.flatMap(toChars), added);
  return encode(woven.filter(({ id }) => !removed.has(id)));
}

function groupIntoRuns(chars: readonly Char[], dropped: ReadonlySet<number>): PageRun[] {
  const runs: { text: string; siteIndex: number | null; isDropped: boolean }[] = [];
  for (const { id, unit } of chars) {
    const siteIndex = yjsClient(id) <= openingClientId ? null : yjsClient(id) % limits.sitesPerPod;
    const isDropped = dropped.has(id);
    const last = runs.at(-1);
    if (last?.siteIndex === siteIndex && last.isDropped === isDropped && unit !== "\n") last.text += unit;
    else runs.push({ text: unit, siteIndex, isDropped });
  }
  return runs;
}

export type PageComparer = {
  /**
   * A site sends its value only when its student pauses, so a character counts as dropped only once its author has
   * typed nothing between two calls of this. Returns whether any more characters now count.
   */
  readonly settle: () => boolean;
  readonly compare: (value: LwwValue) => PageVersions;
  /** Characters inserted plus characters deleted, which grows with every edit received. */
  readonly progress: () => number;
};

export function createPageComparer(doc: Y.Doc, text: Y.Text): PageComparer {
  const clocks = () => Y.decodeStateVector(Y.encodeStateVector(doc));
  const settled = new Map<number, number>();
  let previous = clocks();
  const isSettled = (id: number) => id % clocksPerClient < (settled.get(yjsClient(id)) ?? 0);
  return {
    settle() {
      const current = clocks();
      const paused = [...current].filter(
        ([client, clock]) => previous.get(client) === clock && settled.get(client) !== clock,
      );
      for (const [client, clock] of paused) settled.set(client, clock);
      previous = current;
      return paused.length > 0;
    },
    compare(value) {
      const page = listItems(text).flatMap((item) => (item.deleted ? [] : toChars(item)));
      const kept = decode(value, page);
      const keptIds = toIdSet(kept);
      const dropped = toIdSet(page.filter(({ id }) => !keptIds.has(id) && isSettled(id)));
      return { crdt: groupIntoRuns(page, dropped), lww: groupIntoRuns(weave(kept, page, dropped), dropped) };
    },
    progress: () => listItems(text).reduce((sum, item) => sum + item.length * (item.deleted ? 2 : 1), 0),
  };
}
