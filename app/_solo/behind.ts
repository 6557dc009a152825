// biome-ignore-all lint/performance/noBarrelFile: this barrel defines a bundler chunk.
/**
 * The parts of the sandbox that the first render does not need, bundled as one chunk. The page fetches it after
 * drawing the map, and then works offline.
 */
export { askAll } from "./ask-all";
export { placeIn, readPlace } from "./opened-link";
export { Stories } from "./stories";
export { StorySoFar } from "./story-so-far";
export { SystemChoice } from "./system-choice";
export { changesOf } from "./variants";
export { WhatIf } from "./what-if";
export { Why } from "./why";
