import { Worker } from "node:worker_threads";
import type { SiteAtEnd } from "../../lib/cluster/trace/evidence";
import type { LabCode } from "../../lib/protocol/ids";
import { seedOf } from "../../lib/protocol/lab/seat";
import type { Lab } from "../lab/lab";
import { podOf } from "../lab/state";
import { inspectSites } from "../pod/connections";
import type { Pod } from "../pod/pod";
import { type LabStore, traceLines } from "../store/lab-store";
import type { RunMetadata } from "./judge";

/** Builds a pod's report as JSON, with `extraFields` merged in. */
type LiveReports = (lab: Lab, pod: Pod, extraFields: object) => Promise<Uint8Array>;

/** Worker heap limit, ample for the longest trace. Exceeding it fails only that report. */
const maxHeapMb = 1_500;

/** Bounds the memory that reports take together. */
const maxWorkers = 4;

/**
 * Reports on a live pod from the same inputs as a simulated run: its trace and the sites' current data. Each lab has
 * one report built at a time, so it cannot keep the others waiting.
 */
export function createLiveReports(store: LabStore): LiveReports {
  const running = new Map<LabCode, Promise<unknown>>();
  return async (lab, pod, extraFields) => {
    while (running.has(lab.code) || running.size >= maxWorkers) await Promise.race(running.values());
    const report = makeReport(store, lab, pod, extraFields);
    running.set(
      lab.code,
      Promise.allSettled([report]).then(() => running.delete(lab.code)),
    );
    return report;
  };
}

async function makeReport(store: LabStore, lab: Lab, pod: Pod, extraFields: object): Promise<Uint8Array> {
  const tracedUntilMs = pod.watermark.untilMs();
  await pod.trace.flush();
  const worker = new Worker(new URL("./report-worker.js", import.meta.url), {
    execArgv: [],
    resourceLimits: { maxOldGenerationSizeMb: maxHeapMb },
  });
  const answer = new Promise<Uint8Array>((resolve, reject) => {
    worker.once("message", resolve);
    worker.once("error", reject);
  });
  const [report] = await Promise.all([answer, sendInputs()]);
  return report;

  /** Sends the trace as text, since parsing it on this thread would delay heartbeats. */
  async function sendInputs(): Promise<void> {
    const members = podOf(lab.state(), pod.id).sites;
    const sites = await inspectSites(pod, members);
    for await (const lines of traceLines(store, lab.code, pod.id, members)) worker.postMessage(lines);
    worker.postMessage(metadataOf(lab, pod, sites, extraFields, tracedUntilMs));
  }
}

export function metadataOf(
  lab: Lab,
  pod: Pod,
  sites: readonly SiteAtEnd[],
  extraFields: object,
  tracedUntilMs = pod.watermark.untilMs(),
): RunMetadata {
  const { view } = pod.coordinator.snapshot();
  return {
    scenario: lab.state().title || lab.code,
    seed: seedOf(pod.id, podOf(lab.state(), pod.id).openedAtMs),
    config: view.cluster,
    virtualMs: pod.trace.nowMs(),
    sites,
    authority: view.primary ?? sites[0]?.site ?? null,
    tracedUntilMs,
    extraFields,
  };
}
