/** Asks many students to fail their sites together, outside an act. Only the pod's trace records the request. */

import { halvesOf } from "../../lib/cluster/faults/sides";
import { every } from "../../lib/cluster/net/timing";
import type { SiteId } from "../../lib/protocol/ids";
import type { JointFault } from "../../lib/protocol/joint-fault";
import type { CommandVerb } from "../../lib/protocol/lab/command";
import { type HandStep, pendingIn } from "../../lib/protocol/lab/hand-step";
import type { PodSnapshot } from "../../lib/protocol/lab/snapshot";
import type { ServerClock } from "../clock";
import type { Pod } from "../pod/pod";
import type { LabLog } from "./log";
import { isCrashed, runForPod } from "./pod-verbs";
import { withRoomSides } from "./room";
import type { Seating } from "./seating";
import { podOf, seatAt } from "./state";

export type JointFaults = ReturnType<typeof createJointFaults>;

type Options = {
  readonly log: LabLog;
  readonly seating: Seating;
  readonly clock: ServerClock;
  readonly pods: () => readonly Pod[];
  readonly onChange: () => void;
  readonly onError: (error: unknown) => void;
};

type Request = Extract<CommandVerb, { do: "askToFail" }>;

const pollEveryMs = 250;
const repairs = { crash: "restart", isolate: "heal" } as const;

export function createJointFaults(options: Options) {
  const { log, clock, pods, onChange, onError } = options;
  const isIsolated = (pod: Pod, site: SiteId) => podOf(log.state(), pod.id).faults.isolated.includes(site);

  /** The server cannot tell a closed tab from an offline phone, so either counts for both. */
  const hasFailed = (pod: Pod, site: SiteId) =>
    pod.reachability.unreachable().includes(site) ||
    isCrashed(pod.connections.at(site)) ||
    isIsolated(pod, site);

  function stepOf(pod: Pod): HandStep | undefined {
    const joint = pod.history.jointFaults.current();
    if (joint === undefined) return undefined;
    const isAsked = joint.recalledMs === null;
    // A student who has been removed will not return.
    const sites = joint.sites.filter((site) => seatAt(log.state(), pod.id, site) !== null);
    const done = sites.filter((site) => hasFailed(pod, site) === isAsked);
    return { do: isAsked ? joint.how : repairs[joint.how], sites, done };
  }

  function note(pod: Pod, joint: JointFault | "recalled" | "ended", text: string): void {
    pod.trace.record("coordinator", { kind: "note", text, joint });
    onChange();
  }

  const end = (pod: Pod) => note(pod, "ended", "The lab no longer waits for the sites that it asked back.");

  const fail = (pod: Pod, how: JointFault["how"], site: SiteId) =>
    runForPod(
      options,
      pod,
      how === "crash" ? { do: how, site, disk: "kept", graceful: true } : { do: how, site },
    );

  /** Null if the pod has no such side. */
  function plan(pod: Pod, { how, side }: Request): JointFault | null {
    const { sites } = withRoomSides(log.state(), pod.snapshot());
    const running = sites.filter(({ id, presence }) => presence === "running" && !hasFailed(pod, id));
    const half = side ? halvesOf(sites, running)?.[side === "left" ? 0 : 1] : sites;
    const asked = running.filter((site) => half?.includes(site));
    if (asked.length === 0) return null;
    return { how, sites: asked.map(({ id }) => id), ...(side && asked[0]?.side && { side }) };
  }

  /** Why the request cannot be made now, or null. */
  function refusalOf(pod: Pod, request: Request): string | null {
    const { situation, sides, isMerging } = pod.snapshot();
    if (log.state().frozen) return "Resume the class first.";
    if (stepOf(pod)) return "The last request is still open. Bring everybody back first.";
    if (!pod.isComplete() || situation.is === "outage" || isMerging || sides.length > 0)
      return "Ask once the cluster is connected and accepts writes.";
    return plan(pod, request) ? null : "No site is running there.";
  }

  async function ask(pod: Pod, request: Request): Promise<void> {
    const joint = plan(pod, request);
    if (joint === null) return;
    const what = joint.how === "crash" ? "shut down" : "go offline";
    note(pod, joint, `${joint.sites.length} of the sites were asked to ${what}.`);
    const bots = joint.sites.filter((site) => seatAt(log.state(), pod.id, site)?.isBot);
    await Promise.all(bots.map((site) => fail(pod, joint.how, site)));
  }

  /** Causes the fault for those who have not, or stops waiting for those who have not returned. */
  async function finish(pod: Pod, only?: SiteId): Promise<void> {
    const step = stepOf(pod);
    if (step?.do === "crash" || step?.do === "isolate") {
      const how = step.do;
      const sites = pendingIn(step).filter((site) => site === (only ?? site));
      await Promise.all(sites.map((site) => fail(pod, how, site)));
    } else if (step && only === undefined) end(pod);
  }

  function poll(pod: Pod): void {
    const step = stepOf(pod);
    if (step === undefined || step.do === "crash") return;
    // The fault layer follows the phone, so that one which comes back early does not end the partition.
    if (step.do === "isolate") {
      for (const site of step.done) if (!isIsolated(pod, site)) fail(pod, "isolate", site).catch(onError);
    } else if (pendingIn(step).length === 0) end(pod);
  }

  return {
    refusalOf,
    ask,
    finish,
    isOpen: () => pods().some(stepOf),
    /** Called as the teacher heals everything. */
    recall(pod: Pod): void {
      if (pod.history.jointFaults.current()?.recalledMs === null)
        note(pod, "recalled", "The sites were asked back.");
    },
    withRequest(snapshot: PodSnapshot): PodSnapshot {
      const pod = pods().find(({ id }) => id === snapshot.id);
      const byHand = pod && stepOf(pod);
      return byHand ? { ...snapshot, byHand } : snapshot;
    },
    close: every(clock, pollEveryMs, () => pods().forEach(poll)),
  };
}
