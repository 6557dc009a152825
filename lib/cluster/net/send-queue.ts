import { limits } from "../../protocol/limits";
import { frameHeaderBytes } from "./frame";
import type { Lane } from "./link";

/** How long bulk data should take to be confirmed, and so about how long a heartbeat waits behind it. */
const targetMs = 500;
/** Smaller rounds would spend too many of the Wi-Fi's messages on receipts. */
const minRoundBytes = 3 * 1024;
/** Behind an older backlog a datagram would arrive after its own retransmission was sent. */
const staleMs = 2_000;

type Waiting = readonly [bytes: number, send: () => void, since: number];

export type SendQueue = {
  /** Whether there is room for a frame. A refused datagram is lost, and a stream waits for `onDrain`. */
  readonly admits: (lane: Lane, bytes: number) => boolean;
  /** Calls `send` once the window allows. Each lane keeps its order, and a backlog in one does not hold up the other. */
  readonly push: (bytes: number, send: () => void, lane?: Lane) => void;
  /** Bytes that are waiting, or whose receipt is. */
  readonly bufferedBytes: () => number;
  /** Sends everything regardless of the window, before the connection closes. */
  readonly flush: () => void;
};

/**
 * Delay-based flow control for one connection. `bufferedAmount` sees neither the kernel's queue nor the access point's,
 * so each round of data is followed by a request for a receipt, and two rounds may be unconfirmed. As in FAST TCP, the
 * window is scaled by the target delay over the measured one, so a fast network opens it in one round trip.
 */
export function createSendQueue(
  now: () => number,
  requestReceipt: (onReceipt: () => void) => void,
  onDrain?: () => void,
): SendQueue {
  const datagrams: Waiting[] = [];
  const streams: Waiting[] = [];
  /** While both lanes wait they share the window equally. This is how many bytes the streams are ahead. */
  let streamLead = 0;
  let waitingBytes = 0;
  let unconfirmedBytes = 0;
  let roundLimit = minRoundBytes;
  let roundBytes = 0;
  let roundStart = 0;

  function pump(window = 2 * roundLimit): void {
    while (unconfirmedBytes < window) {
      const isShared = streams.length > 0 && datagrams.length > 0;
      const lane = datagrams.length === 0 || (isShared && streamLead < 0) ? streams : datagrams;
      const next = lane.shift();
      if (next === undefined) return;
      const [bytes, send] = next;
      if (isShared) streamLead += lane === streams ? bytes : -bytes;
      waitingBytes -= bytes;
      if (roundBytes === 0) roundStart = now();
      roundBytes += bytes;
      send();
      // A limit that goes unused expires, because the network may have slowed down since.
      if (roundBytes >= (now() - roundStart > targetMs ? minRoundBytes : roundLimit))
        endRound(roundBytes, roundStart);
    }
  }

  function endRound(bytes: number, start: number): void {
    roundBytes = 0;
    unconfirmedBytes += bytes;
    const inFlight = unconfirmedBytes;
    requestReceipt(() => {
      unconfirmedBytes -= bytes;
      const window = (inFlight * targetMs) / (now() - start);
      roundLimit = Math.max(minRoundBytes, Math.min(window / 2, limits.linkQueueBytes));
      pump();
      onDrain?.();
    });
  }

  return {
    admits: (lane, bytes) =>
      waitingBytes < limits.linkQueueBytes &&
      (lane === "stream"
        ? bytes <= frameHeaderBytes || waitingBytes < limits.frameBytes
        : !datagrams[0] || now() - datagrams[0][2] < staleMs),
    push(bytes, send, lane) {
      (lane === "stream" ? streams : datagrams).push([bytes, send, now()]);
      waitingBytes += bytes;
      pump();
    },
    bufferedBytes: () => waitingBytes + unconfirmedBytes,
    flush: () => pump(Number.POSITIVE_INFINITY),
  };
}
