/** Runs one half of a comparison as the sandbox would, and describes each moment from what has happened by then. */

import { operationsOf } from "../../analysis/history/operations";
import { presetLabel } from "../../cluster/presets/all";
import type { Flight } from "../../cluster/runtime/flights";
import { must } from "../../kernel/assert";
import { formatCount, formatDuration, seconds } from "../../protocol/format";
import { downMsOf } from "../../protocol/lab/result/result";
import type { PodSiteSnapshot, PodSnapshot } from "../../protocol/lab/snapshot";
import type { ReportOp } from "../../protocol/report";
import type { SoloResult } from "../../simulator/playback/controller";
import { createSoloRun, snapshotEveryMs } from "../../simulator/playback/solo";
import { type Architecture, type SituationId, scenarioOf } from "./situations";

export type ComparisonFrame = {
  readonly pod: PodSnapshot;
  /** The messages that have arrived or been dropped since the previous frame. */
  readonly flights: readonly Flight[];
  readonly system: string;
  readonly sentence: string;
  /** Null while no primary is running, but the outage is still too short for the meter to time. */
  readonly downMs: number | null;
};

type Observed = {
  readonly pod: PodSnapshot;
  readonly mumbai: PodSiteSnapshot;
  readonly lima: PodSiteSnapshot;
  readonly result: SoloResult;
  readonly ops: readonly ReportOp[];
};

export function* framesOf(id: SituationId, architecture: Architecture): Generator<ComparisonFrame, void> {
  const scenario = scenarioOf(id, architecture);
  const flights: Flight[] = [];
  const run = createSoloRun(scenario, 0, "likes", flights);
  for (let atMs = snapshotEveryMs; atMs <= scenario.durationMs; atMs += snapshotEveryMs) {
    run.advance(atMs);
    const pod = must(run.moments().at(-1), "a snapshot").snapshot;
    const mumbai = must(pod.sites[0], "Mumbai");
    const lima = must(pod.sites[1], "Lima");
    const result = run.result();
    const hasPrimary = pod.sites.some(({ role, presence }) => role === "primary" && presence === "running");
    yield {
      pod,
      flights: flights.splice(0).map((flight) =>
        // A seat has no log on show for the number to refer to.
        id === "same-row" && flight.kind === "ack" ? { ...flight, label: "got it" } : flight,
      ),
      system: presetLabel(scenario.cluster.preset),
      sentence: sentences[id][architecture]({ pod, mumbai, lima, result, ops: operationsOf(run.events()) }),
      downMs: hasPrimary || downMsOf(result) > 0 ? downMsOf(result) : null,
    };
  }
}

const onePrimary = "Mumbai, the primary, saves every write. Lima, the standby, keeps a copy.";
const twoPrimaries = "Both data centres save writes, and copy them to each other.";
const seatIsFree = "Both data centres show the seat as free.";

function describeLatency({ ops }: Observed, reason: string): string {
  const [mumbai, lima] = ["mumbai", "lima"].map((city) => {
    const op = ops.findLast(({ session, status }) => session === city && status === "ok");
    return op?.retMs ? formatDuration(op.retMs - op.callMs) : null;
  });
  return mumbai && lima ? `${reason} A write takes ${mumbai} in Mumbai and ${lima} in Lima.` : reason;
}

function describeLoad({ mumbai, lima, result }: Observed): string | null {
  if (!mumbai.load || !lima.load) return null;
  const [first, second] = [mumbai.load, lima.load].map(({ utilization }) => Math.round(utilization * 100));
  const refused = result.rejections?.count ?? 0;
  const outcome =
    refused > 0 ? `Mumbai has refused ${formatCount(refused, "write")}` : "No write has been refused";
  return `Mumbai is ${first}% busy and Lima ${second}%. ${outcome}.`;
}

const sentences: Record<SituationId, Record<Architecture, (observed: Observed) => string>> = {
  "normal-day": {
    "active-passive": (now) => describeLatency(now, "Every write travels to Mumbai, the primary."),
    "active-active": (now) =>
      describeLatency(now, "Each site saves its own writes, and copies them afterwards."),
  },
  "site-fails": {
    "active-passive"({ pod, mumbai, lima, result }) {
      if (mumbai.presence === "running") return onePrimary;
      if (lima.role !== "primary")
        return "Nobody can write: Mumbai is down, and Lima is still only a standby.";
      if (!pod.outage?.firstOkMs)
        return "Lima is now the primary, but the load balancer has not sent it a write yet.";
      return `Nobody could write for ${seconds(downMsOf(result))}, until the failover to Lima. ${formatCount(pod.figures.lostWrites, "saved like was", "saved likes were")} lost, because replication is asynchronous.`;
    },
    "active-active"({ pod: { figures }, mumbai }) {
      if (mumbai.presence === "running") return twoPrimaries;
      if (figures.writesUnknown === 0) return "Lima keeps saving writes. Those sent to Mumbai get no answer.";
      return `Lima never stopped, but clients gave up on ${formatCount(figures.writesUnknown, "write")} sent to Mumbai before the load balancer noticed. What only Mumbai has can be merged if it returns.`;
    },
  },
  "network-splits": {
    "active-passive"({ pod, result }) {
      const { worstMs } = result.waits;
      if (pod.sides.length > 0)
        return "Mumbai keeps saving writes. Lima’s clients cannot reach the primary, so they cannot write.";
      return worstMs
        ? `The network is back. Lima’s clients went ${seconds(worstMs)} without a saved write.`
        : onePrimary;
    },
    "active-active"({ pod, mumbai, lima }) {
      const total = pod.figures.writesOk;
      const [first, second] = [mumbai, lima].map(({ holding }) => holding?.value);
      return first === total && second === total
        ? `Both data centres save writes and merge their counts, so each has all ${total} likes.`
        : `Both keep saving writes, but neither has all ${total} likes: Mumbai has ${first} and Lima ${second}.`;
    },
  },
  "same-row": {
    "active-passive"({ pod, mumbai }) {
      if (mumbai.holding?.value === "free") return seatIsFree;
      return pod.figures.writesFailed === 0
        ? "Asha is told “saved”. Luis waits while his request travels to the primary."
        : "Luis is refused, because Asha has the seat. It was sold once.";
    },
    "active-active"({ mumbai, lima }) {
      if (mumbai.holding?.value === "free") return seatIsFree;
      return mumbai.holding?.value === lima.holding?.value
        ? "The later write wins, so Luis has the seat. Asha was told “saved”, but her booking is gone."
        : "Asha and Luis are both told “saved”. The data centres disagree: this is a conflict.";
    },
  },
  "traffic-doubles": {
    "active-passive": (now) => describeLoad(now) ?? onePrimary,
    "active-active": (now) => describeLoad(now) ?? twoPrimaries,
  },
};
