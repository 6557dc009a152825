import type { SiteId } from "../../protocol/ids";
import { cityName } from "../../scenario/cities";
import type { Script, TimedAction } from "../../solo/scripts";
import type { Brief, BriefFault, Design } from "./schema";

/** One run of a design: a fault applied to one site. */
export type Trial = { readonly fault: string; readonly text: string; readonly scenario: Script };

export function describeFault({ text }: BriefFault, place: string): string {
  return text.replace("{site}", place);
}

export function trialsOf(brief: Brief, { sites, cluster }: Design): readonly Trial[] {
  return brief.faults.flatMap((fault) =>
    (fault.steps.length === 0 ? sites.slice(0, 1) : sites).map((site) => {
      const text = describeFault(fault, cityName(site));
      const scenario: Script = {
        name: `${brief.title}: ${text}`,
        durationMs: fault.durationMs,
        sites,
        cluster: { ...cluster, capacity: brief.capacity },
        network: { delayMs: "geographic" },
        // The sandbox plays past the end, so stopping the clients and repairing the fault must be explicit.
        traffic: brief.traffic.map((client) => ({ ...client, toMs: fault.durationMs })),
        timeline: [...fault.steps.map((step) => actionOf(step, site)), ...repairsOf(fault, site)],
      };
      return { fault: fault.id, text, scenario };
    }),
  );
}

function repairsOf({ steps, durationMs: atMs }: BriefFault, site: SiteId): readonly TimedAction[] {
  return steps.map((step) =>
    step.do === "crash" || step.do === "destroy" ? { atMs, do: "restart", site } : { atMs, do: "heal" },
  );
}

function actionOf({ atMs, do: step }: BriefFault["steps"][number], site: SiteId): TimedAction {
  switch (step) {
    case "crash":
      return { atMs, do: "crash", site, disk: "kept" };
    case "destroy":
      return { atMs, do: "crash", site, disk: "lost" };
    case "partition":
      return { atMs, do: "partition", groups: [[site]] };
    case "isolate":
      return { atMs, do: "isolate", site };
  }
}
