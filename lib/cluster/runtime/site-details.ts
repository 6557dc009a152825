import type { EngineSnapshot } from "../engine/types";

const maxKeys = 8;

export type SiteDetails = ReturnType<typeof siteDetailsOf>;

/** What the inspector shows of a site. An engine's snapshot has live getters, so a recording cannot keep it. */
export function siteDetailsOf({ lagOps, versions, keys, merges }: EngineSnapshot) {
  const shown = Object.keys(keys).slice(0, maxKeys);
  return {
    lagOps,
    versions,
    values: shown.map((key) => ({ key, value: keys[key]?.value })),
    /** The first key's value under each merge rule. */
    merged: Object.entries(merges).map(([rule, values]) => ({ rule, value: values[shown[0] ?? ""] })),
  };
}
