import type { SiteAtEnd } from "../../lib/cluster/trace/evidence";
import { seedOf } from "../../lib/protocol/lab/seat";
import type { Lab } from "../lab/lab";
import { podOf } from "../lab/state";
import { inspectSites } from "../pod/connections";
import type { Pod } from "../pod/pod";
import { type LabStore, traceLines } from "../store/lab-store";
import type { RunMetadata } from "./judge";
import { type BuiltReport, createReportQueue } from "./report-queue";
import { runWorker } from "./run-worker";
import { spareMemoryMb } from "./spare-memory";

/** Builds a pod's report as JSON, with `extraFields` merged in, unless `signal` aborts first. */
type LiveReports = (lab: Lab, pod: Pod, extraFields: object, signal: AbortSignal) => Promise<BuiltReport>;

/** Reports on a live pod from the same inputs as a simulated run: its trace and the sites' current data. */
export function createLiveReports(store: LabStore): LiveReports {
  const enqueue = createReportQueue(spareMemoryMb);
  return (lab, pod, extraFields, signal) =>
    enqueue({
      lab: lab.code,
      isClass: lab.state().kind !== "try",
      signal,
      build: (memoryMb, stop) => runWorker(inputOf(store, lab, pod, extraFields), memoryMb, stop),
    });
}

/** The trace stays text, since parsing it on this thread would delay heartbeats. */
async function* inputOf(store: LabStore, lab: Lab, pod: Pod, extraFields: object): AsyncGenerator<string> {
  const tracedUntilMs = pod.watermark.untilMs();
  await pod.trace.flush();
  const members = podOf(lab.state(), pod.id).sites;
  const sites = await inspectSites(pod, members);
  yield* traceLines(store, lab.code, pod.id, members);
  yield JSON.stringify(metadataOf(lab, pod, sites, extraFields, tracedUntilMs));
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
