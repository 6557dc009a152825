import { messageBytes } from "../../kernel/json";
import type { NodeId, SiteId } from "../../protocol/ids";
import type { CausalStamp, SiteMessage } from "../../protocol/site/message";
import type { TraceBody, TraceEvent } from "../../protocol/trace";
import { receiveHlc, sendHlc, zeroHlc } from "../clock/hlc";
import { emptyVector } from "../clock/vector";
import type { Timing } from "../net/timing";
import { changesData, isCompletion } from "../trace/outcomes";
import { isElectionMessage, maxDetailedSites } from "../trace/summaries/summarise";
import { createShipping, type Shipping, type ShippingOptions } from "./shipping";

/** Records one site's trace and ships it to the server. */
export type Recorder = Pick<Shipping, "stored" | "flush" | "close"> & {
  readonly record: (body: TraceBody) => void;
  /** Link events are recorded up to a rate; above it they are only counted. */
  readonly sent: (to: SiteId, message: SiteMessage) => void;
  readonly received: (from: SiteId, message: SiteMessage, stamp: CausalStamp) => void;
  readonly dropped: (from: NodeId, to: NodeId, why: string, size: number) => void;
  /** The trace's current causal stamp, attached to every message. */
  readonly stamp: () => CausalStamp;
  /** The number of the last event that changed the site's data. */
  readonly lastChangeE: () => number;
};

type RecorderOptions = Omit<ShippingOptions, "onTick"> & {
  readonly site: SiteId;
  /** The site's index in the pod. */
  readonly index: number;
  /** The first event number: one past the last that the server or `unsent` has for this site. */
  readonly firstE: number;
  /** The observer's clock and its error bound, and the site's own (skewed) wall clock. */
  readonly time: () => { readonly atMs: number; readonly errMs: number; readonly wallMs: number };
  /** Tells the server that `e` is the last event up to `atMs`. */
  readonly mark?: (e: number, atMs: number) => void;
  /**
   * Called for each recorded event. Its `vc` is empty, because only the server can map `row` indexes to site names.
   */
  readonly onEvent: (event: TraceEvent, row: string) => void;
  /** An event was dropped by the link-event rate limit or because the backlog is full. */
  readonly onSkipped: (name: "TRACE_RATE" | "TRACE_FULL") => void;
};

const linkEventsPerSec = 40;
const linkEventsBurst = 120;

/**
 * Creates the recorder for one incarnation. Only retained events are numbered, so there are no gaps. Events dropped
 * by a full backlog are counted and reported in a note.
 */
export function createRecorder(options: RecorderOptions): Recorder {
  const { site, index, timing } = options;
  let e = options.firstE - 1;
  /** The vector clock, by pod index. */
  const row = [...new Array<number>(index).fill(0), e];
  let rowText: string | null = null;
  let hlc = zeroHlc;
  let unrecorded = 0;
  let lastChangeE = 0;
  const allowLinkEvent = createRateLimiter(timing);
  // The vector clock grows to the size of the pod with the first messages.
  const isLargePod = () => row.length > maxDetailedSites;
  const shipping = createShipping({ ...options, onTick: () => options.mark?.(e, time().atMs) }, isLargePod);

  /** Rounded to 0.01 ms. Further digits are noise and compress badly. */
  function time(): ReturnType<RecorderOptions["time"]> {
    const { atMs, errMs, wallMs } = options.time();
    return { atMs: roundMs(atMs), errMs: roundMs(errMs), wallMs: roundMs(wallMs) };
  }

  function record(body: TraceBody): void {
    if (body.kind === "persist" && isLargePod()) return;
    if (shipping.isFull()) {
      unrecorded += 1;
      options.onSkipped("TRACE_FULL");
      return;
    }
    if (unrecorded > 0) {
      const text = `${unrecorded} events of this site were not recorded: its upload backlog was full.`;
      unrecorded = 0;
      append({ kind: "note", text });
    }
    append(body);
  }

  function append(body: TraceBody): void {
    const { atMs, errMs, wallMs } = time();
    e += 1;
    row[index] = e;
    if (changesData(body)) lastChangeE = e;
    hlc = sendHlc(hlc, wallMs);
    // A write's own `wallMs` takes the place of the observer's.
    const event: TraceEvent = {
      site,
      e,
      vc: emptyVector,
      atMs,
      errMs,
      wallMs,
      hlc: [hlc.l, hlc.c],
      ...body,
    };
    rowText ??= String(row);
    shipping.add(event, rowText);
    options.onEvent(event, rowText);
    if (isCompletion(event) && event.id.startsWith(`${site}.`)) shipping.shipSoon();
    // A change of role decides which writes are lost, and the next heartbeat is about to announce it.
    if (event.kind === "role") shipping.shipUrgent();
  }

  function linkEvent(
    kind: "send" | "recv" | "drop",
    from: NodeId,
    to: NodeId,
    msg: string,
    size: () => number,
  ) {
    if (kind !== "drop" && isLargePod() && !isElectionMessage(msg)) return;
    // No metric depends on link events, so they must not crowd writes out of the backlog.
    if (!shipping.isBehind() && allowLinkEvent()) record({ kind, from, to, msg, size: size() });
    else options.onSkipped("TRACE_RATE");
  }

  /** Merges a remote stamp, except for this site's own counter. */
  function witness(stamp: CausalStamp): void {
    stamp.row?.forEach((count, other) => {
      if (other !== index) row[other] = Math.max(row[other] ?? 0, count);
    });
    rowText = null;
    hlc = receiveHlc(hlc, stamp.hlc, time().wallMs);
  }

  return {
    record,
    sent: (to, message) => linkEvent("send", site, to, message.type, () => messageBytes(message)),
    received: (from, message, stamp) => {
      witness(stamp);
      linkEvent("recv", from, site, message.type, () => messageBytes(message));
    },
    dropped: (from, to, why, size) => linkEvent("drop", from, to, why, () => size),
    stamp: () => ({ row: [...row], hlc }),
    lastChangeE: () => lastChangeE,
    stored: shipping.stored,
    flush: shipping.flush,
    close: shipping.close,
  };
}

function roundMs(ms: number): number {
  return Math.round(ms * 100) / 100;
}

/**
 * A token bucket for link events. Fractional refills of an empty bucket are discarded, so sustained overload records
 * nothing until it pauses: a sparse sample of messages would be of no use.
 */
function createRateLimiter(timing: Timing): () => boolean {
  let tokens = linkEventsBurst;
  let filledAt = timing.now();
  return () => {
    const now = timing.now();
    const filled = Math.min(linkEventsBurst, tokens + ((now - filledAt) * linkEventsPerSec) / 1000);
    filledAt = now;
    if (filled < 1) return false;
    tokens = filled - 1;
    return true;
  };
}
