import { everySiteWrites } from "../../protocol/deciders";
import type { ReportOp } from "../../protocol/report";
import type { TraceEvent } from "../../protocol/trace";
import { type Arrival, isRead } from "../outcomes";

type Served = Pick<ReportOp, "epoch" | "servedBy">;

/** Two acknowledgements that prove overlapping primaries. */
type SplitBrain<Op> = {
  /** The first acknowledgement of the newer epoch. */
  readonly newer: Op;
  /** The last one of the older epoch, later than the other by `ms`. */
  readonly older: Op;
  readonly ms: number;
};

/**
 * How long two primaries acknowledged writes at once: from a newer epoch's first acknowledgement to an older one's
 * last. 0 if they never overlapped, or if every site accepts writes.
 */
export function splitBrainMs(events: readonly TraceEvent[], ops: readonly ReportOp[]): number {
  // Where one site acknowledged every write there was no split brain.
  const servers = new Set<string | null>();
  for (const op of ops) if (op.status === "ok" && !isRead(op.f)) servers.add(op.servedBy);
  if (servers.size < 2) return 0;
  return splitBrainOf(acknowledgements(events, ops))?.ms ?? 0;
}

/** A write in a primary-replica cluster, and when the primary acknowledged it. */
export type Acknowledgement<Op = ReportOp> = { readonly op: Op; readonly atMs: number };

/** All acknowledgements from epochs with a single primary. */
export function acknowledgements(
  events: readonly TraceEvent[],
  ops: readonly ReportOp[],
): readonly Acknowledgement[] {
  const isMultiWriter = multiWriterEpochs(events);
  const sentMs = replyTimesOf(events);
  const acceptedMs = appendTimesOf(events);
  const promotions = events.filter((event) => event.kind === "role").filter(({ role }) => role === "primary");
  /** A new primary answers a retry from its log without appending it, but not before its promotion. */
  const earliestMs = ({ servedBy, epoch, callMs }: ReportOp) =>
    Math.max(callMs, promotions.find((each) => each.site === servedBy && each.epoch === epoch)?.atMs ?? 0);
  return ops.flatMap((op) => {
    if (op.status !== "ok" || isRead(op.f) || isMultiWriter(op.epoch ?? 0)) return [];
    const name = `${op.servedBy} ${op.id}`;
    const atMs =
      sentMs.get(name) ?? (op.site === op.servedBy ? op.retMs : (acceptedMs.get(name) ?? earliestMs(op)));
    return atMs === null ? [] : [{ op, atMs }];
  });
}

/**
 * The longest overlap between two primaries, or null. Without a coordinator two may share an epoch; the one that
 * began acknowledging later then counts as newer.
 */
export function splitBrainOf<Op extends Served>(
  acked: readonly Acknowledgement<Op>[],
): SplitBrain<Op> | null {
  const tenures = new Map<string, { first: Acknowledgement<Op>; last: Acknowledgement<Op> }>();
  for (const ack of acked) {
    const name = `${ack.op.epoch} ${ack.op.servedBy}`;
    const { first, last } = tenures.get(name) ?? { first: ack, last: ack };
    tenures.set(name, {
      first: ack.atMs < first.atMs ? ack : first,
      last: ack.atMs > last.atMs ? ack : last,
    });
  }
  let worst: SplitBrain<Op> | null = null;
  for (const { first: newer } of tenures.values()) {
    for (const { first, last: older } of tenures.values()) {
      // Ignore two tenures of one site: it may repeat a reply from the first during the second.
      if (older.op.servedBy === newer.op.servedBy) continue;
      const ms = older.atMs - newer.atMs;
      if (isOlder(first, newer) && ms > (worst?.ms ?? 0)) worst = { newer: newer.op, older: older.op, ms };
    }
  }
  return worst;
}

function isOlder(a: Acknowledgement<Served>, b: Acknowledgement<Served>): boolean {
  const [mine, other] = [a.op.epoch ?? 0, b.op.epoch ?? 0];
  if (mine !== other || a.atMs !== b.atMs) return mine < other || (mine === other && a.atMs < b.atMs);
  return (a.op.servedBy ?? "") < (b.op.servedBy ?? "");
}

/**
 * When each write was appended: a lower bound on its acknowledgement, even if it was first sent to an earlier
 * primary.
 */
function appendTimesOf(events: readonly TraceEvent[]): ReadonlyMap<string, number> {
  const appends = events.filter((event): event is Arrival => event.kind === "append");
  return new Map(appends.map(({ site, op, atMs }) => [`${site} ${op}`, atMs]));
}

/** When each reply was sent. Incomplete, because a busy site traces no messages. */
function replyTimesOf(events: readonly TraceEvent[]): ReadonlyMap<string, number> {
  const sent = new Map<string, number>();
  for (const event of events) {
    if (event.kind !== "send" || !isAnswer(event.msg)) continue;
    const name = `${event.from} ${event.msg.slice(event.msg.indexOf(" ") + 1)}`;
    // A retried request gets the same answer again: the first one is the acknowledgement.
    if (!sent.has(name)) sent.set(name, event.atMs);
  }
  return sent;
}

/** True for a reply to a client or to a forwarding site. */
function isAnswer(msg: string): boolean {
  return msg.startsWith("reply ") || msg.startsWith("forward-reply ");
}

/** Decides by epoch, not time: an active-active site that missed a reconfiguration is not a rival primary. */
function multiWriterEpochs(events: readonly TraceEvent[]): (epoch: number) => boolean {
  const views = events.filter((event) => event.kind === "view");
  return (epoch) => everySiteWrites(views.findLast((view) => view.epoch <= epoch)?.mode ?? "single");
}
