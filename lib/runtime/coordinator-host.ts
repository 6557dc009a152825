import { createCoordinator } from "../coordinator/coordinator";
import {
  type Coordinator,
  type CoordinatorInput,
  type CoordinatorMemory,
  type CoordinatorOutput,
  type CoordinatorSnapshot,
  tickMs,
} from "../coordinator/types";
import { unreachable } from "../kernel/assert";
import { every, type Timing } from "../net/timing";
import type { Cluster } from "../protocol/cluster";
import type { CoordinatorToSite } from "../protocol/coordination/message";
import type { SiteId } from "../protocol/ids";
import type { TraceBody } from "../protocol/trace";
import type { View } from "../protocol/view";

/** The I/O that a running coordinator needs. */
type CoordinatorPorts = {
  readonly timing: Timing;
  /** Persists the coordinator's state before any dependent output is sent. Calls never overlap. */
  readonly remember: Remember;
  readonly record: (body: TraceBody) => void;
  readonly send: (site: SiteId, message: CoordinatorToSite) => void;
  /** Called once a view is durable and may be published. */
  readonly onView: (view: View) => void;
  /** Fences one incarnation of a site. `done` is called only once it has definitely stopped. */
  readonly fence: (site: SiteId, incarnation: number, done: () => void) => void;
  /** The coordinator threw. If it restarted, the caller must report the connected sites again. */
  readonly onFailed: (error: unknown) => void;
};

/** `memory` is the persisted state to recover from after a restart. */
type CoordinatorTask = {
  readonly sites: readonly SiteId[];
  readonly cluster: Cluster;
  readonly memory: CoordinatorMemory | null;
  /**
   * Suppresses ticks while sites are still reconnecting, as after a server restart, so that they are not declared
   * dead.
   */
  readonly isDeaf?: (() => boolean) | undefined;
  /** Overrides the state machine, so that tests can inject a faulty one. */
  readonly create?: (() => Coordinator) | undefined;
};

/**
 * Drives a coordinator: ticks it, executes its outputs, and restarts it from its saved state if it throws, up to a
 * limit.
 */
export type CoordinatorHost = {
  /** `make` receives the current time. `answer` is called if the input is an operator command. */
  readonly input: (make: (mono: number) => CoordinatorInput, answer?: OrderAnswer) => void;
  /** Calls `done` once all outputs so far have been executed. */
  readonly whenDone: (done: () => void) => void;
  readonly snapshot: () => CoordinatorSnapshot;
  readonly close: () => void;
};

const nobody: OrderAnswer = () => {};

/** Crash-loop limit: no more restarts after this many failures in a minute. */
const failuresMost = 10;
const failuresWithinMs = 60_000;

/** Starts the coordinator of one pod. */
export function createCoordinatorHost(task: CoordinatorTask, ports: CoordinatorPorts): CoordinatorHost {
  const { timing } = ports;
  const create = task.create ?? createCoordinator;
  let coordinator = create();
  let isClosed = false;
  let failedAt: readonly number[] = [];
  /** Why restarts were abandoned, or null while it is running. */
  let givenUp: string | null = null;
  const duties = createDuties({
    memory: task.memory,
    after: timing.after,
    remember: ports.remember,
    carryOut,
    onRemembered: ({ view }) => ports.onView(view),
  });

  function input(make: (mono: number) => CoordinatorInput, answer: OrderAnswer = nobody): void {
    if (isClosed) return;
    if (givenUp !== null) {
      answer(givenUp);
      return;
    }
    try {
      duties.undertake(coordinator.step(make(timing.now())), answer);
    } catch (error) {
      recover(error);
      answer(givenUp ?? "The coordinator failed at that and has begun again from its memory.");
    }
    duties.carryOn();
  }

  /**
   * Contains a bug to this pod. Restarts from the saved state, as after a server restart, so safety does not depend
   * on corrupted state. Giving up is also safe, since nothing is then promoted or granted.
   */
  function recover(error: unknown): void {
    const why = error instanceof Error ? error.message : String(error);
    const now = timing.now();
    failedAt = [...failedAt.filter((at) => now - at < failuresWithinMs), now];
    if (failedAt.length >= failuresMost || !beginAgain())
      givenUp = `The coordinator has failed too often and given up, so nobody is promoted any more. Start a new lab. The reason: ${why}`;
    const text = givenUp ?? `The coordinator failed and has begun again from its memory: ${why}`;
    ports.record({ kind: "note", text: text.slice(0, 500) });
    ports.onFailed(error);
  }

  /** Returns false if the restart also throws. The old instance then stays available for snapshots. */
  function beginAgain(): boolean {
    const failed = coordinator;
    try {
      coordinator = create();
      begin();
      return true;
    } catch {
      coordinator = failed;
      return false;
    }
  }

  function begin(): void {
    const memory = duties.memory();
    const { cluster } = memory?.view ?? task;
    const start = { type: "start", mono: timing.now(), members: task.sites, cluster, memory } as const;
    duties.undertake(coordinator.step(start), nobody);
  }

  function carryOut(effect: Effect, answer: OrderAnswer): void {
    switch (effect.type) {
      case "send":
        ports.send(effect.to, effect.message);
        return;
      case "record":
        ports.record(effect.event);
        return;
      case "answer":
        answer(effect.refused);
        return;
      case "fence": {
        const { site, incarnation } = effect;
        ports.fence(site, incarnation, () => input((mono) => ({ type: "fenced", mono, site, incarnation })));
        return;
      }
      default:
        unreachable(effect);
    }
  }

  begin();
  duties.carryOn();
  const stopTicking = every(timing, tickMs, () => {
    if (task.isDeaf?.() !== true) input((mono) => ({ type: "tick", mono }));
  });
  return {
    input,
    whenDone: duties.whenDone,
    snapshot: () => coordinator.snapshot(timing.now()),
    close() {
      isClosed = true;
      stopTicking();
      duties.close();
    },
  };
}

/** Receives the result of an operator command: null if accepted, otherwise the reason for refusal. */
type OrderAnswer = (refused: string | null) => void;

/** An output that needs no disk. */
type Effect = Exclude<CoordinatorOutput, { type: "persist" }>;

/** Persists the coordinator's state. `done(false)` means the write failed and should be retried. */
type Remember = (memory: CoordinatorMemory, done: (isSafe: boolean) => void) => void;

/** Coordinator outputs awaiting execution. */
type Duties = {
  /** Queues outputs. A `persist` completes before any later output is executed. */
  readonly undertake: (outputs: readonly CoordinatorOutput[], answer: OrderAnswer) => void;
  /** Drains the queue, unless it is already being drained. */
  readonly carryOn: () => void;
  /** Calls `done` once all queued outputs have been executed. */
  readonly whenDone: (done: () => void) => void;
  /** The latest queued state, durable or not. */
  readonly memory: () => CoordinatorMemory | null;
  readonly close: () => void;
};

type Duty =
  | { readonly output: CoordinatorOutput; readonly answer: OrderAnswer }
  /** A barrier for `whenDone`. */
  | { readonly output: null; readonly done: () => void };

const retryRememberMs = 1000;

/** Executes outputs in order, blocking on each `persist`. */
function createDuties(options: {
  readonly memory: CoordinatorMemory | null;
  readonly after: Timing["after"];
  readonly remember: Remember;
  readonly onRemembered: (memory: CoordinatorMemory) => void;
  readonly carryOut: (effect: Effect, answer: OrderAnswer) => void;
}): Duties {
  let { memory } = options;
  const duties: Duty[] = [];
  let isUnderWay = false;
  let isClosed = false;

  function carryOn(): void {
    if (isUnderWay || isClosed) return;
    isUnderWay = true;
    for (let duty = duties.shift(); duty !== undefined; duty = duties.shift()) {
      if (duty.output === null) duty.done();
      else if (duty.output.type === "persist") {
        persist(duty.output.memory);
        return;
      } else options.carryOut(duty.output, duty.answer);
      if (isClosed) return;
    }
    isUnderWay = false;
  }

  /** Retries until the state is durable, then resumes the queue. */
  function persist(next: CoordinatorMemory): void {
    options.remember(next, (isSafe) => {
      if (isClosed) return;
      if (!isSafe) {
        options.after(retryRememberMs, () => void (isClosed || persist(next)));
        return;
      }
      options.onRemembered(next);
      isUnderWay = false;
      carryOn();
    });
  }

  return {
    undertake(outputs, answer) {
      for (const output of outputs) {
        if (output.type === "persist") memory = output.memory;
        duties.push({ output, answer });
      }
    },
    carryOn,
    whenDone(done) {
      duties.push({ output: null, done });
      carryOn();
    },
    memory: () => memory,
    close() {
      isClosed = true;
    },
  };
}
