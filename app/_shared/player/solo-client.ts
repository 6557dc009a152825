import type { SpaceTimeQuery, SpaceTimeWindow } from "@/lib/analysis/diagrams/space-time/space-time";
import type { Stops } from "@/lib/analysis/watch/stops";
import { err, type Result } from "@/lib/kernel/result";
import type { Command } from "@/lib/protocol/lab/command";
import type { Report } from "@/lib/protocol/report";
import type { FormatName } from "@/lib/simulator/formats/export/names";
import type { SoloCommand, SoloPosition, SoloState } from "@/lib/simulator/playback/controller";
import type { CheckedRun } from "@/lib/simulator/playback/recorded-run";
import type { Script } from "@/lib/simulator/playback/scripts";
import type { Store } from "@/lib/tab/view-model";
import { createWorkerClient } from "../worker/client";
import { encodeRunLink, type SharedMoment, sharedWriteCountsOf } from "./run-link";
import type { SoloQuery, SoloUpdate, ToSoloWorker } from "./solo-worker";

/** The page's view of the run. Null until the first snapshot. */
export type SoloView = {
  readonly state: SoloState;
  /** The error from the last command, if it failed. */
  readonly commandError: string | null;
} | null;

/** Queries supported by both live and recorded runs. */
export type RunQueries = {
  readonly stops: () => Promise<Stops>;
  /** Runs the consistency checks. */
  readonly checked: () => Promise<CheckedRun>;
  /** A time slice for the space-time diagram. */
  readonly slice: (slice: SpaceTimeQuery) => Promise<SpaceTimeWindow>;
  /** Exports the run so far. */
  readonly save: (format: FormatName) => Promise<string>;
};

/** The page's handle on a simulation that runs in a Worker. */
export type SoloClient = RunQueries & {
  readonly store: Store<SoloView>;
  /** A user-facing message if the Worker has failed, even before the first snapshot. */
  readonly workerError: Store<string | null>;
  readonly do: (command: SoloCommand) => void;
  /** Applies commands from the map's controls. */
  readonly perform: (commands: readonly Command[]) => void;
  readonly scenario: () => Promise<Script>;
  readonly report: () => Promise<Report>;
  /** Encodes the run and playback position as a URL fragment. */
  readonly link: () => Promise<string>;
  readonly close: () => void;
};

const createWorker = () =>
  createWorkerClient<ToSoloWorker, unknown, SoloUpdate>(
    () => new Worker(new URL("./solo-worker.ts", import.meta.url), { type: "module" }),
  );

/** Started early, so that it loads in parallel with the page. */
let preloadedWorker: ReturnType<typeof createWorker> | null = null;

export function preloadSoloWorker(): void {
  preloadedWorker ??= createWorker();
  void preloadedWorker.request({ type: "perform", commands: [] });
}

/** Starts a simulation in a Worker. `first` is a precomputed initial state to show until the Worker responds. */
export function openSoloClient({ scenario, atMs }: SharedMoment, first: SoloState | null = null): SoloClient {
  const worker = preloadedWorker ?? createWorker();
  preloadedWorker = null;
  const listeners = new Set<() => void>();
  let view: SoloView = first && { state: first, commandError: null };
  let workerError: string | null = null;

  function subscribe(listener: () => void): () => void {
    listeners.add(listener);
    return () => listeners.delete(listener);
  }
  function show(next: SoloView): void {
    view = next;
    for (const listener of listeners) listener();
  }
  function onUpdate({ state, frame }: SoloUpdate): void {
    const shown = frame ?? view?.state;
    if (shown !== undefined) show({ state: { ...shown, ...state }, commandError: null });
  }
  /** For requests without which the page cannot go on. */
  async function request(message: ToSoloWorker): Promise<Result<unknown, string>> {
    if (workerError !== null) return err(workerError);
    const result = await worker.request(message, onUpdate);
    if (!result.ok) {
      workerError ??= result.error;
      show(view);
    }
    return result;
  }
  async function post(message: ToSoloWorker): Promise<void> {
    const result = await worker.request(message);
    if (!result.ok) show(view && { ...view, commandError: result.error });
  }
  async function query<Answer>(question: SoloQuery): Promise<Answer> {
    // The Save menu shows its own failures.
    const result = await (question.of === "save" ? worker.request : request)({ type: "query", question });
    if (!result.ok) throw new Error(result.error);
    return result.value as Answer;
  }
  void request({ type: "watch" });
  void request({ type: "command", command: { do: "open", scenario, atMs } });

  const report = () => query<Report>({ of: "report" });
  return {
    store: { get: () => view, subscribe },
    workerError: { get: () => workerError, subscribe },
    do: (command) => void post({ type: "command", command }),
    perform: (commands) => void post({ type: "perform", commands }),
    scenario: () => query({ of: "scenario" }),
    report,
    checked: report,
    stops: () => query({ of: "stops" }),
    slice: (slice) => query({ of: "slice", slice }),
    save: (format) => query({ of: "save", format }),
    async link() {
      const { figures, ...moment } = await query<SoloPosition>({ of: "position" });
      return encodeRunLink({ ...moment, seen: sharedWriteCountsOf(figures) });
    },
    close: worker.close,
  };
}
