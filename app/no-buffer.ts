/** Replaces Node's Buffer polyfill in browser bundles. See `next.config.js`. */
export const Buffer = undefined;
