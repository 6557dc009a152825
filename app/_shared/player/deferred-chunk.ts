// biome-ignore-all lint/performance/noBarrelFile: this barrel defines a bundler chunk.
/**
 * The parts of the sandbox that the first render does not need, bundled as one chunk. The page fetches it after
 * drawing the map, and then works offline.
 */

export { decodeRunLink, parseSharedMoment } from "./decode-run-link";
export { LatestResult } from "./latest-result";
export { LoadButton } from "./load-dialog";
export { ScenarioListPage } from "./scenario-list-page";
export { ScenarioNarration } from "./scenario-narration";
export { SiteInspector } from "./site-inspector";
export { SystemChoice } from "./system-choice";
export { SandboxWhatIf as WhatIf } from "./what-if/what-if";
export { simulateVariants } from "./what-if/what-if-pool";
export { systemsFor, withTimeToRecover } from "./what-if/what-if-variants";
export { Why } from "./why";
