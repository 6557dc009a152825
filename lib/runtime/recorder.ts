import { receiveHlc, sendHlc, zeroHlc } from "../clock/hlc";
import { isCompletion } from "../history/outcomes";
import { messageBytes } from "../kernel/json";
import type { Timing } from "../net/timing";
import type { NodeId, SiteId } from "../protocol/ids";
import type { CausalStamp, SiteMessage } from "../protocol/site/message";
import type { TraceBody, TraceEvent } from "../protocol/trace";
import type { Vector } from "../protocol/vector";
import { createShipping, type Shipping, type ShippingOptions } from "./shipping";

/** The observer of one site: turns what happens there into its trace, and ships it. */
export type Recorder = Pick<Shipping, "stored" | "flush" | "close"> & {
  readonly record: (body: TraceBody) => void;
  /** Link events are recorded up to a rate; above it they are only counted. */
  readonly sent: (to: SiteId, message: SiteMessage) => void;
  readonly received: (from: SiteId, message: SiteMessage, stamp: CausalStamp) => void;
  readonly dropped: (from: NodeId, to: NodeId, why: string, size: number) => void;
  /** What this trace has seen so far; travels with every message. */
  readonly stamp: () => CausalStamp;
};

type RecorderOptions = ShippingOptions & {
  readonly site: SiteId;
  /** Its place in the pod. */
  readonly index: number;
  /** Number of the first event: one more than what the server and `unsent` hold of this site. */
  readonly firstE: number;
  /** The observer's clock and its error bound, and the site's own (skewed) wall clock. */
  readonly time: () => { readonly atMs: number; readonly errMs: number; readonly wallMs: number };
  /** Called for each event as it is recorded. Its `vc` is empty: only the server knows the names that a row stands for. */
  readonly onEvent: (event: TraceEvent, row: string) => void;
  /** An event was not recorded: too many link events, or nobody took the trace for too long. */
  readonly onSkipped: (name: "TRACE_RATE" | "TRACE_FULL") => void;
};

const inRow: Vector = {};
const linkEventsPerSec = 40;
const linkEventsBurst = 120;

/**
 * The recorder of one incarnation. Numbers are given only to what is kept, so they have no gaps: an
 * event that finds the backlog full is counted, and a note tells how many there were.
 */
export function createRecorder(options: RecorderOptions): Recorder {
  const { site, index, timing } = options;
  let e = options.firstE - 1;
  /** The vector clock (`protocol/clock-row.ts`). */
  const row = [...new Array<number>(index).fill(0), e];
  let rowText: string | null = null;
  let hlc = zeroHlc;
  let unrecorded = 0;
  const allowLinkEvent = createRate(timing);
  const shipping = createShipping(options);

  /** To a hundredth of a ms. Further digits are noise, and noise is what a trace cannot be packed for. */
  function time(): ReturnType<RecorderOptions["time"]> {
    const { atMs, errMs, wallMs } = options.time();
    return { atMs: rounded(atMs), errMs: rounded(errMs), wallMs: rounded(wallMs) };
  }

  function record(body: TraceBody): void {
    if (shipping.isFull()) {
      unrecorded += 1;
      options.onSkipped("TRACE_FULL");
      return;
    }
    if (unrecorded > 0) {
      const text = `${unrecorded} events of this site were not recorded: nobody took its trace.`;
      unrecorded = 0;
      keep({ kind: "note", text });
    }
    keep(body);
  }

  function keep(body: TraceBody): void {
    const { atMs, errMs, wallMs } = time();
    e += 1;
    row[index] = e;
    hlc = sendHlc(hlc, wallMs);
    // A write's own `wallMs` takes the place of the observer's.
    const event: TraceEvent = {
      site,
      e,
      vc: inRow,
      atMs,
      errMs,
      wallMs,
      hlc: [hlc.l, hlc.c],
      ...body,
    };
    rowText ??= String(row);
    shipping.add(event, rowText);
    options.onEvent(event, rowText);
    if (isCompletion(event) && event.id.startsWith(`${site}.`)) shipping.hurry();
  }

  function linkEvent(
    kind: "send" | "recv" | "drop",
    from: NodeId,
    to: NodeId,
    msg: string,
    size: () => number,
  ) {
    // No figure depends on link events, so they must not crowd the record of writes out of the backlog.
    if (!shipping.isBehind() && allowLinkEvent()) record({ kind, from, to, msg, size: size() });
    else options.onSkipped("TRACE_RATE");
  }

  /** Nobody else may move this site's own counter. */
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
    stamp: () => ({ vc: inRow, row: [...row], hlc }),
    stored: shipping.stored,
    flush: shipping.flush,
    close: shipping.close,
  };
}

function rounded(ms: number): number {
  return Math.round(ms * 100) / 100;
}

/**
 * A token bucket: true while link events come slower than the rate. Above it there is none at all, since a few out of
 * many messages tell no story: only a pause fills the bucket again.
 */
function createRate(timing: Timing): () => boolean {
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
