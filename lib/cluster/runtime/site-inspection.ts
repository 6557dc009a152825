import { jsonBytes } from "../../kernel/json";
import { isCodeRule, isMergedByFunction, type MergeRule } from "../../protocol/cluster";
import type { FinalState } from "../../protocol/final-state";
import { sentenceKey } from "../../protocol/lab/sentence";
import type { SiteInspection } from "../../protocol/lab/wire";
import { limits } from "../../protocol/limits";
import type { EngineSnapshot } from "../engine/types";
import { ruleFor } from "../merge/rules/app";
import { siblingWritesOf } from "../trace/evidence";

/** A site's data for the lab report. Null if the site is down or the data exceeds one frame. */
export function inspectionOf(engine: EngineSnapshot | null, lastChangeE?: number): SiteInspection {
  if (engine === null) return null;
  const { role, epoch, position, keys } = engine;
  const values = Object.entries(keys).map(([key, { value }]) => [key, value] as const);
  const versions = Object.entries(keys).map(([key, { version }]) => [key, version] as const);
  const state = { role, epoch, position, keys: Object.fromEntries(values) as FinalState["keys"] };
  const inspection = {
    state,
    versions: Object.fromEntries(versions),
    beside: siblingWritesOf(keys),
    lastChangeE,
    ...valuesUnderOtherRules(engine),
    ...(sentenceKey in keys && sentenceIn(engine)),
  };
  return jsonBytes(inspection) <= limits.frameBytes ? inspection : null;
}

/** For keys with a custom merge function, `under` holds their values under `lww` and `crdt`, for comparison. */
function valuesUnderOtherRules({ view, merges }: EngineSnapshot): Pick<NonNullable<SiteInspection>, "under"> {
  if (view === null || !isMergedByFunction(view.cluster)) return {};
  const merged = view.cluster.app.rules.filter(isCodeRule);
  const valuesOf = (rule: MergeRule) => {
    const values = Object.entries(merges[rule] ?? {}).filter(([key]) => ruleFor(merged, key, null) !== null);
    return Object.fromEntries(values) as FinalState["keys"];
  };
  return { under: { lww: valuesOf("lww"), crdt: valuesOf("crdt") } };
}

function sentenceIn({ crdtEntries, merges }: EngineSnapshot): Pick<NonNullable<SiteInspection>, "sentence"> {
  const items = crdtEntries.flatMap(({ key, item }) => (key === sentenceKey && item ? item : []));
  const lww = merges.lww?.[sentenceKey];
  if (typeof lww !== "string" || items.length === 0 || items.length >= limits.textRuns) return {};
  return { sentence: { items, lww } };
}
