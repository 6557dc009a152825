/** Timelines of what clients experienced. */

import { formatDuration } from "../../../protocol/format";
import { known } from "../../../protocol/lab/result/parts";
import { type ReadBack, slowestReadBackOf } from "../../results/episodes";
import { downtimeOf, writesLane } from "./lanes";
import { fromStory, type Story } from "./story";
import { type Lane, type Step, type Timeline, timeline } from "./timeline";

function primaryLane({ old, next, nameOf }: Story, failedMs: number, gap: string): Lane {
  const tenure = (of: Story["old"]): Step[] => (of ? [[of.atMs, "primary", nameOf(of.site)]] : []);
  return { name: "Primary", steps: [...tenure(old), [failedMs, "idle", gap], ...tenure(next)] };
}

function readsTimeline(story: Story): Timeline | null {
  const { fault, next, result } = story;
  const down = downtimeOf(story);
  const readsWhileDown = known(result.requests.readsWhileDown);
  if (!fault || !down || !readsWhileDown || !(next || result.outage?.isStillDown)) return null;
  const steps: Step[] = [
    [0, "healthy", "served"],
    [down.fromMs, "healthy", `${readsWhileDown} served`],
    [down.toMs, "healthy", "served"],
  ];
  return timeline(story, {
    ...down,
    margin: 0.4,
    lanes: [primaryLane(story, fault.atMs, "none"), writesLane(story), { name: "Reads", steps }],
    marks: [fault, ...(next ? [{ atMs: next.atMs, label: "promotion" }] : [])],
    caption: "The replicas kept answering reads while there was no primary to accept writes.",
  });
}

function waitingReadTimeline(story: Story): Timeline | null {
  const { requests, isShown, service, cluster, nameOf } = story;
  const slowest = slowestReadBackOf(
    requests.filter(({ id }) => isShown(id)),
    service.sinceMs(),
  );
  if (slowest === null || cluster.readFrom !== "token") return null;
  const { write, read, waitMs } = slowest;
  if (read.servedBy === null || write.servedBy === null) return null;
  const isForwarded = read.servedBy === write.servedBy;
  const replica = isForwarded
    ? forwardingReplica(story, slowest)
    : answeringReplica(story, slowest, read.servedBy);
  if (replica === null) return null;
  return timeline(story, {
    fromMs: write.toMs,
    toMs: read.toMs,
    margin: 0.25,
    lanes: [
      { name: "Primary", site: write.servedBy, steps: [[write.toMs, "primary", "has the write"]] },
      replica,
      {
        name: "Writer’s read",
        steps: [[read.fromMs, "wait", `waits ${formatDuration(waitMs)}`], [read.toMs]],
      },
    ],
    marks: [
      { atMs: write.toMs, label: "write saved" },
      { atMs: read.toMs, label: isForwarded ? "primary answers" : "replica answers" },
    ],
    caption: isForwarded
      ? "The replica could not catch up in time, so it passed the read to the primary."
      : `The replica in ${nameOf(read.servedBy)} did not answer until it had the reader’s own write.`,
  });
}

function answeringReplica(
  { chronicle }: Story,
  { write, read, waitMs }: ReadBack,
  site: string,
): Lane | null {
  const appliedMs = chronicle.appliedMs(site, write.id);
  // It must have caught up during the read. The tolerance is for the error between two devices' clocks.
  if (appliedMs === undefined || appliedMs <= read.fromMs || appliedMs > read.toMs + waitMs / 10) return null;
  return {
    name: "Replica",
    site,
    steps: [
      [write.toMs, "idle", "behind"],
      [Math.min(appliedMs, read.toMs), "healthy", "has it"],
    ],
  };
}

/** A replica holds a read for one heartbeat before it forwards it (E75). The reply does not say which replica did. */
function forwardingReplica({ chronicle, cluster, cities }: Story, { write, read }: ReadBack): Lane | null {
  const heldMs = read.fromMs + cluster.detector.heartbeatMs;
  const isBehind = (site: string) =>
    site !== write.servedBy && (chronicle.appliedMs(site, write.id) ?? heldMs) >= heldMs;
  if (read.toMs < heldMs || !cities.some(({ id }) => isBehind(id))) return null;
  return { name: "Replica", steps: [[write.toMs, "idle", "behind"], [read.toMs]] };
}

export const clientPictures = {
  reads: { label: "Timeline of reads during an outage", draw: fromStory(readsTimeline) },
  "waiting-read": { label: "Timeline of a read that waits", draw: fromStory(waitingReadTimeline) },
};
