import { type OpId, opIdOf, type SessionId } from "../../lib/protocol/ids";

/**
 * Generates operation ids for server-side sessions. Ids must stay unique across restarts, so numbering starts at the
 * pod's age in ms: no session issues more than one operation per ms.
 */
export function createOpIdGenerator(podAgeMs: number): (session: SessionId) => OpId {
  const first = Math.floor(podAgeMs);
  const counts = new Map<SessionId, number>();
  return (session) => {
    const n = (counts.get(session) ?? first) + 1;
    counts.set(session, n);
    return opIdOf(session, n);
  };
}
