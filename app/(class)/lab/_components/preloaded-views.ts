// biome-ignore-all lint/performance/noBarrelFile: it defines one group of chunks.
// The views that a seat preloads so that they open offline. Imported separately, each would download its own copy of
// the code they share.
export { ClientDetails } from "./details/client-details";
export { Details } from "./details/details";
export { SharedPageView } from "./details/shared-page-view";
export { FoundNotice } from "./found-notice";
export { LostScene, MissedActScene } from "./lost/lost-scene";
