import { admitsMembers } from "../../protocol/deciders";
import { cityOf, seconds } from "../../protocol/format";
import type { SiteId } from "../../protocol/ids";
import { createArrivalWindow } from "./detector";
import type { Member, PodState, Turn } from "./pod";
import type { CoordinatorInput, CoordinatorMemory, CoordinatorOutput } from "./types";
import { announce, firstView, issueView, note } from "./view";

type Start = Extract<CoordinatorInput, { type: "start" }>;

/** Creates the pod's state, restoring it from `memory` after a restart. */
export function startPod(start: Start, outputs: CoordinatorOutput[]): PodState {
  const { mono: now, memory } = start;
  const pod = createPod(start);
  const turn = { pod, now, outputs };
  if (memory === null) announce(turn);
  else {
    note(turn, `The coordinator restarted. Failover is on hold for ${seconds(memory.quietMs)}.`);
    // Pending changes are not persisted; the operator can request them again.
    if (memory.view.phase === "draining") {
      issueView(turn, { phase: "serving" }, "The change was cancelled because the coordinator restarted.");
    }
  }
  return pod;
}

function createPod({ mono: now, members, cluster, memory }: Start): PodState {
  const view = memory?.view ?? firstView(members, cluster);
  return {
    members: [...members],
    sites: new Map(
      members.map((site) => [site, createMember(site, now, memory, view.cluster.detector.heartbeatMs)]),
    ),
    view,
    syncSet: memory?.syncSet ?? [],
    incumbent: memory?.reign ?? null,
    disks: new Map(memory?.disks),
    vacatedNumber: view.number,
    vacatedMono: now,
    vacancy: null,
    isNew: memory === null,
    quietUntil: memory === null ? now : now + memory.quietMs,
    waitingSince: null,
    lastTick: now,
    behindMs: 0,
    change: null,
    blockedChange: null,
    requestedPrimary: null,
    stopped: null,
    fenceRequestedMono: null,
    recoveredMono: null,
    catchUp: null,
    lastNotes: new Map(),
  };
}

/** The newcomer joins as any new disk does, so the epoch and the primary stay. */
export function addMember(turn: Turn, site: SiteId): void {
  const { pod, now } = turn;
  const { view } = pod;
  if (view.members.includes(site) || !admitsMembers(view)) return;
  if (!pod.sites.has(site))
    pod.sites.set(site, createMember(site, now, null, view.cluster.detector.heartbeatMs));
  pod.members = [...pod.sites.keys()];
  issueView(turn, { members: [...view.members, site] }, `${cityOf(site)} has joined.`, { joined: site });
}

/** After a restart the last primary and its sync set begin as `suspect`: a promotion may have to wait for them. */
function createMember(
  site: SiteId,
  now: number,
  memory: CoordinatorMemory | null,
  heartbeatMs: number,
): Member {
  const wasHere = memory !== null && (memory.reign?.primary === site || memory.syncSet.includes(site));
  return {
    site,
    status: wasHere ? "suspect" : "empty",
    countedFrom: now,
    arrivals: createArrivalWindow(heartbeatMs),
    incarnation: 0,
    connected: false,
    left: false,
    leftMono: 0,
    beatsMono: [],
    report: null,
    lease: null,
    demotedBy: null,
  };
}
