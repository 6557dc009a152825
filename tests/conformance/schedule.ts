import type { MeasuredFault } from "../../lib/cluster/presets/reference-faults";
import type { SiteId } from "../../lib/protocol/ids";
import type { PlannedRun, PlannedSystem } from "../../lib/simulator/scenario/measured/measured";
import type { ScenarioInput } from "../../lib/simulator/scenario/schema";

export const sites = ["mumbai", "pune", "frankfurt"] as readonly string[] as readonly [
  SiteId,
  SiteId,
  SiteId,
];
const [first, second] = sites;
/** Failure timeout of every preset under comparison. */
export const timeoutMs = 3000;
/** Chosen so that a write is in flight when the fault starts, as in the real runs. */
export const faultMs = 5040;
export const writes = { fromMs: 1000, everyMs: 100, afterMs: 8000 };
/** Minimum observation period, in failure timeouts, however short the fault. */
export const minObservedTimeouts = 4;
/** Client timeout. Without it, requests to a paused site would pile up. */
export const clientTimeoutMs = 1000;
export const localSession = "inside";
export const externalSession = "world";
export const reader = "reader";
/** Delay between sending a write at the first site and reading it at the second. */
export const readerAfterMs = 15;
/** Delay between the two faults of `cut, then crash`. */
export const cutBeforeCrashMs = 1500;
export const firstSite = first;

/** When the clients stop. */
export function writesUntilMs({ timeouts }: PlannedRun, timeout: number): number {
  return faultMs + Math.max(timeouts * timeout + writes.afterMs, minObservedTimeouts * timeout);
}

/**
 * The conformance schedule as a scenario: up to three sites 40 ms apart, one client at the initial primary's site and
 * one external client. Each writes a unique key every 100 ms.
 */
export function scheduleOf({ preset, sites: count }: PlannedSystem, run: PlannedRun): ScenarioInput {
  const untilMs = faultMs + run.timeouts * timeoutMs;
  const durationMs = writesUntilMs(run, timeoutMs);
  const rounds = Math.floor((durationMs - writes.fromMs) / writes.everyMs);
  const ops = Array.from({ length: rounds }, (_, i) => writes.fromMs + i * writes.everyMs).flatMap((atMs) => [
    put(atMs, localSession, first),
    get(atMs + readerAfterMs, `${localSession} ${atMs}`),
    put(atMs + 30, externalSession, "route"),
  ]);
  return {
    name: `${preset}: ${run.fault}`,
    durationMs,
    settleMs: 60_000,
    timeoutMs: clientTimeoutMs,
    sites: sites.slice(0, count),
    cluster: { preset, ...run.setting?.cluster },
    network: { delayMs: 40 },
    timeline: [...ops, ...faultOf(run.fault, untilMs, sites.slice(1, count))] as ScenarioInput["timeline"] &
      object,
  };
}

function put(atMs: number, session: string, site: SiteId | "route") {
  return { atMs, do: "op", session, site, op: { f: "put", key: `${session} ${atMs}`, value: atMs } };
}

function get(atMs: number, key: string) {
  return { atMs, do: "op", session: reader, site: second, op: { f: "get", key } };
}

function faultOf(fault: MeasuredFault, untilMs: number, others: readonly SiteId[]) {
  const crash = (site: SiteId, atMs = faultMs) => [
    { atMs, do: "crash", site },
    { atMs: untilMs, do: "restart", site },
  ];
  const isolate = [
    { atMs: faultMs, do: "isolate", site: first },
    { atMs: untilMs, do: "heal" },
  ];
  switch (fault) {
    case "crash":
      return crash(first);
    case "wipe":
      return [
        { atMs: faultMs, do: "crash", site: first, disk: "lost" },
        { atMs: untilMs, do: "restart", site: first },
      ];
    case "isolate":
      return isolate;
    case "freeze":
      return [
        { atMs: faultMs, do: "pause", site: first },
        { atMs: untilMs, do: "resume", site: first },
      ];
    case "alone":
      return others.flatMap((site) => crash(site));
    case "cut, then crash":
      return [...isolate, ...crash(first, faultMs + cutBeforeCrashMs)];
  }
}
