import { loadSandboxIfNeeded } from "@/lib/sandbox/for-rules";
import { type Script, withTimingJitter } from "@/lib/solo/scripts";
import { type WhatIfRow, whatIf } from "@/lib/solo/what-if";

export type WhatIfRequest = {
  /** Echoed in the response. */
  readonly id: number;
  readonly scenario: Script;
  readonly preset: string;
  /** A seed that varies the timing of clients and messages. Null runs the scenario unchanged. */
  readonly jitterSeed: number | null;
};
/** `row` is null where the system cannot run this scenario. */
export type WhatIfResponse = Pick<WhatIfRequest, "id"> & { readonly row: WhatIfRow | null };

self.onmessage = async ({ data: { id, scenario, preset, jitterSeed } }: MessageEvent<WhatIfRequest>) => {
  await loadSandboxIfNeeded(scenario.cluster?.app?.rules);
  self.postMessage({
    id,
    row: rowOf(jitterSeed === null ? scenario : withTimingJitter(scenario, jitterSeed), preset),
  });
};

/** Returns null if the simulation fails, so that the other rows are unaffected. */
function rowOf(scenario: Script, preset: string): WhatIfResponse["row"] {
  try {
    const row = whatIf(scenario, preset);
    return row.ok ? row.value : null;
  } catch {
    return null;
  }
}
