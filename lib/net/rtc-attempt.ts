import { unreachable } from "../kernel/assert";
import type { Signal } from "../protocol/lab/wire";
import { limits } from "../protocol/limits";
import type { Lane } from "./link";
import type { Timing } from "./timing";

/** What one try at a peer connection tells its owner. `onDead` comes at most once and ends it. */
export type AttemptEvents = {
  readonly onSignal: (signal: Signal) => void;
  readonly onOpen: () => void;
  readonly onDead: (why: string) => void;
  readonly onFrame: (bytes: Uint8Array) => void;
  readonly onDrain: () => void;
};

/** One numbered try: one `RTCPeerConnection` with its two channels, from offer to death. */
export type Attempt = Pick<Channels, "send" | "bufferedBytes"> & {
  readonly number: number;
  /** Starts the exchange, at the initiator. */
  readonly offer: () => void;
  /** Takes a signal of this attempt from the other side. */
  readonly accept: (signal: Exclude<Signal, { type: "want" }>) => void;
  /** Sends every signal of this attempt again: the other side was not there yet. */
  readonly repeat: () => void;
  readonly isAnswered: () => boolean;
  /** Whether the chosen pair of candidates goes through a TURN server. */
  readonly isThroughTurn: () => Promise<boolean>;
  readonly close: () => void;
};

/**
 * A description waits for this machine's candidates up to the one that the lab's STUN responder sees, and no longer than
 * this. What stands in it needs no message of its own: a tab that meets a whole class handles a quarter as many.
 */
const gatherMs = 60;

/** Wraps a fresh peer connection. */
export function createAttempt(
  number: number,
  pc: RTCPeerConnection,
  after: Timing["after"],
  events: AttemptEvents,
): Attempt {
  const { onOpen, onFrame, onDrain } = events;
  const channels = openChannels(pc, { onOpen, onDead: die, onFrame, onDrain });
  const remote = createRemote(pc, () => isClosed);
  const sent: Signal[] = [];
  let enoughFound = () => {};
  const gathered = new Promise<void>((resolve) => {
    enoughFound = resolve;
  });
  let isSaid = false;
  let isClosed = false;

  function say(signal: Signal): void {
    if (isClosed) return;
    sent.push(signal);
    events.onSignal(signal);
  }

  function die(why: string): void {
    if (isClosed) return;
    close();
    events.onDead(why);
  }

  function close(): void {
    isClosed = true;
    pc.onicecandidate = null;
    pc.onconnectionstatechange = null;
    channels.mute();
    pc.close();
  }

  async function sayDescription(type: "offer" | "answer"): Promise<void> {
    await pc.setLocalDescription();
    const cancel = after(gatherMs, enoughFound);
    await gathered;
    cancel();
    const sdp = pc.localDescription?.sdp;
    if (sdp === undefined) return;
    say({ type, attempt: number, sdp });
    isSaid = true;
  }

  /** The browser's refusals end the attempt, not the page. */
  function untilRefused(work: Promise<void>): void {
    work.catch((error: unknown) => die(`the browser reported a WebRTC error: ${String(error)}`));
  }

  pc.onicecandidate = ({ candidate }) => {
    if (candidate === null || candidate.type === "srflx") enoughFound();
    // What was found before the description has gone out stands in it.
    if (!isSaid || candidate === null || candidate.candidate === "") return;
    const { candidate: text, sdpMid, sdpMLineIndex } = candidate;
    say({ type: "candidate", attempt: number, candidate: text, sdpMid, sdpMLineIndex });
  };
  pc.onconnectionstatechange = () => {
    if (pc.connectionState === "failed") die("the direct connection failed");
  };

  return {
    number,
    offer: () => untilRefused(sayDescription("offer")),
    accept(signal) {
      const answers = signal.type === "offer" && !remote.isDescribed();
      untilRefused(remote.accept(signal).then(() => (answers ? sayDescription("answer") : undefined)));
    },
    repeat() {
      for (const signal of sent) events.onSignal(signal);
    },
    isAnswered: remote.isDescribed,
    send: (lane, frame) => !isClosed && channels.send(lane, frame),
    bufferedBytes: channels.bufferedBytes,
    isThroughTurn: () => isThroughTurn(pc),
    close,
  };
}

/** What is read of the entries of `getStats`. */
type StatsEntry = {
  readonly id: string;
  readonly selectedCandidatePairId?: string;
  readonly localCandidateId?: string;
  readonly remoteCandidateId?: string;
  readonly candidateType?: string;
};

/** Whether the pair of candidates in use goes through a TURN server; what cannot be read counts as direct. */
async function isThroughTurn(pc: RTCPeerConnection): Promise<boolean> {
  // Statistics take the browser some milliseconds, just while it builds the other paths. Few labs have TURN at all.
  const candidates = `${pc.localDescription?.sdp}${pc.remoteDescription?.sdp}`;
  if (!candidates.includes(" typ relay")) return false;
  const stats = await pc.getStats().catch(() => null);
  const byId = new Map<string, StatsEntry>();
  stats?.forEach((entry: StatsEntry) => {
    byId.set(entry.id, entry);
  });
  const transport = [...byId.values()].find((entry) => entry.selectedCandidatePairId !== undefined);
  const pair = byId.get(transport?.selectedCandidatePairId ?? "");
  const ends = [pair?.localCandidateId, pair?.remoteCandidateId];
  return ends.some((id) => byId.get(id ?? "")?.candidateType === "relay");
}

/** Candidates kept until the description they belong to has arrived. */
const earlyCandidates = 64;

/** What the other side has said of itself in one attempt. */
type Remote = {
  /** Takes its description, once, and its candidates; rejects where the browser refuses. */
  readonly accept: (signal: Exclude<Signal, { type: "want" }>) => Promise<void>;
  /** Its description has come; a repeated one is not taken twice. */
  readonly isDescribed: () => boolean;
};

function createRemote(pc: RTCPeerConnection, isClosed: () => boolean): Remote {
  let isDescribed = false;
  let isSet = false;
  let early: RTCIceCandidateInit[] = [];

  async function setDescription(type: "offer" | "answer", sdp: string): Promise<void> {
    if (isDescribed) return;
    isDescribed = true;
    await pc.setRemoteDescription({ type, sdp });
    isSet = true;
    const waiting = early;
    early = [];
    for (const candidate of waiting) await add(candidate);
  }

  /** A candidate that this browser cannot use is no loss: others follow, or the watchdog ends the attempt. */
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
          else if (early.length < earlyCandidates) early.push(init);
          return;
        }
        default:
          unreachable(signal);
      }
    },
    isDescribed: () => isDescribed,
  };
}

/** A channel that has drained to this asks for more. */
const lowWaterBytes = limits.linkQueueBytes / 4;

/** The two channels of one peer connection, one a lane. */
type Channels = {
  /** False when the channel cannot take it now; `onDrain` follows. */
  readonly send: (lane: Lane, frame: Uint8Array<ArrayBuffer>) => boolean;
  readonly bufferedBytes: () => number;
  /** No event of theirs is told any more. */
  readonly mute: () => void;
};

/** Opens them on a fresh connection. They are negotiated by number, so that no side waits to hear of them. */
function openChannels(
  pc: RTCPeerConnection,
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
  let isOpen = false;

  for (const channel of both) {
    channel.binaryType = "arraybuffer";
    channel.bufferedAmountLowThreshold = lowWaterBytes;
    channel.onbufferedamountlow = events.onDrain;
    channel.onclose = () => events.onDead("the direct connection was closed");
    channel.onerror = () => events.onDead("the direct connection reported an error");
    channel.onmessage = ({ data }) => {
      // Text is no frame: an empty one is, and is counted where frames are read.
      events.onFrame(data instanceof ArrayBuffer ? new Uint8Array(data) : new Uint8Array(0));
    };
    channel.onopen = () => {
      if (isOpen || both.some((each) => each.readyState !== "open")) return;
      isOpen = true;
      events.onOpen();
    };
  }

  return {
    send(lane, frame) {
      const channel = channels[lane];
      const isFull = channel.bufferedAmount + frame.length > limits.linkQueueBytes;
      if (isFull || channel.readyState !== "open") return false;
      try {
        channel.send(frame);
        return true;
      } catch {
        // The channel began to close, or its queue is full: the same as not taking it.
        return false;
      }
    },
    bufferedBytes: () => channels.stream.bufferedAmount + channels.replication.bufferedAmount,
    mute() {
      for (const channel of both) {
        channel.onopen = null;
        channel.onclose = null;
        channel.onerror = null;
        channel.onmessage = null;
        channel.onbufferedamountlow = null;
      }
    },
  };
}
