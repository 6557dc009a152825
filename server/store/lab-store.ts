import { promisify } from "node:util";
import { deflateRaw, inflateRaw } from "node:zlib";
import { type RowText, vectorJsonOf, withDittos, withoutDittos } from "../../lib/protocol/clock-row";
import type { LabCode, PodId, SiteId } from "../../lib/protocol/ids";
import type { TraceEvent } from "../../lib/protocol/trace";
import type { LabEvent } from "../lab/events";

/**
 * Where labs are kept. One append-only log of events a lab, and the trace of each pod beside it.
 * The embedded default is SQLite; the interface asks nothing of it that several servers sharing a
 * Redis could not give. Every implementation passes `tests/contract/lab-store`.
 */
export type LabStore = {
  /** Codes of all labs, in no order. */
  readonly labs: () => Promise<readonly LabCode[]>;
  /** A lab's events, oldest first; empty for an unknown lab. */
  readonly read: (lab: LabCode) => Promise<readonly LabEvent[]>;
  /** When an event of the lab says that it ends, whether the rest can be read or not; null where none does. */
  readonly endOf: (lab: LabCode) => Promise<number | null>;
  /**
   * Appends in order. Resolves when the events are on the disk: whatever depends on them (an epoch
   * that is sent out) waits for this.
   */
  readonly append: (lab: LabCode, events: readonly LabEvent[]) => Promise<void>;
  /** Appends a batch to a pod's trace. Resolves when written; a power cut may still lose the last moments. */
  readonly appendTrace: (lab: LabCode, pod: PodId, chunks: readonly TraceChunk[]) => Promise<void>;
  /** The batch after row `after` (0: the first); null at the end. What is kept was checked when it came. */
  readonly readTrace: (lab: LabCode, pod: PodId, after: number) => Promise<TracePage | null>;
  /** How many events a pod's trace holds, and the highest `e` of each site. */
  readonly traceSummary: (lab: LabCode, pod: PodId) => Promise<TraceSummary>;
  /** Drops the oldest batches while `keep` events remain; resolves to how many events went. */
  readonly trimTrace: (lab: LabCode, pod: PodId, keep: number) => Promise<number>;
  /** Erases the lab and everything recorded of it. Only its code is kept, for `hasEnded`. */
  readonly erase: (lab: LabCode) => Promise<void>;
  /** This store has had a lab of that code and has it no more; false where it never knew one. */
  readonly hasEnded: (lab: LabCode) => Promise<boolean>;
  /** Writes and forgets something small; rejects with what is wrong where nothing can be written. */
  readonly check: () => Promise<void>;
  /** What it takes of its disk, and what is left there. */
  readonly space: () => Promise<{ readonly bytes: number; readonly freeBytes: number }>;
  readonly close: () => Promise<void>;
};

/** The lines of some chunks. */
type TracePage = { readonly row: number; readonly lines: string };

export type TraceSummary = {
  readonly events: number;
  readonly lastE: Readonly<Record<string, number>>;
};

/** A pod's trace as JSON lines, a batch at a time, so that nobody needs to hold all of it. `sites` are the pod's. */
export async function* traceLines(
  store: Pick<LabStore, "readTrace">,
  lab: LabCode,
  pod: PodId,
  sites: readonly SiteId[],
): AsyncGenerator<string> {
  let page = await store.readTrace(lab, pod, 0);
  while (page !== null) {
    yield withVectors(page.lines, sites);
    page = await store.readTrace(lab, pod, page.row);
  }
}

const beforeVector = /^(\{"site":"([^"]+)","e":(\d+),"vc":)\{\}/;

/** JSON has no tab, and nothing stands before `vc` that anybody could have chosen. */
function withVectors(text: string, sites: readonly SiteId[]): string {
  const lines = text.split("\n").map((line) => line.split("\t"));
  const rows = withoutDittos(lines.map(([, row]) => row));
  const named = lines.map(([json = ""], n) => {
    const row = rows[n];
    if (row === undefined) return json;
    return json.replace(beforeVector, (_, head, site, e) => head + vectorJsonOf(row, sites, site, e));
  });
  return named.join("\n");
}

const deflate = promisify(deflateRaw);
const inflate = promisify(inflateRaw);

/**
 * What one site told at once, as it is kept. Text from the start: while a school's events wait as objects to be written,
 * collecting garbage takes a tenth of the processor, and every heartbeat waits for it.
 */
export type TraceChunk = {
  readonly site: string;
  /** The highest number among them. */
  readonly lastE: number;
  readonly events: number;
  /** An event as JSON on each, every line ended. Where its `vc` is empty, a tab and its row follow. */
  readonly lines: string;
};

/** Of events of one site, at least one, their numbers rising; `rows` are their vector clocks. */
export function chunkOf(events: readonly TraceEvent[], rows: readonly RowText[] = []): TraceChunk {
  const { site, e: lastE } = events.at(-1) as TraceEvent;
  const kept = withDittos(rows);
  const lineOf = (event: TraceEvent, n: number) => {
    const row = kept[n];
    return row === undefined ? JSON.stringify(event) : `${JSON.stringify(event)}\t${row}`;
  };
  // `join` makes one flat string. Adding up would leave a tree of small ones in memory.
  const lines = [...events.map(lineOf), ""].join("\n");
  return { site, lastE, events: events.length, lines };
}

export function countEvents(chunks: readonly TraceChunk[]): number {
  return chunks.reduce((sum, { events }) => sum + events, 0);
}

/** Lines of a trace repeat each other, so they take a tenth of their size; in zlib's own threads. */
export function packLines(lines: string): Promise<Uint8Array> {
  return deflate(lines, { level: 2 });
}

export async function unpackLines(packed: Uint8Array | ArrayBuffer): Promise<string> {
  return (await inflate(packed)).toString("utf8");
}
