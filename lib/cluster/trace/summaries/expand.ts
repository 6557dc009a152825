import { createRecent } from "../../../kernel/recent";
import type { TraceEvent } from "../../../protocol/trace";
import type { ApplySummary, TraceLine } from "../../../protocol/trace-summary";
import { type Arrival, isArrival } from "../outcomes";
import { checksumOf } from "./summarise";

/** The writes that a trace has reported in full, to which summaries refer. */
export type ReportedWrites = {
  readonly add: (event: TraceEvent) => void;
  /** The summary's `apply` events, with null for each write that is not known. */
  readonly expand: (summary: ApplySummary) => readonly (Arrival | null)[];
};

/** How far back a summary can refer. A site that applies an older write has to report it in full. */
const maxReportedWrites = 20_000;
/** A stored summary may refer back 40,000 writes, plus those of its own batch, so a reader remembers more. */
const maxStoredWrites = 80_000;
/** Reports kept per operation. */
const maxVariants = 8;

type ReportedWrite = ReturnType<typeof reportedWriteOf>;

/** What every site's event for a write has in common. The rest of an event would double its size. */
function reportedWriteOf(event: Arrival, checksum: number) {
  const { op, key, position, shadow, stream, read, f, arg, wallMs, lww, epoch } = event;
  return { checksum, op, key, position, shadow, stream, read, f, arg, wallMs, lww, epoch };
}

export function createReportedWrites(limit = maxReportedWrites): ReportedWrites {
  const reports = createRecent<string, readonly ReportedWrite[]>(limit);
  const find = (op: string, checksum: number) =>
    reports.get(op)?.find((report) => report.checksum === checksum);
  /** The write's own id is shared by all sites, whereas each entry's copy would stay in memory. */
  const shared = (op: string | null) => (op === null ? null : (reports.get(op)?.[0]?.op ?? op));

  return {
    add(event) {
      if (!isArrival(event)) return;
      const checksum = checksumOf(event);
      const others = reports.get(event.op)?.filter((report) => report.checksum !== checksum) ?? [];
      const write = find(event.op, checksum) ?? reportedWriteOf(event, checksum);
      reports.set(event.op, [write, ...others].slice(0, maxVariants));
    },
    expand({ site, e, vc, errMs, hlc, writes }) {
      let shown: string | null = null;
      return writes.map(([name, checksum, atMs, after, over = shown, beside], i) => {
        const write = find(name, checksum);
        shown = shared(after === undefined ? name : after);
        if (write === undefined) return null;
        const { op, key, position, shadow, stream, read, f, arg, wallMs, lww, epoch } = write;
        return {
          site,
          e: e + i,
          vc,
          atMs,
          errMs,
          wallMs,
          hlc,
          kind: "apply",
          op,
          key,
          position,
          shadow,
          stream,
          read,
          f,
          arg,
          lww,
          epoch,
          over: shared(over),
          shows: shown,
          beside,
        };
      });
    },
  };
}

/**
 * Turns a stored trace's lines into events, in stored order. A write whose report was trimmed from the start of the
 * trace is left out.
 */
export function createTraceExpander(): (line: TraceLine) => readonly TraceEvent[] {
  const reported = createReportedWrites(maxStoredWrites);
  return (line) => {
    if (line.kind === "applied") return reported.expand(line).filter((event) => event !== null);
    reported.add(line);
    return [line];
  };
}
