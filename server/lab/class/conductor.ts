import { mergedOf } from "../../../lib/history/act/merged";
import { unreachable } from "../../../lib/kernel/assert";
import { canonicalJson } from "../../../lib/kernel/json";
import { verdictOf } from "../../../lib/lesson/answers";
import { conduct } from "../../../lib/lesson/conductor";
import type { Formation } from "../../../lib/lesson/formation";
import type { Act } from "../../../lib/lesson/schema";
import type { ActRun, LessonCommand, LessonEvent, LessonEventOf, Progress } from "../../../lib/lesson/state";
import { chosenSystem } from "../../../lib/lesson/system-words";
import { taskOf } from "../../../lib/lesson/written";
import type { Cluster } from "../../../lib/protocol/cluster";
import type { PodId, SeatId } from "../../../lib/protocol/ids";
import type { ActResult, Tried } from "../../../lib/protocol/lab/lesson";
import { cityOf } from "../../catalogue";
import type { ServerClock } from "../../clock";
import { inspectSites } from "../../pod/connections";
import type { Pod } from "../../pod/pod";
import { runForPod } from "../pod-verbs";
import type { Seating } from "../seating";
import { type ClassState, type LabLog, podOf, type SeatState } from "../state";

/** Where the teacher leads the class. */
type Lead =
  | { readonly type: "next" | "back" | "skip" | "stop" | "go" }
  | { readonly type: "act"; readonly id: string; readonly step: LessonEventOf<"act">["step"] }
  | { readonly type: "choose"; readonly code: string };

/** Leads a class through its lesson in real time, with real pods. */
export type Conductor = {
  /** Resolves when what follows is done: null, or one sentence why it cannot be. */
  readonly lead: (lead: Lead) => Promise<string | null>;
  /** True where the answer is counted. */
  readonly answer: (seat: SeatId, act: string, index: number) => boolean;
  /** The same for a function that the seat has tried. */
  readonly tried: (seat: SeatId, act: string, tried: Tried) => boolean;
  /** Its page has gone. Unless it is soon back, its answer to an open question no longer counts. */
  readonly left: (seat: SeatId) => void;
  readonly close: () => void;
};

type ConductorOptions = {
  readonly log: LabLog;
  readonly clock: ServerClock;
  readonly seating: Seating;
  readonly pods: () => readonly Pod[];
  readonly openPod: (
    id: PodId,
    played: { readonly act: string; readonly formation: Formation },
  ) => Promise<void>;
  readonly closePod: (id: PodId) => Promise<void>;
  readonly onChange: () => void;
  /** Tells every page at once: whoever pressed Next looks for what it did. */
  readonly show: () => void;
  readonly onError: (error: unknown) => void;
};

const tickMs = 200;
/** So long an act waits for whoever has just taken a seat. */
const arriveByMs = 3_000;
/** A page that is loaded anew, by its student or for an upgrade, is back within so long. */
const backByMs = 15_000;
/** How often the figures of an act are stored while its result is shown. */
const measureMs = 1_000;
/**
 * How long after the repair the result may still change, while sites exchange what they missed. Later votes do not
 * count.
 */
const settledMs = 10_000;
/** So long a result waits for sites that are still merging: what stands halfway through is no result. */
const mergedByMs = 12_000;

/**
 * `lib/lesson` decides what happens, this makes it so. Its events are in the lab's log, so that a server that
 * was killed goes on in the same step; what they command is done when they happen, and not again.
 */
export function createConductor(options: ConductorOptions): Conductor {
  const { log, clock, seating } = options;
  let measuredAt = Number.NEGATIVE_INFINITY;
  let isClosed = false;
  /** What the cities said of the key that the class's own function merges, and in which round that was. */
  let merged: {
    readonly round: number;
    readonly told: ReturnType<typeof mergedOf>;
    readonly stands: boolean;
  } | null = null;
  /** One command after the other, whoever gave it. */
  let doing: Promise<void> = Promise.resolve();
  let cancel = clock.after(tickMs, tick);
  /** Since when each seat whose page has gone is waited for. */
  const awaySince = new Map<SeatId, number>();

  function running(): ClassState {
    const running = log.state().class;
    if (running === null) throw new Error("a conductor without a lesson");
    return running;
  }

  function happen(event: LessonEvent): string | null {
    const { lesson, way } = running();
    const turn = conduct(lesson, way, event);
    if (!turn.ok) return turn.error;
    const { state, commands } = turn.value;
    if (state === way && commands.length === 0) return null;
    const durable = log.commit({ type: "lesson", event });
    doing = doing
      .then(() => durable)
      .then(() => carryOut(commands))
      .catch(options.onError);
    options.onChange();
    return null;
  }

  async function carryOut(commands: readonly LessonCommand[]): Promise<void> {
    for (const command of commands) if (!isClosed) await obey(command);
  }

  async function obey(command: LessonCommand): Promise<void> {
    const [pod] = options.pods();
    switch (command.do) {
      case "form":
        await replacePod(command);
        return;
      case "disband":
        if (pod !== undefined) await options.closePod(pod.id);
        seating.moveAll();
        return;
      case "traffic": {
        if (pod === undefined) return;
        const { ratePerSec, keys } = command;
        const { mix } = podOf(log.state(), pod.id).traffic;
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
      default:
        unreachable(command);
    }
  }

  async function replacePod(played: { readonly act: string; readonly formation: Formation }): Promise<void> {
    const [before] = options.pods();
    if (before !== undefined) await options.closePod(before.id);
    await options.openPod(`pod-${log.state().pods.length + 1}` as PodId, played);
    seating.moveAll();
    options.onChange();
  }

  function tick(): void {
    cancel = clock.after(tickMs, tick);
    forgetWhoLeft();
    const { way } = running();
    const [pod] = options.pods();
    // After a restart of the server the act waits until its whole trace has been read again: its next step may depend
    // on it.
    if (way.run === null || pod === undefined || !pod.isComplete()) return;
    happen({ type: "tick", atMs: clock.wall(), progress: progressOf(pod) });
    if (clock.now() - measuredAt >= measureMs) measureIfShown();
  }

  function measureIfShown(): void {
    const { lesson, way } = running();
    const { run } = way;
    const [pod] = options.pods();
    const act = lesson.acts[run?.index ?? -1];
    if (run?.step !== "explain" || act === undefined || pod === undefined) return;
    if (isSettled(act, run) || isMerging(act, run, pod)) return;
    measuredAt = clock.now();
    if (act.runs === undefined) measure();
    // What the class's function made is the result: there is none before the cities have told.
    else
      void askMerged(act, pod, run.round)
        .then(() => !isClosed && running().way.run?.round === run.round && measure())
        .catch(options.onError);
  }

  function isSettled({ id }: Act, { step, sinceMs, round }: ActRun): boolean {
    const hasResult = running().way.results[id]?.round === round;
    return step === "explain" && clock.wall() - sinceMs > settledMs + (hasResult ? 0 : mergedByMs);
  }

  function isMerging({ heal }: Act, { sinceMs }: ActRun, pod: Pod): boolean {
    return heal && clock.wall() - sinceMs < mergedByMs && !pod.hasCaughtUp(sinceMs);
  }

  function forgetWhoLeft(): void {
    for (const [seat, sinceMs] of awaySince) {
      if (clock.now() - sinceMs < backByMs) continue;
      awaySince.delete(seat);
      if (!present().some(({ seatId }) => seatId === seat)) happen({ type: "left", seat });
    }
  }

  /** What the act has come to so far; late evidence may still change it. */
  function measure(): void {
    const { lesson, way } = running();
    const [pod] = options.pods();
    const act = lesson.acts[way.run?.index ?? -1];
    if (way.run === null || act === undefined || pod === undefined) return;
    if (isSettled(act, way.run)) return;
    const { round } = way.run;
    const result = {
      ...actResultOf(act, way.run, pod, podOf(log.state(), pod.id).cluster),
      ...(merged?.round === round && merged.told !== null && { merged: merged.told.value }),
    };
    const known = way.results[act.id];
    if (known?.round === way.run.round && JSON.stringify(known.result) === JSON.stringify(result)) return;
    happen({ type: "measured", act: act.id, round: way.run.round, result });
  }

  /** Asks the cities for the merged value until all agree on one. That one stands, whatever is written afterwards. */
  async function askMerged(act: Act, pod: Pod, round: number): Promise<void> {
    const stands = () => merged?.round === round && merged.stands;
    if (stands()) return;
    const found = await inspectSites(pod, podOf(log.state(), pod.id).sites);
    if (stands()) return;
    const told = mergedOf(found, taskOf(act).key, pod.act().takenOut);
    merged = { round, told, stands: told?.isAgreed === true && found.length >= pod.awake().length };
  }

  /** A bot that stands in for a student is not that student. */
  function present(): readonly SeatState[] {
    return log.state().seats.filter(({ seatId, hasStandIn }) => seating.isHere(seatId) && !hasStandIn);
  }

  function here(): LessonEventOf<"next">["here"] {
    return present().map(({ site, isBot }) => {
      const { lat, lon } = cityOf(site);
      return { site, lat, lon, isBot };
    });
  }

  function eventOf(lead: Lead): LessonEvent {
    const atMs = clock.wall();
    switch (lead.type) {
      case "stop":
      case "go":
        return { type: lead.type, atMs };
      case "act":
      case "choose":
        return { ...lead, atMs, here: here() };
      default:
        return { type: lead.type, atMs, here: here() };
    }
  }

  /**
   * Waits for students who have claimed a seat and are not connected yet: else they would miss the act that is being
   * formed.
   */
  async function arrivals(): Promise<void> {
    const untilMs = clock.now() + arriveByMs;
    while (!isClosed && clock.now() < untilMs && isSomebodyComing())
      await new Promise<void>((resolve) => void clock.after(tickMs, resolve));
  }

  function isSomebodyComing(): boolean {
    const sinceMs = clock.wall() - arriveByMs;
    return log.state().seats.some(({ seatId, joinedAtMs, hasStandIn }) => {
      return joinedAtMs >= sinceMs && !hasStandIn && !seating.isHere(seatId);
    });
  }

  /** True where an act is about to be formed of whoever is here. */
  function isForming({ type }: Lead): boolean {
    const { way } = running();
    const isBetween = way.run === null || way.run.step === "explain";
    return type === "act" || type === "skip" || (type === "next" && isBetween);
  }

  return {
    async lead(lead) {
      if (isForming(lead)) await arrivals();
      await options.pods()[0]?.recall();
      // An act that is left keeps what it has come to.
      if (isForming(lead) || lead.type === "back" || lead.type === "choose") measure();
      const round = running().way.run?.round;
      const refused = happen(eventOf(lead));
      if (running().way.run?.round === round) measureIfShown();
      if (refused === null) options.show();
      await doing;
      return refused;
    },
    answer(seat, act, index) {
      const { lesson, way } = running();
      if (lesson.acts[way.run?.index ?? -1]?.id !== act) return false;
      happen({ type: "answer", seat, index });
      return running().way.answers[act]?.[seat] === index;
    },
    tried(seat, act, tried) {
      const { lesson, way } = running();
      if (lesson.acts[way.run?.index ?? -1]?.id !== act) return false;
      happen({ type: "tried", seat, act, tried });
      return running().way.written[act]?.[seat] !== undefined;
    },
    left: (seat) => void awaySince.set(seat, clock.now()),
    close() {
      isClosed = true;
      cancel();
    },
  };
}

/** How the pod of an act is doing, as its lesson asks before it breaks anything. */
export function progressOf(pod: Pod): Progress {
  const leader = pod.coordinator.snapshot().view.primary;
  return { leader, isReady: pod.isAtWork(), savedBy: pod.savedBy() };
}

/**
 * What the act has come to so far, and which answer to its question that makes true. `formed` is the system that the
 * act began with: a teacher may have taken another one to the class.
 */
function actResultOf(act: Act, run: ActRun, pod: Pod, formed: Cluster): ActResult {
  const { result, measures } = pod.act();
  const { cluster } = pod.coordinator.snapshot().view;
  const isOwn = canonicalJson(cluster) !== canonicalJson(formed);
  return {
    ...result,
    // What an act promises holds for its own system.
    ...verdictOf(isOwn ? { ...act, expect: [] } : act, run, measures),
    ...(isOwn && { system: chosenSystem(cluster) }),
  };
}
