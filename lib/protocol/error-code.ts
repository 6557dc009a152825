/**
 * Why an operation did not succeed. With status `fail` it certainly had no effect. With `unknown` it may have taken
 * effect, and may yet become visible.
 */
export const errorCodes = {
  NOT_PRIMARY: "This site is a replica and writes are not forwarded.",
  NO_PRIMARY: "No site is primary at the moment.",
  NO_LEASE: "This primary's lease has expired, so it cannot acknowledge writes.",
  FENCED: "A newer epoch exists, so this site has stopped acting as primary.",
  /** Occurs only in recordings: the engine waits for a standby instead. */
  NO_STANDBY: "Synchronous replication has no standby to write to.",
  NO_REPLICAS: "Too few replicas have responded recently to accept a write.",
  DRAINING: "The cluster is being reconfigured; writes are paused for a moment.",
  REBUILDING: "This site is rebuilding its data and cannot serve requests yet.",
  SITE_DOWN: "The site is down.",
  FROZEN: "The teacher has paused the class.",
  TIMEOUT: "No answer in time: the operation may or may not have happened.",
  NOT_REPLICATED:
    "The write is on the primary's disk, but no replica has acknowledged it, so it could still be lost.",
  CONNECTION_LOST: "The connection was lost: the operation may or may not have happened.",
  CAS_MISMATCH: "The value was not the expected one.",
  WRONG_TYPE: "The key holds another type of data.",
  KEY_TOO_LONG: "Keys are at most 128 characters.",
  VALUE_TOO_LARGE: "Values are at most 16 KB.",
  TOO_MANY_KEYS: "A site holds at most 10,000 keys.",
  DOCUMENT_FULL: "The shared document has reached its maximum number of items.",
  RIGHTS_EXHAUSTED: "The counter would fall below zero, or the amount exceeds this site's share.",
  SIBLINGS: "The key has siblings, which must be resolved first.",
  REVISION_CONFLICT: "The key has a newer revision than the one that this session has read.",
  CERTIFICATION_FAILED: "Another site changed the key first, so this write was rolled back.",
  CLOCK_AHEAD: "This site's clock is too far ahead of the others'.",
  TOO_MANY_SIBLINGS: "The key has too many siblings; read and resolve them first.",
  TOO_BUSY: "Too many operations are open at this site.",
  OVERLOADED: "The site is at capacity and its queue is full.",
  THROTTLED: "You are writing faster than your share of a large class.",
  BAD_OPERATION: "The operation is malformed.",
  UNSUPPORTED: "This mode does not support that operation.",
  STALE: "This replica lags too far behind for this read, and the primary is unreachable.",
  SESSION_LOST: "Data that this session wrote or read has been lost, so the session is reset.",
  UNREACHABLE: "The site cannot reach the primary.",
  UNAVAILABLE: "Too few of this key's replicas are reachable.",
  NO_BALANCER: "No load balancer is running, so the request reached no site.",
} as const;
export type ErrorCode = keyof typeof errorCodes;
export const errorCodeNames = Object.keys(errorCodes) as [ErrorCode, ...ErrorCode[]];

/** Errors that mean the service was unavailable, as opposed to a problem with the request or the client. */
const unavailabilityErrors: ReadonlySet<ErrorCode> = new Set<ErrorCode>([
  ...(["NO_PRIMARY", "NO_LEASE", "FENCED", "NO_REPLICAS", "NOT_REPLICATED", "REBUILDING"] as const),
  ...(["SITE_DOWN", "TIMEOUT", "CONNECTION_LOST", "UNREACHABLE", "UNAVAILABLE", "NO_BALANCER"] as const),
]);
export function isUnavailabilityError(error: ErrorCode): boolean {
  return unavailabilityErrors.has(error);
}

/** True if a retry, later or at another site, may succeed. */
export function isTransientError(error: ErrorCode): boolean {
  return unavailabilityErrors.has(error) || error === "NOT_PRIMARY" || error === "DRAINING";
}
