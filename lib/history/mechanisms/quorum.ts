/** One write and a later read of its key, with the replicas that answered each. */

import type { MechanismOf } from "../../protocol/lab/mechanism";
import type { AnsweringQuorum } from "../../protocol/operation";
import type { TraceEvent } from "../../protocol/trace";
import type { OpFilter } from "../act/late-requests";
import { isRead } from "../outcomes";
import type { StaleRead } from "../reads/stale-reads";
import { createRecent } from "../recent";

type Access = AnsweringQuorum & {
  readonly coordinator: string;
  readonly atMs: number;
  /** The write that a read returned. Null for a write. */
  readonly returned: string | null;
};
type Pair = { readonly write: Access; readonly read: Access; readonly isStale: boolean };

const maxAccesses = 5_000;

export function createQuorumTracker() {
  const accesses = createRecent<string, Access>(maxAccesses);
  return {
    add(event: TraceEvent): void {
      if (event.kind !== "ok" || event.quorum === undefined) return;
      const { id, f, quorum, version, servedBy: coordinator, atMs } = event;
      accesses.set(id, { ...quorum, coordinator, atMs, returned: isRead(f) ? version : null });
    },

    /** A stale read if there was one, and otherwise the closest call: the pair with the smallest overlap. */
    diagram(stale: readonly StaleRead[], isShown: OpFilter): MechanismOf<"quorum"> | null {
      function pairOf(read: Access | undefined, op: string | null, isStale: boolean): Pair[] {
        const write = accesses.get(op ?? "");
        return read && write && write.atMs < read.atMs ? [{ write, read, isStale }] : [];
      }
      const missed = stale.flatMap(({ op, missed }) => pairOf(accesses.get(op), missed, true));
      const fresh = [...accesses.entries].flatMap(([op, read]) =>
        isShown(op) ? pairOf(read, read.returned, false) : [],
      );
      // A read that shares no replica with the write, but still saw it, was lucky and shows nothing.
      const pairs = missed.length > 0 ? missed : fresh.filter((pair) => overlapOf(pair) > 0);
      const [chosen] = pairs.reverse().sort((a, b) => overlapOf(a) - overlapOf(b));
      if (chosen === undefined) return null;
      const { write, read, isStale } = chosen;
      return {
        kind: "quorum",
        atMs: read.atMs,
        replicas: read.replicas,
        standIns: [...new Set([...(write.standIns ?? []), ...(read.standIns ?? [])])],
        write: { coordinator: write.coordinator, sites: write.sites },
        read: { coordinator: read.coordinator, sites: read.sites },
        isStale,
      };
    },
  };
}

function overlapOf({ write, read }: Pair): number {
  return read.sites.filter((site) => write.sites.includes(site)).length;
}
