import { type Cluster, mergeName, ordersByUpdateCount } from "../../protocol/cluster";
import { hasNoLog, isDecidedBySites } from "../../protocol/deciders";
import { cityOf } from "../../protocol/format";
import type { SiteId } from "../../protocol/ids";
import { founderTerm } from "../../protocol/primary-term";
import type { Handover, Survivor } from "../../protocol/trace";
import type { View } from "../../protocol/view";
import { enrol, joinsFrom } from "./disks";
import { memberOf, type PodState, type Turn } from "./pod";
import type { CoordinatorMemory } from "./types";

/** The view of a pod that holds no data yet. */
export function firstView(members: readonly SiteId[], cluster: Cluster): View {
  const isMultiWriter = hasNoLog(cluster);
  const [first] = members;
  return {
    number: 1,
    epoch: isMultiWriter ? 1 : 0,
    primary: null,
    members: cluster.mode === "single" ? members.slice(0, 1) : members.slice(),
    cluster,
    generation: 0,
    seed: null,
    lastReset: 0,
    phase: "serving",
    change: null,
    reason: isMultiWriter ? "Every site accepts reads and writes." : whyNoFirst(cluster, first),
  };
}

function whyNoFirst(cluster: Cluster, first: SiteId | undefined): string {
  return isDecidedBySites(cluster) ? nobodyClaims : waitingForFirst(first, 0);
}

/** Why a pod has no primary yet where the sites elect it. */
export const nobodyClaims = "The sites have not elected a primary yet.";

/** Why a pod without data has no primary yet. */
export function waitingForFirst(first: SiteId | undefined, generation: number): string {
  return first === undefined
    ? "The cluster has no sites."
    : `Waiting for ${cityOf(first)} to start as ${founderTerm(generation)}.`;
}

/** Replaces the view: durable first, then recorded, then sent to everyone who is connected. */
export function issueView(
  turn: Turn,
  change: Partial<Omit<View, "number" | "reason">>,
  reason: string,
  details?: ViewDetails,
): void {
  const { pod } = turn;
  const former = pod.view.primary;
  pod.view = { ...pod.view, ...change, number: pod.view.number + 1, reason };
  if (former !== null && former !== pod.view.primary) memberOf(pod, former).demotedBy = pod.view.number;
  announce(turn, details);
}

/** What only the trace says of a view. */
export type ViewDetails = {
  readonly handover?: Handover | undefined;
  readonly joined?: SiteId;
  readonly recovery?: Survivor | undefined;
};

/** Persists and records the present view and sends it to everyone who is connected. */
export function announce(turn: Turn, { handover, joined, recovery }: ViewDetails = {}): void {
  const { pod, outputs } = turn;
  for (const member of pod.sites.values()) if (member.connected) enrol(pod, member);
  persistMemory(turn);
  const { number, epoch, generation, seed, primary, members, cluster, phase, reason } = pod.view;
  outputs.push({
    type: "record",
    event: {
      kind: "view",
      number,
      epoch,
      generation,
      ...(seed !== null && { seed }),
      primary,
      members: members.slice(),
      cluster,
      mode: cluster.mode,
      merge: mergeName(cluster),
      ...(ordersByUpdateCount(cluster) && { byUpdates: true }),
      phase,
      reason,
      ...(handover && { handover }),
      ...(recovery && { recovery }),
      ...(joined && { joined }),
    },
  });
  for (const { site, connected } of pod.sites.values()) if (connected) sendView(turn, site);
}

export function sendView({ pod, outputs }: Turn, to: SiteId): void {
  outputs.push({
    type: "send",
    to,
    message: { type: "view", view: pod.view, joinsFrom: joinsFrom(pod, to) },
  });
}

/** Emits the durable state. Later outputs depend on it having been stored. */
export function persistMemory({ pod, now, outputs }: Turn): void {
  outputs.push({ type: "persist", memory: memoryOf(pod, now) });
}

/** Records a note in the trace. */
export function note({ outputs }: Turn, text: string, fields?: { readonly writtenOff: SiteId[] }): void {
  outputs.push({ type: "record", event: { kind: "note", text: text.slice(0, 500), ...fields } });
}

/** Records a note on a subject once, however often its condition is found again; null ends the condition. */
export function noteOnce(turn: Turn, subject: string, text: string | null): void {
  const { lastNotes } = turn.pod;
  if (text === null) lastNotes.delete(subject);
  else if (lastNotes.get(subject) !== text) {
    lastNotes.set(subject, text);
    note(turn, text);
  }
}

function memoryOf(pod: PodState, now: number): CoordinatorMemory {
  const { view, syncSet, incumbent } = pod;
  const outstanding = [...pod.sites.values()].map(({ lease }) => (lease === null ? 0 : lease.until - now));
  const { timeoutMs } = view.cluster.detector;
  return {
    view,
    syncSet,
    reign: incumbent,
    disks: [...pod.disks],
    quietMs: Math.max(timeoutMs, pod.quietUntil - now, ...outstanding),
  };
}
