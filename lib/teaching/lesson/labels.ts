import { faultOf, isDisruptive, isFault } from "../../cluster/faults/all";
import { unreachable } from "../../kernel/assert";
import { cityOf } from "../../protocol/format";
import type { SessionId } from "../../protocol/ids";
import { isOperatorVerb } from "../../protocol/lab/hand-step";
import type { HandStep } from "../../protocol/lab/lesson";
import type { Verb } from "../../protocol/verb";
import { actOf } from "./runs";
import { type Act, type BreakVerb, isByHand, type Lesson, type PlacedVerb } from "./schema";
import type { ActRun, LessonState } from "./state";
import { modeOf } from "./submissions";
import { tasks } from "./tasks";
import { actAfter, actNumber } from "./upcoming";

/** Says what `next` will do. */
export function nextButtonLabel(
  lesson: Lesson,
  { run, isOver }: Pick<LessonState, "run" | "isOver">,
  skipOptional = false,
): string {
  const upcoming = actAfter(lesson.acts, run?.index ?? -1, skipOptional);
  const act = actOf(lesson, run);
  if (run === null || act === undefined)
    return isOver ? "The lesson is over" : startActLabel(lesson, upcoming);
  switch (run.step) {
    case "predict":
      if (act.task.do === "merge") return "Show the solution";
      return act.predict === null ? "Start" : "Close predictions and start";
    case "break":
      if (run.manualStep !== null)
        return isDisruptive(run.manualStep.do) || isOperatorVerb(run.manualStep.do)
          ? "Do it for them"
          : "Stop waiting for them";
      return breakStepLabel(act, run.done) ?? "Watch";
    case "see":
      return act.heal && act.break.length > 0 ? "Heal and show the result" : "Show the result";
    case "explain":
      return startActLabel(lesson, upcoming);
    default:
      return unreachable(run);
  }
}

function startActLabel({ acts, conclusion }: Lesson, index: number): string {
  const act = acts[index];
  if (act === undefined) return conclusion === undefined ? "End the lesson" : "Show the conclusion";
  return `Start act ${actNumber(acts, index)}: ${act.title}`;
}

function breakStepLabel(act: Act, from: number): string | null {
  const line = act.break[from];
  return line === undefined ? null : describeStep(line, act.cluster);
}

/** Announces the act's most severe fault. Shown with the prediction question. */
export function describeUpcomingFault(act: Act): string | null {
  const lines = act.break;
  const mostSevere =
    lines.find((line) => line.do === "crash") ??
    lines.find((line) => line.do === "pause") ??
    lines.find((line) => line.do !== "op");
  return mostSevere === undefined ? null : inAMoment(mostSevere, act);
}

/** The teacher's script between the start of the task and the first fault. Null at any other time. */
export function scriptBeforeFault(act: Act, { step, done }: ActRun): string | null {
  const { task } = act;
  // A write by the script only sets the scene.
  const index =
    task.do === "none" || (task.do === "vote" && task.apartMs !== undefined)
      ? Math.max(
          0,
          act.break.findIndex((line) => line.do !== "op"),
        )
      : 0;
  const first = act.break[index];
  if (step !== "break" || done > index || first === undefined) return null;
  if (task.do === "edit") return tasks.edit.say;
  if (task.apartMs !== undefined)
    return `${index > 0 ? "The lab casts the first votes" : "The total is zero"}, and nobody can vote yet. ${inAMoment(first, act)}`;
  // An undelayed fault is about to be injected, and the bookings should come after it.
  const isAtOnce = first.when === undefined && first.afterMs === 0;
  return `${task.do === "book" && isAtOnce ? "Do not book yet." : tasks[task.do].say} ${inAMoment(first, act)}`;
}

function inAMoment(line: BreakVerb, { break: lines, cluster }: Act): string {
  const text = describeStep(line, cluster);
  const next = lines[lines.indexOf(line) + 1];
  const isRepeated = line.do === "crash" && next?.do === "crash" && isByHand(line) && isByHand(next);
  const then = isRepeated ? `, and then ${whoIsAsked(next.site, primaryIn(cluster))}` : "";
  return `In a moment we ${text.charAt(0).toLowerCase()}${text.slice(1)}${then}.`;
}

const requests: Readonly<Record<HandStep["do"], string>> = {
  crash: "close the tab",
  restart: "reopen the tab",
  isolate: "go offline",
  heal: "reconnect",
  promote: "promote a replica",
  op: "send a request",
  resolve: "resolve the conflict",
};

function primaryIn(cluster: Act["cluster"]): string {
  if (modeOf(cluster) === "active-active") return "one site";
  return modeOf(cluster) === "consensus" ? "the leader" : "the primary";
}

function describeStep(line: BreakVerb, cluster: Act["cluster"]): string {
  const primary = primaryIn(cluster);
  const name = (place: string | undefined) => describePlaceholder(place, primary);
  if (isByHand(line) && line.do === "restart") return "Ask everybody back";
  if (isByHand(line) && isOperatorVerb(line.do)) return `Ask a student to ${requests[line.do]}`;
  if (isByHand(line))
    return `Ask ${"site" in line ? whoIsAsked(line.site, primary) : "everybody"} to ${requests[line.do]}`;
  return describeAction(line, name);
}

export function describeAction(line: PlacedVerb, name: (place: string | undefined) => string): string {
  if (isFault(line)) return faultOf(line.do).actionLabel(line, name);
  switch (line.do) {
    case "promote":
      return `Promote ${name(line.site)}`;
    case "failback":
      return `Fail back to ${describePlaceholder(line.site, "the original primary")}`;
    case "recover":
      return "Continue from the best survivor";
    case "rejoin":
      return `Let ${name(line.site)} rejoin`;
    case "resolve":
    case "op":
      return line.do === "op" && line.op.key === tasks.edit.key
        ? "Write the sentence"
        : "Send a client request";
    case "configure":
      return "Reconfigure the cluster";
    default:
      return unreachable(line);
  }
}

/** Cut to the length that a stored result admits. */
export function describeRefusal(verb: Verb, reason: string): string {
  const city = () => ("site" in verb && verb.site !== "route" ? cityOf(verb.site) : "");
  const step = verb.do === "failback" ? `Fail back to ${city()}` : describeAction(verb, city);
  return `The step “${step}” was refused. ${reason}`.slice(0, 300);
}

function whoIsAsked(place: string, primary: string): string {
  return place === "$few" || place === "$many" ? "half the class" : describePlaceholder(place, primary);
}

/** A placeholder as a noun phrase. */
function describePlaceholder(place: string | undefined, primary = "the primary"): string {
  switch (place) {
    case "$leader":
      return primary;
    case "$replicas":
      return "the replicas";
    case "$all":
      return "every site";
    case "$upstream":
      return "the upstream replica";
    case "$random":
      return "one site";
    case "$few":
      return "the smaller side";
    case "$many":
      return "the larger side";
    default:
      return place ?? "a site";
  }
}

/** A fault as the subject and predicate of a sentence. */
type FaultPhrase = { readonly subject: string; readonly happens: string };

/** For example, "the primary" and "crashes". */
export function faultPhraseOf(verb: PlacedVerb): FaultPhrase {
  switch (verb.do) {
    case "partition": {
      const [only, ...others] = verb.groups;
      const isOne = others.length === 0 && only?.length === 1 && only[0] !== "$few" && only[0] !== "$many";
      return isOne
        ? phrase(only[0], "is cut off", "are cut off")
        : { subject: "the network", happens: "is partitioned" };
    }
    case "isolate":
      return phrase(verb.site, "goes offline", "go offline");
    case "reconnect":
      return phrase(verb.site, "reconnects", "reconnect");
    case "crash":
      return verb.disk === "lost"
        ? phrase(verb.site, "crashes with disk loss", "crash with disk loss")
        : phrase(verb.site, "crashes", "crash");
    case "restart":
      return phrase(verb.site, "restarts", "restart");
    case "pause":
      return phrase(verb.site, "pauses", "pause");
    case "resume":
      return phrase(verb.site, "resumes", "resume");
    case "cut":
    case "pull":
      return { subject: "a link", happens: "fails" };
    case "mend":
    case "plug":
      return { subject: "a link", happens: "is restored" };
    case "heal":
      return { subject: "the network", happens: "heals" };
    case "crashBalancer":
      return { subject: "a load balancer", happens: "crashes" };
    case "link": {
      const ends = [...new Set([verb.from, verb.to])].map((end) => describePlaceholder(end));
      const where = verb.from === "$all" && verb.to === "$all" ? "" : ` between ${ends.join(" and ")}`;
      return { subject: `the network${where}`, happens: "slows down" };
    }
    case "clock":
      return phrase(verb.site, `gets ${describeClockFault(verb)}`, `get ${describeClockFault(verb)}`);
    case "disk":
    case "apply":
      return phrase(verb.site, "slows down", "slow down");
    case "promote":
    case "failback":
      return phrase(verb.site === "$replicas" ? "a replica" : verb.site, "is promoted", "are promoted");
    case "recover":
      return { subject: "the operator", happens: "continues from the best survivor" };
    case "rejoin":
      return phrase(verb.site, "rejoins", "rejoin");
    case "op":
      if (verb.op.f === "insert") return { subject: "a client", happens: `writes “${verb.op.text}”` };
      return verb.op.f === "put" && verb.site !== "route"
        ? phrase(verb.site, `sets “${verb.op.key}”`, `set “${verb.op.key}”`)
        : { subject: "a client", happens: "sends a request" };
    case "resolve":
      return { subject: "an operator", happens: `resolves “${verb.key}”` };
    case "configure":
      return { subject: "the cluster", happens: "is reconfigured" };
    default:
      return unreachable(verb);
  }
}

function describeClockFault({
  skewMs,
  jumpMs = 0,
  driftPpm = 0,
}: Extract<PlacedVerb, { do: "clock" }>): string {
  const seconds = Math.abs((skewMs ?? 0) + jumpMs) / 1000;
  if (seconds === 0 && driftPpm !== 0) return "a drifting clock";
  return skewMs === undefined && jumpMs !== 0 ? `a clock jump of ${seconds} s` : `${seconds} s of clock skew`;
}

function phrase(place: string | undefined, singular: string, plural: string): FaultPhrase {
  return { subject: describePlaceholder(place), happens: place === "$replicas" ? plural : singular };
}

/** The steps that the lesson editor offers. A lesson file can use any verb. */
export const commonFaults: readonly PlacedVerb[] = [
  { do: "partition", groups: [["$leader"]] },
  { do: "crash", site: "$leader", disk: "kept" },
  { do: "crash", site: "$leader", disk: "lost" },
  { do: "pause", site: "$leader" },
  { do: "restart", site: "$leader" },
  { do: "resume", site: "$leader" },
  { do: "partition", groups: [["$few"]] },
  { do: "isolate", site: "$leader" },
  { do: "isolate", site: "$few" },
  { do: "crash", site: "$random", disk: "kept" },
  { do: "clock", site: "$random", skewMs: 5000 },
  { do: "disk", site: "$replicas", delayMs: 1500 },
  { do: "heal" },
  { do: "promote", site: "$random" },
  { do: "op", session: "first-branch" as SessionId, site: "$few", op: { f: "put", key: "price", value: 12 } },
  { do: "op", session: "next-branch" as SessionId, site: "$many", op: { f: "put", key: "price", value: 15 } },
  { do: "resolve", site: "$random", key: "price", value: 14 },
];
