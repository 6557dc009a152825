/** Timelines of an outage and of the ways in which it ends. */

import { runningBalancers } from "../../../protocol/balancers";
import { votersOf } from "../../../protocol/deciders";
import { capitalise, formatCount, formatDuration, formatSetting } from "../../../protocol/format";
import { downMsOf } from "../../../protocol/lab/result/result";
import type { Interval } from "../../history/interval";
import { operatorWaitOf } from "../../results/episodes";
import { cityLane, downtimeOf, siteLane, writesLane } from "./lanes";
import { fromStory, type Story } from "./story";
import { type Lane, type Step, type Timeline, timeline } from "./timeline";

function outageTimeline(story: Story): Timeline | null {
  const { fault, old, next, result, unit, nameOf, endMs } = story;
  if (fault === undefined) return null;
  const down = downtimeOf(story);
  // The failure of a learner cannot cause an outage.
  const voters = votersOf({ members: story.cities.map(({ id }) => id), cluster: story.cluster });
  const sites = voters.filter((voter) => story.faults.some(({ site }) => site === voter));
  if (sites.length > 1) return down && jointOutage(story, sites, voters.length, down);
  const failed = fault.site ?? old?.site;
  const lastSaved = [...story.saved.values()].findLast(({ atMs, tookMs }) => atMs - tookMs > fault.atMs);
  if (failed === undefined || (down === null && lastSaved === undefined)) return null;
  const other = next?.site ?? lastSaved?.servedBy ?? failed;
  const isBalancer = fault.do === "crashBalancer";
  const subject = isBalancer ? "load balancer 1" : nameOf(failed);
  const ending = next === undefined ? `${subject} was back` : `${nameOf(next.site)} had taken over`;
  const stopped = result.outage?.isStillDown
    ? `Without ${isBalancer ? "a load balancer" : subject}, no ${unit} could be saved.`
    : `No ${unit} could be saved until ${next === undefined && other !== failed ? "clients reached another site" : ending}.`;
  return timeline(story, {
    ...(down ?? { fromMs: fault.atMs, toMs: endMs }),
    lanes: [
      ...(isBalancer ? balancerLanes(story) : []),
      ...[...new Set([failed, other])].map((site) => siteLane(story, site)),
      writesLane(story),
    ],
    marks: [fault],
    caption: down === null ? `${capitalise(unit)}s were still saved without ${subject}.` : stopped,
  });
}

/** More lanes than this, beside the writes, do not fit on a slide. */
const maxFailedSites = 4;

function jointOutage(story: Story, sites: readonly string[], total: number, down: Interval): Timeline | null {
  const { faults, cluster, unit } = story;
  if (sites.length > maxFailedSites) return null;
  return timeline(story, {
    fromMs: Math.min(down.fromMs, ...faults.map(({ atMs }) => atMs)),
    toMs: down.toMs,
    lanes: [...sites.map((site) => siteLane(story, site)), writesLane(story)],
    marks: faults.filter((fault) => faults.find(({ label }) => label === fault.label) === fault),
    caption: `With ${sites.length} of the ${total} ${cluster.mode === "consensus" ? "voting sites" : "sites"} out of service, no ${unit} could be saved.`,
  });
}

function balancerLanes({ cluster, conditions }: Story): readonly Lane[] {
  const count = runningBalancers(cluster) ?? 0;
  return Array.from({ length: count }, (_, i) => {
    const steps = conditions.map(
      ({ atMs, injected: { crashedBalancers = 0 } }): Step =>
        i < crashedBalancers ? [atMs, "idle", "down"] : [atMs, "healthy", "running"],
    );
    return { name: count === 1 ? "Load balancer" : `Balancer ${i + 1}`, steps };
  });
}

/** RTO and RPO are targets. These examples are on the scale of what a class measures. */
const exampleRtoMs = 5_000;
const exampleRpoMs = 2_000;

const targetLane = (name: string, fromMs: number, lengthMs: number): Lane => ({
  name: `Example ${name}`,
  steps: [[fromMs, "idle", `target: ${formatSetting(lengthMs)}`], [fromMs + lengthMs]],
});

function operatorTimeline(story: Story): Timeline | null {
  const { fault, old, next, nameOf, result } = story;
  const wait = operatorWaitOf(story.changes);
  if (!fault || !old || !next || !wait) return null;
  const isByLab = result.notes.decidedByLab.includes("promote");
  const steps: Step[] = [
    [wait.fromMs, "wait", isByLab ? "no decision" : `reacts in ${formatDuration(wait.toMs - wait.fromMs)}`],
    [wait.toMs],
  ];
  const down = downtimeOf(story);
  const included = isByLab
    ? `went on until the lab promoted ${nameOf(next.site)}`
    : "included the wait for the operator";
  const verdict = down && `, and ${downMsOf(result) > exampleRtoMs ? "missed" : "met"} the target`;
  return timeline(story, {
    fromMs: fault.atMs,
    toMs: Math.max(next.atMs, (down?.fromMs ?? 0) + exampleRtoMs),
    lanes: [
      siteLane(story, old.site),
      { name: "Operator", steps },
      writesLane(story),
      down ? targetLane("RTO", down.fromMs, exampleRtoMs) : siteLane(story, next.site),
    ],
    marks: [
      fault,
      ...(wait.fromMs > fault.atMs ? [{ atMs: wait.fromMs, label: "alert" }] : []),
      { atMs: wait.toMs, label: "promotion" },
    ],
    caption: `The outage ${included}${verdict ?? ""}.`,
  });
}

/** The lost writes as a length of time, which ends with the last of them. */
function recoveryPointTimeline(story: Story): Timeline | null {
  const { old, next, judge, result, unit, faults } = story;
  const lost = judge.lost().filter(({ op }) => story.isShown(op));
  const [first, last] = [lost[0], lost.at(-1)];
  if (!old || !next || !first || !last || lost.length !== result.writes.lost) return null;
  const spanMs = last.atMs - first.atMs;
  const down = downtimeOf(story);
  const writes: Step[] = [
    [0, "healthy", "kept"],
    [first.atMs, "lost", `${formatCount(lost.length, `saved ${unit}`)} lost`],
    [Math.max(last.atMs, first.atMs + 1), "wait", "none saved"],
    [down?.toMs ?? next.atMs, "healthy", "kept"],
  ];
  const amount = lost.length === 1 ? `one ${unit}` : `the last ${formatDuration(spanMs)} of ${unit}s`;
  return timeline(story, {
    fromMs: Math.min(first.atMs, last.atMs - exampleRpoMs),
    toMs: Math.max(last.atMs, next.atMs),
    margin: 0.2,
    lanes: [
      siteLane(story, old.site),
      siteLane(story, next.site),
      { name: capitalise(`${unit}s`), steps: writes },
      targetLane("RPO", last.atMs - exampleRpoMs, exampleRpoMs),
    ],
    marks: faults.filter((fault) => faults.find(({ label }) => label === fault.label) === fault),
    caption: `The failure cost ${amount}, which ${spanMs > exampleRpoMs ? "misses" : "meets"} the target.`,
  });
}

function restoreTimeline(story: Story): Timeline | null {
  const { fault, old, next, changes, result, cluster, unit, nameOf } = story;
  const chosen = changes.find(({ epoch }) => epoch === next?.epoch);
  if (!fault || !old || !next || !chosen || !result.failover) return null;
  const failedMs = next.atMs - result.failover.tookMs;
  const isCold = cluster.standby === "cold";
  const standby: Step[] = isCold
    ? [
        [0, "idle", "not running"],
        [chosen.decidedMs, "wait", "restoring"],
      ]
    : [[0, "healthy", cluster.standby === "hot" ? "replays the log, can serve reads" : "replays the log"]];
  const hasLoss = isCold && result.writes.lost > 0;
  const lost = formatCount(result.writes.lost, unit);
  // A primary takes its base backup when it is promoted.
  const archivedMs = story.chronicle.archivedMs(old.site, failedMs) ?? old.atMs;
  const primary: Step[] = [[0, "primary", "primary"]];
  if (hasLoss) primary.push([archivedMs, "lost", `${lost} lost`]);
  const detection = story.attribution.subject?.verdict ? "timeout" : "handover";
  return timeline(story, {
    // An idle primary archives nothing, so its last archive can be too old to draw.
    fromMs: hasLoss ? Math.max(archivedMs, failedMs - result.failover.tookMs) : failedMs,
    toMs: next.atMs,
    lanes: [
      cityLane(story, old.site, [...primary, [failedMs, "idle", fault.do === "crash" ? "down" : "offline"]]),
      { name: "Coordinator", steps: [[failedMs, isCold ? "idle" : "wait", detection], [chosen.decidedMs]] },
      cityLane(story, next.site, [...standby, [next.atMs, "primary", "primary"]]),
    ],
    marks: [...(hasLoss ? [{ atMs: archivedMs, label: "last archive" }] : []), { ...fault, atMs: failedMs }],
    caption: isCold
      ? `${nameOf(next.site)} first had to restore the archive${hasLoss ? `, which lacked the last ${lost}` : ""}.`
      : `${nameOf(next.site)} was already running, so it had nothing to restore.`,
  });
}

export const recoveryPictures = {
  outage: { label: "Timeline of an outage", draw: fromStory(outageTimeline) },
  operator: { label: "Timeline of a manual failover", draw: fromStory(operatorTimeline) },
  "recovery-point": { label: "Timeline of lost writes, with an RPO", draw: fromStory(recoveryPointTimeline) },
  restore: { label: "Timeline of a standby taking over", draw: fromStory(restoreTimeline) },
};
