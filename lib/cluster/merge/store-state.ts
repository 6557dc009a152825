import { type MergeRule, mergeRules } from "../../protocol/cluster";
import type { SiteId } from "../../protocol/ids";
import type { Hlc, Vector } from "../../protocol/vector";
import { zeroHlc } from "../clock/hlc";
import { mergeVectors } from "../clock/vector";
import { type Agreed, showAgreed } from "./agreed";
import { createOpLog, type OpLog } from "./op-log";
import type { Receipts } from "./receipts";
import { createRuleView, type RuleView, type ShownValue } from "./rule-view";
import { createRules, type Rules } from "./rules/all";
import type { LwwSettings } from "./rules/rule";
import { streamOf } from "./write";

/** The data of an active-active site. Only the store's functions mutate it. */
export type State = {
  readonly site: SiteId;
  readonly actor: number;
  readonly stream: string;
  /** Applied writes per stream. Replaced on each change, never mutated. */
  seen: Vector;
  /** `seen` plus its causal past. The next write's `shadow` is this plus the write itself. */
  readonly past: Record<string, number>;
  hlc: Hlc;
  /** The only rule to maintain, or null for all of them, as on every live site. */
  readonly only: MergeRule | null;
  /** Per-rule state for split keys. */
  readonly rules: Rules;
  /** Every stored key, including tombstones, mapped to its agreed state or to null if it is split. */
  readonly known: Map<string, Agreed | null>;
  /** Keys that may have a tombstone under some rule. */
  readonly tombstoneKeys: Set<string>;
  /** View of the agreed keys. Each of `views` overlays one rule's split keys on it. */
  readonly agreed: RuleView;
  readonly views: Readonly<Record<MergeRule, RuleView>>;
  readonly log: OpLog;
  /** Null if receipts are disabled. */
  readonly receipts: Receipts | null;
  /** The first site seen writing under each pod index (see `actorOf`). No other site may use that index. */
  readonly owners: Map<number, SiteId>;
};

export function createState(
  site: SiteId,
  actor: number,
  { lwwSettings, only }: Pick<State, "only"> & { readonly lwwSettings: LwwSettings },
  receipts: Receipts | null,
): State {
  const known: State["known"] = new Map();
  const log = createOpLog();
  const stream = streamOf(site, actor);
  const rules = createRules({
    actor,
    stream,
    lwwSettings,
    receipts,
    logged: log.of,
    agreed: (key) => known.get(key),
    *splitKeys() {
      for (const [key, held] of known) if (held === null) yield key;
    },
    touch: (rule, key) => views[rule].touch(key),
  });
  const agreed = createRuleView((key) => {
    const held = known.get(key) ?? null;
    return held === null ? absent : showAgreed(held);
  });
  const viewOf = (rule: MergeRule) => [rule, createRuleView(rules.by[rule].show, agreed)] as const;
  const views = Object.fromEntries(mergeRules.map(viewOf)) as State["views"];
  return {
    site,
    actor,
    stream,
    only,
    rules,
    known,
    agreed,
    views,
    log,
    receipts,
    seen: {},
    past: {},
    hlc: zeroHlc,
    tombstoneKeys: new Set(),
    owners: new Map(),
  };
}

/** Id of the write visible under a rule, or null if the key was never written or its tombstone was purged. */
export function versionOf({ known, rules }: State, rule: MergeRule, key: string): string | null {
  const agreed = known.get(key) ?? null;
  if (agreed !== null) return agreed.write.opId;
  const { version, show } = rules.by[rule];
  return version === undefined ? show(key).version : version(key);
}

/** A key's visible value under a rule. */
export function readKey({ known, rules }: State, rule: MergeRule, key: string): ShownValue {
  const agreed = known.get(key) ?? null;
  return agreed === null ? rules.by[rule].show(key) : showAgreed(agreed);
}

/**
 * The causal context for a read: every write to the key that any rule has applied here. A write rejected by one rule
 * may be visible under another.
 */
export function readContextOf({ known, rules }: State, key: string): Vector {
  const agreed = known.get(key) ?? null;
  if (agreed !== null) return agreed.covered;
  return rules.all.reduce<Vector>((all, { read }) => (read ? mergeVectors(all, read(key)) : all), {});
}

/** Raises `vector` in place so that it covers `other`. */
export function raise(vector: Record<string, number>, other: Vector): void {
  for (const stream of Object.keys(other)) {
    const n = other[stream] ?? 0;
    if (n > (vector[stream] ?? 0)) vector[stream] = n;
  }
}

/** Non-mutating `raise`. */
export function maxVector(vector: Vector, other: Vector): Vector {
  const both = { ...vector };
  raise(both, other);
  return both;
}

const absent: ShownValue = { value: null, type: null, version: null };
