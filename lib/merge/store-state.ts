import { zeroHlc } from "../clock/hlc";
import { mergeVectors } from "../clock/vector";
import { type MergeRule, mergeRules } from "../protocol/cluster";
import type { SiteId } from "../protocol/ids";
import type { Hlc, Vector } from "../protocol/vector";
import { type Agreed, showAgreed } from "./agreed";
import { createOpLog, type OpLog } from "./op-log";
import type { Receipts } from "./receipts";
import { createRuleView, type RuleView, type ShownValue } from "./rule-view";
import { createRules, type Rules } from "./rules/all";
import type { StampedBy } from "./rules/rule";
import { streamOf } from "./write";

/** Everything a many-writers site holds. Only the functions of the store change it. */
export type State = {
  readonly site: SiteId;
  readonly actor: number;
  readonly stream: string;
  /** Writes whose effects are here, by stream; another object after each. */
  seen: Vector;
  /** `seen` and its causal past: with itself added, the `shadow` of the next write. */
  readonly past: Record<string, number>;
  hlc: Hlc;
  /** The one rule that is kept; null where all are, as in every city. */
  readonly only: MergeRule | null;
  /** What each rule holds of the keys on which they do not agree. */
  readonly rules: Rules;
  /** Every key of which anything is held, tombstones included: what all rules agree on, or null where each holds its own. */
  readonly known: Map<string, Agreed | null>;
  /** Keys of which some rule may hold a tombstone. */
  readonly graves: Set<string>;
  /** The keys that all rules agree on, and beneath it what each rule shows of its own. */
  readonly agreed: RuleView;
  readonly views: Readonly<Record<MergeRule, RuleView>>;
  readonly log: OpLog;
  /** Null where nobody will ever look at them. */
  readonly receipts: Receipts | null;
  /** By place in the pod (see `actorOf`), the site that was first seen to write under it: nobody else may. */
  readonly owners: Map<number, SiteId>;
};

/** A state without data. */
export function createState(
  site: SiteId,
  actor: number,
  { lwwAxis, only }: Pick<State, "only"> & { readonly lwwAxis: StampedBy },
  receipts: Receipts | null,
): State {
  const known: State["known"] = new Map();
  const log = createOpLog();
  const stream = streamOf(site, actor);
  const rules = createRules({
    ...{ actor, stream, lwwAxis, receipts, logged: log.of, agreed: (key) => known.get(key) },
    *apart() {
      for (const [key, held] of known) if (held === null) yield key;
    },
    touch: (rule, key) => views[rule].touch(key),
  });
  const agreed = createRuleView((key) => {
    const held = known.get(key) ?? null;
    return held === null ? nothing : showAgreed(held);
  });
  const viewOf = (rule: MergeRule) => [rule, createRuleView(rules.by[rule].show, agreed)] as const;
  const views = Object.fromEntries(mergeRules.map(viewOf)) as State["views"];
  return {
    ...{ site, actor, stream, only, rules, known, agreed, views, log, receipts },
    ...{ seen: {}, past: {}, hlc: zeroHlc, graves: new Set(), owners: new Map() },
  };
}

/** The id of the write that a rule shows for a key; null where it was never written. */
export function versionOf({ known, rules }: State, rule: MergeRule, key: string): string | null {
  const agreed = known.get(key) ?? null;
  if (agreed !== null) return agreed.write.opId;
  const { version, show } = rules.by[rule];
  return version === undefined ? show(key).version : version(key);
}

/** What a rule shows for one key now. */
export function readKey({ known, rules }: State, rule: MergeRule, key: string): ShownValue {
  const agreed = known.get(key) ?? null;
  return agreed === null ? rules.by[rule].show(key) : showAgreed(agreed);
}

/**
 * What a reader of a key has read: every write of it that is here, whichever rule shows it. What one rule has
 * refused another may show, and whoever writes upon that has read it.
 */
export function readAt({ known, rules }: State, key: string): Vector {
  const agreed = known.get(key) ?? null;
  if (agreed !== null) return agreed.covered;
  return rules.all.reduce<Vector>((read, rule) => mergeVectors(read, rule.read?.(key) ?? {}), {});
}

/** Raises `vector` in place so that it covers `other`. */
export function raise(vector: Record<string, number>, other: Vector): void {
  for (const stream of Object.keys(other)) {
    const n = other[stream] ?? 0;
    if (n > (vector[stream] ?? 0)) vector[stream] = n;
  }
}

/** `vector` and what is more in `other`. */
export function raised(vector: Vector, other: Vector): Vector {
  const both = { ...vector };
  raise(both, other);
  return both;
}

const nothing: ShownValue = { value: null, type: null, version: null };
