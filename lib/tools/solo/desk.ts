import { unreachable } from "../../kernel/assert";
import { presetWords } from "../../lesson/system-words";
import type { ActResult } from "../../protocol/lab/lesson";
import type { PodPicture } from "../../protocol/lab/picture";
import type { Verb } from "../../protocol/verb";
import type { Script, TimedDeed } from "./scripts";
import { createSoloRun, longestRunMs, type Mishap, pictureEveryMs, type SoloRun } from "./solo";

/** What one person can ask of a run and of its time. */
export type SoloCommand =
  /** Begins another run; what ran before is kept beside it. */
  | { readonly do: "open"; readonly scenario: Script; readonly atMs: number }
  | { readonly do: "play"; readonly speed: number }
  | { readonly do: "pause" }
  /** Time stands still once it has come so far: somebody is to look, or to answer. */
  | { readonly do: "rest"; readonly atMs: number }
  | { readonly do: "step" }
  /** Done in the past it makes a run of its own from there. */
  | { readonly do: "perform"; readonly verbs: readonly Verb[] }
  | { readonly do: "undo" }
  | { readonly do: "go"; readonly atMs: number }
  | { readonly do: "return"; readonly run: number };

/** What a class calls the system of a run; null where it has settings of its own. */
type SystemName = string | null;

/** A run that was left for another one, and what it had come to. */
export type KeptRun = {
  readonly scenario: Script;
  readonly system: SystemName;
  /** How far it had got. */
  readonly headMs: number;
  readonly result: SoloResult;
  readonly served: readonly number[];
};
export type SoloResult = Omit<ActResult, "truth">;

/** Everything that a page draws. */
export type SoloState = {
  readonly name: string;
  readonly system: SystemName;
  /** The moment that is shown, and how far the run has got. */
  readonly atMs: number;
  readonly headMs: number;
  readonly isPlaying: boolean;
  readonly speed: number;
  /** The same object for as long as it shows the same moment. */
  readonly picture: PodPicture;
  readonly isWhole: boolean;
  /** Write availability from the start to `headMs`. */
  readonly served: readonly number[];
  readonly deeds: readonly TimedDeed[];
  readonly mishaps: readonly Mishap[];
  readonly result: SoloResult;
  readonly kept: readonly KeptRun[];
};

const runsKept = 5;

/** A run with time in one's hand. It has no clock of its own: `tick` tells how much time has passed. */
export type SoloDesk = {
  readonly tick: (realMs: number) => void;
  readonly perform: (command: SoloCommand) => void;
  readonly state: () => SoloState;
  readonly run: () => SoloRun;
};

export function createSoloDesk(scenario: Script, startMs = 0): SoloDesk {
  let run = createSoloRun(scenario, startMs);
  let atMs = run.nowMs();
  let isPlaying = true;
  let speed = 1;
  let restMs = longestRunMs;
  let kept: readonly KeptRun[] = [];

  function begin(next: Script, toMs: number): void {
    run = createSoloRun(next, toMs);
    atMs = run.nowMs();
    restMs = longestRunMs;
  }

  /**
   * The run rounds time to microseconds, so its own time is taken over: an action at the end of the run must not
   * lie before that end.
   */
  function goTo(ms: number): void {
    atMs = ms;
    if (atMs <= run.nowMs()) return;
    run.advance(atMs);
    atMs = run.nowMs();
  }

  function keep(): void {
    const scenario = run.scenario();
    const system = nameOf(scenario.cluster?.preset ?? null);
    const left = { scenario, system, headMs: run.nowMs(), result: run.result(), served: run.served() };
    kept = [left, ...kept].slice(0, runsKept);
  }

  /** An action in the past starts a new run from there; the run with the later events is kept beside it. */
  function does(verbs: readonly Verb[]): void {
    const next = atMs < run.nowMs() ? pastOf(run, atMs) : run;
    for (const verb of verbs) next.perform(verb);
    if (next !== run) keep();
    run = next;
    atMs = run.nowMs();
  }

  function undo(): void {
    const past = run.scenario();
    const deeds = deedsOf(past);
    const last = deeds.reduce<TimedDeed | null>(
      (latest, deed) => (deed.atMs <= run.nowMs() && deed.atMs >= (latest?.atMs ?? 0) ? deed : latest),
      null,
    );
    const left = deeds.filter((deed) => deed !== last);
    if (last !== null) begin({ ...past, timeline: left, expect: [] }, run.nowMs());
  }

  return {
    tick(realMs) {
      if (!isPlaying) return;
      const untilMs = atMs < restMs ? restMs : longestRunMs;
      goTo(Math.min(untilMs, atMs + realMs * speed));
      if (atMs >= untilMs) isPlaying = false;
    },
    perform(command) {
      switch (command.do) {
        case "open":
          if (run.nowMs() > 0) keep();
          begin(command.scenario, command.atMs);
          isPlaying = true;
          break;
        case "play":
          isPlaying = true;
          speed = command.speed;
          break;
        case "pause":
          isPlaying = false;
          break;
        case "rest":
          restMs = command.atMs;
          break;
        case "step":
          isPlaying = false;
          if (atMs >= run.nowMs()) run.step();
          atMs = atMs >= run.nowMs() ? atMs : nextAfter(run, atMs);
          break;
        case "perform":
          does(command.verbs);
          break;
        case "undo":
          undo();
          break;
        case "go":
          goTo(Math.min(Math.max(0, command.atMs), longestRunMs));
          break;
        case "return": {
          const other = kept[command.run];
          if (other === undefined) break;
          keep();
          kept = kept.filter((each) => each !== other);
          begin(other.scenario, other.headMs);
          break;
        }
        default:
          unreachable(command);
      }
    },
    state: () => stateOf(run, { atMs, isPlaying, speed, kept }),
    run: () => run,
  };
}

const nameOf = (preset: string | null): SystemName => (preset === null ? null : presetWords(preset));
const deedsOf = ({ timeline = [] }: Script): readonly TimedDeed[] => timeline;

/** The run as it was at a moment, and nothing to come. */
function pastOf(run: SoloRun, atMs: number): SoloRun {
  const whole = run.scenario();
  const timeline = deedsOf(whole).filter((deed) => deed.atMs <= atMs);
  return createSoloRun({ ...whole, timeline, durationMs: Math.max(1, atMs), expect: [] }, atMs);
}

/** When something was next noted down. */
function nextAfter(run: SoloRun, atMs: number): number {
  return run.events().find((event) => event.atMs > atMs)?.atMs ?? run.nowMs();
}

function stateOf(run: SoloRun, hand: Pick<SoloState, "atMs" | "isPlaying" | "speed" | "kept">): SoloState {
  const moments = run.moments();
  const shown = moments[Math.min(moments.length - 1, Math.floor(hand.atMs / pictureEveryMs))] ?? moments[0];
  if (shown === undefined) throw new Error("a run begins with a picture");
  const scenario = run.scenario();
  return {
    ...hand,
    name: scenario.name,
    system: nameOf(shown.picture.preset),
    headMs: run.nowMs(),
    picture: shown.picture,
    isWhole: shown.isWhole,
    served: run.served(),
    deeds: deedsOf(scenario),
    mishaps: run.mishaps(),
    result: run.result(),
  };
}
