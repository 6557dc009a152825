import { cities } from "../../cluster/presets/cities";
import { createRecent } from "../../kernel/recent";
import { authorOf, cityOfSeat } from "../../protocol/seat-name";
import type { TraceEvent } from "../../protocol/trace";
import { maxTrackedWrites } from "./writes/judge";

export type OpFilter = (op: string) => boolean;

/** What an act is about. `endMs` is Infinity until its watched period has ended. */
export type ActScope = { readonly endMs: () => number; readonly isTaskKey: (key: string) => boolean };

/** A student's session is named after a city, which need not have a site. */
const cityIds = new Set<string>(cities.map(({ id }) => id));

/** Remembers the requests that an act leaves out: those made after it, and students' on keys outside its task. */
export function createUncountedRequests(act: ActScope | undefined) {
  const isUncounted = createRecent<string, boolean>(4 * maxTrackedWrites);
  function isOffTask({ op, key }: { readonly op: string; readonly key: string }): boolean {
    return act !== undefined && !act.isTaskKey(key) && cityIds.has(cityOfSeat(authorOf(op) ?? ""));
  }
  return {
    add(event: TraceEvent): void {
      // A routed request is invoked again at its site, but the client's call dates it.
      if (act === undefined || event.kind !== "invoke" || isUncounted.get(event.id) !== undefined) return;
      isUncounted.set(event.id, event.atMs > act.endMs() || isOffTask({ op: event.id, key: event.key }));
    },
    has: (op: string) => isUncounted.get(op) === true,
    isOffTask,
  };
}
