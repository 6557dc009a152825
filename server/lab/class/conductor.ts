import { must } from "../../../lib/kernel/assert";
import type { PodId, SeatId, SiteId } from "../../../lib/protocol/ids";
import type { MergeAttempt } from "../../../lib/protocol/lab/lesson";
import { textId } from "../../../lib/protocol/lab/redaction";
import type { Verb } from "../../../lib/protocol/verb";
import { positionOf } from "../../../lib/teaching/lesson/buttons";
import { conduct } from "../../../lib/teaching/lesson/conductor";
import type { LessonEvent, LessonEventOf } from "../../../lib/teaching/lesson/events";
import { describeRefusal } from "../../../lib/teaching/lesson/labels";
import { ifPlaying } from "../../../lib/teaching/lesson/phases";
import { openQuestionIn, polledIn, recordVote } from "../../../lib/teaching/lesson/polls";
import { switchedClusterOf } from "../../../lib/teaching/lesson/result";
import { shownRun } from "../../../lib/teaching/lesson/runs";
import type { Lesson } from "../../../lib/teaching/lesson/schema";
import type { ActRun, LessonCommand, LessonState } from "../../../lib/teaching/lesson/state";
import { cityById } from "../../catalogue";
import type { ServerClock } from "../../clock";
import type { Pod } from "../../pod/pod";
import { diff } from "../edits";
import type { LabEvent } from "../events";
import type { LabLog } from "../log";
import { runForPod } from "../pod-verbs";
import type { Seating } from "../seating";
import type { Runners } from "../seats";
import { type ClassState, podOf, whatIfOf } from "../state";
import { progressOf } from "./progress";
import { createResults } from "./results";
import { classCities, displacedBots, presenceIn } from "./rotation";
import { absentStudentsOf } from "./snapshot";

/** A teacher's lesson command. */
type TeacherCommand = { readonly position?: string } & (
  | Pick<LessonEventOf<"next">, "type" | "showTerms" | "skipOptional">
  | Pick<LessonEventOf<"skip">, "type" | "skipOptional">
  | { readonly type: "back" | "stop" | "go" | "check" }
  | { readonly type: "closeChoice"; readonly option?: number }
  | Pick<LessonEventOf<"act">, "type" | "id" | "step" | "maxSites" | "showTerms">
  | LessonEventOf<"takeaway" | "slide" | "discuss" | "includeOptional">
  | { readonly type: "choose"; readonly code: string }
);

/** Leads a class through its lesson in real time, with real pods. */
export type Conductor = {
  /**
   * Resolves once the command's effects are complete: to null, or to the reason it was refused. Rejects, having changed
   * nothing, if it could not be stored.
   */
  readonly run: (command: TeacherCommand) => Promise<string | null>;
  /** Resolves to true once the vote is stored, to false if it does not count, and to null if the store failed. */
  readonly vote: (event: LessonEventOf<"answer" | "pick">) => Promise<boolean | null>;
  /** Frees the seats of absent students, and withdraws their unmarked answers. */
  readonly kickAbsent: () => Promise<void>;
  /** Records a seat's merge function attempt. Returns whether it was accepted. */
  readonly tried: (seat: SeatId, act: string, tried: MergeAttempt) => Promise<boolean>;
  /** A student asks the lab to carry out the present `byHand` step for their site. */
  readonly assist: (site: SiteId, verb: string) => void;
  /** Returns whether the operator's decision was accepted. */
  readonly decide: (event: LessonEventOf<"decide">) => Promise<boolean>;
  /** Replaces a finished run's result, and resolves once that is stored. */
  readonly record: (event: LessonEventOf<"measured">) => Promise<unknown>;
  /** Resolves once an act that has just ended has its result, so that a report fetched right after Next includes it. */
  readonly measured: () => Promise<void>;
  /** Runs `work` once no teacher's command is being stored, so that it may change the lesson's state. */
  readonly inTurn: <T>(work: () => T | Promise<T>) => Promise<T>;
  /** Opens the current run's pod at once, if it has none. */
  readonly reconcilePods: () => Promise<unknown> | null;
  readonly close: () => void;
};

type ConductorOptions = {
  readonly log: LabLog;
  readonly clock: ServerClock;
  readonly seating: Seating;
  readonly pods: () => readonly Pod[];
  readonly openPod: (id: PodId, run: ActRun) => Promise<void>;
  readonly closePod: (pod: Pod) => Promise<void>;
  readonly currentPod: () => Pod | undefined;
  readonly onChange: () => void;
  /** Broadcasts immediately, so that the teacher sees the effect of Next. */
  readonly broadcastNow: () => void;
  readonly onError: (error: unknown) => void;
};

const tickMs = 200;
/** How long an act waits for a newly claimed seat to connect. */
const arriveByMs = 3_000;
const measuredByMs = 15_000;

/**
 * Hosts the pure lesson state machine. Its state goes to the lab's log, and the open pod is derived from that, so
 * a restarted server resumes at the same step.
 */
export function createConductor(options: ConductorOptions): Conductor {
  const { log, clock, seating, currentPod, onError } = options;
  let isClosed = false;
  /** Pending while a teacher's command is being stored. Other lesson events wait, to keep their order in the log. */
  let storing: Promise<unknown> | null = null;
  let cancel = clock.after(tickMs, onTimer);
  const results = createResults({
    ...options,
    classState,
    onMeasured: (event) => void inTurn(() => dispatch(event)),
  });
  void reconcilePods();

  function classState(): ClassState {
    return must(log.state().class, "a conductor needs a lesson");
  }

  async function inTurn<T>(work: () => T | Promise<T>): Promise<T> {
    while (storing !== null) await storing;
    return work();
  }

  function changeTo(state: LessonState): LabEvent {
    return { type: "lesson-changed", edits: diff(classState().lessonState, state) };
  }

  /** Applies an event at once. Its faults start in the same turn, so that they are stored with it or not at all. */
  function dispatch(event: LessonEvent): Promise<unknown> | null {
    const { lesson, lessonState } = classState();
    const turn = conduct(lesson, lessonState, event);
    if (isClosed || !turn.ok || turn.value.state === lessonState) return null;
    const durable = log.commit(changeTo(turn.value.state));
    const pod = currentPod();
    const effects = pod === undefined ? [] : turn.value.commands.map((command) => execute(pod, command));
    options.onChange();
    // Phones get the result, and open and close their buttons, together with the projector.
    const hasVotingChanged =
      ifPlaying(lessonState.run)?.voting.is !== ifPlaying(turn.value.state.run)?.voting.is;
    if (event.type === "measured" || (event.type === "tick" && hasVotingChanged)) options.broadcastNow();
    return Promise.all([durable, ...effects]).catch(onError);
  }

  async function execute(pod: Pod, command: LessonCommand): Promise<unknown> {
    if (command.do === "heal") return runForPod(options, pod, { do: "repair" });
    if (command.do === "perform") return void perform(pod, command.verb).catch(onError);
    if (command.do === "traffic") return runForPod(options, pod, { ...command, keys: [...command.keys] });
    const { verb, site } = command;
    const text = `${cityById(site).city} carried out the step "${verb}" by hand.`;
    return pod.trace.record("coordinator", { kind: "note", text, byHand: { verb, site } });
  }

  async function perform(pod: Pod, verb: Verb): Promise<void> {
    const { round } = must(classState().lessonState.run, "a step belongs to a run");
    const answer = await runForPod(options, pod, verb);
    // A tab refuses these only if its site has already stopped or started, which the script allows for.
    if (answer.ok || verb.do === "crash" || verb.do === "restart") return;
    const text = describeRefusal(verb, answer.error.message);
    await inTurn(() => dispatch({ type: "refused", round, text }));
  }

  /** Makes the current run's pod the only open one. Synchronous, so that nobody sees an act without its pod. */
  function reconcilePods(): Promise<unknown> | null {
    const { lessonState } = classState();
    const { run } = lessonState;
    const ended = options.pods().filter(({ id }) => id !== run?.pod);
    const isMissing = run !== null && currentPod() === undefined && whatIfOf(log.state()) === null;
    if (isClosed || (ended.length === 0 && !isMissing)) return null;
    const work = ended.map((pod) => options.closePod(pod));
    if (isMissing) {
      const bots = displacedBots(log.state(), ({ seatId }) => seating.isHere(seatId), run.sites);
      work.push(...bots.map(seating.kick), options.openPod(run.pod, run));
    }
    options.broadcastNow();
    seating.moveAll(ended.map(({ id }) => podOf(log.state(), id)));
    return Promise.all(work).catch(onError);
  }

  function onTimer(): void {
    cancel = clock.after(tickMs, onTimer);
    if (storing !== null) return;
    if (needsOtherSites()) for (const event of regrouping()) void dispatch(event);
    for (const site of currentPod()?.congestion.slowSites() ?? []) void dispatch({ type: "congested", site });
    void advance();
  }

  /** Once a student has saved a write, only the teacher may discard the pod. */
  function needsOtherSites(): boolean {
    const { blockedBy } = ifPlaying(classState().lessonState.run) ?? {};
    const pod = currentPod();
    const isAtImpasse = blockedBy === "primary-asleep" && pod?.coordinator.snapshot().impasse != null;
    if (blockedBy !== "too-few-awake" && !isAtImpasse) return false;
    return (
      pod?.isComplete() === true &&
      !pod.reachability.blackout.isOn() &&
      Object.keys(pod.counts().savedByStudents()).length === 0
    );
  }

  /** Carries out whatever the lesson's state calls for. */
  function advance(): Promise<unknown> {
    recordAttendance();
    const reconciled = reconcilePods();
    const pod = currentPod();
    // After a restart the act waits until its whole trace has been read again: its next step may depend on it.
    if (pod?.isComplete() !== true) return Promise.resolve(reconciled);
    const ticked = dispatch({ type: "tick", atMs: clock.wall(), progress: progressOf(pod, log.state()) });
    results.refresh();
    return Promise.all([reconciled, ticked]);
  }

  function recordAttendance(): void {
    const lab = log.state();
    if (isClosed || currentPod() === undefined) return;
    const isPresent = presenceIn(lab, seating, currentPod());
    const arrived = lab.seats.filter((seat) => !seat.hasAttended && !seat.isBot && isPresent(seat));
    if (arrived.length > 0)
      log.commit({ type: "attended", seats: arrived.map(({ seatId }) => seatId) }).catch(onError);
  }

  function here(incumbents?: Runners) {
    return classCities(log.state(), presenceIn(log.state(), seating, currentPod()), incumbents);
  }

  /** The class as it is seated in the current pod, and the system that the teacher has switched that to. */
  function seated() {
    const { run } = classState().lessonState;
    const pod = currentPod();
    if (run === null || pod === undefined) return { here: here() };
    const cluster = switchedClusterOf(run, pod.coordinator.snapshot().view.cluster);
    return { here: here(podOf(log.state(), pod.id).runners), ...(cluster && { cluster }) };
  }

  function regrouping(): LessonEvent[] {
    return currentPod() === undefined ? [] : [{ type: "regroup", atMs: clock.wall(), ...seated() }];
  }

  function toLessonEvent({ position: _, ...command }: TeacherCommand): LessonEvent {
    const atMs = clock.wall();
    switch (command.type) {
      case "next": {
        if (shownRun(classState().lessonState)?.step !== "predict") return { ...command, atMs, here: here() };
        const now = seated();
        return { ...command, atMs, here: now.here, ...("cluster" in now && { isSwitched: true }) };
      }
      case "closeChoice":
        return { ...command, atMs, here: seated().here };
      case "check":
        return { type: "slide", show: "check" };
      case "slide":
      case "discuss":
      case "includeOptional":
      case "takeaway":
        return command;
      case "stop":
      case "go":
        return { type: command.type, atMs };
      case "skip":
      case "act":
      case "choose":
        return { ...command, atMs, here: here() };
      default:
        return { type: command.type, atMs, here: here() };
    }
  }

  async function waitWhile(isPending: () => boolean, atMostMs: number): Promise<void> {
    const untilMs = clock.now() + atMostMs;
    while (!isClosed && clock.now() < untilMs && isPending())
      await new Promise<void>((resolve) => void clock.after(tickMs, resolve));
  }

  function isResultPending(): boolean {
    const { run } = classState().lessonState;
    return run?.step === "explain" && run.isPlayed && run.result === null;
  }

  /** Students who have claimed a seat but not yet connected would miss the act. */
  function hasPendingArrivals(): boolean {
    const sinceMs = clock.wall() - arriveByMs;
    return log.state().seats.some(({ seatId, joinedAtMs }) => {
      return joinedAtMs >= sinceMs && !seating.isHere(seatId);
    });
  }

  /** Whether the command may form a new pod from the students present. */
  function isForming({ type }: TeacherCommand): boolean {
    const step = classState().lessonState.run?.step;
    return (
      type === "act" ||
      type === "skip" ||
      type === "closeChoice" ||
      (type === "next" && step !== "break" && step !== "see")
    );
  }

  async function runCommand(command: TeacherCommand): Promise<string | null> {
    const { lesson, lessonState: before } = classState();
    const isClock = command.type === "stop" || command.type === "go";
    if (!isClock && whatIfOf(log.state()) !== null) return "Go back to the lesson first.";
    const meant = command.position;
    if (meant !== undefined && meant !== positionOf(lesson, before)) return null;
    const pressed = toLessonEvent(command);
    const trial = conduct(lesson, before, pressed);
    if (!trial.ok) return trial.error;
    // The next run, or a review, may depend on this one's result.
    if (isForming(command) || command.type === "back" || command.type === "choose") results.measure();
    const startsVoting = pressed.type === "next" && shownRun(before)?.step === "predict";
    const after = [pressed, ...(startsVoting ? regrouping() : [])].reduce((state, event) => {
      const turn = conduct(lesson, state, event);
      return turn.ok ? turn.value.state : state;
    }, classState().lessonState);
    const shown: LabEvent[] =
      command.type === "choose" ? [{ type: "text-shown", ids: [textId(command.code)] }] : [];
    const stored = log.writeAhead(changeTo(after), ...shown);
    storing = stored.catch(() => {});
    try {
      await stored;
    } finally {
      storing = null;
    }
    const effects = advance();
    options.onChange();
    if (votesOnScreen(lesson, before) !== votesOnScreen(lesson, classState().lessonState))
      for (const { seatId } of log.state().seats) seating.sendFeedback(seatId);
    options.broadcastNow();
    await effects;
    return null;
  }

  /** Applies a student's event if its act is still the current one. */
  function dispatchIfCurrent(act: string, event: LessonEvent): Promise<boolean> {
    return inTurn(() => {
      const { lesson, lessonState } = classState();
      const isCurrent = lesson.acts[lessonState.run?.index ?? -1]?.id === act;
      if (isCurrent) void dispatch(event);
      return isCurrent;
    });
  }

  async function decide(event: LessonEventOf<"decide">): Promise<boolean> {
    if (log.state().frozen || currentPod()?.isComplete() !== true) return false;
    // The deadline may have passed, or the chosen replica failed, since the last tick.
    void advance();
    return (await dispatch(event)) !== null;
  }

  return {
    async run(command) {
      if (isForming(command)) await waitWhile(hasPendingArrivals, arriveByMs);
      await currentPod()?.loadStoredTrace();
      return inTurn(() => runCommand(command));
    },
    vote: (event) =>
      inTurn<boolean | null>(() => {
        const { lesson, lessonState } = classState();
        void dispatch(event);
        if (isClosed || !recordVote(lesson, lessonState, event).ok) return false;
        // A repeated vote adds no event, but its original may not be stored yet.
        return log.commit().then(
          () => true,
          () => null,
        );
      }),
    async kickAbsent() {
      const absent = absentStudentsOf(log.state(), seating, currentPod());
      const seats = absent.map(({ seatId }) => seatId);
      await Promise.all([inTurn(() => dispatch({ type: "removed", seats })), ...absent.map(seating.kick)]);
    },
    tried: async (seat, act, tried) =>
      (await dispatchIfCurrent(act, { type: "tried", seat, act, tried })) &&
      classState().lessonState.written[act]?.[seat] !== undefined,
    assist: (site, verb) => void inTurn(() => dispatch({ type: "assist", site, do: verb })),
    decide: (event) => inTurn(() => decide(event)),
    record: (event) => inTurn(() => dispatch(event)),
    measured: () => waitWhile(isResultPending, measuredByMs),
    inTurn,
    reconcilePods,
    close() {
      isClosed = true;
      cancel();
    },
  };
}

/** Changes when seats need other votes in their private state, and no new pod sends it to them. */
function votesOnScreen(lesson: Lesson, state: LessonState): string {
  const polled = polledIn(lesson, state);
  return [state.isOver, state.review?.round, polled !== null && openQuestionIn(polled) === "revote"].join();
}
