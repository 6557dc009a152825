import { createHash } from "node:crypto";
import { inCausalOrder } from "../../lib/analysis/history/causal-order";
import { replayOf } from "../../lib/analysis/history/writes/replay";
import { reportOf } from "../../lib/analysis/results/report";
import { loadSandboxIfNeeded } from "../../lib/cluster/quickjs/for-rules";
import type { RunEvidence } from "../../lib/cluster/trace/evidence";
import { isCompletion } from "../../lib/cluster/trace/outcomes";
import { createTraceExpander } from "../../lib/cluster/trace/summaries/expand";
import type { TraceEvent } from "../../lib/protocol/trace";

/** Report inputs other than the trace. `extraFields` is copied into the report unchanged. */
export type RunMetadata = Omit<RunEvidence, "events" | "digest" | "isProvisional"> & {
  /** The pod's watermark when its trace was read. */
  readonly tracedUntilMs: number;
  readonly extraFields: object;
};

/** Reads a trace in chunks and builds its report. Runs in the report worker. */
export function createReportBuilder() {
  const events: TraceEvent[] = [];
  const expand = createTraceExpander();
  const digest = createHash("sha256");
  return {
    read(lines: string): void {
      digest.update(lines);
      for (const line of lines.split("\n")) if (line !== "") events.push(...expand(JSON.parse(line)));
    },
    /** Loads the sandbox if the class uses custom merge functions. Call it before `report`. */
    prepare: ({ config }: RunMetadata) => loadSandboxIfNeeded(config.app.rules),
    /** The report, written as JSON here so that the server's own thread has nothing to serialise. */
    report({ tracedUntilMs, extraFields, ...known }: RunMetadata): string {
      // The server records its events at once, so the tail acknowledges writes that no site has reported yet.
      const settled = events.filter((event) => !isCompletion(event) || event.atMs <= tracedUntilMs);
      const evidence = {
        ...known,
        digest: digest.copy().digest("hex").slice(0, 32),
        events: inCausalOrder(settled),
        isProvisional: true,
      };
      const analysis = { ...reportOf(evidence), ...replayOf(evidence.events, known.config) };
      return JSON.stringify({ ...analysis, expect: [], ...extraFields });
    },
  };
}
