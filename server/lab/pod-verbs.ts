import { z } from "zod";
import { isFaultVerb, listRepairs } from "../../lib/cluster/faults/reducer";
import { unreachable } from "../../lib/kernel/assert";
import { err, ok, type Result } from "../../lib/kernel/result";
import type { ClusterPatch } from "../../lib/protocol/cluster";
import type { SiteId } from "../../lib/protocol/ids";
import type { ApiError } from "../../lib/protocol/lab/api-error";
import type { CommandVerb } from "../../lib/protocol/lab/command";
import type { CommandDone, SeatCommand } from "../../lib/protocol/lab/wire";
import { clientTimeoutMs } from "../../lib/protocol/limits";
import { type Outcome, outcomeSchema, unserved } from "../../lib/protocol/operation";
import { manualResolutionSession, type VerbOf } from "../../lib/protocol/verb";
import { apiError } from "../api-error";
import { applyClusterPatch } from "../catalogue";
import { confirmWithinMs, type SeatConnection } from "../pod/connections";
import { traceCommand } from "../pod/fault-control";
import type { Pod } from "../pod/pod";
import type { LabLog } from "./log";
import type { OneCluster } from "./one-cluster";
import { withAisle } from "./room";
import type { Seating } from "./seating";
import { podOf, seatAt } from "./state";

export type VerbAnswer = Result<Pick<CommandDone, "unreached"> & Partial<CommandDone>, ApiError>;

/** A command for one pod, from the console or a lesson. */
export type PodVerb = Exclude<CommandVerb, { do: ClassVerbName }>;
/** Verbs that target the lab rather than a pod. */
export const classVerbs = [
  "freeze",
  "unfreeze",
  "lock",
  "unlock",
  "rename",
  "phase",
  "kickAbsent",
  "find",
  "allowSeat",
  "refuseSeat",
  "removeText",
  "restoreText",
  "showPage",
  "hidePage",
  "project",
  "next",
  "back",
  "skip",
  "takeaway",
  "slide",
  "check",
  "discuss",
  "includeOptional",
  "closeChoice",
  "approveText",
  "act",
  "choose",
  "stop",
  "go",
  "addBots",
  "showResult",
  "hideResult",
  "ask",
  "withdrawQuestion",
  "askToFail",
  "finishRequest",
  "whatIf",
  "backToLesson",
] as const satisfies readonly CommandVerb["do"][];
type ClassVerbName = (typeof classVerbs)[number];

type VerbContext = {
  readonly log: LabLog;
  readonly seating: Seating;
  readonly oneCluster?: OneCluster | null;
};

/** Executes a verb on one pod. Resolves when the affected tabs confirm or time out. */
export async function runForPod(lab: VerbContext, pod: Pod, verb: PodVerb): Promise<VerbAnswer> {
  if (isFaultVerb(verb)) {
    const fault = verb.do === "partition" ? withAisle(lab.log.state(), verb) : verb;
    return ok({ unreached: await pod.faults.inject(fault) });
  }
  switch (verb.do) {
    case "op":
      return runOp(pod, verb);
    case "resolve": {
      const { site, key, value } = verb;
      traceCommand(pod.trace, "resolve", { site, key, value });
      return runOp(
        pod,
        { do: "op", session: manualResolutionSession, site, op: { f: "put", key, value } },
        "held",
      );
    }
    case "crash": {
      const { disk, site, graceful } = verb;
      traceCommand(pod.trace, "crash", { site, disk, graceful, isOrdered: true });
      const result = await operate(pod, site, { do: "crash", disk, graceful });
      if (disk === "lost") await pod.coordinator.forget(site);
      return answerFromReply(site, result);
    }
    case "restart":
      return restart(lab, pod, verb.site);
    case "promote":
    case "failback":
    case "rejoin":
      traceCommand(pod.trace, verb.do, { site: verb.site });
      return answerFromRefusal(await pod.coordinator[verb.do](verb.site));
    case "recover": {
      const refused = await pod.coordinator.recover();
      if (refused === null) traceCommand(pod.trace, verb.do, {});
      return answerFromRefusal(refused);
    }
    case "configure":
      return configure(lab, pod, verb);
    case "traffic": {
      const { traffic: before } = podOf(lab.log.state(), pod.id);
      const { ratePerSec, unattendedMinutes, mix = before.mix, keys = before.keys } = verb;
      const traffic = { ratePerSec, unattendedMinutes, mix, keys };
      pod.traffic.set(traffic);
      await lab.log.commit({ type: "traffic", pod: pod.id, traffic });
      return ok({ unreached: [] });
    }
    case "reset":
      return lab.oneCluster
        ? answerFromRefusal(await lab.oneCluster.restart(verb.cluster))
        : reset(lab, pod, verb.cluster);
    case "kick":
      return kick(lab, pod, verb.site);
    case "repair":
      return repair(lab, pod);
    default:
      return unreachable(verb);
  }
}

/** Runs a client operation. With the context `held`, the write replaces every version of the key at that site. */
async function runOp(pod: Pod, verb: VerbOf<"op">, context?: "held"): Promise<VerbAnswer> {
  const { session, site, home, op } = verb;
  const opId = pod.nextOpId(session);
  if (site === "route")
    return ok({ unreached: [], outcome: await pod.edge.run({ opId, session, op }, home ?? null) });
  const { sessions } = pod.edge;
  const token = { ...sessions.of(session, op), ...(context && { context }) };
  const command = { do: "op", session, opId, op, token } as const;
  const reply = await operate(pod, site, command, clientTimeoutMs);
  if (reply.kind === "outcome" && reply.outcome !== null) sessions.learn(session, op, reply.outcome);
  switch (reply.kind) {
    case "disconnected":
      return ok({
        unreached: [site],
        outcome: unserved("fail", "SITE_DOWN", `${site} is down: no tab is running it.`),
      });
    case "no-reply":
      return ok({
        unreached: [site],
        outcome: unserved("unknown", "TIMEOUT", `${site} timed out.`),
      });
    case "refusal":
      return ok({ unreached: [], outcome: unserved("fail", "SITE_DOWN", reply.why) });
    case "outcome":
      return reply.outcome === null
        ? ok({ unreached: [], outcome: unserved("unknown", "TIMEOUT", `${site} returned no result.`) })
        : ok({ unreached: [], outcome: reply.outcome });
    default:
      return unreachable(reply);
  }
}

async function restart(lab: VerbContext, pod: Pod, site: SiteId): Promise<VerbAnswer> {
  const seat = seatAt(lab.log.state(), pod.id, site);
  if (seat === null || pod.connections.at(site) === null || pod.reachability.unreachable().includes(site))
    return ok({ unreached: [site] });
  // The tab would refuse too, but by then its new incarnation would have stopped the site.
  if (!seat.isBot && pod.connections.at(site)?.sockets.coordination) return refuse("The site is running.");
  traceCommand(pod.trace, "restart", { site });
  const incarnation = await lab.seating.incarnate(seat.seatId);
  if (incarnation === null) return ok({ unreached: [site] });
  const reply = await operate(pod, site, { do: "restart", incarnation });
  // The site still runs under its old incarnation, which is no longer accepted, so send the tab the new one.
  if (reply.kind !== "outcome") lab.seating.sendPlacement(seat.seatId);
  return answerFromReply(site, reply);
}

async function configure(
  lab: VerbContext,
  pod: Pod,
  { cluster: patch, force }: VerbOf<"configure">,
): Promise<VerbAnswer> {
  const { sites } = podOf(lab.log.state(), pod.id);
  const changed = applyClusterPatch(patch, pod.coordinator.snapshot().view.cluster, sites);
  if (!changed.ok) return refuse(changed.error);
  const refused = await pod.coordinator.configure(changed.value, force);
  if (refused !== null) return refuse(refused);
  if (Object.keys(patch).length > 0) traceCommand(pod.trace, "configure", patch);
  return ok({ unreached: [] });
}

async function kick(lab: VerbContext, pod: Pod, site: SiteId): Promise<VerbAnswer> {
  const seat = seatAt(lab.log.state(), pod.id, site);
  if (seat !== null) await lab.seating.kick(seat);
  return ok({ unreached: [] });
}

/** Undoes every injected fault (links, clocks, disks, pauses) and restarts crashed sites. */
async function repair(lab: VerbContext, pod: Pod): Promise<VerbAnswer> {
  const { faults } = podOf(lab.log.state(), pod.id);
  for (const { do: verb, ...fields } of listRepairs({ faults, isWhole: false, down: [] }))
    traceCommand(pod.trace, verb, fields);
  return endFaults(lab, pod);
}

async function reset(lab: VerbContext, pod: Pod, patch: ClusterPatch | undefined): Promise<VerbAnswer> {
  const { sites, act } = podOf(lab.log.state(), pod.id);
  if (patch !== undefined && act !== null) return refuse("cluster: during a lesson, use configure.");
  const changed = patch && applyClusterPatch(patch, pod.coordinator.snapshot().view.cluster, sites);
  if (changed?.ok === false) return refuse(changed.error);
  const refused = await pod.coordinator.reset(changed?.value);
  if (refused !== null) return refuse(refused);
  if (patch !== undefined) traceCommand(pod.trace, "configure", patch);
  traceCommand(pod.trace, "reset", {});
  return endFaults(lab, pod);
}

/** True if the tab is connected but its site is not running. */
export const isCrashed = (tab: SeatConnection | null) =>
  tab?.sockets.control !== undefined && tab.sockets.coordination === undefined;

/** Clears injected faults and restarts crashed sites whose tab is still connected. */
async function endFaults(lab: VerbContext, pod: Pod): Promise<VerbAnswer> {
  const unreached = await pod.faults.clear();
  const down = pod.connections.all().filter(isCrashed);
  const started = await Promise.all(down.map(({ site }) => restart(lab, pod, site)));
  return ok({
    unreached: [
      ...new Set([...unreached, ...started.flatMap((each) => (each.ok ? each.value.unreached : []))]),
    ],
  });
}

/** A seat's reply to a command. `disconnected`: no tab is connected. `no-reply`: a timeout or a malformed reply. */
type Reply =
  | { readonly kind: "disconnected" | "no-reply" }
  | { readonly kind: "refusal"; readonly why: string }
  | { readonly kind: "outcome"; readonly outcome: Outcome | null };

const replySchema = z.discriminatedUnion("ok", [
  z.object({ ok: z.literal(true), value: z.nullable(outcomeSchema) }),
  z.object({ ok: z.literal(false), error: z.string().max(500) }),
]);

/** Sends a command to a seat and waits for its acknowledgement. */
async function operate(pod: Pod, site: SiteId, command: SeatCommand, extraMs = 0): Promise<Reply> {
  const socket = pod.connections.at(site)?.sockets.control;
  if (socket === undefined) return { kind: "disconnected" };
  const raw: unknown = await socket
    .timeout(confirmWithinMs + extraMs)
    .emitWithAck("operate", command)
    .catch(() => null);
  const reply = replySchema.safeParse(raw);
  if (!reply.success) return { kind: "no-reply" };
  return reply.data.ok
    ? { kind: "outcome", outcome: reply.data.value }
    : { kind: "refusal", why: reply.data.error };
}

function answerFromReply(site: SiteId, reply: Reply): VerbAnswer {
  if (reply.kind === "refusal") return refuse(reply.why);
  return ok({ unreached: reply.kind === "outcome" ? [] : [site] });
}

function answerFromRefusal(refused: string | null): VerbAnswer {
  return refused === null ? ok({ unreached: [] }) : refuse(refused);
}

export function refuse(why: string): { readonly ok: false; readonly error: ApiError } {
  return err(apiError("BAD_REQUEST", why));
}
