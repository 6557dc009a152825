import { unreachable } from "../kernel/assert";
import type { Signal } from "../protocol/lab/wire";
import { decodeFrame, encodeFrame, type Frame, type FramePort } from "./frame";
import { createHearing } from "./hearing";
import type { Lane, LinkVia, Peer } from "./link";
import type { Relay } from "./relay";
import type { DirectPath } from "./rtc";
import type { DirectEvents } from "./rtc-path";
import { createStreamReceiver } from "./stream-receiver";
import { createStreamSender } from "./stream-sender";
import type { Timing } from "./timing";

/**
 * Datagrams kept to be sent again over the relay if the direct path turns out to be dead. Beyond that number the
 * engines retransmit what they miss.
 */
const unheardMost = 256;

/**
 * Takes messages to one peer over whatever path there is: the relay at once, the direct path while
 * it is open. Both ends choose for themselves, and may change at any moment; streams do not notice.
 */
export type Carrier = {
  /** A datagram that no path can take now is dropped, and counted. */
  readonly send: (lane: Lane, port: FramePort, payload: Uint8Array) => void;
  /** Forgets what is under way on the stream lane: the link was cut. */
  readonly reset: () => void;
  /** The same, and counts as not heard until the peer's next frame, so that users see the loss. */
  readonly abandon: () => void;
  /** Starts (true) or tears down and refuses (false) the direct path. */
  readonly setPlugged: (plugged: boolean) => void;
  readonly signal: (signal: Signal) => void;
  readonly relayFrame: (bytes: Uint8Array) => void;
  readonly relayReachable: (reachable: boolean) => void;
  readonly relayDrained: () => void;
  /**
   * Once a second: sends a heartbeat and checks whether the direct path is alive. `isLate`: this page's own timers
   * were suspended, so silence proves nothing.
   */
  readonly beat: (isLate: boolean) => void;
  /** The peer has been heard lately. */
  readonly isHeard: () => boolean;
  readonly path: () => { readonly via: LinkVia; readonly relayReason: string | null };
  readonly waitingBytes: () => number;
  readonly close: () => void;
};

type CarrierEvents = {
  readonly onMessage: (lane: Lane, port: FramePort, payload: Uint8Array) => void;
  /** The peer's carrier has restarted, so both streams begin again. What was in flight is lost. */
  readonly onLost: () => void;
  /** `isHeard()` or `path()` may say something else now. */
  readonly onChange: () => void;
};

export type CarrierOptions = {
  readonly peer: Peer;
  readonly timing: Timing;
  /** Rising numbers of the mesh: the carrier takes them for itself and for its streams. */
  readonly nextNumber: () => number;
  readonly relay: Relay;
  /** Makes the direct path; null where this browser has no WebRTC. */
  readonly openDirect: ((events: DirectEvents) => DirectPath) | null;
  readonly onSignal: (signal: Signal) => void;
  readonly count: (error: string) => void;
};

/**
 * Creates the carrier to one incarnation of one site. `stamp` is the version of the faults known
 * here; a message whose stamp `isDead` was killed by a cut and is neither delivered nor acknowledged.
 */
export function createCarrier(
  options: CarrierOptions & {
    readonly stamp: () => number;
    readonly isDead: (stamp: number) => boolean;
    readonly events: CarrierEvents;
  },
): Carrier {
  const { peer, timing, relay, count, events } = options;
  const instance = options.nextNumber();
  const presence = createPresence(timing, peer.relayed === undefined ? silenceMs : relayedSilenceMs);
  const ack = createOwedAck(timing, () => sayHere(false));
  /** Datagrams said on the direct path since the peer was last heard on it, in their order. */
  let unheard: Uint8Array<ArrayBuffer>[] = [];
  let isClosed = false;

  const receiver = createStreamReceiver({
    deliver: (port, payload) => events.onMessage("stream", port, payload),
    count,
  });
  const sender = createStreamSender({
    timing,
    nextEpoch: options.nextNumber,
    transmit: (fragment) => put("stream", { kind: "stream", ...head(), ...fragment }),
    isIdle: () => (usesDirect() ? direct?.bufferedBytes() === 0 : relay.isIdle()),
  });
  const hearing = createHearing({
    timing,
    ask: () => sayHere(true),
    onTurned() {
      if (usesDirect()) sender.pump();
      else sayAgain();
      events.onChange();
    },
  });
  const direct = options.openDirect?.({
    onSignal: options.onSignal,
    onOpen() {
      hearing.begin();
      sayHere(true);
      sender.pump();
      events.onChange();
    },
    onClosed() {
      // The peer may have died with the path. Unless the relay carries the traffic already, it counts as down until
      // it answers there.
      if (!hearing.isQuiet()) presence.forget();
      hearing.end();
      sayHere(true);
      sayAgain();
      events.onChange();
    },
    onFrame(bytes) {
      unheard = [];
      hearing.heard();
      receive(bytes);
    },
    onDrain: () => sender.pump(),
    onChange: events.onChange,
  });

  function head(): { instance: number; stamp: number } {
    return { instance, stamp: options.stamp() };
  }

  function put(lane: Lane, frame: Frame): boolean {
    const bytes = encodeFrame(frame);
    if (!usesDirect()) return relay.send(peer, lane, bytes);
    const isTaken = direct?.send(lane, bytes) === true;
    if (isTaken && frame.kind === "datagram" && unheard.length < unheardMost) unheard.push(bytes);
    return isTaken;
  }

  /** Where the relay cannot be reached either, a silent direct path is better than none. */
  function usesDirect(): boolean {
    return direct?.isOpen() === true && !(hearing.isQuiet() && relay.isReachable());
  }

  /** The direct path is not used any more: what may have been lost on it goes over the relay. */
  function sayAgain(): void {
    for (const datagram of unheard) relay.send(peer, "replication", datagram);
    unheard = [];
    sender.resend();
  }

  /** Probes a silent direct path, so that the other end learns when it works again. */
  function tryDirect(): void {
    if (!hearing.isQuiet() || !direct?.isOpen()) return;
    direct.send("stream", encodeFrame({ kind: "ack", ...head(), ...receiver.progress(), asks: true }));
  }

  function sayHere(asks: boolean): void {
    ack.settled();
    if (!isClosed) put("stream", { kind: "ack", ...head(), ...receiver.progress(), asks });
  }

  function receive(bytes: Uint8Array): void {
    const decoded = decodeFrame(bytes);
    if (!decoded.ok) {
      count(decoded.error);
      return;
    }
    if (isClosed) return;
    const met = presence.meet(decoded.value.instance);
    if (met === "old") return;
    if (met === "anew") {
      events.onLost();
      abandon();
    }
    const wasHeard = presence.isHeard();
    presence.heard();
    if (!wasHeard) events.onChange();
    handle(decoded.value);
  }

  function abandon(): void {
    sender.reset();
    presence.forget();
    events.onChange();
  }

  function handle(frame: Frame): void {
    switch (frame.kind) {
      case "ack":
        sender.acknowledged(frame.epoch, frame.next);
        if (frame.asks) sayHere(false);
        return;
      case "datagram":
        if (!options.isDead(frame.stamp)) events.onMessage("replication", frame.port, frame.payload);
        return;
      case "stream":
        if (options.isDead(frame.stamp)) return;
        receiver.receive(frame);
        ack.owe();
        return;
      default:
        unreachable(frame);
    }
  }

  return {
    send(lane, port, payload) {
      if (lane === "stream") sender.send(port, payload);
      else if (!put(lane, { kind: "datagram", ...head(), port, payload })) count("link-datagram-dropped");
    },
    reset() {
      unheard = [];
      sender.reset();
    },
    abandon,
    setPlugged: (plugged) => (plugged ? direct?.start() : direct?.stop()),
    signal: (signal) => direct?.signal(signal),
    relayFrame: receive,
    relayReachable(reachable) {
      if (!reachable || usesDirect()) return;
      sayHere(true);
      sayAgain();
    },
    relayDrained() {
      if (!usesDirect()) sender.pump();
    },
    beat(isLate) {
      const isDead = hearing.silentMs() > silenceMs;
      sayHere(false);
      tryDirect();
      if (!isLate && isDead) direct?.rebuild("the direct connection timed out");
    },
    isHeard: presence.isHeard,
    path() {
      if (direct === undefined)
        return { via: "relay", relayReason: peer.relayed ?? "WebRTC is not available in this browser" };
      if (usesDirect()) return { via: direct.via(), relayReason: null };
      return {
        via: "relay",
        relayReason: direct.isOpen() ? "the direct connection is not responding" : direct.reason(),
      };
    },
    waitingBytes: sender.waitingBytes,
    close() {
      isClosed = true;
      hearing.end();
      ack.settled();
      sender.reset();
      direct?.stop();
    },
  };
}

/** Received fragments are acknowledged after this pause at the latest, or after so many. */
const ackPauseMs = 20;
const ackEvery = 16;

/** The acknowledgement that is owed for what has been received. */
type OwedAck = {
  /** One more fragment has come. */
  readonly owe: () => void;
  /** It has been sent, or never will be. */
  readonly settled: () => void;
};

function createOwedAck(timing: Timing, send: () => void): OwedAck {
  let unacked = 0;
  let cancel: (() => void) | null = null;
  return {
    owe() {
      unacked += 1;
      if (unacked >= ackEvery) send();
      else cancel ??= timing.after(ackPauseMs, send);
    },
    settled() {
      cancel?.();
      cancel = null;
      unacked = 0;
    },
  };
}

/** Nothing heard for this long: the peer is not there, or the path is dead though it looks open. */
export const silenceMs = 5_000;
/**
 * The same for two sites without a direct path, whose heartbeats are rare (`relayedBeats`). The lab server pings
 * both, and reports within 7 s who is gone.
 */
const relayedSilenceMs = 70_000;

/** Whether the peer's carrier is there, and which instance of it: a later one has a higher number. */
type Presence = {
  /** What a frame of that instance means: `old` is ignored, `anew` has begun both streams again. */
  readonly meet: (instance: number) => "old" | "known" | "anew";
  readonly heard: () => void;
  /** The peer has been heard lately. */
  readonly isHeard: () => boolean;
  /** Counts as not heard until its next frame. */
  readonly forget: () => void;
};

function createPresence(timing: Timing, silentMost: number): Presence {
  /** The peer's instance, a number that rises; 0 before its first frame. */
  let theirs = 0;
  let heardAt = Number.NEGATIVE_INFINITY;
  return {
    meet(instance) {
      if (instance < theirs) return "old";
      const isAnew = theirs !== 0 && instance > theirs;
      theirs = instance;
      return isAnew ? "anew" : "known";
    },
    heard() {
      heardAt = timing.now();
    },
    isHeard: () => timing.now() - heardAt < silentMost,
    forget() {
      heardAt = Number.NEGATIVE_INFINITY;
    },
  };
}
