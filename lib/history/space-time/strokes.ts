import type { TraceEvent } from "../../protocol/trace";
import type { Vector } from "../../protocol/vector";
import type { EventOf } from "../outcomes";

/** One message between two lines of time. */
export type Stroke = {
  readonly from: string;
  readonly to: string;
  readonly msg: string;
  readonly sentMs: number;
  /** The sender's own count of events. */
  readonly sentE: number;
  /** What the sender had seen by then. */
  readonly seen: Vector;
  /** Null for as long as it is under way, and for ever where it was dropped. */
  arrival: { readonly atMs: number; readonly e: number; readonly seen: Vector } | null;
  isDropped: boolean;
};

/** Finds for each arrival the message that was sent. */
type Strokes = {
  readonly add: (event: TraceEvent) => void;
  /** Everything under way at some time from `fromMs` to `toMs`, in the order in which it was sent. */
  readonly between: (fromMs: number, toMs: number) => readonly Stroke[];
};

type LinkEvent = EventOf<"send" | "recv" | "drop" | "duplicate">;

/** One direction between two nodes. */
type Link = {
  readonly awaited: Stroke[];
  /** How long the last message took that arrived. */
  tookMs: number;
  /** When the latest was sent that has arrived. */
  latestMs: number;
};

/** A message is given up once one has arrived that was sent so much later. */
const overtakenMs = 1_000;
/** Messages of one link that are waited for; what a crash swallowed never arrives. */
const awaitedMost = 200;

/** Starts before the first event; events come in the order of their times. */
export function createStrokes(): Strokes {
  /** By when they were sent. */
  const all: Stroke[] = [];
  const links = new Map<string, Link>();
  /** What each node had seen at its last event. */
  const seenBy = new Map<string, Vector>();
  let longestMs = 0;

  function linkOf({ from, to }: LinkEvent): Link {
    const link = links.get(`${from} ${to}`) ?? { awaited: [], tookMs: 0, latestMs: -Infinity };
    links.set(`${from} ${to}`, link);
    return link;
  }

  /**
   * Which message has arrived: the one of the sender's count of events in the receiver's vector clock. Where other
   * nodes had told more of the sender already, the one that took about as long as the last on this link. A live trace
   * says nothing of what a cut swallowed and leaves messages out in a rush, so it may well be none of them.
   */
  function arrived(
    { from, site, vc, atMs }: LinkEvent,
    alike: readonly Stroke[],
    link: Link,
  ): Stroke | undefined {
    const knownE = vc[from] ?? 0;
    const exact = alike.find(({ sentE }) => sentE === knownE);
    if (exact !== undefined || knownE > (seenBy.get(site)?.[from] ?? 0)) return exact;
    const offBy = ({ sentMs }: Stroke) => Math.abs(atMs - sentMs - link.tookMs);
    return alike
      .filter(({ sentE, sentMs }) => sentE < knownE && sentMs > link.latestMs - overtakenMs)
      .reduce<Stroke | undefined>(
        (best, each) => (best && offBy(best) <= offBy(each) ? best : each),
        undefined,
      );
  }

  function send(event: LinkEvent): void {
    const { from, to, msg, atMs, e, vc } = event;
    const stroke = { from, to, msg, sentMs: atMs, sentE: e, seen: vc, arrival: null, isDropped: false };
    const { awaited } = linkOf(event);
    awaited.push(stroke);
    if (awaited.length > awaitedMost) awaited.shift();
    all.push(stroke);
  }

  function finish(event: LinkEvent): void {
    const link = linkOf(event);
    const alike = link.awaited.filter(({ msg }) => msg === event.msg);
    const stroke =
      event.kind === "recv"
        ? arrived(event, alike, link)
        : (alike.find(({ sentMs }) => sentMs === event.atMs) ?? alike[0]);
    if (stroke === undefined) return;
    link.awaited.splice(link.awaited.indexOf(stroke), 1);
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

/** The place of the first message sent at `atMs` or later. */
function firstFrom(strokes: readonly Stroke[], atMs: number): number {
  let [low, high] = [0, strokes.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((strokes[middle]?.sentMs ?? atMs) < atMs) low = middle + 1;
    else high = middle;
  }
  return low;
}
