/**
 * Derives what each site holds from a trace. Each write is evaluated once, where it was accepted, and a site only
 * points at writes, so an `apply` costs the same in any size of cluster. Undefined means "not revealed" throughout.
 */

import { covers, mergeVectors } from "../../cluster/clock/vector";
import { lwwOrders } from "../../cluster/merge/rules/lww";
import { applyWrite } from "../../cluster/merge/typed-value";
import { type Arrival, type EventOf, isArrival } from "../../cluster/trace/outcomes";
import { jsonBytes } from "../../kernel/json";
import type { Cluster } from "../../protocol/cluster";
import { everySiteWrites } from "../../protocol/deciders";
import type { SiteId } from "../../protocol/ids";
import { type Holding, maxHeldValueBytes, maxNamedCounts, votesKey } from "../../protocol/lab/holding";
import { limits } from "../../protocol/limits";
import { noteIn } from "../../protocol/note";
import { origin, type Position } from "../../protocol/position";
import { isBackground } from "../../protocol/seat-name";
import type { TypedValue } from "../../protocol/site/replicated-op";
import type { TraceEvent } from "../../protocol/trace";
import type { Vector } from "../../protocol/vector";
import { endsProcess, faultIn, lostDiskOf } from "../history/cluster/faults";
import { recordedOperation } from "../history/operations";
import { byLwwOrder, rankedIn } from "../history/writes/lww-order";
import { hiddenAppendsIn } from "./hidden-appends";

/** Null if the key has no value, and undefined if the trace does not tell. */
type Value = TypedValue | null | undefined;

type Write = {
  readonly event: Arrival;
  /** The write before it in the log, or in its author's stream. */
  readonly previous: Write | null;
  /** The board's key after this write. Where every site writes, under last-write-wins. */
  readonly value: Value;
  /** The sum of its stream's increments so far. NaN after any other operation on the key, or a gap. */
  readonly count: number;
};

type Generation = {
  view: EventOf<"view">;
  readonly firstEpoch: number;
  /** The value and the version vector that it took from its seed. */
  initial: Value;
  base: Vector;
  /** A log's entries are in the order of their positions. */
  readonly writes: Write[];
  readonly byId: Map<string, Write>;
  readonly streams: Map<string, Write[]>;
};

type Copy = {
  readonly generation: Generation;
  /** The end of the log, if any, and the write whose value is visible. Null before the first. */
  end: Write | null | undefined;
  shown: Write | null | undefined;
  /** A write whose acknowledgement was never traced may be visible. The value is unknown until `shown` reaches it. */
  doubtLsn: number;
  seen: Vector;
  inherited?: Position | undefined;
};

const lsnOf = (write: Write | null | undefined) => write?.event.position.lsn ?? 0;
const valueAt = (write: Copy["shown"], { initial }: Generation) => (write === null ? initial : write?.value);

/** `add` must be given the indexes of `events` in order. `of` returns the same object until the holding changes. */
export function createRecordedHoldings(cluster: Cluster, events: readonly TraceEvent[]) {
  const appends = events.filter(isArrival).filter(({ kind }) => kind === "append");
  const { key = votesKey } = appends.find(({ op }) => !isBackground(op)) ?? appends[0] ?? {};
  const replicated = new Set(
    events.flatMap((event) => (event.kind === "apply" ? `${event.op} ${event.epoch}` : [])),
  );
  const hidden = hiddenAppendsIn(events);
  const isTruncated = events.some((event) => noteIn(event)?.is === "checkpoint");
  const acknowledged = new Set(
    events.flatMap((event) => (event.kind === "ok" ? `${event.id} ${event.epoch}` : [])),
  );
  const verbs = new Set(events.flatMap((event) => (event.kind === "fault" ? event.verb : [])));
  const mayHaveBacklog = verbs.has("apply") || cluster.capacity !== undefined || cluster.standby === "cold";
  // The header has only one of a reconfigured cluster's configurations, and a slow disk delays any acknowledgement.
  const { ack, rejoin }: Partial<Cluster> = verbs.has("configure") || verbs.has("disk") ? {} : cluster;
  const generations: Generation[] = [];
  const copies = new Map<string, Copy>();
  const stopped = new Map<string, "kept" | "lost">();
  const holdings = new Map<string, Holding>();

  function onView(view: EventOf<"view">): void {
    const last = generations.at(-1);
    if (last === undefined || last.view.generation !== view.generation) {
      const initial = view.seed === undefined && !isTruncated ? null : undefined;
      const firstEpoch = last === undefined ? 0 : view.epoch;
      generations.push({
        view,
        firstEpoch,
        initial,
        base: {},
        writes: [],
        byId: new Map(),
        streams: new Map(),
      });
      return;
    }
    const isNewRule = view.mode === "active-active" && view.merge !== last.view.merge;
    last.view = view;
    if (isNewRule) for (const copy of copies.values()) sync(copy, {}, cluster);
  }

  /** A partitioned site keeps its old data, so its own epoch says which generation it is in. */
  function enter(site: string, epoch: number): void {
    const generation = generations.findLast(({ firstEpoch }) => firstEpoch <= epoch);
    if (generation === undefined || generation.firstEpoch <= (copies.get(site)?.generation.firstEpoch ?? -1))
      return;
    const start = generation.initial === null || generation.view.seed === site ? null : undefined;
    copies.set(site, { generation, end: start, shown: start, doubtLsn: 0, seen: generation.base });
  }

  /** The position of a replica's next write reveals where a restart or a full sync left its log. */
  function resumedAt({ generation }: Copy, site: string, index: number): Write | null | undefined {
    const next = events.find(
      (each, i) => i > index && each.site === site && ("op" in each || "holds" in each),
    );
    const isSameLog = next !== undefined && isArrival(next) && next.epoch >= generation.firstEpoch;
    return isSameLog ? newestIn(generation, next.shadow, next.position.lsn) : undefined;
  }

  function restart(copy: Copy, site: string, index: number): void {
    const { mode } = copy.generation.view;
    // Raft shows nothing of its log until it learns again what is committed.
    if (mode === "consensus" && copy.end !== null) copy.shown = undefined;
    if (everySiteWrites(mode) && verbs.has("disk")) copy.end = undefined;
    if (mode !== "active-passive") return;
    const isDurable = ack !== undefined && ack !== "off" && !mayHaveBacklog && copy.shown === copy.end;
    copy.end = resumedAt(copy, site, index) ?? (isDurable ? copy.end : undefined);
    copy.shown = copy.end;
  }

  function onSiteEvent(copy: Copy, event: TraceEvent, index: number): void {
    const { mode } = copy.generation.view;
    const hasLog = !everySiteWrites(mode);
    const note = noteIn(event);
    if (isArrival(event)) arrive(copy, event, key, cluster);
    else if (note?.is === "full-copy" && note.seedsGeneration === undefined) sync(copy, note.holds, cluster);
    else if (event.kind === "role") {
      if (stopped.delete(event.site)) restart(copy, event.site, index);
      // A fenced primary keeps its tenure until it learns of another epoch.
      if (copy.inherited?.epoch !== event.epoch) copy.inherited = inheritedBy(event, copy.generation);
    } else if (event.kind === "discard" && hasLog) discard(copy, event, rejoin);
    if (event.kind !== "append" || !hasLog) return;
    const attempt = `${event.op} ${event.epoch}`;
    const isRaft = mode === "consensus";
    const needsReplica = isRaft || (ack === "sync" && cluster.sync.strict);
    const isHidden = hidden.has(event);
    if (!isRaft && ack === "async" && isHidden) copy.end = copy.shown;
    else if (!isRaft && (ack === "async" || ack === "off")) copy.shown = copy.end;
    else if (!isHidden && !acknowledged.has(attempt) && (!needsReplica || replicated.has(attempt)))
      copy.doubtLsn = event.position.lsn;
  }

  /** A primary that waits for replicas shows a write when it acknowledges it. */
  function onAcknowledged(id: string, epoch: number): void {
    const write = generations.findLast(({ byId }) => byId.has(id))?.byId.get(id);
    const copy = write?.event.epoch === epoch ? copies.get(write.event.site) : undefined;
    if (copy?.end?.event.epoch === epoch && lsnOf(write) > lsnOf(copy.shown)) copy.shown = write;
  }

  /** A forwarded write's `ok` is traced a network delay after the primary's reply, which not every trace has. */
  function onSend(site: string, msg: string): void {
    const [type, id = ""] = msg.split(" ");
    const append = type === "forward-reply" ? copies.get(site)?.generation.byId.get(id)?.event : undefined;
    if (append?.site === site && acknowledged.has(`${id} ${append.epoch}`)) onAcknowledged(id, append.epoch);
  }

  function onFullCopy(site: string, holds: Vector, begins: number | undefined): void {
    const generation = generations.at(-1);
    const before = copies.get(site);
    if (generation === undefined) return;
    if (before !== undefined && begins === generation.view.generation)
      generation.initial = everySiteWrites(before.generation.view.mode)
        ? mergedValueOf(before)
        : valueAt(before.end, before.generation);
    if (begins !== undefined) generation.base = holds;
    enter(site, generation.firstEpoch);
  }

  return {
    add(event: TraceEvent, index: number): void {
      const fault = faultIn(event);
      if (fault?.site && endsProcess(fault) && stopped.get(fault.site) !== "lost")
        stopped.set(fault.site, lostDiskOf(fault) === null ? "kept" : "lost");
      // Certification runs on a consensus log.
      if (event.kind === "view")
        onView(
          event.mode === "active-active" && event.merge === "certify"
            ? { ...event, mode: "consensus" }
            : event,
        );
      if (event.kind === "ok") onAcknowledged(event.id, event.epoch);
      if (event.kind === "send") onSend(event.site, event.msg);
      const note = noteIn(event);
      if (note?.is === "full-copy") onFullCopy(event.site, note.holds, note.seedsGeneration);
      if (event.kind === "role" && stopped.get(event.site) === "lost") {
        copies.delete(event.site);
        stopped.delete(event.site);
      }
      if (event.kind === "role" || isArrival(event)) enter(event.site, event.epoch);
      const copy = copies.get(event.site);
      if (copy !== undefined) onSiteEvent(copy, event, index);
    },
    of(site: SiteId): Holding | undefined {
      const copy = copies.get(site);
      if (copy === undefined || !copy.generation.view.members.includes(site)) return undefined;
      const holding = holdingIn(copy, key);
      if (JSON.stringify(holding) !== JSON.stringify(holdings.get(site))) holdings.set(site, holding);
      return holdings.get(site);
    },
  };
}

/** A new primary appends its waiting requests before it traces its role, so `end` may include its own writes. */
function inheritedBy({ epoch, end }: EventOf<"role">, { writes }: Generation): Position | undefined {
  const first = end?.epoch === epoch ? writes.find(({ event }) => event.epoch === epoch) : undefined;
  return end && { epoch, lsn: first === undefined ? end.lsn : lsnOf(first) - 1 };
}

function evaluate(before: Value, event: Arrival): Value {
  const op = recordedOperation(event);
  if (op === null || op.f === "get" || (before === undefined && op.f !== "put" && op.f !== "delete"))
    return undefined;
  const result = applyWrite(before ?? null, op);
  return result.ok ? result.value : undefined;
}

/** The last log entry that a version vector covers. The vector also covers discarded ones, but their epoch is older. */
function newestIn({ writes }: Generation, vector: Vector, beforeLsn = Infinity): Write | null {
  return writes.findLast((write) => lsnOf(write) < beforeLsn && covers(vector, write.event.shadow)) ?? null;
}

function logWrite(generation: Generation, event: Arrival, key: string): Write {
  const { writes, byId, initial } = generation;
  const previous = newestIn(generation, event.shadow, event.position.lsn);
  const over =
    event.over === null ? null : valueAt(byId.get(event.over) ?? (initial ? null : undefined), generation);
  const write = {
    event,
    previous,
    count: 0,
    value: event.key === key ? evaluate(over, event) : valueAt(previous, generation),
  };
  writes.splice(writes.findLastIndex((each) => each.event.epoch <= event.epoch) + 1, 0, write);
  return write;
}

function streamWrite({ generation, shown }: Copy, event: Arrival, key: string): Write {
  const { stream = event.site, position, f, arg } = event;
  const { streams, writes, view, base } = generation;
  const own = streams.get(stream) ?? [];
  const previous = own[position.lsn - 1] ?? null;
  const added = event.key !== key ? 0 : f === "increment" ? Number(arg) : NaN;
  // A quorum write builds on what its coordinator read from other sites.
  const isLocal = event.kind === "append" && view.mode === "active-active" && f !== "patch";
  const value =
    event.key === key ? evaluate(isLocal ? valueAt(shown, generation) : undefined, event) : undefined;
  const followsGap = previous === null && position.lsn !== (base[stream] ?? 0) + 1;
  const countBefore = followsGap ? NaN : (previous?.count ?? 0);
  const write = { event, previous, value, count: countBefore + added };
  own[position.lsn] = write;
  streams.set(stream, own);
  if (event.key === key) writes.push(write);
  return write;
}

function arrive(copy: Copy, event: Arrival, key: string, cluster: Cluster): void {
  const { generation } = copy;
  const { byId, view } = generation;
  const hasLog = !everySiteWrites(view.mode);
  const known = event.kind === "apply" ? byId.get(event.op) : undefined;
  // A retried write can be logged in two epochs.
  const isKnown = known !== undefined && (!hasLog || known.event.epoch === event.epoch);
  const write = isKnown ? known : hasLog ? logWrite(generation, event, key) : streamWrite(copy, event, key);
  byId.set(event.op, write);
  if (hasLog) {
    if (event.kind === "apply") Object.assign(copy, { shown: write, doubtLsn: 0 });
    if (event.kind === "append" || event.epoch >= (copy.end?.event.epoch ?? 0)) copy.end = write;
    return;
  }
  copy.seen = mergeVectors(copy.seen, { [event.stream ?? event.site]: event.position.lsn });
  if (event.key !== key) return;
  const isShadowed = view.merge === "crdt" && view.mode === "active-active" && write.event.f === "increment";
  copy.shown = isShadowed
    ? winnerOf(copy.shown, write, cluster)
    : event.beside
      ? undefined
      : byId.get(event.shows ?? "");
}

/** Last-write-wins, where the trace does not name the winner. */
function winnerOf(held: Copy["shown"], write: Write, { lww }: Cluster): Copy["shown"] {
  if (!held) return held === null ? write : undefined;
  const aheadMs = write.event.wallMs - held.event.wallMs;
  const isByTime = lww.order === "time" || (lwwOrders[lww.order][0] === "time" && aheadMs !== 0);
  // If the rest of what a vendor compares was not reported, a later write still beats one that it saw.
  if (!isByTime && write.event.lww === undefined)
    return aheadMs > 0 && covers(write.event.shadow, held.event.shadow) ? write : undefined;
  return byLwwOrder(rankedIn(write.event), rankedIn(held.event)) >= 0 ? write : held;
}

function sync(copy: Copy, holds: Vector, cluster: Cluster): void {
  const { view, writes } = copy.generation;
  if (!everySiteWrites(view.mode)) {
    copy.end = newestIn(copy.generation, holds);
    copy.shown = copy.end;
    return;
  }
  copy.end = null;
  copy.seen = mergeVectors(copy.seen, holds);
  const held = writes.filter(
    ({ event }) => event.position.lsn <= (copy.seen[event.stream ?? event.site] ?? 0),
  );
  const isByTime =
    view.mode === "active-active" &&
    (view.merge === "lww" || held.every(({ count }) => !Number.isNaN(count)));
  copy.shown = isByTime ? held.reduce<Copy["shown"]>((a, b) => winnerOf(a, b, cluster), null) : undefined;
}

function discard(copy: Copy, { position }: EventOf<"discard">, rejoin?: Cluster["rejoin"]): void {
  // Under the other policies, a site lists its lost writes at one time and drops them at another.
  if (copy.generation.view.mode !== "consensus" && rejoin !== "rewind") copy.end = undefined;
  if (copy.doubtLsn >= position.lsn) copy.doubtLsn = position.lsn - 1;
  while (copy.end && lsnOf(copy.end) >= position.lsn) copy.end = copy.end.previous;
  if (copy.end === undefined || lsnOf(copy.shown) >= position.lsn) copy.shown = copy.end;
}

/** The CRDT's counts as `Holding` lists them, and their total with the initial value. NaN if it is not a counter. */
function counterOf({ seen, generation: { view, streams, initial, base } }: Copy) {
  const counts = view.members.slice(0, maxNamedCounts).map(() => 0);
  for (const [stream, seq] of Object.entries(seen)) {
    const i = view.members.findIndex((site, n) => site === stream.split("#")[0] || n === counts.length - 1);
    if (seq > (base[stream] ?? 0)) counts[i] = (counts[i] ?? 0) + (streams.get(stream)?.[seq]?.count ?? NaN);
  }
  return { counts, total: counts.reduce((sum, count) => sum + count, numberIn(initial)) };
}

const numberIn = (value: Value) => (value === null ? 0 : value?.type === "counter" ? value.value : NaN);

function mergedValueOf(copy: Copy): Value {
  const { shown, generation } = copy;
  const { mode, merge } = generation.view;
  if (shown === null || mode === "quorum" || merge.startsWith("lww")) return valueAt(shown, generation);
  const { total } = counterOf(copy);
  if (merge === "crdt" && shown && !Number.isNaN(total)) return { type: "counter", value: total };
  return shown?.event.f === "put" && merge !== "app" ? shown.value : undefined;
}

function holdingIn(copy: Copy, key: string): Holding {
  const { generation, shown, seen } = copy;
  const { mode, merge } = generation.view;
  if (copy.end === undefined) return { key };
  const visible = lsnOf(shown) < copy.doubtLsn ? undefined : shown;
  const typed = everySiteWrites(mode) ? mergedValueOf(copy) : valueAt(visible, generation);
  const value = typed === null ? null : typed?.value;
  const held = { key, ...(value !== undefined && jsonBytes(value) <= maxHeldValueBytes && { value }) };
  if (!everySiteWrites(mode)) return { ...held, log: logOf(copy) };
  if (mode === "quorum") return held;
  const { counts, total: crdt } = counterOf(copy);
  const lww = numberIn(valueAt(shown, generation));
  const isLww = merge === "lww" || merge === "lww by field";
  const hasTotals = (isLww || merge === "crdt") && !Number.isNaN(crdt + lww);
  return {
    ...held,
    writes: Object.values(seen).reduce((sum, count) => sum + count, 0),
    ...(isLww &&
      shown?.value &&
      shown.event.kind === "append" && {
        stamp: { site: shown.event.site as SiteId, wallMs: shown.event.wallMs },
      }),
    ...(hasTotals && { totals: { crdt, lww } }),
    ...(hasTotals && !isLww && generation.initial === null && { counts }),
  };
}

function logOf({ end, shown, inherited, generation }: Copy): NonNullable<Holding["log"]> {
  const isRaft = generation.view.mode === "consensus";
  const epochs: number[] = [];
  for (let write = end; write && epochs.length < limits.entriesShown; write = write.previous) {
    const gap = lsnOf(write) - lsnOf(write.previous) - 1;
    epochs.unshift(write.event.epoch);
    // A term begins with an empty entry, which is not traced.
    if (gap > 0 && isRaft) epochs.unshift(write.event.epoch);
    if (gap > Number(isRaft)) break;
  }
  return {
    end: end?.event.position ?? origin,
    epochs: epochs.slice(-limits.entriesShown),
    ...(isRaft ? { committed: lsnOf(shown) } : inherited && { inherited }),
  };
}
