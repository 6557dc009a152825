import type { SiteId } from "../../lib/protocol/ids";
import { limits } from "../../lib/protocol/limits";

/**
 * Why two sites must use the relay, or null if they may connect directly. In a large pod, a site connects directly
 * only to its ring neighbours. They hold the other replicas of its keys, and any primary gets a dozen fast replicas.
 * Symmetric in `a` and `b`.
 */
export function whyRelayed(
  a: SiteId,
  b: SiteId,
  { members, bots }: { readonly members: readonly SiteId[]; readonly bots: ReadonlySet<SiteId> },
): string | null {
  if (bots.has(a) || bots.has(b)) return "one of the two is a bot running on the lab server";
  const students = members.filter((site) => !bots.has(site));
  const apart = Math.abs(students.indexOf(a) - students.indexOf(b));
  const steps = Math.min(apart, students.length - apart);
  if (steps <= limits.directPathsPerTab / 2) return null;
  return `a tab keeps at most ${limits.directPathsPerTab} direct connections, and the server relays the rest`;
}
