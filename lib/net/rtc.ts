import { unreachable } from "../kernel/assert";
import type { Signal } from "../protocol/lab/wire";
import type { Lane } from "./link";
import { answer, begin, createPath, type DirectPathOptions, fail, leave, type Path, seek } from "./rtc-path";

/** Maximum signals buffered while waiting for a connection permit. */
const heldSignals = 65;

/** The WebRTC connection to one peer, with automatic reconnection. */
export type DirectPath = {
  /** May be called again after `stop`. */
  readonly start: () => void;
  /** Closes the connection at once and refuses another, as a pulled cable does. */
  readonly stop: () => void;
  /** Replaces a connection that looks open but carries nothing. */
  readonly rebuild: (why: string) => void;
  readonly signal: (signal: Signal) => void;
  readonly isOpen: () => boolean;
  readonly via: () => "direct" | "turn";
  /** User-facing reason why there is no direct path. */
  readonly reason: () => string;
  readonly send: (lane: Lane, frame: Uint8Array<ArrayBuffer>) => boolean;
  readonly bufferedBytes: () => number;
};

/**
 * Creates a stopped path. Only the initiator numbers attempts and sends offers. The other side can only request one
 * (`want`), which rules out glare.
 */
export function createDirectPath(options: DirectPathOptions): DirectPath {
  const path = createPath(options);
  return {
    start() {
      if (path.state.name !== "stopped") return;
      path.failures = 0;
      seek(path);
    },
    stop() {
      leave(path);
      path.held = [];
    },
    rebuild(why) {
      if (path.state.name === "open") fail(path, why);
    },
    signal(signal) {
      if (path.state.name !== "stopped") take(path, signal);
    },
    isOpen: () => path.state.name === "open",
    via: () => (path.isTurn ? "turn" : "direct"),
    reason: () => path.reason,
    send: (lane, frame) => path.state.name === "open" && path.state.attempt.send(lane, frame),
    bufferedBytes: () => (path.state.name === "open" ? path.state.attempt.bufferedBytes() : 0),
  };
}

/** Ignores signals that do not fit this side's role. */
function take(path: Path, signal: Signal): void {
  const { isInitiator } = path.options;
  switch (signal.type) {
    case "want":
      if (isInitiator) wanted(path, signal.attempt);
      return;
    case "offer":
      if (!isInitiator) offered(path, signal);
      return;
    case "answer":
      if (isInitiator) further(path, signal);
      return;
    case "candidate":
      further(path, signal);
      return;
    default:
      unreachable(signal);
  }
}

/** Resends the pending offer if the answerer has not seen it, and otherwise starts a new attempt. */
function wanted(path: Path, theirLast: number): void {
  const { state } = path;
  if (state.name !== "building" && state.name !== "open") return;
  if (state.name === "building" && !state.attempt.isAnswered() && theirLast < state.attempt.number) {
    state.attempt.repeat();
    return;
  }
  path.lastAttempt = Math.max(path.lastAttempt, theirLast);
  leave(path);
  begin(path);
}

function offered(path: Path, signal: Extract<Signal, { type: "offer" }>): void {
  const isStaleOrRepeated = signal.attempt <= path.lastAttempt;
  if (isStaleOrRepeated) return;
  path.lastAttempt = signal.attempt;
  path.held = [signal];
  answer(path);
}

function further(path: Path, signal: Extract<Signal, { type: "answer" | "candidate" }>): void {
  const { state, held } = path;
  if (signal.attempt !== path.lastAttempt) return;
  if (state.name === "building" || state.name === "open") state.attempt.accept(signal);
  else if (held.length > 0 && held.length < heldSignals) held.push(signal);
}
