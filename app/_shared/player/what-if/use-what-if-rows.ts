import { useEffect, useState } from "react";
import type { WhatIfRow } from "@/lib/simulator/playback/what-if";
import { withoutFaults } from "@/lib/simulator/playback/workload";
import { compareOutcomes } from "./what-if-groups";
import { simulateVariants } from "./what-if-pool";
import type { VariantResult } from "./what-if-text";
import type { Variant } from "./what-if-variants";

export type Measured = Omit<WhatIfRow, "preset">;
type Progress = {
  readonly rows: readonly VariantResult[];
  readonly isDone: boolean;
  readonly error: string | null;
};

const starting: Progress = { rows: [], isDone: false, error: null };
/** Rendering competes with the simulations for a core, so only the user's own row is shown the moment it arrives. */
const renderEveryMs = 500;

/** The rows of "What if?" as they arrive, fewest lost writes first. `measured` replaces the user's own simulation. */
export function useWhatIfRows(variants: readonly Variant[], measured: Measured | null): Progress {
  const [progress, setProgress] = useState(starting);
  useEffect(() => compare(variants, measured, setProgress), [variants, measured]);
  return progress;
}

const controlId = "the baseline without faults";

/** Runs every variant, and the user's own again without faults, for the headline. Returns a function that cancels. */
function compare(
  variants: readonly Variant[],
  measured: Measured | null,
  onProgress: (progress: Progress) => void,
): () => void {
  const results = new Map<string, WhatIfRow>();
  const own = variants.find(({ isBaseline }) => isBaseline);
  if (own !== undefined && measured !== null) results.set(own.id, { ...measured, preset: own.id });
  let published = 0;

  function publish(isDone = false, error: string | null = null): void {
    published = results.size;
    const rows = variants.flatMap((variant) => {
      const row = results.get(variant.id);
      const lostWithoutFaults = variant === own ? (results.get(controlId)?.lostWrites ?? null) : null;
      return row === undefined ? [] : { row, variant, lostWithoutFaults };
    });
    onProgress({ rows: rows.sort(compareOutcomes), isDone, error });
  }
  function onRow(row: WhatIfRow): void {
    results.set(row.preset, row);
    if (row.preset === own?.id) publish();
  }

  publish();
  const timer = setInterval(() => results.size > published && publish(), renderEveryMs);
  const pending = variants.filter(({ id }) => !results.has(id));
  const control = own ? [{ id: controlId, script: withoutFaults(own.script), isFirst: own.isFirst }] : [];
  const cancel = simulateVariants([...pending, ...control], onRow, (error) => publish(true, error));
  return () => {
    clearInterval(timer);
    cancel();
  };
}
