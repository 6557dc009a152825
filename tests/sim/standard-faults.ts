import type { StandardFault } from "../../lib/cluster/presets/reference-faults";
import { cities } from "../../lib/simulator/scenario/expected/expected";
import type { ScenarioFile, ScenarioInput } from "../../lib/simulator/scenario/schema";

const fromMs = 8_000;
export const untilMs = 22_000;
export const durationMs = 30_000;
/** Length of the window before the repair in which `served` is measured. */
export const servedWindowMs = 2_000;

const [first = "", second = "", ...others] = cities as readonly string[];
const injectVerbs: Readonly<Record<StandardFault, readonly object[]>> = {
  calm: [],
  crash: [{ do: "crash", site: first }],
  "cut off": [{ do: "isolate", site: first }],
  freeze: [{ do: "pause", site: first }],
  // The coordinator is on the majority side.
  split: [
    {
      do: "partition",
      groups: [
        [first, second],
        [...others, "coordinator"],
      ],
    },
  ],
  "lost link": [{ do: "cut", from: first, to: second }],
};
const repairVerbs: Readonly<Record<StandardFault, readonly object[]>> = {
  calm: [],
  crash: [{ do: "restart", site: first }],
  "cut off": [{ do: "heal" }],
  freeze: [{ do: "resume", site: first }],
  split: [{ do: "heal" }],
  "lost link": [{ do: "heal" }],
};

/**
 * Builds a fault's scenario: five cities with geographic latency, whose clients increment or read one counter about
 * once a second.
 */
export function standardFaultScenario(
  fault: StandardFault,
  seed: number,
): Omit<ScenarioInput, "timeline"> & Pick<ScenarioFile, "timeline"> {
  const timeline = [
    ...injectVerbs[fault].map((verb) => ({ ...verb, atMs: fromMs })),
    ...repairVerbs[fault].map((verb) => ({ ...verb, atMs: untilMs })),
  ];
  return {
    name: fault,
    seed,
    durationMs,
    sites: [...cities],
    network: { delayMs: "geographic", jitterMs: 5 },
    traffic: cities.map((home, i) => ({
      session: `${home}.1`,
      site: "route",
      home,
      // Vary request timing with the seed.
      everyMs: 700 + 31 * i,
      fromMs: (137 * seed + 90 * i) % 700,
      mix: { increment: 4, get: 1 },
      keys: ["votes"],
    })),
    timeline: timeline as ScenarioFile["timeline"],
  };
}
