import { activeActive } from "./active-active";
import { activePassive } from "./active-passive";
import { clientAnomalies } from "./anomalies-clients";
import { deletionAnomalies } from "./anomalies-deletion";
import { failoverAnomalies } from "./anomalies-failover";
import { mergingAnomalies } from "./anomalies-merging";
import { quorumAnomalies } from "./anomalies-quorum";
import { readAnomalies } from "./anomalies-reads";
import type { BundledScenario } from "./bundled-scenario";
import { changes } from "./changes";
import { mergeRuleExamples } from "./merge-rules";
import { type Shrunk, smallest } from "./smallest";
import shrunk from "./smallest.json" with { type: "json" };

/** Counterexamples found and shrunk by the simulator, one per property that a cluster type does not guarantee. */
export const smallestScenarios: readonly BundledScenario[] = (shrunk as readonly Shrunk[]).map(smallest);

/** Scripted scenarios that demonstrate a failure or the configuration that prevents it. */
export const stories: readonly BundledScenario[] = [
  ...activePassive,
  ...activeActive,
  ...changes,
  ...failoverAnomalies,
  ...readAnomalies,
  ...clientAnomalies,
  ...mergingAnomalies,
  ...mergeRuleExamples,
  ...quorumAnomalies,
  ...deletionAnomalies,
];

/** Every scenario that ships with the lab. */
export const bundledScenarios: readonly BundledScenario[] = [...stories, ...smallestScenarios];

/** Finds a bundled scenario by id or name. */
export function scenarioNamed(name: string): BundledScenario | undefined {
  return bundledScenarios.find(({ id, scenario }) => id === name || scenario.name === name);
}
