// biome-ignore-all lint/performance/noBarrelFile: this barrel defines a bundler chunk.
/**
 * The parts of the sandbox that the first render does not need, bundled as one chunk. The page fetches it after
 * drawing the map, and then works offline.
 */
export { simulateVariants } from "./ask-all";
export { decodeRunLink, parseSharedMoment } from "./opened-link";
export { ScenarioListPage } from "./stories";
export { ScenarioNarration } from "./story-so-far";
export { SystemChoice } from "./system-choice";
export { comparisonAxesOf } from "./variants";
export { WhatIf } from "./what-if";
export { Why } from "./why";
