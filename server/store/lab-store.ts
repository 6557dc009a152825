import { promisify } from "node:util";
import { deflateRaw, inflateRaw } from "node:zlib";
import { z } from "zod";
import { elideRepeats, type RowText, vectorJsonOf, withoutDittos } from "../../lib/protocol/clock-row";
import type { LabCode, PodId, SiteId } from "../../lib/protocol/ids";
import { restoreStoredLine } from "../../lib/protocol/restore/trace";
import { lastNumberOf, type TraceLine } from "../../lib/protocol/trace-summary";
import type { LabEvent } from "../lab/events";
import { storeVersion } from "./version";

/**
 * Durable storage: an append-only event log per lab and a trace per pod. Implemented on SQLite (the default) and
 * Redis, which pass the same contract tests.
 */
export type LabStore = {
  /** The `endOf` every lab, without reading its events. */
  readonly labs: () => Promise<ReadonlyMap<LabCode, number | null>>;
  /**
   * A lab's events in today's format, oldest first; empty for an unknown lab. `labTtlMs` is the operator's limit on a
   * lab's life, if there is one.
   */
  readonly read: (lab: LabCode, labTtlMs?: number | null) => Promise<readonly LabEvent[]>;
  /** The lab's expiry time, even if other events are unreadable. Null if no event records it. */
  readonly endOf: (lab: LabCode) => Promise<number | null>;
  /** Appends in order and resolves once durable. Dependent actions, such as announcing an epoch, must wait for it. */
  readonly append: (lab: LabCode, events: readonly LabEvent[]) => Promise<void>;
  /** Appends a batch to a pod's trace. Resolves when written; a power cut may still lose the last moments. */
  readonly appendTrace: (lab: LabCode, pod: PodId, chunks: readonly TraceChunk[]) => Promise<void>;
  /** The batch after row `after` (0 for the first), or null at the end. Events were validated on arrival. */
  readonly readTrace: (lab: LabCode, pod: PodId, after: number) => Promise<TracePage | null>;
  /** How many events a pod's trace holds, and the highest `e` of each site. */
  readonly traceSummary: (lab: LabCode, pod: PodId) => Promise<TraceSummary>;
  /** Drops the oldest batches while at least `keep` events remain. Resolves to the number of events dropped. */
  readonly trimTrace: (lab: LabCode, pod: PodId, keep: number) => Promise<number>;
  /** Erases the lab and everything recorded of it. Only its code is kept, for `hasEnded`. It takes no more writes. */
  readonly erase: (lab: LabCode) => Promise<void>;
  /** Whether the lab once existed here and has since been erased. */
  readonly hasEnded: (lab: LabCode) => Promise<boolean>;
  /** The key for creating labs. Atomically stores `candidate` if there is none yet, so that all servers agree. */
  readonly createKey: (candidate: string) => Promise<string>;
  /** Performs a test write. Rejects if the store is not writable. */
  readonly check: () => Promise<void>;
  /** Used and free space. */
  readonly space: () => Promise<{ readonly bytes: number; readonly freeBytes: number }>;
  readonly close: () => Promise<void>;
};

export function encodeEvent(event: LabEvent): string {
  return JSON.stringify({ ...event, format: storeVersion });
}

const expirySchema = z.object({ expiresAtMs: z.number() });

/** The last expiry time that these events set, or null. Tolerates damaged ones. */
export function expiryIn(events: readonly unknown[]): number | null {
  const last = events.findLast((event) => expirySchema.safeParse(event).success);
  return expirySchema.safeParse(last).data?.expiresAtMs ?? null;
}

/** Null for a damaged event. */
export function tryParseJson(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    return null;
  }
}

/** One stored batch. `row` is the cursor for the next read. */
type TracePage = { readonly row: number; readonly lines: string };

export type TraceSummary = {
  readonly events: number;
  readonly lastE: Readonly<Record<string, number>>;
};

/** Streams a pod's trace as batches of JSON lines. `sites` are the pod's members, in order. */
export async function* traceLines(
  store: Pick<LabStore, "readTrace">,
  lab: LabCode,
  pod: PodId,
  sites: readonly SiteId[],
  { needsVectors = true } = {},
): AsyncGenerator<string> {
  let page = await store.readTrace(lab, pod, 0);
  while (page !== null) {
    const lines = withVectors(page.lines, needsVectors ? sites : []);
    yield lines.map((line) => restoreStoredLine(line, sites)).join("\n");
    page = await store.readTrace(lab, pod, page.row);
  }
}

const beforeVector = /^(\{"site":"([^"]+)","e":(\d+),"vc":)\{\}/;

/**
 * Expands compact vector clocks by text substitution. This is safe because serialised JSON has no raw tabs, and no
 * free text precedes `vc`.
 */
function withVectors(text: string, sites: readonly SiteId[]): readonly string[] {
  const lines = text.split("\n").map((line) => line.split("\t"));
  const rows = withoutDittos(lines.map(([, row]) => row));
  return lines.map(([json = ""], n) => {
    const row = rows[n];
    if (row === undefined) return json;
    return json.replace(beforeVector, (_, head, site, e) => head + vectorJsonOf(row, sites, site, e));
  });
}

const deflate = promisify(deflateRaw);
const inflate = promisify(inflateRaw);

/**
 * One site's batch in stored form. It is serialised on arrival: buffering a school's events as objects costs a tenth
 * of the CPU in garbage collection, which delays heartbeats.
 */
export type TraceChunk = {
  readonly site: string;
  /** The highest event number in the chunk. */
  readonly lastE: number;
  /** A summary counts as one. */
  readonly events: number;
  /** Newline-terminated JSON events. If `vc` is empty, a tab and the compact vector clock follow. */
  readonly lines: string;
};

/** Serialises a non-empty, ascending run of one site's events. `rows` are their vector clocks. */
export function chunkOf(events: readonly TraceLine[], rows: readonly RowText[] = []): TraceChunk {
  const last = events.at(-1) as TraceLine;
  const kept = elideRepeats(rows);
  const lineOf = (event: TraceLine, n: number) => {
    const row = kept[n];
    return row === undefined ? JSON.stringify(event) : `${JSON.stringify(event)}\t${row}`;
  };
  // `join` builds a flat string. Concatenation would leave a rope in memory.
  const lines = [...events.map(lineOf), ""].join("\n");
  return { site: last.site, lastE: lastNumberOf(last), events: events.length, lines };
}

export function countEvents(chunks: readonly TraceChunk[]): number {
  return chunks.reduce((sum, { events }) => sum + events, 0);
}

/** Compresses trace lines about tenfold, on zlib's thread pool. */
export function packLines(lines: string): Promise<Uint8Array> {
  return deflate(lines, { level: 2 });
}

export async function unpackLines(packed: Uint8Array | ArrayBuffer): Promise<string> {
  return (await inflate(packed)).toString("utf8");
}
