import { connectedComponents } from "@/lib/cluster/faults/sides";
import type { Decision, OperatorRequest } from "@/lib/protocol/lab/hand-step";
import { type HandStep, pendingIn } from "@/lib/protocol/lab/hand-step";
import type { LessonSnapshot } from "@/lib/protocol/lab/lesson";
import type { Poll } from "@/lib/protocol/lab/poll";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { exclusiveItemOf, hasActions } from "@/lib/teaching/lesson/task-actions";
import { tasks } from "@/lib/teaching/lesson/tasks";
import type { Ballot, Ledger } from "./ledger";
import type { Phone } from "./phone";
import type { Dice, Time } from "./time";

/** Probabilities for an ordinary room. They are estimates, not measurements. */
export const unruly = {
  /** The phone locks after 30 s without a touch. Plain HTTP offers no wake lock. */
  autoLocks: 0.5,
  /** Per minute: the student locks the phone, its Wi-Fi stalls for 1 to 8 s, or its tab closes. */
  accidents: { lock: 0.05, stall: 0.1, close: 0.01 },
  /** A locked phone is left for 30 to 120 s. Otherwise it is woken 2 to 12 s after there is something to do. */
  napsLong: 0.1,
  /** Per run: the student does not use the task unless the lab says that it is waiting for writes. */
  abstains: 0.15,
  /** Per run: the student ignores what the lab says it is waiting for, and its request to keep the phone awake. */
  ignoresBlockers: 0.2,
  /** Per run of a hands-on act: the primary's owner causes the fault before being asked. */
  jumps: 0.05,
  /** Asked to close the tab or go offline. The others do it within 2 to 10 s. */
  request: { ignore: 0.1, assist: 0.15 },
  /** Asked to decide: answers after 20 to 45 s, or picks the stalest replica or the price that everybody picks. */
  decision: { late: 0.1, bad: 0.25 },
  /** The tab dies without shutting its site down. */
  closesUncleanly: 0.15,
  /** After 2 to 8 s, after 1 to 3 minutes, or not at all. The others return when they are asked to. */
  returns: { early: 0.15, late: 0.1, never: 0.02 },
};

export type Habits = typeof unruly & {
  /** Replaces the range of every reaction time. */
  readonly reactionSeconds?: readonly [from: number, to: number];
};

export const obedient: Habits = {
  autoLocks: 0,
  accidents: { lock: 0, stall: 0, close: 0 },
  napsLong: 0,
  abstains: 0,
  ignoresBlockers: 0,
  jumps: 0,
  request: { ignore: 0, assist: 0 },
  decision: { late: 0, bad: 0 },
  closesUncleanly: 0,
  returns: { early: 0, late: 0, never: 0 },
};

/** How often the class looks at the projector. */
export const glanceMs = 500;

type CurrentAct = NonNullable<LessonSnapshot["act"]>;
type StudentOptions = {
  readonly phone: Phone;
  readonly ledger: Ledger;
  readonly time: Time;
  readonly dice: Dice;
  readonly habits: Habits;
  readonly tapsPerSec: number;
  /** The fault that the act will ask its primary's owner to cause, if any. */
  readonly primaryFaultIn: (act: string) => HandStep["do"] | null;
};

export const isVoting = (act: CurrentAct | null | undefined) => act?.step === "break" || act?.step === "see";

/** Returns what a student does at each glance. It undoes only its own absences, so a test can add others. */
export function createStudent(options: StudentOptions): (projector: LabSnapshot) => void {
  const { phone, time, dice, habits } = options;
  const autoLocks = dice.chance(habits.autoLocks);
  const drawMood = () => ({
    abstains: dice.chance(habits.abstains),
    heedsBlockers: !dice.chance(habits.ignoresBlockers),
    jumps: dice.chance(habits.jumps),
    votedIn: "",
  });
  const delays = createDelays(time, dice, habits);
  let mood = drawMood();
  let run = "";
  let touchedMs = 0;
  let napUntilMs: number | null = null;
  let returnAt: number | "when asked" | null = null;
  /** The phone's own screen, which an offline phone cannot update. */
  let screen: LabSnapshot | null = null;

  function lock(): void {
    phone.setLocked(true);
    napUntilMs = time.now() + (dice.chance(habits.napsLong) ? dice.seconds(30, 120) : 0);
  }

  function wake(): void {
    phone.setLocked(false);
    napUntilMs = null;
    touchedMs = time.now();
  }

  function leave(how: HandStep["do"]): void {
    if (how === "crash") phone.close(!dice.chance(habits.closesUncleanly));
    else phone.setOffline(true);
    const habit = dice.pick(habits.returns);
    const awayMs = {
      early: dice.seconds(2, 8),
      late: dice.seconds(60, 180),
      never: Number.POSITIVE_INFINITY,
    };
    returnAt = habit === null ? "when asked" : time.now() + awayMs[habit];
  }

  function comeBack(isWanted: boolean): void {
    if (delays.isDue("return", returnAt === "when asked" && isWanted, 3, 15)) {
      returnAt = time.now();
      wake();
    }
    if (typeof returnAt !== "number" || time.now() < returnAt) return;
    phone.setOffline(false);
    if (phone.tab() !== null) returnAt = null;
    else {
      wake();
      void phone.reopen();
    }
  }

  function obey({ do: verb, request }: HandStep): void {
    const response = dice.pick(habits.request);
    if (response === "ignore") return;
    touchedMs = time.now();
    if (response === null && (verb === "crash" || verb === "isolate")) leave(verb);
    else if (response !== null || request === undefined || !decide(request))
      phone.tab()?.uplink.emit("assist", [verb]);
  }

  /** False if there is nothing to choose. */
  function decide(request: OperatorRequest): boolean {
    const habit = dice.pick(habits.decision);
    const choice = choiceFor(request, habit === "bad");
    if (choice === undefined) return false;
    const tab = phone.tab();
    tab?.timing.after(habit === "late" ? dice.seconds(20, 45) : 0, () =>
      tab.uplink.emit("decide", [request.id, choice]),
    );
    return true;
  }

  function haveAccidents(): void {
    const accident = dice.chance(glanceMs / 60_000) ? dice.pick(habits.accidents) : null;
    if (accident === "lock" || (autoLocks && time.now() - touchedMs > 30_000)) lock();
    else if (accident !== null && returnAt === null) {
      if (accident === "close") phone.close(!dice.chance(habits.closesUncleanly));
      else phone.setOffline(true);
      returnAt = time.now() + (accident === "close" ? dice.seconds(2, 30) : dice.seconds(1, 8));
    }
  }

  function work({ lesson, pods: [pod] }: LabSnapshot): void {
    const act = lesson?.act;
    if (act == null || pod === undefined) return;
    const poll = act.poll?.id === mood.votedIn ? undefined : act.poll;
    if (delays.isDue(`vote ${poll?.id} ${run}`, poll !== undefined, 2, 15) && poll !== undefined) {
      const { options: choices } = lesson?.acts[act.index]?.choice ?? {};
      const answers = poll.kind === "choice" ? choices : (act.check ?? act.question)?.answers;
      vote(options, act.id, pod.id, poll, dice.below(answers?.length ?? 1));
      mood.votedIn = poll.id;
      touchedMs = time.now();
    }
    if (!isVoting(act)) return;
    const fault =
      mood.jumps && returnAt === null && pod.view.primary === phone.site
        ? options.primaryFaultIn(act.id)
        : null;
    if (delays.isDue("jump", fault !== null, 0, 4) && fault !== null) {
      mood.jumps = false;
      leave(fault);
    }
    // In an act without a task, a phone that runs a site asks its owner to keep tapping it.
    if (act.task.do === "none" && pod.view.members.includes(phone.site) && mood.heedsBlockers)
      touchedMs = time.now();
    if (mood.abstains || !hasActions(act.task)) return;
    // A large class taps slowly only to save CPU, which must not make its phones lock.
    touchedMs = time.now();
    const tapsPerSec = Math.max(options.tapsPerSec, tasks[act.task.do].isOncePerSite ? 0.5 : 0);
    if (!dice.chance((tapsPerSec * glanceMs) / 1000)) return;
    const find =
      act.task.do === "cart"
        ? exclusiveItemOf(connectedComponents(pod.faults, pod.view.members), phone.site)
        : null;
    const tab = phone.tab();
    tab?.timing.after(dice.below(glanceMs), () => tab.tap(act.task, dice.unit, find));
  }

  return (projector) => {
    const act = projector.lesson?.act ?? null;
    if (act?.step === "predict" && run !== projector.pods[0]?.id) {
      run = projector.pods[0]?.id ?? "";
      mood = drawMood();
    }
    // Of several students in a city, only the one who runs its site is asked.
    const isClient = phone.presentForMs() > 0 && phone.tab()?.site() === null;
    const request =
      !isClient && act?.byHand && pendingIn(act.byHand).includes(phone.site) ? act.byHand : null;
    const blocker = mood.heedsBlockers ? act?.blockedBy : undefined;
    if (delays.isDue("write", blocker === "needs-writes", 2, 8)) mood.abstains = false;
    const hasTask =
      act?.step === "predict" || act?.poll ? act.poll?.id !== mood.votedIn : isVoting(act) && !mood.abstains;
    const isCalled = blocker !== undefined || request !== null;
    const wakes =
      napUntilMs !== null && (isCalled || ((hasTask || act === null) && time.now() >= napUntilMs));
    if (delays.isDue("wake", wakes, 2, 12)) wake();
    const isPrompted =
      returnAt === "when asked" && !phone.isLocked() && phone.tab()?.view()?.prompt === "reconnect";
    const isRecalled = isPrompted || act?.byHand?.do === "restart" || act?.byHand?.do === "heal";
    comeBack(isRecalled || !isVoting(act) || blocker === "too-few-awake" || blocker === "primary-asleep");
    const isPresent = phone.presentForMs() > 0;
    if (delays.isDue("obey", isPresent && request !== null, 2, 10) && request !== null) obey(request);
    if (phone.isLocked() || phone.tab() === null) return;
    if (isPresent) screen = projector;
    if (screen !== null) work(screen);
    if (phone.tab() !== null) haveAccidents();
  };
}

function vote(
  { phone, ledger }: StudentOptions,
  act: string,
  pod: string,
  { id, kind }: Poll,
  index: number,
): void {
  const ballot: Ballot = { seat: phone.proof.seatId, poll: id, pod, index, isAccepted: null };
  ledger.ballots.push(ballot);
  ledger.tell(`${phone.name}: votes for ${index} in the ${kind}`);
  phone
    .tab()
    ?.uplink.emit(
      kind === "choice" ? "pick" : "answer",
      [{ act, index, poll: id }],
      (isAccepted: boolean) => {
        ballot.isAccepted = isAccepted;
      },
    );
}

const obviousPrice = 10;

function choiceFor({ candidates = [], fallback }: OperatorRequest, isBad: boolean): Decision | undefined {
  if (fallback !== undefined) return isBad ? obviousPrice : fallback;
  return candidates.toSorted((a, b) => b.lsn - a.lsn).at(isBad ? -1 : 0)?.site;
}

/** Reaction times. `isDue` is true once, when its condition has held for a random number of seconds. */
function createDelays(time: Time, dice: Dice, { reactionSeconds }: Habits) {
  const dueAtMs = new Map<string, number>();
  return {
    isDue(name: string, holds: boolean, from: number, to: number): boolean {
      if (!holds) {
        dueAtMs.delete(name);
        return false;
      }
      const atMs =
        dueAtMs.get(name) ?? time.now() + dice.seconds(...(reactionSeconds ?? ([from, to] as const)));
      const isDue = time.now() >= atMs;
      dueAtMs.set(name, isDue ? Number.POSITIVE_INFINITY : atMs);
      return isDue;
    },
  };
}
