import { faultsAfter } from "../../faults/holding";
import { type Side, sidesOf } from "../../faults/sides";
import { everySiteWrites } from "../../protocol/deciders";
import { type FaultState, noFaults, slowedMsOf } from "../../protocol/faults";
import type { SiteId } from "../../protocol/ids";
import type { ReportOp } from "../../protocol/report";
import type { TraceEvent } from "../../protocol/trace";
import type { City } from "../../scenario/cities";
import { type Arrival, isRead, siteOf } from "../outcomes";
import type { Write } from "../writes/write";

/** What one side of a cut network saved while it was cut. */
export type SideSaved = Side & {
  readonly saved: number;
  /** When the last of them was saved; null where none was. */
  readonly lastMs: number | null;
};

/** One time in which the network was cut; `healedMs` is null while it is. */
export type Cut = {
  readonly sinceMs: number;
  readonly healedMs: number | null;
  readonly sides: readonly SideSaved[];
};

/** Follows the faults of a pod, and who saves what on which side of them. */
export type Cuts = {
  readonly add: (event: TraceEvent) => void;
  /** A site has saved a write. */
  readonly saved: (servedBy: string, atMs: number) => void;
  /** Null while the network is whole. */
  readonly now: () => Cut | null;
  /** The cut under way, or the last one. */
  readonly latest: () => Cut | null;
  /** Every site whose clock has been ahead, and how far at most, ms. */
  readonly fast: () => ReadonlyMap<SiteId, number>;
  /** Every site whose clock has been behind. */
  readonly slow: () => ReadonlySet<SiteId>;
  /** Every site that was crashed or frozen on purpose. */
  readonly gone: () => readonly SiteId[];
  /** By how much injected delays may lengthen an answer now, in ms. */
  readonly slowedMs: () => number;
};

type Saved = { readonly count: number; readonly lastMs: number };

/** Begins with a whole network between `cities`. */
export function createCuts(cities: readonly City[]): Cuts {
  const ids = cities.map(({ id }) => id);
  let faults: FaultState = noFaults;
  let isCut = false;
  let sinceMs: number | null = null;
  let healedMs: number | null = null;
  const fast = new Map<SiteId, number>();
  const slow = new Set<SiteId>();
  const gone = new Set<SiteId>();
  let sides: readonly Side[] = [];
  let savedAt = new Map<string, Saved>();

  function follow(next: FaultState, atMs: number): void {
    faults = next;
    for (const { site, condition } of faults.sites) {
      if (condition.skewMs > 0) fast.set(site, Math.max(condition.skewMs, fast.get(site) ?? 0));
      if (condition.skewMs < 0) slow.add(site);
      if (condition.paused) gone.add(site);
    }
    const after = sidesOf(faults, cities);
    const wasCut = isCut;
    isCut = after.length > 0;
    if (isCut) sides = after;
    if (isCut === wasCut) return;
    healedMs = isCut ? null : atMs;
    if (!isCut) return;
    sinceMs = atMs;
    savedAt = new Map();
  }

  function savedBy(side: Side): SideSaved {
    const each = side.sites.flatMap((site) => savedAt.get(site) ?? []);
    const lastMs = each.length === 0 ? null : Math.max(...each.map((saved) => saved.lastMs));
    return { ...side, saved: each.reduce((sum, { count }) => sum + count, 0), lastMs };
  }

  const latest = () => (sinceMs === null ? null : { sinceMs, healedMs, sides: sides.map(savedBy) });
  return {
    add(event) {
      if (event.kind !== "fault") return;
      const crashed = event.verb === "crash" && event.cause !== "accident" ? siteOf(event.fields) : null;
      for (const id of ids) if (id === crashed) gone.add(id);
      follow(faultsAfter(faults, event, ids), event.atMs);
    },
    saved(servedBy, atMs) {
      // By its time, not by its turn: live, a site's trace comes up to a second after the faults.
      if (sinceMs === null || atMs < sinceMs || (healedMs !== null && atMs >= healedMs)) return;
      const { count, lastMs } = savedAt.get(servedBy) ?? { count: 0, lastMs: atMs };
      savedAt.set(servedBy, { count: count + 1, lastMs: Math.max(lastMs, atMs) });
    },
    now: () => (isCut ? latest() : null),
    latest,
    fast: () => fast,
    slow: () => slow,
    gone: () => [...gone],
    slowedMs: () => slowedMsOf(faults),
  };
}

/** The side that a site is on. */
export function sideOf<On extends Side>(
  cut: { readonly sides: readonly On[] } | null,
  site: string,
): On | undefined {
  return cut?.sides.find(({ sites }) => sites.includes(site as SiteId));
}

type Made = Pick<Write, "author" | "atMs">;

/** Whether a cut lay between two writes: they were made on different sides, and neither both before it nor both after. */
export function keptApart(cut: Cut | null, a: Made, b: Made): boolean {
  const [here, there] = [sideOf(cut, a.author ?? ""), sideOf(cut, b.author ?? "")];
  if (cut === null || here === undefined || there === undefined || here === there) return false;
  return Math.max(a.atMs, b.atMs) >= cut.sinceMs && Math.min(a.atMs, b.atMs) < (cut.healedMs ?? Infinity);
}

/** Two acknowledgements that one primary at a time could not have given. */
type SplitBrain = {
  /** The first acknowledgement of the newer epoch. */
  readonly newer: ReportOp;
  /** The last one of the older epoch, later than the other by `ms`. */
  readonly older: ReportOp;
  readonly ms: number;
};

/**
 * From the first acknowledgement of a newer epoch to the last of an older one, 0 if that is never
 * negative: how long two primaries acknowledged writes at once. Where every site is a primary there
 * is nothing to split.
 */
export function splitBrainMs(events: readonly TraceEvent[], ops: readonly ReportOp[]): number {
  // Where one site acknowledged every write there was no split brain.
  const servers = new Set<string | null>();
  for (const op of ops) if (op.status === "ok" && !isRead(op.f)) servers.add(op.servedBy);
  if (servers.size < 2) return 0;
  return splitBrainOf(acknowledgements(events, ops))?.ms ?? 0;
}

/** A write of a one-writer cluster, and when its primary acknowledged it. */
export type Acknowledgement = { readonly op: ReportOp; readonly atMs: number };

/** Every acknowledgement that a single primary gave. */
export function acknowledgements(
  events: readonly TraceEvent[],
  ops: readonly ReportOp[],
): readonly Acknowledgement[] {
  const manyWriters = manyWriterEpochs(events);
  const sentMs = answersOf(events);
  const acceptedMs = acceptancesOf(events);
  return ops.flatMap((op) => {
    if (op.status !== "ok" || isRead(op.f) || manyWriters(op.epoch ?? 0)) return [];
    const name = `${op.servedBy} ${op.id}`;
    const atMs =
      sentMs.get(name) ?? (op.site === op.servedBy ? op.retMs : (acceptedMs.get(name) ?? op.callMs));
    return atMs === null ? [] : [{ op, atMs }];
  });
}

/**
 * The longest time for which two reigns acknowledged at once; null if never. Where sites decide among
 * themselves two of them can reign in one epoch: then the newer is the one that acknowledged first later.
 */
export function splitBrainOf(acked: readonly Acknowledgement[]): SplitBrain | null {
  const reigns = new Map<string, { first: Acknowledgement; last: Acknowledgement }>();
  for (const ack of acked) {
    const name = `${ack.op.epoch} ${ack.op.servedBy}`;
    const { first, last } = reigns.get(name) ?? { first: ack, last: ack };
    reigns.set(name, {
      first: ack.atMs < first.atMs ? ack : first,
      last: ack.atMs > last.atMs ? ack : last,
    });
  }
  let worst: SplitBrain | null = null;
  for (const { first: newer } of reigns.values()) {
    for (const { first, last: older } of reigns.values()) {
      // Two reigns of one site do not count: an answer repeated in the second may be from the first.
      if (older.op.servedBy === newer.op.servedBy) continue;
      const ms = older.atMs - newer.atMs;
      if (isOlder(first, newer) && ms > (worst?.ms ?? 0)) worst = { newer: newer.op, older: older.op, ms };
    }
  }
  return worst;
}

function isOlder(a: Acknowledgement, b: Acknowledgement): boolean {
  const [mine, other] = [a.op.epoch ?? 0, b.op.epoch ?? 0];
  if (mine !== other || a.atMs !== b.atMs) return mine < other || (mine === other && a.atMs < b.atMs);
  return (a.op.servedBy ?? "") < (b.op.servedBy ?? "");
}

/** When a primary took a write in: it answered no sooner, though the write may have been asked of the one before. */
function acceptancesOf(events: readonly TraceEvent[]): ReadonlyMap<string, number> {
  const appends = events.filter((event): event is Arrival => event.kind === "append");
  return new Map(appends.map(({ site, op, atMs }) => [`${site} ${op}`, atMs]));
}

/** When a primary sent its answer off. A busy site traces no messages. */
function answersOf(events: readonly TraceEvent[]): ReadonlyMap<string, number> {
  const sent = new Map<string, number>();
  for (const event of events) {
    if (event.kind !== "send" || !isAnswer(event.msg)) continue;
    const name = `${event.from} ${event.msg.slice(event.msg.indexOf(" ") + 1)}`;
    // A retried request gets the same answer again: the first one is the acknowledgement.
    if (!sent.has(name)) sent.set(name, event.atMs);
  }
  return sent;
}

/** To a client, or to the site that forwarded its request. */
function isAnswer(msg: string): boolean {
  return msg.startsWith("reply ") || msg.startsWith("forward-reply ");
}

/** By the epoch, not the time: one of many writers that is cut off from a change of system is still no primary. */
function manyWriterEpochs(events: readonly TraceEvent[]): (epoch: number) => boolean {
  const views = events.filter((event) => event.kind === "view");
  return (epoch) => everySiteWrites(views.findLast((view) => view.epoch <= epoch)?.mode ?? "single");
}
