import { covers } from "../../clock/vector";
import { canonicalJson } from "../../kernel/json";
import { err } from "../../kernel/result";
import type { AppRule } from "../../protocol/cluster";
import type { WriteOperation } from "../../protocol/operation";
import type { Version } from "../../protocol/site/merge-full-sync";
import type { ReplicatedOp, TypedValue } from "../../protocol/site/replicated-op";
import type { Vector } from "../../protocol/vector";
import { showAgreed } from "../agreed";
import { writeOf } from "../write";
import { deltasOf, describeAppRules, mergeByRules, programFor, rulesForKey } from "./app";
import { isTransfer } from "./bounded";
import { createDeltaSums } from "./delta-sums";
import { valueUnder } from "./lww-value";
import type { Plan, ProposedWrite, Rule, RuleHost } from "./rule";
import { createSiblingRule } from "./sibling-rule";
import { type Context, type Fold, liveSiblings, unfolded } from "./siblings";
import { createVersions } from "./versions";

/**
 * The `app` merge rule: stores values like `siblings` and resolves them on read with the application's rules. Those
 * are part of the cluster settings and may change at run time.
 */
export function createAppRule(site: RuleHost): Rule {
  let rules: readonly AppRule[] = [];
  let seenByAll: Vector = {};
  const sums = createDeltaSums();
  const versions = createVersions();
  /**
   * Keys whose last merge hit a sandbox limit. Receipts and the trace assume that the next one would too, or catching
   * up after a partition would run the function to its limit once per write. Reads and writes never assume it, so
   * replicas still agree.
   */
  const stalled = new Set<string>();

  const fold: Fold = (all, key) => {
    stalled.delete(key);
    const program = programFor(rules, key);
    if (program !== null && all.length > 1) {
      const merged = versions.show(key, program);
      if (!merged.ok && merged.error.isRunaway) stalled.add(key);
      return merged.ok ? merged : { fault: merged.error };
    }
    // A single value already reflects everything its writer had read, so there is nothing to merge.
    const value = liveSiblings(all).length > 1 ? mergeByRules(all, key, rules, sums.of) : null;
    return value === null ? unfolded : { value };
  };
  const siblings = createSiblingRule(site, "app", {
    fold,
    by: (key, all) =>
      !stalled.has(key) && "value" in fold(all, key) ? describeAppRules(rulesForKey(rules, key)) : null,
  });
  const announced = (key: string) => versions.within(key, seenByAll);
  const shown = (key: string) => {
    const agreed = site.agreed(key);
    return agreed ? showAgreed(agreed) : siblings.show(key);
  };

  /** The write's deltas for `sum` rules. */
  function deltasUnder({ op }: ProposedWrite, { result }: Plan): Partial<ReplicatedOp> {
    if (!result.ok || rules.length === 0) return {};
    const { type, value } = shown(op.key);
    const before = type === null ? null : ({ type, value } as TypedValue);
    const deltas = deltasOf(op, before, result.value, rules);
    return deltas === null ? {} : { deltas };
  }

  /** Records the write and its causal context if a custom function merges the key. */
  function recordVersion(op: ReplicatedOp): void {
    if (programFor(rules, op.op.key) !== null) versions.take(op.op.key, versionOf(op));
  }

  return {
    ...siblings,
    plan(request, agreedResult) {
      const { op, context, served } = request;
      if (served === "app" && isStaleContext(op, context, announced(op.key))) {
        const why = `"${op.key}" has changed since this session read it. Read it again before writing.`;
        return { result: err({ error: "REVISION_CONFLICT", why, value: shown(op.key).value }) };
      }
      const plan = siblings.plan(request, agreedResult);
      return { result: plan.result, carries: deltasUnder(request, plan) };
    },
    apply(op, write) {
      if (op.deltas !== undefined) sums.apply(op.op.key, write, op.deltas);
      recordVersion(op);
      siblings.apply(op, write);
      if (stalled.has(op.op.key) && siblings.map.get(op.op.key).length < 2) stalled.delete(op.op.key);
    },
    announced,
    unresolved: (key) =>
      "fault" in fold(siblings.map.get(key), key) ? liveSiblings(siblings.map.get(key)) : [],
    stalledWrites(key) {
      if (!stalled.has(key)) return null;
      const all = siblings.map.get(key);
      return liveSiblings(all).length > 1 ? all.map(({ write }) => write.opId) : [];
    },
    isPlain: ({ deltas }) => deltas === undefined,
    mayAgree: (key) => rulesForKey(rules, key).length === 0,
    holds: (key) => siblings.holds(key) || sums.has(key) || versions.has(key),
    // Summed keys are never purged, because the sum includes changes from before the delete.
    tombstonesOf: (key) => (sums.has(key) || versions.has(key) ? null : siblings.map.tombstonesOf(key)),
    snapshots: {
      ...siblings.snapshots,
      make() {
        const kept = versions.copy();
        return {
          ...siblings.snapshots.make(),
          sums: sums.copy(),
          ...(kept.length > 0 && { versions: kept }),
        };
      },
      install(copy, knowledge) {
        for (const one of copy.sums) sums.install(one);
        for (const { key, versions: theirs } of copy.versions ?? [])
          for (const version of theirs) versions.take(key, version);
        siblings.snapshots.install(copy, knowledge);
      },
    },
    setAppRules(next) {
      if (canonicalJson(next) === canonicalJson(rules)) return false;
      rules = next;
      stalled.clear();
      return true;
    },
    reconsider(key) {
      site.touch("app", key);
      if (programFor(rules, key) === null) return;
      const known = site.logged(key).filter((op) => !isTransfer(op) && !op.refusedBy?.includes("app"));
      for (const op of known) recordVersion(op);
      if (versions.has(key)) return;
      const held = siblings.map.get(key);
      const context = held.length === 1 ? siblings.map.context(key) : {};
      for (const { value, write } of held) versions.take(key, { value, write, context });
    },
    markAnnounced(seen) {
      seenByAll = seen;
    },
    pruneVersions: versions.prune,
    versionsLackedBy: versions.lackedBy,
  };
}

/** True for a put or delete based on a read so old that other sites may have pruned that version. */
function isStaleContext({ f }: WriteOperation, context: Context, announced: Vector): boolean {
  const hasContext = context !== null && context !== "held";
  return (f === "put" || f === "delete") && hasContext && !covers(context, announced);
}

/** Converts a write to an entry in the version history. */
export function versionOf(op: ReplicatedOp): Version {
  return { value: valueUnder("app", op), write: writeOf(op), context: op.context ?? {} };
}
