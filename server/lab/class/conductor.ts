import { unreachable } from "../../../lib/kernel/assert";
import { conduct } from "../../../lib/lesson/conductor";
import type { Formation } from "../../../lib/lesson/formation";
import type { LessonCommand, LessonEvent, LessonEventOf, Progress } from "../../../lib/lesson/state";
import type { PodId, SeatId, SiteId } from "../../../lib/protocol/ids";
import type { MergeAttempt } from "../../../lib/protocol/lab/lesson";
import { cityOf } from "../../catalogue";
import type { ServerClock } from "../../clock";
import type { Pod } from "../../pod/pod";
import { runForPod } from "../pod-verbs";
import type { Seating } from "../seating";
import type { Runners } from "../seats";
import { type ClassState, type LabLog, type LabState, podOf } from "../state";
import { createResults } from "./results";
import { chooseRunners, displacedBots, presenceIn, presentCities } from "./rotation";

/** A teacher's lesson command. */
type TeacherCommand =
  | { readonly type: "next" | "back" | "skip" | "stop" | "go" }
  | { readonly type: "act"; readonly id: string; readonly step: LessonEventOf<"act">["step"] }
  | LessonEventOf<"takeaway">
  | { readonly type: "choose"; readonly code: string };

/** Leads a class through its lesson in real time, with real pods. */
export type Conductor = {
  /** Resolves once the command's effects are complete: to null, or to the reason it was refused. */
  readonly run: (command: TeacherCommand) => Promise<string | null>;
  /** Returns whether the answer was accepted. */
  readonly answer: (seat: SeatId, act: string, index: number) => boolean;
  /** Records a seat's merge function attempt. Returns whether it was accepted. */
  readonly tried: (seat: SeatId, act: string, tried: MergeAttempt) => boolean;
  /** A student asks the lab to carry out the present `byHand` step for their site. */
  readonly assist: (site: SiteId, verb: string) => void;
  readonly close: () => void;
};

/** The cluster of one act, and the seats that run its sites. */
export type ActPlan = { readonly act: string; readonly formation: Formation; readonly runners: Runners };

type ConductorOptions = {
  readonly log: LabLog;
  readonly clock: ServerClock;
  readonly seating: Seating;
  readonly pods: () => readonly Pod[];
  readonly openPod: (id: PodId, plan: ActPlan) => Promise<void>;
  readonly closePod: (id: PodId) => Promise<void>;
  readonly onChange: () => void;
  /** Broadcasts immediately, so that the teacher sees the effect of Next. */
  readonly broadcastNow: () => void;
  readonly onError: (error: unknown) => void;
};

const tickMs = 200;
/** How long an act waits for a newly claimed seat to connect. */
const arriveByMs = 3_000;
/**
 * Executes the commands of the pure lesson state machine. Its events go to the lab's log, so a restarted server
 * resumes at the same step. Commands run once and are not repeated on replay.
 */
export function createConductor(options: ConductorOptions): Conductor {
  const { log, clock, seating } = options;
  let isClosed = false;
  /** Serialises command execution. */
  let commandQueue: Promise<void> = Promise.resolve();
  /** The round whose pod is open. It trails the lesson's round while the previous act's pod is being replaced. */
  let openRound = classState().lessonState.run?.round;
  let cancel = clock.after(tickMs, tick);
  const results = createResults({
    ...options,
    classState,
    onMeasured: (event) => void (isClosed || dispatch(event)),
  });

  function classState(): ClassState {
    const classState = log.state().class;
    if (classState === null) throw new Error("a conductor without a lesson");
    return classState;
  }

  function dispatch(event: LessonEvent): string | null {
    const { lesson, lessonState } = classState();
    const turn = conduct(lesson, lessonState, event);
    if (!turn.ok) return turn.error;
    const { state, commands } = turn.value;
    if (state === lessonState && commands.length === 0) return null;
    const durable = log.commit({ type: "lesson", event });
    commandQueue = commandQueue
      .then(() => durable)
      .then(() => executeAll(commands))
      .catch(options.onError);
    options.onChange();
    return null;
  }

  async function executeAll(commands: readonly LessonCommand[]): Promise<void> {
    for (const command of commands) if (!isClosed) await execute(command);
  }

  async function execute(command: LessonCommand): Promise<void> {
    const [pod] = options.pods();
    switch (command.do) {
      case "form":
        await replacePod(command);
        openRound = command.round;
        return;
      case "disband":
        if (pod !== undefined) await options.closePod(pod.id);
        seating.moveAll();
        return;
      case "traffic": {
        if (pod === undefined) return;
        const { ratePerSec, keys, mix = podOf(log.state(), pod.id).traffic.mix } = command;
        await runForPod(options, pod, { do: "traffic", ratePerSec, mix, keys: [...keys] });
        return;
      }
      case "heal":
        if (pod !== undefined) await runForPod(options, pod, { do: "repair" });
        return;
      case "perform":
        // Not awaited: faults of the same moment must not wait for the tabs that confirm the first of them.
        if (pod !== undefined) void runForPod(options, pod, command.verb).catch(options.onError);
        return;
      case "note": {
        const { verb, site } = command;
        const text = `${cityOf(site).city} carried out the step "${verb}" by hand.`;
        pod?.trace.record("coordinator", { kind: "note", text, byHand: { verb, site } });
        return;
      }
      default:
        unreachable(command);
    }
  }

  async function replacePod({ act, formation }: Omit<ActPlan, "runners">): Promise<void> {
    const [before] = options.pods();
    // Only the outgoing pod knows which phones are offline.
    const isPresent = presenceIn(log.state(), seating, before);
    if (before !== undefined) await options.closePod(before.id);
    await Promise.all(displacedBots(log.state(), isPresent).map(seating.kick));
    const runners = chooseRunners(log.state(), formation.sites, isPresent);
    await options.openPod(`pod-${log.state().pods.length + 1}` as PodId, { act, formation, runners });
    seating.moveAll();
    options.onChange();
  }

  function tick(): void {
    cancel = clock.after(tickMs, tick);

    const { lessonState } = classState();
    const [pod] = options.pods();
    // After a restart of the server the act waits until its whole trace has been read again: its next step may depend
    // on it.
    if (lessonState.run === null || pod === undefined || !pod.isComplete()) return;
    if (lessonState.run.round !== openRound) return;
    dispatch({ type: "tick", atMs: clock.wall(), progress: progressOf(pod, log.state()) });
    results.refresh();
  }

  function here(): LessonEventOf<"next">["here"] {
    return presentCities(log.state(), presenceIn(log.state(), seating, options.pods()[0]));
  }

  function eventOf(command: TeacherCommand): LessonEvent {
    const atMs = clock.wall();
    switch (command.type) {
      case "takeaway":
        return command;
      case "stop":
      case "go":
        return { type: command.type, atMs };
      case "act":
      case "choose":
        return { ...command, atMs, here: here() };
      default:
        return { type: command.type, atMs, here: here() };
    }
  }

  /** Waits for students who have claimed a seat but not yet connected, so that they do not miss the act. */
  async function waitForArrivals(): Promise<void> {
    const untilMs = clock.now() + arriveByMs;
    while (!isClosed && clock.now() < untilMs && hasPendingArrivals())
      await new Promise<void>((resolve) => void clock.after(tickMs, resolve));
  }

  function hasPendingArrivals(): boolean {
    const sinceMs = clock.wall() - arriveByMs;
    return log.state().seats.some(({ seatId, joinedAtMs }) => {
      return joinedAtMs >= sinceMs && !seating.isHere(seatId);
    });
  }

  /** Whether the command forms a new pod from the students present. */
  function isForming({ type }: TeacherCommand): boolean {
    const { lessonState } = classState();
    const isBetween = lessonState.run === null || lessonState.run.step === "explain";
    return type === "act" || type === "skip" || (type === "next" && isBetween);
  }

  return {
    async run(command) {
      if (isForming(command)) await waitForArrivals();
      await options.pods()[0]?.loadStoredTrace();
      // Record the act's result before leaving it.
      if (isForming(command) || command.type === "back" || command.type === "choose") results.measure();
      const round = classState().lessonState.run?.round;
      const refused = dispatch(eventOf(command));
      if (classState().lessonState.run?.round === round) results.refresh();
      if (refused === null) options.broadcastNow();
      await commandQueue;
      return refused;
    },
    answer(seat, act, index) {
      const { lesson, lessonState } = classState();
      if (lesson.acts[lessonState.run?.index ?? -1]?.id !== act) return false;
      dispatch({ type: "answer", seat, index });
      return classState().lessonState.answers[act]?.[seat] === index;
    },
    tried(seat, act, tried) {
      const { lesson, lessonState } = classState();
      if (lesson.acts[lessonState.run?.index ?? -1]?.id !== act) return false;
      dispatch({ type: "tried", seat, act, tried });
      return classState().lessonState.written[act]?.[seat] !== undefined;
    },
    assist: (site, verb) => void dispatch({ type: "assist", site, do: verb }),
    close() {
      isClosed = true;
      cancel();
    },
  };
}

/** The pod's status, which the lesson checks before injecting a fault. */
export function progressOf(pod: Pod, lab: LabState): Progress {
  const leader = pod.coordinator.snapshot().view.primary;
  const failed = {
    unreachable: [...pod.reachability.unreachable()],
    crashed: [...pod.attendance.crashed()],
    isolated: podOf(lab, pod.id).faults.isolated,
  };
  return { leader, isReady: pod.isOperational(), savedBy: pod.savedBy(), failed };
}
