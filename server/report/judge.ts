import { createHash } from "node:crypto";
import { inCausalOrder } from "../../lib/analysis/history/causal-order";
import { replayOf } from "../../lib/analysis/history/writes/replay";
import { reportOf } from "../../lib/analysis/results/report";
import { loadSandboxIfNeeded } from "../../lib/cluster/quickjs/for-rules";
import type { RunEvidence } from "../../lib/cluster/trace/evidence";
import { isCompletion } from "../../lib/cluster/trace/outcomes";
import { createTraceExpander } from "../../lib/cluster/trace/summaries/expand";
import type { TraceEvent } from "../../lib/protocol/trace";
import type { TraceLine } from "../../lib/protocol/trace-summary";

/** Report inputs other than the trace. `extraFields` is copied into the report unchanged. */
export type RunMetadata = Omit<RunEvidence, "events" | "digest" | "isProvisional"> & {
  /** The pod's watermark when its trace was read. */
  readonly tracedUntilMs: number;
  readonly extraFields: object;
};

const noClocks: Pick<TraceLine, "vc" | "hlc"> = { vc: {}, hlc: [0, 0] };

/** Logical clocks are most of a line's memory, and a report needs them only to match a `recv` with its `send`. */
function withoutClocks(line: TraceLine): TraceLine {
  return line.kind === "recv" ? line : Object.assign(line, noClocks);
}

/** Reads a trace in chunks and builds its report. Runs in the report worker. */
export function createReportBuilder() {
  let events: TraceEvent[] = [];
  const expand = createTraceExpander();
  const digest = createHash("sha256");
  return {
    read(lines: string): void {
      digest.update(lines);
      for (const line of lines.split("\n"))
        if (line !== "") events.push(...expand(withoutClocks(JSON.parse(line))));
    },
    /** Loads the sandbox if the class uses custom merge functions. Call it before `report`. */
    prepare: ({ config }: RunMetadata) => loadSandboxIfNeeded(config.app.rules),
    /** Call it once. The report is written as JSON here, so that the server has nothing to serialise. */
    report({ tracedUntilMs, extraFields, ...known }: RunMetadata): string {
      // The server records its events at once, so the tail acknowledges writes that no site has reported yet.
      events = inCausalOrder(events.filter((event) => !isCompletion(event) || event.atMs <= tracedUntilMs));
      const evidence = {
        ...known,
        digest: digest.digest("hex").slice(0, 32),
        events,
        isProvisional: true,
      };
      const analysis = { ...reportOf(evidence), ...replayOf(events, known.config) };
      return JSON.stringify({ ...analysis, expect: [], ...extraFields });
    },
  };
}
