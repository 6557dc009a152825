import { isOperatorVerb } from "@/lib/protocol/lab/hand-step";
import { votesKey } from "@/lib/protocol/lab/holding";
import type { ActSnapshot } from "@/lib/protocol/lab/lesson";
import type { LostWrite } from "@/lib/protocol/lab/seat";
import type { RunningSeat } from "@/lib/tab/view-model";
import { isTaskOpen } from "@/lib/teaching/lesson/task-actions";
import { type DoubleBooking, findDoubleBooking } from "./tasks/bookings";

/** The screen that a student's page shows. */
type Scene =
  | "missed-act"
  | "close-tab"
  | "go-offline"
  | "operator"
  | "down"
  | "paused"
  | "frozen"
  | "lobby"
  | "loading"
  | "stop"
  | "terms"
  | "question"
  | "prediction"
  | "answer"
  | "takeaway"
  | "review"
  | "lesson-over"
  | "booked-twice"
  | "lost"
  | "result"
  | "task";

/** The lost operation ids and double-booked places that the student has dismissed. */
export type Seen = ReadonlySet<string>;

/**
 * Chooses the highest-priority screen. Lost writes wait until the act's fault is over and the network has healed, so
 * that they do not distract from it.
 */
export function sceneOf(view: RunningSeat, seen: Seen): Scene {
  const { slide, act: shared, stop } = view.snapshot?.lesson ?? {};
  if (stop?.question) return "stop";
  // The student whose city the act crashed needs the check and the takeaway too.
  if (shared?.check) return slide === "answer" ? "answer" : "question";
  if (actInTakeaway(view) !== undefined) return "takeaway";
  if (isReview(view)) return "review";
  // Once a student has answered, the experiment needs their votes.
  const { question } = view.podSnapshot ?? {};
  if (question?.isOpen && view.predicted?.[question.poll] === undefined) return "prediction";
  // A site that a choice destroyed stays down, but its student must see the verdict to choose again.
  const hasVerdict = shared?.step === "explain" && shownAct(view)?.result?.verdict.requirements != null;
  if (view.part === "site" && view.state === "crashed" && !hasVerdict) return "down";
  if (view.part === "site" && view.state === "paused") return "paused";
  if (view.lab.frozen) return "frozen";
  const prompt = view.prompt;
  if (prompt === "close-tab" || prompt === "go-offline") return prompt;
  if (isOperatorVerb(prompt)) return "operator";
  // During an act it is offered in the footer instead. Afterwards, only bad news is worth a screen.
  if ((view.missedAct?.lost || view.missedAct?.undelivered) && view.act === null) return "missed-act";
  if (view.snapshot?.lesson?.isOver === true) return "lesson-over";
  if (stop) return "stop";
  if (view.part === "waiting" && view.act?.step !== "explain") return "lobby";
  // Until the first snapshot, a lesson looks like a lab without one.
  if (view.snapshot === null) return "loading";
  const { act } = view;
  if (slide === "terms" || slide === "remedy") return "terms";
  if (act?.step === "predict" && (act.question || shared?.poll)) return "question";
  if (view.offline !== null) return "task";
  const hasResult = act?.step === "explain" && act.task.do !== "merge" && shownAct(view)?.result != null;
  const main = hasResult ? "result" : "task";
  if (!isFaultOver(view)) return main;
  if (unseenDoubleBooking(view, seen) !== null) return "booked-twice";
  return shownLosses(view, seen).length > 0 ? "lost" : main;
}

/** In an `edit` task, Details would show a site's copy of words that the teacher has not approved, or has masked. */
export function offersDetails({ part, act }: RunningSeat): boolean {
  return part !== "waiting" && act?.task.do !== "edit";
}

/** The teacher is showing an earlier result. The seat's pod, prediction and losses belong to another act. */
export function isReview({ snapshot }: RunningSeat): boolean {
  return snapshot?.lesson?.act?.isReview === true;
}

/** The title, result and takeaway of the act that the class is looking at. */
export function shownAct({ snapshot, act }: RunningSeat): ActSnapshot | undefined {
  return snapshot?.lesson?.acts.find(({ id }) => id === act?.id);
}

/** Whether the act names any of these figures. */
export function isAbout(view: RunningSeat, ...figures: NonNullable<ActSnapshot["figures"]>): boolean {
  return figures.some((figure) => shownAct(view)?.figures?.includes(figure));
}

/** The act whose takeaway the class is reading, unless this student must first reconnect. */
export function actInTakeaway(view: RunningSeat): ActSnapshot | undefined {
  if (!view.snapshot?.lesson?.act?.showsTakeaway || view.prompt || view.offline) return undefined;
  const act = shownAct(view);
  return act?.takeaway === undefined ? undefined : act;
}

export function unseenLosses({ lost }: RunningSeat, seen: Seen): readonly LostWrite[] {
  return lost.filter(({ op }) => !seen.has(op));
}

/** A double booking that the student has not yet dismissed. */
export function unseenDoubleBooking(view: RunningSeat, seen: Seen): DoubleBooking | null {
  const booking = view.act?.task.do === "book" ? findDoubleBooking(view, view.act.task.key) : null;
  return booking === null || seen.has(booking.place) ? null : booking;
}

/** Losses that get a full screen. Without a lesson only the first ones do; later ones get a link in the footer. */
function shownLosses(view: RunningSeat, seen: Seen): readonly LostWrite[] {
  if (view.act !== null) return unseenLosses(view, seen);
  // The main screen already compares the merge rules, and counts the votes that were dropped.
  const isCompared = ({ what }: LostWrite) =>
    what.key === votesKey && view.podSnapshot?.view.cluster.mode === "active-active";
  return seen.size > 0 ? [] : view.lost.filter((loss) => !isCompared(loss));
}

/** There is no partition, and any act is past its `break` step. Conflicts go on for as long as the class writes. */
function isFaultOver({ act, podSnapshot }: RunningSeat): boolean {
  const isConnected = podSnapshot === null || podSnapshot.sides.length === 0;
  if (!isConnected || act === null) return isConnected;
  const mayConflict = podSnapshot?.view.cluster.mode === "active-active" && isTaskOpen(act);
  return act.step === "explain" || (act.step === "see" && !mayConflict);
}
