import { everySiteWrites } from "../../protocol/deciders";
import type { Outage } from "../../protocol/lab/snapshot";
import { hasFailed } from "../history/cluster/causes";
import { type Condition, onsetOf } from "../history/cluster/conditions";
import type { ClusterHistory } from "../history/cluster/history";
import type { PodObservation } from "./observation";

/** The downtime meter's outage, with what a clock needs to agree with the failover time that follows it (H18). */
export function timeOutage(outage: Outage, history: ClusterHistory, pod: PodObservation): Outage {
  const { lastOkMs, firstOkMs } = outage;
  const failedMs = firstOkMs === null ? failedMsOf(outage, history, pod) : null;
  const fromMs = Math.min(lastOkMs, failedMs ?? lastOkMs);
  if (
    (pod.awaited && firstOkMs === null) ||
    history.wasInterrupted(fromMs, firstOkMs ?? pod.nowMs) ||
    continuesRestart(outage, history)
  )
    return { ...outage, wasInterrupted: true };
  return failedMs === null ? outage : { ...outage, failedMs };
}

/** A restarted server's first reading may come long after its start, as when it has to start the bots again. */
function continuesRestart({ lastOkMs, firstOkMs }: Outage, { reports }: ClusterHistory): boolean {
  const stoppedMs = reports.stoppedMs();
  const first = reports.readings.find(({ fromMs }) => fromMs > stoppedMs);
  const isAfter = Number.isFinite(stoppedMs) && (firstOkMs ?? Infinity) > stoppedMs;
  return isAfter && first?.state === "down" && lastOkMs <= first.fromMs;
}

/** Null unless the primary had failed by the time that the outage was reported. */
function failedMsOf(
  { lastOkMs }: Outage,
  history: ClusterHistory,
  { coordinator, silentSinceMs }: PodObservation,
): number | null {
  const site = history.views().findLast(({ atMs, primary }) => atMs <= lastOkMs && primary !== null)?.primary;
  const reading = history.reports.readings.at(-1);
  if (!site || reading?.state !== "down" || everySiteWrites(coordinator.view.cluster.mode)) return null;
  const isOut = (now: Condition) => hasFailed(now, site) || now.injected.isolated.includes(site);
  const fault = onsetOf(history.conditions(), isOut, reading.fromMs, reading.fromMs);
  if (fault !== null) return fault.atMs;
  // A silent phone enters the history only after three heartbeats, dated from its last contact.
  const silentMs = silentSinceMs?.(site) ?? Infinity;
  return silentMs <= reading.fromMs ? history.absenceStartMs(site, silentMs) : null;
}
