import type { Result } from "../../kernel/result";
import type { CoordinatorToSite, SiteToCoordinator } from "../../protocol/coordination/message";
import { healthySite, type SiteCondition } from "../../protocol/faults";
import type { OpId, SessionId, SiteId } from "../../protocol/ids";
import { type Operation, type Outcome, unserved } from "../../protocol/operation";
import type { SessionToken } from "../../protocol/session-token";
import type { SiteMessage } from "../../protocol/site/message";
import { completion } from "../engine/answer";
import type { Engine, EngineInput, EngineSnapshot, JournalRecord, Now, TimerId } from "../engine/types";
import type { Lane } from "../net/link";
import type { Timing } from "../net/timing";
import type { Codec } from "./codec";
import { createGroupCommit, createSerialQueue, type Disk, type JournalFailure } from "./disk";
import { dispatchOutputs, type EffectHandlers } from "./dispatch-outputs";
import type { Recorder } from "./recorder";

/**
 * The I/O that a running site needs, supplied by a tab, a bot, `/solo` or the simulator. Ports are never re-entered,
 * except `send` over in-memory links, which the host allows for. `Frame` is what the links carry (see `Codec`).
 */
export type SitePorts<Frame> = {
  /** The site's clocks, including injected faults. */
  readonly now: () => Now;
  /** Calls `run` after `ms` of site time, never synchronously. Returns a cancel function. */
  readonly after: Timing["after"];
  readonly disk: Disk;
  /**
   * Runs `run` after the present turn of the event loop, so that clients who were just answered can have their next
   * write in the same commit. Absent where there is no event loop: then `run` runs at once.
   */
  readonly gather?: ((run: () => void) => void) | undefined;
  /** Calls `start` when a client's request, local or forwarded, has its turn. Absent where inputs take no time. */
  readonly admit?: (start: (waitedMs: number) => void) => void;
  readonly codec: Codec<Frame>;
  /** Sends a frame. `message` is its unencoded content, for metrics. */
  readonly send: (to: SiteId, lane: Lane, frame: Frame, message: SiteMessage) => void;
  /** Sends a message to the coordinator. */
  readonly coordinate: (message: SiteToCoordinator) => void;
  readonly trace: Pick<Recorder, "record" | "sent" | "received" | "dropped" | "stamp">;
  /** The site handled input, so its snapshot may have changed. */
  readonly onChange: () => void;
  /** The site halted itself. The reason is already in its trace. */
  readonly onStopped: (why: SiteStop) => void;
  /** A message was dropped; `name` is one of a fixed set. */
  readonly onDropped: (name: string) => void;
  /** Inbox capacity. Tests lower it so that random runs hit the limit. */
  readonly inboxItems?: number | undefined;
};

/** Why a site halted itself: an engine assertion or a disk failure. */
export type SiteStop =
  | { readonly type: "assertion"; readonly message: string }
  | { readonly type: "disk"; readonly failure: JournalFailure };

/** A client request. Its outcome becomes unknown `deadlineMs` after submission. */
export type SiteRequest = {
  readonly opId: OpId;
  readonly session: SessionId;
  readonly op: Operation;
  readonly deadlineMs: number;
  readonly token: SessionToken;
};

/**
 * Runs one incarnation of a site. It feeds the engine one input at a time and executes all outputs in order. It
 * starts and stops once; a restart creates a new host from the journal.
 */
export type SiteHost<Frame> = {
  /** `records` is the recovered journal. */
  readonly start: (records: readonly JournalRecord[]) => void;
  /** A frame from the link to `from`. */
  readonly receive: (from: SiteId, frame: Frame) => void;
  /** Delivers a coordinator message. `onTaken` runs when it is dequeued, which a pause delays. */
  readonly coordination: (message: CoordinatorToSite, onTaken?: () => void) => void;
  readonly link: (peer: SiteId, up: boolean) => void;
  /**
   * Submits a client request. `answer` is called at most once, and not while the site is paused, so callers need
   * their own timeout.
   */
  readonly ask: (request: SiteRequest, answer: (outcome: Outcome) => void, onTaken?: () => void) => void;
  readonly visibility: (hidden: boolean) => void;
  /** Applies site faults other than clock faults. While paused, time passes and inputs queue up to the inbox limit. */
  readonly setCondition: (condition: SiteCondition) => void;
  readonly dismissDiscarded: () => void;
  /** Stops abruptly, without writing or sending anything more. Open requests end as `unknown`. */
  readonly crash: () => void;
  /** Releases the lease if the engine holds one, then stops. */
  readonly leave: () => void;
  readonly snapshot: () => EngineSnapshot;
  readonly dataDigest: () => string;
};

/** Builds an engine input when it is dequeued. Null skips it. */
type PendingInput = (now: Now) => EngineInput | null;

/** Nothing runs until `start` is called. */
export function createSiteHost<Frame>(engine: Engine, ports: SitePorts<Frame>): SiteHost<Frame> {
  const { now, after, trace } = ports;
  const { site } = engine.identity;
  const callers = new Map<OpId, (outcome: Outcome) => void>();
  /** The unanswered requests whose invocation the engine has traced. */
  const invoked = new Map<OpId, SiteRequest>();
  let condition = healthySite;
  let isStarted = false;

  const timers = createTimerSet(after, (id) => enqueue((now) => ({ type: "timer", now, id })));
  const commit = createGroupCommit({ write }, gather, (result) => enqueue((now) => onWritten(now, result)));
  const handlers: EffectHandlers = {
    send: (to, lane, message) => send(site, to, lane, message, ports),
    coordinate: ports.coordinate,
    reply: settle,
    persist: commit.append,
    setTimer: timers.set,
    cancelTimer: timers.cancel,
    record: trace.record,
  };
  const inputs = createSerialQueue<PendingInput>({
    handle(pending) {
      const input = pending(now());
      if (input !== null) dispatchOutputs(engine.step(input), handlers);
    },
    onIdle() {
      commit.begin();
      ports.onChange();
    },
    onFailed: (thrown) => stopBecause({ type: "assertion", message: errorMessageOf(thrown) }),
    inboxItems: ports.inboxItems,
  });

  function enqueue(pending: PendingInput): void {
    inputs.submit(pending, 0, "required");
  }

  /** Dropped when the inbox is full, as a full socket buffer would. */
  function tryEnqueue(pending: PendingInput, bytes: number): boolean {
    const isTaken = inputs.submit(pending, bytes, "droppable");
    if (!isTaken && !inputs.isStopped()) ports.onDropped("INBOX_FULL");
    return isTaken;
  }

  /** A forwarded request is recognised only once it is decoded, and then queues with the site's own clients. */
  function deferForwarded(input: EngineInput | null, bytes: number): EngineInput | null {
    if (ports.admit === undefined || input?.type !== "message" || input.message.type !== "forward")
      return input;
    ports.admit((waitedMs) => tryEnqueue((now) => ({ ...input, now, waitedMs }), bytes));
    return null;
  }

  function gather(commitAll: () => void): void {
    if (ports.gather === undefined) commitAll();
    else ports.gather(() => void (inputs.isStopped() || commitAll()));
  }

  /** Applies the injected delay before the write, so a crash during the delay loses it. */
  function write(...[changes, done]: Parameters<Disk["write"]>): void {
    const { diskDelayMs } = condition;
    if (diskDelayMs === 0) ports.disk.write(changes, done);
    else {
      after(diskDelayMs, () => void (inputs.isStopped() || ports.disk.write(changes, done)));
      enqueue((now) => ({ type: "disk-delayed", now, delayMs: diskDelayMs }));
    }
  }

  function onWritten(now: Now, result: Result<null, JournalFailure>): EngineInput | null {
    const durable = commit.end(result);
    if (durable.ok) return { type: "persisted", now, seq: durable.value };
    stopBecause({ type: "disk", failure: durable.error });
    return null;
  }

  function settle(opId: OpId, outcome: Outcome): void {
    const answer = callers.get(opId);
    callers.delete(opId);
    invoked.delete(opId);
    answer?.(outcome);
  }

  function stopBecause(why: SiteStop): void {
    if (inputs.isStopped()) return;
    trace.record({ kind: "note", text: `This site stopped after an error: ${reasonOf(why)}`.slice(0, 500) });
    stop();
    ports.onStopped(why);
  }

  function stop(): void {
    inputs.stop();
    timers.clear();
    const lost = unserved("unknown", "CONNECTION_LOST");
    // A stopped engine traces nothing, so results would leave out what its clients are now told.
    for (const request of invoked.values()) trace.record(completion(request, lost));
    for (const opId of [...callers.keys()]) settle(opId, lost);
  }

  return {
    start(journal) {
      isStarted = true;
      enqueue((now) => ({ type: "start", now, journal }));
      const { applyPerSec } = condition;
      if (applyPerSec !== null) enqueue((now) => ({ type: "condition", now, applyPerSec }));
    },
    receive(from, frame) {
      const bytes = ports.codec.sizeOf(frame);
      const isTaken = tryEnqueue(
        (now) => deferForwarded(decodeInput(site, from, frame, now, ports), bytes),
        bytes,
      );
      if (!isTaken && !inputs.isStopped()) trace.dropped(from, site, "INBOX_FULL", bytes);
    },
    coordination(message, onTaken) {
      tryEnqueue((now) => {
        onTaken?.();
        return { type: "coordination", now, message };
      }, 0);
    },
    link: (peer, up) => enqueue((now) => ({ type: "link", now, peer, up })),
    ask(request, answer, onTaken) {
      const { opId, session, op, deadlineMs, token } = request;
      callers.set(opId, answer);
      function start(waitedMs: number): void {
        const isTaken = tryEnqueue((now) => {
          onTaken?.();
          invoked.set(opId, request);
          return {
            type: "client",
            now,
            opId,
            session,
            op,
            token,
            deadlineMs: deadlineMs - waitedMs,
            waitedMs,
          };
        }, 0);
        if (!isTaken) settle(opId, unserved("fail", inputs.isStopped() ? "SITE_DOWN" : "TOO_BUSY"));
      }
      // An active-active write needs no confirmation, and must not wait while its site catches up after a partition.
      if (ports.admit === undefined || inputs.isStopped() || engine.view()?.cluster.mode === "active-active")
        start(0);
      else ports.admit(start);
    },
    visibility: (hidden) => enqueue((now) => ({ type: "visibility", now, hidden })),
    setCondition(next) {
      const { paused, applyPerSec } = condition;
      condition = next;
      if (isStarted && next.applyPerSec !== applyPerSec)
        enqueue((now) => ({ type: "condition", now, applyPerSec: next.applyPerSec }));
      if (next.paused === paused) return;
      if (next.paused) {
        inputs.pause();
        timers.hold();
      } else {
        // Handle queued messages before overdue timers: one may carry a newer epoch that ends the lease the timers
        // would act on.
        inputs.resume();
        timers.release();
      }
    },
    dismissDiscarded: () => enqueue((now) => ({ type: "dismiss-discarded", now })),
    crash: stop,
    leave() {
      enqueue((now) => ({ type: "leave", now }));
      stop();
    },
    snapshot: engine.snapshot,
    dataDigest: engine.dataDigest,
  };
}

/** Records the `send` event first: its stamp travels with the message, which orders the `recv` event after it. */
function send<Frame>(
  site: SiteId,
  to: SiteId,
  lane: Lane,
  message: SiteMessage,
  { trace, codec, send: transmit, onDropped }: SitePorts<Frame>,
): void {
  trace.sent(to, message);
  const frame = codec.encode({ m: message, t: trace.stamp() });
  if (frame.ok) {
    transmit(to, lane, frame.value, message);
    return;
  }
  onDropped(`OUTGOING_${frame.error}`);
  trace.dropped(site, to, frame.error, 0);
}

/** Decodes a peer's frame into an engine input, or returns null if it is invalid. */
function decodeInput<Frame>(
  site: SiteId,
  from: SiteId,
  frame: Frame,
  now: Now,
  { trace, codec, onDropped }: SitePorts<Frame>,
): EngineInput | null {
  const envelope = codec.decode(frame);
  if (!envelope.ok) {
    onDropped(envelope.error);
    trace.dropped(from, site, envelope.error, codec.sizeOf(frame));
    return null;
  }
  const { m: message, t: stamp } = envelope.value;
  trace.received(from, message, stamp);
  return { type: "message", now, from, message };
}

function errorMessageOf(thrown: unknown): string {
  return thrown instanceof Error ? thrown.message : String(thrown);
}

/** User-facing reason for a stop. */
export function reasonOf(why: SiteStop): string {
  return why.type === "assertion" ? why.message : why.failure.message;
}

/** An engine's own timers by id; setting one replaces the one of the same id. */
type TimerSet = {
  readonly set: (id: TimerId, afterMs: number) => void;
  readonly cancel: (id: TimerId) => void;
  readonly clear: () => void;
  /** Defers expired timers until `release`. */
  readonly hold: () => void;
  /** Fires the deferred timers, skipping any that an earlier one cancels. */
  readonly release: () => void;
};

/** Keeps at most one wake-up per id; a cancelled or replaced one never fires. */
function createTimerSet(after: Timing["after"], onTimer: (id: TimerId) => void): TimerSet {
  const cancels = new Map<TimerId, () => void>();
  const overdue = new Set<TimerId>();
  let isHeld = false;

  /** Cancels the timer, even if it has expired and been deferred. */
  function stop(id: TimerId): void {
    cancels.get(id)?.();
    if (overdue.size > 0) overdue.delete(id);
  }

  /** Leaves a harmless entry in `cancels` until the timer is next set or cancelled. */
  function expire(id: TimerId): void {
    if (isHeld) overdue.add(id);
    else onTimer(id);
  }

  return {
    set(id, afterMs) {
      stop(id);
      cancels.set(
        id,
        after(afterMs, () => expire(id)),
      );
    },
    cancel(id) {
      stop(id);
      cancels.delete(id);
    },
    clear() {
      for (const cancel of cancels.values()) cancel();
      cancels.clear();
      overdue.clear();
    },
    hold() {
      isHeld = true;
    },
    release() {
      isHeld = false;
      for (const id of overdue) {
        overdue.delete(id);
        onTimer(id);
      }
    },
  };
}
