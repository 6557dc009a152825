import { canonicalJson, type Json } from "../../kernel/json";
import { addToGroup, maxBy } from "../../kernel/lists";
import { type Contradiction, contradiction, type Finding, holds, noEvidence, violated } from "./finding";
import { describeForeignOp, type ForeignOp, placeOf, scopeOf } from "./model";
import { byKey } from "./record";

/**
 * Checks imported histories of sets, counters and queues, following Jepsen's checkers of the same names. Reads may be
 * stale, but nothing acknowledged may be lost and nothing unwritten may appear.
 */
type Rule = (ops: readonly ForeignOp[]) => Contradiction | null;

/** Applies a rule per key. Returns `no-evidence` unless some operation observed the state. */
function judge(
  ops: readonly ForeignOp[],
  isAnswer: (op: ForeignOp) => boolean,
  rule: Rule,
  text: string,
  without = "No completed operation observed the state.",
): Finding {
  if (!ops.some((op) => op.status === "ok" && isAnswer(op))) return noEvidence(without);
  for (const [key, own] of byKey(ops)) {
    const found = rule(own);
    if (found !== null) return violated(scopeOf(key), found.ops, found.text, ops.length);
  }
  return holds(text, ops.length);
}

const isRead = ({ f }: ForeignOp) => f === "read";
const isOkRead = (op: ForeignOp) => op.status === "ok" && isRead(op);

/**
 * `set-full`: the last read contains all that was acknowledged or seen before it, and reads contain only added
 * elements.
 */
export function checkSet(ops: readonly ForeignOp[]): Finding {
  return judge(
    ops,
    isRead,
    setRule,
    "The last read contains every acknowledged element, and no read contains an unexpected one.",
  );
}

function setRule(ops: readonly ForeignOp[]): Contradiction | null {
  const reads = ops.filter(isOkRead).map((op) => ({ op, members: membersOf(op.out) }));
  const changes = (f: string) => ops.filter((op) => op.f === f);
  const added = new Map<string, ForeignOp>();
  const refused = new Map(changes("add").map((op) => [canonicalJson(op.in), op]));
  for (const op of changes("add")) {
    const name = canonicalJson(op.in);
    if (op.status !== "fail" && op.call < (added.get(name)?.call ?? Number.POSITIVE_INFINITY))
      added.set(name, op);
  }
  for (const { op, members } of reads) {
    for (const member of members) {
      const source = added.get(member);
      if (source !== undefined && source.call <= op.ret) continue;
      const failed = source ?? refused.get(member);
      const why =
        failed === undefined
          ? "which nobody added"
          : `but ${describeForeignOp(failed)} ${source ? "came later" : "had failed"}`;
      return contradiction([failed?.id ?? op.id, op.id], `read (${placeOf(op)}) contains ${member}, ${why}.`);
    }
  }
  const last = maxBy(reads, ({ op }) => op.call);
  if (last === undefined) return null;
  const removed = new Set(
    changes("remove").flatMap((op) =>
      op.status === "fail" || op.call > last.op.ret ? [] : canonicalJson(op.in),
    ),
  );
  const isGone = (member: string) => !last.members.has(member) && !removed.has(member);
  const lost = changes("add").find(
    (op) => op.status === "ok" && op.ret < last.op.call && isGone(canonicalJson(op.in)),
  );
  if (lost !== undefined) {
    return contradiction(
      [lost.id, last.op.id],
      `${describeForeignOp(lost)} was acknowledged, but is missing from the last read (${placeOf(last.op)}).`,
    );
  }
  for (const { op, members } of reads.filter((read) => read.op.ret < last.op.call)) {
    const vanished = [...members].find(isGone);
    if (vanished === undefined) continue;
    return contradiction(
      [op.id, last.op.id],
      `read (${placeOf(op)}) contained ${vanished}, which is missing from the last read (${placeOf(last.op)}).`,
    );
  }
  return null;
}

/** An empty set is read as nil or as the absent-key sentinel. */
function membersOf(value: Json): ReadonlySet<string> {
  return new Set(Array.isArray(value) ? value.map(canonicalJson) : []);
}

/** `counter`: every read returns a sum that was possible during that read. */
export function checkCounter(ops: readonly ForeignOp[]): Finding {
  return judge(ops, isRead, counterRule, "Every read returned a total that was possible at that time.");
}

/** Up to this many pending additions, every subset is tried. Beyond that only the bounds are checked. */
const maxEnumeratedAdds = 10;

function counterRule(ops: readonly ForeignOp[]): Contradiction | null {
  const byCall = (a: ForeignOp, b: ForeignOp) => a.call - b.call;
  const additions = ops.filter((op) => op.f === "add" && op.status !== "fail").sort(byCall);
  let ackedSum = 0;
  let begun = 0;
  let open: readonly ForeignOp[] = [];
  for (const read of ops.filter(isOkRead).sort(byCall)) {
    const before = begun;
    while ((additions[begun]?.call ?? Number.POSITIVE_INFINITY) <= read.call) begun += 1;
    open = [...open, ...additions.slice(before, begun)].filter((op) => {
      if (op.ret >= read.call) return true;
      ackedSum += Number(op.in);
      return false;
    });
    let ended = begun;
    while ((additions[ended]?.call ?? Number.POSITIVE_INFINITY) <= read.ret) ended += 1;
    const during = additions.slice(begun, ended);
    const found = outOfRange(
      Number(read.out ?? 0),
      ackedSum,
      [...open, ...during].map((op) => Number(op.in)),
    );
    if (found !== null)
      return contradiction([read.id], `${describeForeignOp(read)}: the sum of the additions ${found}.`);
  }
  return null;
}

function outOfRange(value: number, ackedSum: number, open: readonly number[]): string | null {
  const min = open.reduce((sum, by) => sum + Math.min(by, 0), ackedSum);
  const max = open.reduce((sum, by) => sum + Math.max(by, 0), ackedSum);
  if (value >= min && value <= max && (open.length > maxEnumeratedAdds || sumsOf(ackedSum, open).has(value)))
    return null;
  if (min === max) return `was ${min}`;
  return value < min || value > max ? `was between ${min} and ${max}` : "cannot have had that value";
}

function sumsOf(ackedSum: number, open: readonly number[]): ReadonlySet<number> {
  const sums = new Set([ackedSum]);
  for (const by of open) for (const sum of [...sums]) sums.add(sum + by);
  return sums;
}

/** `queue`: every dequeued item was enqueued earlier, and is dequeued only once. */
export function checkQueue(ops: readonly ForeignOp[]): Finding {
  return judge(
    ops,
    isDequeue,
    queueRule,
    "Every dequeued item had been enqueued, and was dequeued only once.",
  );
}

const isDequeue = ({ f }: ForeignOp) => f === "dequeue" || f === "drain";

/** The items that an operation removed. A `drain` removes all that remain. */
function dequeuedBy(op: ForeignOp): readonly string[] {
  if (!isDequeue(op) || op.status !== "ok" || op.out === null) return [];
  return (op.f === "drain" && Array.isArray(op.out) ? op.out : [op.out]).map(canonicalJson);
}

function queueRule(ops: readonly ForeignOp[]): Contradiction | null {
  const put = new Map<string, ForeignOp[]>();
  for (const op of ops) {
    const member = canonicalJson(op.in);
    if (op.f === "enqueue" && op.status !== "fail") addToGroup(put, member, op);
  }
  const taken = new Map<string, ForeignOp[]>();
  for (const op of [...ops].sort((a, b) => a.ret - b.ret)) {
    for (const member of dequeuedBy(op)) {
      const before = taken.get(member) ?? [];
      const sources = (put.get(member) ?? []).filter(({ call }) => call <= op.ret);
      if (sources.length === 0)
        return contradiction(
          [op.id],
          `${describeForeignOp(op)} returned ${member}, which had not been enqueued.`,
        );
      if (sources.length <= before.length) {
        const again = before.at(-1) as ForeignOp;
        return contradiction(
          [again.id, op.id],
          `${describeForeignOp(op)} returned ${member}, which had already been dequeued: ${describeForeignOp(again)}.`,
        );
      }
      taken.set(member, [...before, op]);
    }
  }
  return null;
}

/** `total-queue`: every enqueued item is dequeued. A loss is provable only once the queue is seen empty. */
export function checkTotalQueue(ops: readonly ForeignOp[]): Finding {
  const isEmptied = (op: ForeignOp) => op.f === "drain" || (op.f === "dequeue" && op.out === null);
  const undrainedText = "The queue was never drained, so missing items may still be in it.";
  return judge(
    ops,
    isEmptied,
    (own) => lostIn(own, isEmptied),
    "Every enqueued item was dequeued.",
    undrainedText,
  );
}

function lostIn(ops: readonly ForeignOp[], isEmptied: (op: ForeignOp) => boolean): Contradiction | null {
  const emptied = ops.filter((op) => op.status === "ok" && isEmptied(op)).at(-1);
  if (emptied === undefined) return null;
  const taken = new Set(ops.flatMap(dequeuedBy));
  const lost = ops.filter(
    (op) =>
      op.f === "enqueue" && op.status === "ok" && op.ret < emptied.call && !taken.has(canonicalJson(op.in)),
  );
  // A dequeue without an answer may have taken one element, and a drain any number.
  const crashed = ops.filter((op) => isDequeue(op) && op.status === "info");
  const [first] = lost;
  if (first === undefined || lost.length <= crashed.length || crashed.some(({ f }) => f === "drain"))
    return null;
  const text = `${describeForeignOp(first)} was acknowledged but never dequeued, although the queue was drained (${placeOf(emptied)}).`;
  return contradiction([first.id, emptied.id], text);
}
