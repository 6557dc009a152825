/** Request headers in which the custom server passes values to server components. It overwrites any that a client sent. */
export const pageHeaders = {
  nonce: "x-nonce",
  origin: "x-faultline-origin",
  publicOrigin: "x-faultline-public-origin",
  version: "x-faultline-version",
  keylessAccess: "x-faultline-keyless-access",
} as const;

/** What a client may create without the server's key. */
export type KeylessAccess = "any-lab" | "try-only" | "no-lab";
