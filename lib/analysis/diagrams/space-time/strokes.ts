import type { EventOf } from "../../../cluster/trace/outcomes";
import { minBy, prefixLength } from "../../../kernel/lists";
import type { TraceEvent } from "../../../protocol/trace";
import type { Vector } from "../../../protocol/vector";

/** One message, drawn as a line between two timelines. */
export type Stroke = {
  readonly from: string;
  readonly to: string;
  readonly msg: string;
  readonly sentMs: number;
  /** The sender's event counter. */
  readonly sentE: number;
  /** The sender's vector clock. */
  readonly seen: Vector;
  /** Null if the message is in flight or was dropped. */
  arrival: { readonly atMs: number; readonly e: number; readonly seen: Vector } | null;
  isDropped: boolean;
};

/** Pairs send and receive events. */
export type Strokes = {
  readonly add: (event: TraceEvent) => void;
  /** The messages in flight at any time in the range, in send order. */
  readonly between: (fromMs: number, toMs: number) => readonly Stroke[];
};

type LinkEvent = EventOf<"send" | "recv" | "drop" | "duplicate">;

/** One direction between two nodes. */
type Link = {
  readonly inFlight: Stroke[];
  /** The latency of the last delivered message. */
  tookMs: number;
  /** The latest send time of any delivered message. */
  latestMs: number;
};

/** A message is presumed lost once one sent this much later has arrived. */
const overtakenMs = 1_000;
/** Per link. Bounded because messages lost in a crash never arrive. */
const maxInFlight = 200;

/** Expects events in time order. */
export function createStrokes(): Strokes {
  /** In send order. */
  const all: Stroke[] = [];
  const links = new Map<string, Link>();
  /** Each node's latest vector clock. */
  const seenBy = new Map<string, Vector>();
  let longestMs = 0;

  function linkOf({ from, to }: LinkEvent): Link {
    const link = links.get(`${from} ${to}`) ?? { inFlight: [], tookMs: 0, latestMs: -Infinity };
    links.set(`${from} ${to}`, link);
    return link;
  }

  /**
   * Matches a receive to its send by the sender's entry in the receiver's vector clock. If that entry had already
   * advanced through other nodes, picks the send that best fits the link's last latency. There may be no match: live
   * traces omit drops on cut links, and skip messages under load.
   */
  function matchSend(
    { from, site, vc, atMs }: LinkEvent,
    candidates: readonly Stroke[],
    link: Link,
  ): Stroke | undefined {
    const knownE = vc[from] ?? 0;
    const exact = candidates.find(({ sentE }) => sentE === knownE);
    if (exact !== undefined || knownE > (seenBy.get(site)?.[from] ?? 0)) return exact;
    const earlier = candidates.filter(
      ({ sentE, sentMs }) => sentE < knownE && sentMs > link.latestMs - overtakenMs,
    );
    return minBy(earlier, ({ sentMs }) => Math.abs(atMs - sentMs - link.tookMs));
  }

  function send(event: LinkEvent): void {
    const { from, to, msg, atMs, e, vc } = event;
    const stroke = { from, to, msg, sentMs: atMs, sentE: e, seen: vc, arrival: null, isDropped: false };
    const { inFlight } = linkOf(event);
    inFlight.push(stroke);
    if (inFlight.length > maxInFlight) inFlight.shift();
    all.push(stroke);
  }

  function finish(event: LinkEvent): void {
    const link = linkOf(event);
    const candidates = link.inFlight.filter(({ msg }) => msg === event.msg);
    const stroke =
      event.kind === "recv"
        ? matchSend(event, candidates, link)
        : (candidates.find(({ sentMs }) => sentMs === event.atMs) ?? candidates[0]);
    if (stroke === undefined) return;
    link.inFlight.splice(link.inFlight.indexOf(stroke), 1);
    longestMs = Math.max(longestMs, event.atMs - stroke.sentMs);
    stroke.isDropped = event.kind === "drop";
    if (stroke.isDropped) return;
    stroke.arrival = { atMs: event.atMs, e: event.e, seen: event.vc };
    link.tookMs = event.atMs - stroke.sentMs;
    link.latestMs = Math.max(link.latestMs, stroke.sentMs);
  }

  return {
    add(event) {
      if (event.kind === "send") send(event);
      else if (event.kind === "recv" || event.kind === "drop") finish(event);
      seenBy.set(event.site, event.vc);
    },
    between(fromMs, toMs) {
      const first = firstFrom(all, fromMs - longestMs);
      const end = firstFrom(all, toMs);
      return all
        .slice(first, end)
        .filter(({ sentMs, arrival }) => sentMs >= fromMs || (arrival !== null && arrival.atMs >= fromMs));
    },
  };
}

/** The index of the first message sent at or after `atMs`. */
export function firstFrom(strokes: readonly Pick<Stroke, "sentMs">[], atMs: number): number {
  return prefixLength(strokes, ({ sentMs }) => sentMs < atMs);
}
