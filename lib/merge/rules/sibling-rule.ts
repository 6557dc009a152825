import type { OpId } from "../../protocol/ids";
import { limits } from "../../protocol/limits";
import type { MergeCopy } from "../../protocol/site/merge-copy";
import type { ReplicatedOp } from "../../protocol/site/replicated-op";
import type { Receipts } from "../receipts";
import { hasSeen } from "../write";
import { createDottedMap, type DottedMap, type Landing, type Sibling } from "./dotted-map";
import { valueUnder } from "./lww-value";
import { absentFrom, type Rule, type RuleSite } from "./rule";
import { type Fold, planSibling, presentIn, type SiblingRule, showSiblings, versionAmong } from "./siblings";

/** `fold` merges siblings. `by` describes the application rules that did so, or returns null if none did. */
type Deciding = {
  readonly fold: Fold;
  readonly by: (key: string, all: readonly Sibling[]) => string | null;
};

const partOf = {
  siblings: "siblings",
  "siblings-vv": "siblingsVv",
  app: "app",
} as const satisfies Readonly<Record<SiblingRule, keyof MergeCopy>>;

/** Keeps concurrent values as siblings. See `SiblingRule` for the variants. */
export function createSiblingRule(
  site: RuleSite,
  rule: SiblingRule,
  deciding?: Deciding,
): Rule & { readonly map: DottedMap } {
  const { receipts } = site;
  const map = createDottedMap();
  const touched = (key: string) => site.touch(rule, key);
  const theirs = (copy: MergeCopy) => copy[partOf[rule]];

  return {
    map,
    plan({ op, read, isUnread }, same) {
      // One version vector for the whole key cannot say which of its values were read.
      const context = rule === "siblings-vv" && isUnread ? {} : read;
      return { result: same ?? planSibling(map.get(op.key), op, context, deciding?.fold) };
    },
    take(op, write) {
      const { key } = op.op;
      const context = rule === "siblings-vv" && op.unread ? {} : (op.context ?? {});
      const landing = map.take(key, { value: valueUnder(rule, op), write }, context);
      touched(key);
      if (receipts === null || (landing.replaced.length === 0 && landing.beside.length === 0)) return;
      const decided = landing.beside.length > 0 ? deciding?.by(key, map.get(key)) : null;
      noteLanding(receipts, rule, op, landing, decided ?? null);
    },
    adopt(key, { value, write, covered }, knowledge) {
      map.install({ key, covered, values: [{ value, write }] }, knowledge);
      touched(key);
    },
    show: (key) => showSiblings(map.get(key), key, deciding?.fold),
    version: (key) => versionAmong(map.get(key)),
    read: map.context,
    standing: (key) => presentIn(map.get(key)),
    holds: (key) => map.get(key).length > 0,
    grave: map.grave,
    bury(key) {
      map.bury(key);
      touched(key);
    },
    copies: {
      make: () => ({ [partOf[rule]]: map.copy() }),
      keysIn: theirs,
      writesIn: (copy) =>
        theirs(copy).flatMap(({ key, values }) => values.map((value) => ({ key, ...value }))),
      install(copy, knowledge) {
        for (const one of theirs(copy)) {
          map.install(one, knowledge);
          touched(one.key);
        }
      },
      drop(copy, agreed, knowledge) {
        for (const key of absentFrom(theirs(copy), agreed, map.keys())) {
          map.install({ key, covered: {}, values: [] }, knowledge);
          touched(key);
        }
      },
    },
  };
}

/**
 * Issues receipts for the siblings that a write replaced or joined. `decided` describes the application rules that
 * merged them, and is empty if the values are equal.
 */
function noteLanding(
  receipts: Receipts,
  merge: SiblingRule,
  op: ReplicatedOp,
  { replaced, beside }: Landing,
  decided: string | null,
): void {
  const { opId, context } = op;
  const { key } = op.op;
  for (const { write: old } of replaced) {
    // An ordinary overwrite of a value that never had a sibling needs no receipt.
    if (replaced.length === 1 && receipts.outcomeOf(merge, old.opId) === null) continue;
    const why = whyReplaced(opId, replaced.length);
    receipts.add({ key, merge, op: old.opId, outcome: "overwritten", by: opId, unseen: false, why });
  }
  // Bounds the work if a peer floods the key with blind writes.
  const others = beside.slice(-limits.siblingsMost);
  const last = others.at(-1)?.write;
  for (const { write: other } of others) {
    const hadRead = context !== undefined && hasSeen(context, other);
    const outcome = decided === null ? "sibling" : "merged";
    const why = decided === null ? whyBeside(opId, other.opId, hadRead) : decidedWords(decided);
    // A write has one receipt, so the new write's names only its last sibling.
    if (other === last) receipts.add({ key, merge, op: opId, outcome, by: other.opId, unseen: false, why });
    receipts.add({ key, merge, op: other.opId, outcome, by: opId, unseen: false, why });
  }
}

function whyReplaced(by: OpId, count: number): string {
  if (count === 1) return `It was replaced by ${by}, whose client had read it.`;
  return `It was resolved by ${by}, whose client had read ${count === 2 ? "both" : `all ${count}`} values.`;
}

function whyBeside(one: OpId, other: OpId, hadRead: boolean): string {
  return hadRead
    ? `A false sibling: the writer of ${one} had read ${other}, but a single version vector per key cannot record that.`
    : `Both are kept: the writer of ${one} had not read ${other}.`;
}

function decidedWords(rules: string): string {
  if (rules === "") return "Both wrote the same value.";
  return `An application rule merged the two values: ${rules}.`;
}
