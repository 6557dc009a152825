/** Pictures of who was the primary, and when. */

import { formatCount, formatDuration, formatSetting } from "../../../protocol/format";
import type { MechanismOf } from "../../../protocol/lab/mechanism";
import { isBackground } from "../../../protocol/seat-name";
import { areSevered } from "../../history/cluster/conditions";
import { isLoss } from "../../history/writes/key-state";
import { isAckedWrite } from "../../results/chronicle";
import { cityLane, siteLane } from "./lanes";
import { fromStory, type Story } from "./story";
import { type Step, type Timeline, timeline } from "./timeline";

function flappingTimeline(story: Story): Timeline | null {
  const { fault, old, conditions, promotions, cluster, nameOf } = story;
  if (fault?.do !== "cut" || !old) return null;
  const falseFailovers = story.attribution.planned.filter(({ kind }) => kind === "false");
  const gaps = conditions.map(
    (now): Step =>
      areSevered(now, old.site, "coordinator") ? [now.atMs, "wait", "lost"] : [now.atMs, "idle", "arrive"],
  );
  if (!gaps.some(([, look]) => look === "wait")) return null;
  const others = new Set(falseFailovers.map(({ to }) => to).filter((site) => site !== old.site));
  const tenures = (site: string) =>
    promotions.map((each): Step => (each.site === site ? [each.atMs, "primary", "primary"] : [each.atMs]));
  const timeout = `the ${formatSetting(cluster.detector.timeoutMs)} timeout`;
  return timeline(story, {
    fromMs: fault.atMs,
    toMs: story.endMs,
    margin: 0.15,
    lanes: [
      { name: "Heartbeats", steps: gaps },
      ...[old.site, ...others].map((site) => cityLane(story, site, tenures(site))),
    ],
    marks: falseFailovers.map(({ decidedMs }, i) => ({ atMs: decidedMs, label: `failover ${i + 1}` })),
    caption:
      others.size === 0
        ? `No gap in the heartbeats outlasted ${timeout}, so none caused a failover.`
        : `${nameOf(old.site)} was healthy, but was replaced when a gap outlasted ${timeout}.`,
  });
}

function failbackTimeline(story: Story): Timeline | null {
  const { fault, old, next, promotions } = story;
  const { failover, primaryChanges } = story.result;
  const failbackMs = primaryChanges?.failbackMs ?? null;
  const back = next && promotions.find(({ site, atMs }) => site === old?.site && atMs > next.atMs);
  if (!fault || !next || !back || !failover || failbackMs === null) return null;
  const change = (toMs: number, tookMs: number): Step[] => [
    [toMs - tookMs, "wait", formatDuration(tookMs)],
    [toMs],
  ];
  return timeline(story, {
    fromMs: fault.atMs,
    toMs: back.atMs,
    lanes: [
      siteLane(story, back.site),
      siteLane(story, next.site),
      {
        name: "Time to switch",
        steps: [...change(next.atMs, failover.tookMs), ...change(back.atMs, failbackMs)],
      },
    ],
    marks: [fault, { atMs: next.atMs, label: "failover" }, { atMs: back.atMs, label: "failback" }],
    caption: "The failback had no failure to detect, because both sites were running.",
  });
}

function leaseTimeline(story: Story): Timeline | null {
  const { fault, old, next, history, nameOf } = story;
  if (!fault || !old || !next || story.result.primaryChanges?.twoPrimariesMs) return null;
  const expiredMs = history
    .momentsOf(old.site)
    .find(({ role, atMs }) => role === "fenced" && atMs > fault.atMs)?.atMs;
  if (expiredMs === undefined || expiredMs >= next.atMs) return null;
  const lostWrites = story.result.writes.lost;
  const lost: Step[] =
    lostWrites > 0 ? [[fault.atMs, "lost", `${formatCount(lostWrites, story.unit)} lost`]] : [];
  const left = `${formatDuration(expiredMs - fault.atMs)} left`;
  return timeline(story, {
    fromMs: fault.atMs,
    toMs: next.atMs,
    margin: 0.5,
    lanes: [
      cityLane(story, old.site, [
        [old.atMs, "primary", "primary"],
        ...lost,
        [expiredMs, "idle", "rejects writes"],
      ]),
      { name: "Its lease", steps: [[old.atMs, "idle", "renewed"], [fault.atMs, "wait", left], [expiredMs]] },
      siteLane(story, next.site),
    ],
    marks: [fault, { atMs: expiredMs, label: "lease expires" }],
    caption: `${nameOf(old.site)} stopped before ${nameOf(next.site)} started, so there were never two primaries.`,
  });
}

function pauseTimeline(story: Story): Timeline | null {
  const { fault, old, next, changes, judge, nameOf } = story;
  if (fault?.do !== "pause" || !old || !next) return null;
  const change = changes.find(({ epoch }) => epoch === next.epoch);
  const write = story.requests
    .filter((each) => isAckedWrite(each) && story.isShown(each.id) && isLoss(judge.writeOutcomeOf(each.id)))
    .find(({ servedBy, toMs }) => servedBy === old.site && toMs > next.atMs);
  if (!write || change?.handover?.cause !== "silent") return null;
  // A paused site records nothing, so this is when the coordinator saw its lease run out.
  const expiredMs = change.deposedMs;
  // Nor does it record a request until it resumes, but the script knows when it sent one.
  const sent = story.plan?.steps.findLast(
    (step) => step.do === "op" && step.fromMs > fault.atMs && step.fromMs < write.fromMs,
  );
  const value = judge.write(write.id)?.arg;
  return timeline(story, {
    fromMs: fault.atMs,
    toMs: write.toMs,
    margin: 0.36,
    lanes: [
      siteLane(story, old.site),
      {
        name: "Its lease",
        steps: [
          [old.atMs, "healthy", "valid"],
          [expiredMs, "idle", "expired"],
        ],
      },
      siteLane(story, next.site),
      {
        // Labels are not masked, so they never quote a student's text.
        name: typeof value === "number" && story.unit === "write" ? `Write of ${value}` : `One ${story.unit}`,
        steps: [
          [sent?.fromMs ?? write.fromMs, "wait", "queued"],
          [write.toMs, "lost", "lost"],
        ],
      },
    ],
    marks: [fault, { atMs: write.toMs, label: "acknowledged" }],
    caption: `${nameOf(old.site)} resumed and said “saved” before it noticed that its lease had expired.`,
  });
}

function forkOf(story: Story): MechanismOf<"fork"> | null {
  const { requests, judge, result, unit, fault, chronicle, divergence } = story;
  const overlap = chronicle.splitBrain();
  if (overlap === null || !fault) return null;
  const { older, newer, ms } = overlap;
  const counted = requests.filter(
    (each) => isAckedWrite(each) && (result.countsBackground || !isBackground(each.id)),
  );
  const losers = new Set(
    counted.filter(({ id }) => isLoss(judge.writeOutcomeOf(id))).map(({ servedBy }) => servedBy),
  );
  // Under VRRP the old primary takes the address back, so it is the new one whose history is discarded.
  const isOldKept = losers.has(newer.servedBy);
  const [winner, loser] = isOldKept ? [older, newer] : [newer, older];
  const since = counted.filter(
    ({ id, toMs, epoch }) =>
      (isOldKept ? toMs > fault.atMs : epoch >= newer.epoch) && !isLoss(judge.writeOutcomeOf(id)),
  );
  // The branches end once the partition has healed and the loser has stopped. Later writes belong to one history again.
  const healedMs = divergence ? (divergence.partition.healedMs ?? Infinity) : 0;
  const stoppedMs = counted.findLast(({ id }) => isLoss(judge.writeOutcomeOf(id)))?.toMs ?? 0;
  const kept = since.filter(
    ({ servedBy, toMs }) => servedBy === winner.servedBy && toMs <= Math.max(healedMs, stoppedMs),
  ).length;
  if (kept === 0 || losers.size !== 1 || !losers.has(loser.servedBy)) return null;
  return {
    kind: "fork",
    atMs: older.toMs,
    overlapMs: ms,
    unit,
    shared: Math.max(0, result.writes.saved - result.writes.lost - since.length),
    discarded: { site: loser.servedBy ?? "", writes: result.writes.lost },
    kept: { site: winner.servedBy ?? "", writes: kept },
    oldPrimary: older.servedBy ?? "",
  };
}

export const primaryPictures = {
  flapping: { label: "Timeline of lost heartbeats", draw: fromStory(flappingTimeline) },
  failback: { label: "Timeline of a failback", draw: fromStory(failbackTimeline) },
  lease: { label: "Timeline of an expiring lease", draw: fromStory(leaseTimeline) },
  pause: { label: "Timeline of a paused primary", draw: fromStory(pauseTimeline) },
  fork: { label: "Histories of two primaries", draw: fromStory(forkOf) },
};
