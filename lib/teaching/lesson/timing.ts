/** How long a lesson takes to teach. Running times come from the acts' scripts; the rest are allowances. */

import { votingDelayMs } from "../../protocol/lab/voting";
import { type Act, isByHand, type Lesson } from "./schema";

export const wordsPerMinute = 120;
/** A class rarely meets every requirement with its first choice. */
export const attemptsPerChoice = 2;

/** In seconds. */
export const allowances = {
  joining: 180,
  opening: 60,
  conclusion: 120,
  vote: 45,
  /** To notice a request and carry it out. */
  byHand: 6,
  /** To talk the class through a result or a picture. */
  slide: 30,

  /** To argue with a neighbour and vote again. */
  discussion: 150,
} as const;

const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);

/** One run, from the end of the vote to the result. */
export function runSeconds({ break: steps, seeMs, task }: Act): number {
  const votingMs = task.apartMs === undefined ? 0 : votingDelayMs + task.apartMs;
  // Without a scripted heal, the class votes during `seeMs`.
  const watchMs = steps.at(-1)?.do === "heal" ? votingMs + seeMs : Math.max(votingMs, seeMs);
  const scriptMs = sum(steps.map(({ afterMs }) => afterMs)) + watchMs;
  return scriptMs / 1000 + steps.filter(isByHand).length * allowances.byHand;
}

/** Leaves out the lines that the teacher says while the act runs. */
function readingSeconds({
  say,
  terms = [],
  choice,
  predict,
  takeaway,
  remedy,
  check,
  premises,
}: Act): number {
  const texts = [
    terms.map(({ text }) => text),
    [say.predict, say.explain, takeaway?.text, remedy?.text],
    premises,
    choice && [
      choice.ask,
      choice.requirements.map(({ text }) => text),
      choice.options.map(({ label }) => label),
    ],
    predict && [predict.ask, predict.answers, predict.whyNot],
    check && [check.ask, check.answers, check.why],
  ];
  const words = texts.flat(2).join(" ").trim().split(/\s+/);
  return (60 * words.length) / wordsPerMinute;
}

function estimate(act: Act) {
  const runs = act.choice ? attemptsPerChoice : 1;
  const votes = runs * [act.choice, act.predict].filter(Boolean).length + (act.check ? 1 : 0);
  return {
    running: 5 * Math.ceil((runs * runSeconds(act)) / 5),
    answering: votes * allowances.vote,
    talking: readingSeconds(act) + (runs + (act.takeaway ? 1 : 0)) * allowances.slide,
  };
}

export function minutesNeeded(act: Act): number {
  return Math.round(sum(Object.values(estimate(act))) / 60);
}

/** Divides the acts' minutes, in seconds. Talking absorbs the rounding, and `spare` is what no script fills. */
export function secondsOf(acts: readonly Act[]) {
  const running = sum(acts.map((act) => estimate(act).running));
  const answering = sum(acts.map((act) => estimate(act).answering));
  const filled = 60 * sum(acts.map((act) => Math.min(act.minutes, minutesNeeded(act))));
  const spare = 60 * sum(acts.map(({ minutes }) => minutes)) - filled;
  return { running, answering, talking: filled - running - answering, spare };
}

/** Divides the lesson's minutes, in seconds, without its optional acts. `spare` is negative if it overruns. */
export function scheduleOf({ minutes, opening, acts, stops = [] }: Lesson) {
  const core = acts.filter(({ optional }) => !optional);
  const { running, answering, talking } = secondsOf(core);
  const framing = opening === undefined ? 0 : allowances.opening + allowances.conclusion;
  const stopped = 60 * sum(stops.map((stop) => stop.minutes));
  const parts = { joining: allowances.joining, framing, running, answering, talking, stopped };
  return { ...parts, spare: 60 * minutes - sum(Object.values(parts)) };
}
