import { unreachable } from "../../kernel/assert";
import type { Signal } from "../../protocol/lab/wire";
import { frameHeaderBytes } from "./frame";
import type { Lane } from "./link";
import { createSendQueue } from "./send-queue";
import type { Timing } from "./timing";

/** Events of a connection attempt. `onDead` fires at most once and is final. */
export type AttemptEvents = {
  readonly onSignal: (signal: Signal) => void;
  readonly onOpen: () => void;
  readonly onDead: (why: string) => void;
  readonly onFrame: (bytes: Uint8Array) => void;
  readonly onDrain: () => void;
};

/** One numbered connection attempt: the lifetime of an `RTCPeerConnection` and its two channels. */
export type Attempt = Pick<Channels, "send" | "bufferedBytes"> & {
  readonly number: number;
  /** Starts negotiation. Initiator only. */
  readonly offer: () => void;
  /** Handles a signal from the peer. */
  readonly accept: (signal: Exclude<Signal, { type: "want" }>) => void;
  /** Resends all signals, for a peer that was not listening yet. */
  readonly repeat: () => void;
  readonly isAnswered: () => boolean;
  /** Whether the chosen pair of candidates goes through a TURN server. */
  readonly isThroughTurn: () => Promise<boolean>;
  readonly close: () => void;
};

/**
 * Maximum time to hold a description while waiting for a server-reflexive candidate. Candidates included in the SDP
 * need no separate signal, which cuts signalling to a quarter when joining a full class.
 */
const gatherMs = 60;

/** Wraps a fresh peer connection. */
export function createAttempt(
  number: number,
  pc: RTCPeerConnection,
  { now, after }: Timing,
  events: AttemptEvents,
): Attempt {
  const channels = openChannels(pc, now, { ...events, onDead: fail });
  const remote = createRemote(pc, () => isClosed);
  const sent: Signal[] = [];
  let finishGathering = () => {};
  const gathered = new Promise<void>((resolve) => {
    finishGathering = resolve;
  });
  let isDescriptionSent = false;
  let isClosed = false;

  function sendSignal(signal: Signal): void {
    if (isClosed) return;
    sent.push(signal);
    events.onSignal(signal);
  }

  function fail(why: string): void {
    if (isClosed) return;
    close();
    events.onDead(why);
  }

  function close(): void {
    isClosed = true;
    pc.onicecandidate = null;
    pc.onconnectionstatechange = null;
    channels.close();
    pc.close();
  }

  async function sendDescription(type: "offer" | "answer"): Promise<void> {
    await pc.setLocalDescription();
    const cancel = after(gatherMs, finishGathering);
    await gathered;
    cancel();
    const sdp = pc.localDescription?.sdp;
    if (sdp === undefined) return;
    sendSignal({ type, attempt: number, sdp });
    isDescriptionSent = true;
  }

  /** Turns a WebRTC error into a failed attempt instead of an unhandled rejection. */
  function failOnError(work: Promise<void>): void {
    work.catch((error: unknown) => fail(`the browser reported a WebRTC error: ${String(error)}`));
  }

  pc.onicecandidate = ({ candidate }) => {
    if (candidate === null || candidate.type === "srflx") finishGathering();
    // Candidates gathered before the description is sent are included in it.
    if (!isDescriptionSent || candidate === null || candidate.candidate === "") return;
    const { candidate: text, sdpMid, sdpMLineIndex } = candidate;
    sendSignal({ type: "candidate", attempt: number, candidate: text, sdpMid, sdpMLineIndex });
  };
  pc.onconnectionstatechange = () => {
    if (pc.connectionState === "failed") fail("the direct connection failed");
  };

  return {
    number,
    offer: () => failOnError(sendDescription("offer")),
    accept(signal) {
      const answers = signal.type === "offer" && !remote.hasDescription();
      failOnError(remote.accept(signal).then(() => (answers ? sendDescription("answer") : undefined)));
    },
    repeat() {
      for (const signal of sent) events.onSignal(signal);
    },
    isAnswered: remote.hasDescription,
    send: (lane, frame) => !isClosed && channels.send(lane, frame),
    bufferedBytes: channels.bufferedBytes,
    isThroughTurn: () => isThroughTurn(pc),
    close,
  };
}

/** The `getStats` fields used here. */
type StatsEntry = {
  readonly id: string;
  readonly selectedCandidatePairId?: string;
  /** Firefox marks the selected pair itself, instead of naming it in the transport. */
  readonly selected?: boolean;
  readonly localCandidateId?: string;
  readonly remoteCandidateId?: string;
  readonly candidateType?: string;
};

/** Whether the selected candidate pair uses TURN. False if the statistics are unavailable. */
async function isThroughTurn(pc: RTCPeerConnection): Promise<boolean> {
  // Skip `getStats` if possible: it takes milliseconds while other paths are being set up, and few labs use TURN.
  const candidates = `${pc.localDescription?.sdp}${pc.remoteDescription?.sdp}`;
  if (!candidates.includes(" typ relay")) return false;
  const stats = await pc.getStats().catch(() => null);
  const byId = new Map<string, StatsEntry>();
  stats?.forEach((entry: StatsEntry) => {
    byId.set(entry.id, entry);
  });
  const entries = [...byId.values()];
  const transport = entries.find((entry) => entry.selectedCandidatePairId !== undefined);
  const pair = byId.get(transport?.selectedCandidatePairId ?? "") ?? entries.find(({ selected }) => selected);
  const ends = [pair?.localCandidateId, pair?.remoteCandidateId];
  return ends.some((id) => byId.get(id ?? "")?.candidateType === "relay");
}

/** Maximum candidates buffered before the remote description is set. */
const maxEarlyCandidates = 64;

/** Applies the peer's description and ICE candidates. */
type Remote = {
  /** Ignores a repeated description. Rejects if the browser refuses it. */
  readonly accept: (signal: Exclude<Signal, { type: "want" }>) => Promise<void>;
  /** True once the remote description has arrived. */
  readonly hasDescription: () => boolean;
};

function createRemote(pc: RTCPeerConnection, isClosed: () => boolean): Remote {
  let hasDescription = false;
  let isSet = false;
  let early: RTCIceCandidateInit[] = [];

  async function setDescription(type: "offer" | "answer", sdp: string): Promise<void> {
    if (hasDescription) return;
    hasDescription = true;
    await pc.setRemoteDescription({ type, sdp });
    isSet = true;
    const waiting = early;
    early = [];
    for (const candidate of waiting) await add(candidate);
  }

  /** An unusable candidate is ignored: others follow, or the attempt times out. */
  async function add(candidate: RTCIceCandidateInit): Promise<void> {
    if (!isClosed()) await pc.addIceCandidate(candidate).catch(() => undefined);
  }

  return {
    async accept(signal) {
      switch (signal.type) {
        case "offer":
        case "answer":
          await setDescription(signal.type, signal.sdp);
          return;
        case "candidate": {
          const { candidate, sdpMid, sdpMLineIndex } = signal;
          const init = { candidate, sdpMid, sdpMLineIndex };
          if (isSet) await add(init);
          else if (early.length < maxEarlyCandidates) early.push(init);
          return;
        }
        default:
          unreachable(signal);
      }
    },
    hasDescription: () => hasDescription,
  };
}

/** The only text messages. They travel on the reliable, ordered channel, so receipts need no numbers. */
const receiptRequest = "?";
const receipt = "!";

/** Time for a working network to clear a burst from the browser's buffer. */
const burstMs = 200;

/** The two data channels of a peer connection, one per lane, behind one send queue. */
type Channels = {
  /** False when the channel cannot take it now. A refused datagram is lost, and a stream waits for `onDrain`. */
  readonly send: (lane: Lane, frame: Uint8Array<ArrayBuffer>) => boolean;
  readonly bufferedBytes: () => number;
  readonly close: () => void;
};

function transmit<Data>(channel: { send(data: NoInfer<Data>): void }, data: Data): void {
  try {
    channel.send(data);
  } catch {
    // The channel is closing. The carrier then resends over the relay.
  }
}

/** Opens pre-negotiated channels, so neither side waits for an in-band announcement. */
function openChannels(
  pc: RTCPeerConnection,
  now: Timing["now"],
  events: {
    /** Both are open; called once. */
    readonly onOpen: () => void;
    readonly onDead: (why: string) => void;
    readonly onFrame: (bytes: Uint8Array) => void;
    readonly onDrain: () => void;
  },
): Channels {
  const negotiated = true;
  const channels = {
    stream: pc.createDataChannel("stream", { negotiated, id: 1, ordered: true }),
    replication: pc.createDataChannel("replication", {
      negotiated,
      id: 2,
      ordered: false,
      maxRetransmits: 0,
    }),
  };
  const both = [channels.stream, channels.replication];
  const awaitingReceipt: (() => void)[] = [];
  const queue = createSendQueue(now, requestReceipt, events.onDrain);
  /** Total bytes given to each channel. */
  const written = { stream: 0, replication: 0 };
  /** Confirmed rounds whose datagrams the browser may still hold. `end` is an offset in their channel. */
  let overtaken: { readonly end: number; readonly writtenAt: number }[] = [];
  let isOpen = false;

  /**
   * Packet loss makes the browser hold data back. It serves its channels in turn, so a request for a receipt then
   * overtakes the datagrams, and the send window does not count them.
   */
  function isBacklogged(): boolean {
    return overtaken.some((round) => isHeld(round) && now() - round.writtenAt > burstMs);
  }

  function isHeld({ end }: { readonly end: number }): boolean {
    return written.replication - channels.replication.bufferedAmount < end;
  }

  function requestReceipt(onReceipt: () => void): void {
    const round = { end: written.replication, writtenAt: now() };
    awaitingReceipt.push(() => {
      overtaken = [...overtaken, round].filter(isHeld);
      onReceipt();
    });
    transmit(channels.stream, receiptRequest);
  }

  function write(lane: Lane, frame: Uint8Array<ArrayBuffer>): void {
    written[lane] += frame.length;
    transmit(channels[lane], frame);
  }

  for (const channel of both) {
    channel.binaryType = "arraybuffer";
    channel.onclose = () => events.onDead("the direct connection was closed");
    channel.onerror = () => events.onDead("the direct connection reported an error");
    channel.onmessage = ({ data }) => {
      if (data === receiptRequest) transmit(channel, receipt);
      else if (data === receipt) awaitingReceipt.shift()?.();
      // Other text is invalid. Pass an empty frame so that the decoder counts the error.
      else events.onFrame(data instanceof ArrayBuffer ? new Uint8Array(data) : new Uint8Array(0));
    };
    channel.onopen = () => {
      if (isOpen || both.some((each) => each.readyState !== "open")) return;
      isOpen = true;
      events.onOpen();
    };
  }

  return {
    send(lane, frame) {
      if (channels[lane].readyState !== "open" || !queue.admits(lane, frame.length)) return false;
      if (lane === "replication" && isBacklogged()) return false;
      // A bare header is the link's heartbeat or acknowledgement, which must not wait.
      if (frame.length <= frameHeaderBytes) write(lane, frame);
      else queue.push(frame.length, () => write(lane, frame), lane);
      return true;
    },
    bufferedBytes: queue.bufferedBytes,
    close() {
      queue.flush();
      for (const channel of both) {
        channel.onopen = null;
        channel.onclose = null;
        channel.onerror = null;
        channel.onmessage = null;
      }
    },
  };
}
