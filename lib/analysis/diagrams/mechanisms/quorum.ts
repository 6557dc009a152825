/** The requests of a leaderless cluster, with the replicas that answered each. */

import { isRead } from "../../../cluster/trace/outcomes";
import { createRecent } from "../../../kernel/recent";
import { isUnavailabilityError } from "../../../protocol/error-code";
import type { MechanismOf } from "../../../protocol/lab/mechanism";
import type { AnsweringQuorum } from "../../../protocol/operation";
import type { TraceEvent } from "../../../protocol/trace";
import type { Interval } from "../../history/interval";
import type { CompletedOp } from "../../history/operations";
import type { StaleRead } from "../../history/reads/stale-reads";
import type { OpFilter } from "../../history/uncounted-requests";

type Access = AnsweringQuorum & {
  readonly coordinator: string;
  readonly atMs: number;
  /** The write that a read returned. Null for a write. */
  readonly returned: string | null;
};
type Pair = { readonly write: Access; readonly read: Access; readonly isStale: boolean };

/** A write as its client saw it. */
type Request = Interval & { readonly coordinator: string; readonly status: CompletedOp["end"]["kind"] };

const maxAccesses = 5_000;

export function createQuorumTracker() {
  const accesses = createRecent<string, Access>(maxAccesses);
  const writes = createRecent<string, Request>(maxAccesses);
  return {
    add(event: TraceEvent): void {
      if (event.kind !== "ok" || event.quorum === undefined) return;
      const { id, f, quorum, version, servedBy: coordinator, atMs } = event;
      accesses.set(id, { ...quorum, coordinator, atMs, returned: isRead(f) ? version : null });
    },

    ended({ call, end }: CompletedOp): void {
      if (isRead(end.f) || (end.kind !== "ok" && !isUnavailabilityError(end.error))) return;
      const coordinator = end.servedBy ?? call.site;
      writes.set(end.id, { coordinator, status: end.kind, fromMs: call.atMs, toMs: end.atMs });
    },

    /** The writes that began and ended within a period, with the sites that acknowledged each. */
    writesDuring: (period: Interval, isShown: OpFilter) =>
      [...writes.entries].flatMap(([op, write]) =>
        isShown(op) && isWithin(period, write)
          ? { ...write, acknowledged: write.status === "ok" ? accesses.get(op)?.sites : [] }
          : [],
      ),

    /** A stale read if there was one, and otherwise the closest call: the pair with the smallest overlap. */
    diagram(stale: readonly StaleRead[], isShown: OpFilter, fault?: Interval): MechanismOf<"quorum"> | null {
      function pairOf(read: Access | undefined, op: string | null, isStale: boolean): Pair[] {
        const write = accesses.get(op ?? "");
        if (!read || !write || write.atMs >= read.atMs) return [];
        // A fault can leave a replica stale after its repair, but a later fresh read says nothing about the fault.
        const span = {
          fromMs: writes.get(op ?? "")?.fromMs ?? write.atMs,
          toMs: (isStale ? write : read).atMs,
        };
        return fault === undefined || isWithin(fault, span) ? [{ write, read, isStale }] : [];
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

const isWithin = (outer: Interval, { fromMs, toMs }: Interval) =>
  fromMs >= outer.fromMs && toMs <= outer.toMs;

function overlapOf({ write, read }: Pair): number {
  return read.sites.filter((site) => write.sites.includes(site)).length;
}
