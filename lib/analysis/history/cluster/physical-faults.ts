/** The server records only that it lost a site. The sites' own records show what had happened to it. */

import { isDisruptive } from "../../../cluster/faults/all";
import type { NodeId, SiteId } from "../../../protocol/ids";
import type { Role } from "../../../protocol/view";
import type { Interval, OpenInterval } from "../interval";
import type { Condition } from "./conditions";
import type { Fault } from "./faults";
import { parseFault } from "./faults";

/** A period in which the lab server could not reach a site. */
export type Absence = OpenInterval & {
  readonly site: SiteId;
  /** Only a closed connection or a restart shows that its process ended. A silent phone may just be offline. */
  hasStopped: boolean;
  /** The time of the last event that the site recorded before its return. */
  lastEventMs: number;
  /** Its disk was lost before it could report, as when its student is removed. `role` is the last that it reported. */
  wiped?: { readonly atMs: number; readonly role: Role };
};

/** The periods of an absence in which the site's direct link to a peer was down. */
type LinkGaps = { readonly peer: NodeId; readonly gaps: readonly Interval[] };

/** A site that recorded events for this long after it was last heard was still running. */
const stillRunningMs = 1_000;
/** How far a link's traced failure or recovery may lie from the start or end of the absence that it belongs to. */
export const linkLagMs = 7_000;

/** An absence as ordinary faults: cut links for as long as the site kept running, and a crash if it then stopped. */
export function physicalFaultsOf(
  absence: Absence,
  links: readonly LinkGaps[],
  all: readonly Absence[],
  nowMs: number,
): readonly Fault[] {
  const { site, fromMs, hasStopped, lastEventMs } = absence;
  const whole = { fromMs, toMs: absence.toMs ?? Infinity };
  if (!hasStopped) return cutsOf(site, whole, links);
  const crashAt = (atMs: number): Fault[] =>
    atMs < Infinity ? [{ do: "crash", site, disk: "kept", atMs, cause: "accident" }] : [];
  const heardMs = lastHeardMs(whole, links, all);
  const wasHeard = Math.min(heardMs, nowMs) - fromMs >= linkLagMs;
  if (!wasHeard && lastEventMs - fromMs < stillRunningMs) return crashAt(fromMs);
  const stopMs = Math.max(lastEventMs, wasHeard ? heardMs : 0);
  const whileRunning = links.map(({ peer, gaps }) => ({
    peer,
    // The peers lose a site when it stops, which is the crash and not a cut.
    gaps: gaps.flatMap((gap) =>
      gap.fromMs < stopMs - stillRunningMs ? { ...gap, toMs: Math.min(gap.toMs, stopMs) } : [],
    ),
  }));
  return [...crashAt(stopMs), ...cutsOf(site, { fromMs, toMs: stopMs }, whileRunning)];
}

/** Isolation if the site lost every peer for the whole absence. Otherwise, a cut for each link that it lost. */
function cutsOf(site: SiteId, whole: Interval, links: readonly LinkGaps[]): Fault[] {
  const during = ({ fromMs, toMs }: Interval, verb: string, repair: string, fields: object) => [
    parseFault(verb, fields, fromMs, "accident"),
    ...(toMs < Infinity ? [parseFault(repair, fields, toMs, "accident")] : []),
  ];
  const isWhole = (gap: Interval) =>
    gap.fromMs - whole.fromMs < linkLagMs && gap.toMs >= whole.toMs - linkLagMs;
  if (links.every(({ gaps }) => gaps.some(isWhole))) return during(whole, "isolate", "reconnect", { site });
  return [{ peer: "coordinator", gaps: [whole] }, ...links].flatMap(({ peer, gaps }) =>
    (gaps.some(isWhole) ? [whole] : gaps).flatMap((gap) =>
      during(gap, "cut", "mend", { site, from: site, to: peer }),
    ),
  );
}

/** The last time that any peer heard the absent site. A peer counts only until it leaves too. */
function lastHeardMs(
  { toMs, fromMs }: Interval,
  links: readonly LinkGaps[],
  all: readonly Absence[],
): number {
  const heardMs = links.map(({ peer, gaps }) => {
    const gone = all.find((each) => each.site === peer && (each.toMs ?? Infinity) > fromMs);
    const lost = gaps.find((gap) => gap.toMs >= toMs - linkLagMs);
    return Math.min(lost?.fromMs ?? toMs, gone?.fromMs ?? toMs);
  });
  return Math.max(fromMs, ...heardMs);
}

/**
 * The faults of a run as a scenario has to inject them. A scenario has no physical faults, so each repair is followed
 * by the faults that it would undo although they last.
 */
export function scriptedFaults(conditions: readonly Condition[]): readonly Fault[] {
  let injected: Fault[] = [];
  return conditions.flatMap(({ fault, physical }) => {
    if (fault === null || fault.cause === "reaction") return [];
    if (!linkVerbs.has(fault.do)) return fault;
    const isPhysical = fault.cause === "accident";
    if (!isPhysical) injected = fault.do === "heal" || fault.do === "reset" ? [] : [...injected, fault];
    if (isDisruptive(fault.do)) return fault;
    const away = [...physical.values()];
    const lasting = isPhysical ? [...injected, ...away.filter((each) => undoes(fault, each))] : away;
    return [fault, ...lasting.map((each) => ({ ...each, atMs: fault.atMs }))];
  });
}

/** True if a repair restores a link that another site's physical fault still cuts. */
function undoes(repair: Fault, fault: Fault): boolean {
  if (repair.do !== "mend") return fault.do === "cut" && fault.to === repair.site;
  return fault.site === repair.to && (fault.do !== "cut" || fault.to === repair.from);
}

const linkVerbs = new Set(["partition", "isolate", "cut", "mend", "reconnect", "heal", "reset"]);
