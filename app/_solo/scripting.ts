import type { Verb } from "@/lib/protocol/verb";
import type { WhatIfRow } from "@/lib/tools/solo/what-if";
import type { Desk } from "./desk";
import { soloAddress } from "./link";

/** The sandbox's `window.faultline` API, which mirrors its controls. */
function scriptOf(desk: Desk) {
  const started = new Promise<void>((resolve) => {
    const stop = desk.store.subscribe(() => {
      if (desk.store.get() === null) return;
      stop();
      resolve();
    });
  });
  return {
    ready: started,
    perform: (verb: Verb) => desk.do({ do: "perform", verbs: [verb] }),
    scenario: desk.scenario,
    link: async () => `${soloAddress()}#${await desk.link()}`,
    goTo: (ms: number) => desk.do({ do: "go", atMs: ms }),
    pause: () => desk.do({ do: "pause" }),
    play: (speed = 1) => desk.do({ do: "play", speed }),
    report: desk.report,
    async whatIf(presets?: readonly string[]): Promise<readonly WhatIfRow[]> {
      const { askAll, changesOf } = await import("./behind");
      const [systems] = changesOf(await desk.scenario(), null);
      const asked = systems?.variants.filter(({ id }) => presets?.includes(id) ?? true) ?? [];
      const rows: WhatIfRow[] = [];
      return new Promise((resolve) => {
        askAll(
          asked,
          (row) => rows.push(row),
          () => resolve(rows),
        );
      });
    },
  };
}

/** Installs `window.faultline`. Returns a function that removes it. */
export function installSoloScript(desk: Desk): () => void {
  const script = scriptOf(desk);
  Object.assign(window, { faultline: script });
  return () => {
    if ((Reflect.get(window, "faultline") as unknown) === script) Reflect.deleteProperty(window, "faultline");
  };
}
