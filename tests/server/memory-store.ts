import type { LabCode, PodId } from "../../lib/protocol/ids";
import type { LabEvent } from "../../server/lab/events";
import {
  countEvents,
  encodeEvent,
  expiryIn,
  type LabStore,
  type TraceChunk,
} from "../../server/store/lab-store";
import { restoreLab } from "../../server/store/restore/lab";

type Batch = { readonly row: number; readonly chunks: readonly TraceChunk[] };
type Trace = { batches: Batch[]; nextRow: number; lastE: Record<string, number> };

/** An in-memory `LabStore`. */
export function createMemoryStore(): LabStore {
  const logs = new Map<LabCode, LabEvent[]>();
  const ended = new Set<LabCode>();
  const traces = new Map<LabCode, Map<PodId, Trace>>();
  let createKey: string | undefined;

  function traceOf(lab: LabCode, pod: PodId): Trace {
    const pods = traces.get(lab) ?? new Map<PodId, Trace>();
    traces.set(lab, pods);
    const trace = pods.get(pod) ?? { batches: [], nextRow: 1, lastE: {} };
    pods.set(pod, trace);
    return trace;
  }

  const store: LabStore = {
    labs: async () => new Map([...logs].map(([lab, events]) => [lab, expiryIn(events)])),
    read: (lab, labTtlMs = null) =>
      restoreLab((logs.get(lab) ?? []).map(encodeEvent), labTtlMs, (added) => store.append(lab, added)),
    endOf: async (lab) => expiryIn(logs.get(lab) ?? []),
    async append(lab, events) {
      if (ended.has(lab)) return;
      logs.set(lab, [...(logs.get(lab) ?? []), ...events.map((event) => structuredClone(event))]);
    },
    async appendTrace(lab, pod, chunks) {
      if (ended.has(lab)) return;
      const trace = traceOf(lab, pod);
      trace.batches.push({ row: trace.nextRow++, chunks });
      for (const { site, lastE } of chunks) trace.lastE[site] = Math.max(trace.lastE[site] ?? 0, lastE);
    },
    async readTrace(lab, pod, after) {
      const batch = traceOf(lab, pod).batches.find(({ row }) => row > after);
      const lines = batch?.chunks.map((chunk) => chunk.lines).join("");
      return batch === undefined || lines === undefined ? null : { row: batch.row, lines };
    },
    async traceSummary(lab, pod) {
      const { batches, lastE } = traceOf(lab, pod);
      return { events: countOf(batches), lastE: { ...lastE } };
    },
    async trimTrace(lab, pod, keep) {
      const { batches } = traceOf(lab, pod);
      const before = countOf(batches);
      while (countOf(batches.slice(1)) >= keep && batches.length > 0) batches.shift();
      return before - countOf(batches);
    },
    async erase(lab) {
      logs.delete(lab);
      traces.delete(lab);
      ended.add(lab);
    },
    hasEnded: async (lab) => ended.has(lab),
    async createKey(candidate) {
      createKey ??= candidate;
      return createKey;
    },
    check: async () => {},
    space: async () => ({ bytes: 0, freeBytes: 0 }),
    close: async () => {},
  };
  return store;
}

function countOf(batches: readonly Batch[]): number {
  return countEvents(batches.flatMap(({ chunks }) => chunks));
}
