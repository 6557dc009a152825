/**
 * A version vector names every site, which in a large pod is half of each write. Between tabs it travels by position
 * instead: one count for each built-in city, as in "3,,12". The order of `cities` is therefore part of the wire format.
 *
 * In a lesson, streams are named like `mumbai#3`. A cell gives its suffix where that differs from the cell before, so
 * "4#3,7,2#" is `mumbai#3`, `frankfurt#3` and `virginia`.
 */

import { isContainer } from "../../kernel/changes";
import { limits } from "../../protocol/limits";
import type { SiteMessage } from "../../protocol/site/message";
import type { Vector } from "../../protocol/vector";
import { cities } from "../presets/cities";

/** `rest` has the streams that are not named after a city, and any further streams of one city. */
type VectorRow = readonly [row: string, rest: Vector];
type Fields = Record<string, unknown>;

const positions = new Map<string, number>(cities.map(({ id }, index) => [id, index]));
const streamPattern = /^([^#]+)(#\d{1,9})?$/;
const cellPattern = /^(\d+)(#\d{0,9})?$/;
const noSuffix = "#";
/** The vectors of an active-active write or a quorum version. */
const vectorFields = ["shadow", "context", "deps"] as const;
type Write = { readonly [field in (typeof vectorFields)[number]]?: Vector | undefined };

/** A short vector keeps its names, since its row would be mostly commas. */
function pack(vector: Vector): Vector | VectorRow {
  if (Object.keys(vector).length <= limits.maxSitesWithAllLinks) return vector;
  const cells: { readonly count: number; readonly suffix: string }[] = [];
  const rest: Vector = {};
  for (const [stream, count] of Object.entries(vector)) {
    const [, city = "", suffix = noSuffix] = streamPattern.exec(stream) ?? [];
    const position = positions.get(city);
    if (position === undefined || cells[position] !== undefined) rest[stream] = count;
    else cells[position] = { count, suffix };
  }
  let previous = noSuffix;
  const row = cells.map(({ count, suffix }) => {
    const cell = suffix === previous ? count : `${count}${suffix}`;
    previous = suffix;
    return cell;
  });
  return [row.join(), rest];
}

/** Returns `write` itself if all its vectors are short. */
function packWrite(write: Write): object {
  let packed = write as Fields;
  for (const field of vectorFields) {
    const row = write[field] && pack(write[field]);
    if (row !== write[field]) packed = { ...packed, [field]: row };
  }
  return packed;
}

export function packVectors(message: SiteMessage): object {
  if (message.type === "digest") return { ...message, seen: pack(message.seen) };
  if (message.type === "ops") return { ...message, ops: message.ops.map(packWrite) };
  return "versions" in message ? { ...message, versions: message.versions.map(packWrite) } : message;
}

function unpack(holder: unknown, field: string): void {
  const packed = isContainer(holder) && (holder as Fields)[field];
  if (!Array.isArray(packed) || typeof packed[0] !== "string" || !isContainer(packed[1])) return;
  const vector: Fields = { ...packed[1] };
  let suffix = "";
  for (const [position, cell] of packed[0].split(",", cities.length).entries()) {
    if (cell === "") continue;
    const [, count, given] = cellPattern.exec(cell) ?? [];
    if (given !== undefined) suffix = given === noSuffix ? "" : given;
    vector[`${cities[position]?.id}${suffix}`] = Number(count);
  }
  (holder as Fields)[field] = vector;
}

/** Restores the vectors of a freshly parsed envelope in place. Anything malformed is left for its schema to reject. */
export function unpackVectors(envelope: unknown): void {
  const message = isContainer(envelope) && (envelope as Fields).m;
  if (!isContainer(message)) return;
  unpack(message, "seen");
  const writes = (message as Fields).ops ?? (message as Fields).versions;
  if (Array.isArray(writes))
    for (const write of writes) for (const field of vectorFields) unpack(write, field);
}
