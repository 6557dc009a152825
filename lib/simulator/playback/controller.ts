import { presetLabel } from "../../cluster/presets/all";
import { must, unreachable } from "../../kernel/assert";
import type { ExperimentRecord } from "../../protocol/lab/experiment";
import type { PodMetrics } from "../../protocol/lab/snapshot";
import type { Verb } from "../../protocol/verb";
import type { LossMarker } from "./loss-markers";
import { frameAt, movePlayhead, type Playhead, type PlayheadCommand } from "./playhead";
import type { Script, TimedAction } from "./scripts";
import { createSoloRun, longestRunMs, type Moment, type SoloRun } from "./solo";
import { writtenKeyOf } from "./workload";

/** The commands that control a solo run and its playback. `return` reopens an archived run. */
export type SoloCommand =
  /** Starts another run and archives the current one. */
  | { readonly do: "open"; readonly scenario: Script; readonly atMs: number }
  | PlayheadCommand
  /** Pauses on reaching `atMs`, so that the user can look or answer. */
  | { readonly do: "pause-at"; readonly atMs: number }
  | { readonly do: "step" }
  /** Forks the run if the playhead is in the past. */
  | { readonly do: "perform"; readonly verbs: readonly Verb[] }
  | { readonly do: "undo" }
  | { readonly do: "return"; readonly run: number };

/** The preset's display name, or null for custom settings. */
type SystemName = string | null;

/** An earlier run and its result. */
export type ArchivedRun = {
  readonly scenario: Script;
  readonly system: SystemName;
  /** How far it was simulated. */
  readonly headMs: number;
  readonly result: SoloResult;
  readonly served: readonly number[];
};
export type SoloResult = ReturnType<SoloRun["result"]>;

/** Everything that the solo page renders: the playhead, its frame, and the run as a whole. */
export type SoloState = Playhead &
  Omit<Moment, "atMs"> & {
    readonly name: string;
    readonly system: SystemName;
    /** How far the run has been simulated. */
    readonly headMs: number;
    /** How often the user has changed or replaced the scenario. */
    readonly edits: number;
    /** Write availability from the start to `headMs`. */
    readonly served: readonly number[];
    readonly actions: readonly TimedAction[];
    readonly lossMarkers: readonly LossMarker[];
    /** The last failover or merge before the playhead. */
    readonly experiment: ExperimentRecord | null;
    readonly result: SoloResult;
    readonly archivedRuns: readonly ArchivedRun[];
  };

/** What a link needs. `figures` are those that reopening the scenario at `atMs` will show. */
export type SoloPosition = { readonly scenario: Script; readonly atMs: number; readonly figures: PodMetrics };

const maxArchivedRuns = 5;

/** Playback control for a solo run: play, seek, undo and fork. It has no clock; `tick` supplies elapsed time. */
export type SoloController = {
  readonly tick: (realMs: number) => void;
  readonly perform: (command: SoloCommand) => void;
  readonly state: () => SoloState;
  readonly position: () => SoloPosition;
  readonly run: () => SoloRun;
};

export function createSoloController(scenario: Script, startMs = 0): SoloController {
  let run = runWithBoard(scenario, startMs);
  let playhead: Playhead = { atMs: run.nowMs(), isPlaying: true, speed: 1 };
  let edits = 0;
  let pauseAtMs = longestRunMs;
  let archivedRuns: readonly ArchivedRun[] = [];

  function begin(next: Script, toMs: number): void {
    run = runWithBoard(next, toMs);
    playhead = { ...playhead, atMs: run.nowMs() };
    pauseAtMs = longestRunMs;
    edits += 1;
  }

  /**
   * Adopts the run's own time, rounded to microseconds, so that an action at the head is not taken for one in the
   * past.
   */
  function move(command: PlayheadCommand): void {
    playhead = movePlayhead(playhead, command, longestRunMs);
    if (playhead.atMs <= run.nowMs()) return;
    run.advance(playhead.atMs);
    playhead = { ...playhead, atMs: run.nowMs() };
  }

  function archiveRun(): void {
    const scenario = run.scenario();
    const system = nameOf(scenario.cluster?.preset ?? null);
    const left = { scenario, system, headMs: run.nowMs(), result: run.result(), served: run.served() };
    archivedRuns = [left, ...archivedRuns].slice(0, maxArchivedRuns);
  }

  /** An action in the past forks the run and archives the original. */
  function performVerbs(verbs: readonly Verb[]): void {
    const next = playhead.atMs < run.nowMs() ? forkAt(run, playhead.atMs) : run;
    for (const verb of verbs) next.perform(verb);
    if (next !== run) archiveRun();
    run = next;
    move({ do: "go", atMs: run.nowMs() });
    edits += 1;
  }

  function undo(): void {
    const past = run.scenario();
    const actions = actionsOf(past);
    const last = actions.reduce<TimedAction | null>(
      (latest, action) =>
        action.atMs <= run.nowMs() && action.atMs >= (latest?.atMs ?? 0) ? action : latest,
      null,
    );
    const left = actions.filter((action) => action !== last);
    if (last !== null) begin({ ...past, timeline: left, expect: [] }, run.nowMs());
  }

  return {
    tick(realMs) {
      const { atMs, isPlaying, speed } = playhead;
      if (!isPlaying) return;
      const untilMs = atMs < pauseAtMs ? pauseAtMs : longestRunMs;
      move({ do: "go", atMs: Math.min(untilMs, atMs + realMs * speed) });
      if (playhead.atMs >= untilMs) move({ do: "pause" });
    },
    perform(command) {
      switch (command.do) {
        case "open":
          if (run.nowMs() > 0) archiveRun();
          begin(command.scenario, command.atMs);
          playhead = { ...playhead, isPlaying: true };
          break;
        case "play":
        case "pause":
        case "go":
          move(command);
          break;
        case "pause-at":
          pauseAtMs = command.atMs;
          break;
        case "step":
          move({ do: "pause" });
          move({ do: "go", atMs: stepFrom(run, playhead.atMs) });
          break;
        case "perform":
          performVerbs(command.verbs);
          break;
        case "undo":
          undo();
          break;
        case "return": {
          const other = archivedRuns[command.run];
          if (other === undefined) break;
          archiveRun();
          archivedRuns = archivedRuns.filter((each) => each !== other);
          begin(other.scenario, other.headMs);
          break;
        }
        default:
          unreachable(command);
      }
      if (!playhead.isPlaying && playhead.atMs >= run.nowMs()) run.captureFrame();
    },
    state: () => ({ ...stateOf(run, playhead), edits, archivedRuns }),
    position() {
      const { figures } = must(frameAt(run.moments(), playhead.atMs), "a moment").snapshot;
      return { scenario: run.scenario(), atMs: playhead.atMs, figures };
    },
    run: () => run,
  };
}

const runWithBoard = (script: Script, atMs: number) => createSoloRun(script, atMs, writtenKeyOf(script));
const nameOf = (preset: string | null): SystemName => (preset === null ? null : presetLabel(preset));
const actionsOf = ({ timeline = [] }: Script): readonly TimedAction[] => timeline;

/** A copy of the run up to `atMs`, without later actions. */
function forkAt(run: SoloRun, atMs: number): SoloRun {
  const whole = run.scenario();
  const timeline = actionsOf(whole).filter((action) => action.atMs <= atMs);
  return runWithBoard({ ...whole, timeline, durationMs: Math.max(1, atMs), expect: [] }, atMs);
}

/** The time of the next trace event, which at the head has yet to be simulated. */
function stepFrom(run: SoloRun, atMs: number): number {
  if (atMs < run.nowMs()) return run.events().find((event) => event.atMs > atMs)?.atMs ?? run.nowMs();
  run.step();
  return run.nowMs();
}

function stateOf(run: SoloRun, playhead: Playhead) {
  const shown = run.frameAt(playhead.atMs);
  const scenario = run.scenario();
  return {
    ...shown,
    ...playhead,
    name: scenario.name,
    system: nameOf(shown.snapshot.preset),
    headMs: run.nowMs(),
    served: run.served(),
    actions: actionsOf(scenario),
    lossMarkers: run.lossMarkers(),
    experiment: run.experiment(shown.atMs),
    result: run.result(),
  };
}
