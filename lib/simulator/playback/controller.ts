import { presetLabel } from "../../cluster/presets/all";
import { unreachable } from "../../kernel/assert";
import type { ExperimentRecord } from "../../protocol/lab/experiment";
import type { PodSnapshot } from "../../protocol/lab/snapshot";
import type { Verb } from "../../protocol/verb";
import type { Script, TimedAction } from "./scripts";
import { createSoloRun, type LossMarker, longestRunMs, type SoloRun, snapshotEveryMs } from "./solo";
import { writtenKeyOf } from "./workload";

/** The commands that control a solo run and its playback. `go` seeks, and `return` reopens an archived run. */
export type SoloCommand =
  /** Starts another run and archives the current one. */
  | { readonly do: "open"; readonly scenario: Script; readonly atMs: number }
  | { readonly do: "play"; readonly speed: number }
  | { readonly do: "pause" }
  /** Pauses on reaching `atMs`, so that the user can look or answer. */
  | { readonly do: "pause-at"; readonly atMs: number }
  | { readonly do: "step" }
  /** Forks the run if the playhead is in the past. */
  | { readonly do: "perform"; readonly verbs: readonly Verb[] }
  | { readonly do: "undo" }
  | { readonly do: "go"; readonly atMs: number }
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

/** Everything that the solo page renders. `isWhole` is true if no network fault is active at the playhead. */
export type SoloState = {
  readonly name: string;
  readonly system: SystemName;
  /** The playhead. `headMs` is how far the run has been simulated. */
  readonly atMs: number;
  readonly headMs: number;
  readonly isPlaying: boolean;
  readonly speed: number;
  /** Referentially stable while the same moment is shown. */
  readonly snapshot: PodSnapshot;
  readonly isWhole: boolean;
  /** Write availability from the start to `headMs`. */
  readonly served: readonly number[];
  readonly actions: readonly TimedAction[];
  readonly lossMarkers: readonly LossMarker[];
  /** The last failover or merge before the playhead. */
  readonly experiment: ExperimentRecord | null;
  readonly result: SoloResult;
  readonly archivedRuns: readonly ArchivedRun[];
};

const maxArchivedRuns = 5;

/** Playback control for a solo run: play, seek, undo and fork. It has no clock; `tick` supplies elapsed time. */
export type SoloController = {
  readonly tick: (realMs: number) => void;
  readonly perform: (command: SoloCommand) => void;
  readonly state: () => SoloState;
  readonly run: () => SoloRun;
};

export function createSoloController(scenario: Script, startMs = 0): SoloController {
  let run = runWithBoard(scenario, startMs);
  let atMs = run.nowMs();
  let isPlaying = true;
  let speed = 1;
  let pauseAtMs = longestRunMs;
  let archivedRuns: readonly ArchivedRun[] = [];

  function begin(next: Script, toMs: number): void {
    run = runWithBoard(next, toMs);
    atMs = run.nowMs();
    pauseAtMs = longestRunMs;
  }

  /**
   * Adopts the run's own time, rounded to microseconds, so that an action at the head is not taken for one in the
   * past.
   */
  function goTo(ms: number): void {
    atMs = ms;
    if (atMs <= run.nowMs()) return;
    run.advance(atMs);
    atMs = run.nowMs();
  }

  function archiveRun(): void {
    const scenario = run.scenario();
    const system = nameOf(scenario.cluster?.preset ?? null);
    const left = { scenario, system, headMs: run.nowMs(), result: run.result(), served: run.served() };
    archivedRuns = [left, ...archivedRuns].slice(0, maxArchivedRuns);
  }

  /** An action in the past forks the run and archives the original. */
  function performVerbs(verbs: readonly Verb[]): void {
    const next = atMs < run.nowMs() ? forkAt(run, atMs) : run;
    for (const verb of verbs) next.perform(verb);
    if (next !== run) archiveRun();
    run = next;
    atMs = run.nowMs();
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
      if (!isPlaying) return;
      const untilMs = atMs < pauseAtMs ? pauseAtMs : longestRunMs;
      goTo(Math.min(untilMs, atMs + realMs * speed));
      if (atMs >= untilMs) isPlaying = false;
    },
    perform(command) {
      switch (command.do) {
        case "open":
          if (run.nowMs() > 0) archiveRun();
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
        case "pause-at":
          pauseAtMs = command.atMs;
          break;
        case "step":
          isPlaying = false;
          if (atMs >= run.nowMs()) run.step();
          atMs = atMs >= run.nowMs() ? atMs : nextAfter(run, atMs);
          break;
        case "perform":
          performVerbs(command.verbs);
          break;
        case "undo":
          undo();
          break;
        case "go":
          goTo(Math.min(Math.max(0, command.atMs), longestRunMs));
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
    },
    state: () => stateOf(run, { atMs, isPlaying, speed, archivedRuns }),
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

/** The time of the next trace event. */
function nextAfter(run: SoloRun, atMs: number): number {
  return run.events().find((event) => event.atMs > atMs)?.atMs ?? run.nowMs();
}

function stateOf(
  run: SoloRun,
  playback: Pick<SoloState, "atMs" | "isPlaying" | "speed" | "archivedRuns">,
): SoloState {
  const moments = run.moments();
  const shown =
    moments[Math.min(moments.length - 1, Math.floor(playback.atMs / snapshotEveryMs))] ?? moments[0];
  if (shown === undefined) throw new Error("a run begins with a snapshot");
  const scenario = run.scenario();
  return {
    ...playback,
    name: scenario.name,
    system: nameOf(shown.snapshot.preset),
    headMs: run.nowMs(),
    snapshot: shown.snapshot,
    isWhole: shown.isWhole,
    served: run.served(),
    actions: actionsOf(scenario),
    lossMarkers: run.lossMarkers(),
    experiment: run.experiment(shown.atMs),
    result: run.result(),
  };
}
