import { drawScenario } from "./cases";
import type { Finding } from "./claims";
import { judgeClass } from "./in-class";
import { judgeScenario } from "./in-simulator";

/** Plays one random run. Every fifth seed is a class, which costs several times as much as a scenario. */
export async function judgeSeed(seed: number): Promise<{ readonly name: string; readonly finding: Finding }> {
  if (seed % 5 === 0) return judgeClass(seed);
  const scenario = drawScenario(seed);
  return { name: scenario.name, finding: judgeScenario(scenario).finding };
}
