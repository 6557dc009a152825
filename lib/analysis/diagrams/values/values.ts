/** Reads an act's cart, seats or scripted value from its trace. */

import type { Values } from "../../../protocol/lab/values";
import { authorOf, isBackground } from "../../../protocol/seat-name";
import type { Write } from "../../history/writes/write";
import { putsOf, registerVersionsOf } from "./register";
import { seatVersionsOf } from "./seats";
import { setVersionsOf } from "./set";
import type { ValueSources } from "./sources";

export type ValueSubject = Pick<Values, "key" | "shape">;

/** Each side needs a row. */
const maxSides = 3;

const isElement = ({ f, arg }: Write) => (f === "add" || f === "remove") && typeof arg === "string";

function subjectIn(writes: readonly Write[], sources: ValueSources): ValueSubject | undefined {
  const [first] = writes;
  if (first === undefined) return undefined;
  if (writes.every(({ f }) => f === "cas")) return { key: first.key, shape: "seats" };
  if (writes.some(({ key }) => key !== first.key)) return undefined;
  if (writes.every(isElement)) return { key: first.key, shape: "set" };
  const isScripted = writes.every(({ f, op }) => f === "put" && authorOf(op) === null);
  // A write is in the log before its client has an answer, but one that is too long to draw never gets a row.
  const isDrawable = putsOf(sources).length > 0 || sources.mechanisms.scriptedPuts.latest().length === 0;
  return isScripted && isDrawable ? { key: first.key, shape: "register" } : undefined;
}

/**
 * Null for other data, and under the rules whose outcome the trace does not reveal. `planned` stands in for the subject
 * until the first write.
 */
export function valuesOf(trackers: ValueSources, atMs: number, planned?: ValueSubject): Values | null {
  const { judge, isUncounted, divergence, mechanisms } = trackers;
  const { mode, rule } = mechanisms.view();
  const sources = { ...trackers, rule };
  const writes = judge
    .attempts()
    .filter(
      ({ op, author, discarded }) => author !== null && !discarded && !isUncounted(op) && !isBackground(op),
    );
  const subject = subjectIn(writes, sources) ?? (writes.length === 0 ? planned : undefined);
  if (subject === undefined || (divergence?.sides.length ?? 0) > maxSides) return null;
  const head = { kind: "values", atMs, ...subject, merge: rule } as const;
  if (subject.shape === "seats")
    return rule === "lww" || mode === "consensus" ? { ...head, ...seatVersionsOf(writes, sources) } : null;
  if (subject.shape === "register") return rule === "" ? null : { ...head, ...registerVersionsOf(sources) };
  // A merge function decides what a side holds as soon as two of its students write at once.
  const isKnown =
    rule === "app" ? writes.every(({ op }) => authorOf(op) === null) : rule === "lww" || rule === "crdt";
  return isKnown ? { ...head, ...setVersionsOf(writes, sources) } : null;
}
