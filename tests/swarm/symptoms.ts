import type { ScenarioInput } from "../../lib/simulator/scenario/schema";
import type { Property } from "../../lib/simulator/verify/invariants";
import { anomalyClass, type Symptom } from "../../lib/simulator/verify/shrink";
import { verifyScenario } from "./verify";

/** Symptom: `property` is violated when it is checked together with `others`. */
export function brokenProperty(property: Property, others: readonly Property[] = []): Symptom {
  return (scenario) => {
    const { violations } = verifyScenario(scenario, [property, ...others]);
    const violation = violations.find((each) => each.property === property);
    return violation === undefined ? null : anomalyClass(violation, scenario);
  };
}

/** The `expect` block that asserts a property in a saved scenario; empty if the format cannot express it. */
export function expectationOf(property: Property): NonNullable<ScenarioInput["expect"]> {
  switch (property) {
    case "no-acked-loss":
    case "none-erased":
    case "none-silently-lost":
    case "none-resurrected":
    case "loss-is-told":
      return [{ metric: "lostWrites", atMost: 0 }];
    case "no-stale-reads":
      return [{ metric: "staleReads", atMost: 0 }];
    case "available":
      return [{ metric: "availabilityWrites", equals: 1 }];
    case "rules":
    case "last-write":
    case "agreement":
    case "durability":
    case "accounted":
    case "one-acknowledging-primary":
    case "election-safety":
    case "log-matching":
    case "settles":
    case "strong-convergence":
    case "no-thin-air":
    case "regular":
      return [];
    default:
      return [{ check: property, verdict: "holds" }];
  }
}
