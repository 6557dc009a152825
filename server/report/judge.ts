import type { RunEvidence } from "../../lib/history/evidence";
import { inCausalOrder } from "../../lib/history/in-order";
import { withAbsencesResolved } from "../../lib/history/outages/absences";
import { isCompletion } from "../../lib/history/outcomes";
import { reportOf } from "../../lib/history/report";
import { replayOf } from "../../lib/history/writes/replay";
import { createDigest } from "../../lib/kernel/digest";
import { canonicalJson } from "../../lib/kernel/json";
import type { TraceEvent } from "../../lib/protocol/trace";
import { openForRules } from "../../lib/sandbox/for-rules";

/** What the server knows of a run besides its trace. `more` goes into the report as it is. */
export type KnownOfRun = Omit<RunEvidence, "events" | "digest" | "isProvisional"> & {
  /** Sites that are connected, and so still have something to tell. */
  readonly running: readonly string[];
  readonly more: object;
};

/** Reads a trace piece by piece, and then judges it. It works in a thread of its own (`report-worker.js`). */
export function createJudge() {
  const events: TraceEvent[] = [];
  return {
    read(lines: string): void {
      for (const line of lines.split("\n")) if (line !== "") events.push(JSON.parse(line));
    },
    /** Loads the sandbox where the class merges with functions of its own; `report` needs it. */
    prepare: ({ config }: KnownOfRun) => openForRules(config.app.rules),
    /** The report, written as JSON here so that the server's own thread has nothing to serialise. */
    report({ running, more, ...known }: KnownOfRun): string {
      const told = toldByAll(events, running, known.virtualMs);
      const digest = createDigest();
      for (const event of told) digest.update(canonicalJson(event));
      const evidence = {
        ...known,
        digest: digest.hex(),
        events: withAbsencesResolved(inCausalOrder(told)),
        isProvisional: true,
      };
      const judged = { ...reportOf(evidence), ...replayOf(evidence.events, known.config) };
      return JSON.stringify({ ...judged, expect: [], ...more });
    },
  };
}

/** A connected site that has sent no events for so long is frozen or idle: the report does not wait for it. */
const silentMs = 3_000;

/**
 * The server's own events are there at once, those of a site arrive in batches. At the end of a trace there would be
 * answers to writes whose beginning has not arrived. So the answers after the last event of the slowest connected
 * site are left out.
 */
function toldByAll(
  events: readonly TraceEvent[],
  running: readonly string[],
  nowMs: number,
): readonly TraceEvent[] {
  const lastMs = new Map<string, number>();
  for (const { site, atMs } of events) lastMs.set(site, Math.max(atMs, lastMs.get(site) ?? 0));
  const slowestMs = Math.min(...running.map((site) => lastMs.get(site) ?? 0));
  const endMs = Math.max(slowestMs, nowMs - silentMs);
  return events.filter((event) => !isCompletion(event) || event.atMs <= endMs);
}
