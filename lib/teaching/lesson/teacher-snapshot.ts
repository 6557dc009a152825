import type { HandStep } from "../../protocol/lab/hand-step";
import type { TeacherSnapshot } from "../../protocol/lab/teacher";
import { attemptsAt, shouldChooseAgain } from "./attempts";
import { describeBlocker, shownBlocker } from "./blockers";
import { buttonsOf, skipsOptional } from "./buttons";
import { hasPassed } from "./choice";
import { citiesIn, citiesWantedFor } from "./formation";
import { scriptBeforeFault } from "./labels";
import { describeDecision } from "./operator";
import { teacherPolls } from "./poll-snapshot";
import { openPollIn, type Polled, polledIn } from "./polls";
import { entryAfter, runningOrder } from "./running-order";
import { shownIdOf } from "./runs";
import type { Act, Lesson } from "./schema";
import { isTakeawayNext, type LessonState, type PlayingRun } from "./state";
import { countsAt, currentStop, scriptAt } from "./stops";
import { exerciseActFor, functionsIn } from "./submissions";

/**
 * The teacher-only state. It includes the vote counts, which the class sees only after the result. The caller adds the
 * inactive students. `cities` is how many are awake, and `isSwitched` says that the teacher has replaced the system.
 */
export function teacherSnapshot(
  lesson: Lesson,
  state: LessonState,
  now: { readonly cities?: number; readonly isSwitched?: boolean } = {},
): Omit<TeacherSnapshot, "quiet"> {
  const polled = polledIn(lesson, state);
  const stop = currentStop(lesson, state);
  const upcoming =
    entryAfter(runningOrder(lesson), shownIdOf(lesson, state), skipsOptional(lesson, state))?.index ?? -1;
  const common = {
    ...buttonsOf(lesson, state, now.isSwitched ?? false),
    ...(lesson.acts.some(({ optional }) => optional) && {
      includesOptional: state.includesOptional ?? false,
    }),
    isStopped: state.stoppedAtMs !== null,
  };
  if (polled === null)
    return {
      ...common,
      say: stop ? scriptAt(state, stop) : scriptOutsideActs(lesson, state),
      counts: stop ? countsAt(state, stop) : [],
      ...(!state.isOver && shortfallOf(lesson, upcoming, now.cities)),
    };
  const { act, run } = polled;
  const source = exerciseActFor(lesson, act);
  const meantFor = run.step === "predict" ? citiesWantedFor(act) : 0;
  return {
    ...common,
    say: slideScript(polled) ?? teacherScript(polled),
    ...teacherPolls(polled),
    ...(state.slide === null && isTakeawayNext(act, run) && { isTakeawayNext: true }),
    ...(source !== null && { functions: [...functionsIn(state, source.id)] }),
    ...(run.step === "predict" && run.isRestarted && { isRestarted: true }),
    ...(citiesIn(run.formation) < meantFor && { meantFor }),
    ...(state.review === null && slowNetworkOf(polled)),
    ...(run.step === "explain" && shortfallOf(lesson, upcoming, now.cities)),
  };
}

/** Halving a large cluster may not help, because one of up to 12 sites does not batch its messages. */
const smallerSizes = [5, 3];

function slowNetworkOf({ act, run }: Polled): Pick<TeacherSnapshot, "slowNetwork"> {
  if (run.slowSites === undefined) return {};
  const maxSites = smallerSizes
    .map((size) => Math.max(size, citiesWantedFor(act)))
    .find((size) => size < run.sites.length);
  return { slowNetwork: { sites: [...run.slowSites], ...(maxSites !== undefined && { maxSites }) } };
}

function shortfallOf(
  { acts }: Lesson,
  index: number,
  awake = Infinity,
): Pick<TeacherSnapshot, "upcomingShortfall"> {
  const act = acts[index];
  const cities = act === undefined ? 0 : citiesWantedFor(act);
  return awake < cities ? { upcomingShortfall: { index, cities, bots: cities - awake } } : {};
}

const requests: Readonly<Record<HandStep["do"], string>> = {
  crash: "If your phone tells you to close the tab, close it now. Everybody else, keep yours open.",
  isolate: "If your phone tells you to go offline, turn off Wi-Fi and mobile data. Keep the page open.",
  restart: "If you closed your tab, scan the code again. You get the same site and the same disk.",
  heal: "If you are offline, reconnect now.",
  promote: "One of you is on call: look at your phone. Compare the replicas’ logs, and promote one.",
  op: "If your phone asks you for a value, choose your own, and save it.",
  resolve: "One of you has to resolve the conflict. Read out the versions on your phone, and decide.",
};

function scriptOutsideActs({ opening, conclusion }: Lesson, { slide, isOver }: LessonState): string {
  if (slide === "opening" && opening !== undefined) return opening;
  if (slide === "recap") return "Here is today’s question again. What did our experiments tell us about it?";
  if (isOver && slide === null && conclusion !== undefined) return conclusion;
  return isOver
    ? `${opening === undefined ? "That is all for today" : "Here is what we measured"}. You can open the report from your phone.`
    : "Open the address on the projector. Your phone becomes a site.";
}

function slideScript({ state: { slide }, act: { terms = [], remedy, check } }: Polled): string | undefined {
  if (slide === "terms")
    return `First, ${terms.length === 1 ? "a term" : "two terms"} that we will need: ${terms.map(({ term }) => `“${term}”`).join(" and ")}.`;
  if (slide === "remedy") return remedy?.text;
  if (slide === "check") return "Here is a new case. Answer on your own.";
  return slide === "answer"
    ? check?.why[check.right] || "Who can explain why this answer is right?"
    : undefined;
}

function scriptWhileVoting(polled: Polled): string {
  const { state, act, run } = polled;
  if (openPollIn(polled)?.kind === "revote")
    return "Find somebody who chose a different answer, and try to convince them. Then answer again.";
  if (run.option !== undefined)
    return `We will run “${act.choice?.options[run.option]?.label}”. Now predict what it will do.`;
  return attemptsAt(state, act, run.index).length > 0
    ? "Look at what we have measured so far, and choose again."
    : act.say.predict;
}

function teacherScript(polled: Polled): string {
  const { act, run } = polled;
  if (run.step === "predict") return scriptWhileVoting(polled);
  if (run.step !== "explain") return scriptWhilePlaying(act, run);
  const { result, showsTakeaway } = run;
  // The explanation of a choice gives its solution away, so after a failure it waits until the class moves on.
  const passed = hasPassed(result?.verdict.requirements ?? []);
  if (showsTakeaway && act.takeaway !== undefined)
    return passed === false ? act.say.explain : act.takeaway.text;
  if (result === null && run.isPlayed)
    return "The sites are reporting what happened. The result is on its way.";
  if (result?.verdict.inconclusive === "unexpected")
    return "This is not the usual outcome, so nobody is marked. Shall we run it again?";
  if (result?.verdict.inconclusive) return "This run cannot tell us who was right. Shall we run it again?";
  if (passed === null) return "This run did not measure every requirement. Shall we run it again?";
  if (!passed)
    return `That choice does not meet our requirements. Why not?${shouldChooseAgain(polled) ? " Talk it over, and we will choose again." : ""}`;
  // The script's explanation describes the planned outcome, and must not be read out over another one.
  if (result?.outage?.isStillDown && result.missing.length > 0)
    return "Nobody can write yet: we are still waiting for a site to come back.";
  return [describeDecision(run), act.say.explain].filter(Boolean).join(" ");
}

function scriptWhilePlaying(act: Act, run: PlayingRun): string {
  if (run.refusal !== undefined && run.manualStep === null) return run.refusal;
  if (run.blockedBy === "blackout")
    return "Our lab server has lost contact with your sites. Keep the page open.";
  const blocker = shownBlocker(run);
  if (blocker !== null) return describeBlocker(blocker).say;
  if (run.manualStep !== null) return requests[run.manualStep.do];
  // The script describes the planned state of the sites, such as a server that is still down.
  if (run.deviations.includes("off-script"))
    return "A site left or came back at an unplanned time. Watch what the cluster does about it.";
  return scriptBeforeFault(act, run) ?? scriptAfterFault(act, run);
}

/**
 * The `see` line assumes that every fault has been injected, so the `break` line stays until then, even if the teacher
 * has moved on. Where the faults come all at once, it has no time of its own, and the two are shown together.
 */
function scriptAfterFault({ break: lines, say, task }: Act, { step, done, voting }: PlayingRun): string {
  if (step === "break" || done < lines.length || voting.is === "opening") return say.break;
  const hadTime =
    task.apartMs !== undefined || lines.slice(1).some(({ afterMs, when }) => afterMs > 0 || when);
  return hadTime ? say.see : `${say.break} ${say.see}`;
}
