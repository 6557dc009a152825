import { isDeepStrictEqual } from "node:util";
import { effectOf, isFault } from "../../lib/cluster/faults/all";
import { announceFault } from "../../lib/cluster/faults/announce";
import { findWording } from "../../lib/cluster/faults/describe";
import { whyNoEffect } from "../../lib/cluster/faults/no-effect";
import { isFaultVerb, listNamedNodes, reduceFaults } from "../../lib/cluster/faults/reducer";
import { connectedComponents } from "../../lib/cluster/faults/sides";
import { problemOf } from "../../lib/cluster/presets/problem";
import { must, unreachable } from "../../lib/kernel/assert";
import { err, ok, type Result } from "../../lib/kernel/result";
import { runningBalancers } from "../../lib/protocol/balancers";
import { capitalise, listOf, nodeName } from "../../lib/protocol/format";
import { isOutsider, type SiteId } from "../../lib/protocol/ids";
import type { ApiError } from "../../lib/protocol/lab/api-error";
import { type CommandVerb, commandTargetSchema, commandVerbSchema } from "../../lib/protocol/lab/command";
import { cityTextId, textId } from "../../lib/protocol/lab/redaction";
import { votesRefusalOf } from "../../lib/protocol/lab/votes";
import type { CommandDone } from "../../lib/protocol/lab/wire";
import { homeProblem } from "../../lib/simulator/scenario/plan";
import { citiesWantedBy } from "../../lib/teaching/lesson/formation";
import { apiError } from "../api-error";
import { formatProblem } from "../catalogue";
import { pushFaults } from "../pod/connections";
import { faultsForTabs } from "../pod/fault-control";
import type { Pod } from "../pod/pod";
import { describeUnstoredCommand } from "../start-error";
import { refusalOfCommand } from "../visitor-budget";
import { findStudent } from "./find-student";
import type { Lab } from "./lab";
import { classVerbs, isCrashed, type PodVerb, refuse, runForPod, type VerbAnswer } from "./pod-verbs";
import { seatsByCity, seatsInCity } from "./seats";
import { activeLesson, hasGroups, type LabState, podOf, seatsOf } from "./state";
import { teachersTextIn } from "./text-visibility";

type ParsedCommand = { readonly verb: CommandVerb; readonly podId: string | undefined };

type Command =
  | { readonly verb: ClassVerb; readonly pods: null }
  | { readonly verb: PodVerb; readonly pods: readonly Pod[] };

/**
 * Executes a teacher command, `{do, …fields, pod?}`. Without `pod` it applies to the whole class. Resolves when the
 * affected tabs confirm, or after two seconds with a list of those that did not.
 */
export async function runCommand(lab: Lab, body: unknown): Promise<Result<CommandDone, ApiError>> {
  const startedAt = performance.now();
  const parsed = parseCommand(body);
  if (!parsed.ok) return parsed;
  if (needsStore(lab, parsed.value.verb)) await lab.checkStore();
  const command = findTargets(lab, parsed.value);
  if (!command.ok) return command;
  const { verb, pods } = command.value;
  const refusal = refusalOfCommand(lab, verb);
  if (refusal !== null) return err(refusal);
  const answer = await Promise.all([
    showText(lab, teachersTextIn(verb, lab.state()).map(textId)),
    pods === null ? runForClass(lab, verb) : runForPods(lab, pods, verb),
  ]).then(
    ([, done]) => done,
    (error: unknown) => answerUnstored(lab, error),
  );
  if (!answer.ok) return answer;
  lab.broadcastNow();
  return ok({ tookMs: Math.round(performance.now() - startedAt), follows: null, ...answer.value });
}

/** The store failed after it had been checked, so this is no refusal: events take effect before they are stored. */
function answerUnstored(lab: Lab, error: unknown): Result<never, ApiError> {
  const message = describeUnstoredCommand(error);
  if (message === null) throw error;
  lab.onError(error);
  return err(apiError("UNAVAILABLE", message));
}

async function showText(lab: Lab, ids: readonly string[]): Promise<void> {
  if (ids.length === 0) return;
  const { shown, removed } = lab.state().text;
  const decided = new Set([...shown, ...removed]);
  const added = [...new Set(ids)].filter((id) => !decided.has(id));
  if (added.length > 0) await lab.log.commit({ type: "text-shown", ids: added });
}

/** A script may send hundreds of operations a second, and only their new text is stored. */
function needsStore(lab: Lab, verb: CommandVerb): boolean {
  return verb.do !== "op" || teachersTextIn(verb, lab.state()).length > 0;
}

function parseCommand(body: unknown): Result<ParsedCommand, ApiError> {
  const target = commandTargetSchema.safeParse(body);
  if (!target.success) return refuse(formatProblem(problemOf(target.error)));
  const { pod: podId, ...rest } = target.data;
  const parsed = commandVerbSchema.safeParse(rest);
  if (!parsed.success) return refuse(formatProblem(problemOf(parsed.error)));
  return ok({ verb: parsed.data, podId });
}

function findTargets(lab: Lab, { verb, podId }: ParsedCommand): Result<Command, ApiError> {
  if (isClassVerb(verb)) return ok({ verb, pods: null });
  const all = lab.pods();
  const chosen = podId === undefined ? all : all.filter(({ id }) => id === podId);
  if (podId !== undefined && chosen.length === 0) return refuse(`pod: there is no ${podId}.`);
  if (chosen.length === 0) return refuse("No act is running, so there is no cluster.");
  const notAVote = verb.do === "op" ? votesRefusalOf(verb.op) : null;
  if (notAVote !== null) return refuse(`op: ${notAVote.why}`);
  const problem = verb.do === "op" ? homeProblem(verb, lab.state().sites) : null;
  return problem === null ? selectPods(lab, chosen, verb) : refuse(formatProblem(problem));
}

/** Narrows a command to the pods that have every node that it names. */
function selectPods(lab: Lab, pods: readonly Pod[], verb: PodVerb): Result<Command, ApiError> {
  const named = listNamedNodes(verb);
  const sitesOf = ({ id }: Pod): readonly string[] => podOf(lab.state(), id).sites;
  const known = pods.filter((pod) => named.every((node) => isOutsider(node) || sitesOf(pod).includes(node)));
  const [only] = pods;
  if (known.length === 0 && only !== undefined) {
    const unknownNode = named.find((node) => !isOutsider(node) && !sitesOf(only).includes(node)) ?? named[0];
    return refuse(`${unknownNode} is not a site of ${only.id}: it has ${sitesOf(only).join(", ")}.`);
  }
  const needsSinglePod = named.some((node) => !isOutsider(node)) || verb.do === "op";
  if (known.length > 1 && needsSinglePod) {
    return refuse(
      `pod: several pods have a site with that name, so specify one of ${known.map(({ id }) => id).join(", ")}.`,
    );
  }
  return ok({ verb, pods: known });
}

/** Runs the verb on every pod. Returns the first refusal, if any. */
async function runForPods(lab: Lab, pods: readonly Pod[], verb: PodVerb): Promise<VerbAnswer> {
  const isRedundant = pods.every((pod) => changesNoFault(lab, pod, verb));
  if (verb.do === "repair") for (const pod of pods) lab.jointFaults.recall(pod);
  const beginsExperiment = isFault(verb)
    ? effectOf(verb.do) !== "repairs"
    : verb.do === "reset" || verb.do === "configure";
  const { close, abandon } = lab.predictions;
  const [, , answers] = await Promise.all([
    beginsExperiment && !isRedundant && hideResults(lab, pods),
    beginsExperiment && !isRedundant && (isFault(verb) ? close : abandon)(pods),
    Promise.all(pods.map((pod) => runForPod(lab, pod, verb))),
  ]);
  const refused = answers.find((answer) => !answer.ok);
  if (refused !== undefined) return refused;
  const done = answers.flatMap((answer) => (answer.ok ? [answer.value] : []));
  const outcome = done[0]?.outcome;
  const unreached = done.flatMap((each) => each.unreached);
  const follows = isRedundant ? "The faults are unchanged." : describeFault(lab, pods, verb, unreached);
  return ok({ unreached, follows, ...(outcome && { outcome }) });
}

/** Gives the projector back to the live view. */
function hideResults({ experiments, pages }: Lab, pods: readonly Pod[]) {
  pages.hide();
  return Promise.all(pods.map(({ id }) => experiments?.show(id, null)));
}

/** True for a fault that is already in place or cannot apply, and for the repair of one that is absent. */
function changesNoFault(lab: Lab, pod: Pod, verb: PodVerb): boolean {
  if (verb.do === "crash") return verb.disk !== "lost" && isCrashed(pod.connections.at(verb.site));
  // A repeated pause changes when the site resumes.
  if (!isFaultVerb(verb) || verb.do === "pause") return false;
  const { faults, sites } = podOf(lab.state(), pod.id);
  const { cluster } = pod.coordinator.snapshot().view;
  const inForce = ({ links, sites: conditions, isolated, crashedBalancers }: typeof faults) =>
    new Set([...links, ...conditions, ...isolated, runningBalancers(cluster, crashedBalancers)]);
  return isDeepStrictEqual(inForce(faults), inForce(reduceFaults(faults, verb, sites)));
}

function describeFault(lab: Lab, pods: readonly Pod[], verb: PodVerb, unreached: readonly SiteId[]) {
  if (!isFault(verb) && verb.do !== "repair") return null;
  const hasNoTab = "site" in verb && pods.every((pod) => pod.connections.at(verb.site) === null);
  const silent = hasNoTab ? [verb.site] : [...new Set(unreached)];
  if (silent.length > 0) return `${listOf(silent.map(nodeName))} did not confirm the command.`;
  const isPause = verb.do === "pause" || verb.do === "resume";
  if (isPause && pods.every((pod) => isCrashed(pod.connections.at(verb.site))))
    return `${nodeName(verb.site)} is still down.`;
  const first = must(pods[0], "a command has a pod");
  const ignored = verb.do === "apply" && whyNoEffect(verb.do, first.coordinator.snapshot().view.cluster);
  if (ignored) return ignored;
  const { faults, sites } = podOf(lab.state(), first.id);
  const groups = connectedComponents(faults, sites);
  // Earlier cuts stay in force, so there may be more sides than the command names.
  if (verb.do === "partition" && groups.length > 2) {
    const sides = groups.map((group) => [...group]);
    return `${findWording("partition").announcement({ ...verb, groups: sides }, nodeName)}.`;
  }
  return `${capitalise(announceFault(verb.do, verb, nodeName))}.`;
}

type SeatKick = { readonly do: "kick"; readonly site: SiteId; readonly seat: number };
type ClassVerb = Extract<CommandVerb, { do: (typeof classVerbs)[number] }> | SeatKick;

/** Whether the verb targets the lab rather than a pod. */
function isClassVerb(verb: CommandVerb): verb is ClassVerb {
  return verb.do === "kick" ? verb.seat !== undefined : classVerbs.some((name) => name === verb.do);
}

async function runForClass(lab: Lab, verb: ClassVerb): Promise<VerbAnswer> {
  switch (verb.do) {
    case "freeze":
    case "unfreeze": {
      const frozen = verb.do === "freeze";
      if (!frozen) await lab.experiments?.renew();
      await lab.log.commit({ type: "frozen", frozen });
      for (const pod of lab.pods()) pod.traffic.setFrozen(frozen);
      // Students cannot vote or obey a request meanwhile, so the act must not run on without them.
      await lab.conductor?.run({ type: frozen ? "stop" : "go" });
      return broadcastAndConfirm(lab);
    }
    case "lock":
    case "unlock":
      await lab.log.commit({ type: "locked", locked: verb.do === "lock" });
      return broadcastAndConfirm(lab);
    case "rename":
      await lab.log.commit({ type: "renamed", title: verb.title });
      return ok({ unreached: [] });
    case "phase":
      await lab.log.commit({ type: "phase", name: verb.name });
      return broadcastAndConfirm(lab);
    case "removeText":
    case "restoreText": {
      const { id } = verb;
      const { text, sites } = lab.state();
      const isKnown =
        [...text.removed, ...sites.map(cityTextId)].includes(id) ||
        (await lab.studentText.ids()).includes(id);
      if (!isKnown) return refuse("id: no student text has this id.");
      await lab.log.commit({ type: "text-moderated", id, isRemoved: verb.do === "removeText" });
      return broadcastAndConfirm(lab);
    }
    case "approveText":
      await showText(lab, verb.ids ?? (await lab.studentText.ids()));
      return broadcastAndConfirm(lab);
    case "showPage":
      if (activeLesson(lab.state()))
        return refuse("Only a lab without a lesson can project the shared page.");
      if (!lab.pages.show(verb.merge)) return refuse("The shared page is empty.");
      await Promise.all(lab.pods().map(({ id }) => lab.experiments?.show(id, null)));
      return ok({ unreached: [] });
    case "project": {
      const { do: _, ...projector } = verb;
      if (activeLesson(lab.state())) return refuse("The lesson decides what the projector shows.");
      if (verb.group !== undefined && lab.pod(verb.group) === null)
        return refuse(`group: there is no ${verb.group}.`);
      lab.pages.hide();
      if (projector.view !== (lab.state().projector?.view ?? "board")) await hideResults(lab, lab.pods());
      await lab.log.commit({ type: "projected", projector });
      return ok({ unreached: [] });
    }
    case "showResult":
      return showResult(lab, verb);
    case "hideResult":
      await hideResults(lab, lab.pods());
      return ok({ unreached: [] });
    case "hidePage":
      lab.pages.hide();
      return ok({ unreached: [] });
    case "kick":
      return kickSeat(lab, verb);
    case "find": {
      const found = await findStudent(lab, verb.site, verb.group);
      return found.ok ? ok({ unreached: [] }) : refuse(found.error);
    }
    case "kickAbsent":
      if (lab.conductor === null) return refuse("This lab has no lesson.");
      await lab.conductor.kickAbsent();
      return ok({ unreached: [] });
    case "allowSeat":
    case "refuseSeat": {
      const isDecided = await lab.recovery.decide(verb.id, verb.do === "allowSeat");
      return isDecided ? ok({ unreached: [] }) : refuse("This request is no longer open.");
    }
    case "addBots": {
      const count = verb.count ?? citiesLacking(lab.state());
      if (count === null) return refuse("count: required in a lab without a lesson.");
      if (verb.vote) await lab.log.commit({ type: "bots-vote" });
      const refused = await lab.labBots.add(count);
      return refused === null ? ok({ unreached: [] }) : refuse(refused);
    }
    case "ask":
      return ask(lab, verb);
    case "withdrawQuestion":
      await lab.predictions.withdraw();
      return ok({ unreached: [] });
    case "askToFail":
      return askToFail(lab, verb);
    case "finishRequest":
      await Promise.all(lab.pods().map((pod) => lab.jointFaults.finish(pod)));
      return ok({ unreached: [] });
    case "whatIf": {
      if (lab.whatIf === null) return refuse("This lab has no lesson.");
      const refused = await lab.whatIf.open(verb.position);
      return refused === null ? ok({ unreached: [] }) : refuse(refused);
    }
    case "backToLesson": {
      if (lab.whatIf === null) return refuse("This lab has no lesson.");
      const refused = await lab.whatIf.close();
      return refused === null ? ok({ unreached: [] }) : refuse(refused);
    }
    case "next":
    case "back":
    case "skip":
    case "takeaway":
    case "slide":
    case "check":
    case "discuss":
    case "includeOptional":
    case "closeChoice":
    case "act":
    case "choose":
    case "stop":
    case "go": {
      if (lab.conductor === null) return refuse("This lab has no lesson.");
      const { do: type, ...fields } = verb;
      const refused = await lab.conductor.run({ type, ...fields } as Parameters<typeof lab.conductor.run>[0]);
      return refused === null ? ok({ unreached: [] }) : refuse(refused);
    }
    default:
      return unreachable(verb);
  }
}

async function showResult(
  lab: Lab,
  { id, slide }: Extract<ClassVerb, { do: "showResult" }>,
): Promise<VerbAnswer> {
  const { pod } = lab.experiments?.all().find((each) => each.id === id) ?? {};
  if (pod === undefined) return refuse(`id: there is no experiment ${id}.`);
  if (lab.predictions.isOpen()) return refuse("The class is answering a question. Withdraw it first.");
  lab.pages.hide();
  if (lab.pods().length > 1)
    await lab.log.commit({
      type: "projected",
      projector: { view: "board", ...lab.state().projector, group: pod },
    });
  await lab.experiments?.show(pod, id, slide);
  return ok({ unreached: [] });
}

async function ask(lab: Lab, { topic }: Extract<ClassVerb, { do: "ask" }>): Promise<VerbAnswer> {
  if (activeLesson(lab.state())) return refuse("The lesson asks its own questions.");
  if (lab.jointFaults.isOpen()) return refuse("Ask before the fault. Bring everybody back first.");
  const refused = await lab.predictions.ask(topic);
  if (refused !== null) return refuse(refused);
  lab.pages.hide();
  await hideResults(lab, lab.pods());
  return ok({ unreached: [] });
}

async function askToFail(lab: Lab, verb: Extract<ClassVerb, { do: "askToFail" }>): Promise<VerbAnswer> {
  if (activeLesson(lab.state())) return refuse("The lesson makes its own requests.");
  const pods = lab.pods().filter(({ id }) => seatsOf(lab.state(), id).length > 0);
  const [refused] = pods.flatMap((pod) => lab.jointFaults.refusalOf(pod, verb) ?? []);
  if (refused || pods.length === 0) return refuse(refused ?? "Nobody has joined yet.");
  await Promise.all([
    hideResults(lab, pods),
    lab.predictions.close(pods),
    ...pods.map((pod) => lab.jointFaults.ask(pod, verb)),
  ]);
  return ok({ unreached: [] });
}

function citiesLacking(lab: LabState): number | null {
  return lab.class && Math.max(0, citiesWantedBy(lab.class.lesson) - seatsByCity(lab).size);
}

async function kickSeat(lab: Lab, { site, seat: number }: SeatKick): Promise<VerbAnswer> {
  if (hasGroups(lab.state())) return refuse("seat: a lab with groups has no numbered seats.");
  const seat = seatsInCity(lab.state(), site).find((each) => each.number === number);
  if (seat === undefined) return refuse(`seat: ${site} has no seat ${number}.`);
  await lab.seating.kick(seat);
  return ok({ unreached: [] });
}

/** Socket.IO preserves order, so a tab that confirms the faults has also received the preceding snapshot. */
async function broadcastAndConfirm(lab: Lab): Promise<VerbAnswer> {
  lab.broadcastNow();
  const unreached = await Promise.all(
    lab.pods().map((pod) => pushFaults(pod.connections.all(), faultsForTabs(lab.state(), pod.id))),
  );
  return ok({ unreached: unreached.flat() });
}
