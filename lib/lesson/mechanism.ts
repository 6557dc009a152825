import type { ActResult } from "../protocol/lab/lesson";
import type { MeasureName } from "../protocol/lab/measures";
import type { Mechanism } from "../protocol/lab/mechanism";
import type { Act } from "./schema";

const aboutDetection: readonly (MeasureName | undefined)[] = ["failoverMs", "failovers", "downMs"];
/** Routing and failback happen after the failover that a diagram would show. */
const undrawn: readonly (MeasureName | undefined)[] = ["customersWaitMs", "failbackMs"];

/** The one diagram that explains the act's question, as a field of its result. */
export function mechanismFor(act: Act, all: readonly Mechanism[]): Pick<ActResult, "mechanism"> {
  const metric = act.predict?.truth.metric;
  function fits(diagram: Mechanism): boolean {
    switch (diagram.kind) {
      case "heartbeats":
        return aboutDetection.includes(metric);
      case "logs":
        return (
          !aboutDetection.includes(metric) && (diagram.about === "stale-read") === (metric === "staleShare")
        );
      case "lww":
      case "crdt":
        return diagram.didRun;
      default:
        return true;
    }
  }
  const mechanism = act.result === "load" || undrawn.includes(metric) ? undefined : all.find(fits);
  return { ...(mechanism && { mechanism }) };
}
