import { isDisruptive } from "../../cluster/faults/all";
import { findWording } from "../../cluster/faults/describe";
import type { Clause } from "../../cluster/faults/wording";
import { unreachable } from "../../kernel/assert";
import { nodeName } from "../../protocol/format";
import type { SessionId } from "../../protocol/ids";
import type { HandStep } from "../../protocol/lab/hand-step";
import { isOperatorVerb } from "../../protocol/lab/hand-step";
import type { Verb } from "../../protocol/verb";
import { entryAfter, runningOrder } from "./running-order";
import { actOf } from "./runs";
import { type Act, type BreakVerb, isByHand, type Lesson, type PlacedVerb } from "./schema";
import type { ActRun, LessonState } from "./state";
import { modeOf } from "./submissions";
import { tasks } from "./tasks";
import { actNumber } from "./upcoming";

/** Says what `next` will do. */
export function nextButtonLabel(
  lesson: Lesson,
  { run, isOver, atStop }: Pick<LessonState, "run" | "isOver" | "atStop">,
  skipOptional = false,
): string {
  const act = actOf(lesson, run);
  if (run === null || act === undefined)
    return isOver ? "The lesson is over" : onwardLabel(lesson, atStop, skipOptional);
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
      return onwardLabel(lesson, act.id, skipOptional);
    default:
      return unreachable(run);
  }
}

function onwardLabel(lesson: Lesson, from: string | undefined, skipOptional: boolean): string {
  const entry = entryAfter(runningOrder(lesson), from, skipOptional);
  if (entry === undefined) return lesson.conclusion === undefined ? "End the lesson" : "Show the conclusion";
  if (entry.stop)
    return `${entry.stop.question ? "Ask your question" : "Stop for your slides"}: ${entry.stop.title}`;
  return `Start act ${actNumber(lesson.acts, entry.index)}: ${entry.act.title}`;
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
  return mostSevere === undefined ? null : announceStep(mostSevere, act);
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
    return `${index > 0 ? "The lab casts the first votes" : "The total is zero"}, and nobody can vote yet. ${announceStep(first, act)}`;
  // An undelayed fault is about to be injected, and the bookings should come after it.
  const isAtOnce = first.when === undefined && first.afterMs === 0;
  return `${task.do === "book" && isAtOnce ? "Do not book yet." : tasks[task.do].say} ${announceStep(first, act)}`;
}

function announceStep(line: BreakVerb, { break: lines, cluster }: Act): string {
  const text = describeStep(line, cluster);
  const next = lines[lines.indexOf(line) + 1];
  const isRepeated = line.do === "crash" && next?.do === "crash" && isByHand(line) && isByHand(next);
  const then = isRepeated ? `, and then ${describeAskedStudents(next.site, describePrimary(cluster))}` : "";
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

function describePrimary(cluster: Act["cluster"]): string {
  if (modeOf(cluster) === "active-active") return "one site";
  return modeOf(cluster) === "consensus" ? "the leader" : "the primary";
}

/** An instruction to the teacher, such as "Pause the primary". */
export function describeStep(line: BreakVerb, cluster: Act["cluster"]): string {
  const primary = describePrimary(cluster);
  if (isByHand(line) && line.do === "restart") return "Ask everybody back";
  if (isByHand(line) && isOperatorVerb(line.do)) return `Ask a student to ${requests[line.do]}`;
  if (isByHand(line))
    return `Ask ${"site" in line ? describeAskedStudents(line.site, primary) : "everybody"} to ${requests[line.do]}`;
  return findWording(line.do).actionLabel(line, (place) => describePlaceholder(place, primary));
}

/** Cut to the length that a stored result admits. */
export function describeRefusal(verb: Verb, reason: string): string {
  const step = findWording(verb.do).actionLabel(verb, nodeName);
  return `The step “${step}” was refused. ${reason}`.slice(0, 300);
}

function describeAskedStudents(place: string, primary: string): string {
  return ["$few", "$many", "$spared"].includes(place)
    ? "half the class"
    : describePlaceholder(place, primary);
}

/** A placeholder or a site, as a noun phrase. */
function describePlaceholder(place: string, primary = "the primary"): string {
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
    case "$spared":
      return "the side that has not crashed";
    default:
      return nodeName(place);
  }
}

/** For example, "the primary" and "crashes". */
export function describeAsClause(verb: PlacedVerb): Clause {
  return findWording(verb.do).clause(verb, (place) => describePlaceholder(place));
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
