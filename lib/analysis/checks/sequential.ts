import { addToGroup, groupBy } from "../../kernel/lists";
import { comparePositions } from "../../protocol/position";
import { checkCausality } from "./causal";
import { type Finding, holds, unknown, violated } from "./finding";
import { searchInterleaving } from "./interleaving";
import { isReadModifyWrite } from "./model";
import { sessionOrderOf, topologicalOrder } from "./orders";
import { byKey, type CheckOp, type History, siblingsRead } from "./record";
import type { VersionOrder } from "./version-order";

/**
 * Sequential consistency (Lamport): one total order across all keys respects every session's order. It is non-local
 * and NP-complete even with unique versions, so cheap tests come first: linearizability implies it, a causal
 * convergence violation refutes it, and an acyclic graph over the cluster's version order proves it. Otherwise
 * interleavings are searched for up to `budget` steps.
 */
export function checkSequential(
  history: History,
  order: VersionOrder,
  linearizable: Finding,
  budget: number,
  causality = () => checkCausality(history),
): Finding {
  if (linearizable.verdict === "no-evidence") return linearizable;
  const siblings = siblingsRead(history);
  if (siblings !== null) return violated(`key ${siblings.key}`, siblings.ops, siblings.text, 0);
  const explained = "One order of all operations respects the order within every session.";
  if (linearizable.verdict === "holds" && !hasTouchingIntervals(history.ops))
    return holds(explained, linearizable.steps);
  const convergent = causality().convergence;
  const steps = linearizable.steps + convergent.steps;
  if (convergent.verdict === "violated") return { ...convergent, steps };
  const read = new Set(history.ops.filter((op) => op.isRead).map((op) => op.version));
  const isBlind = !history.ops.some(isReadModifyWrite);
  // If all writes are blind, unread writes with an unknown outcome can be dropped.
  const ops = history.ops.filter(
    (op) => !isBlind || op.ret !== Number.POSITIVE_INFINITY || read.has(op.version),
  );
  if (isBlind && isAcyclic(ops, order)) return holds(explained, steps);
  const end = searchInterleaving(ops, budget);
  const total = steps + end.steps;
  switch (end.verdict) {
    case "holds":
      return holds(explained, total);
    case "unknown":
      return unknown(
        "all",
        `The search over the interleavings ended after ${budget} steps without a result.`,
        total,
      );
    case "violated": {
      const text = `No interleaving of the sessions explains the results of ${end.stuck.join(", ")} together.`;
      return violated("all", end.stuck, text, total);
    }
  }
}

/**
 * True if a session made a call at the instant of its previous response. The two are concurrent in real time but
 * ordered in the session, so linearizability does not imply sequential consistency.
 */
function hasTouchingIntervals(ops: readonly CheckOp[]): boolean {
  const { before } = sessionOrderOf(ops);
  return ops.some(({ call }, i) => before(i).some((earlier) => ops[earlier]?.ret === call));
}

/**
 * True when session order, reads-from, one order of the versions of each key and what follows from it
 * (a read comes before the write that replaced what it saw) have no cycle. A cycle proves nothing:
 * another order of the versions might have none.
 */
function isAcyclic(ops: readonly CheckOp[], order: VersionOrder): boolean {
  const sessions = sessionOrderOf(ops);
  const indexOf = new Map(ops.map((op, i) => [op, i]));
  const extra = new Map<number, number[]>();
  const link = (cause: CheckOp, effect: CheckOp) =>
    addToGroup(extra, indexOf.get(effect) as number, indexOf.get(cause) as number);
  for (const on of byKey(ops).values()) linkVersions(on, order, link);
  const before = (op: number) => [...sessions.before(op), ...(extra.get(op) ?? [])];
  return topologicalOrder(ops.length, before).order !== null;
}

function linkVersions(
  ops: readonly CheckOp[],
  order: VersionOrder,
  link: (cause: CheckOp, effect: CheckOp) => void,
): void {
  const reads = ops.filter((op) => op.isRead);
  const readers = groupBy(reads, (op) => op.version);
  const writes = inOrder(
    ops.filter((op) => !op.isRead),
    order,
  );
  for (const reader of readers.get(null) ?? []) if (writes[0] !== undefined) link(reader, writes[0]);
  for (const [i, write] of writes.entries()) {
    const next = writes[i + 1];
    if (next !== undefined) link(write, next);
    for (const reader of readers.get(write.id) ?? []) {
      link(write, reader);
      if (next !== undefined) link(reader, next);
    }
  }
}

/** Log order if every write has a position, otherwise invocation order as a guess. */
function inOrder(writes: readonly CheckOp[], order: VersionOrder): readonly CheckOp[] {
  const placed = writes.flatMap((write) => {
    const place = order.placeOf(write.id);
    return place === null ? [] : [{ write, place }];
  });
  if (placed.length < writes.length) return writes;
  return placed.sort((a, b) => comparePositions(a.place, b.place)).map(({ write }) => write);
}
