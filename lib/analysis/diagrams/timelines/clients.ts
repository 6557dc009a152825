/** Timelines of what clients experienced. */

import { formatDuration } from "../../../protocol/format";
import { known } from "../../../protocol/lab/result/parts";
import { isAckedWrite } from "../../results/chronicle";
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

/** Follows the client whose wait the result reports: the median one, or the last. */
function reroutingTimeline(story: Story, client: "Typical" | "Last" = "Typical"): Timeline | null {
  const { fault, next, endMs } = story;
  const { failover, waits } = story.result;
  const waitMs = client === "Last" ? known(waits.lastClientMs) : waits.customersWaitMs;
  if (!fault || !next || !failover || !waitMs) return null;
  const failedMs = next.atMs - failover.tookMs;
  const servedMs = Math.max(next.atMs, failedMs + waitMs);
  // A wait that never ended is measured to the end of the run, give or take the time that the fault took to arrive.
  const isServed = servedMs < endMs - waitMs / 20;
  const route = isServed
    ? changedRoute(story, failover, next.atMs, servedMs)
    : staleConnection(story, failover);
  if (route === null) return null;
  const steps: Step[] = [
    [0, "healthy", "served"],
    [failedMs, "wait", `waits ${formatDuration(waitMs)}`],
  ];
  if (isServed) steps.push([servedMs, "healthy", "served"]);
  return timeline(story, {
    fromMs: failedMs,
    toMs: servedMs,
    margin: 0.42,
    lanes: [
      primaryLane(story, failedMs, formatDuration(failover.tookMs)),
      route.lane,
      { name: `${client} client`, steps },
    ],
    marks: [{ ...fault, atMs: failedMs }, route.mark],
    caption: route.caption,
  });
}

type Route = { readonly lane: Lane; readonly mark: Timeline["marks"][number]; readonly caption: string };
type Sites = { readonly from: string; readonly to: string };

function changedRoute(story: Story, sites: Sites, promotedMs: number, servedMs: number): Route | null {
  const { route } = story.cluster;
  const from = story.nameOf(sites.from);
  const to = story.nameOf(sites.to);
  if (route === "primary")
    return {
      lane: {
        name: "Virtual IP",
        steps: [
          [0, "idle", from],
          [promotedMs, "idle", to],
        ],
      },
      mark: { atMs: promotedMs, label: "address moves" },
      caption: `The address moved to ${to} with the promotion, so clients only had to retry.`,
    };
  if (typeof route === "string") return null;
  if ("dnsTtlMs" in route)
    return {
      lane: {
        name: "DNS cache",
        steps: [
          [0, "idle", `${from}’s address`],
          [servedMs, "idle", `${to}’s`],
        ],
      },
      mark: { atMs: servedMs, label: "new lookup" },
      caption: `${to} was ready, but clients kept using ${from}’s cached address.`,
    };
  const routedMs = story.requests.find(
    (each) => isAckedWrite(each) && each.servedBy === sites.to && each.toMs > promotedMs,
  )?.toMs;
  if (routedMs === undefined) return null;
  return {
    lane: {
      name: "Proxy",
      steps: [
        [promotedMs, "idle", "checks"],
        [routedMs, "idle", to],
      ],
    },
    mark: { atMs: routedMs, label: "proxy switches" },
    caption: `The proxy sent clients to ${to} once it had passed its health checks.`,
  };
}

function staleConnection({ requests, nameOf }: Story, { from, to }: Sites): Route | null {
  const rejected = requests.find(({ error, servedBy }) => error === "NOT_PRIMARY" && servedBy === from);
  if (rejected === undefined) return null;
  const old = nameOf(from);
  return {
    lane: {
      name: "Connection",
      steps: [
        [0, "idle", `to ${old}`],
        [rejected.toMs, "idle", `to ${old}, now a replica`],
      ],
    },
    mark: { atMs: rejected.toMs, label: "rejected" },
    caption: `Clients stayed connected to ${old}, so they never looked up ${nameOf(to)}’s address.`,
  };
}

export const clientPictures = {
  reads: { label: "Timeline of reads during an outage", draw: fromStory(readsTimeline) },
  "waiting-read": { label: "Timeline of a read that waits", draw: fromStory(waitingReadTimeline) },
  rerouting: { label: "Timeline of client routing", draw: fromStory(reroutingTimeline) },
  "last-client": {
    label: "Timeline of the last client to return",
    draw: fromStory((story) => reroutingTimeline(story, "Last")),
  },
};
