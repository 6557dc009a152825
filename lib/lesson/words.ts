import { faultOf, isDisruptive, isFault } from "../faults/all";
import { unreachable } from "../kernel/assert";
import type { HandStep } from "../protocol/lab/lesson";
import { type Act, type BreakVerb, isByHand, type Lesson, type PlacedVerb } from "./schema";
import type { ActRun, LessonState } from "./state";
import { isTakeawayNext } from "./state";

/** What Next does now, in words for the teacher. */
export function nextWords(lesson: Lesson, { run, isOver }: Pick<LessonState, "run" | "isOver">): string {
  const act = lesson.acts[run?.index ?? -1];
  if (run === null || act === undefined) return isOver ? "The lesson is over" : beginWords(lesson, 0);
  switch (run.step) {
    case "predict":
      if (act.task.do === "merge") return "Show what it takes";
      return act.predict === null ? "Begin" : "Close the question, and begin";
    case "break":
      if (run.asking !== null)
        return isDisruptive(run.asking.do) ? "Do it for them" : "Stop waiting for them";
      return breakWords(act, run.done) ?? "Watch";
    case "see":
      return act.heal && act.break.length > 0 ? "Heal, and show what happened" : "Show what happened";
    case "explain":
      return isTakeawayNext(act, run) ? "Show the takeaway" : beginWords(lesson, run.index + 1);
    default:
      return unreachable(run.step);
  }
}

function beginWords({ acts }: Lesson, index: number): string {
  const act = acts[index];
  return act === undefined ? "End the lesson" : `Begin act ${index + 1}: ${act.title}`;
}

function breakWords(act: Act, from: number): string | null {
  const line = act.break[from];
  return line === undefined ? null : lineWords(line);
}

/** What is going to break, as the class is told with the question: the gravest of it, and only that. */
export function soonWords({ break: lines }: Act): string | null {
  const gravest =
    lines.find((line) => line.do === "crash") ??
    lines.find((line) => line.do === "pause") ??
    lines.find((line) => line.do !== "op");
  return gravest === undefined ? null : inAMoment(gravest);
}

/** The line to say while the class begins its task and nothing has broken yet; null at any other time. */
export function untilWords({ break: [first], task }: Act, { step, done }: ActRun): string | null {
  if (step !== "break" || done > 0 || first === undefined) return null;
  // Where nothing is waited for, the break is there as soon as anybody can book.
  const isAtOnce = first.when === undefined && first.afterMs === 0;
  return `${task.do === "book" && isAtOnce ? "Do not book yet." : begin[task.do]} ${inAMoment(first)}`;
}

const begin: Readonly<Record<Act["task"]["do"], string>> = {
  vote: "Vote, and keep voting.",
  write: "Write, and keep writing.",
  book: "Take a seat.",
  cart: "Fill your cart.",
  merge: "Write your merge.",
  none: "Watch the screen.",
};

function inAMoment(line: BreakVerb): string {
  const words = lineWords(line);
  return `In a moment we ${words.charAt(0).toLowerCase()}${words.slice(1)}.`;
}

const requests: Readonly<Record<HandStep["do"], string>> = {
  crash: "close the tab",
  restart: "reopen the tab",
  isolate: "go offline",
  heal: "reconnect",
};

function lineWords(line: BreakVerb): string {
  if (isByHand(line))
    return `Ask ${"site" in line ? whoIsAsked(line.site) : "everybody"} to ${requests[line.do]}`;
  if (isFault(line)) return faultOf(line.do).ahead(line, who);
  switch (line.do) {
    case "promote":
      return `Let ${who(line.site)} lead`;
    case "failback":
      return `Let ${who(line.site)} lead again`;
    case "rejoin":
      return `Take ${who(line.site)} back`;
    case "resolve":
    case "op":
      return "Write something";
    case "configure":
      return "Change the system";
    default:
      return unreachable(line);
  }
}

function whoIsAsked(place: string): string {
  if (place === "$leader") return "the primary";
  return place === "$few" || place === "$many" ? "half the class" : who(place);
}

/** Who a place is, in a sentence. */
function who(place: string | undefined): string {
  switch (place) {
    case "$leader":
      return "the leader";
    case "$replicas":
      return "the copies";
    case "$random":
      return "one city";
    case "$few":
      return "the smaller side";
    case "$many":
      return "the larger side";
    default:
      return place ?? "a city";
  }
}

/** An accident as a sentence: whom it happens to, and what happens. */
type AccidentWords = { readonly subject: string; readonly happens: string };

/** "the leader", "dies". */
export function accidentWords(verb: PlacedVerb): AccidentWords {
  switch (verb.do) {
    case "partition": {
      const [only, ...others] = verb.groups;
      const isOne = others.length === 0 && only?.length === 1 && only[0] !== "$few" && only[0] !== "$many";
      return isOne ? told(only[0], "is cut off") : { subject: "the room", happens: "is cut in two" };
    }
    case "isolate":
      return told(verb.site, "goes offline");
    case "reconnect":
      return told(verb.site, "reconnects");
    case "crash":
      return told(verb.site, verb.disk === "lost" ? "burns, disk and all" : "dies");
    case "restart":
      return told(verb.site, "starts again");
    case "pause":
      return told(verb.site, "freezes");
    case "resume":
      return told(verb.site, "wakes up");
    case "cut":
    case "pull":
      return { subject: "a line", happens: "breaks" };
    case "mend":
    case "plug":
      return { subject: "a line", happens: "is mended" };
    case "heal":
      return { subject: "the network", happens: "is whole again" };
    case "link":
      return { subject: "the network", happens: "gets slow" };
    case "clock":
      return told(verb.site, `gets a clock that is ${Math.abs((verb.skewMs ?? 0) / 1000)} s wrong`);
    case "disk":
    case "apply":
      return told(verb.site, "gets slow");
    case "promote":
    case "failback":
      return told(verb.site, "takes the lead");
    case "rejoin":
      return told(verb.site, "comes back");
    case "op":
    case "resolve":
      return { subject: "somebody", happens: "writes something" };
    case "configure":
      return { subject: "the system", happens: "is changed" };
    default:
      return unreachable(verb);
  }
}

function told(place: string | undefined, happens: string): AccidentWords {
  return { subject: who(place), happens: place === "$replicas" ? plural(happens) : happens };
}

const plurals: Readonly<Record<string, string>> = { is: "are", gets: "get", goes: "go" };

/** "is cut off" of several: "are cut off"; "dies": "die". */
function plural(happens: string): string {
  const [verb = "", ...rest] = happens.split(" ");
  return [plurals[verb] ?? verb.replace(/s$/, ""), ...rest].join(" ");
}

/** What a teacher chooses from; a file may say much more. */
export const usualAccidents: readonly PlacedVerb[] = [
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
];
