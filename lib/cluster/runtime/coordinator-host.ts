import { unreachable } from "../../kernel/assert";
import type { Cluster } from "../../protocol/cluster";
import type { CoordinatorToSite } from "../../protocol/coordination/message";
import type { SiteId } from "../../protocol/ids";
import type { TraceBody } from "../../protocol/trace";
import type { View } from "../../protocol/view";
import { createCoordinator } from "../coordinator/coordinator";
import {
  type Coordinator,
  type CoordinatorInput,
  type CoordinatorMemory,
  type CoordinatorOutput,
  type CoordinatorSnapshot,
  tickMs,
} from "../coordinator/types";
import { every, type Timing } from "../net/timing";

/** The I/O that a running coordinator needs. */
type CoordinatorPorts = {
  readonly timing: Timing;
  /** Persists the coordinator's state before any dependent output is sent. Calls never overlap. */
  readonly remember: Persist;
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
type CoordinatorHostOptions = {
  readonly sites: readonly SiteId[];
  readonly cluster: Cluster;
  readonly memory: CoordinatorMemory | null;
  /** True while the host has lost its sites through no fault of theirs, so that they are not declared dead. */
  readonly isBlackedOut?: (() => boolean) | undefined;
  /** Overrides the state machine, so that tests can inject a faulty one. */
  readonly create?: (() => Coordinator) | undefined;
};

/**
 * Drives a coordinator: ticks it, executes its outputs, and restarts it from its saved state if it throws, up to a
 * limit.
 */
export type CoordinatorHost = {
  /** `make` receives the current time. `answer` is called if the input is an operator command. */
  readonly input: (make: (mono: number) => CoordinatorInput, answer?: CommandReply) => void;
  /** Calls `done` once all outputs so far have been executed. */
  readonly whenDone: (done: () => void) => void;
  readonly snapshot: () => CoordinatorSnapshot;
  readonly close: () => void;
};

const ignoreReply: CommandReply = () => {};

/** Crash-loop limit: no more restarts after this many failures in a minute. */
const maxFailures = 10;
const failureWindowMs = 60_000;

/** Starts the coordinator of one pod. */
export function createCoordinatorHost(
  options: CoordinatorHostOptions,
  ports: CoordinatorPorts,
): CoordinatorHost {
  const { timing } = ports;
  const create = options.create ?? createCoordinator;
  let coordinator = create();
  let isClosed = false;
  let failedAt: readonly number[] = [];
  /** Why restarts were abandoned, or null while it is running. */
  let fatalReason: string | null = null;
  const queue = createOutputQueue({
    memory: options.memory,
    after: timing.after,
    remember: ports.remember,
    execute,
    onPersisted: ({ view }) => ports.onView(view),
  });

  function input(make: (mono: number) => CoordinatorInput, answer: CommandReply = ignoreReply): void {
    if (isClosed) return;
    if (fatalReason !== null) {
      answer(fatalReason);
      return;
    }
    try {
      queue.enqueue(coordinator.step(make(timing.now())), answer);
    } catch (error) {
      recover(error);
      answer(fatalReason ?? "The command failed, and the coordinator restarted from its saved state.");
    }
    queue.drain();
  }

  /**
   * Contains a bug to this pod. Restarts from the saved state, as after a server restart, so safety does not depend
   * on corrupted state. Giving up is also safe, since nothing is then promoted or granted.
   */
  function recover(error: unknown): void {
    const why = error instanceof Error ? error.message : String(error);
    const now = timing.now();
    failedAt = [...failedAt.filter((at) => now - at < failureWindowMs), now];
    if (failedAt.length >= maxFailures || !tryRestart())
      fatalReason = `The coordinator stopped after repeated errors, so failover no longer works. Start a new lab. Last error: ${why}`;
    const text = fatalReason ?? `The coordinator restarted from its saved state after an error: ${why}`;
    ports.record({ kind: "note", text: text.slice(0, 500) });
    ports.onFailed(error);
  }

  /** Returns false if the restart also throws. The old instance then stays available for snapshots. */
  function tryRestart(): boolean {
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
    const memory = queue.memory();
    const { cluster } = memory?.view ?? options;
    const start = { type: "start", mono: timing.now(), members: options.sites, cluster, memory } as const;
    queue.enqueue(coordinator.step(start), ignoreReply);
  }

  function execute(effect: Effect, answer: CommandReply): void {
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
  queue.drain();
  const stopTicking = every(timing, tickMs, () =>
    input((mono) => ({ type: "tick", mono, isBlackedOut: options.isBlackedOut?.() })),
  );
  return {
    input,
    whenDone: queue.whenDone,
    snapshot: () => coordinator.snapshot(timing.now()),
    close() {
      isClosed = true;
      stopTicking();
      queue.close();
    },
  };
}

/** Receives the result of an operator command: null if accepted, otherwise the reason for refusal. */
type CommandReply = (refused: string | null) => void;

/** An output that needs no disk. */
type Effect = Exclude<CoordinatorOutput, { type: "persist" }>;

/** Persists the coordinator's state. `done(false)` means the write failed and should be retried. */
type Persist = (memory: CoordinatorMemory, done: (isDurable: boolean) => void) => void;

/** Coordinator outputs awaiting execution. */
type OutputQueue = {
  /** Queues outputs. A `persist` completes before any later output is executed. */
  readonly enqueue: (outputs: readonly CoordinatorOutput[], answer: CommandReply) => void;
  /** Drains the queue, unless it is already being drained. */
  readonly drain: () => void;
  /** Calls `done` once all queued outputs have been executed. */
  readonly whenDone: (done: () => void) => void;
  /** The latest queued state, durable or not. */
  readonly memory: () => CoordinatorMemory | null;
  readonly close: () => void;
};

type QueueItem =
  | { readonly output: CoordinatorOutput; readonly answer: CommandReply }
  /** A barrier for `whenDone`. */
  | { readonly output: null; readonly done: () => void };

const persistRetryMs = 1000;

/** Executes outputs in order, blocking on each `persist`. One write covers all that are queued, as when a class connects. */
function createOutputQueue(options: {
  readonly memory: CoordinatorMemory | null;
  readonly after: Timing["after"];
  readonly remember: Persist;
  readonly onPersisted: (memory: CoordinatorMemory) => void;
  readonly execute: (effect: Effect, answer: CommandReply) => void;
}): OutputQueue {
  let { memory } = options;
  const queue: QueueItem[] = [];
  /** How many states have been queued, how many of them are durable, and how many the queue has passed. */
  const states = { queued: 0, durable: 0, passed: 0 };
  let isDraining = false;
  let isClosed = false;

  function drain(): void {
    if (isDraining || isClosed) return;
    isDraining = true;
    for (let item = queue.shift(); item !== undefined; item = queue.shift()) {
      if (item.output === null) item.done();
      else if (item.output.type !== "persist") options.execute(item.output, item.answer);
      else if (states.passed < states.durable) {
        states.passed += 1;
        options.onPersisted(item.output.memory);
      } else {
        queue.unshift(item);
        persist(memory ?? item.output.memory, states.queued);
        return;
      }
      if (isClosed) return;
    }
    isDraining = false;
  }

  /** Retries until the state is durable, then resumes the queue. */
  function persist(next: CoordinatorMemory, count: number): void {
    options.remember(next, (isDurable) => {
      if (isClosed) return;
      if (!isDurable) {
        options.after(persistRetryMs, () => void (isClosed || persist(next, count)));
        return;
      }
      states.durable = count;
      isDraining = false;
      drain();
    });
  }

  return {
    enqueue(outputs, answer) {
      for (const output of outputs) {
        queue.push({ output, answer });
        if (output.type !== "persist") continue;
        memory = output.memory;
        states.queued += 1;
      }
    },
    drain,
    whenDone(done) {
      queue.push({ output: null, done });
      drain();
    },
    memory: () => memory,
    close() {
      isClosed = true;
    },
  };
}
