/** Timelines that need no lesson plan and no particular system: any change of primary, and any lost writes. */

import { everySiteWrites } from "../../../protocol/deciders";
import { formatCount, formatDuration } from "../../../protocol/format";
import { describeRecovery, restartText } from "../../../protocol/lab/recovery";
import type { Role } from "../../../protocol/view";
import type { ExplainedChange } from "../../history/cluster/causes";
import { type Condition, conditionAt, isInMinority, sidesIn, stopOf } from "../../history/cluster/conditions";
import { lostDiskOf } from "../../history/cluster/faults";
import type { Write } from "../../history/writes/write";
import { timeFailover } from "../../results/attribution";
import { type Extent, type Lane, type Step, stopLabels, type Timeline, timeline } from "./timeline";

export type FreeRun = Extent & { readonly nameOf: (site: string) => string };

/** The context on each side of what a picture is about. */
export const contextMs = 2_000;
/** An older fault would squeeze the rest of the picture into a corner. */
const maxLeadMs = 60_000;
/** In a blackout, a site's absence is no sign that it has stopped. */
const noContact = "no contact";

/** `regained` counts the writes that an earlier failover had dropped, and that this one brought back. */
export function takeoverTimeline(run: FreeRun, change: ExplainedChange, regained = 0): Timeline | null {
  const { from: before, to: site, promotedMs: atMs, command, recovery, serverCause } = change;
  if (atMs === null) return null;
  const isElected = run.history.electionIn(change.epoch) !== undefined;
  // The coordinator only watches an election.
  const verdict = isElected || serverCause || recovery ? null : change.verdict;
  const { nameOf } = run;
  const labels = serverCause ? { ...stopLabels, closed: noContact, silent: noContact } : stopLabels;
  const old = stateLane(run, before, labels);
  const [from, to] = [nameOf(before), nameOf(site)];
  const wasPrimary = isPrimaryAt(run, site, atMs - 1);
  function cause(): string {
    if (command) return `An operator promoted ${to} in place of ${from}`;
    if (serverCause === "restart")
      return `${restartText} ${to} took over from ${from}, which was one of them`;
    if (serverCause === "blackout")
      return `The lab server lost contact with the students’ sites, and ${to} took over before ${from} had reconnected`;
    if (isElected) return `A majority elected ${to} in place of ${from}`;
    if (wasPrimary) return `${to} had never stepped down, and took the role back from ${from}`;
    if (!verdict) return `${to} took over from ${from}`;
    if (verdict.site === site) return `${to} declared ${from} dead and took over`;
    const detector = verdict.site === "coordinator" ? "The coordinator" : nameOf(verdict.site);
    return `${detector} declared ${from} dead, and ${to} took over`;
  }
  const decidedMs = Math.max((verdict ?? command)?.atMs ?? atMs, atMs - maxLeadMs);
  // A site that takes its role back is drawn from its repair, not from its failure.
  const fault = [change.cause, conditionAt(run.history.conditions(), decidedMs).fault].find(
    (each) => each !== null && each.atMs > Math.max(change.ledSinceMs, atMs - maxLeadMs),
  );
  const lastLed = old.steps.findLastIndex(([ms, state]) => ms <= atMs && state === "primary");
  const vacatedMs = Math.max(old.steps[lastLed + 1]?.[0] ?? atMs, atMs - maxLeadMs);
  const tookMs = timeFailover(change, [change])?.tookMs ?? 0;
  const failedMs = atMs - tookMs;
  const failover: Lane = { name: "Failover", steps: [[failedMs, "wait", formatDuration(tookMs)], [atMs]] };
  const caption = [
    recovery ? describeRecovery(recovery, nameOf) : `${cause()}.`,
    isPrimaryAt(run, before, atMs) &&
      !wasPrimary &&
      !isElected &&
      !recovery &&
      serverCause !== "restart" &&
      `${from} had not stepped down, so there were two primaries.`,
    regained > 0 &&
      `${to} still had ${formatCount(regained, "write")} that ${from} lacked, so ${regained === 1 ? "it is" : "they are"} back.`,
  ];
  return draw(run, Math.min(fault?.atMs ?? decidedMs, vacatedMs, failedMs), atMs, {
    lanes: [old, stateLane(run, site, labels), ...(tookMs > 0 ? [failover] : [])],
    marks: [
      ...(tookMs > 0 ? [{ atMs: failedMs, label: "failure" }] : []),
      ...(fault?.do === "cut" && !serverCause ? [{ atMs: fault.atMs, label: "link cut" }] : []),
      ...(verdict ? [{ atMs: verdict.atMs, label: "declared dead" }] : []),
      { atMs, label: `${to} ${isElected ? "elected" : wasPrimary ? "takes over" : "promoted"}` },
    ],
    caption: caption.filter(Boolean).join(" "),
  });
}

/** `lost` are writes that `site` acknowledged in one epoch, oldest first. */
export function lossTimeline(run: FreeRun, site: string, lost: readonly Write[]): Timeline | null {
  const { history, nameOf } = run;
  const [first, last] = [lost[0], lost.at(-1)];
  if (first === undefined || last === undefined) return null;
  const lastMs = lost.reduce((max, { endedMs }) => Math.max(max, endedMs ?? 0), last.atMs + 1);
  const wipe = lost.some(({ discarded }) => discarded)
    ? undefined
    : history.conditions().find(({ fault, atMs }) => atMs >= last.atMs && lostDiskOf(fault) === site);
  const hasReached = (other: string) =>
    lost.some(({ holders, formerHolders }) => holders.has(other) || formerHolders.includes(other));
  // Under VRRP a write is also lost to a primary that had the role all along.
  const ruling = history
    .promotions()
    .findLast(
      (each) => each.site !== site && each.atMs <= last.atMs && isPrimaryAt(run, each.site, last.atMs),
    );
  const rival = [last.droppedBy, ruling].find((each) => first.era === null && each && each.site !== site);
  const unreached = rival && !hasReached(rival.site) ? ` that never reached ${nameOf(rival.site)}` : "";
  const isUndecided =
    !wipe &&
    rival !== undefined &&
    !lost.some(({ discarded }) => discarded) &&
    [site, rival.site].every((each) => isPrimaryAt(run, each, run.endMs));
  const outcome = isUndecided
    ? "and both are still primaries. The one that steps down loses its writes"
    : `and the cluster continued without ${lost.length === 1 ? "it" : "them"}`;
  const ending = wipe ? "and then lost its disk" : outcome;
  const marks = [
    ...(wipe ? [{ atMs: wipe.atMs, label: "disk lost" }] : []),
    ...(rival ? [{ atMs: rival.atMs, label: `${nameOf(rival.site)} promoted` }] : []),
  ];
  return draw(run, first.atMs, Math.max(lastMs, ...marks.map(({ atMs }) => atMs)), {
    lanes: [
      stateLane(run, site),
      ...(rival ? [stateLane(run, rival.site)] : []),
      {
        name: `Writes at ${nameOf(site)}`,
        steps: [
          [first.atMs, "lost", `${lost.length} saved, ${isUndecided ? "at risk" : "then lost"}`],
          [lastMs],
        ],
      },
    ],
    marks,
    caption: `${nameOf(site)} acknowledged ${formatCount(lost.length, "write")}${unreached}, ${ending}.`,
  });
}

function isPrimaryAt(run: FreeRun, site: string, atMs: number): boolean {
  return stateLane(run, site).steps.findLast(([ms]) => ms <= atMs)?.[1] === "primary";
}

function draw(
  run: FreeRun,
  fromMs: number,
  toMs: number,
  parts: Pick<Timeline, "marks" | "caption"> & { readonly lanes: readonly Lane[] },
): Timeline | null {
  const spanMs = Math.max(1, toMs - fromMs);
  return timeline(run, { ...parts, fromMs: toMs - spanMs, toMs, margin: contextMs / spanMs });
}

/** A site that is cut off keeps its role here, because a primary that carries on alone is what loses writes. */
function stateLane({ history, nameOf }: FreeRun, site: string, labels = stopLabels): Lane {
  const absence = history.absences().find((each) => each.site === site && each.toMs === null);
  const steps = history.momentsOf(site).flatMap(({ atMs, role, stop, condition }): Step[] => {
    if (stop !== null) return [[atMs, "idle", labels[stop]]];
    // Only its own trace says whether it has stepped down, and that comes with its return.
    if (absence && atMs >= absence.fromMs) return [[atMs, "idle", noContact]];
    if (role === null) return [[atMs]];
    const mode = history.views().findLast((view) => view.atMs <= atMs)?.mode ?? "";
    const label = `${roleName(role, mode)}${isCutOff(site, condition) ? ", cut off" : ""}`;
    return [[atMs, role === "primary" ? "primary" : role === "fenced" ? "idle" : "healthy", label]];
  });
  return { name: nameOf(site), site, steps };
}

/** Only running sites count: one whose peers have failed, or have yet to join, is not cut off from them. */
function isCutOff(site: string, now: Condition): boolean {
  const sides = sidesIn(now).map((side) => side.filter((each) => stopOf(now, each) === null));
  return isInMinority(site, sides, sides.flat().length);
}

function roleName(role: Role, mode: string): string {
  if (role === "primary" && everySiteWrites(mode)) return "running";
  if (mode !== "consensus") return role;
  return role === "primary" ? "leader" : role === "replica" ? "follower" : role;
}
