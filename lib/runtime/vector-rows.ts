/**
 * A version vector names every site, which in a large pod is half of each write. Between tabs it travels by position
 * instead: one count for each built-in city, as in "3,,12". The order of `cities` is therefore part of the wire format.
 */

import { isContainer } from "../kernel/changes";
import { limits } from "../protocol/limits";
import type { SiteMessage } from "../protocol/site/message";
import type { Vector } from "../protocol/vector";
import { cities } from "../scenario/cities";

/** `rest` has the streams that are not named after a city, such as `lima#2`. */
type VectorRow = readonly [row: string, rest: Vector];
type Fields = Record<string, unknown>;

const positions = new Map<string, number>(cities.map(({ id }, index) => [id, index]));

/** Shorter vectors keep their names, which earlier releases can read too. */
function pack(vector: Vector): Vector | VectorRow {
  const entries = Object.entries(vector);
  if (entries.length <= limits.maxSitesWithAllLinks) return vector;
  const row: number[] = [];
  const rest: Vector = {};
  for (const [stream, count] of entries) {
    const position = positions.get(stream);
    if (position === undefined) rest[stream] = count;
    else row[position] = count;
  }
  return [row.join(), rest];
}

export function packVectors(message: SiteMessage): object {
  if (message.type === "digest") return { ...message, seen: pack(message.seen) };
  if (message.type !== "ops") return message;
  return { ...message, ops: message.ops.map((op) => ({ ...op, shadow: pack(op.shadow) })) };
}

function unpack(holder: unknown, field: string): void {
  const packed = isContainer(holder) && (holder as Fields)[field];
  if (!Array.isArray(packed) || typeof packed[0] !== "string" || !isContainer(packed[1])) return;
  const vector: Fields = { ...packed[1] };
  for (const [position, count] of packed[0].split(",", cities.length).entries())
    if (count !== "") vector[cities[position]?.id ?? ""] = Number(count);
  (holder as Fields)[field] = vector;
}

/** Restores the vectors of a freshly parsed envelope in place. Anything malformed is left for its schema to reject. */
export function unpackVectors(envelope: unknown): void {
  const message = isContainer(envelope) && (envelope as Fields).m;
  if (!isContainer(message)) return;
  const { type, ops } = message as Fields;
  if (type === "digest") unpack(message, "seen");
  if (type === "ops" && Array.isArray(ops)) for (const op of ops) unpack(op, "shadow");
}
