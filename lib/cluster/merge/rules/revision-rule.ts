import { err, type Result } from "../../../kernel/result";
import { describeWrite, formatCount } from "../../../protocol/format";
import type { WriteOperation } from "../../../protocol/operation";
import type { Revision, TypedValue } from "../../../protocol/site/replicated-op";
import { leafOf } from "../agreed";
import type { Receipts } from "../receipts";
import type { ShownValue } from "../rule-view";
import { applyWrite, type Refusal, resolvedCounterOf } from "../typed-value";
import { hasSeen } from "../write";
import { valueUnder } from "./lww-value";
import {
  compareLeaves,
  createRevisionTree,
  type Leaf,
  type LeafChange,
  placeOf,
  revisionOf,
} from "./revision-tree";
import { absentFrom, type Rule, type RuleHost } from "./rule";
import { type Context, liveSiblings, siblingIdsOf } from "./siblings";

/** The winning revision's value, with the other branches as conflicts. */
function showTree(leaves: readonly Leaf[]): ShownValue {
  const [winner] = leaves;
  if (winner === undefined) return { value: null, type: null, version: null };
  const { value, write } = winner;
  const version = write.opId;
  const shown = { value: value?.value ?? null, type: value?.type ?? null, version };
  if (leaves.length === 1) return shown;
  const conflicts = losingLeaves(leaves).flatMap((leaf) => (leaf.value === null ? [] : [leaf.value.value]));
  return {
    ...shown,
    ...siblingIdsOf(leaves),
    ...(conflicts.length > 0 && { conflicts }),
  };
}

/** A key with this many branches rejects edits until it is resolved. */
const maxLeaves = 100;

/**
 * Plans an edit of the winning revision. A session whose context misses the current winner gets an update conflict
 * (CouchDB's 409). A session with no context edits the winner, like a client that fetches the revision first.
 * `agreedResult` is the shared result for an agreed key.
 */
function planRevision(
  leaves: readonly Leaf[],
  op: WriteOperation,
  context: Context,
  agreedResult: Result<TypedValue | null, Refusal> | null,
): Result<TypedValue | null, Refusal> {
  const [winner] = leaves;
  const replaces = op.f === "put" || op.f === "delete";
  if (winner !== undefined && replaces && context !== null && context !== "held") {
    // Seeded data (`seq` 0) counts as read by every session.
    const hasRead = winningLeaves(leaves).some(({ write: { stream, seq } }) => seq <= (context[stream] ?? 0));
    if (!hasRead) {
      const why = `"${op.key}" is now at revision ${nameOf(winner)}. Read it again before writing.`;
      return err({ error: "REVISION_CONFLICT", why, value: winner.value?.value ?? null });
    }
  }
  if (leaves.length >= maxLeaves && context !== "held") {
    const why = `The key "${op.key}" has ${leaves.length} conflicting branches. Resolve them before editing it.`;
    return err({ error: "TOO_MANY_SIBLINGS", why });
  }
  const resolved = context === "held" ? resolvedCounterOf(leaves, op) : null;
  return agreedResult ?? resolved ?? applyWrite(winner?.value ?? null, op);
}

/**
 * A write's new revision: its depth (`edits`), hash and parents (`upon`). The parent is the winner, or every leaf for
 * a manual resolution (context "held").
 */
function revise(leaves: readonly Leaf[], value: TypedValue | null, context: Context): Revision {
  const upon = context === "held" ? leaves : winningLeaves(leaves);
  const { edits, hash } = revisionOf(leaves[0], value);
  return { edits, hash, upon: upon.map(placeOf) };
}

/** True for non-idempotent operations, where two identical edits should count twice. */
export function isAdditive(f: string): boolean {
  return f === "increment" || f === "reserve" || f === "insert";
}

/** Issues receipts for the branches that a new revision resolves or conflicts with. */
function recordRevision(
  receipts: Receipts,
  { key, f }: Pick<WriteOperation, "key" | "f">,
  leaf: Leaf,
  { replaced, beside }: LeafChange,
): void {
  if (replaced.length <= 1 && beside.length === 0) return;
  const { write } = leaf;
  const note = { key, merge: "revision-tree", unseen: false } as const;
  const branches = new Set(replaced.map(({ hash }) => hash));
  for (const { write: settled } of branches.size > 1 ? replaced : []) {
    const all = branches.size === 2 ? "both" : `all ${branches.size}`;
    const why = `It was resolved by ${describeWrite(write.opId)}, which was based on ${all} branches.`;
    receipts.add({ ...note, op: settled.opId, outcome: "overwritten", by: write.opId, why });
  }
  // Weaker branches already have a receipt, and a key that a whole hall writes has a hundred of them.
  const isConcurrent = (other: Leaf) => !hasSeen(write.shadow, other.write);
  const strongest = beside.find(isConcurrent);
  for (const other of beside) {
    const isSameEdit = other.edits === leaf.edits && other.hash === leaf.hash && isConcurrent(other);
    if (other !== strongest && !isSameEdit) continue;
    const isAhead = compareLeaves(leaf, other) < 0;
    const [winner, loser] = isAhead ? [leaf, other] : [other, leaf];
    const by = winner.write.opId;
    if (winner.hash === loser.hash) {
      const shared = `It made the same edit to the same revision as ${describeWrite(by)}, so the two become one revision`;
      const lost = { outcome: "overwritten", unseen: true, why: `${shared} and count only once.` } as const;
      const merged = { outcome: "merged", why: `${shared}.` } as const;
      receipts.add({ ...note, op: loser.write.opId, by, ...(isAdditive(f) ? lost : merged) });
      continue;
    }
    receipts.add({ ...note, op: loser.write.opId, outcome: "sibling", by, why: describeLoss(winner, loser) });
    const why = `It is the winning revision, and ${describeWrite(loser.write.opId)} is kept as a conflict.`;
    receipts.add({ ...note, op: by, outcome: "kept", by: loser.write.opId, why });
  }
}

function describeLoss(winner: Leaf, loser: Leaf): string {
  const by = winner.write.opId;
  const tail = "It is kept as a conflict until it is resolved.";
  if (loser.value === null)
    return `It is a delete, so it loses to ${describeWrite(by)} on a live branch. ${tail}`;
  if (winner.edits > loser.edits)
    return `The branch of ${describeWrite(by)} has ${winner.edits} edits and this one has ${loser.edits}. The longer branch wins, regardless of time. ${tail}`;
  const edits = formatCount(winner.edits, "edit");
  return `Both branches have ${edits}, and ${describeWrite(by)} has the greater hash. ${tail}`;
}

/** The winner and any leaves with the same hash. */
function winningLeaves(leaves: readonly Leaf[]): readonly Leaf[] {
  return leaves.filter(({ hash }) => hash === leaves[0]?.hash);
}

function losingLeaves(leaves: readonly Leaf[]): readonly Leaf[] {
  const first = leaves.filter((leaf, i) => leaves.findIndex(({ hash }) => hash === leaf.hash) === i);
  return first.slice(1);
}

function nameOf({ edits, hash }: Leaf): string {
  return `${edits}-${hash}`;
}

const rule = "revision-tree";

/** The `revision-tree` merge rule (CouchDB): the longest branch wins and the others are kept as conflicts. */
export function createTreeRule(site: RuleHost): Rule {
  const { receipts } = site;
  const tree = createRevisionTree();
  /** A key's leaves, winner first. */
  const leavesAt = (key: string): readonly Leaf[] => {
    const agreed = site.agreed(key) ?? null;
    return agreed === null ? tree.leaves(key) : [leafOf(agreed)];
  };

  return {
    plan({ op, context }, shared) {
      const leaves = leavesAt(op.key);
      const result = planRevision(leaves, op, context, shared);
      return result.ok
        ? { result, carries: { revision: revise(leaves, result.value, context) } }
        : { result };
    },
    apply(op, write) {
      if (op.revision === undefined) return;
      const { edits, hash, upon } = op.revision;
      const leaf = { value: valueUnder(rule, op), write, edits, hash };
      const growth = tree.apply(op.op.key, leaf, upon);
      site.touch(rule, op.op.key);
      if (receipts !== null) recordRevision(receipts, op.op, leaf, growth);
    },
    adopt(key, agreed, knowledge) {
      tree.install({ key, come: agreed.covered, awaited: [], leaves: [leafOf(agreed)] }, knowledge);
      site.touch(rule, key);
    },
    show: (key) => showTree(tree.leaves(key)),
    version: (key) => tree.leaves(key)[0]?.write.opId ?? null,
    read: tree.come,
    unresolved: (key) => liveSiblings(tree.leaves(key)),
    holds: (key) => tree.leaves(key).length > 0,
    tombstonesOf: tree.tombstonesOf,
    purge(key) {
      tree.purge(key);
      site.touch(rule, key);
    },
    snapshots: {
      make: () => ({ tree: tree.copy() }),
      keysIn: (copy) => copy.tree,
      install(copy, knowledge) {
        for (const one of copy.tree) {
          tree.install(one, knowledge);
          site.touch(rule, one.key);
        }
      },
      drop(copy, agreed, knowledge) {
        for (const key of absentFrom(copy.tree, agreed, tree.keys())) {
          tree.install({ key, come: {}, awaited: [], leaves: [] }, knowledge);
          site.touch(rule, key);
        }
      },
    },
  };
}
