import { compareLww } from "../../../cluster/merge/rules/lww";
import { authorOf, compareLwwHlc } from "../../../cluster/merge/write";
import type { Arrival } from "../../../cluster/trace/outcomes";
import type { Write } from "./write";

/** The fields of a traced write that decide a conflict under last-write-wins. */
export type Ranked = Pick<Write, "f" | "wallMs" | "dot" | "lww">;

export function rankedIn({ f, wallMs, lww, stream, site, position }: Arrival): Ranked {
  return { f, wallMs, lww, dot: { stream: stream ?? site, seq: position.lsn } };
}

/** Compares two traced writes with the engine's own comparator. Positive if `a` wins. */
export function byLwwOrder(a: Ranked, b: Ranked): number {
  return compareLww(a.lww?.order ?? "time")(sideOf(a), sideOf(b));
}

/** The same under `lww-hlc`, in which a write follows every write that it has seen. */
export const byHlcOrder = (a: Ranked, b: Ranked) => compareLwwHlc(sideOf(a).write, sideOf(b).write);

function sideOf({ f, wallMs, dot, lww }: Ranked) {
  const { stream = "", seq = 0 } = dot ?? {};
  const { edits = 0, hlc = { l: wallMs, c: 0 }, value = f === "delete" ? null : "" } = lww ?? {};
  return { value, write: { wallMs, hlc, edits, site: authorOf(stream), stream, seq } };
}
